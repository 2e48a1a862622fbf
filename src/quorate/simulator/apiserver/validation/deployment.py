"""Validation of Deployment (apps/validation, ValidateDeploymentSpec)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid, not_negative, required
from quorate.simulator.apiserver.validation.workloads import (
    at_most_100_percent,
    has_plausible_counts,
    int_or_percent,
    is_zero,
    not_decremented,
    not_greater,
    not_negative_counts,
    running_template,
    selector,
    unchanged_selector,
    unsupported_strategy,
)

RESOURCE = "deployments.apps"
_STATUS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas")


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = not_negative("spec.replicas", spec.get("replicas"))
    errors += selector(spec, "deployment")
    errors += running_template(spec, "ReplicaSet", "invalid label selector")
    errors += _strategy(spec.get("strategy") or {})
    errors += not_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    errors += not_negative("spec.revisionHistoryLimit", spec.get("revisionHistoryLimit"))
    deadline = spec.get("progressDeadlineSeconds")
    if deadline is not None:
        errors += not_negative("spec.progressDeadlineSeconds", deadline)
        if deadline <= spec.get("minReadySeconds", 0):
            errors.append(invalid("spec.progressDeadlineSeconds", deadline, "must be greater than minReadySeconds"))
    return errors


def _strategy(strategy: Obj) -> list[FieldError]:
    kind, rolling, field = strategy.get("type", ""), strategy.get("rollingUpdate"), "spec.strategy.rollingUpdate"
    if kind == "Recreate":
        detail = "may not be specified when strategy `type` is 'Recreate'"
        return [] if rolling is None else [forbidden(field, detail)]
    if kind != "RollingUpdate":
        return unsupported_strategy("spec.strategy", strategy, ["Recreate", "RollingUpdate"])
    if rolling is None:
        return [required(field, "this should be defaulted and never be nil")]
    down, up = rolling.get("maxUnavailable", 0), rolling.get("maxSurge", 0)
    errors = int_or_percent(f"{field}.maxUnavailable", down) + int_or_percent(f"{field}.maxSurge", up)
    if is_zero(down) and is_zero(up):
        errors.append(invalid(f"{field}.maxUnavailable", down, "may not be 0 when `maxSurge` is 0"))
    return errors + at_most_100_percent(f"{field}.maxUnavailable", down)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    if new["spec"] is old["spec"]:
        return []
    return validate(new) + unchanged_selector(new["spec"], old["spec"])


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    status = new.get("status") or {}
    if has_plausible_counts(status):
        return not_decremented(new, old)
    errors = not_negative_counts(status, "observedGeneration", *_STATUS, "unavailableReplicas", "collisionCount")
    errors += not_greater(status, "replicas", "status.replicas", *_STATUS[1:])
    errors += not_greater(status, "readyReplicas", "readyReplicas", "availableReplicas")
    return errors + not_decremented(new, old)
