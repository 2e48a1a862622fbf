"""A StatefulSet's status."""

from collections.abc import Iterable
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.simulator.controllers.statefulset.names import STATEFULSETS
from quorate.simulator.controllers.statefulset.pods import Replica
from quorate.simulator.runtime.plan import Update


@dataclass(frozen=True, slots=True)
class Counts:
    """Numbers of existing, Ready and available pods, and of non-terminating pods at the current and update revision.

    A terminating pod counts as Ready until its Ready condition changes.
    """

    replicas: int
    ready: int
    available: int
    current: int
    updated: int


def count(pods: Iterable[Replica], current: str, update: str) -> Counts:
    """Count pods. `current`, `update`: names of revisions."""
    replicas = ready = available = current_replicas = updated_replicas = 0
    for replica in pods:
        if replica.phase == "":
            continue
        replicas += 1
        if replica.ready:
            ready += 1
            available += replica.available
        if not replica.terminating:
            current_replicas += replica.revision == current
            updated_replicas += replica.revision == update
    return Counts(replicas, ready, available, current_replicas, updated_replicas)


def status_of(stateful_set: Obj, counts: Counts, current: str, update: str, collisions: int) -> Obj:
    """Return the new status. Optional fields that are 0 are left out, as in Kubernetes.

    A rolling update is complete, and its revision becomes the current one, when all desired replicas are updated and Ready.
    They need not be available.
    """
    spec = stateful_set["spec"]
    desired = spec.get("replicas", 1)
    current_replicas = counts.current
    complete = counts.updated == counts.ready == counts.replicas == desired
    if complete and (spec.get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate":
        current, current_replicas = update, counts.updated
    status: Obj = {"observedGeneration": stateful_set["metadata"].get("generation", 0), "replicas": counts.replicas}
    if counts.ready:
        status["readyReplicas"] = counts.ready
    if current_replicas:
        status["currentReplicas"] = current_replicas
    if counts.updated:
        status["updatedReplicas"] = counts.updated
    status["currentRevision"] = current
    status["updateRevision"] = update
    status["collisionCount"] = collisions
    status["availableReplicas"] = counts.available
    return status


_COMPARED = (
    "replicas",
    "currentReplicas",
    "readyReplicas",
    "updatedReplicas",
    "availableReplicas",
    "currentRevision",
    "updateRevision",
)


def write(stateful_set: Obj, status: Obj) -> Update | None:
    """Return the status update; None if nothing changes.

    Conditions and collisionCount are not compared: changes to them by a client stay until a count changes.
    """
    old = stateful_set.get("status") or {}
    if old == status:
        return None
    changed = status["observedGeneration"] > old.get("observedGeneration", 0)
    for field in _COMPARED:
        changed = changed or (old.get(field) or 0) != (status.get(field) or 0)
    return Update(STATEFULSETS, {**stateful_set, "status": status}, "status") if changed else None
