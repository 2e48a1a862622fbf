"""Questions about 1,000 StatefulSets of 3 members and 2,000 other pods on 100 nodes, the start of the child process included."""

import resource
import threading
import time
from contextlib import closing

from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.names import ZONE
from quorate.rehearse.what_if.process import WhatIfProcess
from quorate.rehearse.what_if.reading import WHAT_IF_RESOURCES
from quorate.rehearse.what_if.scenario import Scenario
from quorate.simulator.world import World, WorldConfig, create_world

SETS, DEPLOYMENTS, NODES = 1000, 200, 100
QUESTIONS = (
    Scenario("pod-delete", "default/db-7-0"),
    Scenario("node-fail", "node-2"),
    Scenario("node-drain", "node-2"),
    Scenario("zone-fail", "zone-b"),
)


def workload(kind: str, name: str, replicas: int) -> Obj:
    labels = {"app": name}
    selector = {"matchLabels": labels}
    container = {"name": "main", "image": "etcd:3", "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}}}
    template: Obj = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec: Obj = {"replicas": replicas, "selector": selector, "template": template}
    if kind == "StatefulSet":
        spread = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule"}
        template["spec"]["topologySpreadConstraints"] = [{**spread, "labelSelector": selector}]
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def live_objects() -> tuple[dict[str, list[Obj]], int]:
    world = create_world(1, WorldConfig(nodes=NODES, heartbeats=False, observed=False))
    client = world.client()
    for i in range(SETS):
        obj = workload("StatefulSet", f"db-{i}", 3)
        client.create("statefulsets.apps", obj)
        spec = {"maxUnavailable": 1, "selector": obj["spec"]["selector"]}
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": obj["metadata"], "spec": spec}
        client.create("poddisruptionbudgets.policy", budget)
    for i in range(DEPLOYMENTS):
        client.create("deployments.apps", workload("Deployment", f"web-{i}", 10))
    world.run_for(5 * MINUTE)
    objects = {r: list(world.reader.list(r)) for r in WHAT_IF_RESOURCES}
    objects["persistentvolumes"] = [in_zone_of_its_pod(world, volume) for volume in objects["persistentvolumes"]]
    return objects, world.now


def in_zone_of_its_pod(world: World, volume: Obj) -> Obj:
    """Return what WaitForFirstConsumer would have made. To simulate that takes long: each node is tried with every volume."""
    pod = world.get("pods", "default", volume["spec"]["claimRef"]["name"].removeprefix("data-"))
    node = pod and world.get("nodes", "", pod["spec"]["nodeName"])
    assert node is not None
    term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [node["metadata"]["labels"][ZONE]]}]}
    return {**volume, "spec": {**volume["spec"], "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}}


def main() -> None:
    live = live_objects()
    with closing(WhatIfProcess(lambda: live, seconds=600)) as what_if:
        for scenario in QUESTIONS:
            before, start, pause = resource.getrusage(resource.RUSAGE_CHILDREN), time.perf_counter(), 0.0
            asking = threading.Thread(target=lambda q=scenario: print(what_if(q).summary))
            asking.start()
            while asking.is_alive():
                tick = time.perf_counter()
                time.sleep(0.001)
                pause = max(pause, time.perf_counter() - tick)
            after = resource.getrusage(resource.RUSAGE_CHILDREN)
            print(
                f"  {time.perf_counter() - start:.1f} s, of the child's processor {sum(after[:2]) - sum(before[:2]):.1f} s; "
                f"longest pause of another thread {pause * 1000:.0f} ms",
                flush=True,
            )


if __name__ == "__main__":
    main()
