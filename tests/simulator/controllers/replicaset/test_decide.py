from typing import Any

import pytest

from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.indexer import Indexer
from quorate.simulator.controllers.replicaset import CONTROLLERS
from quorate.simulator.runtime.controller import NOTHING, Create, Delete, Patch

STATUS = {
    "replicas": 3,
    "fullyLabeledReplicas": 3,
    "readyReplicas": 3,
    "availableReplicas": 3,
    "terminatingReplicas": 0,
    "observedGeneration": 1,
}


def names(actions: Any) -> list[str]:
    return [action.ref.name for action in actions if isinstance(action, Delete | Patch)]


def test_missing_pods_are_created_from_the_template(make: Any, pod: Any, plan: Any) -> None:
    done = plan(make(), pod("web-a"))
    ((first,),), ((second,),) = done.batches
    assert isinstance(first, Create) and isinstance(second, Create)
    made = first.obj
    assert made["metadata"]["generateName"] == "web-"
    assert made["metadata"]["labels"] == {"app": "web"}
    assert made["metadata"]["ownerReferences"][0]["uid"] == "web-uid"
    assert first.events.on_success.message == "Created pod: {name}"
    assert first.events.on_failure.message == "Error creating: {error}"
    assert done.status.obj["status"]["replicas"] == 1


def test_a_failed_pod_creation_sets_a_condition(make: Any, pod: Any, plan: Any) -> None:
    done = plan(make(), pod("web-a"))
    (condition,) = done.status_on_error.obj["status"]["conditions"]
    assert (condition["type"], condition["reason"], condition["message"]) == (
        "ReplicaFailure",
        "FailedCreate",
        "{error}",
    )
    assert "conditions" not in done.status.obj["status"]
    # Once set, the condition is not updated while pods are refused.
    kept = {**done.status_on_error.obj["status"], "conditions": [{**condition, "message": "no"}]}
    again = plan(make(status=kept), pod("web-a"))
    assert again.status_on_error == "none"
    assert "conditions" not in again.status.obj["status"]


def test_surplus_pods_are_deleted_all_at_once(make: Any, pod: Any, plan: Any) -> None:
    done = plan(make(1), pod("a", age=SECOND), pod("b", age=90 * SECOND), pod("c", ready=False))
    (((first,), (second,)),) = done.batches
    assert names([first, second]) == ["c", "a"]
    assert first.events.on_success.message == "Deleted pod: c"
    assert done.status_on_error.obj["status"]["conditions"][0]["reason"] == "FailedDelete"


def test_siblings_count_only_within_a_deployment(make: Any, pod: Any, plan: Any) -> None:
    old = {"age": 90 * SECOND}
    pods = [
        pod("a", node="node-1", **old),
        pod("b", node="node-1", **old),
        pod("c", node="node-0", since=SECOND, **old),
    ]
    assert names(plan(make(2), *pods).batches[0][0]) == ["c"]
    ref = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "d", "controller": True}
    assert names(plan(make(2, meta={"ownerReferences": [ref]}), *pods).batches[0][0]) in (["a"], ["b"])


def test_an_up_to_date_set_needs_no_changes(make: Any, pod: Any, plan: Any) -> None:
    assert plan(make(status=STATUS), pod("a"), pod("b"), pod("c")) == NOTHING


@pytest.mark.parametrize("phase", ["Failed", "Succeeded"])
def test_finished_pods_do_not_count_and_stay(make: Any, pod: Any, plan: Any, phase: str) -> None:
    (((action,),),) = plan(make(1), pod("a", phase=phase, ready=False)).batches
    assert isinstance(action, Create)
    assert plan(make(0), pod("a", phase=phase, ready=False)).batches == ()


def test_terminating_pods_count_apart(make: Any, pod: Any, plan: Any) -> None:
    done = plan(make(1), pod("a"), pod("b", deletionTimestamp="2026-01-01T00:00:00Z"))
    assert done.batches == ()
    status = done.status.obj["status"]
    assert (status["replicas"], status["readyReplicas"], status["terminatingReplicas"]) == (1, 1, 1)


def test_min_ready_seconds(make: Any, pod: Any, plan: Any) -> None:
    done = plan(make(2, minReadySeconds=5), pod("a", age=9 * SECOND), pod("b", since=2 * SECOND))
    assert done.status.obj["status"]["availableReplicas"] == 1
    assert done.requeue_at == EPOCH + 3 * SECOND


def test_labels_of_the_template_are_counted(make: Any, pod: Any, plan: Any) -> None:
    found = make(2)
    found["spec"]["template"]["metadata"]["labels"] = {"app": "web", "tier": "front"}
    done = plan(found, pod("a"), pod("b", labels={"app": "web", "tier": "front"}))
    assert done.status.obj["status"]["fullyLabeledReplicas"] == 1


def test_orphans_are_adopted_and_unmatched_pods_released_first(make: Any, pod: Any, plan: Any) -> None:
    orphan, done = pod("o", owned=False), pod("f", owned=False, phase="Failed")
    other, stranger = pod("x", owned=False, labels={"app": "db"}), pod("s", labels={"app": "db"})
    adopted = plan(make(9), orphan, done, other, stranger)
    assert sorted(names(adopted.actions)) == ["o", "s"]
    assert adopted.status is None
    bodies = {a.ref.name: a.body["metadata"] for a in adopted.actions}
    assert bodies["o"]["ownerReferences"][0]["uid"] == "web-uid"
    assert bodies["s"] == {"uid": "s", "ownerReferences": [{"$patch": "delete", "uid": "web-uid"}]}


def test_a_terminating_set_only_updates_its_status(make: Any, pod: Any, plan: Any) -> None:
    found = make(3, meta={"deletionTimestamp": "2026-01-01T00:00:00Z", "generation": 2})
    done = plan(found, pod("a"), pod("o", owned=False))
    assert done.actions == done.batches == ()
    assert done.status.obj["status"]["replicas"] == 1


@pytest.mark.parametrize(
    ("labels", "old", "woken"),
    [
        ({"app": "web"}, None, True),
        ({"app": "db"}, None, False),
        ({"app": "web"}, {"app": "web"}, False),
        ({"app": "web"}, {"app": "db"}, True),
        ({}, None, False),
    ],
)
def test_which_orphans_enqueue_the_set(make: Any, pod: Any, labels: Any, old: Any, woken: bool) -> None:
    cache = Indexer()
    for index in CONTROLLERS[0].indexes:
        cache.add_index(index.resource, index.name, index.values)
    cache.apply("replicasets.apps", None, make(), 1)
    before = pod("o", owned=False, labels=old) if old is not None else None
    keys = list(CONTROLLERS[0].watches[1].keys(cache, before, pod("o", owned=False, labels=labels)))
    assert keys == ([("default", "web")] if woken else [])
    assert list(CONTROLLERS[0].watches[1].keys(cache, pod("p"), None)) == [("default", "web")]
    assert list(CONTROLLERS[0].watches[1].keys(cache, pod("o", owned=False), None)) == []
