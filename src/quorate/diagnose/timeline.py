"""A timeline of events, conditions, container states, spec writes, revisions and Leases; and the pace of a rollout."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case, median_start
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Duration, Instant
from quorate.kube.objects import has_condition, name_of, spec_of, status_of
from quorate.kube.pod import condition
from quorate.model.events import created_at, instant, transition_at
from quorate.model.external_owners import SYSTEM_MANAGERS
from quorate.model.pod_state import PodState

MAX_ENTRIES = 60


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """Something that happened at `at`, or `count` times until `until`."""

    at: Instant
    message: str
    regarding: str
    source: str
    until: Instant | None = None
    count: int = 1
    warning: bool = False


def timeline_of(case: Case) -> list[TimelineEntry]:
    """Return the timeline of a case, oldest first."""
    entries = [*_of_events(case), *_of_object(case), *_of_revisions(case), *_of_leases(case)]
    for pod in case.pods:
        entries += _of_pod(pod)
    for claim in case.claims:
        entries += _creation(claim, f"PersistentVolumeClaim/{name_of(claim)}")
    unique = {(m.at, m.regarding, m.message): m for m in entries}
    return sorted(unique.values(), key=lambda m: (m.at, m.regarding, m.message))


def shorten(entries: list[TimelineEntry], onset: Instant | None) -> list[TimelineEntry]:
    """Return at most MAX_ENTRIES entries since an hour before the onset. Normal events are dropped first."""
    recent = [m for m in entries if onset is None or (m.until or m.at) >= onset - HOUR]
    if len(recent) <= MAX_ENTRIES:
        return recent
    important = [m for m in recent if m.warning or m.source != "event"]
    if len(important) <= MAX_ENTRIES:
        return important
    return [*important[: MAX_ENTRIES // 2], *important[-MAX_ENTRIES // 2 :]]


def _creation(obj: Obj, label: str, message: str = "was created") -> Iterator[TimelineEntry]:
    if (created := created_at(obj)) is not None:
        yield TimelineEntry(created, message, label, "metadata")


def _of_events(case: Case) -> Iterator[TimelineEntry]:
    objects = (*(p.pod for p in case.pods), *case.claims)
    for event in (*case.events, *(e for obj in objects for e in case.events_of(obj))):
        until = event.last if event.last > event.first else None
        yield TimelineEntry(
            event.first, f"{event.reason}: {event.message}", event.regarding, "event", until, event.count, event.warning
        )


def _of_object(case: Case) -> Iterator[TimelineEntry]:
    yield from _creation(case.obj, case.label)
    for write in case.spec_writes:
        if write.at is not None and write.manager not in SYSTEM_MANAGERS:
            yield TimelineEntry(write.at, f"{write.manager} wrote its spec ({write.what})", case.label, "managedFields")
    yield from _of_conditions(case.label, case.status)


def _of_conditions(label: str, status: Obj) -> Iterator[TimelineEntry]:
    for entry in status.get("conditions") or ():
        if (at := transition_at(entry)) is not None:
            reason = f" ({entry['reason']})" if entry.get("reason") else ""
            is_warning = entry.get("status") == "False" and entry.get("type") in ("Ready", "Progressing", "Available")
            yield TimelineEntry(
                at, f"{entry.get('type')} became {entry.get('status')}{reason}", label, "condition", warning=is_warning
            )


def _of_pod(pod: PodState) -> Iterator[TimelineEntry]:
    yield from _creation(pod.pod, pod.label)
    if pod.stage == "terminating" and pod.since is not None:
        yield TimelineEntry(pod.since, "started terminating", pod.label, "metadata", warning=True)
    yield from _of_conditions(pod.label, status_of(pod.pod))
    if pod.exit is not None and pod.exit.finished is not None:
        message = f"container {pod.container} exited with code {pod.exit.code} ({pod.exit.reason or 'no reason given'})"
        yield TimelineEntry(pod.exit.finished, message, pod.label, "container", warning=pod.exit.code != 0)


def _of_revisions(case: Case) -> Iterator[TimelineEntry]:
    for revision in case.revisions:
        if (at := created_at(revision.obj)) is not None:
            kind = "ReplicaSet" if case.kind == "Deployment" else "ControllerRevision"
            yield TimelineEntry(at, f"revision {revision.number} was created", f"{kind}/{revision.name}", "revision")


def _of_leases(case: Case) -> Iterator[TimelineEntry]:
    for name in ("kube-controller-manager", "kube-scheduler"):
        lease = case.evidence.get("leases.coordination.k8s.io", "kube-system", name)
        spec = spec_of(lease or {})
        renewed, acquired = instant(spec.get("renewTime")), instant(spec.get("acquireTime"))
        if acquired is not None:
            yield TimelineEntry(
                acquired, f"{spec.get('holderIdentity') or 'an unknown holder'} acquired it", f"Lease/{name}", "lease"
            )
        if renewed is not None:
            yield TimelineEntry(renewed, "was last renewed", f"Lease/{name}", "lease")


def last_progress(case: Case) -> TimelineEntry | None:
    """Return the last progress: a pod was created, became ready or started terminating, or the spec was written."""
    entries: list[TimelineEntry] = []
    for pod in case.pods:
        entries += _creation(pod.pod, pod.label, f"{pod.name} was created")
        if has_condition(pod.pod, "Ready") and (at := transition_at(condition(pod.pod, "Ready"))) is not None:
            entries.append(TimelineEntry(at, f"{pod.name} became ready", pod.label, "condition"))
        if pod.stage == "terminating" and pod.since is not None:
            entries.append(TimelineEntry(pod.since, f"{pod.name} started terminating", pod.label, "metadata"))
    if case.spec_changed_at is not None:
        entries.append(TimelineEntry(case.spec_changed_at, "its spec was written", case.label, "managedFields"))
    entries += _creation(case.obj, case.label, f"{case.label} was created")
    return max(entries, key=lambda m: m.at, default=None)


def time_per_pod(case: Case) -> Duration | None:
    """Return the median time from creation to ready of the updated pods, or of all pods if none is updated."""
    median = median_start([p for p in case.in_stage("ready") if case.updated(p)] or case.in_stage("ready"))
    return None if median is None else max(1_000_000, median)
