"""The snapshot of one definition, the others of its group, and its instances if it is being deleted."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import CRDS
from quorate.simulator.runtime.plan import Key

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
    keys = [("", obj["metadata"]["name"])]
    if old is not None and (new is None or _accepted(old) != _accepted(new)):
        group = group_of(obj)
        keys += [("", o["metadata"]["name"]) for o in reader.list(CRDS) if group_of(o) == group]
    return dict.fromkeys(keys)


def _accepted(definition: Obj) -> Any:
    return (definition.get("status") or {}).get("acceptedNames")


def object_deleted(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The definition of a deleted object, if it waits for its instances."""
    if new is not None or old is None:
        return ()
    group, kind = old["apiVersion"].rpartition("/")[0], old["kind"]
    return [
        ("", o["metadata"]["name"])
        for o in (reader.list(CRDS) if group else ())
        if is_deleting_instances(o) and group_of(o) == group and o["spec"]["names"]["kind"] == kind
    ]
