"""Shared validation of workloads: selector, pod template, counters of the status."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    forbidden,
    invalid,
    not_negative,
    not_supported,
    percent_errors,
    required,
)
from quorate.simulator.apiserver.validation.pod import semantic_equal
from quorate.simulator.apiserver.validation.pod_spec import pod_template
from quorate.simulator.apiserver.validation.selectors import (
    compiles,
    internal_labels,
    internal_selector,
    label_selector,
)

NO_MATCH = "`selector` does not match template `labels`"


def selector(spec: Obj, empty: str) -> list[FieldError]:
    """Validate a selector that must not be empty. `empty`: the kind in Kubernetes' error for an empty one."""
    selector = spec.get("selector")
    if selector is None:
        return [required("spec.selector")]
    errors = label_selector("spec.selector", selector)
    if not selector.get("matchLabels") and not selector.get("matchExpressions"):
        errors.append(invalid("spec.selector", internal_selector(selector), f"empty selector is invalid for {empty}"))
    return errors


def labels_match(spec: Obj) -> list[FieldError]:
    """Validate that the selector matches the template's labels; an absent selector matches nothing."""
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
    if matches(spec.get("selector"), labels):
        return []
    return [invalid("spec.template.metadata.labels", internal_labels(labels), NO_MATCH)]


def running_template(spec: Obj, kind: str, detail: str = "") -> list[FieldError]:
    """Validate selector and template. `detail`: the text of the error for an invalid selector."""
    if not compiles(spec.get("selector")):
        return [invalid("spec.selector", internal_selector(spec.get("selector")), detail)]
    return labels_match(spec) + pod_template("spec.template", spec.get("template") or {}) + restart_always(spec, kind)


def restart_always(spec: Obj, kind: str) -> list[FieldError]:
    """Validate a template whose pods are replaced: restartPolicy Always, no activeDeadlineSeconds."""
    pods = (spec.get("template") or {}).get("spec") or {}
    errors: list[FieldError] = []
    if pods.get("restartPolicy") != "Always":
        field = "spec.template.spec.restartPolicy"
        errors.append(not_supported(field, pods.get("restartPolicy", ""), ["Always"]))
    if pods.get("activeDeadlineSeconds") is not None:
        detail = f"activeDeadlineSeconds in {kind} is not Supported"
        errors.append(forbidden("spec.template.spec.activeDeadlineSeconds", detail))
    return errors


def not_negative_counts(status: Obj, *names: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for name in names:
        if (status.get(name) or 0) < 0:
            errors += not_negative(f"status.{name}", status[name])
    return errors


def has_plausible_counts(status: Obj) -> bool:
    """Whether no counter is negative or above `replicas`, and no more pods are available than ready: the usual case."""
    replicas = status.get("replicas", 0)
    for name, count in status.items():
        if type(count) is int and not 0 <= count <= replicas and (count < 0 or name != "observedGeneration"):
            return False
    return bool(status.get("availableReplicas", 0) <= status.get("readyReplicas", 0))


def not_greater(status: Obj, bound: str, shown_bound: str, *names: str) -> list[FieldError]:
    """Validate that counters of the status do not exceed the counter `bound`."""
    maximum = status.get(bound, 0)
    return [
        invalid(f"status.{name}", status.get(name, 0), f"cannot be greater than {shown_bound}")
        for name in names
        if status.get(name, 0) > maximum
    ]


def not_decremented(new: Obj, old: Obj) -> list[FieldError]:
    """Validate that collisionCount does not decrease: names are made from it."""
    count, old_count = (new.get("status") or {}).get("collisionCount"), (old.get("status") or {}).get("collisionCount")
    if old_count is None or (count is not None and count >= old_count):
        return []
    return [invalid("status.collisionCount", count or 0, "cannot be decremented")]


def unsupported_strategy(field: str, strategy: Obj, supported: list[str]) -> list[FieldError]:
    rolling = strategy.get("rollingUpdate")
    shown_rolling = rolling and {
        "MaxUnavailable": rolling.get("maxUnavailable", 0),
        "MaxSurge": rolling.get("maxSurge", 0),
    }
    return [not_supported(field, {"Type": strategy.get("type", ""), "RollingUpdate": shown_rolling}, supported)]


def unchanged_selector(spec: Obj, old_spec: Obj) -> list[FieldError]:
    selector = spec.get("selector")
    return unchanged("spec.selector", selector, old_spec.get("selector"), internal_selector(selector))


def unchanged(field: str, new: Any, old: Any, shown_value: Any) -> list[FieldError]:
    return [] if semantic_equal(new, old) else [invalid(field, shown_value, "field is immutable")]


# Validation of IntOrString percentages (apps/validation, ValidatePositiveIntOrPercent and IsNotMoreThan100Percent).


def int_or_percent(field: str, value: int | str) -> list[FieldError]:
    if isinstance(value, int):
        return not_negative(field, value)
    return each_invalid(field, value, percent_errors(value))


def at_most_100_percent(field: str, value: int | str) -> list[FieldError]:
    """Return an error for a percentage above 100."""
    if isinstance(value, str) and not percent_errors(value) and int(value[:-1]) > 100:
        return [invalid(field, value, "must not be greater than 100%")]
    return []


def is_zero(value: int | str) -> bool:
    """Whether the number or percentage is 0; invalid text counts as 0."""
    if isinstance(value, int):
        return value == 0
    return bool(percent_errors(value)) or int(value[:-1]) == 0
