"""The lines of the timeline: what differs between two states of a workload."""

from collections.abc import Iterator

from quorate.kube.clock import Instant
from quorate.watch.overview import Entry, EntryKind
from quorate.watch.workload import Member, Workload

_STATES = {
    "ready": "is ready",
    "not-ready": "is not ready",
    "pending": "is pending",
    "terminating": "terminates",
    "missing": "is gone",
}


def entries_between(old: Workload | None, new: Workload, now: Instant) -> Iterator[Entry]:
    """Outages are not among them: these have their exact times, which `Monitor` knows."""

    def entry(kind: EntryKind, text: str) -> Entry:
        return Entry(now, new.id, kind, text)

    if old is not None:
        yield from (entry("member", text) for text in _members(old, new))
    if new.planned != (old.planned if old else ""):
        yield entry("planned", new.planned or "no planned change is under way any more")
    cause = new.problem.cause if new.problem else ""
    old_cause = old.problem.cause if old and old.problem else ""
    if new.problem is not None and cause and cause != old_cause:
        yield entry("problem", f"{new.problem.title}: {new.problem.headline}")
    if old is not None and old.state in ("down", "problem", "degraded") and new.state == "healthy":
        yield entry("recovered", f"healthy again: {new.ready} of {new.wanted} members are ready")
    before = {(a.name, a.severity, a.silenced) for a in old.alerts} if old else set()
    for alert in new.alerts:
        if (alert.name, alert.severity, alert.silenced) not in before:
            route = "silenced" if alert.silenced else "page" if alert.severity == "critical" else "ticket"
            yield entry("alert", f"{alert.name} fires ({route}): {alert.summary}".removesuffix(": "))
    for name in sorted({name for name, _, _ in before} - {alert.name for alert in new.alerts}):
        yield entry("recovered", f"{name} no longer fires")


def _members(old: Workload, new: Workload) -> Iterator[str]:
    if new.wanted != old.wanted:
        yield f"scaled from {old.wanted} to {new.wanted} members"
    if old.revisions.update and new.revisions.update != old.revisions.update:
        yield f"its template has changed: revision {new.revisions.update}"
    before = {member.pod: member for member in old.members}
    for member in new.members:
        was = before.get(member.pod)
        # A member that starts goes through several states; the first and the last tell enough.
        if was is not None and (was.state == "ready") != (member.state == "ready"):
            yield _sentence(member)


def _sentence(member: Member) -> str:
    where = f" on {member.node}" if member.node else ""
    return f"{member.pod}{where} {_STATES[member.state]}" + (f": {member.reason}" if member.reason else "")
