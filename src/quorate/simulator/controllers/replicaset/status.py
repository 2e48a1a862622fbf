"""A ReplicaSet's status: counts of its active pods, and the ReplicaFailure condition."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.conditions import new_condition
from quorate.kube.pod import condition, is_available, is_ready
from quorate.simulator.controllers.replicaset.kinds import WorkloadKind
from quorate.simulator.runtime.plan import Update

FAILURE = "ReplicaFailure"
_COMPARED = ("replicas", "observedGeneration", "fullyLabeledReplicas", "readyReplicas", "availableReplicas")


def status_of(
    workload: WorkloadKind, replica_set: Obj, active: Sequence[Obj], terminating: int, failed: bool, now: Instant
) -> Obj:
    """Return the new status. Optional fields that are 0 are left out, as in Kubernetes.

    With `failed` it has a ReplicaFailure condition whose message "{error}" is replaced by the error of the request.
    """
    spec = replica_set["spec"]
    min_ready = spec.get("minReadySeconds") or 0
    template = ((spec.get("template") or {}).get("metadata") or {}).get("labels") or {}
    fully_labeled = ready = available = 0
    for pod in active:
        labels = pod["metadata"].get("labels") or {}
        if labels is template or template.items() <= labels.items():
            fully_labeled += 1
        if is_ready(pod):
            ready += 1
            available += not min_ready or is_available(pod, min_ready, now)
    status: Obj = {"replicas": len(active)}
    if fully_labeled:
        status["fullyLabeledReplicas"] = fully_labeled
    if ready:
        status["readyReplicas"] = ready
    if available:
        status["availableReplicas"] = available
    if workload.counts_terminating:
        status["terminatingReplicas"] = terminating
    status["observedGeneration"] = replica_set["metadata"].get("generation", 0)
    old_conditions = (replica_set.get("status") or {}).get("conditions") or ()
    if not old_conditions and not failed:
        return status
    failure = condition(replica_set, FAILURE)
    others = [c for c in old_conditions if c["type"] != FAILURE]
    if failed and failure is None:
        reason = "FailedCreate" if len(active) < spec.get("replicas", 1) else "FailedDelete"
        failure = new_condition(FAILURE, "True", now, reason=reason, message="{error}")
    conditions = [*others, failure] if failed and failure is not None else others
    return {**status, "conditions": conditions} if conditions else status


def write(workload: WorkloadKind, replica_set: Obj, status: Obj) -> Update | None:
    """Return the status update; None if nothing changes."""
    old_status = replica_set.get("status") or {}
    changed = old_status.get("terminatingReplicas") != status.get("terminatingReplicas")
    changed = changed or (old_status.get("conditions") or []) != status.get("conditions", [])
    for field in _COMPARED:
        changed = changed or (old_status.get(field) or 0) != (status.get(field) or 0)
    return Update(workload.resource, {**replica_set, "status": status}, "status") if changed else None
