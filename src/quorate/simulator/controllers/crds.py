"""CustomResourceDefinitions: accept names, establish, and delete all instances before the definition."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj, objects
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import is_terminating, name_of, status_of, uid_of
from quorate.kube.pod import condition
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import CRDS
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    NOTHING,
    Controller,
    Delete,
    Key,
    Patch,
    Plan,
    Ref,
    Update,
    Watch,
)

# Conditions of CustomResourceDefinitions (Kubernetes: apiextensions-apiserver's apihelpers).


def is_condition_true(definition: Obj, type: str) -> bool:
    current = condition(definition, type)
    return current is not None and current["status"] == "True"


def set_condition(status: Obj, type: str, value: str, reason: str, message: str, now: Instant) -> Obj:
    """Return the status with this condition."""
    old = status.get("conditions") or ()
    return {**status, "conditions": objects.set_condition(old, type, value, now, reason=reason, message=message)}


# Accept the names of a definition that no other one of its group has (Kubernetes: controller/status).

AcceptedNames = tuple[Obj, str, str]
"""(accepted names, reason and message of the last conflict); "" without a conflict."""


def calculate_names_status(definition: Obj, others: Iterable[Obj], now: Instant) -> Obj | None:
    """Return the new status with accepted names and conditions; None if nothing changes."""
    status: Obj = status_of(definition)
    accepted = _non_empty(status.get("acceptedNames") or {})
    if _non_empty(definition["spec"]["names"]) == accepted:
        return None
    names, reason, message = _accept_names(definition, others)
    is_accepted = not reason
    if is_accepted:
        reason, message = "NoConflicts", "no conflicts found"
    new_status = {**status, "acceptedNames": {"kind": "", "plural": "", **names}}
    new_status = set_condition(new_status, "NamesAccepted", "True" if is_accepted else "False", reason, message, now)
    if not is_condition_true(definition, "Established"):
        if is_accepted:
            new_status = set_condition(
                new_status, "Established", "False", "Installing", "the initial names have been accepted", now
            )
        else:
            new_status = set_condition(
                new_status, "Established", "False", "NotAccepted", "not all names are accepted", now
            )
    return None if new_status == status else new_status


def _non_empty(names: Obj) -> Obj:
    return {k: v for k, v in names.items() if v}


def _names_in_use(definitions: Iterable[Obj]) -> tuple[set[str], set[str]]:
    """Return the accepted (resource names, kinds) of these definitions."""
    resources: set[str] = set()
    kinds: set[str] = set()
    for definition in definitions:
        names = status_of(definition).get("acceptedNames") or {}
        resources |= {names.get("plural", ""), names.get("singular", ""), *(names.get("shortNames") or ())}
        kinds |= {names.get("kind", ""), names.get("listKind", "")}
    return resources - {""}, kinds - {""}


def _accept_names(definition: Obj, others: Iterable[Obj]) -> AcceptedNames:
    requested: Obj = definition["spec"]["names"]
    accepted: Obj = status_of(definition).get("acceptedNames") or {}
    resources, kinds = _names_in_use([*others, definition])
    names, reason, message = dict(accepted), "", ""
    for field, in_use, conflict_reason in (
        ("plural", resources, "PluralConflict"),
        ("singular", resources, "SingularConflict"),
    ):
        conflict = _conflict(requested.get(field, ""), accepted.get(field, ""), in_use)
        if conflict:
            reason, message = conflict_reason, conflict
        else:
            names[field] = requested.get(field, "")
    short_names, accepted_short_names = list(requested.get("shortNames") or ()), list(accepted.get("shortNames") or ())
    if short_names != accepted_short_names:
        own_names = {*accepted_short_names, accepted.get("plural"), accepted.get("singular")}
        conflicts = [p for p in (_conflict(name, "", resources) for name in short_names if name not in own_names) if p]
        if conflicts:
            reason = "ShortNamesConflict"
            message = conflicts[0] if len(conflicts) == 1 else "[" + ", ".join(dict.fromkeys(conflicts)) + "]"
        else:
            names["shortNames"] = short_names
    for field, in_use, conflict_reason in (("kind", kinds, "KindConflict"), ("listKind", kinds, "ListKindConflict")):
        conflict = _conflict(requested.get(field, ""), accepted.get(field, ""), in_use)
        if conflict:
            reason, message = conflict_reason, conflict
        else:
            names[field] = requested.get(field, "")
    names["categories"] = list(requested.get("categories") or ())
    return _non_empty(names), reason, message


def _conflict(requested: str, accepted: str, in_use: set[str]) -> str:
    return "" if requested == accepted or requested not in in_use else f'"{requested}" is already in use'


# The snapshot of one definition, the others of its group, and its instances if it is being deleted.

CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`deletion_started`: when the deletion of its instances began; None before that."""

    definition: Obj
    others: tuple[Obj, ...]
    instances: tuple[Obj, ...]
    deletion_started: int | None


def group_of(definition: Obj) -> str:
    group: str = definition["spec"]["group"]
    return group


def resource_of(definition: Obj) -> str:
    return f"{definition['spec']['names']['plural']}.{group_of(definition)}"


def is_deleting_instances(definition: Obj) -> bool:
    """Whether the definition is being deleted and waits for its instances."""
    meta = definition["metadata"]
    return bool(meta.get("deletionTimestamp")) and CLEANUP_FINALIZER in (meta.get("finalizers") or ())


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    definition = reader.get(CRDS, *key)
    if definition is None:
        return None
    group = group_of(definition)
    others = tuple(o for o in reader.list(CRDS) if group_of(o) == group and o is not definition)
    instances = tuple(reader.list(resource_of(definition))) if is_deleting_instances(definition) else ()
    return Snapshot(definition, others, instances, memory)


def definition_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The definition. If it gives up names, also the others of its group, which may request them."""
    obj = new or old or {}
    keys = [("", name_of(obj))]
    if old is not None and (new is None or _accepted(old) != _accepted(new)):
        group = group_of(obj)
        keys += [("", name_of(o)) for o in reader.list(CRDS) if group_of(o) == group]
    return dict.fromkeys(keys)


def _accepted(definition: Obj) -> Any:
    return status_of(definition).get("acceptedNames")


def object_deleted(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The definition of a deleted object, if it waits for its instances."""
    if new is not None or old is None:
        return ()
    group, kind = old["apiVersion"].rpartition("/")[0], old["kind"]
    return [
        ("", name_of(o))
        for o in (reader.list(CRDS) if group else ())
        if is_deleting_instances(o) and group_of(o) == group and o["spec"]["names"]["kind"] == kind
    ]


# Sync one definition (Kubernetes: apiextensions-apiserver's naming, establishing and finalizing controllers).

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
    return set_condition(status_of(definition), "Terminating", value, reason, message, now)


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
        Delete(Ref.of(resource, o), uid_of(o), events=IGNORE_MISSING_OR_CHANGED)
        for o in snapshot.instances
        if not is_terminating(o)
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
    name = name_of(definition)
    status_update = Update(CRDS, {**definition, "status": status}, "status", IGNORE_MISSING_OR_CHANGED)
    finalizer_patch = Patch(
        Ref(CRDS, "", name), {"metadata": {"finalizers": finalizers or None}}, events=IGNORE_MISSING_OR_CHANGED
    )
    return Plan((status_update, finalizer_patch))


CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="crd-controller",
        watches=(Watch(CRDS, definition_changed), Watch("*", object_deleted)),
        take_snapshot=take_snapshot,
        decide=decide,
        expectations="controller",
        user="system:apiserver",
        field_manager="kube-apiserver",
    ),
)
"""Definitions are synced one at a time, in order: of two that request the same name, the first gets it."""
