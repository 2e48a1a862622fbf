"""Calculate the replicas for a resource metric (Kubernetes: podautoscaler/replica_calculator.go)."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from math import ceil
from typing import NamedTuple

from quorate.kube import Obj, quantity
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.pod import condition, is_terminating, phase
from quorate.kube.times import parse_time
from quorate.simulator.controllers.horizontalpodautoscaler.usage import WINDOW, MetricsError, Usage, of_pods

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


@dataclass(frozen=True, slots=True)
class Groups:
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
        name, state = pod["metadata"]["name"], phase(pod)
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
    ready, started = condition(pod, "Ready"), pod["status"].get("startTime")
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

    def default_usage(_: str) -> int:
        return target

    first, _, average = ratio(usage)
    return Proposal(_replicas(usage, groups, first, ratio, default_usage, current, tolerance), None, average)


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
        spec, name = pod["spec"], pod["metadata"]["name"]
        pod_request = ((spec.get("resources") or {}).get("requests") or {}).get(resource)
        if pod_request is not None and not container:
            requests[name] = quantity.milli(pod_request)
            continue
        sidecars = [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]
        total = 0
        for container_spec in (*spec["containers"], *sidecars):
            if container in ("", container_spec["name"]):
                request = ((container_spec.get("resources") or {}).get("requests") or {}).get(resource)
                if request is None:
                    raise MetricsError(
                        f"missing request for {resource} in container {container_spec['name']} of Pod {name}"
                    )
                total += quantity.milli(request)
        requests[name] = total
    return requests
