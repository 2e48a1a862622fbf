"""Which events requeue an unschedulable pod."""

from typing import Any

import pytest

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import ANY, CLAIMS, unschedulable_plugins

APP = [("ns", "app")]
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
HOST = "kubernetes.io/hostname"


def terms(kind: str) -> dict[str, Any]:
    return {"affinity": {kind: {REQUIRED: [{"topologyKey": HOST, "labelSelector": {"matchLabels": {"app": "db"}}}]}}}


def uses(claim: str) -> list[dict[str, Any]]:
    return [{"name": "v", "persistentVolumeClaim": {"claimName": claim}}]


def refused(stage: Any, **spec: Any) -> str:
    """Create an unschedulable pod and return the message of its condition."""
    stage.pod(**spec)
    stage.enqueued.clear()
    stage.sync()
    stage.run()
    return str(stage.condition()["message"])


def test_a_new_or_changed_pod_is_enqueued(stage: Any) -> None:
    stage.pod()
    assert stage.enqueued == APP
    assert stage.change("pods", "ns", "app", lambda p: p["metadata"].update(labels={"a": "b"})) == APP
    assert stage.change("pods", "ns", "app", lambda p: p["spec"].update(tolerations=[])) == APP
    assert stage.change("pods", "ns", "app", lambda p: p["metadata"].update(annotations={"a": "b"})) == []
    assert stage.change("pods", "ns", "app", lambda p: p["status"].update(qosClass="BestEffort")) == []


def test_events_during_the_status_write_are_not_missed(stage: Any) -> None:
    stage.nodes(1, unschedulable=True)
    stage.pod()
    plan = stage.plan()
    stage.memory["ns", "app"] = plan.memory
    stage.node("node-0")
    stage.enqueued.clear()
    for action in plan.actions:
        stage._do(action)
    assert stage.enqueued == APP
    stage.run()
    assert stage.placed() == {"app": "node-0"}


def test_heartbeats_requeue_no_pod(stage: Any) -> None:
    stage.nodes(1, unschedulable=True)
    refused(stage)
    version = stage.view.version
    beat = {"conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "2026-01-01T00:00:00Z"}]}
    assert stage.change("nodes", "", "node-0", lambda n: n["status"].update(beat)) == []
    assert stage.view.version == version


@pytest.mark.parametrize(
    ("spec", "helps", "not_helps"),
    [
        (
            {"nodeSelector": {"rack": "r1"}},
            lambda n: n["metadata"]["labels"].update(rack="r1"),
            lambda n: n["metadata"]["labels"].update(rack="r2"),
        ),
        (
            {"requests": {"cpu": "5"}},
            lambda n: n["status"]["allocatable"].update(cpu="6"),
            lambda n: n["status"]["allocatable"].update(memory="32Gi"),
        ),
        (
            {"requests": {"example.com/gpu": "1"}},
            lambda n: n["status"]["allocatable"].update({"example.com/gpu": "1"}),
            lambda n: n["metadata"]["labels"].update(rack="r2"),
        ),
    ],
)
def test_changes_of_a_node(stage: Any, spec: Any, helps: Any, not_helps: Any) -> None:
    stage.nodes(1)
    refused(stage, **spec)
    assert stage.change("nodes", "", "node-0", not_helps) == []
    assert stage.change("nodes", "", "node-0", helps) == APP
    stage.run()
    assert stage.placed() == {"app": "node-0"}


def test_taints_and_cordons(stage: Any) -> None:
    stage.nodes(1, unschedulable=True)
    refused(stage)
    assert stage.change("nodes", "", "node-0", lambda n: n["metadata"]["labels"].update(a="b")) == []
    taint = [{"key": "k", "effect": "NoSchedule"}]
    assert stage.change("nodes", "", "node-0", lambda n: n["spec"].update(unschedulable=False, taints=taint)) == APP
    stage.run()
    assert stage.change("nodes", "", "node-0", lambda n: n["spec"].update(taints=[{**taint[0], "value": "v"}])) == []
    assert stage.change("nodes", "", "node-0", lambda n: n["spec"].update(taints=[])) == APP
    stage.run()
    assert stage.placed() == {"app": "node-0"}


def test_a_new_node(stage: Any) -> None:
    assert refused(stage, requests={"cpu": "5"}) == "no nodes available to schedule pods"
    assert stage.node("small") == APP
    stage.run()
    assert "Insufficient cpu" in stage.condition()["message"]
    assert stage.node("too-small-too") == []
    assert stage.node("large", size={"cpu": "8"}) == APP
    stage.run()
    assert stage.placed() == {"app": "large"}


def test_a_deleted_pod_requeues_pods_that_need_its_resources(stage: Any) -> None:
    stage.nodes(1)
    stage.pod("there", node="node-0", requests={"cpu": "4"})
    refused(stage, requests={"cpu": "1"})
    assert stage.change("pods", "ns", "there", lambda p: p["status"].update(phase="Running")) == []
    leaving = "2026-01-01T00:00:00Z"
    assert stage.change("pods", "ns", "there", lambda p: p["metadata"].update(deletionTimestamp=leaving)) == []
    assert stage.change("pods", "ns", "there", lambda p: p["status"].update(phase="Succeeded")) == APP
    assert stage.remove("pods", "ns", "there") == []


def test_only_matching_pods_requeue_for_affinity(stage: Any) -> None:
    stage.nodes(1)
    stage.pod("db", {"app": "db"}, node="node-0")
    stage.pod("web", {"app": "web"}, node="node-0")
    refused(stage, **terms("podAntiAffinity"))
    assert stage.remove("pods", "ns", "web") == []
    assert stage.remove("pods", "ns", "db") == APP


def test_an_assigned_pod_requeues_pods_with_affinity_to_it(stage: Any) -> None:
    stage.nodes(1)
    refused(stage, **terms("podAffinity"))
    stage.enqueued.clear()
    stage.pod("web", {"app": "web"}, node="node-0")
    assert stage.enqueued == []
    stage.pod("db", {"app": "db"}, node="node-0")
    assert stage.enqueued == APP
    stage.change("pods", "ns", "db", lambda p: p["metadata"].update(labels={"app": "web"}))


def test_spread_requeues_for_matching_pods_of_its_namespace(stage: Any) -> None:
    stage.nodes(2)
    stage.node("node-1", unschedulable=True)
    stage.pod("db", {"app": "db"}, node="node-0")
    constraint = {
        "maxSkew": 1,
        "topologyKey": HOST,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "db"}},
    }
    refused(stage, labels={"app": "db"}, topologySpreadConstraints=[constraint])
    stage.enqueued.clear()
    stage.pod("web", {"app": "web"}, node="node-0")
    stage.pod("far", {"app": "db"}, node="node-0", namespace="other")
    assert stage.enqueued == []
    assert stage.remove("pods", "ns", "db") == APP


def test_claims_requeue_the_pods_that_use_them(stage: Any) -> None:
    stage.nodes(1)
    refused(stage, volumes=uses("data"))
    assert stage.claim("other") == []
    assert stage.claim("data") == APP
    stage.run()
    assert "unbound immediate" in stage.condition()["message"]
    # Volumes that come and go do not help a claim that is bound by its controller.
    assert stage.volume("pv") == []
    assert stage.storage_class("standard") == APP
    assert stage.claim("data", "pv") == APP
    stage.run()
    assert stage.placed() == {"app": "node-0"}


def test_volumes_requeue_pods_that_found_none(stage: Any) -> None:
    stage.nodes(1)
    stage.storage_class("local", "WaitForFirstConsumer", "kubernetes.io/no-provisioner")
    stage.claim("data", storage_class="local")
    refused(stage, volumes=uses("data"))
    assert stage.volume("pv", storage_class="local") == APP


def test_a_claim_that_is_free_again(stage: Any) -> None:
    stage.nodes(1)
    stage.volume("pv")
    stage.claim("data", "pv", modes=("ReadWriteOncePod",))
    stage.pod("first", node="node-0", volumes=uses("data"))
    stage.pod("other", node="node-0")
    refused(stage, volumes=uses("data"))
    assert stage.remove("pods", "ns", "other") == []
    assert stage.remove("pods", "ns", "first") == APP


@pytest.mark.parametrize(
    ("reason", "message", "plugins"),
    [
        (
            "Unschedulable",
            f"0/3 nodes are available: 1 {framework.UNSCHEDULABLE}, 2 {framework.ANTI_AFFINITY}. no new claims to deallocate, "
            f"preemption: 0/3 nodes are available: 3 {framework.NO_VICTIMS}.",
            {framework.NODE_UNSCHEDULABLE, framework.INTER_POD_AFFINITY},
        ),
        (
            "Unschedulable",
            "0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, "
            "preemption: 0/3 nodes are available: 3 node(s) had untolerated taint(s).",
            {framework.NODE_RESOURCES_FIT},
        ),
        ("Unschedulable", f"0/3 nodes are available: {framework.UNBOUND}. not found", {CLAIMS}),
        ("Unschedulable", f"0/3 nodes are available: {framework.claim_missing('x')}. not found", {CLAIMS}),
        (
            "Unschedulable",
            '0/3 nodes are available: persistentvolume "x" not found. not found',
            {framework.VOLUME_ZONE},
        ),
        (
            "Unschedulable",
            f"0/3 nodes are available: 3 {framework.VOLUME_ELSEWHERE}. no new",
            {framework.VOLUME_BINDING},
        ),
        ("Unschedulable", framework.NO_NODES, {ANY}),
        ("SchedulerError", "whatever", {ANY}),
        ("SchedulingGated", "Scheduling is blocked", set()),
    ],
)
def test_plugins_read_back_from_the_condition(reason: str, message: str, plugins: set[str]) -> None:
    condition = {"type": "PodScheduled", "status": "False", "reason": reason, "message": message}
    assert unschedulable_plugins({"status": {"conditions": [condition]}}) == plugins
