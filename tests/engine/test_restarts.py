"""Rollouts, aborts and resizes that ask the members: who goes when, and what holds them back."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest
from tests.change.cluster import KilledError, send, view
from tests.change.group import NEW, OLD, SENTINEL, Group, count_stale_voters, fails, reports
from tests.change.test_leadership import add, raising, strategy, with_budget
from tests.change.test_resize import WAL
from tests.change.test_rollout import copy_of, images, update
from tests.recorded_members import load, replay

from quorate.change import resize, rollout
from quorate.change.rollout import Plan
from quorate.change.trial import rehearse_change
from quorate.engine.group_view import GroupReader
from quorate.engine.restarts import DNS_SECONDS, Restarts
from quorate.engine.stale_voters import forget_stale_voters
from quorate.engine.steps import Done, Stop, SwitchOver, Wait
from quorate.kube.clock import SECOND
from quorate.model.status.group import GroupStatus
from quorate.software.queries import Peer
from quorate.sources.cluster.connection import RequestError

PLAN = Plan(dwell=0, deadline=20, queries=True)
UPDATE = update(NEW, plan=PLAN)
IDLE = reports(joined=False)
STRETCHED = tuple(Peer(names=(name,)) for name in ("db-0", "db-1", "db-2", "db-0.db.other.svc"))


def roll(group: Group, **fields: Any) -> Any:
    return group.run(update(NEW, plan=replace(PLAN, **fields)))


@pytest.mark.parametrize(
    ("fields", "story"),
    [
        ({}, ["db-2", "db-0", "db-1 > db-0", "db-1"]),
        ({"switchover": False}, ["db-2", "db-0", "db-1"]),
        ({"leader": "none"}, ["db-2", "db-1 > db-2", "db-1", "db-0"]),
    ],
    ids=str,
)
def test_the_leader_hands_over_once_to_an_updated_member(fields: dict[str, Any], story: list[str]) -> None:
    group = Group()
    assert isinstance(roll(group, **fields), Done)
    assert group.story == story
    assert group.time_of("update db-0") - group.time_of("update db-2") > DNS_SECONDS * SECOND


def test_leadership_moves_only_to_a_verified_member_that_can_be_reached() -> None:
    group = Group(replicas=5, leaders=["db-0"])
    assert isinstance(roll(group, batch=9), Done)
    texts = [event.text for event in group.events]
    assert texts.index("record that db-1, db-2, db-3 are verified") < texts.index("switch over from db-0 to db-1")
    assert group.time_of("switch over") - group.time_of("update db-1") > DNS_SECONDS * SECOND


def test_the_leader_may_change_meanwhile() -> None:
    group = Group()
    group.after["record that db-2 is verified"] = lambda: group.lead("db-0")
    assert isinstance(roll(group), Done)
    assert group.story == ["db-2", "db-1", "db-0 > db-1", "db-0"]


@pytest.mark.parametrize(
    ("pod", "false", "waited"),
    [
        ("db-2", reports(lag=9), "until db-2 has rejoined and caught up: db-2 is 9 entries behind"),
        ("db-2", fails("denied"), "until db-2 has rejoined and caught up: db-2 refused the login"),
        ("db-1", fails("forbidden"), "until the group can do without"),
        ("db-0", reports(leads=True), "split brain"),
    ],
)
def test_nothing_follows_an_update_while_something_is_wrong_or_unknown(pod: str, false: Any, waited: str) -> None:
    group = Group()
    group.after["update db-2"] = lambda: group.false.update({pod: false})
    assert waited in roll(group).reason
    assert (group.story, strategy(group.world)["type"]) == (["db-2"], "RollingUpdate")


def test_a_failed_switchover_does_not_restart_the_leader() -> None:
    group = Group(on={"act": lambda _: ""})
    assert roll(group).reason.splitlines() == [
        "the switchover from db-1 to db-0 has failed: db-1 still leads",
        "db-1 was not restarted. To restart it without a switchover, add --no-switchover",
    ]
    assert images(group.world) == [NEW, OLD, NEW]
    assert isinstance(group.run(partial(rollout.promote, switchover=False)), Done)


def test_a_leader_that_takes_the_leadership_back_stops_the_rollout() -> None:
    group = Group()

    def act(do: Any) -> str:
        group.after["switch over"] = lambda: group.lead("db-1")
        return do()

    group.on["act"] = act
    assert roll(group).reason.startswith("the leadership keeps returning to db-1")
    assert images(group.world)[1] == OLD


@pytest.mark.parametrize(
    "when", ["record that db-0 is verified", "until db-0 has taken", "act", "switch over", "update db-1"]
)
def test_a_killed_rollout_is_resumed_without_a_second_switchover(when: str) -> None:
    group, kill = Group(), raising(KilledError())
    group.after[when] = kill
    group.on["act"] = lambda do: do() or (when == "act" and kill()) or ""
    with pytest.raises(KilledError):
        roll(group)
    assert isinstance(group.run(None), Done)
    assert (group.steps, images(group.world), group.read().leaders.ordinals) == (["act"], [NEW] * 3, (0,))


def test_an_abort_hands_over_to_a_member_with_the_old_revision() -> None:
    group = Group(leaders=["db-0"])
    assert roll(group, stop_at=2).wanted
    group.lead("db-2")
    assert group.run(rollout.abort) == Done("statefulset/db is rolled back")
    assert group.story[2:] == ["db-1", "db-2 > db-0", "db-2"]


@pytest.mark.parametrize("false", [IDLE, fails("missing-tool")])
def test_an_abort_replaces_a_member_that_the_new_revision_has_broken(false: Any) -> None:
    group = Group()
    group.after |= {"update db-2": lambda: group.false.update({"db-2": false}), "delete db-2": group.false.clear}
    assert isinstance(roll(group), Stop)
    assert isinstance(group.run(rollout.abort), Done)
    assert images(group.world) == [OLD] * 3


def test_an_update_that_cures_the_leader_keeps_its_switchover() -> None:
    group = Group(false={"db-1": reports(writable=False, can_lose=0, symptoms={"quota-full": ""})})
    group.after["update db-1"] = group.false.clear
    assert isinstance(roll(group, ignored=["quota-full", "no-failure-tolerance"]), Done)
    assert group.story == ["db-2", "db-0", "db-1 > db-0", "db-1"]


def test_a_long_wait_says_the_way_on_before_it_times_out() -> None:
    group = Group(false={"db-1": reports(can_lose=0)})
    assert isinstance(roll(group, deadline=70), Stop)
    assert group.events[-1].text.endswith("add --ignore-problem no-failure-tolerance")


def test_a_change_ends_only_when_the_group_can_lose_a_member_again() -> None:
    """Sentinels reach a restarted member later than it catches up, and the next change was refused meanwhile."""
    group = Group()
    group.after["update db-1"] = lambda: group.false.update({"db-0": reports(can_lose=0)})
    assert isinstance(roll(group), Stop)
    assert any("until the group has its failure tolerance back" in event.text for event in group.events)
    group.false.clear()
    assert isinstance(group.run(None), Done)


def test_an_answer_does_not_outlast_an_outage_of_the_api_server(monkeypatch: pytest.MonkeyPatch) -> None:
    group = Group()
    ask = group.simulated.ask

    def fail(_: Any) -> None:
        monkeypatch.undo()
        group.world.run_for(90 * SECOND)
        group.false["db-0"] = fails("timeout")
        raise RequestError("no response")

    def answer(_: Any, applications: Any) -> Any:
        monkeypatch.setattr(group.writer, "read", fail)
        return ask(applications)

    monkeypatch.setattr(type(group.members), "ask", answer)
    roll(group)
    assert "db-2" not in group.story


def test_ctrl_c_tells_how_the_switchover_has_ended() -> None:
    group = Group(on={"act": lambda do: do() or raising(KeyboardInterrupt())()})
    with pytest.raises(KeyboardInterrupt, match="db-0 has taken over"):
        roll(group)
    assert images(group.world) == [NEW, OLD, NEW]


@pytest.mark.parametrize("false", [IDLE, reports(unknown="no privilege")], ids=["idle", "partly known"])
def test_a_broken_member_goes_first(false: Any) -> None:
    group = Group(false={"db-0": false})
    group.after["update db-0"] = group.false.clear
    assert roll(group, stop_at=1).wanted
    assert group.story == ["db-0"]


def test_each_shard_has_a_switchover() -> None:
    group = Group((), "redis:7.2", 6, ("redis-server", "--cluster-enabled", "yes"))
    leaders = {f"db-{i}" for i in group.read().leaders.ordinals}
    assert isinstance(group.run(update("redis:7.4", plan=PLAN)), Done)
    assert len(leaders) == 3 and leaders.isdisjoint(group.story[:3])
    assert [step.split()[0] for step in group.story[3::2]] == group.story[4::2] == sorted(leaders, reverse=True)


def test_a_resize_hands_over_too() -> None:
    group = Group(["db-2"], "patroni:4.0")
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL], queries=True)
    assert isinstance(group.run(begin, resize.MACHINE), Done)
    assert group.story[-4:] == ["db-0", "db-1", "db-2 > db-0", "db-2"]


def verdict(group: Group, pod: str, seen: Any = None, **fields: Any) -> str:
    step = Restarts(view(group.world), seen or group.read(), SECOND, **fields).before_restart(pod)
    if isinstance(step, SwitchOver):
        return f"to {step.target}"
    return step.reason if isinstance(step, Stop) else step.detail if step else "go"


@pytest.mark.parametrize(
    ("pod", "false", "fields", "wanted"),
    [
        ("db-0", {"db-0": fails("down"), "db-2": fails("down")}, {}, "go"),
        ("db-1", {"db-1": fails("down")}, {}, "no leader"),
        ("db-1", {"db-1": fails("down")}, {"rolls_back": True}, "go"),
        ("db-0", {"db-0": fails("timeout")}, {}, "go"),
        ("db-0", {"db-0": fails("denied")}, {}, "db-0 refused the login"),
        ("db-1", {"db-1": fails("timeout")}, {}, "db-1 did not answer in time, and may be the leader"),
        ("db-0", {"db-2": IDLE}, {}, "replication stopped (db-2)"),
        ("db-0", {"db-2": reports(unknown="no privilege")}, {}, "db-2: no privilege"),
        ("db-0", {"db-0": IDLE, "db-2": IDLE}, {"pending": ["db-0", "db-2"]}, "go"),
        ("db-0", {"db-0": IDLE, "db-2": IDLE}, {"pending": ["db-0"]}, "replication stopped"),
        ("db-0", {"db-2": reports(follows=("db-0",))}, {}, "follows the wrong leader (db-2)"),
        ("db-0", {"db-1": reports(members=STRETCHED)}, {}, "db-0.db.other.svc is a member outside this namespace"),
        ("db-0", {"db-1": reports(can_lose=0)}, {}, "it cannot lose a member"),
        ("db-1", {"db-1": reports(symptoms={"quota-full": ""})}, {}, "quota full (db-1)"),
        ("db-1", {}, {"pending": ["db-0", "db-1"]}, "to db-2"),
        ("db-1", {"db-0": reports(promotable=False)}, {}, "to db-2"),
    ],
)
def test_who_may_go(pod: str, false: Any, fields: Any, wanted: str) -> None:
    assert verdict(Group(false=false), pod, **fields).startswith(wanted)


def test_a_member_that_is_not_ready_still_votes() -> None:
    group = Group(false={"db-0": reports(lag=5), "db-2": fails("down")})
    seen = group.read()
    member = seen.status.members[0]
    member.pod = {**member.pod, "status": {"conditions": [{"type": "Ready", "status": "False"}]}}
    assert verdict(group, "db-0", seen).startswith("member down (db-2)")


def test_a_single_server_that_hangs_is_restarted() -> None:
    assert verdict(Group(["db-0"], replicas=1, false={"db-0": fails("timeout")}), "db-0") == "go"


def test_a_group_without_redundancy_is_not_waited_for() -> None:
    assert verdict(Group(replicas=2), "db-0") == "go"


@pytest.mark.parametrize(("selector", "waits"), [(None, True), ({"role": "primary"}, True), ({"pod": "db-0"}, False)])
def test_a_former_leader_stays_until_its_service_has_moved(selector: Any, waits: bool) -> None:
    group = Group()
    add(group.world, "services", "v1", "Service", "rw", {}, spec={"selector": selector, "ports": [{"port": 1}]})
    addresses = [{"ip": view(group.world).pods[0]["status"]["podIP"]}]
    add(
        group.world,
        "endpoints",
        "v1",
        "Endpoints",
        "rw",
        {},
        subsets=[{"addresses": addresses, "ports": [{"port": 1}]}],
    )

    class Live:
        def ask(self, applications: Any) -> Any:
            answers = group.simulated.ask(applications)
            return {key: [type(a)(state=a.state) for a in own] for key, own in answers.items()}

    seen = GroupReader(group.writer, Live()).read(view(group.world), queries=True)
    assert verdict(group, "db-0", seen) == ("it still points to db-0" if waits else "go")


def test_the_simulation_has_the_live_leader_and_moves_its_label() -> None:
    group = Group(leaders=["db-2"])
    group.world.client().patch("pods", "shop", "db-2", {"metadata": {"labels": {"role": "primary"}}})
    copy = copy_of(with_budget(group.world, {"role": "primary"}, 1))
    tried = rehearse_change(copy, "shop", "db", UPDATE, rollout.MACHINE, group.read())
    assert (type(tried.result), tried.restarted) == (Done, ("db-1", "db-0", "db-2"))
    assert "switch over from db-2 to db-0" in [event.text for event in tried.events]


def test_an_image_that_is_not_recognised_is_asked_like_the_old_one() -> None:
    group = Group()
    send(group.world, update("mirror/kv:1", plan=PLAN))
    tried = rehearse_change(copy_of(group.world), "shop", "db", None, rollout.MACHINE, group.read())
    assert isinstance(tried.result, Done)


@pytest.mark.parametrize("after", ["record the rollout", "update db-2", "update db-1"])
def test_the_members_forget_a_voter_that_has_come_back_under_a_new_id(after: str) -> None:
    group = Group(**SENTINEL)
    group.after[after] = partial(count_stale_voters, group, "db-0", "db-1")
    assert isinstance(group.run(update("redis:8.8.1", plan=PLAN)), Done)
    forgotten = [event.text for event in group.events if "forget" in event.text]
    assert forgotten == ["let db-0 forget 1 stale voter", "let db-1 forget 1 stale voter"]


@pytest.mark.parametrize(
    "other",
    [
        {"db-2": fails("timeout")},
        {"db-2": IDLE},
        dict.fromkeys(("db-0", "db-1", "db-2"), reports(known_voters=5, usable_voters=4, can_lose=0)),
    ],
    ids=["late", "out of sync", "voters elsewhere"],
)
def test_no_voter_is_forgotten_that_may_be_alive(other: dict[str, Any]) -> None:
    group = Group(**SENTINEL)
    count_stale_voters(group, "db-0")
    group.false.update(other)
    assert isinstance(Restarts(view(group.world), group.read(), 0).before_restart("db-0"), Wait)


@pytest.mark.parametrize("budgets", [True, False])
def test_the_restarts_for_a_new_volume_respect_a_pdb(budgets: bool) -> None:
    group = Group()
    with_budget(group.world, {"app": "db"}, 3)
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL], queries=True, budgets=budgets)
    assert isinstance(group.run(begin, resize.MACHINE), Stop if budgets else Done)
    assert ("db-0" in group.story) != budgets


def test_a_simulated_member_keeps_its_data_when_it_gets_a_further_volume() -> None:
    group = Group(command=("etcd", "--data-dir=/data"))
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL], queries=True)
    assert isinstance(group.run(begin, resize.MACHINE), Done)


@pytest.mark.parametrize(("name", "known", "usable"), [("healthy", 3, 3), ("no-quorum", 3, 1)])
def test_a_real_sentinel_says_how_many_voters_it_knows_and_reaches(name: str, known: int, usable: int) -> None:
    evidence, application = replay(load(f"redis-sentinel/{name}"))
    status = GroupStatus(application, evidence.answers)
    state = status.members[-1].state
    assert (state.known_voters, state.usable_voters) == (known, usable)
    assert forget_stale_voters(status) is None
