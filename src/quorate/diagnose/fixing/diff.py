"""Show changes as a unified diff of YAML, without the fields that the API server manages."""

from difflib import unified_diff

from quorate.kube import Obj, go_yaml

SERVER_FIELDS = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp", "selfLink")


def diff(old: Obj | None, new: Obj | None) -> str:
    """Return the diff; "" without changes. A deleted object takes one line."""
    if old is None and new is None:
        return ""
    obj = new or old or {}
    label = f"{obj.get('kind')}/{obj['metadata']['name']}"
    if new is None:
        uid = (old or {}).get("metadata", {}).get("uid")
        return f"- {label} (uid {uid})\n"
    lines = unified_diff(_lines(old), _lines(new), f"{label} now", f"{label} then", n=2, lineterm="")
    return "\n".join(lines) + ("\n" if old != new else "")


def _lines(obj: Obj | None) -> list[str]:
    if obj is None:
        return []
    meta = {k: v for k, v in obj["metadata"].items() if k not in SERVER_FIELDS}
    annotations = {k: v for k, v in (meta.get("annotations") or {}).items() if "last-applied-configuration" not in k}
    if annotations:
        meta["annotations"] = annotations
    else:
        meta.pop("annotations", None)
    shown = {**{k: v for k, v in obj.items() if k not in ("metadata", "status")}, "metadata": meta}
    return go_yaml.dump(shown, sort_keys=True, width=1000).splitlines()
