"""Which pods the pod garbage collector removes, and in which round."""

from typing import Any

import pytest

from quorate.kube.clock import SECOND
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.simulator.controllers import podgc
from quorate.simulator.controllers.podgc import PERIOD, mark_failed_and_delete
from quorate.simulator.runtime.controller import Delete, Patch, Plan

T0 = 50_000 * PERIOD


def pod(name: str = "p", phase: str = "Running", **meta: Any) -> dict[str, Any]:
    return {
        "metadata": {"name": name, "namespace": "d", "uid": f"u-{name}", "generation": 1, **meta},
        "spec": {"nodeName": "n"},
        "status": {"phase": phase},
    }


def names(plan: Plan) -> list[str]:
    return [a.ref.name for a in plan.actions if isinstance(a, Delete)]


@pytest.mark.parametrize(
    ("phase", "patched"), [("Running", True), ("Pending", True), ("Failed", False), ("Succeeded", False)]
)
def test_a_pod_is_marked_failed_and_deleted_without_grace(phase: str, patched: bool) -> None:
    *first, delete = mark_failed_and_delete(pod(phase=phase), T0, "why")
    assert isinstance(delete, Delete) and delete.grace_seconds == 0 and delete.uid == "u-p"
    assert bool(first) == patched
    if patched:
        (patch,) = first
        assert isinstance(patch, Patch) and patch.body["status"]["phase"] == "Failed"
        assert patch.body["status"]["conditions"][0]["reason"] == "DeletionByPodGC"


@pytest.mark.parametrize(("found", "acts"), [(0, 40), (1, 60), (20, 60), (25, 80)])
def test_pods_of_a_missing_node_wait_for_its_quarantine(found: int, acts: int) -> None:
    at = T0 + found * SECOND
    plan = podgc.decide_orphaned(podgc.OrphanedSnapshot(True, [pod()], None), at)
    assert not plan.actions and plan.requeue_at == T0 + acts * SECOND
    waiting = plan.memory
    assert isinstance(waiting, podgc.PendingRemoval)
    plan = podgc.decide_orphaned(podgc.OrphanedSnapshot(True, [pod()], waiting), T0 + acts * SECOND)
    assert names(plan) == ["p"]
    patch = plan.actions[0]
    assert isinstance(patch, Patch)
    assert patch.body["status"]["conditions"][0]["message"] == "PodGC: node no longer exists"


def test_terminating_pods_of_an_out_of_service_node_are_deleted_by_the_next_sync() -> None:
    plan = podgc.decide_orphaned(podgc.OrphanedSnapshot(False, [pod()], None), T0 + 3 * SECOND)
    assert plan.requeue_at == T0 + PERIOD
    waiting = plan.memory
    assert isinstance(waiting, podgc.PendingRemoval)
    plan = podgc.decide_orphaned(podgc.OrphanedSnapshot(False, [pod()], waiting), T0 + PERIOD)
    assert names(plan) == ["p"]
    patch = plan.actions[0]
    assert isinstance(patch, Patch) and "conditions" not in patch.body["status"]


class Reader:
    def __init__(self, node: Any, pods: list[Any]) -> None:
        self.node, self.pods = node, pods

    def get(self, *_: str) -> Any:
        return self.node

    def indexed(self, *_: str) -> list[Any]:
        return self.pods


def node(ready: str, *taints: str) -> dict[str, Any]:
    return {
        "metadata": {"name": "n"},
        "spec": {"taints": [{"key": k, "effect": "NoExecute"} for k in taints]},
        "status": {"conditions": [{"type": "Ready", "status": ready}]},
    }


@pytest.mark.parametrize(
    ("found", "pods", "expected"),
    [
        (None, [pod()], True),
        (None, [], False),
        (node("True"), [pod()], False),
        (node("Unknown"), [pod(deletionTimestamp="t")], False),
        (node("True", OUT_OF_SERVICE), [pod(deletionTimestamp="t")], False),
        (node("Unknown", OUT_OF_SERVICE), [pod()], False),
        (node("Unknown", OUT_OF_SERVICE), [pod(deletionTimestamp="t")], True),
        (node("False", OUT_OF_SERVICE), [pod(deletionTimestamp="t")], True),
    ],
)
def test_which_pods_of_a_node_are_deleted(found: Any, pods: list[Any], expected: bool) -> None:
    reader: Any = Reader(found, pods)
    assert (podgc.take_orphaned_snapshot(reader, ("", "n"), None) is not None) == expected


def test_an_unscheduled_terminating_pod_is_deleted_by_the_next_sync() -> None:
    stranded = {**pod(deletionTimestamp="t"), "spec": {}}
    plan = podgc.decide_unbound(podgc.UnboundSnapshot(stranded, None), T0)
    assert not plan.actions and plan.requeue_at == T0 + PERIOD
    assert names(podgc.decide_unbound(podgc.UnboundSnapshot(stranded, T0 + PERIOD), T0 + PERIOD)) == ["p"]


def test_beyond_the_threshold_evicted_then_oldest_pods_are_deleted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(podgc, "THRESHOLD", 1)
    evicted = pod("evicted", "Failed", creationTimestamp="2026-01-03")
    evicted["status"]["reason"] = "Evicted"
    pods = (
        pod("new", "Succeeded", creationTimestamp="2026-01-02"),
        pod("old", "Failed", creationTimestamp="2026-01-01"),
        evicted,
    )
    plan = podgc.decide_finished(podgc.FinishedSnapshot(pods, T0), T0)
    assert names(plan) == ["evicted", "old"] and not [a for a in plan.actions if isinstance(a, Patch)]


def test_the_view_counts_finished_pods() -> None:
    view = podgc.FinishedPods()
    view.apply("pods", None, pod())
    view.apply("pods", pod(), pod(phase="Failed"))
    assert list(view.pods) == ["u-p"]
    view.apply("pods", pod(phase="Failed"), None)
    assert not view.pods
