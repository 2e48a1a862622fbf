"""Drops duplicate owner references (apiserver/pkg/endpoints/handlers, dedupOwnerReferences)."""

from quorate.kube import Obj

_WHY = "API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests"


def dedup_owner_references(obj: Obj) -> tuple[Obj, tuple[str, ...]]:
    """Return the object without duplicate references, and a warning if there were any."""
    references = (obj.get("metadata") or {}).get("ownerReferences") or ()
    if len(references) < 2:
        return obj, ()
    kept: list[Obj] = []
    repeated: list[str] = []
    for reference in references:
        if reference in kept:
            repeated.append(reference.get("uid", ""))
        else:
            kept.append(reference)
    if not repeated:
        return obj, ()
    warning = f".metadata.ownerReferences contains duplicate entries; {_WHY}"
    warning = f"{warning}; duplicate UID(s) observed: {', '.join(repeated)}"
    return {**obj, "metadata": {**obj["metadata"], "ownerReferences": kept}}, (warning,)
