"""The deletion of a namespace, step by step, and its conditions meanwhile."""

from typing import Any

import pytest

from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.indexer import Indexer
from quorate.kube.times import time_text
from quorate.simulator.controllers.namespace import CONTROLLERS, DELETION_GRACE_PERIOD, RECHECK_DELAY, Memory
from quorate.simulator.runtime.controller import Delete, Plan, Update

Obj = dict[str, Any]
(CONTROLLER,) = CONTROLLERS
KEY = ("", "n")


def namespace(version: str = "7", finalizers: tuple[str, ...] = ("kubernetes",), **status: Any) -> Obj:
    meta = {"name": "n", "uid": "u", "resourceVersion": version, "deletionTimestamp": time_text(EPOCH)}
    return {
        "apiVersion": "v1",
        "kind": "Namespace",
        "metadata": meta,
        "spec": {"finalizers": list(finalizers)},
        "status": {"phase": "Terminating", **status},
    }


def named(name: str, going: bool = False, **rest: Any) -> Obj:
    meta = {"namespace": "n", "name": name, "uid": f"uid-{name}", **rest.pop("metadata", {})}
    if going:
        meta["deletionTimestamp"] = time_text(EPOCH)
    return {"metadata": meta, **rest}


@pytest.fixture
def store() -> Indexer:
    made = Indexer()
    put(made, "namespaces", namespace())
    return made


def put(store: Indexer, resource: str, obj: Obj) -> None:
    meta = obj["metadata"]
    old = store.get(resource, meta.get("namespace", ""), meta["name"])
    store.apply(resource, old, obj, store.revision + 1)


def decided(store: Indexer, memory: Memory | None, now: int) -> Plan:
    snapshot = CONTROLLER.take_snapshot(store, KEY, memory)
    assert snapshot is not None
    return CONTROLLER.decide(snapshot, now)


def act(store: Indexer, deletion_requested: bool = False) -> Plan:
    """Return the plan of the first sync after the grace period."""
    now = EPOCH + DELETION_GRACE_PERIOD
    return decided(store, Memory("7", now, deletion_requested), now)


def conditions(plan: Plan) -> dict[str, tuple[str, str, str]]:
    (update,) = (a for a in plan.actions if isinstance(a, Update) and a.subresource == "status")
    return {c["type"]: (c["status"], c["reason"], c["message"]) for c in update.obj["status"]["conditions"]}


def test_active_namespaces_are_ignored(store: Indexer) -> None:
    alive = namespace()
    del alive["metadata"]["deletionTimestamp"]
    put(store, "namespaces", alive)
    assert CONTROLLER.take_snapshot(store, KEY, None) is None
    put(store, "namespaces", namespace(finalizers=("example.com/hold",)))
    assert CONTROLLER.take_snapshot(store, KEY, None) is None


def test_deletion_waits_for_requests_in_flight(store: Indexer) -> None:
    plan = decided(store, None, EPOCH)
    assert plan == Plan(requeue_at=EPOCH + DELETION_GRACE_PERIOD, memory=Memory("7", EPOCH + DELETION_GRACE_PERIOD))
    put(store, "namespaces", namespace("8"))
    later = decided(store, plan.memory, EPOCH + SECOND)  # type: ignore[arg-type]
    assert later == Plan(requeue_at=EPOCH + DELETION_GRACE_PERIOD, memory=Memory("8", EPOCH + DELETION_GRACE_PERIOD))


def test_pods_are_deleted_first(store: Indexer) -> None:
    put(store, "pods", named("p", spec={"terminationGracePeriodSeconds": 30}))
    put(store, "configmaps", named("c"))
    plan = act(store)
    assert [(a.ref.resource, a.ref.name, a.propagation) for a in plan.actions if isinstance(a, Delete)] == [
        ("pods", "p", "Background")
    ]
    assert len(plan.actions) == 1 and plan.requeue_at == EPOCH + DELETION_GRACE_PERIOD + RECHECK_DELAY
    put(store, "pods", named("p", going=True, spec={"terminationGracePeriodSeconds": 30}))
    plan = act(store)
    assert conditions(plan)["NamespaceContentRemaining"] == (
        "True",
        "SomeResourcesRemain",
        "Some resources are remaining: pods. has 1 resource instances",
    )
    assert len(plan.actions) == 1 and plan.requeue_at == EPOCH + DELETION_GRACE_PERIOD + 16 * SECOND


def test_then_all_other_objects_are_deleted(store: Indexer) -> None:
    definition = {
        "metadata": {"name": "x", "uid": "x"},
        "spec": {"scope": "Namespaced", "group": "e.com", "names": {"plural": "cups"}},
    }
    put(store, "customresourcedefinitions.apiextensions.k8s.io", definition)
    resources = (
        "configmaps",
        "cups.e.com",
        "events",
        "leases.coordination.k8s.io",
        "persistentvolumeclaims",
        "serviceaccounts",
        "statefulsets.apps",
    )
    for resource in resources:
        put(store, resource, named("x"))
    put(store, "nodes", {"metadata": {"name": "n", "uid": "node"}})
    assert sorted(a.ref.resource for a in act(store).actions if isinstance(a, Delete)) == sorted(resources)


def test_remaining_objects_are_reported(store: Indexer) -> None:
    put(store, "configmaps", named("held", going=True, metadata={"finalizers": ["example.com/f"]}))
    for name in "ab":
        put(store, "jobs.batch", named(name, going=True, metadata={"finalizers": ["example.com/f", "example.com/g"]}))
    plan = act(store)
    assert conditions(plan) == {
        "NamespaceDeletionDiscoveryFailure": ("False", "ResourcesDiscovered", "All resources successfully discovered"),
        "NamespaceDeletionGroupVersionParsingFailure": (
            "False",
            "ParsedGroupVersions",
            "All legacy kube types successfully parsed",
        ),
        "NamespaceDeletionContentFailure": (
            "False",
            "ContentDeleted",
            "All content successfully deleted, may be waiting on finalization",
        ),
        "NamespaceContentRemaining": (
            "True",
            "SomeResourcesRemain",
            "Some resources are remaining: configmaps. has 1 resource instances, jobs.batch has 2 resource instances",
        ),
        "NamespaceFinalizersRemaining": (
            "True",
            "SomeFinalizersRemain",
            "Some content in the namespace has finalizers remaining: example.com/f in 3 resource instances, "
            "example.com/g in 2 resource instances",
        ),
    }
    assert plan.requeue_at == EPOCH + DELETION_GRACE_PERIOD + 8_500_000


def test_an_unchanged_status_is_not_written_again(store: Indexer) -> None:
    put(store, "configmaps", named("held", going=True, metadata={"finalizers": ["example.com/f"]}))
    (update,) = act(store).actions
    assert isinstance(update, Update)
    written = update.obj
    put(store, "namespaces", written)
    assert act(store).actions == ()
    put(store, "configmaps", named("other", going=True, metadata={"finalizers": ["example.com/f"]}))
    plan = act(store)
    assert "configmaps. has 2" in conditions(plan)["NamespaceContentRemaining"][2]


def test_remaining_objects_are_deleted_again_after_a_delay(store: Indexer) -> None:
    put(store, "configmaps", named("stubborn"))
    plan = act(store, deletion_requested=True)
    assert isinstance(plan.actions[0], Delete) and plan.requeue_at == EPOCH + DELETION_GRACE_PERIOD + 5 * SECOND
    assert conditions(plan)["NamespaceContentRemaining"][0] == "True"


def test_the_finalizer_of_an_empty_namespace_is_removed(store: Indexer) -> None:
    put(store, "namespaces", namespace(finalizers=("example.com/hold", "kubernetes")))
    updated, finalized = act(store).actions
    assert isinstance(updated, Update) and updated.subresource == "status"
    assert {c["status"] for c in updated.obj["status"]["conditions"]} == {"False"}
    assert isinstance(finalized, Update) and finalized.subresource == "finalize"
    assert finalized.obj["spec"] == {"finalizers": ["example.com/hold"]}
    assert "resourceVersion" not in finalized.obj["metadata"]
