"""Playing rules of placement with the simulated scheduler alone: pods without containers of their own, volumes or requests."""

from collections.abc import Sequence

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import SCHEDULING, lasting_taints
from quorate.audit.placement.spread_rules import labels_of_pods
from quorate.audit.resources import NODES, PODS
from quorate.audit.trial import Simulator
from quorate.kube import Obj
from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.pod import condition
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.node import healthy_conditions, machine_status


def bare_node(name: str, labels: dict[str, str], taints: Sequence[Obj] = (), cordoned: bool = False) -> Obj:
    """Return a healthy, empty node."""
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels, "creationTimestamp": time_text(EPOCH)},
        "spec": {"taints": list(taints), "unschedulable": cordoned},
        "status": {**machine_status(name, pods=1000), "conditions": healthy_conditions((), EPOCH)},
    }


def copy_of_node(node: Obj) -> Obj:
    """Return a live node as it is when it is healthy, empty and not cordoned."""
    return bare_node(node["metadata"]["name"], node["metadata"].get("labels") or {}, lasting_taints(node))


def bare_pods(workload: AuditedWorkload, pod_spec: Obj) -> tuple[Obj, ...]:
    """Return the pods of a workload with nothing but their labels and what `pod_spec` says about their nodes."""
    spec = {k: pod_spec[k] for k in (*SCHEDULING, "tolerations") if pod_spec.get(k)}
    spec["containers"] = [{"name": "member", "image": "registry.k8s.io/pause:3.10"}]
    meta = {"namespace": workload.ref.namespace, "labels": labels_of_pods(workload)}
    ordinals = workload.rehearsed.ordinals if workload.rehearsed is not None else range(workload.replicas)
    return tuple(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {**meta, "name": f"{workload.ref.name}-{i}"}, "spec": spec}
        for i in ordinals
    )


def left_pending(simulator: Simulator, nodes: Sequence[Obj], pods: Sequence[Obj]) -> dict[str, str]:
    """Create the pods one after the other. Return those that get no node, each with the scheduler's message."""
    namespace = pods[0]["metadata"]["namespace"]
    world = simulator.copy_of({NODES: nodes}, namespace, EPOCH)
    world.run_for(SECOND)
    client = world.client()
    for pod in pods:
        client.create(PODS, pod)
        world.run_for(SECOND // 10)
    world.run_for(SECOND)
    pending = (p for p in world.reader.list(PODS, namespace) if not p["spec"].get("nodeName"))
    messages = {p["metadata"]["name"]: (condition(p, "PodScheduled") or {}).get("message") or "" for p in pending}
    return {name: message.partition(". ")[0] for name, message in messages.items()}
