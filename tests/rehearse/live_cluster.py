"""A simulated cluster that stands in for the live one of a what-if scenario."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.reading import WHAT_IF_RESOURCES
from quorate.rehearse.what_if.scenario import Event, Scenario, WhatIfResult
from quorate.simulator.world import World, WorldConfig, create_world

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def cluster(*objects: Obj, nodes: int = 4, zones: int = 1) -> World:
    world = create_world(1, WorldConfig(nodes=nodes, zones=zones, heartbeats=False, observed=False))
    add(world, *objects)
    return world


def add(world: World, *objects: Obj) -> None:
    for obj in objects:
        world.client().create(world.resource_of(obj) or "", obj)
    world.run_for(5 * MINUTE)


def workload(kind: str, name: str, replicas: int, image: str, cpu: str = "100m", **pod: Any) -> Obj:
    labels = {"app": name}
    container = {"name": "main", "image": image, "resources": {"requests": {"cpu": cpu}}}
    meta = {"labels": labels, "annotations": {"sim.quorate.dev/ready-after": "20s"}}
    template = {"metadata": meta, "spec": {"containers": [container], **pod}}
    spec: Obj = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def stateful_set(name: str = "db", replicas: int = 3, image: str = "etcd:3", **pod: Any) -> Obj:
    """Return a set with one member on each node, and zonal volumes."""
    obj = workload("StatefulSet", name, replicas, image, **{"affinity": apart_from(name), **pod})
    claim = {"metadata": {"name": "data"}, "spec": {**CLAIM, "storageClassName": "topology-aware"}}
    obj["spec"]["volumeClaimTemplates"] = [claim]
    return obj


def apart_from(app: str) -> Obj:
    term = {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": "kubernetes.io/hostname"}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def budget(app: str, **spec: Any) -> Obj:
    meta, selector = {"name": app, "namespace": "default"}, {"matchLabels": {"app": app}}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": meta,
        "spec": {"selector": selector, **spec},
    }


def objects_of(world: World) -> dict[str, list[Obj]]:
    return {resource: list(world.reader.list(resource)) for resource in WHAT_IF_RESOURCES}


def result_of(world: World, event: Event, target: str) -> WhatIfResult:
    return what_if(Scenario(event, target), Evidence.of_lists(objects_of(world), world.now))


def node_of(world: World, pod: str) -> str:
    found = world.get("pods", "default", pod)
    assert found is not None
    return str(found["spec"]["nodeName"])
