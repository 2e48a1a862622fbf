"""The fields that a fix changes, by the names that keys.yaml uses."""

from collections.abc import Collection, Iterator
from typing import Any

from quorate.kube import Obj
from quorate.model.fix import Edit, Fix

Field = tuple[str, str]
"""(name, the container to which it belongs or "")."""
WHOLE = {"PodDisruptionBudget": "budget"}
"""Kinds that charts describe with one group of values."""


def changed_fields(fix: Fix) -> dict[Field, Any]:
    """Return each field with its new value, in which None stands for a key that must go: values are merged into others."""
    return {field: _overriding(old, new) for change in fix.edits for field, old, new in _fields(change)}


def _fields(change: Edit) -> Iterator[tuple[Field, Any, Any]]:
    """Yield (field, old value, new value)."""
    kind, (old, new) = change.ref.kind, ((obj or {}).get("spec") or {} for obj in (change.old, change.new))
    if kind in WHOLE or not new:
        yield (WHOLE.get(kind, kind), ""), old, new
        return
    old_pod, new_pod = ((spec.get("template") or {}).get("spec") or {} for spec in (old, new))
    for before, after in zip(old_pod.get("containers") or (), new_pod.get("containers") or (), strict=True):
        yield from _differences(before, after, after["name"])
    yield from _differences(old, new, without=("template",))
    # Volumes are replaced by claims: one value says both.
    yield from _differences(old_pod, new_pod, without=("containers", "volumes"))


def _differences(
    old: Obj, new: Obj, container: str = "", without: Collection[str] = ()
) -> Iterator[tuple[Field, Any, Any]]:
    changed = (key for key in old | new if key not in without and old.get(key) != new.get(key))
    return (((key, container), old.get(key), new.get(key)) for key in changed)


def _overriding(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict | None):
        return new
    new = new or {}
    removed = {key: None for key, value in old.items() if value is not None and key not in new}
    return {**removed, **{key: _overriding(old.get(key), value) for key, value in new.items()}}
