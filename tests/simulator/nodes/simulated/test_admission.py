"""Pods that a client puts on a node by name, and the kubelet's reasons to turn them away."""

from typing import Any

import pytest

from quorate.kube.clock import SECOND
from quorate.simulator.world import create_world

Obj = dict[str, Any]
GPU, ERROR = "example.com/gpu", "UnexpectedAdmissionError"


def pod(name: str, requests: Obj | None = None, port: int = 0, **spec: Any) -> Obj:
    container: Obj = {"name": "main", "image": "i:1"}
    if requests:
        container["resources"] = {"requests": requests, "limits": requests}
    if port:
        container["ports"] = [{"containerPort": port, "hostPort": port}]
    meta = {"name": name, "namespace": "default", "annotations": spec.pop("annotations", {})}
    return {"metadata": meta, "spec": {"nodeName": "node-0", "containers": [container], **spec}}


@pytest.mark.parametrize(
    ("second", "reason", "message"),
    [
        (pod("p", {"cpu": "3500m"}), "OutOfcpu", "cpu, requested: 3500, used: 1000, capacity: 4000"),
        (pod("p", {"memory": "17Gi"}), "OutOfmemory", "memory, requested: 18253611008, used: 0, capacity: 17179869184"),
        (pod("p", {GPU: "1"}), f"OutOf{GPU}", f"{GPU}, requested: 1, used: 1, capacity: 1"),
        (pod("p", {"example.com/licence": "1"}), "", ""),
        (pod("p", nodeSelector={"disk": "ssd"}), "NodeAffinity", "node(s) didn't match Pod's node affinity/selector"),
        (pod("p", port=8080), "NodePorts", "node(s) didn't have free ports for the requested pod ports"),
        (pod("p", port=8081), "", ""),
        (
            pod("p", annotations={"sim.quorate.dev/fault": "UnexpectedAdmissionError"}),
            "UnexpectedAdmissionError",
            "Allocate failed",
        ),
    ],
)
def test_why_the_kubelet_turns_a_pod_away(second: Obj, reason: str, message: str) -> None:
    world = create_world(1)
    amounts = {GPU: "1"}
    world.client().patch(
        "nodes", "", "node-0", {"status": {"capacity": amounts, "allocatable": amounts}}, "merge", "status"
    )
    world.client().create("pods", pod("first", {"cpu": "1", GPU: "1"}, port=8080))
    world.run_for(5 * SECOND)
    world.client().create("pods", second)
    world.run_for(5 * SECOND)
    status = (world.get("pods", "default", "p") or {})["status"]
    assert (status["phase"], status.get("reason", "")) == ("Failed" if reason else "Running", reason)
    assert message in status.get("message", "")
    events = {e["reason"] for e in world.reader.list("events", "default") if e["involvedObject"]["name"] == "p"}
    assert not reason or reason in events


def test_a_node_that_evicts_pods_accepts_none() -> None:
    world = create_world(1)
    taints = [{"key": "maintenance", "effect": "NoExecute"}]
    world.client().patch("nodes", "", "node-0", {"spec": {"taints": taints}})
    world.client().create("pods", pod("p", tolerations=[{"key": "maintenance", "operator": "Exists"}]))
    world.client().create("pods", pod("q"))
    world.run_for(SECOND)
    (event,) = [e for e in world.reader.list("events", "default") if e["reason"] == "TaintToleration"]
    assert event["involvedObject"]["name"] == "q"
