"""Sync one definition (Kubernetes: apiextensions-apiserver's naming, establishing and finalizing controllers)."""

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.pod import condition
from quorate.simulator.controllers.crds.conditions import is_condition_true, set_condition
from quorate.simulator.controllers.crds.naming import calculate_names_status
from quorate.simulator.controllers.crds.snapshot import (
    CLEANUP_FINALIZER,
    CRDS,
    Snapshot,
    is_deleting_instances,
    resource_of,
)
from quorate.simulator.runtime.plan import IGNORE_MISSING_OR_CHANGED, NOTHING, Delete, Patch, Plan, Ref, Update

DELETION_TIMEOUT = MINUTE
"""How long the deletion of instances may take before the Terminating condition reports a timeout."""
POLL_PERIOD = 5 * SECOND


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    definition = snapshot.definition
    if is_deleting_instances(definition):
        return _delete_instances(snapshot, now)
    status = calculate_names_status(definition, snapshot.others, now)
    if status is not None:
        return _update_status(definition, status)
    if is_condition_true(definition, "NamesAccepted") and not is_condition_true(definition, "Established"):
        message = "the initial names have been accepted"
        established = set_condition(definition["status"], "Established", "True", "InitialNamesAccepted", message, now)
        return _update_status(definition, established)
    return NOTHING


def _update_status(definition: Obj, status: Obj) -> Plan:
    return Plan(status=Update(CRDS, {**definition, "status": status}, "status", IGNORE_MISSING_OR_CHANGED))


def _set_terminating(definition: Obj, value: str, reason: str, message: str, now: Instant) -> Obj:
    return set_condition(definition.get("status") or {}, "Terminating", value, reason, message, now)


def _delete_instances(snapshot: Snapshot, now: Instant) -> Plan:
    """Set the Terminating condition, delete all instances, then remove the finalizer."""
    definition = snapshot.definition
    if snapshot.deletion_started is None:
        message = "CustomResource deletion is in progress"
        status = _set_terminating(definition, "True", "InstanceDeletionInProgress", message, now)
        plan = _update_status(definition, status)
        return Plan(status=plan.status, requeue_at=now, memory=now)
    if not is_condition_true(definition, "Established"):
        status = _set_terminating(definition, "False", "NeverEstablished", "resource was never established", now)
        return _remove_finalizer(definition, status)
    if not snapshot.instances:
        status = _set_terminating(definition, "False", "InstanceDeletionCompleted", "removed all instances", now)
        return _remove_finalizer(definition, status)
    resource = resource_of(definition)
    deletes = tuple(
        Delete(Ref.of(resource, o), o["metadata"]["uid"], events=IGNORE_MISSING_OR_CHANGED)
        for o in snapshot.instances
        if not o["metadata"].get("deletionTimestamp")
    )
    timed_out = now - snapshot.deletion_started >= DELETION_TIMEOUT
    old = condition(definition, "Terminating")
    if timed_out and old is not None and old["reason"] != "InstanceDeletionCheck":
        message = "could not confirm zero CustomResources remaining: timed out waiting for the condition"
        status = _set_terminating(definition, "True", "InstanceDeletionCheck", message, now)
        update = _update_status(definition, status).status
        return Plan(deletes, update, requeue_at=now + POLL_PERIOD, memory=snapshot.deletion_started)
    return Plan(deletes, requeue_at=now + POLL_PERIOD, memory=snapshot.deletion_started)


def _remove_finalizer(definition: Obj, status: Obj) -> Plan:
    finalizers = [f for f in definition["metadata"]["finalizers"] if f != CLEANUP_FINALIZER]
    name = definition["metadata"]["name"]
    status_update = Update(CRDS, {**definition, "status": status}, "status", IGNORE_MISSING_OR_CHANGED)
    finalizer_patch = Patch(
        Ref(CRDS, "", name), {"metadata": {"finalizers": finalizers or None}}, events=IGNORE_MISSING_OR_CHANGED
    )
    return Plan((status_update, finalizer_patch))
