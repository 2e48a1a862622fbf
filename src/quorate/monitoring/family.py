"""Metric families as functions of one object, and functions that create the common ones."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.quantity import milli, value
from quorate.kube.times import parse_time

Labels = tuple[tuple[str, str], ...]
Sample = tuple[Labels, int | float]
STATUSES = ("true", "false", "unknown")


@dataclass(frozen=True, slots=True)
class Family:
    """A metric family. `samples` returns the samples for one object. It is a counter if its name ends in _total, else a gauge."""

    name: str
    about: str
    samples: Callable[[Obj], Iterable[Sample]]


@dataclass(frozen=True, slots=True)
class ResourceMetrics:
    """The metrics of one resource. `identity` returns the labels with which each sample begins."""

    resource: str
    identity: Callable[[Obj], Labels]
    families: tuple[Family, ...]


def name_labels(label: str, *, namespaced: bool = True, uid: bool = False) -> Callable[[Obj], Labels]:
    """Return a function for the labels namespace, `label` with the object's name, and uid."""
    return partial(_name_labels, label, namespaced, uid)


def _name_labels(label: str, namespaced: bool, uid: bool, obj: Obj) -> Labels:
    meta = obj["metadata"]
    out = [("namespace", meta.get("namespace", ""))] if namespaced else []
    out.append((label, meta["name"]))
    if uid:
        out.append(("uid", meta.get("uid", "")))
    return tuple(out)


def value_at(obj: Any, path: str) -> Any:
    """Return the value at a path like "spec.replicas"; None if it is missing."""
    for part in path.split("."):
        obj = obj.get(part) if isinstance(obj, dict) else None
    return obj


def text(obj: Any, path: str) -> str:
    found = value_at(obj, path)
    if isinstance(found, bool):
        return str(found).lower()
    return "" if found is None else str(found)


# -- common families


def number(name: str, about: str, path: str) -> Family:
    """The number at `path`; 0 if it is missing, like the zero value in Go."""
    return Family(name, about, partial(_number, path, 0))


def optional_number(name: str, about: str, path: str) -> Family:
    """The number at `path`; no sample if it is missing."""
    return Family(name, about, partial(_number, path, None))


def _number(path: str, default: int | None, obj: Obj) -> Iterable[Sample]:
    found = value_at(obj, path)
    found = default if found is None else found
    return () if found is None else (((), int(found)),)


def timestamp(name: str, about: str, path: str) -> Family:
    """The time at `path` in Unix seconds; no sample if it is missing."""
    return Family(name, about, partial(_timestamp, path))


def _timestamp(path: str, obj: Obj) -> Iterable[Sample]:
    found = value_at(obj, path)
    return (((), seconds(found)),) if found else ()


def seconds(stamp: str) -> int:
    return parse_time(stamp) // SECOND


def created(kind: str) -> Family:
    return timestamp(f"kube_{kind}_created", "Unix creation timestamp", "metadata.creationTimestamp")


def deleted(kind: str) -> Family:
    return timestamp(f"kube_{kind}_deletion_timestamp", "Unix deletion timestamp", "metadata.deletionTimestamp")


def generation(kind: str) -> Family:
    about = "Sequence number representing a specific generation of the desired state."
    return number(f"kube_{kind}_metadata_generation", about, "metadata.generation")


def version(kind: str) -> Family:
    about = "The version of the object."
    return number(f"kube_{kind}_metadata_resource_version", about, "metadata.resourceVersion")


def info(name: str, about: str, /, **labels: str) -> Family:
    """The value 1. Each label has the value at its path."""
    return Family(name, about, partial(_info, tuple(labels.items())))


def _info(labels: Labels, obj: Obj) -> Iterable[Sample]:
    return ((tuple((label, text(obj, path)) for label, path in labels), 1),)


def phases(name: str, about: str, *known: str) -> Family:
    """1 for the phase of the object, 0 for the other phases."""
    return Family(name, about, partial(_phases, known))


def _phases(known: tuple[str, ...], obj: Obj) -> Iterable[Sample]:
    phase = text(obj, "status.phase")
    return [((("phase", one),), int(one == phase)) for one in known] if phase else ()


def conditions(name: str, about: str) -> Family:
    """One sample for each condition and status: 1 if the condition has that status, else 0."""
    return Family(name, about, _conditions)


def _conditions(obj: Obj) -> Iterable[Sample]:
    for found in value_at(obj, "status.conditions") or ():
        yield from by_status((("condition", found["type"]),), found, "status")


def by_status(labels: Labels, condition: Obj, label: str) -> Iterable[Sample]:
    status = condition["status"].lower()
    return [((*labels, (label, one)), int(one == status)) for one in STATUSES]


def condition(name: str, about: str, type: str) -> Family:
    """The statuses of one condition: 1 for its status, 0 for the others."""
    return Family(name, about, partial(_condition, type))


def _condition(type: str, obj: Obj) -> Iterable[Sample]:
    for found in value_at(obj, "status.conditions") or ():
        if found["type"] == type:
            yield from by_status((), found, "condition")


def owners(name: str, about: str) -> Family:
    """1 for each owner; one sample with empty labels if there is none."""
    return Family(name, about, _owners)


def _owners(obj: Obj) -> Iterable[Sample]:
    refs = obj["metadata"].get("ownerReferences") or [{}]
    for ref in refs:
        is_controller = str(bool(ref.get("controller"))).lower() if ref else ""
        kind, name = ref.get("kind", ""), ref.get("name", "")
        yield (("owner_kind", kind), ("owner_name", name), ("owner_is_controller", is_controller)), 1


# -- amounts of resources

BYTES = frozenset({"memory", "storage", "ephemeral-storage"})


def resource_amounts(quantities: Any, labels: Labels = ()) -> Iterable[Sample]:
    """One sample for each resource, with the labels resource and unit."""
    for resource, amount in (quantities or {}).items():
        if resource == "cpu":
            unit, found = "core", decimal(amount)
        elif resource in BYTES or resource.startswith(("hugepages-", "attachable-volumes-")):
            unit, found = "byte", value(amount)
        elif resource == "pods" or "/" in resource:
            unit, found = "integer", value(amount)
        else:
            continue
        yield (*labels, ("resource", sanitize(resource)), ("unit", unit)), found


def decimal(amount: Any) -> int | float:
    """Return a quantity as a number, as an int if it is whole: "100m" is 0.1."""
    thousandths = milli(amount)
    return thousandths // 1000 if thousandths % 1000 == 0 else thousandths / 1000


def sanitize(name: str) -> str:
    return "".join(c if c.isascii() and (c.isalnum() or c == "_") else "_" for c in name)
