"""The frame of a switchover: only the members' answers decide, and writes are resumed unless they could be lost."""

from collections.abc import Callable
from typing import Any

import pytest
import yaml
from msgspec.structs import replace
from tests.change.group import Group, fails, reports
from tests.recorded_members import load, replay

from quorate.engine import switchover
from quorate.engine.switchover import LiveGroup, Result, commands_of, member_of, successors, switch_over
from quorate.kube.clock import SECOND
from quorate.model.status.group import GroupStatus
from quorate.software.queries import Action, Switchover

STEP = Action(calls=())
SECTION = Switchover(act=STEP, pause=STEP, resume=STEP, limit=2)
ALL = ["pause", "act", "resume"]


@pytest.fixture
def group(monkeypatch: pytest.MonkeyPatch) -> Group:
    monkeypatch.setattr(switchover, "section_of", lambda _: SECTION)
    return Group()


def switch(group: Group) -> Result:
    return switch_over(LiveGroup(group.members, group.application), group.writer, "db-1", "db-2")


def test_it_pauses_acts_and_resumes(group: Group) -> None:
    assert (switch(group), group.steps) == (Result("db-2"), ALL)


@pytest.mark.parametrize(
    ("pod", "false", "reason"),
    [
        ("db-2", fails("down"), "db-2 refuses connections"),
        ("db-2", fails("cut"), "db-2 lost the connection while answering"),
        ("db-2", reports(lag=7), "db-2 is 7 entries behind"),
        ("db-2", reports(promotable=False), "db-2 may not become the leader"),
        ("db-0", reports(leads=True), "db-2 is not a replica of db-1"),
        ("db-1", reports(leads=False), "db-1 does not say that it leads"),
    ],
)
def test_nothing_is_run_unless_the_target_can_take_over(group: Group, pod: str, false: Any, reason: str) -> None:
    group.false[pod] = false
    assert (switch(group), group.steps) == (Result(failure=reason, has_begun=False), [])


def test_all_replicas_must_have_caught_up_if_the_software_chooses(
    group: Group, monkeypatch: pytest.MonkeyPatch
) -> None:
    group.false["db-0"] = reports(lag=7)
    monkeypatch.setattr(switchover, "section_of", lambda _: replace(SECTION, picks_target=True))
    assert switch(group).failure == "db-0 is 7 entries behind"


@pytest.mark.parametrize(
    ("pause", "reason"),
    [
        (lambda _: "ERR", "writes could not be paused: db-1: ERR"),
        (lambda g: g.false.update({"db-2": reports(lag=1)}), "while writes were paused, db-2 is 1 entries behind"),
        (lambda g: g.world.run_for(2 * SECOND), "the members answer too slowly"),
    ],
)
def test_it_does_not_act_after_a_bad_pause(group: Group, pause: Callable[[Group], Any], reason: str) -> None:
    group.on["pause"] = lambda _: output if isinstance(output := pause(group), str) else ""
    assert switch(group).failure.startswith(reason)
    assert group.steps == ["pause", "resume"]


def test_an_error_does_not_decide(group: Group) -> None:
    group.on["act"] = lambda do: do() or "lost the connection"
    assert switch(group) == Result("db-2")


def test_another_member_may_win(group: Group) -> None:
    group.on["act"] = lambda _: group.lead("db-0") or ""
    assert switch(group) == Result("db-0")


@pytest.mark.parametrize(
    ("works", "false", "output", "failure"),
    [
        (False, {}, "", "db-1 still leads"),
        (False, {"db-2": fails("down")}, "deadline exceeded", "db-1 still leads (db-1: deadline exceeded)"),
        (True, {"db-2": fails("down")}, "", "no member leads"),
    ],
)
def test_ok_does_not_decide(group: Group, works: bool, false: Any, output: str, failure: str) -> None:
    group.on["act"] = lambda do: group.false.update(false) or (works and do()) or output
    assert (switch(group), group.steps) == (Result(failure=failure), ALL)


@pytest.mark.parametrize(
    ("false", "failure"),
    [(reports(leads=True), "db-1 and db-2 each act as the leader"), (fails("timeout"), "db-1 did not answer in time")],
)
def test_writes_stay_paused_while_the_old_leader_may_lead_too(group: Group, false: Any, failure: str) -> None:
    group.on["act"] = lambda do: group.false.update({"db-1": false}) or do()
    assert switch(group).failure.startswith(f"{failure}. Writes may stay paused")
    assert group.steps == ["pause", "act"]


def test_the_state_after_the_resume_counts(group: Group) -> None:
    group.on["resume"] = lambda _: group.lead("db-1") or "NOAUTH"
    assert switch(group).failure == "db-1 still leads. Writes may stay paused until the pause expires: db-1: NOAUTH"


def test_after_ctrl_c_writes_stay_paused_until_the_switchover_has_ended(group: Group) -> None:
    leaders = []

    def act(_: Any) -> str:
        group.world.loop.call_later(SECOND, group.false.clear)
        group.false["db-1"] = reports(leads=True)
        group.lead("db-2")
        raise KeyboardInterrupt

    group.on |= {"act": act, "resume": lambda _: leaders.append(group.read().leaders.ordinals) or ""}
    with pytest.raises(KeyboardInterrupt):
        switch(group)
    assert leaders == [(2,)]


def test_the_commands_have_the_id_of_the_real_target() -> None:
    evidence, application = replay(load("etcd/healthy"))
    status = GroupStatus(application, evidence.answers)
    [leader] = status.leaders
    target = member_of(status, "etcd-0" if leader.name != "etcd-0" else "etcd-1")
    assert f"# in container etcd of {leader.name}\netcdctl move-leader {target.state.id} " in commands_of(
        leader, target
    )


def test_a_redis_replica_with_priority_0_is_no_successor() -> None:
    recording = yaml.safe_dump(load("redis-sentinel/healthy"), width=10**6)
    evidence, application = replay(yaml.safe_load(recording.replace("slave_priority:100", "slave_priority:0")))
    status = GroupStatus(application, evidence.answers)
    assert (successors(status.leaders[0]), status.can_lose) == ([], 0)
