"""The back-off before a Job replaces failed pods (Kubernetes: job/backoff_utils.go)."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.pod import condition
from quorate.kube.times import parse_time
from quorate.simulator.backoff import Backoff
from quorate.simulator.controllers.job.names import FAILURES, IGNORED_FAILURES, failure_count

BACKOFF = Backoff(10 * SECOND, 10 * MINUTE)


class BackoffRecord(NamedTuple):
    """`failures`: number of failed pods since the last success. `last_failure`: when the last of them finished."""

    failures: int = 0
    last_failure: Instant = 0


def update_record(record: BackoffRecord, succeeded: Sequence[Obj], failed: Sequence[Obj]) -> BackoffRecord:
    """Return the record with newly finished pods. A success resets the failures before it."""
    failure_times = sorted(finish_time(pod) for pod in failed)
    if not succeeded:
        return BackoffRecord(record.failures + len(failure_times), failure_times[-1]) if failure_times else record
    last_success = max(finish_time(pod) for pod in succeeded)
    recent = [end for end in failure_times if end > last_success]
    return BackoffRecord(len(recent), recent[-1]) if recent else BackoffRecord()


def backoff_end(record: BackoffRecord) -> Instant:
    """Return the end of the back-off: 10 s after the last failure, doubled for each earlier one, at most 10 minutes."""
    if record.failures == 0:
        return 0
    return record.last_failure + BACKOFF.delay(record.failures - 1)


def index_backoff_end(pod: Obj | None) -> Instant:
    """Return the end of the back-off of one index, given its last failed pod; None for none."""
    if pod is None:
        return 0
    return backoff_end(BackoffRecord(index_failures(pod) + 1, finish_time(pod)))


def index_failures(pod: Obj) -> int:
    """Return the failures of a pod's index before this pod, including ignored ones (getIndexAbsoluteFailureCount)."""
    return failure_count(pod, FAILURES) + failure_count(pod, IGNORED_FAILURES)


def finish_time(pod: Obj) -> Instant:
    """Return when the last container finished; if unknown, when the pod became unready, was deleted or was created."""
    status, meta = pod.get("status") or {}, pod["metadata"]
    finished = _finish_times(status.get("containerStatuses") or ())
    if finished:
        sidecar_names = {
            c["name"] for c in pod["spec"].get("initContainers") or () if c.get("restartPolicy") == "Always"
        }
        sidecars = [c for c in status.get("initContainerStatuses") or () if c["name"] in sidecar_names]
        sidecars_finished = _finish_times(sidecars)
        if sidecars_finished is not None:
            return max((*finished, *sidecars_finished))
    ready = condition(pod, "Ready")
    if ready is not None and ready["status"] == "False" and ready.get("lastTransitionTime"):
        return parse_time(ready["lastTransitionTime"])
    if meta.get("deletionTimestamp"):
        return parse_time(meta["deletionTimestamp"]) - (meta.get("deletionGracePeriodSeconds") or 0) * SECOND
    return parse_time(meta["creationTimestamp"])


def _finish_times(containers: Iterable[Obj]) -> list[Instant] | None:
    """Return the finish times of these containers; None if one has not finished."""
    out = []
    for container in containers:
        at = ((container.get("state") or {}).get("terminated") or {}).get("finishedAt")
        if not at:
            return None
        out.append(parse_time(at))
    return out
