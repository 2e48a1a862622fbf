"""Validation of DaemonSet (apps/validation, ValidateDaemonSetSpec)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, not_negative, required
from quorate.simulator.apiserver.validation.pod_spec import pod_template
from quorate.simulator.apiserver.validation.selectors import compiles, internal_selector, label_selector
from quorate.simulator.apiserver.validation.workloads import (
    at_most_100_percent,
    int_or_percent,
    is_zero,
    labels_match,
    not_decremented,
    not_negative_counts,
    restart_always,
    unchanged_selector,
    unsupported_strategy,
)

RESOURCE = "daemonsets.apps"
_STATUS = (
    "currentNumberScheduled",
    "numberMisscheduled",
    "desiredNumberScheduled",
    "numberReady",
    "observedGeneration",
    "updatedNumberScheduled",
    "numberAvailable",
    "numberUnavailable",
    "collisionCount",
)


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    selector = spec.get("selector")
    errors = label_selector("spec.selector", selector)
    if compiles(selector):
        errors += labels_match(spec)
    if selector is not None and not selector.get("matchLabels") and not selector.get("matchExpressions"):
        errors.append(invalid("spec.selector", internal_selector(selector), "empty selector is invalid for daemonset"))
    errors += pod_template("spec.template", spec.get("template") or {})
    errors += restart_always(spec, "DaemonSet")
    errors += not_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    errors += _strategy(spec.get("updateStrategy") or {})
    return errors + not_negative("spec.revisionHistoryLimit", spec.get("revisionHistoryLimit"))


def _strategy(strategy: Obj) -> list[FieldError]:
    kind, rolling, field = strategy.get("type", ""), strategy.get("rollingUpdate"), "spec.updateStrategy.rollingUpdate"
    if kind == "OnDelete":
        return []
    if kind != "RollingUpdate":
        return unsupported_strategy("spec.updateStrategy", strategy, ["RollingUpdate", "OnDelete"])
    if rolling is None:
        return [required(field)]
    down, up = rolling.get("maxUnavailable", 0), rolling.get("maxSurge", 0)
    both = ((f"{field}.maxUnavailable", down), (f"{field}.maxSurge", up))
    errors = [
        error for rule in (int_or_percent, at_most_100_percent) for at, value in both for error in rule(at, value)
    ]
    if not is_zero(down) and not is_zero(up):
        errors.append(invalid(f"{field}.maxSurge", up, "may not be set when maxUnavailable is non-zero"))
    elif is_zero(down) and is_zero(up):
        errors.append(required(f"{field}.maxUnavailable", "cannot be 0 when maxSurge is 0"))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    if new["spec"] is old["spec"]:
        return []
    return unchanged_selector(new["spec"], old["spec"]) + validate(new)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return not_negative_counts(new.get("status") or {}, *_STATUS) + not_decremented(new, old)
