"""Pods that fail and are re-created repeatedly, so that a failed one is rarely among the evidence."""

import re
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.events import instant

OFTEN = 3
LATELY = 15 * MINUTE
_DELETED = lazy_regex(r"delete Pod (\S+) in StatefulSet \S+ successful", re.I)
_DAEMON = lazy_regex(r"Found (?:failed|succeeded) daemon pod (?:\S+/)?(\S+) on node (\S+),", re.I)


@dataclass(frozen=True, slots=True)
class Churn:
    """The controller deleted and re-created `pod` `times` times from `since` to `until`."""

    pod: str
    times: int
    since: Instant
    until: Instant
    where: str


def find_churn(case: Case) -> Churn | None:
    """Find churn in the events of controllers that replace failed pods; None if there is none.

    A StatefulSet also deletes each pod for a new revision, and when it is scaled down. Then the kubelet has to stop the
    containers, unlike those of a pod that has ended by itself.
    """
    times: dict[str, int] = {}
    started: dict[str, Instant] = {}
    last: dict[str, Instant] = {}
    for event in case.events:
        if case.now - event.last > LATELY:
            continue
        match = _DELETED.search(event.message) if event.reason == "SuccessfulDelete" else None
        if event.reason in ("FailedDaemonPod", "SucceededDaemonPod"):
            match = _DAEMON.search(event.message)
        if match is None:
            continue
        # A daemon pod gets a new name each time, so count by node.
        pod = match[1] if case.kind == "StatefulSet" else f"the pod of {match[2]}"
        times[pod] = times.get(pod, 0) + event.count
        started[pod] = min(started.get(pod, event.first), event.first)
        last[pod] = max(last.get(pod, event.last), event.last)
    times = {pod: count - _stopped(case, pod, started[pod]) for pod, count in times.items()}
    repeated = [w for w, n in times.items() if n >= OFTEN]
    if not repeated:
        return None
    pod = max(repeated, key=lambda w: (times[w], w))
    if _rolled(case, times[pod], started[pod]):
        return None
    return Churn(pod, times[pod], started[pod], last[pod], f"events on {case.label}")


def _stopped(case: Case, pod: str, since: Instant) -> int:
    """Return how many pods of this name the kubelet has stopped because they were deleted: a pod that has ended has none to stop."""
    events = case.evidence.events_named("Pod", case.namespace, pod)
    return len(
        {e.uid for e in events if e.reason == "Killing" and e.message.startswith("Stopping") and e.last >= since}
    )


def _rolled(case: Case, times: int, since: Instant) -> bool:
    """Whether enough new revisions explain the deletions: each replaces every pod once."""
    if not case.revisions:
        return times <= case.generation
    created = [instant(r.obj["metadata"].get("creationTimestamp")) for r in case.revisions]
    return sum(1 for at in created if at is not None and at >= since) >= OFTEN
