"""One sync of a pod by its kubelet: events, at most one status update, and the final delete."""

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.pod import is_finished
from quorate.kube.times import parse_time
from quorate.simulator.nodes.simulated.advance import advance, new_lifecycle
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle, Terminated
from quorate.simulator.nodes.simulated.resize import advance_resize
from quorate.simulator.nodes.simulated.status import status
from quorate.simulator.nodes.simulated.sync import BACKOFF, Idle, Snapshot, SyncContext
from quorate.simulator.runtime.plan import Delete, Plan, Update

REJECTION_DELAY: Duration = 3 * SECOND
"""Until a rejected pod is Failed. Its controller then creates the next one: clusters get one every few seconds (k/k#114637)."""


def decide(snapshot: Snapshot | Idle, now: Instant) -> Plan:
    """While its node is down, nothing happens to a pod, and its timers do not run."""
    if isinstance(snapshot, Idle):
        return Plan(memory=snapshot.lifecycle)
    sync = SyncContext(snapshot, now)
    lifecycle = snapshot.lifecycle or _admit(sync)
    if lifecycle.phase and not sync.stopping and not (sync.pod.get("status") or {}).get("startTime"):
        post_at = lifecycle.start_time + REJECTION_DELAY
        if now < post_at:
            return Plan(tuple(sync.actions), requeue_at=post_at, memory=lifecycle)
    lifecycle = advance(sync, lifecycle)
    if snapshot.resize is not None or lifecycle.resize:
        lifecycle = advance_resize(sync, lifecycle)
    update = None
    if not (sync.stopping and any(isinstance(a, Delete) for a in sync.actions)):
        new_status = status(sync, lifecycle)
        if new_status != sync.pod.get("status"):
            update = Update("pods", {**sync.pod, "status": new_status}, "status")
    return Plan(tuple(sync.actions), update, sync.requeue_at, lifecycle)


def _admit(sync: SyncContext) -> PodLifecycle:
    lifecycle = new_lifecycle(sync.pod, sync.now)
    if sync.snapshot.rejection is None:
        return lifecycle
    reason, message = sync.snapshot.rejection
    sync.record_event("Warning", reason, message)
    return PodLifecycle(
        lifecycle.uid,
        lifecycle.start_time,
        init_containers=lifecycle.init_containers,
        containers=lifecycle.containers,
        phase="Failed",
        reason=reason,
        message=f"Pod was rejected: {message}",
    )


# Rebuilds the lifecycle of a pod from its API status, after a restart of its kubelet. Running containers keep running.


def recover(pod: Obj, now: Instant) -> PodLifecycle | None:
    """Return None for a pod that no kubelet has accepted yet."""
    status = pod.get("status") or {}
    start_time = _instant(status.get("startTime"), None)
    if start_time is None:
        return None
    spec, policy = pod["spec"], "" if is_finished(pod) else pod["spec"].get("restartPolicy", "Always")
    own = {c["name"]: c for c in status.get("containerStatuses") or ()}
    init = {c["name"]: c for c in status.get("initContainerStatuses") or ()}
    return PodLifecycle(
        pod["metadata"]["uid"],
        start_time,
        address=status.get("podIP") or "",
        init_containers=tuple(
            _container(s, init.get(s["name"]), policy, True, now) for s in spec.get("initContainers") or ()
        ),
        containers=tuple(_container(s, own.get(s["name"]), policy, False, now) for s in spec.get("containers") or ()),
        phase=status["phase"] if is_finished(pod) else "",
        reason=status.get("reason") or "",
        message=status.get("message") or "",
    )


def _container(spec: Obj, found: Obj | None, policy: str, init: bool, now: Instant) -> Container:
    if found is None:
        return Container(spec["name"], spec["image"], since=now)
    state = found.get("state") or {}
    attempt = int(found.get("restartCount") or 0)
    last_termination = _terminated((found.get("lastState") or {}).get("terminated"), attempt - 1, now)
    wait = BACKOFF.first if attempt else 0
    if state.get("running"):
        since = _instant(state["running"].get("startedAt"), now) or now
        return Container(
            spec["name"],
            spec["image"],
            "running",
            since=since,
            attempt=attempt,
            ready=bool(found.get("ready")),
            startup_passed_at=since if found.get("started") else None,
            crash_backoff=wait,
            crash_backoff_since=since,
            last_termination=last_termination,
        )
    termination = _terminated(state.get("terminated"), attempt, now)
    if termination is not None:
        restarts = termination.code != 0 if init or policy == "OnFailure" else policy == "Always"
        return Container(
            spec["name"],
            spec["image"],
            "terminated",
            since=termination.finished,
            due=now if restarts else None,
            attempt=attempt,
            termination=termination,
            last_termination=last_termination,
            ready=bool(found.get("ready")),
            crash_backoff=wait,
            crash_backoff_since=now,
        )
    waiting = state.get("waiting") or {}
    return Container(
        spec["name"],
        spec["image"],
        reason=waiting.get("reason") or "",
        message=waiting.get("message") or "",
        since=now,
        due=now if last_termination is not None else None,
        attempt=attempt,
        crash_backoff=wait,
        crash_backoff_since=now,
        last_termination=last_termination,
    )


def _terminated(found: Obj | None, attempt: int, now: Instant) -> Terminated | None:
    if not found:
        return None
    started, finished = _instant(found.get("startedAt"), now) or now, _instant(found.get("finishedAt"), now) or now
    return Terminated(int(found.get("exitCode") or 0), found.get("reason") or "", started, finished, max(0, attempt))


def _instant(text: str | None, default: Instant | None) -> Instant | None:
    try:
        return parse_time(text) if text else default
    except ValueError:
        return default
