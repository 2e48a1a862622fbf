"""A DaemonSet's status, which counts nodes, not pods (Kubernetes: updateDaemonSetStatus)."""

from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.simulator.controllers.daemonset.names import DAEMONSETS, is_updated, template_generation
from quorate.simulator.controllers.daemonset.rolling import SyncContext
from quorate.simulator.runtime.plan import Update

_ALWAYS = ("currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady")
_OPTIONAL = ("updatedNumberScheduled", "numberAvailable", "numberUnavailable")


def counts(context: SyncContext) -> dict[str, int]:
    """Count nodes by their oldest pod. A node that should run none but has one is misscheduled."""
    generation = template_generation(context.daemon_set)
    in_sync = sum(map(len, context.nodes.in_sync.values()))
    desired = current = ready = available = in_sync
    updated = sum(
        len(g) for labels, g in context.nodes.in_sync.items() if is_updated(labels, context.revision_hash, generation)
    )
    misscheduled = 0
    for node_pods in context.out_of_sync:
        pods = node_pods.live
        if not node_pods.node_exists:
            continue
        if not node_pods.placement.runs:
            misscheduled += bool(pods)
            continue
        desired += 1
        if not pods:
            continue
        current += 1
        updated += context.updated(pods[0])
        if is_ready(pods[0]):
            ready += 1
            available += context.available(pods[0])
    values = (current, misscheduled, desired, ready, updated, available, desired - available)
    return dict(zip((*_ALWAYS, *_OPTIONAL), values, strict=True))


def write(daemon_set: Obj, counts: dict[str, int]) -> Update | None:
    """Return the status update, None if nothing changes. Optional fields that are 0 are left out."""
    old_status, generation = daemon_set.get("status") or {}, daemon_set["metadata"].get("generation", 0)
    if (
        all((old_status.get(field) or 0) == value for field, value in counts.items())
        and old_status.get("observedGeneration", 0) >= generation
    ):
        return None
    status = {k: v for k, v in old_status.items() if k not in counts and k != "observedGeneration"}
    status |= {field: value for field, value in counts.items() if value or field in _ALWAYS}
    return Update(DAEMONSETS, {**daemon_set, "status": {**status, "observedGeneration": generation}}, "status")
