"""Conditions of an object's status. Their lastTransitionTime changes only with their status."""

from collections.abc import Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import time_text


def find_condition(conditions: Sequence[Obj], type: str) -> Obj | None:
    for condition in conditions:
        if condition["type"] == type:
            return condition
    return None


def new_condition(type: str, status: str, now: Instant, old: Obj | None = None, /, **fields: Any) -> Obj:
    """Return a condition with these fields, e.g. `reason` and `message`, in place of the `old` one."""
    same = old is not None and old["status"] == status
    changed_at = (old.get("lastTransitionTime") if old is not None and same else None) or time_text(now)
    return {"type": type, "status": status, "lastTransitionTime": changed_at, **fields}


def set_condition(conditions: Sequence[Obj], type: str, status: str, now: Instant, /, **fields: Any) -> list[Obj]:
    """Return the conditions with a new one in the place of its type, else at the end (meta.SetStatusCondition)."""
    old = find_condition(conditions, type)
    new = new_condition(type, status, now, old, **fields)
    return [*conditions, new] if old is None else [new if condition is old else condition for condition in conditions]


def updated_pod_condition(pod: Obj, type: str, status: str, reason: str, message: str, now: Instant) -> Obj | None:
    """Return a pod's new condition; None if the pod has it already (podutil.UpdatePodCondition)."""
    old = find_condition((pod.get("status") or {}).get("conditions") or (), type)
    new = new_condition(type, status, now, old, reason=reason, message=message)
    if pod["metadata"].get("generation"):
        new["observedGeneration"] = pod["metadata"]["generation"]
    fields = ("status", "reason", "message", "observedGeneration")
    return None if old is not None and all(old.get(field) == new.get(field) for field in fields) else new
