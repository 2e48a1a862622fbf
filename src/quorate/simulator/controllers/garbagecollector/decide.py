"""Sync one object: delete it if it has owner references but no owner left (Kubernetes: pkg/controller/garbagecollector)."""

from typing import Literal

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.simulator.backoff import Backoff
from quorate.simulator.controllers.garbagecollector.snapshot import (
    FOREGROUND,
    ORPHAN,
    Owner,
    Snapshot,
    is_deleting_with,
)
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, NOTHING, Action, Delete, Patch, Plan, RecordEvent, Ref

UNKNOWN_OWNER_BACKOFF = Backoff(SECOND)

Policy = Literal["Background", "Foreground", "Orphan"]
"""propagationPolicy of a DELETE."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    obj = snapshot.obj
    if obj["metadata"].get("deletionTimestamp"):
        if is_deleting_with(obj, ORPHAN):
            return Plan(orphan_dependents(snapshot))
        return Plan(process_deleting_dependents(snapshot)) if is_deleting_with(obj, FOREGROUND) else NOTHING
    events = tuple(_invalid_namespace_event(obj, owner) for owner in snapshot.owners if owner.in_other_namespace)
    if not snapshot.owners or any(owner.state == "impossible" for owner in snapshot.owners):
        return Plan(events)
    if any(owner.state == "unknown" for owner in snapshot.owners):
        # The owner's CustomResourceDefinition may not exist yet.
        return Plan(
            events, requeue_at=now + UNKNOWN_OWNER_BACKOFF.delay(snapshot.failures), memory=snapshot.failures + 1
        )
    return Plan((*events, *attempt_to_delete(snapshot)))


def _invalid_namespace_event(obj: Obj, owner: Owner) -> RecordEvent:
    ref, namespace = owner.ref, obj["metadata"].get("namespace", "")
    reference = f"[{ref['apiVersion']}/{ref['kind']}, namespace: {namespace}, name: {ref['name']}, uid: {ref['uid']}]"
    message = f'ownerRef {reference} does not exist in namespace "{namespace}"'
    return RecordEvent(obj, "Warning", "OwnerRefInvalidNamespace", message)


def attempt_to_delete(snapshot: Snapshot) -> tuple[Action, ...]:
    """Delete an object without a solid owner; otherwise remove its references to other owners (attemptToDeleteItem)."""
    states = {owner.state for owner in snapshot.owners}
    if "solid" in states:
        if states == {"solid"}:
            return ()
        # An owner in foreground deletion would wait forever for this dependent, which is not deleted.
        uids = {owner.ref["uid"] for owner in snapshot.owners if owner.state != "solid"}
        return (remove_owners(snapshot.resource, snapshot.obj, uids),)
    if "waiting" in states and snapshot.dependents:
        # Its own dependents have to be deleted before it.
        return (*_unblock_owners(snapshot), _delete(snapshot, "Foreground"))
    finalizers = snapshot.obj["metadata"].get("finalizers") or ()
    policy: Policy = "Orphan" if ORPHAN in finalizers else "Foreground" if FOREGROUND in finalizers else "Background"
    return (_delete(snapshot, policy),)


def _delete(snapshot: Snapshot, policy: Policy) -> Delete:
    """Delete the object with a resourceVersion precondition: if it has been adopted meanwhile, it is synced again."""
    meta = snapshot.obj["metadata"]
    version = meta["resourceVersion"] if not _is_circular(snapshot) else None
    ref = Ref.of(snapshot.resource, snapshot.obj)
    return Delete(ref, meta["uid"], version, propagation=policy, events=IGNORE_NOT_FOUND)


def _is_circular(snapshot: Snapshot) -> bool:
    """Whether a dependent is in foreground deletion, too: it may wait, directly or not, for this object."""
    return any(owner.state == "waiting" for owner in snapshot.owners) and any(
        is_deleting_with(dependent, FOREGROUND) for _, dependent in snapshot.dependents
    )


def _unblock_owners(snapshot: Snapshot) -> tuple[Action, ...]:
    if not _is_circular(snapshot):
        return ()
    refs = [{**ref, "blockOwnerDeletion": False} for ref in snapshot.obj["metadata"]["ownerReferences"]]
    return (_set_owners(snapshot.resource, snapshot.obj, refs),)


def process_deleting_dependents(snapshot: Snapshot) -> tuple[Action, ...]:
    """Remove the foregroundDeletion finalizer once no dependent blocks the owner's deletion."""
    uid = snapshot.obj["metadata"]["uid"]
    is_blocked = any(_blocks(dependent, uid) for _, dependent in snapshot.dependents)
    return () if is_blocked else (_remove_finalizer(snapshot, FOREGROUND),)


def _blocks(dependent: Obj, uid: str) -> bool:
    refs = dependent["metadata"].get("ownerReferences") or ()
    return any(ref["uid"] == uid and ref.get("blockOwnerDeletion") for ref in refs)


def orphan_dependents(snapshot: Snapshot) -> tuple[Action, ...]:
    """Remove the owner reference from all dependents, then the orphan finalizer."""
    uids = {snapshot.obj["metadata"]["uid"]}
    patches = tuple(remove_owners(resource, dependent, uids) for resource, dependent in snapshot.dependents)
    return (*patches, _remove_finalizer(snapshot, ORPHAN))


def _remove_finalizer(snapshot: Snapshot, finalizer: str) -> Patch:
    meta = snapshot.obj["metadata"]
    finalizers = [f for f in meta["finalizers"] if f != finalizer]
    body = {"metadata": {"resourceVersion": meta["resourceVersion"], "finalizers": finalizers or None}}
    return Patch(Ref.of(snapshot.resource, snapshot.obj), body, events=IGNORE_NOT_FOUND)


def remove_owners(resource: str, obj: Obj, uids: set[str]) -> Patch:
    return _set_owners(resource, obj, [r for r in obj["metadata"]["ownerReferences"] if r["uid"] not in uids])


def _set_owners(resource: str, obj: Obj, refs: list[Obj]) -> Patch:
    body = {"metadata": {"resourceVersion": obj["metadata"]["resourceVersion"], "ownerReferences": refs or None}}
    return Patch(Ref.of(resource, obj), body, events=IGNORE_NOT_FOUND)
