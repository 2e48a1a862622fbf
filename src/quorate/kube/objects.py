"""Read the fields that all API objects have. A field that is missing or null reads as empty.

What is returned belongs to the object: do not change it.
"""

from quorate.kube import Obj


def name_of(obj: Obj) -> str:
    name: str = obj["metadata"]["name"]
    return name


def namespace_of(obj: Obj) -> str:
    """Return the namespace; "" for an object that has none."""
    return obj["metadata"].get("namespace") or ""


def uid_of(obj: Obj) -> str:
    uid: str = obj["metadata"]["uid"]
    return uid


def metadata_of(obj: Obj) -> Obj:
    """Return the metadata, which a template may lack."""
    return obj.get("metadata") or {}


def labels_of(obj: Obj) -> dict[str, str]:
    """Return the labels of an object or of a template."""
    return (obj.get("metadata") or {}).get("labels") or {}


def annotations_of(obj: Obj) -> dict[str, str]:
    """Return the annotations of an object or of a template."""
    return (obj.get("metadata") or {}).get("annotations") or {}


def finalizers_of(obj: Obj) -> list[str]:
    return obj["metadata"].get("finalizers") or []


def owners_of(obj: Obj) -> list[Obj]:
    """Return the owner references."""
    return obj["metadata"].get("ownerReferences") or []


def is_terminating(obj: Obj) -> bool:
    """Return whether the object has been deleted, and waits for its finalizers or its grace period."""
    return bool(obj["metadata"].get("deletionTimestamp"))


def spec_of(obj: Obj) -> Obj:
    return obj.get("spec") or {}


def status_of(obj: Obj) -> Obj:
    return obj.get("status") or {}


def conditions_of(obj: Obj) -> list[Obj]:
    return status_of(obj).get("conditions") or []


def condition_of(obj: Obj, type: str) -> Obj | None:
    """Return the condition of this type in the object's status."""
    for condition in conditions_of(obj):
        if condition.get("type") == type:
            return condition
    return None


def has_condition(obj: Obj, type: str, status: str = "True") -> bool:
    condition = condition_of(obj, type)
    return condition is not None and condition.get("status") == status


def field_at(obj: Obj | None, *path: str) -> Obj:
    """Return the mapping at a path, e.g. `field_at(pod, "spec", "affinity")`; {} if a part of the path is missing."""
    for key in path:
        obj = obj.get(key) if obj else None
    return obj or {}
