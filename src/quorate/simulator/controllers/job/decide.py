"""Sync one Job (Kubernetes: pkg/controller/job/job_controller.go, syncJob).

    adopt and release pods -> check for success or failure -> create or delete pods -> count finished pods -> finish

Changes of pods are batched: the sync is a second after the first change (syncJobBatchPeriod). A new or changed Job is synced
at once.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import (
    conditions_of,
    generation_of,
    is_terminating,
    name_of,
    non_empty,
    status_of,
    uid_of,
    unconditional,
    without,
)
from quorate.kube.pod import is_finished, is_ready, phase
from quorate.kube.times import parse_time, time_text
from quorate.simulator.controllers import pod_control as slowstart
from quorate.simulator.controllers.adoption import claim_objects, selector_of
from quorate.simulator.controllers.job import pods
from quorate.simulator.controllers.job import pods as backoff
from quorate.simulator.controllers.job import pods as conditions
from quorate.simulator.controllers.job import pods as failure
from quorate.simulator.controllers.job import pods as indexes
from quorate.simulator.controllers.job import pods as success
from quorate.simulator.controllers.job.pods import (
    COMPLETE,
    FAILED,
    JOBS,
    MET,
    PODS,
    SUSPENDED,
    TARGET,
    TRACKING,
    BackoffRecord,
    Indexes,
    ensure_condition,
    fails_index,
    find_true_condition,
    has_failed,
    index_of,
    is_indexed,
    is_per_index,
    is_suspended,
    is_tracked,
    match_pod_failure_policy,
    new_condition,
    of,
    only_replace_failed_pods,
)
from quorate.simulator.controllers.job.snapshot import Memory, Snapshot
from quorate.simulator.controllers.pod_control import delete_pod
from quorate.simulator.runtime.controller import (
    Action,
    ActionEvents,
    Create,
    Plan,
    RecordEvent,
    Update,
    earliest,
    normal,
    update_status,
    warning,
)

# The pods of a Job and their counts in one sync (Kubernetes: syncJobCtx).


class SyncContext:
    """active, stopping            pods neither finished nor terminating; terminating pods that have not finished
    ready                       number of active pods that are Ready
    succeeded, failed           total numbers, including pods not yet in the status; for Indexed Jobs succeeded indexes
    record                      the back-off record, including the newly finished pods
    *_indexes                   only for Indexed Jobs; failed_indexes only with backoffLimitPerIndex, else None
    pods_with_delayed_deletion  index -> failed pod, kept until its replacement has taken over the failure count
    """

    def __init__(self, job: Obj, pods: Sequence[Obj], record: BackoffRecord) -> None:
        self.job, self.pods = job, pods
        status = status_of(job)
        uncounted = status.get("uncountedTerminatedPods") or {}
        self.uncounted_succeeded: list[str] = list(uncounted.get("succeeded") or ())
        self.uncounted_failed: list[str] = list(uncounted.get("failed") or ())
        self.active = [pod for pod in pods if not is_finished(pod) and not is_terminating(pod)]
        self.stopping = [pod for pod in pods if not is_finished(pod) and is_terminating(pod)]
        self.terminating = len(self.stopping)
        self.ready = sum(is_ready(pod) for pod in self.active)
        succeeded = self._newly_finished(self.uncounted_succeeded, lambda pod: phase(pod) == "Succeeded")
        failed = self._newly_finished(self.uncounted_failed, self._has_failed)
        self.succeeded: int = status.get("succeeded", 0) + len(succeeded) + len(self.uncounted_succeeded)
        counting = sum(match_pod_failure_policy(job, pod).counts_as_failure for pod in failed)
        self.failed: int = status.get("failed", 0) + counting + len(self.uncounted_failed)
        self.record = backoff.update_record(record, succeeded, failed)
        self.previously_succeeded_indexes = self.succeeded_indexes = Indexes()
        self.failed_indexes: Indexes | None = None
        self.pods_with_delayed_deletion: dict[int, Obj] = {}
        if is_indexed(job):
            self._count_indexes(status)

    @property
    def completions(self) -> int:
        return self.job["spec"].get("completions") or 0

    def is_valid_index(self, index: int | None) -> bool:
        """Whether the index is below spec.completions."""
        return index is not None and index < self.completions

    def _has_failed(self, pod: Obj) -> bool:
        return has_failed(pod, self.job)

    def _newly_finished(self, uncounted: Iterable[str], predicate: Callable[[Obj], bool]) -> list[Obj]:
        """Return tracked pods that fulfil `predicate` and are not in uncountedTerminatedPods."""
        known = set(uncounted)
        indexed = is_indexed(self.job)
        return [
            pod
            for pod in self.pods
            if is_tracked(pod)
            and uid_of(pod) not in known
            and (not indexed or self.is_valid_index(index_of(pod)))
            and predicate(pod)
        ]

    def _count_indexes(self, status: Obj) -> None:
        job, tracked = self.job, [pod for pod in self.pods if is_tracked(pod) and self.is_valid_index(index_of(pod))]
        self.previously_succeeded_indexes = indexes.parse(status.get("completedIndexes") or "", self.completions)
        self.succeeded_indexes = self.previously_succeeded_indexes | indexes.of(
            index_of(pod) for pod in tracked if phase(pod) == "Succeeded"
        )
        self.succeeded = len(self.succeeded_indexes)
        if not is_per_index(job):
            return
        known_failed = indexes.parse(status.get("failedIndexes") or "", self.completions)
        self.failed_indexes = known_failed | indexes.of(index_of(pod) for pod in tracked if fails_index(job, pod))
        settled = self.succeeded_indexes | self.failed_indexes | indexes.of(index_of(pod) for pod in self.active)
        for pod in tracked:
            index = index_of(pod)
            if index is None or index in settled or not has_failed(pod, job):
                continue
            last = self.pods_with_delayed_deletion.get(index)
            if last is None or (
                backoff.index_failures(last) <= backoff.index_failures(pod)
                and backoff.finish_time(pod) >= backoff.finish_time(last)
            ):
                self.pods_with_delayed_deletion[index] = pod


# Whether a Job has succeeded or failed, and why (Kubernetes: syncJob).

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")


def deadline(job: Obj, started: str | None) -> Instant | None:
    """Return the end of activeDeadlineSeconds; None if unset, not started or suspended."""
    seconds = job["spec"].get("activeDeadlineSeconds")
    if seconds is None or started is None or is_suspended(job):
        return None
    return parse_time(started) + int(seconds) * SECOND


def finished_condition(context: SyncContext, started: str | None, now: Instant) -> Obj | None:
    """Return the condition that ends the Job, None while it runs. An existing condition goes before new reasons."""
    job = context.job
    conditions = conditions_of(job)
    met = find_true_condition(conditions, MET)
    if met is not None:
        return met
    target = find_true_condition(conditions, TARGET)
    if target is not None:
        return new_condition(FAILED, "True", target.get("reason", ""), target.get("message", ""), now)
    reason = _failure_reason(context, started, now)
    if reason is not None:
        return new_condition(TARGET, "True", *reason, now)
    if is_indexed(job):
        message = success.match_success_policy(job, context.succeeded_indexes)
        if message is not None:
            return new_condition(MET, "True", "SuccessPolicy", message, now)
    return None


def _failure_reason(context: SyncContext, started: str | None, now: Instant) -> tuple[str, str] | None:
    job, spec = context.job, context.job["spec"]
    message = failure.fail_job_message(job, context.pods)
    if message is not None:
        return "PodFailurePolicy", message
    if context.failed > spec.get("backoffLimit", 6) or failure.past_backoff_limit_on_failure(job, context.pods):
        return "BackoffLimitExceeded", "Job has reached the specified backoff limit"
    due = deadline(job, started)
    if due is not None and now >= due:
        return "DeadlineExceeded", "Job was active longer than specified deadline"
    if context.failed_indexes is None:
        return None
    failed, max_failed = len(context.failed_indexes), spec.get("maxFailedIndexes")
    if max_failed is not None and failed > max_failed:
        return "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes"
    if failed and failed + len(context.succeeded_indexes) >= spec["completions"]:
        return "FailedIndexes", "Job has failed indexes"
    return None


def is_complete(context: SyncContext, active: int) -> bool:
    """Whether all completions have succeeded; without spec.completions one success is enough. No pod may be active."""
    completions = context.job["spec"].get("completions")
    enough = context.succeeded > 0 if completions is None else context.succeeded >= completions
    return enough and active == 0


# Create or delete pods to reach the desired number of active ones (Kubernetes: manageJob).

MAX_PODS_PER_SYNC = 500
"""Maximum number of pods that one sync creates or deletes (MaxPodCreateDeletePerSync)."""
MIN_REQUEUE = SECOND


@dataclass(slots=True)
class PodChanges:
    """The changes of active pods. `deleted`: their number. `retry_at`: the end of the back-off; None without one."""

    creations: Sequence[Create] = ()
    deletions: Sequence[Action] = ()
    deleted: int = 0
    deleted_ready: int = 0
    retry_at: Instant | None = None


def manage_job(context: SyncContext, now: Instant) -> PodChanges:
    job = context.job
    if is_suspended(job):
        return _delete_pods(job, pods_to_delete(job, context.active, len(context.active)))
    desired = _desired_active(context)
    surplus = pods_to_delete(job, context.active, max(0, len(context.active) - desired))[:MAX_PODS_PER_SYNC]
    if surplus:
        return _delete_pods(job, surplus)
    terminating = context.terminating if only_replace_failed_pods(job) else 0
    missing = desired - terminating - len(context.active)
    if missing <= 0:
        return PodChanges()
    if not is_per_index(job):
        due = backoff.backoff_end(context.record)
        # Like Kubernetes, requeue at least a second later.
        if context.record.failures and now < due:
            return PodChanges(retry_at=max(due, now + MIN_REQUEUE))
    return _create_pods(context, min(missing, MAX_PODS_PER_SYNC), now)


def _delete_pods(job: Obj, surplus: Sequence[Obj]) -> PodChanges:
    ready = sum(is_ready(pod) for pod in surplus)
    return PodChanges((), pods.delete_uncounted(job, surplus), deleted=len(surplus), deleted_ready=ready)


def _desired_active(context: SyncContext) -> int:
    """Return the desired number of active pods: parallelism, at most the remaining completions.

    Without spec.completions no new pods are created after the first success.
    """
    spec = context.job["spec"]
    parallelism: int = spec.get("parallelism", 1)
    if spec.get("completions") is None:
        return len(context.active) if context.succeeded > 0 else parallelism
    return int(max(0, min(spec["completions"] - context.succeeded, parallelism)))


def _create_pods(context: SyncContext, count: int, now: Instant) -> PodChanges:
    job = context.job
    if not is_indexed(job):
        return PodChanges([pods.create(job, None, None) for _ in range(count)])
    chosen = first_pending_indexes(context, count)
    if is_per_index(job):
        waits = {index: backoff.index_backoff_end(context.pods_with_delayed_deletion.get(index)) for index in chosen}
        ready = [index for index in chosen if waits[index] <= now]
        if chosen and not ready:
            return PodChanges(retry_at=max(min(waits.values()), now + MIN_REQUEUE))
        chosen = ready
    return PodChanges([pods.create(job, index, context.pods_with_delayed_deletion.get(index)) for index in chosen])


def first_pending_indexes(context: SyncContext, count: int) -> list[int]:
    """Return the lowest `count` indexes that have no active pod and have neither succeeded nor failed."""
    used = context.succeeded_indexes | of(index_of(pod) for pod in context.active)
    if only_replace_failed_pods(context.job):
        used |= of(index_of(pod) for pod in context.stopping)
    used |= context.failed_indexes or Indexes()
    return list(islice(used.missing(context.job["spec"]["completions"]), count))


def pods_to_delete(job: Obj, active: Sequence[Obj], at_least: int) -> list[Obj]:
    """Return at least `at_least` active pods to delete.

    Pods with an invalid or duplicate index of an Indexed Job are first, then the others by `sort_for_deletion`.
    """
    surplus: list[Obj] = []
    others = list(active)
    if is_indexed(job):
        by_index: dict[int | None, list[Obj]] = {}
        for pod in active:
            by_index.setdefault(index_of(pod), []).append(pod)
        others = []
        for index in sorted(by_index, key=lambda i: -1 if i is None else i):
            same_index = by_index[index]
            if index is None or index >= job["spec"]["completions"]:
                surplus += same_index
            else:
                ranked = pods.sort_for_deletion(same_index) if len(same_index) > 1 else same_index
                surplus += ranked[:-1]
                others.append(ranked[-1])
    if len(surplus) < at_least:
        surplus += pods.sort_for_deletion(others)[: at_least - len(surplus)]
    return surplus


# Count each finished pod exactly once (Kubernetes: trackJobStatusAndRemoveFinalizers).
#
# A finished pod is first added to status.uncountedTerminatedPods, then loses its finalizer, and only then is counted. So a
# restarted controller can continue after any of these steps. Succeeded indexes are recorded in completedIndexes instead.

MAX_UNCOUNTED_PODS = 500
"""Maximum number of uids in uncountedTerminatedPods, to limit the size of the status."""


class StatusStep(NamedTuple):
    """status         status to write before finalizers are removed; None if unchanged
    finished_pods  pods whose finalizer is to be removed
    final_status   status to write after that; None if unchanged
    finished       the Complete or Failed condition, if `final_status` has it
    """

    status: Obj | None
    finished_pods: Sequence[Obj]
    final_status: Obj | None
    finished: Obj | None


def track_job_status(
    context: SyncContext, status: Obj, changed: bool, finished_condition: Obj | None, now: Instant
) -> StatusStep:
    """Add the counts of finished pods to `status`.

    `changed`: whether `status` differs from the stored one already. `finished_condition`: None while the Job runs.
    """
    job = context.job
    tracked = {uid_of(pod) for pod in context.pods if is_tracked(pod)}
    succeeded, failed = list(context.uncounted_succeeded), list(context.uncounted_failed)
    status, succeeded, failed, counted = _count_untracked(status, succeeded, failed, tracked)
    changed = changed or counted
    finished_pods, new_indexes, is_full = _count_finished(context, finished_condition, succeeded, failed)
    changed = changed or len(succeeded) + len(failed) > len(context.uncounted_succeeded) + len(context.uncounted_failed)
    status = {**status, "uncountedTerminatedPods": non_empty(succeeded=list(succeeded), failed=list(failed))}
    if is_indexed(job):
        status = _with_indexes(status, context, new_indexes)
        old_status = status_of(job)
        changed = changed or any(old_status.get(f) != status.get(f) for f in ("completedIndexes", "failedIndexes"))
    conditions = status.get("conditions") or []
    final_condition = finished_condition
    if finished_condition is not None and (kind := finished_condition["type"]) in (TARGET, MET):
        if kind == TARGET or find_true_condition(conditions, MET) is None:
            conditions, changed = [*conditions, finished_condition], True
        why = finished_condition.get("reason", ""), finished_condition.get("message", "")
        final_condition = new_condition(FAILED if kind == TARGET else COMPLETE, "True", *why, now)
    if conditions:
        status = {**status, "conditions": conditions}
    untracked_uids = {uid_of(pod) for pod in finished_pods}
    final_status, succeeded, failed, counted_more = _count_untracked(
        status, succeeded, failed, tracked - untracked_uids
    )
    final_status = {
        **final_status,
        "uncountedTerminatedPods": non_empty(succeeded=list(succeeded), failed=list(failed)),
    }
    if final_condition is None or is_full or succeeded or failed or final_status.get("terminating"):
        return StatusStep(status if changed else None, finished_pods, final_status if counted_more else None, None)
    final_status = {**final_status, "conditions": ensure_condition(conditions, final_condition)}
    if final_condition["type"] == COMPLETE:
        final_status["completionTime"] = final_condition["lastTransitionTime"]
    return StatusStep(status if changed else None, finished_pods, final_status, final_condition)


def _count_untracked(
    status: Obj, succeeded: list[str], failed: list[str], tracked: set[str]
) -> tuple[Obj, list[str], list[str], bool]:
    """Count recorded pods without finalizer. Return (status, succeeded and failed uids still recorded, whether it changed)."""
    still_tracked = [uid for uid in succeeded if uid in tracked], [uid for uid in failed if uid in tracked]
    out = {**status}
    for field, before, now in (("succeeded", succeeded, still_tracked[0]), ("failed", failed, still_tracked[1])):
        if len(before) != len(now):
            out[field] = out.get(field, 0) + len(before) - len(now)
    return out, *still_tracked, (len(succeeded), len(failed)) != (len(still_tracked[0]), len(still_tracked[1]))


def _count_finished(
    context: SyncContext, finished_condition: Obj | None, succeeded: list[str], failed: list[str]
) -> tuple[list[Obj], list[int], bool]:
    """Return (pods to untrack, newly succeeded indexes, whether the limit is reached). Extends `succeeded` and `failed`."""
    job = context.job
    indexed = is_indexed(job)
    pods = sorted(context.pods, key=_by_index) if indexed else context.pods
    recorded_succeeded, recorded_failed = set(succeeded), set(failed)
    finished_pods, new_indexes = [], []
    # When a Job fails, its remaining pods count as failed.
    all_failed = finished_condition is not None and finished_condition["type"] != MET
    for pod in pods:
        if not is_tracked(pod):
            continue
        is_failed = has_failed(pod, job)
        if not _can_remove_finalizer(context, pod, is_failed, finished_condition):
            continue
        finished_pods.append(pod)
        uid, index = uid_of(pod), index_of(pod)
        if phase(pod) == "Succeeded" and uid not in recorded_failed:
            if indexed:
                if (
                    index is not None
                    and context.is_valid_index(index)
                    and index not in context.previously_succeeded_indexes
                ):
                    new_indexes.append(index)
            elif uid not in recorded_succeeded:
                succeeded.append(uid)
        elif uid not in recorded_failed and _counts_as_failed(context, pod, is_failed or all_failed):
            failed.append(uid)
        if len(new_indexes) + len(succeeded) + len(failed) >= MAX_UNCOUNTED_PODS:
            return finished_pods, new_indexes, True
    return finished_pods, new_indexes, False


def _by_index(pod: Obj) -> int:
    index = index_of(pod)
    return -1 if index is None else index


def _counts_as_failed(context: SyncContext, pod: Obj, failed: bool) -> bool:
    job = context.job
    return (
        failed
        and (not is_indexed(job) or context.is_valid_index(index_of(pod)))
        and match_pod_failure_policy(job, pod).counts_as_failure
    )


def _can_remove_finalizer(context: SyncContext, pod: Obj, failed: bool, finished_condition: Obj | None) -> bool:
    if is_terminating(context.job) or finished_condition is not None or phase(pod) == "Succeeded":
        return True
    if not failed:
        return False
    if is_per_index(context.job):
        index = index_of(pod)
        return index is None or context.pods_with_delayed_deletion.get(index) is not pod
    return True


def _with_indexes(status: Obj, context: SyncContext, succeeded: Sequence[int]) -> Obj:
    done = context.succeeded_indexes | of(succeeded)
    out = without(status, "completedIndexes", "succeeded")
    if len(done):
        out |= {"completedIndexes": str(done), "succeeded": len(done)}
    if context.failed_indexes is not None:
        out["failedIndexes"] = str(context.failed_indexes)
    else:
        out.pop("failedIndexes", None)
    return out


SYNC_BATCH_PERIOD = SECOND
_COMPLETION_MODES = ("NonIndexed", "Indexed")


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    job, memory = snapshot.job, snapshot.memory
    generation = generation_of(job)
    if generation == memory.generation:
        due = now + SYNC_BATCH_PERIOD if memory.due is None else memory.due
        at = due if memory.timer is None else min(due, memory.timer)
        if now < at:
            return Plan(requeue_at=at, memory=memory._replace(due=due))
    if job["spec"].get("completionMode", "NonIndexed") not in _COMPLETION_MODES:
        message = "Skipped Job sync because completion mode is unknown"
        return Plan((warning(job, "UnknownCompletionMode", message),), memory=_after_sync(memory, generation))
    selector = selector_of(job)
    claims, owned = claim_objects(job, PODS, snapshot.pods(), selector, finalizer=TRACKING)
    if claims:
        return Plan(tuple(claims), memory=memory._replace(generation=-1))
    return _sync_job(job, owned, _after_sync(memory, generation), now)


def _after_sync(memory: Memory, generation: int) -> Memory:
    return memory._replace(generation=generation, due=None, timer=None)


def _sync_job(job: Obj, owned: Sequence[Obj], memory: Memory, now: Instant) -> Plan:
    old_status = status_of(job)
    context = SyncContext(job, owned, memory.record)
    status = {**old_status}
    if not old_status.get("startTime") and not is_suspended(job):
        status["startTime"] = time_text(now)
    condition = finished_condition(context, status.get("startTime"), now)
    changes, events = PodChanges(), list[Action]()
    if condition is not None:
        # The active pods of a finished Job are deleted. They still count as succeeded or failed.
        deletions = [delete_pod(job, name_of(pod)) for pod in context.active]
        changes = PodChanges((), deletions, len(deletions), context.ready)
    else:
        if not is_terminating(job):
            changes = manage_job(context, now)
        active = len(context.active) + len(changes.creations) - changes.deleted
        if is_complete(context, active):
            condition = new_condition(MET, "True", *COMPLETIONS_REACHED, now)
        elif not is_terminating(job):
            status, events = _update_suspended(job, status, now)
    step = step_without_new_pods = track_job_status(
        context, *_with_pod_counts(job, status, context, changes), condition, now
    )
    if changes.creations:
        step_without_new_pods = track_job_status(
            context, *_with_pod_counts(job, status, context, PodChanges()), condition, now
        )
    due = deadline(job, status.get("startTime")) if condition is None else None
    memory = memory._replace(timer=earliest(changes.retry_at, due))
    if step.status is not None:
        memory = memory._replace(record=context.record)
    return _plan(_SyncResult(job, step, step_without_new_pods, changes, events, len(owned)), memory, now)


def _update_suspended(job: Obj, status: Obj, now: Instant) -> tuple[Obj, list[Action]]:
    """Update the Suspended condition. startTime is removed on suspension and reset on resumption."""
    current = status.get("conditions") or []
    if is_suspended(job):
        updated = conditions.ensure_condition(
            current, new_condition(SUSPENDED, "True", "JobSuspended", "Job suspended", now)
        )
        status = without(status, "startTime")
        event = normal(job, "Suspended", "Job suspended")
    else:
        updated = conditions.ensure_condition(
            current, new_condition(SUSPENDED, "False", "JobResumed", "Job resumed", now)
        )
        event = normal(job, "Resumed", "Job resumed")
        if updated is not current:
            status = {**status, "startTime": time_text(now)}
    if updated is current:
        return status, []
    return {**status, "conditions": updated}, [event]


def _with_pod_counts(job: Obj, status: Obj, context: SyncContext, changes: PodChanges) -> tuple[Obj, bool]:
    """Return the status with the counts of active, ready and terminating pods, and whether it differs from the stored one."""
    old_status = status_of(job)
    out = without(status, "active")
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
        status_on_error=update_status(JOBS, job, status_on_error) if status_on_error is not None else "none",
    )


def _status_writes(job: Obj, step: StatusStep) -> list[Action]:
    """Return the writes of status, finalizers, final status. The last has no resourceVersion, as the first changes it."""
    actions: list[Action] = []
    if step.status is not None:
        actions.append(update_status(JOBS, job, step.status))
    actions += [pods.remove_tracking_finalizer(pod) for pod in step.finished_pods]
    if step.final_status is None:
        return actions

    events = ActionEvents()
    if step.finished is not None:
        completions = job["spec"].get("completions")
        if (
            step.finished["type"] == COMPLETE
            and completions is not None
            and step.final_status.get("succeeded", 0) > completions
        ):
            message = "Too many succeeded pods running after completion count reached"
            actions.append(warning(job, "TooManySucceededPods", message))
        events = ActionEvents(_finished_event(job, step.finished))
    return [*actions, update_status(JOBS, unconditional(job), step.final_status, events)]


def _finished_event(job: Obj, finished: Obj) -> RecordEvent:
    if finished["type"] == COMPLETE:
        return normal(job, "Completed", "Job completed")
    return warning(job, finished.get("reason", ""), finished.get("message", ""))
