"""Limit the desired replicas by stabilization windows and scaling policies (Kubernetes: normalizeDesiredReplicas...)."""

from collections.abc import Iterable
from math import ceil
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant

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
    return _normalize_with_behavior(spec["behavior"], history, current, desired, min_replicas, max_replicas, now)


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


def _normalize_with_behavior(
    behavior: Obj,
    history: ScalingHistory,
    current: int,
    desired: int,
    min_replicas: int,
    max_replicas: int,
    now: Instant,
) -> NormalizedReplicas:
    up, down = behavior["scaleUp"], behavior["scaleDown"]
    stabilized, history = _stabilize(up, down, history, current, desired, now)
    able_to_scale = _READY
    if stabilized != desired:
        able_to_scale = _SCALE_UP_STABILIZED if desired >= current else _SCALE_DOWN_STABILIZED
    replicas, condition = _limit_rate(up, down, history, current, stabilized, min_replicas, max_replicas, now)
    return NormalizedReplicas(replicas, able_to_scale, (replicas != stabilized, *condition), history)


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
    up: Obj,
    down: Obj,
    history: ScalingHistory,
    current: int,
    desired: int,
    min_replicas: int,
    max_replicas: int,
    now: Instant,
) -> tuple[int, tuple[str, str]]:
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
    return max(limits) if take_max else min(limits)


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
