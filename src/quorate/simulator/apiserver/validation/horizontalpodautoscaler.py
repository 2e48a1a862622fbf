"""Validation of HorizontalPodAutoscaler (autoscaling/validation, validateHorizontalPodAutoscalerSpec)."""

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.kube.quantity import canonical, parse
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    path_segment_errors,
    required,
)
from quorate.simulator.apiserver.validation.quantities import quantity_not_negative
from quorate.simulator.apiserver.validation.resources import container_resource_name
from quorate.simulator.apiserver.validation.workloads import not_negative_counts

RESOURCE = "horizontalpodautoscalers.autoscaling"
METRICS = ["ContainerResource", "External", "Object", "Pods", "Resource"]
_SOURCES = {
    "ContainerResource": "containerResource",
    "External": "external",
    "Object": "object",
    "Pods": "pods",
    "Resource": "resource",
}
_ORDER = ("object", "external", "pods", "resource", "containerResource")
"""The order in which Kubernetes checks the sources; of several it validates only the first."""
_MAX_WINDOW_SECONDS = 3600
_MAX_PERIOD_SECONDS = 1800


def validate(obj: Obj, old: Obj | None = None) -> list[FieldError]:
    """Validate a new object, or an update of `old`."""
    spec, old_spec = obj.get("spec") or {}, (old or {}).get("spec") or {}
    errors: list[FieldError] = []
    minimum, maximum = spec.get("minReplicas"), spec.get("maxReplicas", 0)
    lowest = 0 if old_spec.get("minReplicas") == 0 else 1
    if minimum is not None and minimum < lowest:
        errors.append(invalid("spec.minReplicas", minimum, f"must be greater than or equal to {lowest}"))
    if maximum == 0:
        errors.append(required("spec.maxReplicas", "must be set and greater than 0"))
    elif maximum < 0:
        errors.append(invalid("spec.maxReplicas", maximum, "must be greater than or equal to 1"))
    if minimum is not None and maximum < minimum:
        errors.append(invalid("spec.maxReplicas", maximum, "must be greater than or equal to `minReplicas`"))
    errors += _target(spec.get("scaleTargetRef") or {}, old_spec.get("scaleTargetRef"))
    metrics = spec.get("metrics") or ()
    for i, metric in enumerate(metrics):
        errors += _metric(f"spec.metrics[{i}]", metric)
    if minimum == 0 and not any(metric.get("type") in ("Object", "External") for metric in metrics):
        detail = "must specify at least one Object or External metric to support scaling to zero replicas"
        errors.append(forbidden("spec.metrics", detail))
    behavior = spec.get("behavior") or {}
    for field in ("scaleUp", "scaleDown"):
        if behavior.get(field) is not None:
            errors += _rules(f"spec.behavior.{field}", behavior[field])
    return errors


def _reference(path: str, ref: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    for field in ("kind", "name"):
        value = ref.get(field)
        at = f"{path}.{field}"
        errors += each_invalid(at, value, path_segment_errors(value)) if value else [required(at)]
    version = ref.get("apiVersion", "")
    if version.count("/") > 1:
        errors.append(invalid(f"{path}.apiVersion", version, f"unexpected GroupVersion string: {version}"))
    return errors


def _target(ref: Obj, old: Obj | None) -> list[FieldError]:
    """Validate the target. Only a ReplicationController has no API group; an old target stays as it is."""
    at, version = "spec.scaleTargetRef", ref.get("apiVersion", "")
    if old is not None and (old.get("apiVersion", ""), old.get("kind")) == (version, ref.get("kind")):
        return _reference(at, {**ref, "apiVersion": ""})
    errors = _reference(at, ref)
    if "/" not in version and ref.get("kind") != "ReplicationController":
        errors.append(invalid(f"{at}.apiVersion", version, "apiVersion must specify API group"))
    return errors


def _metric(field: str, metric: Obj) -> list[FieldError]:
    kind = metric.get("type", "")
    errors: list[FieldError] = []
    if not kind:
        errors.append(required(f"{field}.type", "must specify a metric source type"))
    if kind not in METRICS:
        # Kubernetes checks the type twice: before and after the sources.
        errors.append(not_supported(f"{field}.type", kind, METRICS))
    sources = [name for name in _ORDER if metric.get(name) is not None]
    if sources:
        errors += _source(f"{field}.{sources[0]}", sources[0], metric[sources[0]])
    expected = _SOURCES.get(kind, "")
    if not expected:
        errors.append(not_supported(f"{field}.type", kind, METRICS))
    elif expected not in sources:
        errors.append(required(f"{field}.{expected}", "must populate information for the given metric source"))
    if len(sources) != 1:
        detail = "must populate the given metric source only"
        errors += [forbidden(f"{field}.{name}", detail) for name in sources if name != expected]
    return errors


def _source(at: str, name: str, source: Obj) -> list[FieldError]:
    target = source.get("target") or {}
    errors: list[FieldError] = []
    if name == "object":
        errors += _reference(f"{at}.describedObject", source.get("describedObject") or {})
    if name in ("resource", "containerResource"):
        if not source.get("name"):
            errors.append(required(f"{at}.name", "must specify a resource name"))
        elif name == "containerResource":
            errors += container_resource_name(f"{at}.name", source["name"])
        if name == "containerResource":
            container = source.get("container", "")
            if not container:
                errors.append(required(f"{at}.container", "must specify a container"))
            else:
                errors += each_invalid(f"{at}.container", container, dns1123_label_errors(container))
    else:
        metric_name = (source.get("metric") or {}).get("name", "")
        if not metric_name:
            errors.append(required(f"{at}.metric.name", "must specify a metric name"))
        else:
            errors += each_invalid(f"{at}.metric.name", metric_name, path_segment_errors(metric_name))
    return errors + _metric_target(f"{at}.target", target) + _target_type(f"{at}.target", name, target)


def _target_type(field: str, source: str, target: Obj) -> list[FieldError]:
    """Validate which fields of a target the source requires and excludes."""
    value, average, utilization = (
        target.get(name) is not None for name in ("value", "averageValue", "averageUtilization")
    )
    if source in ("resource", "containerResource"):
        if not utilization and not average:
            detail = "must set either a target raw value or a target utilization"
            return [required(f"{field}.averageUtilization", detail)]
        if utilization and average:
            return [forbidden(f"{field}.averageValue", "may not set both a target raw value and a target utilization")]
    elif source == "pods":
        if not average:
            return [required(f"{field}.averageValue", "must specify a positive target averageValue")]
    elif not value and not average:
        detail = "value or averageValue" if source == "object" else "value for metric or a per-pod target"
        return [required(f"{field}.averageValue", f"must set either a target {detail}")]
    elif value and average and source == "external":
        return [forbidden(f"{field}.value", "may not set both a target value for metric and a per-pod target")]
    return []


def _metric_target(field: str, target: Obj) -> list[FieldError]:
    kind = target.get("type", "")
    errors: list[FieldError] = []
    if not kind:
        errors.append(required(f"{field}.type", "must specify a metric target type"))
    if kind not in ("Utilization", "Value", "AverageValue"):
        detail = "must be either Utilization, Value, or AverageValue"
        errors.append(invalid(f"{field}.type", kind, detail))
    for name in ("value", "averageValue"):
        amount = target.get(name)
        if amount is not None and parse(amount) <= 0:
            errors.append(invalid(f"{field}.{name}", canonical(amount), "must be positive"))
    utilization = target.get("averageUtilization")
    if utilization is not None and utilization < 1:
        errors.append(invalid(f"{field}.averageUtilization", utilization, "must be greater than 0"))
    return errors


def _rules(field: str, rules: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    window = rules.get("stabilizationWindowSeconds")
    if window is not None and window < 0:
        errors.append(invalid(f"{field}.stabilizationWindowSeconds", window, "must be greater than or equal to zero"))
    if window is not None and window > _MAX_WINDOW_SECONDS:
        detail = f"must be less than or equal to {_MAX_WINDOW_SECONDS}"
        errors.append(invalid(f"{field}.stabilizationWindowSeconds", window, detail))
    select = rules.get("selectPolicy")
    choices = ["Disabled", "Max", "Min"]
    if select is not None and select not in choices:
        errors.append(not_supported(f"{field}.selectPolicy", select, choices))
    policies = rules.get("policies") or ()
    if not policies:
        errors.append(required(f"{field}.policies", "must specify at least one Policy"))
    for i, policy in enumerate(policies):
        at, value, period = f"{field}.policies[{i}]", policy.get("value", 0), policy.get("periodSeconds", 0)
        if policy.get("type") not in ("Percent", "Pods"):
            errors.append(not_supported(f"{at}.type", policy.get("type", ""), ["Percent", "Pods"]))
        for name, number in (("value", value), ("periodSeconds", period)):
            if number <= 0:
                errors.append(invalid(f"{at}.{name}", number, "must be greater than zero"))
        if period > _MAX_PERIOD_SECONDS:
            errors.append(
                invalid(f"{at}.periodSeconds", period, f"must be less than or equal to {_MAX_PERIOD_SECONDS}")
            )
    tolerance = rules.get("tolerance")
    return errors + (quantity_not_negative(f"{field}.tolerance", tolerance) if tolerance is not None else [])


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return not_negative_counts(new.get("status") or {}, "currentReplicas", "desiredReplicas")


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return [] if new["spec"] is old["spec"] else validate(new, old)
