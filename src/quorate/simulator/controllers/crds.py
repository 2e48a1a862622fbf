"""CustomResourceDefinitions: accept names, establish, and delete all instances before the definition."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj, objects
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import (
    condition_of,
    field_at,
    finalizers_of,
    has_condition,
    is_terminating,
    name_of,
    non_empty,
    status_of,
)
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import CRDS
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    NOTHING,
    Controller,
    Key,
    Patch,
    Plan,
    Ref,
    Update,
    Watch,
    delete_object,
    update_status,
)

# Conditions of CustomResourceDefinitions (Kubernetes: apiextensions-apiserver's apihelpers).


def set_condition(status: Obj, type: str, value: str, reason: str, message: str, now: Instant) -> Obj:
    """Return the status with this condition."""
    old = status.get("conditions") or ()
    return {**status, "conditions": objects.set_condition(old, type, value, now, reason=reason, message=message)}


# Accept the names of a definition that no other one of its group has (Kubernetes: controller/status).

AcceptedNames = tuple[Obj, str, str]
"""(accepted names, reason and message of the last conflict); "" without a conflict."""


_INITIAL_NAMES = "the initial names have been accepted"


def calculate_names_status(definition: Obj, others: Iterable[Obj], now: Instant) -> Obj | None:
    """Return the new status with accepted names and conditions; None if nothing changes."""
    status: Obj = status_of(definition)
    accepted = non_empty(**status.get("acceptedNames") or {})
    if non_empty(**definition["spec"]["names"]) == accepted:
        return None
    names, reason, message = _accept_names(definition, others)
    is_accepted = not reason
    if is_accepted:
        reason, message = "NoConflicts", "no conflicts found"
    new_status = {**status, "acceptedNames": {"kind": "", "plural": "", **names}}
    new_status = set_condition(new_status, "NamesAccepted", "True" if is_accepted else "False", reason, message, now)
    if not has_condition(definition, "Established"):
        why = ("Installing", _INITIAL_NAMES) if is_accepted else ("NotAccepted", "not all names are accepted")
        new_status = set_condition(new_status, "Established", "False", *why, now)
    return None if new_status == status else new_status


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
    accepted = field_at(definition, "status", "acceptedNames")
    resources, kinds = _names_in_use([*others, definition])
    names, reason, message = dict(accepted), "", ""
    for field, in_use, conflict_reason in (
        ("plural", resources, "PluralConflict"),
        ("singular", resources, "SingularConflict"),
        ("shortNames", resources, "ShortNamesConflict"),
        ("kind", kinds, "KindConflict"),
        ("listKind", kinds, "ListKindConflict"),
    ):
        if field == "shortNames":
            value = wanted = list(requested.get(field) or ())
            own_names = {*(accepted.get(field) or ()), accepted.get("plural"), accepted.get("singular")}
        else:
            value = requested.get(field, "")
            wanted, own_names = [value], {accepted.get(field, "")}
        conflicts = [f'"{name}" is already in use' for name in wanted if name not in own_names and name in in_use]
        if conflicts:
            reason = conflict_reason
            message = conflicts[0] if len(conflicts) == 1 else f"[{', '.join(dict.fromkeys(conflicts))}]"
        else:
            names[field] = value
    names["categories"] = list(requested.get("categories") or ())
    return non_empty(**names), reason, message


# The snapshot of one definition, the others of its group, and its instances if it is being deleted.

CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io"


class Snapshot(NamedTuple):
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
    return is_terminating(definition) and CLEANUP_FINALIZER in finalizers_of(definition)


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
    if status is None and has_condition(definition, "NamesAccepted") and not has_condition(definition, "Established"):
        status = set_condition(definition["status"], "Established", "True", "InitialNamesAccepted", _INITIAL_NAMES, now)
    return (
        NOTHING if status is None else Plan(status=update_status(CRDS, definition, status, IGNORE_MISSING_OR_CHANGED))
    )


def _delete_instances(snapshot: Snapshot, now: Instant) -> Plan:
    """Set the Terminating condition, delete all instances, then remove the finalizer."""
    definition, started = snapshot.definition, snapshot.deletion_started

    def terminating(value: str, reason: str, message: str) -> Update:
        status = set_condition(status_of(definition), "Terminating", value, reason, message, now)
        return update_status(CRDS, definition, status, IGNORE_MISSING_OR_CHANGED)

    if started is None:
        return Plan(
            (), terminating("True", "InstanceDeletionInProgress", "CustomResource deletion is in progress"), now, now
        )
    if not has_condition(definition, "Established"):
        return _remove_finalizer(definition, terminating("False", "NeverEstablished", "resource was never established"))
    if not snapshot.instances:
        return _remove_finalizer(definition, terminating("False", "InstanceDeletionCompleted", "removed all instances"))
    resource, update = resource_of(definition), None
    deletes = [
        delete_object(resource, o, IGNORE_MISSING_OR_CHANGED) for o in snapshot.instances if not is_terminating(o)
    ]
    old = condition_of(definition, "Terminating")
    if now - started >= DELETION_TIMEOUT and old is not None and old["reason"] != "InstanceDeletionCheck":
        message = "could not confirm zero CustomResources remaining: timed out waiting for the condition"
        update = terminating("True", "InstanceDeletionCheck", message)
    return Plan(tuple(deletes), update, now + POLL_PERIOD, started)


def _remove_finalizer(definition: Obj, status_update: Update) -> Plan:
    body = {"metadata": {"finalizers": [f for f in finalizers_of(definition) if f != CLEANUP_FINALIZER] or None}}
    return Plan((status_update, Patch(Ref.of(CRDS, definition), body, events=IGNORE_MISSING_OR_CHANGED)))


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
