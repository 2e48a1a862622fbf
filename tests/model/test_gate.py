"""One gate: on what real members have answered, advice, `--fix`, the changes and `status` agree."""

from dataclasses import replace

import pytest
from tests.model.test_application import specs, stateful_set
from tests.recorded_members import RECORDINGS, load, replay

from quorate.engine.group_view import GroupView
from quorate.engine.restarts import Restarts
from quorate.engine.view import SetView
from quorate.kube.pod import is_ready
from quorate.model.fix import Delete, ObjectRef
from quorate.model.gate import NO_TOLERANCE, NOT_ASKED, OUTAGE, Gate, gate, has_answers, needs_answers
from quorate.model.status.answers import Answer
from quorate.model.status.group import GroupStatus

NAMES = sorted(f"{path.parent.name}/{path.stem}" for path in RECORDINGS.glob("*/*.yaml"))


@pytest.mark.parametrize("name", NAMES)
def test_all_commands_agree_on_a_recording(name: str) -> None:
    evidence, application = replay(load(name))
    status = GroupStatus(application, evidence.answers)
    view = SetView(application.namespace, application.name, application.workloads[0].obj, {}, {}, None)
    group = GroupView(status=status if has_answers(status) else None, application=application)
    of_change = Restarts(view, group, 0, pending=[member.name for member in status.members])
    is_complete = all(m.in_sync and m.pod and is_ready(m.pod) for m in status.members)
    for member in (member for member in status.members if member.pod):
        may_go = gate(evidence, [Delete(ObjectRef.of(member.pod))], ignored=(NOT_ASKED, OUTAGE))
        assert may_go.allowed == (not of_change.blockers(member.name)), may_go.reason
        if member.in_sync and not status.can_lose and application.has_failover and status.problems:
            assert not may_go, "status says that the group cannot lose a member"
        if is_complete and status.can_lose and not status.problems and not status.unknowns:
            assert may_go, may_go.reason


def test_an_unknown_failure_tolerance_blocks_a_restart() -> None:
    evidence, application = replay(load("etcd/healthy"))
    status = GroupStatus(application, evidence.answers)
    status.can_lose = None
    (blocker,) = Gate(status).blockers([status.members[0].name])
    assert (blocker.id, blocker.text) == (NO_TOLERANCE, "it is not known whether it can lose a member")


@pytest.mark.parametrize("ready", [True, False])
@pytest.mark.parametrize("outcome", ["timeout", "cut"])
def test_a_leader_that_answers_late_stays(outcome: str, ready: bool) -> None:
    evidence, application = replay(load("etcd/healthy"))
    (leader,) = GroupStatus(application, evidence.answers).leaders
    recording = load("etcd/healthy")
    recording["pods"][leader.name]["ready"] = ready
    evidence, _ = replay(recording)
    late = replace(evidence, answers={**evidence.answers, (application.namespace, leader.name): [Answer(outcome)]})
    assert not gate(late, [Delete(ObjectRef.of(leader.pod))])


@pytest.mark.parametrize(
    ("image", "replicas", "expected"),
    [
        ("cassandra:5", 3, True),
        ("etcd:v3.5.16", 3, True),
        ("etcd:v3.5.16", 1, False),
        ("memcached:1", 3, False),
        ("prom/prometheus:v3.0.0", 2, False),
        ("prom/alertmanager:v0.28.0", 3, False),
    ],
)
def test_only_members_that_must_catch_up_have_to_answer(image: str, replicas: int, expected: bool) -> None:
    (application,) = specs(stateful_set("db", image, replicas))
    assert needs_answers(application) == expected
