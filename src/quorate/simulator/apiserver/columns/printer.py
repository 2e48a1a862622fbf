"""`Printer`: the columns of a resource, each with the function for its cell; columns and texts that several kinds share.

(Kubernetes: pkg/printers/internalversion. Rows include the wide columns; the client hides them without `-o wide`.)
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.objects import field_at, spec_of, status_of
from quorate.kube.times import human_duration, parse_time


class Row:
    """An object as its cells see it."""

    def __init__(self, obj: Obj, now: Instant) -> None:
        self.obj, self.spec, self.status, self.now = obj, spec_of(obj), status_of(obj), now

    def since(self, time: str | None) -> str:
        """Return the time elapsed, like "5m"; "<unknown>" without a time."""
        return human_duration(self.now - parse_time(time)) if time else "<unknown>"


Cell = Callable[[Row], Any]


class Column(NamedTuple):
    """A column. `wide`: only for `-o wide`. `description`: text, or "@Type.field" for the description of that field."""

    name: str
    description: str
    cell: Cell
    type: str = "string"
    wide: bool = False
    format: str = ""


class Printer:
    """The columns of a table. `conditions(obj)` returns the conditions of a row (a completed pod)."""

    def __init__(self, *columns: Column, conditions: Callable[[Obj], list[Obj]] | None = None) -> None:
        self.columns, self.conditions = columns, conditions

    def cells(self, obj: Obj, now: Instant) -> list[Any]:
        row = Row(obj, now)
        return [column.cell(row) for column in self.columns]


def field(path: str, show: Callable[[Any], Any]) -> Cell:
    """Return the cell that shows the value at a path like "spec.replicas". `show` gets None for an absent one."""
    *parents, name = path.split(".")
    return lambda row: show(field_at(row.obj, *parents).get(name))


def text(path: str, empty: str = "") -> Cell:
    return field(path, lambda value: value or empty)


def optional(path: str, unset: str = "<unset>") -> Cell:
    return field(path, lambda value: unset if value is None else str(value))


def number(path: str) -> Cell:
    return field(path, lambda value: value or 0)


def length(path: str) -> Cell:
    return field(path, lambda items: len(items or ()))


def reference(path: str, first: str, second: str, absent: str = "/") -> Cell:
    """Return the cell that shows two fields of a reference, e.g. as "namespace/name"."""
    return field(path, lambda ref: f"{ref.get(first, '')}/{ref.get(second, '')}" if ref else absent)


def labels_text(labels: Mapping[str, str] | None) -> str:
    """Return "a=b,c=d"; "<none>" without labels."""
    return ",".join(f"{key}={labels[key]}" for key in sorted(labels)) if labels else "<none>"


def selector_text(selector: Obj | None) -> str:
    return selectors.text(selector) or "<none>"


def join_first(parts: Iterable[str], maximum: int, empty: str) -> str:
    """Return the first parts and the number of the others: "a,b,c + 2 more..."."""
    found = list(parts)
    text = ",".join(found[:maximum])
    if len(found) > maximum:
        return f"{text} + {len(found) - maximum} more..."
    return text or empty


def template_columns(path: str = "spec.template", wide: bool = True) -> tuple[Column, Column]:
    """Return the columns for the containers of the pod template at a path."""

    def of_containers(name: str) -> Cell:
        return field(f"{path}.spec.containers", lambda containers: ",".join(c.get(name, "") for c in containers or ()))

    return (
        Column("Containers", "Names of each container in the template.", of_containers("name"), wide=wide),
        Column("Images", "Images referenced by each container in the template.", of_containers("image"), wide=wide),
    )


NAME = Column("Name", "@ObjectMeta.name", text("metadata.name"), format="name")
AGE = Column(
    "Age", "@ObjectMeta.creationTimestamp", lambda row: row.since(row.obj["metadata"].get("creationTimestamp"))
)
