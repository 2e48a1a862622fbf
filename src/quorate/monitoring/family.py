"""Metric families as functions of one object, and the values of fields as their samples have them."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.quantity import milli, value
from quorate.kube.times import parse_time

Labels = tuple[tuple[str, str], ...]
Sample = tuple[Labels, int | float]


@dataclass(frozen=True, slots=True)
class Family:
    """A metric family. `samples` returns the samples for one object. It is a counter if its name ends in _total, else a gauge."""

    name: str
    about: str
    samples: Callable[[Obj], Iterable[Sample]]


@dataclass(frozen=True, slots=True, eq=False)
class ResourceMetrics:
    """The metrics of one resource. `identity` returns the labels with which each sample begins."""

    resource: str
    identity: Callable[[Obj], Labels]
    families: tuple[Family, ...]


def value_at(obj: Any, path: str) -> Any:
    """Return the value at a path like "spec.replicas", or for "." the object itself; None if it is missing."""
    for part in path.split(".") if path != "." else ():
        obj = obj.get(part) if isinstance(obj, dict) else None
    return obj


def text(obj: Any, path: str) -> str:
    found = value_at(obj, path)
    if isinstance(found, bool):
        return str(found).lower()
    return "" if found is None else ",".join(map(str, found)) if isinstance(found, list) else str(found)


def seconds(stamp: str) -> int:
    return parse_time(stamp) // SECOND


def in_states(labels: Labels, label: str, found: str, states: Iterable[str]) -> list[Sample]:
    """Return a sample for each state, with it as a further label: 1 for the one that was found, in any case, else 0."""
    return [((*labels, (label, state)), int(state.lower() == found.lower())) for state in states]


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
