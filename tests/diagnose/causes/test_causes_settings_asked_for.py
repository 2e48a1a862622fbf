"""What is asked for in vain by a setting: a feature that is off, a login, a node with a GPU."""

from typing import Any

import pytest

from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.nodes.fit import meant_nodes
from quorate.model.events import instant
from quorate.model.evidence import Evidence, collect
from quorate.simulator.scheduler.framework import UNTOLERATED

Obj = dict[str, Any]
READ = frozenset({"statefulsets.apps", "pods"})
AT = instant("2026-03-02T10:10:00Z") or 0


def workload(name: str, image: str = "registry.example.com/web:2", **container: Any) -> tuple[Obj, Obj]:
    """A StatefulSet with a ready pod."""
    spec = {"containers": [{"name": name, "image": image, **container}], "volumes": container.pop("volumes", [])}
    meta = {"namespace": "shop", "creationTimestamp": "2026-03-01T10:00:00Z", "labels": {"app": name}}
    template = {"metadata": {"labels": {"app": name}}, "spec": spec}
    group = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {**meta, "name": name, "uid": name, "generation": 1},
        "spec": {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": template},
        "status": {
            "replicas": 1,
            "readyReplicas": 1,
            "availableReplicas": 1,
            "updatedReplicas": 1,
            "observedGeneration": 1,
        },
    }
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": name, "controller": True}
    state = {
        "name": name,
        "ready": True,
        "restartCount": 0,
        "state": {"running": {"startedAt": "2026-03-01T10:00:05Z"}},
    }
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {**meta, "name": f"{name}-1", "uid": f"{name}-1", "ownerReferences": [owner]},
        "spec": {**spec, "nodeName": "node-1"},
        "status": {
            "phase": "Running",
            "conditions": [{"type": "Ready", "status": "True"}],
            "containerStatuses": [state],
        },
    }
    return group, pod


def findings(name: str, lines: list[str], *objects: Obj) -> tuple[Hypothesis, ...]:
    logs = {("shop", f"{name}-1", name, False): lines}
    target = next(o for o in objects if o["metadata"]["name"] == name)
    return diagnose(Evidence(collect(objects), AT, read=READ, logs=logs), target).findings


def causes(name: str, lines: list[str], *objects: Obj) -> list[str]:
    return [f.cause for f in findings(name, lines, *objects)]


def at(minute: int, text: str) -> str:
    return f"2026-03-02T10:0{minute}:00Z {text}"


@pytest.mark.parametrize(("setting", "found"), [("false", True), ("true", False)])
def test_a_setting_switches_off_what_is_asked_for(setting: str, found: bool) -> None:
    """The setting is named only if it is off."""
    group, pod = workload("forum", env=[{"name": "ENABLE_REGISTRATION", "value": setting}])
    lines = [at(i, "ERROR POST /register: registration is disabled") for i in range(8)]
    assert ("switched-off" in causes("forum", lines, group, pod)) is found


def test_what_a_program_says_of_itself_at_its_start_is_no_trouble() -> None:
    group, pod = workload("forum", env=[{"name": "ENABLE_REGISTRATION", "value": "false"}])
    lines = [at(0, "INFO registration is disabled"), *(at(i, "INFO GET /topics 200") for i in range(9))]
    assert "switched-off" not in causes("forum", lines, group, pod)


def test_the_node_with_a_gpu_is_meant_for_pods_that_request_one_although_it_has_a_taint() -> None:
    def node(name: str, gpus: str, *taints: Obj) -> Obj:
        allocatable = {"cpu": "8", "memory": "32Gi", "pods": "110", "nvidia.com/gpu": gpus}
        meta = {"name": name, "uid": name}
        return {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": meta,
            "spec": {"taints": [*taints]},
            "status": {"allocatable": allocatable},
        }

    taint = {"key": "pool", "value": "gpu", "effect": "NoSchedule"}
    _, pod = workload("captions", resources={"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}})
    pod["spec"].pop("nodeName")
    nodes = [node("plain", "0"), node("with-gpu", "2", taint)]
    (fit,) = meant_nodes(Evidence(collect([pod, *nodes]), AT), pod)
    assert (fit.node["metadata"]["name"], fit.reasons) == ("with-gpu", {UNTOLERATED})
