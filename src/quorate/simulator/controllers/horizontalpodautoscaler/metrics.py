"""Compute the replicas for each metric of the spec (Kubernetes: podautoscaler/horizontal.go, computeReplicasForMetric)."""

from collections.abc import Sequence
from typing import NamedTuple

from quorate.kube import Obj, quantity
from quorate.kube.clock import Instant
from quorate.kube.selectors import go_text
from quorate.simulator.controllers.horizontalpodautoscaler.replicas import Proposal, Tolerance, by_utilization, by_value
from quorate.simulator.controllers.horizontalpodautoscaler.usage import MetricsError

_NO_CUSTOM = "unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered"


class InvalidMetric(NamedTuple):
    """An error. `message`: for its own event and condition. `summary`: for the event about all metrics."""

    reason: str
    message: str
    summary: str


class MetricReplicas(NamedTuple):
    """The replicas that one metric proposes, the metric's name for messages, and its entry in currentMetrics."""

    replicas: int
    name: str
    status: Obj


def tolerance_of(hpa: Obj) -> Tolerance:
    """Return the tolerance of `behavior`; 10 % each way by default."""
    behavior = hpa["spec"].get("behavior") or {}
    down, up = ((behavior.get(field) or {}).get("tolerance") for field in ("scaleDown", "scaleUp"))
    default = Tolerance()
    return Tolerance(_number(down, default.down), _number(up, default.up))


def _number(text: str | None, default: float) -> float:
    return default if text is None else quantity.milli(text) / 1000


def compute_replicas_for_metric(
    hpa: Obj, metric: Obj, pods: Sequence[Obj], current: int, now: Instant
) -> MetricReplicas | InvalidMetric:
    match metric.get("type"):
        case "Resource":
            return _resource(hpa, metric, "resource", pods, current, now)
        case "ContainerResource":
            return _resource(hpa, metric, "containerResource", pods, current, now)
        case "Pods":
            name = metric["pods"]["metric"]["name"]
            text = f"unable to get metric {name}: {_NO_CUSTOM}"
            return InvalidMetric("FailedGetPodsMetric", text, f"failed to get pods metric value: {text}")
        case "Object":
            return _object(hpa, metric["object"])
        case "External":
            return _external(hpa, metric["external"])
        case other:
            text = f'unknown metric source type "{other}"'
            return InvalidMetric("InvalidMetricSourceType", text, text)


def _resource(
    hpa: Obj, metric: Obj, field: str, pods: Sequence[Obj], current: int, now: Instant
) -> MetricReplicas | InvalidMetric:
    source = metric[field]
    resource, container, target = source["name"], source.get("container", ""), source["target"]
    tolerance = tolerance_of(hpa)
    is_container = field == "containerResource"
    reason = "FailedGetContainerResourceMetric" if is_container else "FailedGetResourceMetric"
    measure = "usage" if target.get("averageValue") is not None else "utilization"
    summary = (
        f"failed to get {container} container metric value"
        if is_container
        else f"failed to get {resource} resource metric value"
    )
    try:
        if target.get("averageValue") is not None:
            target_value = quantity.milli(target["averageValue"])
            proposal = by_value(pods, resource, container, target_value, current, tolerance, now)
            name = f"{resource} resource"
        elif target.get("averageUtilization") is not None:
            target_value = target["averageUtilization"]
            proposal = by_utilization(pods, resource, container, target_value, current, tolerance, now)
            name = f"{resource} {'container ' if is_container else ''}resource utilization (percentage of request)"
        else:
            message = (
                "invalid resource metric source: neither an average utilization target nor an average value (usage) "
                "target was set"
            )
            return InvalidMetric(reason, message, f"{summary}: {message}")
    except MetricsError as error:
        message = f"failed to get {resource} {measure}: {error}"
        return InvalidMetric(reason, message, f"{summary}: {message}")
    current_metric = {
        "name": resource,
        **({"container": container} if is_container else {}),
        "current": _current(proposal),
    }
    return MetricReplicas(proposal.replicas, name, {"type": metric["type"], field: current_metric})


def _current(proposal: Proposal) -> Obj:
    average = {"averageValue": quantity.from_milli(proposal.average)}
    return average if proposal.utilization is None else {"averageUtilization": proposal.utilization, **average}


def _object(hpa: Obj, source: Obj) -> InvalidMetric:
    name, target = source["metric"]["name"], source["describedObject"]
    object_name = f"{target['kind']} {hpa['metadata']['namespace']}/{target['name']}"
    message = f"unable to get metric {name}: {_NO_CUSTOM} on {object_name}"
    # As in Kubernetes: only a target per pod repeats in the summary what failed.
    inner = message if source["target"].get("type") == "Value" else f"failed to get {name} object metric: {message}"
    return InvalidMetric("FailedGetObjectMetric", message, f"failed to get object metric value: {inner}")


def _external(hpa: Obj, source: Obj) -> InvalidMetric:
    name, namespace = source["metric"]["name"], hpa["metadata"]["namespace"]
    selector = go_text(source["metric"].get("selector"))
    api_error = (
        "unable to fetch metrics from external metrics API: the server could not find the requested resource "
        f"(get {name}.external.metrics.k8s.io)"
    )
    message = f"unable to get external metric {namespace}/{name}/{selector}: {api_error}"
    per_pod = source["target"].get("averageValue") is not None
    inner = f"failed to get {name} external metric" if per_pod else f"failed to get external metric {name}"
    return InvalidMetric(
        "FailedGetExternalMetric", message, f"failed to get {name} external metric value: {inner}: {message}"
    )
