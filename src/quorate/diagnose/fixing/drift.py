"""Detect changes of an object since its diagnosis. A fix must not act on another state than the diagnosed one."""

from quorate.kube import Obj

CONTROLLER_FIELDS = {"Node": ("taints", "podCIDR", "podCIDRs", "providerID"), "PersistentVolumeClaim": ("volumeName",)}
"""Fields of a spec that controllers set."""


def find_drift(old: Obj, new: Obj | None) -> str | None:
    """Describe how the object has changed since the diagnosis; None if it has not. Status, labels and annotations are ignored."""
    label = f"{old['kind']}/{old['metadata']['name']}"
    if new is None:
        return f"{label} is gone since it was diagnosed"
    meta, old_meta = new["metadata"], old["metadata"]
    if meta.get("uid") != old_meta.get("uid"):
        return f"{label} is another object than the one that was diagnosed: it was deleted and re-created"
    if meta.get("deletionTimestamp") and not old_meta.get("deletionTimestamp"):
        return f"{label} is being deleted since it was diagnosed"
    if (meta.get("ownerReferences") or []) != (old_meta.get("ownerReferences") or []):
        return f"{label} has other owners than when it was diagnosed"
    ignored = CONTROLLER_FIELDS.get(old["kind"], ())
    old_spec, new_spec = ({k: v for k, v in (o.get("spec") or {}).items() if k not in ignored} for o in (old, new))
    if old_spec != new_spec:
        parts = ", ".join(sorted(k for k in old_spec.keys() | new_spec.keys() if old_spec.get(k) != new_spec.get(k)))
        return f"{label} has changed since it was diagnosed (spec: {parts}): run the command again"
    return None
