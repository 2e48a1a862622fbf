"""One scheduling attempt for one pod: bind it, assume it while its volumes are bound, or report why it is unschedulable."""

from typing import Any, Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import condition_of, new_condition, updated_pod_condition
from quorate.kube.ports import Reader
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    NO_EVENTS,
    NOTHING,
    Action,
    ActionEvents,
    Bind,
    Delete,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
)
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.cycle import (
    NO_CLAIMS_TO_DEALLOCATE,
    NO_CYCLE_STATE,
    Cycle,
    Diagnosis,
    fit_error,
    note,
    preempt,
    select_host,
)
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import SCHEDULER, PodInfo, is_gated, is_pending, nominated_node
from quorate.simulator.scheduler.view import Cluster, ClusterView
from quorate.simulator.scheduler.volumes import (
    BIND_TIMEOUT,
    TIMEOUT_MESSAGE,
    PodVolumes,
    binding_failure,
    binding_requests,
    binding_status,
)

# The state for one scheduling attempt of a pod, and the scheduler's memory of the last attempt.


class UnschedulablePod(NamedTuple):
    """No node fitted when the view was at `version`. Without a change, the pod is not retried before `retry_at`.

    After an error (`errors` in a row) changes do not shorten the wait, and `version` is None.
    """

    version: int | None
    retry_at: Instant
    errors: int = 0


class AssumedPod(NamedTuple):
    """A pod that is assumed on `node` until it is bound; its volumes must be bound by `until`."""

    node: str
    until: Instant
    errors: int = 0


class Snapshot(NamedTuple):
    pod: PodInfo
    cluster: Cluster
    memory: UnschedulablePod | AssumedPod | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None for a pod that is deleted, assigned, terminating, finished, or another scheduler's."""
    view = reader.view(ClusterView)
    info = view.pending.get(key)
    if info is None:
        pod = reader.get("pods", *key)
        if pod is None or not is_pending(pod):
            return None
        info = view.pods.get(key) or PodInfo(pod)
    return Snapshot(info, Cluster(view, reader), memory)


FLUSH_INTERVAL: Duration = 5 * MINUTE
"""An unschedulable pod is retried after this time even if nothing has changed."""
BACKOFF = Backoff(SECOND, 10 * SECOND)
"""podInitialBackoffSeconds and podMaxBackoffSeconds."""
KEEP_NOMINATION: str | None = None
"""Leave status.nominatedNodeName as it is."""
NOT_FOUND = frozenset(("NotFound",))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    """Pure: `snapshot.cluster` is only read, apart from its caches."""
    pod, view, memory = snapshot.pod, snapshot.cluster.view, snapshot.memory
    if is_gated(pod.pod):
        return _gated(pod, now)
    if isinstance(memory, AssumedPod) or view.is_assumed(pod.key):
        assumed = memory if isinstance(memory, AssumedPod) else AssumedPod(nominated_node(pod.pod), now + BIND_TIMEOUT)
        return _wait_for_volumes(snapshot, assumed, now)
    if isinstance(memory, UnschedulablePod) and memory.version in (None, view.version) and now < memory.retry_at:
        return Plan(requeue_at=memory.retry_at, memory=memory)
    if not view.nodes():
        return _unschedulable(snapshot, framework.NO_NODES, "", (), now)
    cycle = Cycle(pod, snapshot.cluster)
    nodes = cycle.find_nodes()
    if not nodes:
        return _reject(snapshot, cycle, cycle.diagnose(), now)
    return _assign(snapshot, cycle, select_host(pod, snapshot.cluster, nodes, cycle.first), now)


def _assign(snapshot: Snapshot, cycle: Cycle, node: NodeInfo, now: Instant) -> Plan:
    pod = snapshot.pod
    volumes: PodVolumes = cycle.pod_volumes(node)
    if not volumes.static_bindings and not volumes.dynamic_provisions:
        return Plan((_bind(pod, node.name),))
    actions: list[Action] = []
    if nominated_node(pod.pod) != node.name:
        actions.append(_patch_status(pod, {"nominatedNodeName": node.name}))
    actions += binding_requests(volumes, node.name)
    assumed = AssumedPod(node.name, now + BIND_TIMEOUT, snapshot.memory.errors if snapshot.memory is not None else 0)
    return Plan(tuple(actions), requeue_at=assumed.until, memory=assumed)


def _wait_for_volumes(snapshot: Snapshot, assumed: AssumedPod, now: Instant) -> Plan:
    binding = binding_status(snapshot.pod, assumed.node, snapshot.cluster.view, snapshot.cluster.reader)
    if binding.state == "bound":
        return Plan((_bind(snapshot.pod, assumed.node),))
    if binding.state == "waiting" and now < assumed.until:
        return Plan(requeue_at=assumed.until, memory=assumed)
    reason = binding_failure(binding.reason or TIMEOUT_MESSAGE)
    event, status = _report(snapshot.pod, "SchedulerError", reason, "", now)
    retry_at = now + BACKOFF.delay(assumed.errors)
    return Plan((event,), status, requeue_at=retry_at, memory=UnschedulablePod(None, retry_at, assumed.errors + 1))


def _reject(snapshot: Snapshot, cycle: Cycle, diagnosis: Diagnosis, now: Instant) -> Plan:
    if diagnosis.pre_filter_message:
        return _unschedulable(snapshot, fit_error(diagnosis, NO_CYCLE_STATE), KEEP_NOMINATION, (), now)
    preemption = preempt(cycle, diagnosis)
    if preemption.victims:
        assert preemption.nominate is not None
        actions = _preemption_actions(snapshot, preemption.nominate, preemption.victims, now)
        return _unschedulable(snapshot, fit_error(diagnosis, ""), preemption.nominate, actions, now)
    after = f"{NO_CLAIMS_TO_DEALLOCATE}, preemption: {preemption.message}"
    return _unschedulable(snapshot, fit_error(diagnosis, after), preemption.nominate, (), now)


def _unschedulable(
    snapshot: Snapshot, message: str, nominate: str | None, actions: tuple[Action, ...], now: Instant
) -> Plan:
    event, status = _report(snapshot.pod, "Unschedulable", message, nominate, now)
    retry_at = now + FLUSH_INTERVAL
    # The pod's own event and status come first: deleting victims requeues the pod, which must then be known as rejected.
    first = (event,) if status is None else (event, status)
    return Plan(
        (*first, *actions), None, requeue_at=retry_at, memory=UnschedulablePod(snapshot.cluster.view.version, retry_at)
    )


def _preemption_actions(
    snapshot: Snapshot, node: str, victims: tuple[PodInfo, ...], now: Instant
) -> tuple[Action, ...]:
    actions: list[Action] = []
    node_info = snapshot.cluster.view.node(node)
    for other in node_info.nominated.values() if node_info is not None else ():
        if other.priority < snapshot.pod.priority:
            actions.append(_patch_status(other, {"nominatedNodeName": None}))
    for victim in victims:
        if victim.terminating:
            continue
        target = updated_pod_condition(
            victim.pod,
            "DisruptionTarget",
            "True",
            "PreemptionByScheduler",
            f"{SCHEDULER}: preempting to accommodate a higher priority pod",
            now,
        )
        if target is not None:
            actions.append(_patch_status(victim, {"conditions": [target]}, IGNORE_NOT_FOUND))
        event = _event(
            victim, "Normal", "Preempting", "Preempted", f"Preempted by pod {snapshot.pod.uid} on node {node}"
        )
        events = ActionEvents(event, ignore=NOT_FOUND)
        actions.append(Delete(Ref("pods", *victim.key), uid=victim.uid, events=events))
    return tuple(actions)


def _bind(pod: PodInfo, node: str) -> Bind:
    namespace, name = pod.key
    event = _event(pod, "Normal", "Binding", "Scheduled", f"Successfully assigned {namespace}/{name} to {node}")
    failed = _event(pod, "Warning", "Scheduling", "FailedScheduling", "binding rejected: {error}")
    return Bind(namespace, name, pod.uid, node, ActionEvents(event, failed, NOT_FOUND))


def _report(
    pod: PodInfo, reason: str, message: str, nominate: str | None, now: Instant
) -> tuple[RecordEvent, Patch | None]:
    """Return the event, and the status patch; None if the status already says the same."""
    event = _event(pod, "Warning", "Scheduling", "FailedScheduling", note(message))
    body: Obj = {}
    unscheduled = updated_pod_condition(pod.pod, "PodScheduled", "False", reason, message, now)
    if unscheduled is not None:
        body["conditions"] = [unscheduled]
    if nominate is not KEEP_NOMINATION and nominated_node(pod.pod) != nominate:
        body["nominatedNodeName"] = nominate or None
    return event, _patch_status(pod, body) if body else None


def _gated(pod: PodInfo, now: Instant) -> Plan:
    """The API server writes this condition when it creates a gated pod. It is missing if the pod was created otherwise."""
    if condition_of(pod.pod, "PodScheduled") is not None:
        return NOTHING
    message = "Scheduling is blocked due to non-empty scheduling gates"
    gated = new_condition("PodScheduled", "False", now, reason="SchedulingGated", message=message)
    return Plan((), _patch_status(pod, {"conditions": [gated]}))


def _patch_status(pod: PodInfo, body: Obj, events: ActionEvents = NO_EVENTS) -> Patch:
    return Patch(Ref("pods", *pod.key), {"status": body}, "strategic", "status", events)


def _event(pod: PodInfo, type: Literal["Normal", "Warning"], action: str, reason: str, message: str) -> RecordEvent:
    return RecordEvent(pod.pod, type, reason, message, SCHEDULER, style="series", action=action)
