"""The verdict on a group, from states that are put together here. tests/sources/test_members.py has those of real programs."""

import pytest
from msgspec import structs
from tests.recorded_members import load, replay, summary

from quorate.model.status.answers import Answer
from quorate.model.status.group import ELSEWHERE, GroupStatus
from quorate.software.queries import MemberState, Peer

NAMES = ("etcd-0", "etcd-1", "etcd-2")
NAMESPACE = load("etcd/healthy")["namespace"]
LISTED = tuple(Peer(names=(name,)) for name in NAMES)
FOLLOWER = MemberState(
    role="follower", joined=True, writable=True, cluster="a", follows=("etcd-0",), position=10, members=LISTED
)


def follower(**fields):
    return Answer(state=structs.replace(FOLLOWER, **fields))


def leader(**fields):
    return follower(**{"role": "leader", "leads": True, "follows": (), **fields})


@pytest.fixture(scope="module")
def group():
    """Takes for each member its answer, or a list of them."""
    application = replay(load("etcd/healthy"))[1]

    def of(*answers):
        rounds = (one if isinstance(one, list) else [one] for one in answers)
        return GroupStatus(application, {(application.namespace, n): own for n, own in zip(NAMES, rounds, strict=True)})

    return of


def test_a_healthy_group_can_lose_one_member_and_is_asked_once(group):
    status = group(leader(), follower(), follower())
    assert (status.writable, status.can_lose, status.problems, status.unknowns) == (True, 1, (), ())
    assert not status.needs_another_round


@pytest.mark.parametrize(
    "outcome", ["denied", "forbidden", "missing-tool", "cut", "unreachable", "unreadable", "not-asked"]
)
def test_a_member_that_could_not_be_asked_is_unknown_and_not_down(group, outcome):
    status = group(leader(), follower(), Answer(outcome))
    assert (status.problems, status.can_lose, status.members[2].in_sync) == ((), None, None)
    assert [unknown.partition(":")[0] for unknown in status.unknowns] == ["etcd-2"]


@pytest.mark.parametrize(("outcome", "problem"), [("down", "member-down"), ("timeout", "member-unresponsive")])
def test_a_member_that_does_not_serve_uses_up_the_tolerance(group, outcome, problem):
    found = summary(group(leader(), follower(), Answer(outcome)))
    assert (found["problems"], found["can_lose"]) == ({problem: ["etcd-2"]}, 0)


@pytest.mark.parametrize(("outcome", "can_lose"), [("unreachable", 0), ("denied", None)])
def test_a_member_that_is_unreachable_and_not_ready_uses_up_the_tolerance(outcome, can_lose):
    recording = load("etcd/healthy")
    recording["pods"] = {pod: {**seen, "ready": pod != "etcd-2"} for pod, seen in recording["pods"].items()}
    given = (leader(), follower(), Answer(outcome))
    answers = {(NAMESPACE, name): [answer] for name, answer in zip(NAMES, given, strict=True)}
    assert GroupStatus(replay(recording)[1], answers).can_lose == can_lose


def test_without_any_answer_nothing_is_claimed(group):
    status = group(*[Answer("forbidden")] * 3)
    assert (status.writable, status.can_lose, status.leaders, status.problems) == (None, None, (), ())


def test_a_replica_that_reaches_where_the_leader_was_keeps_up_although_it_has_lag(group):
    leading, busy = [leader(position=10), leader(position=30)], [follower(position=8), follower(position=25)]
    assert group(leading[:1], busy[:1], busy[:1]).needs_another_round
    status = group(leading, busy, busy)
    assert (status.members[1].lag, status.members[1].in_sync, status.needs_another_round) == (5, True, False)


def test_a_replica_that_advances_slowly_is_neither_in_sync_nor_stalled(group):
    status = group([leader()] * 3, [follower()] * 3, [follower(position=n) for n in (1, 2, 3)])
    assert (status.members[2].in_sync, status.problems, status.can_lose) == (False, (), 0)


def test_a_replica_that_is_behind_and_stands_still_is_stalled_whatever_lag_it_reports(group):
    status = group([leader()] * 3, [follower()] * 3, [follower(position=4, lag=0)] * 3)
    assert [problem.text for problem in status.problems] == [
        "replica stalled (etcd-2): 6 entries behind, and not advancing"
    ]


def test_the_lag_of_a_frozen_member_is_taken_from_the_leader(group):
    status = group(leader(replicas=(Peer(names=("etcd-2.etcd:2380",), position=3),)), follower(), Answer("timeout"))
    assert status.members[2].lag == 7


def test_two_leaders_are_a_split_brain_unless_they_lead_different_shards(group):
    assert summary(group(leader(), leader(), follower()))["problems"] == {"split-brain": ["etcd-0", "etcd-1"]}
    assert group(leader(shard="a"), leader(shard="b"), follower(shard="a")).problems == ()


def test_positions_in_another_cluster_are_not_compared(group):
    status = group(leader(), follower(), follower(cluster="b", position=1))
    assert ([problem.id for problem in status.problems], status.members[2].lag) == (["cluster-ids-differ"], None)


def test_the_list_of_members_is_compared_with_the_pods_in_both_directions(group):
    assert summary(group(leader(members=LISTED[:2]), follower(), follower()))["problems"] == {
        "not-a-member": ["etcd-2"]
    }
    status = group(leader(members=(*LISTED, Peer(names=("etcd-3",)))), follower(), follower())
    assert [problem.id for problem in status.problems] == ["member-missing"]
    assert status.can_lose == 0  # three of four must vote


@pytest.mark.parametrize(
    ("name", "is_own"),
    [
        ("etcd-1", True),
        (f"etcd-1.etcd.{NAMESPACE}.svc:2380", True),
        ("etcd-1.etcd.other.svc.cluster.local:2380", False),
        ("etcd-1.example.org:2380", True),
        ("fd00::1:6379", True),
        ("https://etcd-1.etcd:2380", True),
        ("node@etcd-1.etcd", True),
        ("fd00::1", True),
        ("[fd00::1]:2380", True),
        ("etcd-10.etcd", False),
        ("other.etcd-1", False),
        ("fd00::10", False),
    ],
)
def test_a_member_is_known_by_its_addresses(group, name, is_own):
    assert group(leader(), follower(names=("fd00::1",)), follower()).members[1].is_called([name]) is is_own


def test_a_follower_that_has_not_noticed_that_its_leader_is_gone_accepts_no_writes(group):
    gone = summary(group(Answer("down"), follower(), follower()))
    assert (gone["writable"], gone["problems"]) == (False, {"no-leader": [], "member-down": ["etcd-0"]})
    assert group(Answer("timeout"), follower(), follower()).writable is None


@pytest.mark.parametrize(
    ("other", "problem"), [("down", "no-quorum"), ("timeout", "no-quorum"), ("forbidden", "no-leader")]
)
def test_a_group_without_a_leader_has_no_quorum_if_too_few_are_left_to_vote(group, other, problem):
    status = group(Answer("down"), Answer(other), follower(joined=False, writable=False))
    assert [found.id for found in status.problems if not found.pods] == [problem]


def test_a_replica_is_in_the_shard_of_the_leader_that_it_follows_while_data_moves(group):
    status = group(leader(shard="1-9"), leader(shard="10-19"), follower(shard="0-9", writable=False))
    assert (status.members[2].leader, status.writable) == (status.members[0], True)


def test_a_member_that_is_down_may_be_any_peer_that_has_no_pod(group):
    def problems(*listed):
        return summary(group(leader(members=listed), follower(), Answer("down")))["problems"]

    assert "not-a-member" in problems(*LISTED[:2])
    assert "not-a-member" not in problems(*LISTED[:2], Peer(names=("581022782a0b2f8e",)))


def test_a_member_that_may_not_lead_is_no_successor(group):
    assert group(leader(), follower(promotable=False), follower()).can_lose == 1
    assert group(leader(), follower(promotable=False), follower(promotable=False)).can_lose == 0


def test_offsets_in_log_files_are_compared_across_files_but_not_across_servers(group):
    source = leader(position=1020, log=((0, 50), (1000, 1020)))
    status = group(source, follower(position=40), follower(position=40, follows=("etcd-1",)))
    assert [member.lag for member in status.members] == [None, 30, None]


def test_a_member_in_another_cluster_is_unknown_and_not_missing(group):
    def listing(address, **fields):
        return group(leader(members=(*LISTED, Peer(names=("far", address), **fields))), follower(), follower())

    status = listing("https://etcd-0.etcd.other.svc:2380")
    assert (status.problems, status.can_lose, status.unknowns) == ((), None, (f"far: {ELSEWHERE}",))
    for status in (
        listing(f"etcd-3.etcd.{NAMESPACE}.svc"),
        listing("10.0.0.9"),
        listing("a.example.org", healthy=False),
    ):
        assert [problem.id for problem in status.problems] == ["member-missing"]


def test_a_replica_without_a_link_is_a_problem_also_if_its_leader_is_elsewhere(group):
    linked = follower(follows=("etcd-0.etcd.other.svc",), writable=False)
    assert group(linked, linked, linked).problems == ()
    assert summary(group(linked, linked, follower(follows=(), joined=False)))["problems"] == {
        "replication-stopped": ["etcd-2"]
    }


@pytest.mark.parametrize(
    ("source", "more"), [("10.0.0.9", "; configured to follow 10.0.0.9"), ("etcd-0.etcd", ""), ("0", "")]
)
def test_a_replica_without_a_link_names_an_address_that_is_none_of_a_member(group, source, more):
    (problem,) = group(leader(), follower(), follower(follows=(source,), joined=False)).problems
    assert problem.text == f"replication stopped (etcd-2): no working link to etcd-0{more}"


def test_a_leader_that_points_to_another_member_is_told_from_a_follower_that_does(group):
    status = group(leader(follows=("etcd-1",)), follower(), follower(follows=("etcd-1",)))
    assert [problem.text for problem in status.problems] == [
        "follows the wrong leader (etcd-0): points to etcd-1, but acts as the leader itself",
        "follows the wrong leader (etcd-2): points to etcd-1, but the leader is etcd-0",
    ]


def test_a_role_alone_does_not_show_that_a_member_has_joined(group):
    assert group(leader(), follower(), follower(joined=None)).unknowns == (
        "etcd-2: its answer does not show whether it has joined the group",
    )
