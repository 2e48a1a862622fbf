"""JSON merge patch (RFC 7386) as Kubernetes applies it."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.errors import bad_request
from quorate.kube.patch.golang import json_kind


def apply_merge_patch(obj: Obj, patch: Any) -> Obj:
    """Merge the patch into the object: maps key by key, null removes a key, anything else replaces it.

    Returns `obj` itself if nothing changes, and shares unchanged parts. Raises PatchError if the patch is not an object.
    """
    if patch is None:
        return obj
    if not isinstance(patch, dict):
        kind = json_kind(patch)
        raise bad_request(
            f"error decoding patch: json: cannot unmarshal {kind} into Go value of type map[string]interface {{}}"
        )
    return _merged(obj, patch)


def _merged(old: Obj, patch: Obj) -> Obj:
    new = old
    for key, value in patch.items():
        if value is None:
            if key not in old:
                continue
        else:
            old_value = old.get(key)
            if isinstance(value, str):
                if value == old_value:
                    continue
            elif isinstance(value, dict) and isinstance(old_value, dict):
                value = _merged(old_value, value)
                if value is old_value:
                    continue
            elif same(old_value, value):
                continue
            else:
                value = without_nulls(value)
        if new is old:
            new = old.copy()
        if value is None:
            del new[key]
        else:
            new[key] = value
    return new


def same(a: Any, b: Any) -> bool:
    """Whether two values are equal as JSON. In Python, 1, 1.0 and True are equal too."""
    if a is b:
        return True
    if type(a) is not type(b) or a != b:
        return False
    if isinstance(a, dict):
        return all(same(v, b[k]) for k, v in a.items())
    return all(map(same, a, b)) if isinstance(a, list) else True


def without_nulls(value: Any) -> Any:
    """Remove nulls from all maps in a new value, as evanphx/json-patch does, also from maps in lists."""
    if isinstance(value, dict):
        return {k: v if isinstance(v, str) else without_nulls(v) for k, v in value.items() if v is not None}
    if isinstance(value, list):
        return [v if isinstance(v, str) else without_nulls(v) for v in value]
    return value
