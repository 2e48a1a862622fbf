"""`Printer`: the columns of a resource and the function that fills a row; shared functions for cells.

(Kubernetes: pkg/printers/internalversion. Rows include the wide columns; the client hides them without `-o wide`.)
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.times import human_duration, parse_time

Cells = list[Any]


@dataclass(frozen=True, slots=True)
class Column:
    """A column. `wide`: only for `-o wide`. `description`: text, or "@Type.field" for the description of that field."""

    name: str
    type: str = "string"
    description: str = ""
    wide: bool = False
    format: str = ""


@dataclass(frozen=True, slots=True)
class Printer:
    """`cells(obj, now)` returns a row; `conditions(obj)` returns the conditions of the row (a completed pod)."""

    columns: tuple[Column, ...]
    cells: Callable[[Obj, Instant], Cells]
    conditions: Callable[[Obj], list[Obj]] | None = None


NAME = Column("Name", description="@ObjectMeta.name", format="name")
AGE = Column("Age", description="@ObjectMeta.creationTimestamp")
TEMPLATE = (
    Column("Containers", description="Names of each container in the template.", wide=True),
    Column("Images", description="Images referenced by each container in the template.", wide=True),
)


def name(obj: Obj) -> str:
    found: str = obj["metadata"].get("name", "")
    return found


def since(time: str | None, now: Instant) -> str:
    """Return the time elapsed, like "5m"; "<unknown>" without a time."""
    return human_duration(now - parse_time(time)) if time else "<unknown>"


def age(obj: Obj, now: Instant) -> str:
    return since(obj["metadata"].get("creationTimestamp"), now)


def spec(obj: Obj) -> Obj:
    return obj.get("spec") or {}


def status(obj: Obj) -> Obj:
    return obj.get("status") or {}


def count(obj: Obj, field: str) -> int:
    """Return a counter of the status; 0 if absent."""
    return int(status(obj).get(field) or 0)


def is_terminating(obj: Obj) -> bool:
    return bool(obj["metadata"].get("deletionTimestamp"))


def labels_text(labels: Mapping[str, str] | None) -> str:
    """ "a=b,c=d", "<none>" when empty."""
    return ",".join(f"{key}={labels[key]}" for key in sorted(labels)) if labels else "<none>"


def selector_text(selector: Obj | None) -> str:
    return selectors.text(selector) or "<none>"


def containers(template: Obj | None) -> tuple[str, str]:
    """Return (names, images) of a pod template's containers."""
    found = spec(template or {}).get("containers") or ()
    return ",".join(c.get("name", "") for c in found), ",".join(c.get("image", "") for c in found)


def join_first(parts: Iterable[str], maximum: int, empty: str) -> str:
    """Return the first parts and the number of the others: "a,b,c + 2 more..."."""
    found = list(parts)
    text = ",".join(found[:maximum])
    if len(found) > maximum:
        return f"{text} + {len(found) - maximum} more..."
    return text or empty
