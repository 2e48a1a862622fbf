"""The timeline of a drill: what each member did at any time, when the application accepted no writes, and the drill's steps."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from typing import Any, Literal

from quorate.drills.models.history import Interval
from quorate.kube.clock import SECOND, Duration, Instant

MemberStatus = Literal["serving", "running", "down"]
"""serving: takes its part in the application; running: its process is running but not serving; down: it does not run."""


@dataclass(frozen=True, slots=True)
class MemberSituation:
    """One member at one time.

    leader     whether it is the leader, or the primary
    ready      whether its pod is ready
    node       name of its node; "" if it has none
    revision   value of the label controller-revision-hash
    reason     why it does not serve, e.g. "evicted"; "" if it serves
    """

    status: MemberStatus
    leader: bool = False
    ready: bool = False
    node: str = ""
    revision: str = ""
    reason: str = ""


@dataclass(frozen=True, slots=True)
class Span:
    """A time in which a member's situation did not change: [start, end), in microseconds since the start of the drill."""

    start: Duration
    end: Duration
    situation: MemberSituation


@dataclass(frozen=True, slots=True)
class Timeline:
    """The timeline of one drill. All times are in microseconds since its start.

    length    length of the drill
    members   member -> its spans without gaps, from 0 to `length`
    outages   when the application accepted no writes
    steps     (when a step of the drill began, what it did)
    """

    length: Duration
    members: Mapping[str, tuple[Span, ...]]
    outages: tuple[Interval, ...] = ()
    steps: tuple[tuple[Duration, str], ...] = ()


def timeline_data(timeline: Timeline) -> dict[str, Any]:
    """Return it as plain data with times in seconds."""
    return {
        "length": timeline.length / SECOND,
        "members": {
            name: [{"start": span.start / SECOND, **asdict(span.situation)} for span in spans]
            for name, spans in timeline.members.items()
        },
        "outages": [[start / SECOND, end / SECOND] for start, end in timeline.outages],
        "steps": [[at / SECOND, text] for at, text in timeline.steps],
    }


class TimelineRecorder:
    """Records the situations of the members from `start` on."""

    def __init__(self, start: Instant) -> None:
        self._start = start
        self._spans: dict[str, list[Span]] = {}
        self._steps: list[tuple[Duration, str]] = []

    def record(self, now: Instant, members: Mapping[str, MemberSituation]) -> None:
        """Set the situations from `now` on. A member that is missing keeps its last one."""
        at = now - self._start
        for name, situation in members.items():
            spans = self._spans.setdefault(name, [])
            if spans and spans[-1].situation == situation:
                continue
            if spans:
                spans[-1] = replace(spans[-1], end=at)
                if spans[-1].start == at:  # several changes at one instant
                    spans.pop()
                    if spans and spans[-1].situation == situation:
                        continue
            spans.append(Span(spans[-1].end if spans else 0, at, situation))

    def add_step(self, now: Instant, text: str) -> None:
        self._steps.append((now - self._start, text))

    def timeline(self, end: Instant, outages: tuple[Interval, ...]) -> Timeline:
        """Return the timeline up to `end`. `outages` are in the time of the simulated cluster."""
        length = end - self._start
        members = {name: (*spans[:-1], replace(spans[-1], end=length)) for name, spans in self._spans.items()}
        return Timeline(
            length, members, tuple((a - self._start, b - self._start) for a, b in outages), tuple(self._steps)
        )
