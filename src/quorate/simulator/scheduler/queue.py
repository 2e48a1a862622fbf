"""The order of the scheduling queue, and the events that requeue a rejected pod: only those that may make it schedulable.

(Kubernetes: the scheduling queue and the plugins' EventsToRegister with their queueing hints.)
"""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import STORAGE_CLASSES
from quorate.kube.objects import key_of, name_of, status_of
from quorate.kube.pod import amounts, is_finished, node_of
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Index, Key, Watch
from quorate.simulator.scheduler import filters
from quorate.simulator.scheduler import framework as reasons
from quorate.simulator.scheduler.filters import clash
from quorate.simulator.scheduler.framework import ANY, CLAIMS, unschedulable_plugins
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, constraints, is_pending, same_for_scheduling, service_labels
from quorate.simulator.scheduler.view import ClusterView, same_node
from quorate.simulator.scheduler.volumes import unclaimed_class, volume_claim

# Queueing hints: whether an event may help a pod that a plugin rejected. One small function per plugin and kind of event.
#
# The tables are by plugin: a hint runs only for pods that its plugin rejected.


def _info(node: Obj) -> NodeInfo:
    out = NodeInfo(name_of(node))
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
    return amounts(status_of(node).get("allocatable"))


def _labels_changed(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    if old is None or new is None:
        return new is not None
    return bool(old["metadata"].get("labels") != new["metadata"].get("labels"))


def _domains_changed(pod: PodInfo, old: Obj | None, new: Obj | None) -> bool:
    if old is None or new is None or _labels_changed(pod, old, new):
        return True
    return bool((old["spec"] or {}).get("taints") != (new["spec"] or {}).get("taints"))


NODE_HINTS: dict[str, Callable[..., bool]] = {
    reasons.NODE_UNSCHEDULABLE: partial(_became_acceptable, filters.node_unschedulable),
    reasons.NODE_NAME: _node_added,
    reasons.TAINT_TOLERATION: partial(_became_acceptable, filters.taint_toleration),
    reasons.NODE_AFFINITY: partial(_became_acceptable, filters.node_affinity),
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


def priority(reader: Reader, key: Key) -> int:
    """Sort key: higher priority first (PrioritySort), then in order of arrival."""
    pod = reader.get("pods", *key)
    return 0 if pod is None else -(pod["spec"].get("priority") or 0)


def _pods_to_requeue(view: ClusterView, hints: dict[str, Callable[..., bool]], *event: Any) -> list[Key]:
    """Return the pods for which a plugin that rejected them says that the event may help."""
    found: dict[Key, None] = dict(view.unschedulable_pods.get(ANY) or {})
    for plugin, hint in hints.items():
        for key in view.unschedulable_pods.get(plugin) or ():
            if key not in found and hint(view.pending[key], *event):
                found[key] = None
    return list(found)


def _pod_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    keys: list[Key] = []
    if new is not None and not node_of(new):
        if is_pending(new) and _needs_sync(old, new):
            keys = [key_of(new)]
        if old is None or not node_of(old):
            return keys
    view = reader.view(ClusterView)
    if not view.pending or not any(view.unschedulable_pods.values()):
        return keys
    was_assigned, is_assigned = _is_assigned(old), _is_assigned(new)
    if was_assigned and old is not None and not is_assigned:
        return keys + _pods_to_requeue(view, POD_REMOVED_HINTS, PodInfo(old), view)
    if is_assigned and new is not None:
        if not was_assigned:
            return _pods_to_requeue(view, POD_ASSIGNED_HINTS, view.pods[key_of(new)], view)
        assert old is not None
        if old["metadata"].get("labels") != new["metadata"].get("labels"):
            old_info, new_info = PodInfo(old), view.pods[key_of(new)]
            return dict.fromkeys(
                _pods_to_requeue(view, POD_REMOVED_HINTS, old_info, view)
                + _pods_to_requeue(view, POD_ASSIGNED_HINTS, new_info, view)
            )
    return keys


def _is_assigned(pod: Obj | None) -> bool:
    return pod is not None and bool(pod["spec"].get("nodeName")) and not is_finished(pod)


def _needs_sync(old: Obj | None, new: Obj) -> bool:
    """Whether the pod is new or has changed, or has just been rejected: events since its attempt could not requeue it."""
    if old is None or not same_for_scheduling(old, new):
        return True
    return unschedulable_plugins(old) != unschedulable_plugins(new)


def _node_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    view = reader.view(ClusterView)
    if not view.pending or (old is not None and new is not None and same_node(old, new)):
        return ()
    keys = _pods_to_requeue(view, NODE_HINTS, old, new)
    if new is None and old is not None:
        # Pods assumed on a deleted node must be scheduled again.
        entry = view.node_infos.get(name_of(old))
        keys += [k for k in entry.pods if k in view.pending] if entry is not None else []
    return dict.fromkeys(keys)


def _claim_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the pending pods that use the PVC."""
    meta = (new or old or {})["metadata"]
    keys = _pending_users(reader, f"{meta.get('namespace', '')}/{meta['name']}")
    waiting = reader.view(ClusterView).unschedulable_pods.get(ANY)
    return dict.fromkeys([*keys, *waiting]) if waiting else keys


def _pending_users(reader: Reader, claim: str) -> list[Key]:
    return [key_of(pod) for pod in reader.indexed("pods", "claim", claim) if is_pending(pod)]


def _volume_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the pods rejected for their volumes, and those whose PVC this volume is bound or reserved for."""
    rejected = reader.view(ClusterView).unschedulable_pods
    keys = [*rejected.get(ANY, ())]
    if new is not None:
        keys += rejected.get(reasons.VOLUME_BINDING, ())
        keys += rejected.get(reasons.VOLUME_ZONE, ())
        for claim in volume_claim(new):
            keys += _pending_users(reader, claim)
    return dict.fromkeys(keys)


def _class_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    view = reader.view(ClusterView)
    if new is None or (old is not None and old.get("allowedTopologies") == new.get("allowedTopologies")):
        return ()
    found: dict[Key, None] = {}
    for plugin in (CLAIMS, reasons.VOLUME_BINDING, reasons.VOLUME_ZONE):
        found |= view.unschedulable_pods.get(plugin) or {}
    return found


def _csi_node_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return list(reader.view(ClusterView).unschedulable_pods.get(reasons.NODE_VOLUME_LIMITS) or ())


WATCHES = (
    Watch("pods", _pod_keys),
    Watch("nodes", _node_keys),
    Watch("persistentvolumeclaims", _claim_keys),
    Watch("persistentvolumes", _volume_keys),
    Watch(STORAGE_CLASSES, _class_keys),
    Watch("csinodes.storage.k8s.io", _csi_node_keys),
)

INDEXES = (
    Index("services", "label", service_labels),
    Index("persistentvolumes", "unclaimed", unclaimed_class),
    Index("persistentvolumes", "claim", volume_claim),
)
