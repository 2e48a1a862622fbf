"""The story of a drill: what happened when, in sentences. It is made of the drill's timeline."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal

from quorate.drills.timeline import MemberSituation, Timeline
from quorate.kube.clock import Duration
from quorate.model.wording import short_duration

Alert = tuple[Duration, str]
"""(when it fires, in microseconds since the start of the drill; its name)."""
WAITING_STEPS = ("sleep", "wait")
"""The first words of steps that change nothing."""


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """Something that happened `at` this time, in microseconds since the start of the drill.

    kind   step: of the drill; outage: its beginning or end; member: it changed; event: of Kubernetes
    """

    at: Duration
    kind: Literal["step", "outage", "alert", "member", "event"]
    text: str


def story(timeline: Timeline, alerts: Sequence[Alert] = ()) -> list[TimelineEntry]:
    """Return what happened, in order."""
    entries = [TimelineEntry(at, "step", text) for at, text in timeline.steps]
    for start, end in timeline.outages:
        entries.append(TimelineEntry(start, "outage", "the application accepts no writes"))
        if end < timeline.length:
            length = short_duration(end - start)
            entries.append(TimelineEntry(end, "outage", f"the application accepts writes again, after {length}"))
    entries += [TimelineEntry(at, "alert", f"{name} fires") for at, name in alerts]
    for name, spans in timeline.members.items():
        if spans[0].situation.status != "serving":
            entries.append(TimelineEntry(0, "member", f"{name} {member_text(spans[0].situation)}"))
        for old, new in pairwise(spans):
            changes = ", ".join(_changes(old.situation, new.situation))
            if changes:
                entries.append(TimelineEntry(new.start, "member", f"{name} {changes}"))
    return sorted(entries, key=_time)


def _time(entry: TimelineEntry) -> Duration:
    return entry.at


def is_waiting(step: str) -> bool:
    return step.startswith(WAITING_STEPS)


def reason_text(situation: MemberSituation) -> str:
    """Return why a member does not serve."""
    return "node without power" if situation.reason == "power" else situation.reason


def member_text(situation: MemberSituation) -> str:
    """Return what a member does, e.g. "is down: evicted"."""
    if situation.status == "serving":
        return "leads" if situation.leader else "serves"
    return f"{'runs, but does not serve' if situation.status == 'running' else 'is down'}: {reason_text(situation)}"


def _changes(old: MemberSituation, new: MemberSituation) -> Iterator[str]:
    if (old.status, old.leader, old.reason) != (new.status, new.leader, new.reason):
        yield member_text(new)
    if new.node not in (old.node, ""):
        yield f"on {new.node}"
    if new.revision not in (old.revision, ""):
        yield f"revision {new.revision}"
    if new.ready != old.ready:
        yield "ready" if new.ready else "not ready"
