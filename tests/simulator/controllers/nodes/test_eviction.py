"""Pods leave tainted nodes: at once, after their tolerationSeconds, or not at all."""

from typing import Any

import pytest

from quorate.kube.clock import EPOCH, SECOND
from quorate.simulator.controllers.nodes import EVICTION_CONTROLLER, EvictionSnapshot, Timer, decide_eviction
from quorate.simulator.runtime.controller import Delete, Patch, Plan, RecordEvent

KEY = ("ns", "web-0")
UNREACHABLE = (("node.kubernetes.io/unreachable", ""),)
OUT = (*UNREACHABLE, ("node.kubernetes.io/out-of-service", "nodeshutdown"))
MARKED, CANCELLED = "Marking for deletion Pod ns/web-0", "Cancelling deletion of Pod ns/web-0"


def pod(*tolerations: dict[str, Any], uid: str = "u", **meta: Any) -> dict[str, Any]:
    return {
        "metadata": {"name": "web-0", "namespace": "ns", "uid": uid, "generation": 3, **meta},
        "spec": {"nodeName": "n", "tolerations": list(tolerations)},
        "status": {},
    }


def exists(key: str = "node.kubernetes.io/unreachable", **more: Any) -> dict[str, Any]:
    return {"key": key, "operator": "Exists", "effect": "NoExecute", **more}


def events(plan: Plan) -> list[str]:
    return [a.message for a in plan.actions if isinstance(a, RecordEvent)]


def deletes(plan: Plan) -> bool:
    return any(isinstance(a, Delete) for a in plan.actions)


def see(found: Any, taints: Any, timer: Timer | None = None, at: int = EPOCH) -> Plan:
    return decide_eviction(EvictionSnapshot(KEY, found, taints, timer), at)


@pytest.mark.parametrize(
    ("tolerations", "taints", "after"),
    [
        ((), UNREACHABLE, 0),
        ((exists(),), UNREACHABLE, None),
        ((exists(tolerationSeconds=300),), UNREACHABLE, 300),
        ((exists(tolerationSeconds=0),), UNREACHABLE, 0),
        ((exists(tolerationSeconds=300),), OUT, 0),
        ((exists(tolerationSeconds=300), exists("node.kubernetes.io/out-of-service", tolerationSeconds=20)), OUT, 20),
        (({"operator": "Exists"},), OUT, None),
        (({"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown"}, exists()), OUT, None),
        (({"key": "node.kubernetes.io/out-of-service", "value": "other"}, exists()), OUT, 0),
        ((exists(effect="NoSchedule"),), UNREACHABLE, 0),
    ],
)
def test_when_a_pod_is_evicted(tolerations: Any, taints: Any, after: int | None) -> None:
    plan = see(pod(*tolerations), taints)
    if after is None:
        assert plan == Plan()
        return
    if after:
        assert not plan.actions and plan.requeue_at == EPOCH + after * SECOND
        timer = plan.memory
        assert isinstance(timer, Timer)
        early = see(pod(*tolerations), taints, timer, EPOCH + (after - 1) * SECOND)
        assert not early.actions and early.memory == timer
        plan = see(pod(*tolerations), taints, timer, EPOCH + after * SECOND)
    assert events(plan) == [MARKED] and deletes(plan)


def test_the_eviction_sets_a_disruption_target() -> None:
    _, patch, delete = see(pod(), UNREACHABLE).actions
    assert isinstance(patch, Patch) and (patch.type, patch.subresource) == ("strategic", "status")
    (condition,) = patch.body["status"]["conditions"]
    assert condition["reason"] == "DeletionByTaintManager" and condition["observedGeneration"] == 3
    assert condition["message"] == "Taint manager: deleting due to NoExecute taint"
    assert isinstance(delete, Delete) and delete.uid == "u" and delete.grace_seconds is None


def test_its_events_carry_no_uid() -> None:
    event = see(pod(), UNREACHABLE).actions[0]
    assert isinstance(event, RecordEvent) and event.component == "taint-eviction-controller"
    assert event.regarding["metadata"] == {"namespace": "ns", "name": "web-0"}


@pytest.mark.parametrize(
    ("found", "taints"), [(pod(exists(tolerationSeconds=300)), ()), (None, None), (pod(exists()), UNREACHABLE)]
)
def test_an_unneeded_timer_is_cancelled(found: Any, taints: Any) -> None:
    plan = see(found, taints, Timer("u", EPOCH + SECOND))
    assert events(plan) == [CANCELLED] and plan.memory is None and not deletes(plan)


def test_an_untolerated_taint_evicts_before_the_timer() -> None:
    plan = see(pod(exists(tolerationSeconds=300)), OUT, Timer("u", EPOCH + 300 * SECOND))
    assert events(plan) == [CANCELLED, MARKED] and deletes(plan)


def test_a_new_pod_of_the_same_name_gets_its_own_timer() -> None:
    plan = see(pod(exists(tolerationSeconds=60), uid="v"), UNREACHABLE, Timer("u", EPOCH))
    assert events(plan) == [CANCELLED] and plan.memory == Timer("v", EPOCH + 60 * SECOND)


def test_a_timer_continues_after_its_node_is_deleted() -> None:
    timer = Timer("u", EPOCH + SECOND)
    assert see(pod(), None, timer).requeue_at == EPOCH + SECOND
    assert events(see(pod(), None, timer, EPOCH + SECOND)) == [MARKED]


def test_a_failed_deletion_is_retried_without_another_event() -> None:
    fired = see(pod(), UNREACHABLE).memory
    assert isinstance(fired, Timer)
    again = see(pod(), UNREACHABLE, fired)
    assert events(again) == [] and deletes(again)
    gone = see(None, None, fired)
    assert gone == Plan()


def test_only_relevant_changes_enqueue_a_pod() -> None:
    keys = EVICTION_CONTROLLER.watches[0].keys
    reader: Any = None
    before = pod(exists())
    assert list(keys(reader, before, {**before, "status": {"phase": "Running"}})) == []
    assert list(keys(reader, before, pod(exists(), exists("other")))) == [KEY]
    assert list(keys(reader, before, None)) == [KEY]
