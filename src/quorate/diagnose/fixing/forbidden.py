"""Actions that no remedy may execute. Every step is checked before it is sent."""

from typing import Any

from quorate.model.fix import Action, Create, Delete, Patch

CLAIMS = "persistentvolumeclaims"
VOLUMES = "persistentvolumes"
CLAIM_REMEDY = "remove-claim"
"""The only remedy that may delete a claim. The user has to name it and to give --yes."""


def forbidden_reason(remedy: str, action: Action) -> str | None:
    """Return why the action is never done automatically; None if it is allowed."""
    match action:
        case Patch(ref, body, "merge"):
            if "finalizers" in (body.get("metadata") or {}):
                return f"the finalizers of {ref.label} guard what would be lost without them"
        case Patch(ref, body, "json"):
            if any(_touches_finalizers(op) for op in body):
                return f"the finalizers of {ref.label} guard what would be lost without them"
        case Delete(ref):
            if ref.resource == VOLUMES:
                return f"{ref.label} may be the only copy of its data"
            if ref.resource == CLAIMS and remedy != CLAIM_REMEDY:
                return f"{ref.label} may be the only copy of its data: only {CLAIM_REMEDY} removes a claim, and only with --yes"
            if ref.resource not in (CLAIMS, "pods") and not action.orphan:
                return f"deleting {ref.label} would delete its pods with it"
        case Create(ref, obj):
            if (obj.get("metadata") or {}).get("ownerReferences"):
                return f"{ref.label} belongs to a controller that creates it"
        case _:
            pass
    return None


def _touches_finalizers(op: dict[str, Any]) -> bool:
    path = str(op.get("path") or "")
    return path.startswith("/metadata/finalizers") or path in ("", "/metadata")
