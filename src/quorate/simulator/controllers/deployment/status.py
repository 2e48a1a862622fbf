"""A Deployment's status, summed up from its ReplicaSets (Kubernetes: pkg/controller/deployment/sync.go, progress.go)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.controllers.deployment.amounts import max_unavailable, replicas_of
from quorate.simulator.controllers.deployment.conditions import AVAILABLE, Condition, set_condition
from quorate.simulator.runtime.plan import Update

DEPLOYMENTS = "deployments.apps"
_AVAILABLE = Condition(AVAILABLE, "True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
_UNAVAILABLE = Condition(
    AVAILABLE, "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability."
)
COUNTS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas", "unavailableReplicas")


def counts(deployment: Obj, replica_sets: Sequence[Obj], new: Obj | None, now: Instant) -> Obj:
    """Return the status for these ReplicaSets. Of the conditions only Available is updated.

    unavailableReplicas is relative to spec.replicas of the ReplicaSets, not of the Deployment: during Recreate, when all
    are scaled to 0, it is 0.
    """
    old_status = deployment.get("status") or {}
    replicas = ready = available = desired = 0
    for replica_set in replica_sets:
        reported = _status(replica_set)
        replicas += reported.get("replicas", 0)
        ready += reported.get("readyReplicas", 0)
        available += reported.get("availableReplicas", 0)
        desired += replicas_of(replica_set)
    updated = _status(new).get("replicas", 0) if new is not None else 0
    status: Obj = {"observedGeneration": deployment["metadata"].get("generation", 0)}
    for field, value in zip(COUNTS, (replicas, updated, ready, available, max(0, desired - available)), strict=True):
        if value:
            status[field] = value
    terminating = _terminating(replica_sets)
    if terminating is not None:
        status["terminatingReplicas"] = terminating
    if old_status.get("collisionCount") is not None:
        status["collisionCount"] = old_status["collisionCount"]
    is_available = available >= replicas_of(deployment) - max_unavailable(deployment)
    status["conditions"] = set_condition(
        old_status.get("conditions") or [], _AVAILABLE if is_available else _UNAVAILABLE, now
    )
    return status


def _status(replica_set: Obj) -> Obj:
    return replica_set.get("status") or {}


def _terminating(replica_sets: Sequence[Obj]) -> int | None:
    """Return the sum of terminatingReplicas; None if an observed ReplicaSet does not report them."""
    total = 0
    for replica_set in replica_sets:
        status = _status(replica_set)
        terminating = status.get("terminatingReplicas")
        if terminating is None and status.get("observedGeneration", 0):
            return None
        total += terminating or 0
    return total


def write(deployment: Obj, status: Obj) -> Update | None:
    """Return the status update; None if nothing changes."""
    old_status = {**(deployment.get("status") or {})}
    if not old_status.get("conditions"):
        old_status["conditions"] = []
    if old_status == status:
        return None
    if not status["conditions"]:
        status = {k: v for k, v in status.items() if k != "conditions"}
    return Update(DEPLOYMENTS, {**deployment, "status": status}, "status")
