"""Create or delete pods to reach the desired number of active ones (Kubernetes: manageJob)."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import islice

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.pod import is_ready
from quorate.simulator.controllers.job import backoff, pods
from quorate.simulator.controllers.job.failure import only_replace_failed_pods
from quorate.simulator.controllers.job.indexes import Indexes, of
from quorate.simulator.controllers.job.names import index_of, is_indexed, is_per_index, is_suspended
from quorate.simulator.controllers.job.sync_context import SyncContext
from quorate.simulator.runtime.plan import Action, Create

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
    return max(0, min(spec["completions"] - context.succeeded, parallelism))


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
