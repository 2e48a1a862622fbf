"""Validation of HorizontalPodAutoscaler (autoscaling/validation, validateHorizontalPodAutoscalerSpec)."""

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.simulator.apiserver.validation.fields import Fields, Rules, if_spec_is_new
from quorate.simulator.apiserver.validation.formats import group_version_errors, path_segment_errors
from quorate.simulator.apiserver.validation.resources import (
    container_resource_errors,
    positive_quantity,
    quantity_not_negative,
)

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


def _autoscaler(obj: Fields, old: Obj | None = None) -> None:
    """Validate a new object, or an update of `old`."""
    spec, old_spec = obj.child("spec"), (old or {}).get("spec") or {}
    minimum, maximum = spec.get("minReplicas"), spec.number("maxReplicas")
    lowest = 0 if old_spec.get("minReplicas") == 0 else 1
    if minimum is not None and minimum < lowest:
        spec.invalid("minReplicas", f"must be greater than or equal to {lowest}")
    if spec.require("maxReplicas", detail="must be set and greater than 0"):
        spec.positive("maxReplicas", "must be greater than or equal to 1")
    if minimum is not None and maximum < minimum:
        spec.invalid("maxReplicas", "must be greater than or equal to `minReplicas`", maximum)
    _scale_target(spec.child("scaleTargetRef"), old_spec.get("scaleTargetRef"))
    metrics = spec.each("metrics")
    for metric in metrics:
        _metric(metric)
    if minimum == 0 and not any(metric.get("type") in ("Object", "External") for metric in metrics):
        spec.forbidden(
            "metrics", "must specify at least one Object or External metric to support scaling to zero replicas"
        )
    behavior = spec.child("behavior")
    for name in filter(behavior.has, ("scaleUp", "scaleDown")):
        _scaling_rules(behavior.child(name))


def _reference(ref: Fields) -> None:
    ref.check_required("kind", path_segment_errors)
    ref.check_required("name", path_segment_errors)


def _scale_target(ref: Fields, old: Obj | None) -> None:
    """Validate the target. Only a ReplicationController has no API group; an old target stays as it is."""
    _reference(ref)
    if old is None or ref.changed(old, "apiVersion", "kind"):
        ref.check("apiVersion", group_version_errors)
        if "/" not in ref.text("apiVersion") and ref.get("kind") != "ReplicationController":
            ref.invalid("apiVersion", "apiVersion must specify API group")


def _metric(metric: Fields) -> None:
    metric.require("type", detail="must specify a metric source type")
    metric.one_of("type", tuple(_SOURCES))
    sources = list(filter(metric.has, _ORDER))
    if sources:
        _source(metric.child(sources[0]), sources[0])
    expected = _SOURCES.get(metric.text("type"), "")
    # Kubernetes checks the type twice: before and after the sources.
    if metric.one_of("type", tuple(_SOURCES)):
        metric.require_set(expected, "must populate information for the given metric source")
    if len(sources) > 1:
        metric.forbid(
            *(name for name in sources if name != expected), detail="must populate the given metric source only"
        )


def _source(source: Fields, name: str) -> None:
    if name == "object":
        _reference(described := source.child("describedObject"))
        described.check("apiVersion", group_version_errors)
    if name == "resource":
        source.require("name", detail="must specify a resource name")
    elif name == "containerResource":
        source.check_required("name", container_resource_errors, "must specify a resource name")
        source.check_required("container", dns1123_label_errors, "must specify a container")
    else:
        source.child("metric").check_required("name", path_segment_errors, "must specify a metric name")
    target = source.child("target")
    target.require("type", detail="must specify a metric target type")
    if target.get("type") not in ("Utilization", "Value", "AverageValue"):
        target.invalid("type", "must be either Utilization, Value, or AverageValue")
    for amount in filter(target.has, ("value", "averageValue")):
        positive_quantity(target, amount, target[amount], "must be positive")
    if target.has("averageUtilization"):
        target.positive("averageUtilization", "must be greater than 0")
    _target_fields(target, name)


def _target_fields(target: Fields, source: str) -> None:
    """Validate which fields of a target the source requires and excludes."""
    if source in ("resource", "containerResource"):
        if not target.has("averageValue"):
            target.require_set("averageUtilization", "must set either a target raw value or a target utilization")
        elif target.has("averageUtilization"):
            target.forbidden("averageValue", "may not set both a target raw value and a target utilization")
    elif source == "pods":
        target.require_set("averageValue", "must specify a positive target averageValue")
    elif not target.has("value"):
        detail = "value or averageValue" if source == "object" else "value for metric or a per-pod target"
        target.require_set("averageValue", f"must set either a target {detail}")
    elif target.has("averageValue") and source == "external":
        target.forbidden("value", "may not set both a target value for metric and a per-pod target")


def _scaling_rules(rules: Fields) -> None:
    rules.not_negative("stabilizationWindowSeconds", detail="must be greater than or equal to zero")
    rules.at_most("stabilizationWindowSeconds", _MAX_WINDOW_SECONDS)
    rules.one_of_if_set("selectPolicy", ("Disabled", "Max", "Min"))
    rules.require("policies", detail="must specify at least one Policy")
    for policy in rules.each("policies"):
        policy.one_of("type", ("Percent", "Pods"))
        policy.positive("value")
        policy.positive("periodSeconds")
        policy.at_most("periodSeconds", _MAX_PERIOD_SECONDS)
    quantity_not_negative(rules, "tolerance", rules.get("tolerance"))


def _status(new: Fields, old: Obj) -> None:
    new.child("status").not_negative("currentReplicas", "desiredReplicas")


RULES = {"horizontalpodautoscalers.autoscaling": Rules(_autoscaler, if_spec_is_new(_autoscaler), _status)}
