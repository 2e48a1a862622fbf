"""Progress of a rollout: its last change, and the time for one pod."""

from quorate.diagnose.case import Case
from quorate.diagnose.timeline import TimelineEntry
from quorate.kube.clock import Duration
from quorate.kube.pod import condition
from quorate.model.events import instant


def last_progress(case: Case) -> TimelineEntry | None:
    """Return the last progress: a pod was created, became ready or was asked to stop, or the spec was written."""
    entries: list[TimelineEntry] = []
    for pod in case.pods:
        created = instant(pod.pod["metadata"].get("creationTimestamp"))
        if created is not None:
            entries.append(TimelineEntry(created, f"{pod.name} was created", pod.label, "metadata"))
        ready = condition(pod.pod, "Ready")
        at = instant((ready or {}).get("lastTransitionTime"))
        if ready is not None and ready.get("status") == "True" and at is not None:
            entries.append(TimelineEntry(at, f"{pod.name} became ready", pod.label, "condition"))
        if pod.stage == "terminating" and pod.since is not None:
            entries.append(TimelineEntry(pod.since, f"{pod.name} was asked to stop", pod.label, "metadata"))
    if case.spec_changed_at is not None:
        entries.append(TimelineEntry(case.spec_changed_at, "its spec was written", case.label, "managedFields"))
    created = instant(case.obj["metadata"].get("creationTimestamp"))
    if created is not None:
        entries.append(TimelineEntry(created, f"{case.label} was created", case.label, "metadata"))
    return max(entries, key=lambda m: m.at, default=None)


def time_per_pod(case: Case) -> Duration | None:
    """Return the median time from creation to ready of the updated pods, or of all pods if none is updated."""
    updated = [p for p in case.in_stage("ready") if case.updated(p)] or case.in_stage("ready")
    times = []
    for pod in updated:
        created = instant(pod.pod["metadata"].get("creationTimestamp"))
        if created is not None and pod.since is not None and pod.restarts == 0:
            times.append(max(1_000_000, pod.since - created))
    return sorted(times)[len(times) // 2] if times else None
