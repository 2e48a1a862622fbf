"""Pods are created in batches of 1, 2, 4, ...: after an error the rest of its batch is tried, later batches are not."""

from typing import Any

import pytest

from quorate.simulator.controllers.pod_control import batches
from quorate.simulator.world import World, WorldConfig, create_world

Obj = dict[str, Any]
LABELS = {"app": "web"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": {"containers": [{"name": "main", "image": "web:1"}]}}
WORK = {**TEMPLATE, "spec": {**TEMPLATE["spec"], "restartPolicy": "Never"}}
SELECTOR = {"matchLabels": LABELS}
CLAIM = {
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
KINDS = {
    "ReplicaSet": ("apps/v1", {"replicas": 8, "selector": SELECTOR, "template": TEMPLATE}),
    "ReplicationController": ("v1", {"replicas": 8, "selector": LABELS, "template": TEMPLATE}),
    "StatefulSet": (
        "apps/v1",
        {
            "replicas": 8,
            "selector": SELECTOR,
            "template": TEMPLATE,
            "podManagementPolicy": "Parallel",
            "serviceName": "x",
        },
    ),
    "DaemonSet": ("apps/v1", {"selector": SELECTOR, "template": TEMPLATE}),
    "Job": ("batch/v1", {"parallelism": 8, "completions": 8, "template": WORK}),
}


def first_look(kind: str, allowed: int, counted: str = "pods", **spec: Any) -> tuple[World, int]:
    """Return a workload of eight pods after its first sync, of which a quota allows few, and the number of refused ones."""
    made = create_world(seed=2, config=WorldConfig(nodes=8))
    hard = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few", "namespace": "default"}}
    made.client().create("resourcequotas", {**hard, "spec": {"hard": {counted: str(allowed)}}})
    made.settle()
    version, body = KINDS[kind]
    obj = {"apiVersion": version, "kind": kind, "metadata": {"name": "web", "namespace": "default"}}
    resource = made.resource_of(obj)
    assert resource is not None
    refusals: list[int] = []
    name = "replication-controller" if kind == "ReplicationController" else f"{kind.lower()}-controller"
    hand = made.manager.runners[name].executor
    original = hand.execute

    def execute(plan: Any, now: Any) -> Any:
        before = failures(made)
        answer = original(plan, now)
        refusals.append(failures(made) - before)
        return answer

    hand.execute = execute  # type: ignore[method-assign]
    made.client().create(resource, {**obj, "spec": {**body, **spec}})
    made.settle()
    return made, next((n for n in refusals if n), 0)


def failures(made: World) -> int:
    return sum(e["count"] for e in made.reader.list("events", "default") if e["reason"] == "FailedCreate")


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize(("allowed", "refused"), [(0, 1), (1, 2), (2, 1), (3, 4), (4, 3), (6, 1), (7, 1), (8, 0)])
def test_number_of_attempts(kind: str, allowed: int, refused: int) -> None:
    made, snapshot = first_look(kind, allowed)
    assert (len(made.reader.list("pods")), snapshot) == (allowed, refused)


def test_a_failed_claim_skips_only_its_own_pod() -> None:
    made, _ = first_look("StatefulSet", 2, "persistentvolumeclaims", volumeClaimTemplates=[CLAIM])
    assert [pod["metadata"]["name"] for pod in made.reader.list("pods")] == ["web-0", "web-1"]
    messages = [e["message"] for e in made.reader.list("events", "default") if e["reason"] == "FailedCreate"]
    assert any(
        "Create Pod web-2 in StatefulSet web failed error: failed to create PVC data-web-2" in m for m in messages
    )
    assert not any("web-3" in m for m in messages)


def test_batches_double() -> None:
    assert batches("") == ()
    assert batches("abcd") == (("a",), ("b", "c"), ("d",))
    assert [len(batch) for batch in batches(range(500))] == [1, 2, 4, 8, 16, 32, 64, 128, 245]
    assert [len(batch) for batch in batches(range(1300), 500)] == [1, 2, 4, 8, 16, 32, 64, 128, 256, 500, 289]
    assert batches("abc", 1) == (("a",), ("b",), ("c",))
