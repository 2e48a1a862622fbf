"""One sync of a pod by its kubelet: events, at most one status update, and the final delete."""

from quorate.kube.clock import SECOND, Duration, Instant
from quorate.simulator.nodes.simulated.advance import advance, new_lifecycle
from quorate.simulator.nodes.simulated.lifecycle import PodLifecycle
from quorate.simulator.nodes.simulated.resize import advance_resize
from quorate.simulator.nodes.simulated.status import status
from quorate.simulator.nodes.simulated.sync import Idle, Snapshot, SyncContext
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
