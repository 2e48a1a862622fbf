"""The garbage collector: delete dependents with their owners, or orphan them (Kubernetes: pkg/controller/garbagecollector)."""

from collections.abc import Iterable
from typing import Any, Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import finalizers_of, is_terminating, namespace_of, owners_of, uid_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import resource_of
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    NOTHING,
    Action,
    Controller,
    Delete,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Watch,
    delete_object,
    warning,
)

# The snapshot of one object, its owners and its dependents. Keys are ("", uid).

FOREGROUND, ORPHAN = "foregroundDeletion", "orphan"

State = Literal["solid", "dangling", "waiting", "unknown", "impossible"]
"""solid: the owner exists; dangling: it does not; waiting: it is in foreground deletion (waitingForDependentsDeletion);
unknown: its kind is not served; impossible: a namespaced owner of a cluster-scoped object."""


class Owner(NamedTuple):
    """An ownerReference and its owner's state. `in_other_namespace`: an object of another namespace has the uid."""

    ref: Obj
    state: State
    in_other_namespace: bool = False


class Snapshot(NamedTuple):
    """`dependents`: (resource, object) of all that have an ownerReference to this object."""

    resource: str
    obj: Obj
    owners: tuple[Owner, ...]
    dependents: tuple[tuple[str, Obj], ...]
    failures: int = 0


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    objects = reader.indexed("*", "uid", key[1])
    if not objects:
        return None
    obj = objects[0]
    resource = resource_of(reader, obj["apiVersion"], obj["kind"])
    if resource is None:
        return None
    owners = tuple(_owner(reader, obj, ref) for ref in owners_of(obj))
    dependents = []
    for dependent in reader.indexed("*", "owners", key[1]):
        dependent_resource = resource_of(reader, dependent["apiVersion"], dependent["kind"])
        if dependent_resource is not None:
            dependents.append((dependent_resource.name, dependent))
    return Snapshot(resource.name, obj, owners, tuple(dependents), memory or 0)


def _owner(reader: Reader, obj: Obj, ref: Obj) -> Owner:
    """Look up an owner by kind and name in the object's namespace, and compare the uid."""
    namespace = namespace_of(obj)
    holders = reader.indexed("*", "uid", ref["uid"])
    in_other_namespace = bool(holders) and namespace_of(holders[0]) not in ("", namespace)
    resource = resource_of(reader, ref["apiVersion"], ref["kind"])
    if resource is None:
        return Owner(ref, "unknown", in_other_namespace)
    if resource.namespaced and not namespace:
        return Owner(ref, "impossible", in_other_namespace)
    owner = reader.get(resource.name, namespace if resource.namespaced else "", ref["name"])
    if owner is None or uid_of(owner) != ref["uid"]:
        return Owner(ref, "dangling", in_other_namespace)
    return Owner(ref, "waiting" if is_deleting_with(owner, FOREGROUND) else "solid")


def is_deleting_with(obj: Obj | None, finalizer: str) -> bool:
    """Whether the object is being deleted and has this finalizer."""
    return obj is not None and is_terminating(obj) and finalizer in finalizers_of(obj)


def object_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The objects to sync after a change of owner references or the start of a deletion."""
    if new is None:
        return _object_deleted(reader, old or {})
    meta = new["metadata"]
    refs = meta.get("ownerReferences")
    old_refs = old["metadata"].get("ownerReferences") if old is not None else None
    if (refs == old_refs and "deletionTimestamp" not in meta) or new["kind"] == "Event":
        return ()
    keys: dict[Key, None] = {}
    if refs != old_refs:
        for ref in refs or ():
            if _needs_lookup(reader, new, ref):
                keys["", meta["uid"]] = None
        for ref in _unblocked(old_refs, refs or ()) if old_refs else ():
            keys["", ref["uid"]] = None
    if meta.get("deletionTimestamp") and meta.get("finalizers"):
        for finalizer in (ORPHAN, FOREGROUND):
            if is_deleting_with(new, finalizer) and not is_deleting_with(old, finalizer):
                keys["", meta["uid"]] = None
                if finalizer == FOREGROUND:
                    for dependent in reader.indexed("*", "owners", meta["uid"]):
                        keys["", uid_of(dependent)] = None
    return keys


def _object_deleted(reader: Reader, old: Obj) -> Iterable[Key]:
    """The dependents of a deleted object, and its owners in foreground deletion."""
    if old["kind"] == "Event":
        return ()
    meta = old["metadata"]
    keys: list[Key] = [("", uid_of(dependent)) for dependent in reader.indexed("*", "owners", meta["uid"])]
    for ref in meta.get("ownerReferences") or ():
        if is_deleting_with(_with_uid(reader, old, ref), FOREGROUND):
            keys.append(("", ref["uid"]))
    return keys


def _with_uid(reader: Reader, obj: Obj, ref: Obj) -> Obj | None:
    """Return the object with the uid of an owner reference.

    Mostly it is the one that the reference names. Then the simulated cluster needs no index of the uids of all its objects.
    """
    resource = resource_of(reader, ref["apiVersion"], ref["kind"])
    if resource is not None:
        namespace = namespace_of(obj) if resource.namespaced else ""
        named = reader.get(resource.name, namespace, ref["name"])
        if named is not None and named["metadata"].get("uid") == ref["uid"]:
            return named
    holders = reader.indexed("*", "uid", ref["uid"])
    return holders[0] if holders else None


def _needs_lookup(reader: Reader, obj: Obj, ref: Obj) -> bool:
    """Whether an owner reference needs a sync: the owner does not match it or is in foreground deletion."""
    owner = _with_uid(reader, obj, ref)
    if owner is None:
        return True
    meta = owner["metadata"]
    is_same = owner["kind"] == ref["kind"] and owner["apiVersion"] == ref["apiVersion"] and meta["name"] == ref["name"]
    is_reachable = meta.get("namespace", "") in ("", namespace_of(obj))
    return not (is_same and is_reachable) or is_deleting_with(owner, FOREGROUND)


def _unblocked(before: Iterable[Obj], after: Iterable[Obj]) -> Iterable[Obj]:
    """Return the references that blocked their owner's deletion and no longer do."""
    blocking = {ref["uid"] for ref in after if ref.get("blockOwnerDeletion")}
    return [ref for ref in before if ref.get("blockOwnerDeletion") and ref["uid"] not in blocking]


# Sync one object: delete it if it has owner references but no owner left (Kubernetes: pkg/controller/garbagecollector).

UNKNOWN_OWNER_BACKOFF = Backoff(SECOND)

Policy = Literal["Background", "Foreground", "Orphan"]
"""propagationPolicy of a DELETE."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    obj = snapshot.obj
    if is_terminating(obj):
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
    ref, namespace = owner.ref, namespace_of(obj)
    reference = f"[{ref['apiVersion']}/{ref['kind']}, namespace: {namespace}, name: {ref['name']}, uid: {ref['uid']}]"
    message = f'ownerRef {reference} does not exist in namespace "{namespace}"'
    return warning(obj, "OwnerRefInvalidNamespace", message)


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
    finalizers = finalizers_of(snapshot.obj)
    policy: Policy = "Orphan" if ORPHAN in finalizers else "Foreground" if FOREGROUND in finalizers else "Background"
    return (_delete(snapshot, policy),)


def _delete(snapshot: Snapshot, policy: Policy) -> Delete:
    """Delete the object with a resourceVersion precondition: if it has been adopted meanwhile, it is synced again."""
    version = snapshot.obj["metadata"]["resourceVersion"] if not _is_circular(snapshot) else None
    return delete_object(snapshot.resource, snapshot.obj, resource_version=version, propagation=policy)


def _is_circular(snapshot: Snapshot) -> bool:
    """Whether a dependent is in foreground deletion, too: it may wait, directly or not, for this object."""
    return any(owner.state == "waiting" for owner in snapshot.owners) and any(
        is_deleting_with(dependent, FOREGROUND) for _, dependent in snapshot.dependents
    )


def _unblock_owners(snapshot: Snapshot) -> tuple[Action, ...]:
    if not _is_circular(snapshot):
        return ()
    refs = [{**ref, "blockOwnerDeletion": False} for ref in snapshot.obj["metadata"]["ownerReferences"]]
    return (_set_metadata(snapshot.resource, snapshot.obj, "ownerReferences", refs),)


def process_deleting_dependents(snapshot: Snapshot) -> tuple[Action, ...]:
    """Remove the foregroundDeletion finalizer once no dependent blocks the owner's deletion."""
    uid = uid_of(snapshot.obj)
    is_blocked = any(_blocks(dependent, uid) for _, dependent in snapshot.dependents)
    return () if is_blocked else (_remove_finalizer(snapshot, FOREGROUND),)


def _blocks(dependent: Obj, uid: str) -> bool:
    refs = owners_of(dependent)
    return any(ref["uid"] == uid and ref.get("blockOwnerDeletion") for ref in refs)


def orphan_dependents(snapshot: Snapshot) -> tuple[Action, ...]:
    """Remove the owner reference from all dependents, then the orphan finalizer."""
    uids = {uid_of(snapshot.obj)}
    patches = tuple(remove_owners(resource, dependent, uids) for resource, dependent in snapshot.dependents)
    return (*patches, _remove_finalizer(snapshot, ORPHAN))


def _remove_finalizer(snapshot: Snapshot, finalizer: str) -> Patch:
    return _set_metadata(
        snapshot.resource, snapshot.obj, "finalizers", [f for f in finalizers_of(snapshot.obj) if f != finalizer]
    )


def _set_metadata(resource: str, obj: Obj, field: str, values: list[Any]) -> Patch:
    body = {"metadata": {"resourceVersion": obj["metadata"]["resourceVersion"], field: values or None}}
    return Patch(Ref.of(resource, obj), body, events=IGNORE_NOT_FOUND)


def remove_owners(resource: str, obj: Obj, uids: set[str]) -> Patch:
    return _set_metadata(
        resource, obj, "ownerReferences", [r for r in obj["metadata"]["ownerReferences"] if r["uid"] not in uids]
    )


CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="garbage-collector-controller",
        watches=(Watch("*", object_changed),),
        take_snapshot=take_snapshot,
        decide=decide,
        account="generic-garbage-collector",
    ),
)
