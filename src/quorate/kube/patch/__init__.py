"""Patches: JSON, merge, strategic merge, and server-side apply with its managedFields."""

from collections.abc import Callable
from functools import cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.patch.json_patch import PatchError, apply_merge_patch

__all__ = ["PatchError", "apply_patch", "apply_plain_patch"]


def apply_patch(resource: APIResource, obj: Obj, body: Any, type: str) -> Obj:
    """Apply a "json", "merge" or "strategic" patch to an object. Raises PatchError."""
    if type == "strategic":
        return _strategic()(resource.type, obj, body)
    return apply_plain_patch(obj, body, type)


@cache
def _strategic() -> Callable[[str, Obj, Any], Obj]:
    """Import the strategic merge patch, and with it the schema, at its first use."""
    from quorate.kube.patch.strategic import apply_strategic_patch

    return apply_strategic_patch


def apply_plain_patch(obj: Obj, body: Any, type: str) -> Obj:
    """Apply a "json" or "merge" patch. Enough for objects without lists to merge, such as a Scale."""
    if type == "json":
        from quorate.kube.patch.json_patch import apply_json_patch

        return apply_json_patch(obj, body)
    return apply_merge_patch(obj, body)
