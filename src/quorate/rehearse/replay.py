"""The story of a drill, drills that were recorded in a trace, and stepping through them by keys."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from operator import attrgetter
from typing import Any, Literal

from quorate.drills.timeline import MemberSituation, Timeline, timeline_from
from quorate.drills.trace import RESULTS
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of
from quorate.model.wording import short_duration
from quorate.simulator.apiserver.respond import printer_of

# The story of a drill: what happened when, in sentences. It is made of the drill's timeline.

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
    return sorted(entries, key=attrgetter("at"))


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


# A drill that was recorded in a trace: what its members and their pods did, and what Kubernetes reported.


class TraceError(Exception):
    """The lines are not a trace of `quorate rehearse`."""


@dataclass(frozen=True, slots=True)
class RecordedDrill:
    """One drill of a trace.

    pods     member -> (since when, its state as `kubectl get pods` shows it), in order
    story    what happened, without the events of Kubernetes
    events   what happened, with them
    """

    workload: str
    drill: str
    verdict: str
    why: str
    timeline: Timeline
    pods: Mapping[str, tuple[tuple[Duration, str], ...]]
    story: tuple[TimelineEntry, ...]
    events: tuple[TimelineEntry, ...]

    def situation(self, member: str, at: Duration) -> MemberSituation:
        return next(s.situation for s in reversed(self.timeline.members[member]) if s.start <= at or not s.start)

    def pod(self, member: str, at: Duration) -> str:
        return next((state for since, state in reversed(self.pods[member]) if since <= at), "")


def recorded_drills(lines: Iterable[Any]) -> list[RecordedDrill]:
    """Return the drills of a trace. Raises TraceError."""
    drills, own = [], []
    try:
        for line in lines:
            own.append(line)
            if line["resource"] == RESULTS:
                drills.append(_recorded_drill(own))
                own = []
    except (AttributeError, KeyError, TypeError, ValueError, IndexError):
        raise TraceError("not a trace of quorate rehearse") from None
    if not drills:
        raise TraceError("no drill is complete in it: write it again with quorate rehearse --trace")
    return drills


def _recorded_drill(lines: list[Obj]) -> RecordedDrill:
    *changes, last = lines
    result = last["object"]
    timeline = timeline_from(result["timeline"])
    pods: dict[str, list[tuple[Duration, str]]] = {name: [] for name in timeline.members}
    members = result.get("members", {})
    for pod in result["pods"]:
        name = name_of(pod)
        pods[members.get(name, name)].append((0, _pod_state(pod)))
    events = []
    for line in changes:
        at = round(line["after"] * SECOND)
        if event := line.get("event"):
            events.append(TimelineEntry(at, "event", f"{event['on']}: {event['reason']}: {event['message']}"))
        elif line["resource"] == "pods" and line["namespace"] == last["namespace"]:
            member = members.get(line["name"], line["name"])
            if member in pods:
                pods[member].append((at, "" if line["change"] == "DELETED" else _pod_state(line["object"])))
    own_story = story(timeline)
    return RecordedDrill(
        last["workload"],
        last["drill"],
        result["verdict"],
        result["why"],
        timeline,
        {name: tuple(states) for name, states in pods.items()},
        tuple(own_story),
        tuple(sorted([*own_story, *events], key=attrgetter("at"))),
    )


def _pod_state(pod: Obj) -> str:
    """Return e.g. "Running 1/1"."""
    resource = by_kind("v1", "Pod")
    assert resource is not None
    _, ready, status, *_ = printer_of(resource).cells(pod, 0)
    return f"{status} {ready}"


# Steps through recorded drills: where the replay is, and what a key does. The terminal is cli/replay.py.

SPEEDS = (1, 2, 5, 10, 30, 60, 300)
MAX_WAIT = 2.0
"""Seconds in front of the screen after which a quiet stretch is skipped."""


@dataclass(frozen=True, slots=True)
class Replay:
    """A position in the recorded drills.

    index   of the drill
    at      time since the start of the drill
    speed   seconds of the drill for each second in front of the screen
    """

    drills: tuple[RecordedDrill, ...]
    index: int = 0
    at: Duration = 0
    speed: int = 5
    playing: bool = False

    @property
    def drill(self) -> RecordedDrill:
        return self.drills[self.index]

    def play(self, seconds: float) -> "Replay":
        """Go on by this time in front of the screen. Time in which nothing happens is skipped after MAX_WAIT."""
        upcoming = _next_time(self)
        if upcoming is None:
            return replace(self, playing=False)
        at = self.at + round(seconds * self.speed * SECOND)
        earliest = upcoming - round(MAX_WAIT * self.speed * SECOND)
        return replace(self, at=min(upcoming, max(at, earliest)))


def _next_time(replay: Replay) -> Duration | None:
    return next((e.at for e in replay.drill.events if e.at > replay.at), None)


def _next(replay: Replay) -> Replay:
    at = _next_time(replay)
    return replace(replay, playing=False) if at is None else replace(replay, at=at, playing=False)


def _previous(replay: Replay) -> Replay:
    at = next((e.at for e in reversed(replay.drill.events) if e.at < replay.at), 0)
    return replace(replay, at=at, playing=False)


def _toggle(replay: Replay) -> Replay:
    is_over = _next_time(replay) is None
    return replace(replay, playing=not replay.playing, at=0 if is_over and not replay.playing else replay.at)


def _faster(replay: Replay) -> Replay:
    return replace(replay, speed=next((s for s in SPEEDS if s > replay.speed), replay.speed))


def _slower(replay: Replay) -> Replay:
    return replace(replay, speed=next((s for s in reversed(SPEEDS) if s < replay.speed), replay.speed))


def _outage(replay: Replay) -> Replay:
    """Go to the next outage, after the last one to the first."""
    starts = [start for start, _ in replay.drill.timeline.outages]
    if not starts:
        return replay
    return replace(replay, at=next((s for s in starts if s > replay.at), starts[0]), playing=False)


def _next_drill(replay: Replay) -> Replay:
    return replace(replay, index=min(replay.index + 1, len(replay.drills) - 1), at=0, playing=False)


def _previous_drill(replay: Replay) -> Replay:
    return replace(replay, index=max(replay.index - 1, 0), at=0, playing=False)


KEYS: dict[str, Callable[[Replay], Replay]] = {
    "right": _next,
    "left": _previous,
    "space": _toggle,
    "+": _faster,
    "-": _slower,
    "o": _outage,
    "down": _next_drill,
    "up": _previous_drill,
    "l": _next,
    "h": _previous,
    "j": _next_drill,
    "k": _previous_drill,
    "=": _faster,
}
"""What each key does. Keys that are not here do nothing."""
HELP = "→ next  ← previous  space play  + - speed  o outage  ↓ ↑ drill  q quit"
