"""The fields that a fix changes, by the names that keys.yaml uses."""

from collections.abc import Iterator
from typing import Any

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.rehearse.fixes import Fix, ManifestChange

Field = tuple[str, str]
"""(name, the container to which it belongs or "")."""
WHOLE = {"PodDisruptionBudget": "budget"}
"""Kinds that charts describe with one group of values."""


def changed_fields(fix: Fix, manifests: tuple[Manifest, ...]) -> dict[Field, Any]:
    """Return each field with its new value, in which None stands for a key that must go: values are merged into others."""
    return {
        field: _overriding(old, new)
        for change in fix.changes
        for field, old, new in _fields(change, _old(change, manifests))
    }


def _old(change: ManifestChange, manifests: tuple[Manifest, ...]) -> Obj:
    if change.position is None or change.position >= len(manifests):
        return {}
    return manifests[change.position].obj.get("spec") or {}


def _fields(change: ManifestChange, old: Obj) -> Iterator[tuple[Field, Any, Any]]:
    """Yield (field, old value, new value)."""
    kind: str = change.new["kind"]
    new = change.snippet.get("spec") or {}
    if kind in WHOLE or not new:
        yield (WHOLE.get(kind, kind), ""), old, new
        return
    pod_spec, old_pod_spec = ((spec.get("template") or {}).get("spec") or {} for spec in (new, old))
    old_containers = {c["name"]: c for c in old_pod_spec.get("containers") or ()}
    for container in pod_spec.get("containers") or ():
        name = container["name"]
        yield from (((k, name), old_containers[name].get(k), v) for k, v in container.items() if k != "name")
    yield from (((k, ""), old.get(k), v) for k, v in new.items() if k != "template")
    # Volumes are replaced by claims: one value says both.
    yield from (((k, ""), old_pod_spec.get(k), v) for k, v in pod_spec.items() if k not in ("containers", "volumes"))


def _overriding(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict | None):
        return new
    new = new or {}
    removed = {key: None for key, value in old.items() if value is not None and key not in new}
    return {**removed, **{key: _overriding(old.get(key), value) for key, value in new.items()}}
