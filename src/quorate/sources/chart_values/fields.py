"""The fields in which two versions of an object differ, at the level at which charts have values for them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from quorate.kube import Obj
from quorate.model.fix import Edit, item_name

BUDGET = "PodDisruptionBudget"
GROUPS = frozenset(
    {(), ("spec",), ("spec", "template"), ("spec", "template", "spec"), ("spec", "template", "metadata")}
)
"""The paths whose keys are fields of their own, as are those of containers."""


@dataclass(frozen=True, slots=True)
class Field:
    """A field of an object. A new object is one field, and so is the spec of a PodDisruptionBudget.

    path   without positions in lists: ("spec", "template", "spec", "containers", "readinessProbe")
    """

    kind: str
    object_name: str
    path: tuple[str, ...]
    container: str = ""
    old: Any = field(default=None, compare=False)
    new: Any = field(default=None, compare=False)

    @property
    def owner(self) -> tuple[str, str]:
        return self.kind, self.object_name

    @property
    def name(self) -> str:
        """Its name in keys.yaml."""
        return "budget" if self.kind == BUDGET else self.path[-1] if self.path else self.kind


def changed_fields(edits: Iterable[Edit]) -> list[Field]:
    """Return the fields that these edits change. A volume that a PVC replaces is skipped: one value controls both."""
    return [f for change in edits for f in differences(change.old, change.new) if f.name != "volumes"]


def differences(old: Obj | None, new: Obj) -> Iterator[Field]:
    kind, name = new["kind"], item_name(new)
    if kind == BUDGET and (old or {}).get("spec") != new.get("spec"):
        yield Field(kind, name, ("spec",), "", (old or {}).get("spec"), new.get("spec"))
    elif old is None:
        yield Field(kind, name, (), "", None, new)
    else:
        yield from (Field(kind, name, *rest) for rest in _differences((), "", old, new))


def _differences(path: tuple[str, ...], container: str, old: Obj, new: Obj) -> Iterator[tuple[Any, str, Any, Any]]:
    for key in (key for key in new | old if old.get(key) != new.get(key)):
        inner, before, after = (*path, key), old.get(key), new.get(key)
        if inner in GROUPS and isinstance(before, dict) and isinstance(after, dict):
            yield from _differences(inner, "", before, after)
        elif key == "containers" and _names(before) == _names(after) != []:
            for pair in zip(before or (), after or (), strict=True):
                yield from _differences(inner, item_name(pair[0]), *pair)
        else:
            yield inner, container, before, after


def _names(items: Any) -> list[str]:
    return [name for name in map(item_name, items) if name] if isinstance(items, list) else []
