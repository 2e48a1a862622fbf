"""How large the simulated cluster must be so that all pods of the manifests have room, also while nodes are lost."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from math import ceil
from typing import Any

from quorate.drills.ports import RehearsalError
from quorate.kube import Obj, quantity
from quorate.kube.names import ZONE
from quorate.kube.selectors import matches
from quorate.model.manifests import Manifest, name_of

CPU, MEMORY = "4", "16Gi"
"""The least capacity of a node."""
FRAGMENTATION = 1.5
"""How many times the requested resources there must be, as pods do not fill nodes completely."""
MAX_PODS, MAX_NODES = 1000, 5000
"""More pods take hours. Kubernetes supports no more nodes."""
REPLICATED = frozenset({"StatefulSet", "Deployment", "ReplicaSet", "ReplicationController"})


def check_size(manifests: Sequence[Manifest]) -> None:
    """Raise RehearsalError if there are more pods than a simulation can have."""
    pods = sum(replicas_of(m.obj) for m in manifests)
    if pods > MAX_PODS:
        largest = max(manifests, key=lambda m: replicas_of(m.obj))
        raise RehearsalError(
            f"{largest.source}: {largest.obj['kind']} {name_of(largest.obj)} has {replicas_of(largest.obj)} replicas: a rehearsal "
            f"takes at most {MAX_PODS} pods"
        )


def node_capacity(manifests: Sequence[Manifest]) -> dict[str, str]:
    """Return the capacity of a node with room for two of the largest pod beside all DaemonSets."""
    capacity = {"cpu": quantity.milli(CPU), "memory": quantity.value(MEMORY)}
    on_each_node: dict[str, int] = {}
    for kind, _, requested in _requests(manifests):
        for name, amount in requested.items():
            if kind == "DaemonSet":
                on_each_node[name] = on_each_node.get(name, 0) + amount
            else:
                capacity[name] = max(capacity.get(name, 0), 2 * amount)
    for name, amount in on_each_node.items():
        capacity[name] = capacity.get(name, 0) + amount
    cpu = quantity.from_milli(capacity.pop("cpu"))
    return {"cpu": cpu, **{name: str(amount) for name, amount in capacity.items()}}


def nodes_needed(manifests: Sequence[Manifest], capacity: dict[str, str]) -> int:
    """Return how many nodes hold all pods: those that must be apart on separate nodes, and the requests of all."""
    total: dict[str, int] = {}
    for kind, replicas, requested in _requests(manifests):
        for name, amount in requested.items():
            total[name] = total.get(name, 0) + (replicas * amount if kind != "DaemonSet" else 0)
    amounts = {name: quantity.milli(c) if name == "cpu" else quantity.value(c) for name, c in capacity.items()}
    by_requests = max((ceil(FRAGMENTATION * t / amounts[name]) for name, t in total.items() if t), default=1)
    return max(by_requests, *(_pods_apart(m.obj, manifests) for m in manifests), 1)


def zones_needed(manifests: Sequence[Manifest]) -> int:
    """Return in how many zones the pods must be that may not share one."""
    return max((_apart(m.obj, manifests, ZONE) for m in manifests), default=0)


def _requests(manifests: Sequence[Manifest]) -> Iterator[tuple[str, int, dict[str, int]]]:
    """Yield (kind, replicas, requests of one pod; CPU in thousandths) for each workload."""
    for manifest in manifests:
        with suppress(KeyError, TypeError, AttributeError, ValueError):  # the API server reports invalid manifests
            obj = manifest.obj
            replicas = replicas_of(obj)
            if replicas or obj["kind"] == "DaemonSet":
                yield obj["kind"], replicas, _requested(obj["spec"]["template"]["spec"])


def _requested(pod_spec: Obj) -> dict[str, int]:
    out: dict[str, int] = {}
    for container in (*pod_spec["containers"], *(pod_spec.get("initContainers") or ())):
        resources = container.get("resources") or {}
        for name, amount in {**(resources.get("limits") or {}), **(resources.get("requests") or {})}.items():
            out[name] = out.get(name, 0) + (quantity.milli(amount) if name == "cpu" else quantity.value(amount))
    return out


def replicas_of(obj: Obj) -> int:
    replicas = (obj.get("spec") or {}).get("replicas", 1) if obj["kind"] in REPLICATED else 0
    return replicas if isinstance(replicas, int) else 0


def _pods_apart(obj: Obj, manifests: Sequence[Manifest]) -> int:
    """Return how many pods may have to be on nodes of their own: a set's, and those with which they may share no node."""
    own = replicas_of(obj) if obj["kind"] == "StatefulSet" else 0
    ports = _host_ports(obj)
    with_ports = sum(replicas_of(m.obj) for m in manifests if ports & _host_ports(m.obj)) if ports else 0
    return max(own, with_ports, _apart(obj, manifests, ""))


def _apart(obj: Obj, manifests: Sequence[Manifest], topology_key: str) -> int:
    """Return how many pods the object's required anti-affinity over this key (any key if "") keeps apart."""
    with suppress(KeyError, TypeError, AttributeError, ValueError):
        anti_affinity = obj["spec"]["template"]["spec"]["affinity"]["podAntiAffinity"]
        terms = [
            t
            for t in anti_affinity["requiredDuringSchedulingIgnoredDuringExecution"]
            if topology_key in ("", t["topologyKey"])
        ]
        pods = [
            (replicas_of(m.obj), m.obj["spec"]["template"]["metadata"]["labels"])
            for m in manifests
            if replicas_of(m.obj)
        ]
        return sum(n for n, labels in pods if any(matches(term["labelSelector"], labels) for term in terms))
    return 0


def _host_ports(obj: Obj) -> set[Any]:
    """Return the ports of the node that the object's pods take."""
    with suppress(KeyError, TypeError, AttributeError):
        spec = obj["spec"]["template"]["spec"]
        ports = [port for container in spec["containers"] for port in container.get("ports") or ()]
        return {p.get("hostPort") or (p["containerPort"] if spec.get("hostNetwork") else None) for p in ports} - {None}
    return set()
