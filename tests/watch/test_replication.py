"""What the monitor and the notifier make of the answers of members over time."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pytest
from msgspec import structs
from tests.recorded_members import load, replay

from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.objects import name_of
from quorate.model.status.answers import Answer
from quorate.model.target import Target
from quorate.monitoring.group_metrics import group_samples
from quorate.software.queries import MemberState
from quorate.watch import monitor
from quorate.watch.monitor import Monitor
from quorate.watch.notify.tracker import Tracker
from quorate.watch.replication import Poll
from quorate.watch.state import Workload

RECORDING = load("etcd/healthy")
EVIDENCE, APPLICATION = replay(
    {**RECORDING, "pods": {n: {**pod, "ready": True} for n, pod in RECORDING["pods"].items()}}
)
NAMESPACE, ID = APPLICATION.namespace, f"{APPLICATION.namespace}/etcd"
LEADER = MemberState(role="leader", leads=True, writable=True, joined=True, position=100, cluster="a")
FOLLOWER = structs.replace(LEADER, role="follower", leads=False)
DENIED, TIMEOUT = Answer("denied", detail="wrong password"), Answer("timeout")
HEALTHY = (LEADER, FOLLOWER, FOLLOWER)
SPLIT = (LEADER, FOLLOWER, LEADER)


def follower(**fields: Any) -> MemberState:
    return structs.replace(FOLLOWER, **fields)


NO_LEADER = (follower(writable=False, joined=False),) * 3
FULL = tuple(structs.replace(one, writable=False, symptoms={"quota-full": "NOSPACE"}) for one in HEALTHY)
STOPPED = (LEADER, FOLLOWER, follower(joined=False))
States = tuple[MemberState | Answer | list[MemberState], ...]


class Watched:
    """Three ready pods, which are asked every 30 seconds."""

    def __init__(self, incidents: Mapping[str, Any] | None = None, now: int = 9 * HOUR) -> None:
        self.monitor, self.notifier, self.now = Monitor(), Tracker(incidents or {}, "prod", ""), now
        self.sent: list[dict[str, Any]] = []
        self.lines: list[str] = []
        self.incidents: dict[str, Any] = {}
        self.step([(resource, None, obj) for resource in monitor.RESOURCES for obj in EVIDENCE.list(resource)])

    def step(self, changes: Any = ()) -> Workload:
        step = self.monitor.step(changes, self.now, self.now)
        self.workload = step.changed[0] if step.changed else self.workload
        self.lines += [entry.text for entry in step.entries]
        self.notifier.update(step.changed, step.removed, self.now)
        outcome = self.notifier.step(self.now)
        self.sent += outcome.notifications
        self.incidents |= outcome.incidents
        return self.workload

    def poll(self, states: States, duration: int = 30 * SECOND) -> Workload:
        def answers(one: Any) -> list[Answer]:
            return (
                [one]
                if isinstance(one, Answer)
                else [Answer(state=s) for s in (one if type(one) is list else [one] * 3)]
            )

        for _ in range(duration // (30 * SECOND)):
            self.now += 30 * SECOND
            poll = Poll(APPLICATION, {(NAMESPACE, f"etcd-{n}"): answers(one) for n, one in enumerate(states)})
            self.monitor.take_poll([ID], poll)
            self.step()
        return self.workload

    def change(self, pod: str, **metadata: Any) -> Workload:
        old = next(one for one in EVIDENCE.list("pods") if name_of(one) == pod)
        return self.step([("pods", old, {**old, "metadata": {**old["metadata"], **metadata}})])

    def metric(self, name: str, **labels: str) -> list[float]:
        samples = group_samples(self.monitor.measurements[ID])
        return [value for family, (own, value) in samples if family == f"quorate_{name}" and labels.items() <= set(own)]

    @property
    def messages(self) -> list[tuple[str, str]]:
        return [(one["route"], one["status"]) for one in self.sent if one["status"] != "update"]


@pytest.fixture
def w() -> Watched:
    watched = Watched()
    assert watched.poll(HEALTHY).state == "healthy"
    return watched


def alerts(workload: Workload) -> set[str]:
    return {alert.name.removeprefix("Quorate") for alert in workload.alerts} - {"ErrorBudgetBurn"}


def test_recorded_answers_give_roles_and_lag() -> None:
    w = Watched()
    w.monitor.take_poll([ID], Poll(APPLICATION, EVIDENCE.answers))
    workload = w.step()
    assert sorted((m.role.name, m.role.lag) for m in workload.members) == [("follower", 0)] * 2 + [("leader", None)]
    assert (workload.state, workload.replication.writable, workload.replication.can_lose) == ("healthy", True, 1)
    assert "follower, lag 0" in w.lines[-1]


@pytest.mark.parametrize(
    ("states", "alert", "reason"),
    [
        (SPLIT, "SplitBrain", "split brain"),
        ((LEADER, FOLLOWER, follower(cluster="b")), "SplitBrain", "members of different clusters"),
        (FULL, "WritesRefused", "quota full"),
        (
            (TIMEOUT, TIMEOUT, follower(writable=False, symptoms={"no-quorum": "no leader"})),
            "WritesRefused",
            "no quorum",
        ),
        ((TIMEOUT, *NO_LEADER[1:]), "WritesRefused", "no leader"),
        ((Answer("down"),) * 3, "WritesRefused", "member down"),
    ],
)
def test_an_outage_of_ready_pods_pages_once_and_spends_error_budget(
    w: Watched, states: States, alert: str, reason: str
) -> None:
    first = w.poll(states)
    assert (first.state, first.error_budget.outage, first.problem.title) == ("degraded", 0, reason)
    workload = w.poll(states, 5 * MINUTE)
    assert (workload.state, workload.ready, alerts(workload)) == ("down", 3, {alert})
    assert (workload.error_budget.outage, w.metric("group_available")) == (5 * MINUTE, [0])
    assert f"is down (3 of 3 ready, but {reason})" in w.sent[0]["title"]
    assert w.sent[0]["diagnosis"]["finding"]["fix"]["commands"] == [f"quorate status statefulset/etcd -n {NAMESPACE}"]
    assert w.poll(HEALTHY, 40 * MINUTE).state == "healthy"
    assert w.messages == [("page", "firing"), ("page", "resolved")]


def test_only_a_problem_that_lasts_is_diagnosed_with_the_answers(w: Watched) -> None:
    w.poll(SPLIT, MINUTE)
    assert w.monitor.answers() == {}
    w.poll(SPLIT)
    request = DiagnosisRequest(((Target("StatefulSet", "etcd", NAMESPACE), None),), answers=w.monitor.answers())
    w.monitor.take_diagnosis(ID, diagnose_evidence(replace(EVIDENCE, answers={}, now=w.now), request).diagnoses[0])
    problem = w.step().problem
    assert problem.check == "split-brain" and problem.fix.title
    assert (w.poll(HEALTHY).state, w.monitor.answers()) == ("healthy", {})


def test_failovers_and_a_replica_that_catches_up_send_nothing(w: Watched) -> None:
    for _ in range(3):
        w.poll(NO_LEADER, MINUTE)
        w.poll(SPLIT, MINUTE)
        w.poll((FOLLOWER, FOLLOWER, LEADER))
        w.poll(STOPPED, 3 * MINUTE)
        w.poll(HEALTHY)
    for behind in range(40, 60):
        workload = w.poll((LEADER, FOLLOWER, [follower(position=behind + n) for n in range(3)]))
    assert (workload.state, workload.members[2].role.lag, workload.members[2].role.in_sync) == ("healthy", 39, False)
    assert (w.sent, workload.error_budget.outage) == ([], 0)
    assert w.metric("group_leader_changes_total", planned="false") == [6]
    assert w.metric("member_lag_seconds") == [0, 19 * 30]


def test_a_rollout_counts_as_planned_and_its_replicas_do_not_add_up(w: Watched) -> None:
    record = {"namespace": NAMESPACE, "labels": {monitor.RECORD_LABEL: "rollout"}}
    w.step([("configmaps", None, {"metadata": {**record, "name": f"{monitor.RECORD_PREFIX}etcd"}})])
    w.poll(STOPPED, 4 * MINUTE)
    w.poll((LEADER, STOPPED[2], FOLLOWER), 4 * MINUTE)
    workload = w.poll((STOPPED[2], FOLLOWER, LEADER), 4 * MINUTE)
    assert (workload.state, workload.alerts, w.sent) == ("changing", (), [])
    assert w.metric("group_leader_changes_total") == [0, 1]


def test_slow_members_beside_a_replica_without_a_link_are_no_outage(w: Watched) -> None:
    workload = w.poll((TIMEOUT, TIMEOUT, NO_LEADER[0]), 5 * MINUTE)
    assert (workload.state, workload.replication.writable, w.sent) == ("degraded", None, [])


def test_a_group_that_is_read_only_by_design_is_not_down(w: Watched) -> None:
    workload = w.poll((follower(writable=False),) * 3, 10 * MINUTE)
    assert (workload.state, workload.replication.writable, w.sent) == ("healthy", False, [])


@pytest.mark.parametrize("states", [STOPPED, (LEADER, FOLLOWER, follower(position=7))])
def test_stopped_replication_is_a_ticket(w: Watched, states: States) -> None:
    assert alerts(w.poll(states, 5 * MINUTE)) == set()
    workload = w.poll(states, 3 * MINUTE)
    assert (workload.state, alerts(workload), workload.error_budget.outage) == ("problem", {"ReplicationStopped"}, 0)
    assert w.messages == [("ticket", "firing")] and "etcd-2" in w.sent[0]["alerts"][0]["summary"]


@pytest.mark.parametrize(
    ("states", "alert"), [(SPLIT, "SplitBrain"), (FULL, "WritesRefused"), (STOPPED, "ReplicationStopped")]
)
def test_an_alert_does_not_resolve_because_nobody_answers(w: Watched, states: States, alert: str) -> None:
    w.poll(states, 8 * MINUTE)
    workload = w.poll((DENIED,) * 3, 20 * MINUTE)
    assert alerts(workload) == {alert, "StatusUnknown"} and "cannot confirm" in workload.problem.message
    assert [status for _, status in w.messages] == ["firing"]
    assert w.metric("group_problem") == w.metric("group_available") == w.metric("group_writable") == []
    assert alerts(w.poll(HEALTHY)) == set()


@pytest.mark.parametrize("states", [SPLIT, (DENIED,) * 3])
def test_nor_does_it_resolve_or_page_again_when_the_watcher_restarts(w: Watched, states: States) -> None:
    w.poll(SPLIT, 8 * MINUTE)
    again = Watched(w.incidents, w.now)
    again.poll(states, 30 * MINUTE)
    assert [(one["title"], one["changes"]) for one in again.sent] == []
    again.poll(HEALTHY, 40 * MINUTE)
    assert ("page", "resolved") in again.messages


def test_a_member_that_never_answered_does_not_keep_an_alert_firing(w: Watched) -> None:
    w.poll((LEADER, DENIED, LEADER), 3 * MINUTE)
    workload = w.poll((LEADER, DENIED, FOLLOWER))
    assert (workload.state, alerts(workload)) == ("unknown", set())
    assert (w.metric("group_problem"), w.metric("group_problem", problem="split-brain")) == ([0], [0])


def test_one_sighting_is_forgotten_and_lasting_failure_to_ask_is_a_ticket(w: Watched) -> None:
    w.poll(SPLIT)
    workload = w.poll((DENIED,) * 3, 20 * MINUTE)
    assert (workload.state, alerts(workload), w.messages) == ("unknown", {"StatusUnknown"}, [("ticket", "firing")])
    assert "etcd-0, etcd-1, etcd-2: refused the login: wrong password" in w.lines


def test_the_answer_of_a_replaced_pod_is_unknown(w: Watched) -> None:
    workload = w.change("etcd-0", uid="another")
    assert (workload.state, workload.members[0].role.name, workload.members[1].role.lag) == ("unknown", "", None)
    assert w.metric("member_leader") == [0, 0] and w.metric("member_lag_seconds") == []
