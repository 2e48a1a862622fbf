"""The catalogue's parsers and the verdict on a group, held to what real programs have replied."""

import pytest
from tests.recorded_members import RECORDINGS, Replaying, load, replay, summary

from quorate.model.status.answers import Answer, Reply
from quorate.model.status.calls import requests_for, status_section
from quorate.model.status.group import GroupStatus
from quorate.software.queries import MemberState
from quorate.sources.members import Members, seconds_behind

RECORDED = sorted(f"{file.parent.name}/{file.stem}" for file in RECORDINGS.glob("*/*.yaml"))


@pytest.mark.parametrize("name", RECORDED)
def test_recorded_replies_give_the_status_that_the_group_had(name):
    recording = load(name)
    evidence, application = replay(recording)
    found = summary(GroupStatus(application, evidence.answers))
    assert {key: found[key] for key in recording["status"]} == recording["status"]


@pytest.mark.parametrize(
    ("positions", "seconds"), [([9], 0), ([8, 9], 0), ([7, 8, 9], 0.3), ([6, 7, 8], 2.3), ([8], None), ([None], None)]
)
def test_seconds_behind_is_a_lower_bound(positions: list[int | None], seconds: float | None) -> None:
    _, application = replay(load("etcd/healthy"))
    leader = [Answer(state=MemberState(role="leader", leads=True, position=9 + n)) for n in range(len(positions))]
    replica = [Answer(state=MemberState(role="follower", position=position)) for position in positions]
    answers = {(application.namespace, "etcd-0"): leader, (application.namespace, "etcd-1"): replica}
    assert [*map(seconds_behind, GroupStatus(application, answers).members)] == [None, seconds, None]


@pytest.mark.parametrize(("secure", "outcome"), [("cut", "cut"), ("down", "down")])
def test_a_member_is_not_down_if_one_of_its_ports_hangs_up(secure, outcome):
    _, application = replay(load("zookeeper/healthy"))
    application.pods[application.members[0].name]["status"]["conditions"] = []
    answers = Members(lambda _namespace, _pod, request, _limit: Reply(secure if request.tls else "down")).ask(
        [application]
    )
    assert {own[-1].outcome for own in answers.values()} == {outcome}


def test_members_that_all_pass_their_probes_are_not_down_because_the_query_is_refused():
    _, application = replay(load("zookeeper/healthy"))
    status = GroupStatus(application, Members(lambda *_: Reply("down")).ask([application]))
    assert (status.problems, status.writable) == ((), None)
    assert "it may listen on another port" in status.unknowns[0]


@pytest.mark.parametrize("name", [name for name in RECORDED if name.endswith("/healthy")])
def test_the_queries_can_be_made_for_the_pods_that_were_recorded(name):
    """A replay begins with the replies, so it would not notice a request whose template is invalid."""
    recording = load(name)
    application = replay(recording)[1]
    for member in application.members:
        software, pod = member.workload.recognised.software, application.pods[member.name]
        fitting = {
            name for name, query in status_section(software).queries.items() if [*requests_for(software, query, pod, 5)]
        }
        assert fitting == set(recording["replies"][member.name])


@pytest.mark.parametrize(("needed", "can_lose"), [(1, 1), (2, 0)])
def test_only_the_primary_counts_its_replicas_for_min_replicas_to_write(needed, can_lose):
    """With that setting every Redis server prints the count, and a replica has no replicas."""
    recording = load("redis-sentinel/healthy")
    for replies in recording["replies"].values():
        for reply in replies["server"]:
            good = 2 if "role:master" in reply["text"] else 0
            reply["text"] += f"min_slaves_good_slaves:{good}\r\nneeds_replicas:{needed}\n"
    evidence, application = replay(recording)
    group = GroupStatus(application, evidence.answers)
    assert (group.problems, group.can_lose) == ((), can_lose)


@pytest.mark.parametrize(
    ("timeouts", "retries", "problems"),
    [(1, True, []), (2, True, ["member-unresponsive"]), (1, False, ["member-unresponsive"])],
)
def test_a_second_query_tells_a_hung_member_from_a_busy_node(timeouts, retries, problems):
    recording = load("redis-single/healthy")
    _, application = replay(recording)
    for replies in recording["replies"].values():
        replies["server"][:0] = [{"outcome": "timeout"}] * timeouts
    answers = Replaying(None, replies=recording["replies"], retries_timeouts=retries).ask([application])
    assert [problem.id for problem in GroupStatus(application, answers).problems] == problems
    assert [own[-1].retried for own in answers.values()] == [timeouts == 2]
