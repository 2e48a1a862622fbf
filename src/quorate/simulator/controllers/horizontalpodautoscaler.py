"""The HorizontalPodAutoscaler controller (Kubernetes: pkg/controller/podautoscaler). Metrics are simulated, see `usage`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import ceil
from typing import Literal, NamedTuple

from quorate.kube import Obj, quantity, selectors
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import (
    annotations_of,
    condition_of,
    field_at,
    is_terminating,
    key_text,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    set_condition,
    status_of,
    uid_of,
)
from quorate.kube.pod import phase, sidecars_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector, go_text
from quorate.kube.times import parse_time, time_text
from quorate.simulator.controllers.adoption import PodsByLabel, selected_pods
from quorate.simulator.controllers.resources import Resource, resource_of
from quorate.simulator.runtime.controller import (
    Action,
    ActionEvents,
    Controller,
    Key,
    Plan,
    Update,
    Watch,
    normal,
    own_key,
    update_status,
    warning,
)

# Limit the desired replicas by stabilization windows and scaling policies (Kubernetes: normalizeDesiredReplicas...).

DOWNSCALE_WINDOW: Duration = 5 * MINUTE
"""--horizontal-pod-autoscaler-downscale-stabilization."""
_SCALE_UP_LIMIT_MINIMUM, _SCALE_UP_LIMIT_FACTOR = 4, 2
_INT32 = 2**31 - 1


class TimedValue(NamedTuple):
    """A recommendation or a change of the replicas, with its time."""

    value: int
    at: Instant


class ScalingHistory(NamedTuple):
    """Earlier recommendations and scale events."""

    recommendations: tuple[TimedValue, ...] = ()
    scale_ups: tuple[TimedValue, ...] = ()
    scale_downs: tuple[TimedValue, ...] = ()


class NormalizedReplicas(NamedTuple):
    """The limited replicas, the AbleToScale (reason, message) and ScalingLimited (status, reason, message), the new history."""

    replicas: int
    able_to_scale: tuple[str, str]
    scaling_limited: tuple[bool, str, str]
    history: ScalingHistory


_READY = ("ReadyForNewScale", "recommended size matches current size")
_WITHIN = ("DesiredWithinRange", "the desired count is within the acceptable range")
_TOO_MANY = ("TooManyReplicas", "the desired replica count is more than the maximum replica count")
_TOO_FEW = ("TooFewReplicas", "the desired replica count is less than the minimum replica count")
_SCALE_UP_LIMIT = ("ScaleUpLimit", "the desired replica count is increasing faster than the maximum scale rate")
_SCALE_DOWN_LIMIT = ("ScaleDownLimit", "the desired replica count is decreasing faster than the maximum scale rate")
_SCALE_UP_STABILIZED = (
    "ScaleUpStabilized",
    "recent recommendations were lower than current one, applying the lowest recent recommendation",
)
_SCALE_DOWN_STABILIZED = (
    "ScaleDownStabilized",
    "recent recommendations were higher than current one, applying the highest recent recommendation",
)


def normalize_desired_replicas(
    hpa: Obj, history: ScalingHistory, current: int, desired: int, now: Instant
) -> NormalizedReplicas:
    spec = hpa["spec"]
    min_replicas, max_replicas = spec.get("minReplicas", 1), spec["maxReplicas"]
    if spec.get("behavior") is None:
        return _normalize(history, current, desired, min_replicas, max_replicas, now)
    up, down = spec["behavior"]["scaleUp"], spec["behavior"]["scaleDown"]
    stabilized, history = _stabilize(up, down, history, current, desired, now)
    able_to_scale = _READY
    if stabilized != desired:
        able_to_scale = _SCALE_UP_STABILIZED if desired >= current else _SCALE_DOWN_STABILIZED
    replicas, condition = _limit_rate(spec, history, current, stabilized, now)
    return NormalizedReplicas(replicas, able_to_scale, (replicas != stabilized, *condition), history)


def _normalize(
    history: ScalingHistory, current: int, desired: int, min_replicas: int, max_replicas: int, now: Instant
) -> NormalizedReplicas:
    """Without `behavior`: down to the highest recommendation of the last five minutes, up to twice the replicas or 4."""
    recent = [r for r in history.recommendations if r.at >= now - DOWNSCALE_WINDOW]
    stabilized = max((desired, *(r.value for r in recent)))
    history = history._replace(recommendations=(*recent, TimedValue(desired, now)))
    upper_limit, reason = max_replicas, _TOO_MANY
    scale_up_limit = max(_SCALE_UP_LIMIT_FACTOR * current, _SCALE_UP_LIMIT_MINIMUM)
    if max_replicas > scale_up_limit:
        upper_limit, reason = scale_up_limit, _SCALE_UP_LIMIT
    replicas, condition = stabilized, _WITHIN
    if stabilized < min_replicas:
        replicas, condition = min_replicas, _TOO_FEW
    elif stabilized > upper_limit:
        replicas, condition = upper_limit, reason
    return NormalizedReplicas(
        replicas,
        _SCALE_DOWN_STABILIZED if stabilized != desired else _READY,
        (replicas != stabilized, *condition),
        history,
    )


def stabilization_window(rules: Obj, default: Duration) -> Duration:
    seconds = rules.get("stabilizationWindowSeconds")
    return default if seconds is None else int(seconds) * SECOND


def _stabilize(
    up: Obj, down: Obj, history: ScalingHistory, current: int, desired: int, now: Instant
) -> tuple[int, ScalingHistory]:
    """Clamp between the lowest recommendation of the scale-up window and the highest of the scale-down window."""
    up_from, down_from = now - stabilization_window(up, 0), now - stabilization_window(down, DOWNSCALE_WINDOW)
    lowest = min((desired, *(r.value for r in history.recommendations if r.at > up_from)))
    highest = max((desired, *(r.value for r in history.recommendations if r.at > down_from)))
    kept = [r for r in history.recommendations if r.at >= min(up_from, down_from)]
    return min(max(current, lowest), highest), history._replace(recommendations=(*kept, TimedValue(desired, now)))


def _limit_rate(
    spec: Obj, history: ScalingHistory, current: int, desired: int, now: Instant
) -> tuple[int, tuple[str, str]]:
    up, down = spec["behavior"]["scaleUp"], spec["behavior"]["scaleDown"]
    min_replicas, max_replicas = spec.get("minReplicas", 1), spec["maxReplicas"]
    if desired > current:
        rate_limit = max(current, _scale_limit(up, history, current, now, scale_up=True))
        upper_limit, reason = (rate_limit, _SCALE_UP_LIMIT) if max_replicas > rate_limit else (max_replicas, _TOO_MANY)
        return (upper_limit, reason) if desired > upper_limit else (desired, _WITHIN)
    if desired < current:
        rate_limit = min(current, _scale_limit(down, history, current, now, scale_up=False))
        lower_limit, reason = (rate_limit, _SCALE_DOWN_LIMIT) if min_replicas < rate_limit else (min_replicas, _TOO_FEW)
        return (lower_limit, reason) if desired < lower_limit else (desired, _WITHIN)
    return desired, _WITHIN


def _scale_limit(rules: Obj, history: ScalingHistory, current: int, now: Instant, scale_up: bool) -> int:
    """Return the limit of the scaling policies. Scale events within a policy's period count towards it."""
    select = rules.get("selectPolicy", "Max")
    if select == "Disabled":
        return current
    limits = []
    for policy in rules.get("policies") or ():
        period = int(policy["periodSeconds"]) * SECOND
        period_start = (
            current
            - _replicas_changed(history.scale_ups, period, now)
            + _replicas_changed(history.scale_downs, period, now)
        )
        value = policy["value"]
        if policy["type"] == "Pods":
            limits.append(period_start + value if scale_up else period_start - value)
        elif scale_up:
            # Rounded up, or few replicas would never scale up.
            limits.append(ceil(period_start * (1 + value / 100)))
        else:
            limits.append(int(period_start * (1 - value / 100)))
    # selectPolicy Max allows the largest change: the highest limit when scaling up, the lowest when scaling down.
    take_max = (select == "Max") == scale_up
    if not limits:
        return -_INT32 if take_max else _INT32
    return int(max(limits) if take_max else min(limits))


def _replicas_changed(changes: Iterable[TimedValue], period: Duration, now: Instant) -> int:
    return sum(change.value for change in changes if change.at > now - period)


def store_scale_event(hpa: Obj, history: ScalingHistory, old: int, new: int, now: Instant) -> ScalingHistory:
    """Add a scale event to the history and drop those older than the longest policy period."""
    behavior = hpa["spec"].get("behavior")
    if behavior is None:
        return history
    rules = behavior["scaleUp" if new > old else "scaleDown"]
    longest = max((int(p["periodSeconds"]) for p in rules.get("policies") or ()), default=0) * SECOND
    kept = history.scale_ups if new > old else history.scale_downs
    events = (*(c for c in kept if c.at >= now - longest), TimedValue(abs(new - old), now))
    return history._replace(scale_ups=events) if new > old else history._replace(scale_downs=events)


def drop_scale_event(history: ScalingHistory, old: int, new: int) -> ScalingHistory:
    """Remove the last scale event, whose update failed."""
    return (
        history._replace(scale_ups=history.scale_ups[:-1])
        if new > old
        else history._replace(scale_downs=history.scale_downs[:-1])
    )


# The snapshot of one autoscaler, its target and the target's pods.

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"


class Memory(NamedTuple):
    """`next_sync`: earlier syncs do nothing. `last_scaling`: (old, new) replicas, if the last sync scaled."""

    uid: str
    next_sync: Instant
    history: ScalingHistory = ScalingHistory()
    last_scaling: tuple[int, int] | None = None


class Snapshot(NamedTuple):
    """target                   the object to scale; None if missing
    resource                 its resource; None if the kind is not served
    selector                 the target's pod selector; None if empty
    conflicting_autoscalers  names of all autoscalers that select a common pod, including this one; () for no conflict
    """

    hpa: Obj
    target: Obj | None = None
    resource: Resource | None = None
    selector: Selector | None = None
    pods: Sequence[Obj] = ()
    conflicting_autoscalers: Sequence[str] = ()
    memory: Memory | None = None


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    hpa = reader.get(AUTOSCALERS, *key)
    if hpa is None:
        return None
    if memory is None or memory.uid != uid_of(hpa):
        return Snapshot(hpa)
    resource, target = target_of(reader, hpa)
    if target is None or resource is None:
        return Snapshot(hpa, None, resource, memory=memory)
    selector = selector_of(target, resource)
    if selector is None:
        return Snapshot(hpa, target, resource, memory=memory)
    pods = selected_pods(reader, key[0], selector)
    return Snapshot(hpa, target, resource, selector, pods, _autoscalers_of_same_pods(reader, hpa, pods), memory)


def target_of(reader: Reader, hpa: Obj) -> tuple[Resource | None, Obj | None]:
    ref = hpa["spec"]["scaleTargetRef"]
    resource = resource_of(reader, ref.get("apiVersion", ""), ref["kind"])
    if resource is None or not resource.replicas:
        return resource, None
    namespace = namespace_of(hpa) if resource.namespaced else ""
    return resource, reader.get(resource.name, namespace, ref["name"])


def selector_of(target: Obj, resource: Resource) -> Selector | None:
    """Return the selector of the target's Scale; None if empty."""
    spec = target["spec"].get("selector")
    selector = selectors.of_labels(spec) if resource.name == "replicationcontrollers" else selectors.selector(spec)
    return selector if selector.text() else None


def _autoscalers_of_same_pods(reader: Reader, hpa: Obj, pods: Sequence[Obj]) -> list[str]:
    own = name_of(hpa)
    others = [o for o in reader.list(AUTOSCALERS, namespace_of(hpa)) if name_of(o) != own]
    names = [own] if others and pods else []
    for other in others if pods else ():
        resource, target = target_of(reader, other)
        # Kubernetes learns the selector of an autoscaler with its first sync, which also sets conditions.
        if target is None or resource is None or not status_of(other).get("conditions"):
            continue
        selector = selector_of(target, resource)
        if selector is not None and any(selector.matches(labels_of(p)) for p in pods):
            names.append(name_of(other))
    return sorted(names) if len(names) > 1 else []


# The resource usage of simulated pods, read from annotations in place of a metrics server. Changes apply at once.
#
#     sim.quorate.dev/cpu: 300m            of the whole pod
#     sim.quorate.dev/memory: 200Mi
#     sim.quorate.dev/cpu.CONTAINER: 100m  of one container; without one for the pod, the pod uses the sum of them
#
# Without any such annotation on the pods, the metrics API is not served, as if no metrics server were installed.

PREFIX = "sim.quorate.dev/"
WINDOW: Duration = 15 * SECOND
"""The period over which a metrics server averages a sample (--metric-resolution)."""
NOT_SERVED = "the server could not find the requested resource (get pods.metrics.k8s.io)"
_FETCH = "unable to fetch metrics from resource metrics API"

Usage = dict[str, int]
"""Pod name -> usage in thousandths."""


class MetricsError(Exception):
    """No metrics are available. The message is Kubernetes' own."""


def of_pods(pods: Sequence[Obj], resource: str, container: str = "") -> Usage:
    """Return the usage of each running pod, or of its container. Raises MetricsError."""
    if not any(_has_usage_annotation(pod) for pod in pods):
        raise MetricsError(f"{_FETCH}: {NOT_SERVED}")
    running = [pod for pod in pods if phase(pod) == "Running"]
    if not running:
        raise MetricsError("no metrics returned from resource metrics API")
    usage: Usage = {}
    for pod in running:
        if container and all(c["name"] != container for c in pod["spec"]["containers"]):
            pod_name = key_text(pod)
            raise MetricsError(
                f"failed to get container metrics: container {container} not present in metrics for pod {pod_name}"
            )
        value = _of_container(pod, resource, container) if container else _of_pod(pod, resource)
        if value is not None:
            usage[name_of(pod)] = value
    return usage


def _has_usage_annotation(pod: Obj) -> bool:
    names = (PREFIX + "cpu", PREFIX + "memory")
    return any(key.startswith(names) for key in annotations_of(pod))


def _of_pod(pod: Obj, resource: str) -> int | None:
    pod_usage = _annotated_usage(pod, resource)
    if pod_usage is not None:
        return pod_usage
    container_usage = [_annotated_usage(pod, f"{resource}.{c['name']}") for c in pod["spec"]["containers"]]
    return None if None in container_usage else sum(part for part in container_usage if part is not None)


def _of_container(pod: Obj, resource: str, container: str) -> int | None:
    usage = _annotated_usage(pod, f"{resource}.{container}")
    is_only_container = len(pod["spec"]["containers"]) == 1
    return _annotated_usage(pod, resource) if usage is None and is_only_container else usage


def _annotated_usage(pod: Obj, name: str) -> int | None:
    text = annotations_of(pod).get(PREFIX + name)
    try:
        return None if text is None else quantity.milli(text)
    except ValueError:
        return None


# Calculate the replicas for a resource metric (Kubernetes: podautoscaler/replica_calculator.go).

CPU_INITIALIZATION_PERIOD: Duration = 5 * MINUTE
"""--horizontal-pod-autoscaler-cpu-initialization-period: until then CPU samples of unready pods are ignored."""
INITIAL_READINESS_DELAY: Duration = 30 * SECOND
"""--horizontal-pod-autoscaler-initial-readiness-delay: a pod unready since then has never been ready."""


class Tolerance(NamedTuple):
    """Deviations of the usage ratio from 1 that cause no scaling."""

    down: float = 0.1
    up: float = 0.1

    def allows(self, ratio: float) -> bool:
        return 1.0 - self.down <= ratio <= 1.0 + self.up


class Groups(NamedTuple):
    """Number of pods with a valid sample; names of unready pods, of pods without a sample, of terminating or failed pods."""

    ready: int
    unready: frozenset[str]
    missing: frozenset[str]
    ignored: frozenset[str]


class Proposal(NamedTuple):
    """`utilization`: in percent of the requests; None for value targets. `average`: usage per pod in thousandths."""

    replicas: int
    utilization: int | None
    average: int


def group_pods(pods: Iterable[Obj], usage: Mapping[str, int], resource: str, now: Instant) -> Groups:
    ready, unready, missing, ignored = 0, set(), set(), set()
    for pod in pods:
        name, state = name_of(pod), phase(pod)
        if is_terminating(pod) or state == "Failed":
            ignored.add(name)
        elif state == "Pending":
            unready.add(name)
        elif name not in usage:
            missing.add(name)
        elif resource == "cpu" and _is_initializing(pod, now):
            unready.add(name)
        else:
            ready += 1
    return Groups(ready, frozenset(unready), frozenset(missing), frozenset(ignored))


def _is_initializing(pod: Obj, now: Instant) -> bool:
    """Whether the CPU sample is to be ignored: the pod is starting and not yet ready for a whole window, or was never ready."""
    ready, started = condition_of(pod, "Ready"), pod["status"].get("startTime")
    if ready is None or not started:
        return True
    since = parse_time(ready["lastTransitionTime"]) if ready.get("lastTransitionTime") else 0
    if parse_time(started) + CPU_INITIALIZATION_PERIOD > now:
        return ready["status"] == "False" or now < since + WINDOW
    return ready["status"] == "False" and parse_time(started) + INITIAL_READINESS_DELAY > since


def by_utilization(
    pods: Sequence[Obj], resource: str, container: str, target: int, current: int, tolerance: Tolerance, now: Instant
) -> Proposal:
    """Calculate replicas for a target in percent of the requests. Raises MetricsError."""
    usage, groups = _usage_and_groups(pods, resource, container, now)
    requests = _requests(pods, resource, container)

    def ratio(samples: Usage) -> tuple[float, int, int]:
        total = sum(requests[name] for name in samples)
        if total == 0:
            raise MetricsError("no metrics returned matched known pods")
        percent = sum(samples.values()) * 100 // total
        return percent / target, percent, sum(samples.values()) // len(samples)

    def default_usage(name: str) -> int:
        return requests[name] * max(100, target) // 100

    first, percent, average = ratio(usage)
    return Proposal(_replicas(usage, groups, first, ratio, default_usage, current, tolerance), percent, average)


def by_value(
    pods: Sequence[Obj], resource: str, container: str, target: int, current: int, tolerance: Tolerance, now: Instant
) -> Proposal:
    """Calculate replicas for a target in thousandths per pod. Raises MetricsError."""
    usage, groups = _usage_and_groups(pods, resource, container, now)

    def ratio(samples: Usage) -> tuple[float, int, int]:
        average = sum(samples.values()) // len(samples)
        return average / target, 0, average

    first, _, average = ratio(usage)
    return Proposal(_replicas(usage, groups, first, ratio, lambda _: target, current, tolerance), None, average)


def _usage_and_groups(pods: Sequence[Obj], resource: str, container: str, now: Instant) -> tuple[Usage, Groups]:
    try:
        usage = of_pods(pods, resource, container)
    except MetricsError as error:
        raise MetricsError(f"unable to get metrics for resource {resource}: {error}") from None
    if not pods:
        raise MetricsError("no pods returned by selector while calculating replica count")
    groups = group_pods(pods, usage, resource, now)
    counted = {name: value for name, value in usage.items() if name not in groups.ignored | groups.unready}
    if not counted:
        raise MetricsError("did not receive metrics for targeted pods (pods might be unready)")
    return counted, groups


def _replicas(
    usage: Usage,
    groups: Groups,
    ratio: float,
    usage_ratio: Callable[[Usage], tuple[float, int, int]],
    default_usage: Callable[[str], int],
    current: int,
    tolerance: Tolerance,
) -> int:
    """Assume for missing samples the usage that dampens the scaling. If that reverses its direction, do not scale."""
    count_unready = bool(groups.unready) and ratio > 1.0
    if not count_unready and not groups.missing:
        return current if tolerance.allows(ratio) else ceil(ratio * groups.ready)
    usage = dict(usage)
    for name in groups.missing:
        if ratio < 1.0:
            usage[name] = default_usage(name)
        elif ratio > 1.0:
            usage[name] = 0
    if count_unready:
        usage |= dict.fromkeys(groups.unready, 0)
    new_ratio = usage_ratio(usage)[0]
    if tolerance.allows(new_ratio) or (ratio < 1.0 < new_ratio) or (ratio > 1.0 > new_ratio):
        return current
    desired = ceil(new_ratio * len(usage))
    if (new_ratio < 1.0 and desired > current) or (new_ratio > 1.0 and desired < current):
        return current
    return desired


def _requests(pods: Iterable[Obj], resource: str, container: str) -> dict[str, int]:
    """Return the requests of each pod in thousandths, including sidecar containers. Raises MetricsError if one is missing."""
    requests = {}
    for pod in pods:
        spec, name = pod["spec"], name_of(pod)
        pod_request = field_at(spec, "resources", "requests").get(resource)
        if pod_request is not None and not container:
            requests[name] = quantity.milli(pod_request)
            continue
        total = 0
        for container_spec in (*spec["containers"], *sidecars_of(spec)):
            if container in ("", container_spec["name"]):
                request = field_at(container_spec, "resources", "requests").get(resource)
                if request is None:
                    raise MetricsError(
                        f"missing request for {resource} in container {container_spec['name']} of Pod {name}"
                    )
                total += quantity.milli(request)
        requests[name] = total
    return requests


# Compute the replicas for each metric of the spec (Kubernetes: podautoscaler/horizontal.go, computeReplicasForMetric).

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
    object_name = f"{target['kind']} {namespace_of(hpa)}/{target['name']}"
    message = f"unable to get metric {name}: {_NO_CUSTOM} on {object_name}"
    # As in Kubernetes: only a target per pod repeats in the summary what failed.
    inner = message if source["target"].get("type") == "Value" else f"failed to get {name} object metric: {message}"
    return InvalidMetric("FailedGetObjectMetric", message, f"failed to get object metric value: {inner}")


def _external(hpa: Obj, source: Obj) -> InvalidMetric:
    name, namespace = source["metric"]["name"], namespace_of(hpa)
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


# Sync one autoscaler, every 15 s (Kubernetes: podautoscaler/horizontal.go, reconcileAutoscaler).

PERIOD: Duration = 15 * SECOND
"""--horizontal-pod-autoscaler-sync-period. Also the delay before the first sync."""
_ABLE, _ACTIVE, _LIMITED = "AbleToScale", "ScalingActive", "ScalingLimited"


_SCALE_RESOURCES = {
    "deployments.apps": "deployments/scale.apps",
    "replicasets.apps": "replicasets/scale.apps",
    "replicationcontrollers": "replicationcontrollers/scale.autoscaling",
}
"""The resource in the API server's "not found" message for a scale. For other kinds it is the scaled resource."""


@dataclass(slots=True)
class _SyncContext:
    """The state of one sync."""

    hpa: Obj
    now: Instant
    conditions: list[Obj]
    current: int = 0
    desired: int = 0
    metrics: list[Obj] | None = None
    is_scaled: bool = False
    actions: list[Action] = field(default_factory=list)

    def set_condition(self, type: str, status: bool, reason: str, message: str) -> None:
        fields = {"reason": reason, "message": message}
        self.conditions = set_condition(self.conditions, type, "True" if status else "False", self.now, **fields)

    def add_warning(self, reason: str, message: str) -> None:
        self.actions.append(warning(self.hpa, reason, message))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    hpa, memory = snapshot.hpa, snapshot.memory
    if memory is None:
        memory = Memory(uid_of(hpa), now + PERIOD)
    if now < memory.next_sync:
        return Plan(requeue_at=memory.next_sync, memory=memory)
    memory = memory._replace(next_sync=now + PERIOD)
    old_status = status_of(hpa)
    context = _SyncContext(
        hpa,
        now,
        list(old_status.get("conditions") or ()),
        old_status.get("currentReplicas", 0),
        old_status.get("desiredReplicas", 0),
        old_status.get("currentMetrics"),
    )
    history = memory.history
    if (
        memory.last_scaling is not None
        and snapshot.target is not None
        and _current_replicas(snapshot) == memory.last_scaling[0]
    ):
        history = drop_scale_event(history, *memory.last_scaling)
    history = _reconcile(context, snapshot, history)
    memory = memory._replace(
        history=history, last_scaling=(context.current, context.desired) if context.is_scaled else None
    )
    return Plan(
        tuple(context.actions),
        _status_update(context),
        memory.next_sync,
        memory,
        status_on_error=_status_on_error(context),
    )


def _reconcile(context: _SyncContext, snapshot: Snapshot, history: ScalingHistory) -> ScalingHistory:
    hpa, spec = context.hpa, context.hpa["spec"]
    if snapshot.target is None:
        _report_missing_scale(context, snapshot)
        return history
    context.set_condition(
        _ABLE, True, "SucceededGetScale", "the HPA controller was able to get the target's current scale"
    )
    current = _current_replicas(snapshot)
    if not history.recommendations:
        history = history._replace(recommendations=(TimedValue(current, context.now),))
    min_replicas, max_replicas = spec.get("minReplicas", 1), spec["maxReplicas"]
    statuses: list[Obj] | None = None
    if current == 0 and min_replicas != 0:
        message = "scaling is disabled since the replica count of the target is zero"
        context.set_condition(_ACTIVE, False, "ScalingDisabled", message)
        desired, reason = 0, ""
    elif current > max_replicas:
        desired, reason = max_replicas, "Current number of replicas above Spec.MaxReplicas"
    elif current < min_replicas:
        desired, reason = min_replicas, "Current number of replicas below Spec.MinReplicas"
    else:
        proposal, name, statuses = _compute_replicas_for_metrics(context, snapshot, current)
        if proposal is None:
            context.current, context.metrics = current, statuses
            return history
        reason = f"{name} above target" if proposal > current else "All metrics below target"
        normalized = normalize_desired_replicas(hpa, history, current, proposal, context.now)
        context.set_condition(_ABLE, True, *normalized.able_to_scale)
        context.set_condition(_LIMITED, *normalized.scaling_limited)
        desired, history = normalized.replicas, normalized.history
    context.current, context.desired, context.metrics = current, desired, statuses
    if desired != current:
        _rescale(context, snapshot, desired, reason)
        history = store_scale_event(hpa, history, current, desired, context.now)
    return history


def _report_missing_scale(context: _SyncContext, snapshot: Snapshot) -> None:
    ref = context.hpa["spec"]["scaleTargetRef"]
    if snapshot.resource is None:
        group = ref.get("apiVersion", "").rpartition("/")[0]
        error = f'no matches for kind "{ref["kind"]}" in group "{group}"'
    elif not snapshot.resource.replicas:
        error = "the server could not find the requested resource"
    else:
        error = f'{_SCALE_RESOURCES.get(snapshot.resource.name, snapshot.resource.name)} "{ref["name"]}" not found'
    context.add_warning("FailedGetScale", error)
    message = f"the HPA controller was unable to get the target's current scale: {error}"
    context.set_condition(_ABLE, False, "FailedGetScale", message)


def _current_replicas(snapshot: Snapshot) -> int:
    return snapshot.resource.replicas_of(snapshot.target) if snapshot.resource is not None else 0


def _compute_replicas_for_metrics(
    context: _SyncContext, snapshot: Snapshot, current: int
) -> tuple[int | None, str, list[Obj] | None]:
    """Return (largest proposed replicas, name of its metric, currentMetrics); (None, ...) without a valid result.

    Invalid metrics prevent scaling down. If all are invalid, they prevent any scaling.
    """
    if not _validate_selector(context, snapshot):
        return None, "", None
    replicas, name, invalid, statuses = 0, "", list[InvalidMetric](), list[Obj]()
    specs = context.hpa["spec"].get("metrics") or ()
    for metric in specs:
        result = compute_replicas_for_metric(context.hpa, metric, snapshot.pods, current, context.now)
        if isinstance(result, InvalidMetric):
            context.add_warning(result.reason, result.message)
            invalid.append(result)
            statuses.append({"type": ""})
            continue
        statuses.append(result.status)
        if replicas == 0 or result.replicas > replicas:
            replicas, name = result.replicas, result.name
    if invalid and (len(invalid) == len(specs) or replicas < current):
        message = f"the HPA was unable to compute the replica count: {invalid[0].message}"
        context.set_condition(_ACTIVE, False, invalid[0].reason, message)
        summary = f"invalid metrics ({len(invalid)} invalid out of {len(specs)}), first error is: {invalid[0].summary}"
        context.add_warning("FailedComputeMetricsReplicas", summary)
        return None, "", statuses
    message = f"the HPA was able to successfully calculate a replica count from {name}"
    context.set_condition(_ACTIVE, True, "ValidMetricFound", message)
    return replicas, name, statuses


def _validate_selector(context: _SyncContext, snapshot: Snapshot) -> bool:
    if snapshot.selector is None:
        context.add_warning("SelectorRequired", "selector is required")
        context.set_condition(_ACTIVE, False, "InvalidSelector", "the HPA target's scale is missing a selector")
        context.add_warning("FailedComputeMetricsReplicas", "selector is required")
        return False
    if not snapshot.conflicting_autoscalers:
        return True
    namespace = namespace_of(context.hpa)
    names = " ".join(f"{{{name} {namespace}}}" for name in snapshot.conflicting_autoscalers)
    message = f"pods by selector {snapshot.selector.text()} are controlled by multiple HPAs: [{names}]"
    context.add_warning("AmbiguousSelector", message)
    context.set_condition(_ACTIVE, False, "AmbiguousSelector", message)
    context.add_warning("FailedComputeMetricsReplicas", message)
    return False


def _rescale(context: _SyncContext, snapshot: Snapshot, desired: int, reason: str) -> None:
    assert snapshot.target is not None and snapshot.resource is not None
    message = f"New size: {desired}; reason: {reason}"
    events = ActionEvents(
        normal(context.hpa, "SuccessfulRescale", message),
        warning(context.hpa, "FailedRescale", f"{message}; error: {{error}}"),
    )
    scaled_target = _with_value(snapshot.target, snapshot.resource.replicas, desired)
    context.actions.append(Update(snapshot.resource.name, scaled_target, "scale", events))
    context.set_condition(
        _ABLE, True, "SucceededRescale", f"the HPA controller was able to update the target scale to {desired}"
    )
    context.is_scaled = True


def _with_value(obj: Obj, path: Sequence[str], value: int) -> Obj:
    return {**obj, path[0]: _with_value(obj.get(path[0]) or {}, path[1:], value) if path[1:] else value}


def _status_update(context: _SyncContext) -> Update | None:
    old_status = status_of(context.hpa)
    status: Obj = {
        "desiredReplicas": context.desired,
        "currentMetrics": context.metrics,
        "conditions": context.conditions,
    }
    status |= non_empty(currentReplicas=context.current)
    last_scale_time = time_text(context.now) if context.is_scaled else old_status.get("lastScaleTime")
    if last_scale_time is not None:
        status["lastScaleTime"] = last_scale_time
    if all((old_status.get(f) or None) == (status.get(f) or None) for f in {**old_status, **status}):
        return None
    return update_status(AUTOSCALERS, context.hpa, status)


def _status_on_error(context: _SyncContext) -> Update | Literal["none", "same"]:
    """Return the status for a failed update of the scale: desiredReplicas stays unchanged."""
    if not context.is_scaled:
        return "same"
    old_status = status_of(context.hpa)
    message = "the HPA controller was unable to update the target scale: {error}"
    failed = replace(context, desired=old_status.get("desiredReplicas", 0), is_scaled=False)
    failed.set_condition(_ABLE, False, "FailedUpdateScale", message)
    return _status_update(failed) or "none"


CONTROLLERS = (
    Controller(
        name="horizontal-pod-autoscaler",
        watches=(Watch(AUTOSCALERS, own_key),),
        take_snapshot=take_snapshot,
        decide=decide,
        views=(PodsByLabel,),
    ),
)
