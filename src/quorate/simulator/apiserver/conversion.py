"""Conversion of built-in kinds that are served at more than one version, to and from the stored version.

events.k8s.io/v1 Events are stored as core/v1 Events, autoscaling/v1 HorizontalPodAutoscalers as autoscaling/v2. All
other built-in kinds are stored as they are served. (Kubernetes: pkg/apis/events/v1, pkg/apis/autoscaling/v1.)
"""

from collections.abc import Callable
from typing import Any, TypeVar, cast

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.decode import zero_value
from quorate.kube.indexer import Indexer, View
from quorate.kube.objects import metadata_of, spec_of, status_of
from quorate.kube.ports import Reader

METRICS, CURRENT, CONDITIONS, BEHAVIOR = (
    f"autoscaling.alpha.kubernetes.io/{name}" for name in ("metrics", "current-metrics", "conditions", "behavior")
)
"""Annotations in which autoscaling/v1 has the fields that only autoscaling/v2 has."""
_EVENT_FIELDS = (
    ("regarding", "involvedObject"),
    ("note", "message"),
    ("deprecatedSource", "source"),
    ("deprecatedFirstTimestamp", "firstTimestamp"),
    ("deprecatedLastTimestamp", "lastTimestamp"),
    ("deprecatedCount", "count"),
    ("reportingController", "reportingComponent"),
)
_TO_CORE = dict(_EVENT_FIELDS)
_TO_EVENTS = {core: new for new, core in _EVENT_FIELDS}
_DEFAULT_CPU = 80


def is_converted(resource: APIResource) -> bool:
    """Whether objects of this kind are stored at another version or kind."""
    return bool(resource.stored_as) or (
        resource.group_resource == "horizontalpodautoscalers.autoscaling" and resource.version == "v1"
    )


def stored_kind(mapper: RESTMapper, resource: APIResource) -> APIResource:
    """Return the kind as which its objects are stored."""
    return (mapper.by_resource(resource.stored_resource) or resource) if is_converted(resource) else resource


def to_stored(resource: APIResource, obj: Obj) -> Obj:
    """Convert an object to its stored form. `is_converted(kind)` must be true."""
    return _to_core_event(obj) if resource.kind == "Event" else _to_hpa_v2(obj)


def to_served(resource: APIResource, obj: Obj) -> Obj:
    """Convert a stored object to this kind."""
    return _to_events_v1(resource, obj) if resource.kind == "Event" else _to_hpa_v1(obj)


def _to_core_event(event: Obj) -> Obj:
    out = {_TO_CORE.get(field, field): value for field, value in event.items()}
    return {**out, "kind": "Event", "apiVersion": "v1"}


def _to_events_v1(resource: APIResource, event: Obj) -> Obj:
    out = {_TO_EVENTS.get(field, field): value for field, value in event.items()}
    if not out.get("reportingController"):
        out.pop("reportingController", None)
    return {**zero_value(resource.type), **out, "kind": "Event", "apiVersion": "events.k8s.io/v1"}


def _is_cpu(metric: Obj) -> bool:
    return metric.get("type") == "Resource" and (metric.get("resource") or {}).get("name") == "cpu"


def _cpu_target(metric: Obj) -> int | None:
    value: int | None = ((metric.get("resource") or {}).get("target") or {}).get("averageUtilization")
    return value


def _to_hpa_v1(obj: Obj) -> Obj:
    meta, spec, status = obj["metadata"], dict(spec_of(obj)), dict(status_of(obj))
    metrics = spec.pop("metrics", None) or []
    behavior = spec.pop("behavior", None)
    kept: dict[str, Any] = {}
    other_metrics = []
    for metric in metrics:
        if _is_cpu(metric) and _cpu_target(metric) is not None:
            spec.setdefault("targetCPUUtilizationPercentage", _cpu_target(metric))
        else:
            other_metrics.append(_to_metric_v1(metric, "target"))
    if other_metrics:
        kept[METRICS] = other_metrics
    current = status.pop("currentMetrics", None) or []
    for metric in current:
        utilization = ((metric.get("resource") or {}).get("current") or {}).get("averageUtilization")
        if _is_cpu(metric) and utilization is not None:
            status["currentCPUUtilizationPercentage"] = utilization
    if current:
        kept[CURRENT] = [_to_metric_v1(metric, "current") for metric in current]
    conditions = status.pop("conditions", None)
    if conditions:
        kept[CONDITIONS] = conditions
    if behavior:
        kept[BEHAVIOR] = _renamed(behavior, str.upper)
    if kept:
        annotations = dict(meta.get("annotations") or {})
        annotations.update((name, orjson.dumps(value).decode()) for name, value in kept.items())
        meta = {**meta, "annotations": annotations}
    out = {**obj, "apiVersion": "autoscaling/v1", "metadata": meta, "spec": spec}
    return {**out, "status": {"currentReplicas": 0, "desiredReplicas": 0, **status}}


def _to_metric_v1(metric: Obj, kind: str) -> Obj:
    """Convert a metric for the annotation, which has the field names of autoscaling/v1."""
    source = metric.get("type", "")
    field = source[:1].lower() + source[1:]
    body = dict(metric.get(field) or {})
    values = body.pop(kind, None) or {}
    new_names = {"averageUtilization": f"{kind}AverageUtilization", "averageValue": f"{kind}AverageValue"}
    new_names["value"] = "targetValue" if kind == "target" else "currentValue"
    for name, value in values.items():
        if name in new_names:
            body[new_names[name]] = value
    if isinstance(body.get("metric"), dict):
        metric_name = body.pop("metric")
        body["metricName"] = metric_name.get("name", "")
        if metric_name.get("selector") is not None:
            body["metricSelector" if source == "External" else "selector"] = metric_name["selector"]
    if "describedObject" in body:
        body["target"] = body.pop("describedObject")
    # An invalid metric has no type and no fields.
    return {"type": source, field: body} if source else {"type": source}


def _to_hpa_v2(obj: Obj) -> Obj:
    meta, spec, status = metadata_of(obj), dict(spec_of(obj)), dict(status_of(obj))
    annotations = dict(meta.get("annotations") or {})
    cpu = spec.pop("targetCPUUtilizationPercentage", None)
    metrics = [] if cpu is None else [_cpu_metric(cpu)]
    metrics += [_to_metric_v2(metric, "target") for metric in _pop_list(annotations, METRICS)]
    spec["metrics"] = metrics or [_cpu_metric(_DEFAULT_CPU)]
    behavior = _parse(annotations.pop(BEHAVIOR, ""))
    if behavior and isinstance(behavior, dict):
        spec["behavior"] = _renamed(behavior, str.lower)
    utilization = status.pop("currentCPUUtilizationPercentage", None)
    current = [_to_metric_v2(metric, "current") for metric in _pop_list(annotations, CURRENT)]
    if not current and utilization is not None:
        current = [{"type": "Resource", "resource": {"name": "cpu", "current": {"averageUtilization": utilization}}}]
    status["currentMetrics"] = current or None
    conditions = _pop_list(annotations, CONDITIONS)
    if conditions:
        status["conditions"] = conditions
    meta = {field: value for field, value in meta.items() if field != "annotations"}
    if annotations:
        meta["annotations"] = annotations
    out = {**obj, "apiVersion": "autoscaling/v2", "metadata": meta, "spec": spec}
    return {**out, "status": {"desiredReplicas": 0, **status}}


def _cpu_metric(utilization: int) -> Obj:
    target = {"type": "Utilization", "averageUtilization": utilization}
    return {"type": "Resource", "resource": {"name": "cpu", "target": target}}


def _pop_list(annotations: dict[str, str], name: str) -> list[Obj]:
    """Remove an annotation and return its list; an empty one if it is missing or invalid."""
    value = _parse(annotations.pop(name, ""))
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def _parse(text: Any) -> Any:
    try:
        return orjson.loads(text) if isinstance(text, str) and text else None
    except orjson.JSONDecodeError:
        return None


def _to_metric_v2(metric: Obj, kind: str) -> Obj:
    source = str(metric.get("type", ""))
    field = source[:1].lower() + source[1:]
    body = dict(metric.get(field) or {}) if isinstance(metric.get(field), dict) else {}
    values: Obj = {}
    for name, into in (
        (f"{kind}AverageUtilization", "averageUtilization"),
        (f"{kind}AverageValue", "averageValue"),
        ("targetValue" if kind == "target" else "currentValue", "value"),
    ):
        if name in body:
            values[into] = body.pop(name)
    if kind == "target":
        type = "Utilization" if "averageUtilization" in values else "Value" if "value" in values else "AverageValue"
        values = {"type": type, **values}
    if "target" in body and field == "object":
        body["describedObject"] = body.pop("target")
    if "metricName" in body:
        new_names: Obj = {"name": body.pop("metricName")}
        selector = body.pop("metricSelector", None) or body.pop("selector", None)
        body["metric"] = {**new_names, **({"selector": selector} if selector is not None else {})}
    return {"type": source, field: {**body, kind: values}}


def _renamed(value: Any, initial: Callable[[str], str]) -> Any:
    """Convert field names: the annotation has those of Go's internal type, which begin with capitals."""
    if isinstance(value, dict):
        return {initial(name[:1]) + name[1:]: _renamed(item, initial) for name, item in value.items()}
    return [_renamed(item, initial) for item in value] if isinstance(value, list) else value


# Access to the views (incremental summaries) of the store.

V = TypeVar("V", bound=View)


def get_view(reader: Reader, kind: type[V]) -> V:
    """Return the store's instance of a view. It is created at the first use, so unused views cost nothing."""
    store = cast(Indexer, reader)
    store.add_view(kind)
    return cast(V, store.view(kind))
