"""Validation of PodDisruptionBudget (policy/validation). The spec is mutable since 1.15."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, not_negative, not_supported
from quorate.simulator.apiserver.validation.selectors import internal_selector, label_selector
from quorate.simulator.apiserver.validation.workloads import at_most_100_percent, int_or_percent

RESOURCE = "poddisruptionbudgets.policy"
POLICIES = ["AlwaysAllow", "IfHealthyBudget"]
_BOUNDS = ("minAvailable", "maxUnavailable")
_STATUS = ("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors: list[FieldError] = []
    if all(spec.get(bound) is not None for bound in _BOUNDS):
        errors.append(invalid("spec", _internal_spec(spec), "minAvailable and maxUnavailable cannot be both set"))
    for bound in _BOUNDS:
        if spec.get(bound) is not None:
            errors += int_or_percent(f"spec.{bound}", spec[bound])
            errors += at_most_100_percent(f"spec.{bound}", spec[bound])
    errors += label_selector("spec.selector", spec.get("selector"))
    policy = spec.get("unhealthyPodEvictionPolicy")
    if policy is not None and policy not in POLICIES:
        errors.append(not_supported("spec.unhealthyPodEvictionPolicy", policy, POLICIES))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return [] if new.get("spec") is old.get("spec") else validate(new)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    status = new.get("status") or {}
    errors: list[FieldError] = []
    for field in _STATUS:
        errors += not_negative(f"status.{field}", status.get(field))
    return errors


def _internal_spec(spec: Obj) -> Obj:
    """Return the spec as Kubernetes prints its internal struct."""
    return {
        "MinAvailable": spec.get("minAvailable"),
        "Selector": internal_selector(spec.get("selector")),
        "MaxUnavailable": spec.get("maxUnavailable"),
        "UnhealthyPodEvictionPolicy": spec.get("unhealthyPodEvictionPolicy"),
    }
