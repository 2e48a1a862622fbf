"""Sync one autoscaler, every 15 s (Kubernetes: podautoscaler/horizontal.go, reconcileAutoscaler)."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.conditions import set_condition
from quorate.kube.times import time_text
from quorate.simulator.controllers.horizontalpodautoscaler import limits, metrics
from quorate.simulator.controllers.horizontalpodautoscaler.limits import ScalingHistory, TimedValue
from quorate.simulator.controllers.horizontalpodautoscaler.metrics import InvalidMetric
from quorate.simulator.controllers.horizontalpodautoscaler.snapshot import AUTOSCALERS, Memory, Snapshot
from quorate.simulator.runtime.plan import Action, ActionEvents, Plan, RecordEvent, Update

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
        self.actions.append(RecordEvent(self.hpa, "Warning", reason, message))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    hpa, memory = snapshot.hpa, snapshot.memory
    if memory is None:
        memory = Memory(hpa["metadata"]["uid"], now + PERIOD)
    if now < memory.next_sync:
        return Plan(requeue_at=memory.next_sync, memory=memory)
    memory = memory._replace(next_sync=now + PERIOD)
    old_status = hpa.get("status") or {}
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
        history = limits.drop_scale_event(history, *memory.last_scaling)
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
            _set_status(context, current, context.desired, statuses)
            return history
        reason = f"{name} above target" if proposal > current else "All metrics below target"
        normalized = limits.normalize_desired_replicas(hpa, history, current, proposal, context.now)
        context.set_condition(_ABLE, True, *normalized.able_to_scale)
        context.set_condition(_LIMITED, *normalized.scaling_limited)
        desired, history = normalized.replicas, normalized.history
    _set_status(context, current, desired, statuses)
    if desired != current:
        _rescale(context, snapshot, desired, reason)
        history = limits.store_scale_event(hpa, history, current, desired, context.now)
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
    value: object = snapshot.target
    for key in snapshot.resource.replicas if snapshot.resource is not None else ():
        value = value.get(key) if isinstance(value, dict) else None
    return value if isinstance(value, int) else 0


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
        result = metrics.compute_replicas_for_metric(context.hpa, metric, snapshot.pods, current, context.now)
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
    namespace = context.hpa["metadata"]["namespace"]
    names = " ".join(f"{{{name} {namespace}}}" for name in snapshot.conflicting_autoscalers)
    message = f"pods by selector {snapshot.selector.text()} are controlled by multiple HPAs: [{names}]"
    context.add_warning("AmbiguousSelector", message)
    context.set_condition(_ACTIVE, False, "AmbiguousSelector", message)
    context.add_warning("FailedComputeMetricsReplicas", message)
    return False


def _set_status(context: _SyncContext, current: int, desired: int, statuses: Sequence[Obj] | None) -> None:
    context.current, context.desired = current, desired
    context.metrics = None if statuses is None else list(statuses)


def _rescale(context: _SyncContext, snapshot: Snapshot, desired: int, reason: str) -> None:
    assert snapshot.target is not None and snapshot.resource is not None
    message = f"New size: {desired}; reason: {reason}"
    events = ActionEvents(
        RecordEvent(context.hpa, "Normal", "SuccessfulRescale", message),
        RecordEvent(context.hpa, "Warning", "FailedRescale", f"{message}; error: {{error}}"),
    )
    scaled_target = _with_value(snapshot.target, snapshot.resource.replicas, desired)
    context.actions.append(Update(snapshot.resource.name, scaled_target, "scale", events))
    context.set_condition(
        _ABLE, True, "SucceededRescale", f"the HPA controller was able to update the target scale to {desired}"
    )
    context.is_scaled = True


def _with_value(obj: Obj, path: Sequence[str], value: int) -> Obj:
    if len(path) == 1:
        return {**obj, path[0]: value}
    return {**obj, path[0]: _with_value(obj.get(path[0]) or {}, path[1:], value)}


def _status_update(context: _SyncContext) -> Update | None:
    old_status = context.hpa.get("status") or {}
    status: Obj = {
        "desiredReplicas": context.desired,
        "currentMetrics": context.metrics,
        "conditions": context.conditions,
    }
    if context.current:
        status["currentReplicas"] = context.current
    last_scale_time = time_text(context.now) if context.is_scaled else old_status.get("lastScaleTime")
    if last_scale_time is not None:
        status["lastScaleTime"] = last_scale_time
    if all((old_status.get(f) or None) == (status.get(f) or None) for f in {**old_status, **status}):
        return None
    return Update(AUTOSCALERS, {**context.hpa, "status": status}, "status")


def _status_on_error(context: _SyncContext) -> Update | Literal["none", "same"]:
    """Return the status for a failed update of the scale: desiredReplicas stays unchanged."""
    if not context.is_scaled:
        return "same"
    old_status = context.hpa.get("status") or {}
    message = "the HPA controller was unable to update the target scale: {error}"
    failed = _SyncContext(
        context.hpa,
        context.now,
        list(context.conditions),
        context.current,
        old_status.get("desiredReplicas", 0),
        context.metrics,
    )
    failed.set_condition(_ABLE, False, "FailedUpdateScale", message)
    return _status_update(failed) or "none"
