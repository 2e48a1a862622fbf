"""The strategic merge patch that turns one object into another. kubectl and kustomize apply it."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.shape import Shape, shape_of
from quorate.kube.patch.strategic_lists import DIRECTIVE


def strategic_difference(type: Any, old: Obj, new: Obj) -> Obj:
    """Return the patch. `type`: a schema Type or its name. It does not keep the order of lists that are merged."""
    return _difference(shape_of(type), old, new)


def _difference(shape: Shape, old: Obj, new: Obj) -> Obj:
    patch: Obj = {key: None for key in old if key not in new}
    for key, value in new.items():
        before = old.get(key)
        if before == value:
            continue
        inner = shape.field(key)
        if isinstance(before, dict) and isinstance(value, dict) and not inner.replaces:
            patch[key] = _difference(inner, before, value)
        elif isinstance(before, list) and isinstance(value, list) and inner.merges:
            patch[key] = _list_difference(inner, before, value)
        else:
            patch[key] = value
    return patch


def _list_difference(shape: Shape, old: list[Any], new: list[Any]) -> list[Any]:
    key, element = shape.merge_key, shape.element
    by_key = {item[key]: item for item in old if isinstance(item, dict) and key in item}
    kept = {item[key] for item in new if isinstance(item, dict) and key in item}
    # Two items have the same key, or further fields identify an item for kustomize, but not for kubectl.
    if element is None or len(by_key) < len(old) or len(kept) < len(new) or len(shape.keys) > 1:
        return [*new, {DIRECTIVE: "replace"}]
    patch = [{key: k, DIRECTIVE: "delete"} for k in by_key if k not in kept]
    for item in new:
        before = by_key.get(item[key])
        if before != item:
            patch.append({key: item[key], **_difference(element, before, item)} if before is not None else item)
    return patch
