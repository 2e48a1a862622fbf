"""Sync one Job (Kubernetes: pkg/controller/job/job_controller.go, syncJob).

    adopt and release pods -> check for success or failure -> create or delete pods -> count finished pods -> finish

Changes of pods are batched: the sync is a second after the first change (syncJobBatchPeriod). A new or changed Job is synced
at once.
"""

from collections.abc import Sequence
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import SECOND, Instant
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.times import time_text
from quorate.simulator.controllers import slowstart
from quorate.simulator.controllers.adoption import claim_objects
from quorate.simulator.controllers.job import conditions, ending, pods
from quorate.simulator.controllers.job.conditions import COMPLETE, MET, SUSPENDED, new_condition
from quorate.simulator.controllers.job.manage import PodChanges, manage_job
from quorate.simulator.controllers.job.names import JOBS, PODS, TRACKING, is_suspended
from quorate.simulator.controllers.job.snapshot import Memory, Snapshot
from quorate.simulator.controllers.job.sync_context import SyncContext
from quorate.simulator.controllers.job.tracking import StatusStep, track_job_status
from quorate.simulator.controllers.pod_control import delete_pod
from quorate.simulator.runtime.plan import Action, ActionEvents, Plan, RecordEvent, Update

SYNC_BATCH_PERIOD = SECOND
_COMPLETION_MODES = ("NonIndexed", "Indexed")


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    job, memory = snapshot.job, snapshot.memory
    generation = job["metadata"].get("generation", 0)
    if generation == memory.generation:
        due = now + SYNC_BATCH_PERIOD if memory.due is None else memory.due
        at = due if memory.timer is None else min(due, memory.timer)
        if now < at:
            return Plan(requeue_at=at, memory=memory._replace(due=due))
    if job["spec"].get("completionMode", "NonIndexed") not in _COMPLETION_MODES:
        message = "Skipped Job sync because completion mode is unknown"
        return Plan(
            (RecordEvent(job, "Warning", "UnknownCompletionMode", message),), memory=_after_sync(memory, generation)
        )
    selector = selectors.selector(job["spec"].get("selector"))
    claims, owned = claim_objects(job, PODS, snapshot.pods(), selector, finalizer=TRACKING)
    if claims:
        return Plan(tuple(claims), memory=memory._replace(generation=-1))
    return _sync_job(job, owned, _after_sync(memory, generation), now)


def _after_sync(memory: Memory, generation: int) -> Memory:
    return memory._replace(generation=generation, due=None, timer=None)


def _sync_job(job: Obj, owned: Sequence[Obj], memory: Memory, now: Instant) -> Plan:
    old_status = job.get("status") or {}
    context = SyncContext(job, owned, memory.record)
    status = {**old_status}
    if not old_status.get("startTime") and not is_suspended(job):
        status["startTime"] = time_text(now)
    condition = ending.finished_condition(context, status.get("startTime"), now)
    changes, events = PodChanges(), list[Action]()
    if condition is not None:
        changes = _delete_active_pods(context)
    else:
        if not is_terminating(job):
            changes = manage_job(context, now)
        active = len(context.active) + len(changes.creations) - changes.deleted
        if ending.is_complete(context, active):
            condition = new_condition(MET, "True", *ending.COMPLETIONS_REACHED, now)
        elif not is_terminating(job):
            status, events = _update_suspended(job, status, now)
    step = step_without_new_pods = track_job_status(
        context, *_with_pod_counts(job, status, context, changes), condition, now
    )
    if changes.creations:
        step_without_new_pods = track_job_status(
            context, *_with_pod_counts(job, status, context, PodChanges()), condition, now
        )
    timers = [changes.retry_at, ending.deadline(job, status.get("startTime")) if condition is None else None]
    memory = memory._replace(timer=min((at for at in timers if at is not None), default=None))
    if step.status is not None:
        memory = memory._replace(record=context.record)
    return _plan(_SyncResult(job, step, step_without_new_pods, changes, events, len(owned)), memory, now)


def _delete_active_pods(context: SyncContext) -> PodChanges:
    """Delete the active pods of a finished Job. They still count as succeeded or failed."""
    deletions: list[Action] = [delete_pod(context.job, pod["metadata"]["name"]) for pod in context.active]
    return PodChanges((), deletions, len(deletions), sum(is_ready(pod) for pod in context.active))


def _update_suspended(job: Obj, status: Obj, now: Instant) -> tuple[Obj, list[Action]]:
    """Update the Suspended condition. startTime is removed on suspension and reset on resumption."""
    current = status.get("conditions") or []
    if is_suspended(job):
        updated = conditions.ensure_condition(
            current, new_condition(SUSPENDED, "True", "JobSuspended", "Job suspended", now)
        )
        status = {k: v for k, v in status.items() if k != "startTime"}
        event = RecordEvent(job, "Normal", "Suspended", "Job suspended")
    else:
        updated = conditions.ensure_condition(
            current, new_condition(SUSPENDED, "False", "JobResumed", "Job resumed", now)
        )
        event = RecordEvent(job, "Normal", "Resumed", "Job resumed")
        if updated is not current:
            status = {**status, "startTime": time_text(now)}
    if updated is current:
        return status, []
    return {**status, "conditions": updated}, [event]


def _with_pod_counts(job: Obj, status: Obj, context: SyncContext, changes: PodChanges) -> tuple[Obj, bool]:
    """Return the status with the counts of active, ready and terminating pods, and whether it differs from the stored one."""
    old_status = job.get("status") or {}
    out = {k: v for k, v in status.items() if k != "active"}
    active = len(context.active) + len(changes.creations) - changes.deleted
    if active:
        out["active"] = active
    out |= {"ready": context.ready - changes.deleted_ready, "terminating": context.terminating + changes.deleted}
    fields = ("active", "ready", "terminating", "conditions")
    return out, any(out.get(field) != old_status.get(field) for field in fields)


class _SyncResult(NamedTuple):
    """The result of one sync. `step_without_new_pods`: `step` if no pod can be created. `pod_count`: existing pods."""

    job: Obj
    step: StatusStep
    step_without_new_pods: StatusStep
    changes: PodChanges
    events: Sequence[Action]
    pod_count: int


def _plan(result: _SyncResult, memory: Memory, now: Instant) -> Plan:
    """Order the writes: pods, status, finalizers, final status.

    If creating pods failed in the last sync, they come last, so that finished pods are counted anyway.
    """
    job, changes = result.job, result.changes
    failing = bool(changes.creations) and result.pod_count <= memory.pods
    memory = memory._replace(pods=result.pod_count if changes.creations else -1)
    step = result.step_without_new_pods if failing else result.step
    status_writes = [*result.events, *_status_writes(job, step)]
    batches = slowstart.batches((create,) for create in changes.creations)
    if not status_writes and not batches and not changes.deletions:
        return Plan(requeue_at=memory.timer, memory=memory)
    memory = memory._replace(due=now + SYNC_BATCH_PERIOD)
    if failing:
        return Plan(requeue_at=memory.timer, memory=memory, batches=((tuple(status_writes),), *batches))
    last = status_writes[-1] if status_writes else None
    if isinstance(last, Update):
        status_writes.pop()
    else:
        last = None
    status_on_error = result.step_without_new_pods.status if changes.creations else None
    return Plan(
        (*changes.deletions, *status_writes),
        last,
        memory.timer,
        memory,
        batches=batches,
        status_on_error=Update(JOBS, {**job, "status": status_on_error}, "status")
        if status_on_error is not None
        else "none",
    )


def _status_writes(job: Obj, step: StatusStep) -> list[Action]:
    """Return the writes of status, finalizers, final status. The last has no resourceVersion, as the first changes it."""
    actions: list[Action] = []
    if step.status is not None:
        actions.append(Update(JOBS, {**job, "status": step.status}, "status"))
    actions += [pods.remove_tracking_finalizer(pod) for pod in step.finished_pods]
    if step.final_status is None:
        return actions
    meta = {k: v for k, v in job["metadata"].items() if k != "resourceVersion"}
    events = ActionEvents()
    if step.finished is not None:
        completions = job["spec"].get("completions")
        if (
            step.finished["type"] == COMPLETE
            and completions is not None
            and step.final_status.get("succeeded", 0) > completions
        ):
            message = "Too many succeeded pods running after completion count reached"
            actions.append(RecordEvent(job, "Warning", "TooManySucceededPods", message))
        events = ActionEvents(_finished_event(job, step.finished))
    return [*actions, Update(JOBS, {**job, "metadata": meta, "status": step.final_status}, "status", events)]


def _finished_event(job: Obj, finished: Obj) -> RecordEvent:
    if finished["type"] == COMPLETE:
        return RecordEvent(job, "Normal", "Completed", "Job completed")
    return RecordEvent(job, "Warning", finished.get("reason", ""), finished.get("message", ""))
