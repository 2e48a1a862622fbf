"""Pods that their node cannot run, for example because a client bypassed the scheduler (kubelet: lifecycle/predicate).

Such a pod fails with one of these reasons: OutOfpods, OutOfcpu, OutOfmemory and those of other resources, NodeAffinity, NodePorts,
TaintToleration, UnexpectedAdmissionError.
"""

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.pod import host_ports, is_finished, pod_requests
from quorate.kube.ports import Reader
from quorate.kube.quantity import milli, value
from quorate.kube.selectors import node_selector_matches
from quorate.kube.taints import tolerated
from quorate.simulator.nodes.simulated.allocations import NodeAllocations
from quorate.simulator.nodes.simulated.annotations import behaviour
from quorate.simulator.nodes.simulated.mounts import needs_of

DEVICE_ERROR = "UnexpectedAdmissionError"
DEVICE_UNAVAILABLE = (
    "Allocate failed due to no healthy devices present; cannot allocate unhealthy devices example.com/device, "
    "which is unexpected"
)
_ANY_ADDRESS = "0.0.0.0"


def rejection_of(reader: Reader, pod: Obj, node: Obj) -> tuple[str, str] | None:
    """Return (reason, message) if the node cannot accept the pod."""
    name = node["metadata"]["name"]
    if behaviour(pod).fault == DEVICE_ERROR:
        return DEVICE_ERROR, DEVICE_UNAVAILABLE
    try:
        capacity = capacity_of(node)
    except ValueError:
        return None
    cpu, memory, pods = reader.view(NodeAllocations).requested(name)
    needs = needs_of(pod["spec"])
    if needs.other_resources or pods > capacity["pods"] or cpu > capacity["cpu"] or memory > capacity["memory"]:
        # The node is overcommitted. This pod is rejected only if the pods accepted before it leave no room.
        rejection = insufficient_resources(reader, pod, name, capacity)
        if rejection is not None:
            return rejection
    return (
        _affinity_mismatch(pod, node)
        or (_port_conflict(reader, pod, name) if needs.host_ports else None)
        or _untolerated_taint(pod, node)
    )


def capacity_of(node: Obj) -> dict[str, int]:
    """Return what the node has for pods. Raises ValueError if it reports an invalid quantity."""
    return _capacity((node.get("status") or {}).get("allocatable") or {})


@by_identity
def _capacity(limits: Obj) -> dict[str, int]:
    others = {name: value(amount) for name, amount in limits.items() if name != "cpu"}
    return {"pods": 0, "memory": 0, **others, "cpu": milli(limits.get("cpu", 0))}


def insufficient_resources(reader: Reader, pod: Obj, node: str, capacity: dict[str, int]) -> tuple[str, str] | None:
    """Return (reason, message) if the pods that the node has accepted leave no room for this one."""
    own_requests = _requests(pod["spec"])
    used = dict.fromkeys(own_requests, 0)
    for other in reader.indexed("pods", "node", node):
        start_time = (other.get("status") or {}).get("startTime")
        if other["metadata"]["uid"] == pod["metadata"]["uid"] or not start_time or is_finished(other):
            continue
        theirs = _requests(_allocated_spec(other))
        used = {name: amount + theirs.get(name, 0) for name, amount in used.items()}
    for resource, requested in own_requests.items():
        # A resource that the node does not know belongs to the cluster.
        if requested and resource in capacity and used[resource] + requested > capacity[resource]:
            return f"OutOf{resource}", (
                f"Node didn't have enough resource: {resource}, requested: {requested}, used: {used[resource]}, "
                f"capacity: {capacity[resource]}"
            )
    return None


def _allocated_spec(pod: Obj) -> Obj:
    """Return the spec with the resources that the node has given the pod: a resize may be pending."""
    spec: Obj = pod["spec"]
    if (pod["metadata"].get("generation") or 1) < 2:
        return spec
    given = {c["name"]: c.get("allocatedResources") for c in pod["status"].get("containerStatuses") or ()}
    containers = [
        {**c, "resources": {"requests": given[c["name"]]}} if given.get(c["name"]) else c for c in spec["containers"]
    ]
    return {**spec, "containers": containers}


def _requests(spec: Obj) -> dict[str, int]:
    return {"pods": 1, "cpu": 0, "memory": 0, **pod_requests(spec)}


def _port_conflict(reader: Reader, pod: Obj, node: str) -> tuple[str, str] | None:
    """Return the rejection of a pod whose host port is taken."""
    wanted = set(host_ports(pod["spec"]))
    if not wanted:
        return None
    for other in reader.indexed("pods", "node", node):
        accepted = (other.get("status") or {}).get("startTime") and not is_finished(other)
        if accepted and other["metadata"]["uid"] != pod["metadata"]["uid"]:
            for address, protocol, port in host_ports(other["spec"]):
                same = (a for a, *rest in wanted if rest == [protocol, port])
                if any(address == a or _ANY_ADDRESS in (address, a) for a in same):
                    detail = "node(s) didn't have free ports for the requested pod ports"
                    return "NodePorts", f"Predicate NodePorts failed: {detail}"
    return None


def _untolerated_taint(pod: Obj, node: Obj) -> tuple[str, str] | None:
    for taint in (node.get("spec") or {}).get("taints") or ():
        if taint["effect"] == "NoExecute" and not tolerated(taint, pod["spec"].get("tolerations") or ()):
            detail = "node(s) had taints that the pod didn't tolerate"
            return "TaintToleration", f"Predicate TaintToleration failed: {detail}"
    return None


def _affinity_mismatch(pod: Obj, node: Obj) -> tuple[str, str] | None:
    spec = pod["spec"]
    wanted, affinity = spec.get("nodeSelector"), (spec.get("affinity") or {}).get("nodeAffinity") or {}
    if not wanted and not affinity:
        return None
    labels = node["metadata"].get("labels") or {}
    required = affinity.get("requiredDuringSchedulingIgnoredDuringExecution")
    fits = all(labels.get(k) == v for k, v in (wanted or {}).items()) and node_selector_matches(required, node)
    if fits:
        return None
    return "NodeAffinity", "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
