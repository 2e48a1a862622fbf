"""A Job's conditions, oldest first (Kubernetes: ensureJobConditionStatus)."""

from collections.abc import Sequence

from quorate.kube import Obj, conditions
from quorate.kube.clock import Instant
from quorate.kube.times import time_text

TARGET, MET = "FailureTarget", "SuccessCriteriaMet"
FAILED, COMPLETE, SUSPENDED = "Failed", "Complete", "Suspended"


def new_condition(type: str, status: str, reason: str, message: str, now: Instant) -> Obj:
    texts = {field: text for field, text in (("reason", reason), ("message", message)) if text}
    return conditions.new_condition(type, status, now, lastProbeTime=time_text(now), **texts)


def find_true_condition(conditions: Sequence[Obj], type: str) -> Obj | None:
    """Return the condition of this type if its status is True."""
    return next((c for c in conditions if c["type"] == type and c["status"] == "True"), None)


def ensure_condition(conditions: list[Obj], new: Obj) -> list[Obj]:
    """Add or replace a condition. Return the same list if it is unchanged, or if a False condition does not exist yet."""
    for i, old in enumerate(conditions):
        if old["type"] == new["type"]:
            fields = ("status", "reason", "message")
            if all((old.get(field) or "") == (new.get(field) or "") for field in fields):
                return conditions
            return [*conditions[:i], new, *conditions[i + 1 :]]
    return conditions if new["status"] == "False" else [*conditions, new]
