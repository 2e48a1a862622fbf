"""Count each finished pod exactly once (Kubernetes: trackJobStatusAndRemoveFinalizers).

A finished pod is first added to status.uncountedTerminatedPods, then loses its finalizer, and only then is counted. So a
restarted controller can continue after any of these steps. Succeeded indexes are recorded in completedIndexes instead.
"""

from collections.abc import Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_terminating, phase
from quorate.simulator.controllers.job.conditions import (
    COMPLETE,
    FAILED,
    MET,
    TARGET,
    ensure_condition,
    find_true_condition,
    new_condition,
)
from quorate.simulator.controllers.job.failure import has_failed, match_pod_failure_policy
from quorate.simulator.controllers.job.indexes import of
from quorate.simulator.controllers.job.names import index_of, is_indexed, is_per_index, is_tracked
from quorate.simulator.controllers.job.sync_context import SyncContext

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
    tracked = {pod["metadata"]["uid"] for pod in context.pods if is_tracked(pod)}
    succeeded, failed = list(context.uncounted_succeeded), list(context.uncounted_failed)
    status, succeeded, failed, counted = _count_untracked(status, succeeded, failed, tracked)
    changed = changed or counted
    finished_pods, new_indexes, is_full = _count_finished(context, finished_condition, succeeded, failed)
    changed = changed or len(succeeded) + len(failed) > len(context.uncounted_succeeded) + len(context.uncounted_failed)
    status = {**status, "uncountedTerminatedPods": _uids(succeeded, failed)}
    if is_indexed(job):
        status = _with_indexes(status, context, new_indexes)
        old_status = job.get("status") or {}
        changed = changed or any(old_status.get(f) != status.get(f) for f in ("completedIndexes", "failedIndexes"))
    conditions = status.get("conditions") or []
    final_condition = finished_condition
    if finished_condition is not None and finished_condition["type"] == TARGET:
        conditions, changed = [*conditions, finished_condition], True
        final_condition = new_condition(
            FAILED, "True", finished_condition.get("reason", ""), finished_condition.get("message", ""), now
        )
    elif finished_condition is not None and finished_condition["type"] == MET:
        if find_true_condition(conditions, MET) is None:
            conditions, changed = [*conditions, finished_condition], True
        final_condition = new_condition(
            COMPLETE, "True", finished_condition.get("reason", ""), finished_condition.get("message", ""), now
        )
    if conditions:
        status = {**status, "conditions": conditions}
    untracked_uids = {pod["metadata"]["uid"] for pod in finished_pods}
    final_status, succeeded, failed, counted_more = _count_untracked(
        status, succeeded, failed, tracked - untracked_uids
    )
    final_status = {**final_status, "uncountedTerminatedPods": _uids(succeeded, failed)}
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


def _uids(succeeded: Sequence[str], failed: Sequence[str]) -> Obj:
    return {field: list(uids) for field, uids in (("succeeded", succeeded), ("failed", failed)) if uids}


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
        uid, index = pod["metadata"]["uid"], index_of(pod)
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


def _counts_as_failed(context: SyncContext, pod: Obj, failed: bool) -> bool:
    job = context.job
    return (
        failed
        and (not is_indexed(job) or context.is_valid_index(index_of(pod)))
        and match_pod_failure_policy(job, pod).counts_as_failure
    )


def _by_index(pod: Obj) -> int:
    index = index_of(pod)
    return -1 if index is None else index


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
    out = {k: v for k, v in status.items() if k not in ("completedIndexes", "succeeded")}
    if len(done):
        out |= {"completedIndexes": str(done), "succeeded": len(done)}
    if context.failed_indexes is not None:
        out["failedIndexes"] = str(context.failed_indexes)
    else:
        out.pop("failedIndexes", None)
    return out
