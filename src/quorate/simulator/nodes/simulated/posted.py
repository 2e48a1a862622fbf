"""Recognises syncs that have nothing to post, such as the one after the kubelet's own status update."""

from quorate.simulator.nodes.simulated.lifecycle import PodLifecycle, Posted
from quorate.simulator.nodes.simulated.node import address_of
from quorate.simulator.nodes.simulated.sync import SyncContext
from quorate.simulator.runtime.plan import Obj


def posted(sync: SyncContext, lifecycle: PodLifecycle, status: Obj) -> Posted | None:
    """Return what to remember of a sync that ends with this status; None if the next one may compute another from it."""
    pod = sync.pod
    if sync.stopping or lifecycle.resize or sync.snapshot.resize is not None or pod["spec"].get("readinessGates"):
        return None
    return Posted(pod["spec"], pod["metadata"].get("annotations"), status, _is_settled(sync, lifecycle))


def _is_settled(sync: SyncContext, lifecycle: PodLifecycle) -> bool:
    """Whether all containers are ready, and neither time nor another object can change that."""
    if sync.requeue_at is not None or lifecycle.phase or not lifecycle.address or sync.behaviour.architecture:
        return False
    for container in lifecycle.containers:
        if not container.ready or container.state != "running":
            return False
    for container in lifecycle.init_containers:
        if not container.ready or container.state == "waiting" or container.due is not None:
            return False
    return True


def is_current(last: Posted, pod: Obj, node: Obj) -> bool:
    """Whether the pod has the posted status, and the same lifecycle would give that status again."""
    meta, status = pod["metadata"], pod.get("status")
    return (
        pod["spec"] is last.spec
        and (status is last.status or status == last.status)
        and not meta.get("deletionTimestamp")
        and meta.get("generation") == last.status.get("observedGeneration")
        and address_of(node) == last.status.get("hostIP")
    )
