"""The pods of a Job and their counts in one sync (Kubernetes: syncJobCtx)."""

from collections.abc import Callable, Iterable, Sequence

from quorate.kube import Obj
from quorate.kube.pod import is_finished, is_ready, is_terminating, phase
from quorate.simulator.controllers.job import backoff, indexes
from quorate.simulator.controllers.job.backoff import BackoffRecord
from quorate.simulator.controllers.job.failure import fails_index, has_failed, match_pod_failure_policy
from quorate.simulator.controllers.job.indexes import Indexes
from quorate.simulator.controllers.job.names import index_of, is_indexed, is_per_index, is_tracked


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
        status = job.get("status") or {}
        uncounted = status.get("uncountedTerminatedPods") or {}
        self.uncounted_succeeded: list[str] = list(uncounted.get("succeeded") or ())
        self.uncounted_failed: list[str] = list(uncounted.get("failed") or ())
        self.active = [pod for pod in pods if not is_finished(pod) and not is_terminating(pod)]
        self.stopping = [pod for pod in pods if not is_finished(pod) and is_terminating(pod)]
        self.terminating = len(self.stopping)
        self.ready = sum(is_ready(pod) for pod in self.active)
        succeeded = self._newly_finished(self.uncounted_succeeded, _has_succeeded)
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
            and pod["metadata"]["uid"] not in known
            and (not indexed or self.is_valid_index(index_of(pod)))
            and predicate(pod)
        ]

    def _count_indexes(self, status: Obj) -> None:
        job, tracked = self.job, [pod for pod in self.pods if is_tracked(pod) and self.is_valid_index(index_of(pod))]
        self.previously_succeeded_indexes = indexes.parse(status.get("completedIndexes") or "", self.completions)
        self.succeeded_indexes = self.previously_succeeded_indexes | indexes.of(
            index_of(pod) for pod in tracked if _has_succeeded(pod)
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


def _has_succeeded(pod: Obj) -> bool:
    return phase(pod) == "Succeeded"
