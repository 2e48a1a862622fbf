"""Workloads that fail at once, again and again, do not stop the clock: each failure takes simulated time."""

import pytest

from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.simulator.world import WorldConfig, create_world

RESOURCES = {
    "Deployment": "deployments.apps",
    "StatefulSet": "statefulsets.apps",
    "DaemonSet": "daemonsets.apps",
    "Job": "jobs.batch",
}
MAIN = {"name": "main", "image": "x:1"}
PINNED: Obj = {"nodeName": "node-1", "containers": [{**MAIN, "resources": {"requests": {"memory": "30Gi"}}}]}
FAILING_INIT: Obj = {"initContainers": [{"name": "init", "image": "x:1"}], "containers": [MAIN]}


def workload(kind: str, pod: Obj, fault: str) -> Obj:
    annotations = {"sim.quorate.dev/fault": fault, "sim.quorate.dev/crash-after": "0s"} if fault else {}
    template = {"metadata": {"labels": {"app": "web"}, "annotations": annotations}, "spec": pod}
    spec: Obj = {"template": template, "selector": {"matchLabels": {"app": "web"}}}
    if kind == "Job":
        spec = {"template": {**template, "spec": {**pod, "restartPolicy": "Never"}}, "backoffLimit": 1000}
    api_version = "batch/v1" if kind == "Job" else "apps/v1"
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "web", "namespace": "default"}, "spec": spec}


@pytest.mark.parametrize("kind", RESOURCES)
@pytest.mark.parametrize(
    ("pod", "fault"),
    [
        (PINNED, ""),
        ({"nodeName": "missing", "containers": [MAIN]}, ""),
        (FAILING_INIT, "CrashLoopBackOff"),
        ({"containers": [MAIN]}, "Failed"),
    ],
    ids=["refused by its node", "on a missing node", "failing init container", "failing container"],
)
def test_a_workload_that_cannot_run_leaves_the_clock_running(kind: str, pod: Obj, fault: str) -> None:
    world = create_world(1, WorldConfig(nodes=3))
    world.client().create(RESOURCES[kind], workload(kind, pod, fault))
    end = world.now + MINUTE
    assert world.loop.run(end, max_calls=2_000), f"the world stands still {(end - world.now) // 1000} ms before the end"
    assert len(tuple(world.reader.list("pods", "default"))) <= 25, "a refused pod every few seconds"
