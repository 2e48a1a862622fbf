"""The timeline of a drill as a list of sentences."""

from collections.abc import Iterator
from itertools import pairwise
from operator import itemgetter

from quorate.drills.timeline import MemberSituation, Timeline
from quorate.kube.clock import Duration
from quorate.model.wording import short_duration


def events(timeline: Timeline) -> list[tuple[Duration, str]]:
    """Return (time since the start of the drill, what happened), in order."""
    entries = list(timeline.steps)
    for start, end in timeline.outages:
        entries.append((start, "writes are unavailable"))
        if end < timeline.length:
            entries.append((end, f"writes are available again after {short_duration(end - start)}"))
    for name, spans in timeline.members.items():
        if spans[0].situation.status != "serving":
            entries.append((0, f"{name} {_state(spans[0].situation)}"))
        for old, new in pairwise(spans):
            if changes := ", ".join(_changes(old.situation, new.situation)):
                entries.append((new.start, f"{name} {changes}"))
    return sorted(entries, key=itemgetter(0))


def reason_text(situation: MemberSituation) -> str:
    """Return why a member is not serving."""
    return "node failure" if situation.reason == "power" else situation.reason


def _state(situation: MemberSituation) -> str:
    if situation.status == "serving":
        return "is the leader" if situation.leader else "is serving"
    return f"is {'running but not serving' if situation.status == 'running' else 'down'}: {reason_text(situation)}"


def _changes(old: MemberSituation, new: MemberSituation) -> Iterator[str]:
    if (old.status, old.leader, old.reason) != (new.status, new.leader, new.reason):
        yield _state(new)
    if new.node not in (old.node, ""):
        yield f"on {new.node}"
    if new.revision not in (old.revision, ""):
        yield f"revision {new.revision}"
    if new.ready != old.ready:
        yield "ready" if new.ready else "not ready"
