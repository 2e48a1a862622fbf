"""Queueing hints: whether an event may help a pod that a plugin rejected. One small function per plugin and kind of event.

The tables are by plugin: a hint runs only for pods that its plugin rejected.
"""

from collections.abc import Callable
from typing import Any

from quorate.kube import Obj
from quorate.kube.pod_resources import amounts
from quorate.simulator.scheduler import reasons
from quorate.simulator.scheduler.filters import node_affinity, node_unschedulable, taint_toleration
from quorate.simulator.scheduler.filters.node_ports import clash
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.spread import constraints
from quorate.simulator.scheduler.view import ClusterView


def _info(node: Obj) -> NodeInfo:
    out = NodeInfo(node["metadata"]["name"])
    out.set_labels_and_taints(node)
    return out


# A node was added, updated or deleted: (pod, old, new)


def _became_acceptable(
    check: Callable[[PodInfo, NodeInfo], Any], pod: PodInfo, old: Obj | None, new: Obj | None
) -> bool:
    """Whether the check accepts the new node but rejected the old one, or there was none."""
    if new is None or check(pod, _info(new)) is not None:
        return False
    return old is None or check(pod, _info(old)) is not None


def _became_schedulable(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    return _became_acceptable(node_unschedulable.check, pod, old, new)


def _taints_changed(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    return _became_acceptable(taint_toleration.check, pod, old, new)


def _affinity_matches(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    return _became_acceptable(node_affinity.check, pod, old, new)


def _node_added(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    return old is None


def _resources_added(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    """Whether the node could hold the pod when empty, and is new or has more of a resource that the pod requests."""
    if new is None or (old is not None and old.get("status") is new.get("status")):
        return False
    own = pod.requests
    requested = {"cpu": own.cpu, "memory": own.memory, "ephemeral-storage": own.storage, **dict(own.scalars)}
    allocatable = _allocatable(new)
    if (
        any(amount > allocatable.get(name, 0) for name, amount in requested.items() if amount)
        or allocatable.get("pods", 0) < 1
    ):
        return False
    old_allocatable = _allocatable(old) if old is not None else {}
    names = ["pods", *(n for n, amount in requested.items() if amount)]
    return old is None or any(allocatable.get(n, 0) > old_allocatable.get(n, 0) for n in names)


def _allocatable(node: Obj) -> dict[str, int]:
    return amounts((node.get("status") or {}).get("allocatable"))


def _labels_changed(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    if old is None or new is None:
        return new is not None
    return bool(old["metadata"].get("labels") != new["metadata"].get("labels"))


def _domains_changed(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    if old is None or new is None or _labels_changed(pod, old, new):
        return True
    return bool((old["spec"] or {}).get("taints") != (new["spec"] or {}).get("taints"))


NODE_HINTS: dict[str, Callable[..., bool]] = {
    reasons.NODE_UNSCHEDULABLE: _became_schedulable,
    reasons.NODE_NAME: _node_added,
    reasons.TAINT_TOLERATION: _taints_changed,
    reasons.NODE_AFFINITY: _affinity_matches,
    reasons.NODE_PORTS: _node_added,
    reasons.NODE_RESOURCES_FIT: _resources_added,
    reasons.VOLUME_BINDING: _labels_changed,
    reasons.VOLUME_ZONE: _labels_changed,
    reasons.POD_TOPOLOGY_SPREAD: _domains_changed,
    reasons.INTER_POD_AFFINITY: _labels_changed,
}


# An assigned pod was deleted or finished: (pod, other, view)


def _always(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    return True


def _ports_freed(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    return any(clash(a, b) for a in pod.requests.ports for b in other.requests.ports)


def _claim_freed(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    return not set(pod.claims).isdisjoint(other.claims)


def _volumes_freed(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    return bool(other.claims)


def _spread_changed(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    if pod.namespace != other.namespace:
        return False
    return any(c.term.selector.matches(other.labels) for c in constraints(pod, "DoNotSchedule"))


def _affinity_changed(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    namespace_labels = view.namespace_labels
    return any(
        t.matches(other.namespace, other.labels, namespace_labels) for t in (*pod.anti_affinity, *pod.affinity)
    ) or any(t.matches(pod.namespace, pod.labels, namespace_labels) for t in other.anti_affinity)


POD_REMOVED_HINTS: dict[str, Callable[..., bool]] = {
    reasons.NODE_PORTS: _ports_freed,
    reasons.NODE_RESOURCES_FIT: _always,
    reasons.VOLUME_RESTRICTIONS: _claim_freed,
    reasons.NODE_VOLUME_LIMITS: _volumes_freed,
    reasons.POD_TOPOLOGY_SPREAD: _spread_changed,
    reasons.INTER_POD_AFFINITY: _affinity_changed,
}


# A pod was assigned to a node: (pod, other, view)


def _affinity_pod_added(pod: PodInfo, other: PodInfo, view: ClusterView) -> bool:
    return any(t.matches(other.namespace, other.labels, view.namespace_labels) for t in pod.affinity)


POD_ASSIGNED_HINTS: dict[str, Callable[..., bool]] = {
    reasons.POD_TOPOLOGY_SPREAD: _spread_changed,
    reasons.INTER_POD_AFFINITY: _affinity_pod_added,
}
