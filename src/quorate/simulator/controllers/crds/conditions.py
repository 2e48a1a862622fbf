"""Conditions of CustomResourceDefinitions (Kubernetes: apiextensions-apiserver's apihelpers)."""

from quorate.kube import Obj, conditions
from quorate.kube.clock import Instant
from quorate.kube.pod import condition


def is_condition_true(definition: Obj, type: str) -> bool:
    current = condition(definition, type)
    return current is not None and current["status"] == "True"


def set_condition(status: Obj, type: str, value: str, reason: str, message: str, now: Instant) -> Obj:
    """Return the status with this condition."""
    old = status.get("conditions") or ()
    return {**status, "conditions": conditions.set_condition(old, type, value, now, reason=reason, message=message)}
