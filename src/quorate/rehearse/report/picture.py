"""The picture of a drill: a lane for each member over time, the outages as bands over all lanes, steps as marks."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from quorate.drills.models.history import Interval
from quorate.drills.timeline import MemberSituation, Span, Timeline
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.report.events import reason_text
from quorate.report.document import Figure

# The time axis of a drill's picture: quiet stretches are drawn shorter, so that what happens in seconds shows beside hours.

MIN_QUIET, MAX_QUIET = 5 * SECOND, 30 * SECOND
"""The longest quiet stretch that is drawn in full is between these: shorter if the drill has only short outages."""
QUIET_PER_OUTAGE = 4


@dataclass(frozen=True, slots=True)
class TimeAxis:
    """Places each time between 0 (the start of the drill) and 1 (its end).

    times, places   what is between two of these times is drawn to scale
    shortened       the quiet stretches that are drawn shorter than they were
    """

    times: tuple[Duration, ...]
    places: tuple[float, ...]
    shortened: tuple[Interval, ...]

    def place(self, at: Duration) -> float:
        if at >= self.times[-1]:
            return 1.0
        index = bisect_right(self.times, at) - 1
        start, end = self.times[index : index + 2]
        return self.places[index] + (self.places[index + 1] - self.places[index]) * (at - start) / (end - start)

    def time(self, place: float) -> Duration:
        """Return the time at this place."""
        index = min(max(0, bisect_right(self.places, place) - 1), len(self.times) - 2)
        start, end = self.places[index : index + 2]
        share = (place - start) / (end - start)
        return round(self.times[index] + (self.times[index + 1] - self.times[index]) * share)


def time_axis(timeline: Timeline) -> TimeAxis:
    """Return an axis on which whatever changed at any time can be seen."""
    moments = {0, max(1, timeline.length), *(at for at, _ in timeline.steps)}
    moments.update(at for outage in timeline.outages for at in outage)
    moments.update(span.start for spans in timeline.members.values() for span in spans)
    times = sorted(at for at in moments if 0 <= at <= max(1, timeline.length))
    longest = max((end - start for start, end in timeline.outages), default=MAX_QUIET)
    max_quiet = min(MAX_QUIET, max(MIN_QUIET, QUIET_PER_OUTAGE * longest))
    drawn = [0]
    for start, end in pairwise(times):
        drawn.append(drawn[-1] + min(end - start, max_quiet))
    shortened = tuple((start, end) for start, end in pairwise(times) if end - start > max_quiet)
    return TimeAxis(tuple(times), tuple(d / drawn[-1] for d in drawn), shortened)


# The picture of a drill: a lane for each member over time, the outages as bands over all lanes, steps as marks.
#
# report/templates/timeline.html draws it. Places across are shares of the width, so the picture fits every width while its text
# keeps its size. What needs more room than a phone has appears only in wider pictures: see WIDTHS.

Shape = dict[str, Any]
WAITING_STEPS = ("sleep", "wait")
"""The first words of steps that change nothing."""
WIDTHS = (300, 420, 560, 700, 860)
"""Pixels. A text of class "w420" appears in pictures that are at least 420 pixels wide: page.css."""
CHARACTER, PADDING = 6.6, 10
"""Pixels that a character of a text needs, and the space around the text."""
MARK_DISTANCE, TIME_DISTANCE, END_DISTANCE = 0.07, 0.16, 0.21
"""Marks that are closer become one; times that are closer to others, or to the end, have no label. Shares of the width."""


def picture(drill: str, timeline: Timeline) -> Figure:
    axis = time_axis(timeline)
    marks = _marks(axis, [step for step in timeline.steps if not step[1].startswith(WAITING_STEPS)])
    variables = {
        "drill": drill,
        "length": short_time(timeline.length),
        "marks": marks,
        "outages": [_bar(axis, *outage) for outage in timeline.outages],
        "lanes": {name: _lane(axis, spans) for name, spans in timeline.members.items()},
        "shortened": [_bar(axis, *quiet) for quiet in axis.shortened],
        "times": _labelled_times(timeline, axis),
    }
    return Figure("timeline.html", variables)


def short_time(at: Duration) -> str:
    return short_duration(at) if at else "0s"


def _bar(axis: TimeAxis, start: Duration, end: Duration) -> Shape:
    x, length = axis.place(start), end - start
    times = {"start": short_time(start), "end": short_time(end), "length": short_duration(length)}
    return {"x": x, "width": axis.place(end) - x, "duration": length, **times}


def _marks(axis: TimeAxis, events: Sequence[tuple[Duration, str]]) -> list[list[Shape]]:
    """Number the events, and group those whose labels would overlap."""
    groups: list[list[Shape]] = []
    for number, (at, text) in enumerate(events, 1):
        mark: Shape = {"x": axis.place(at), "label": str(number), "text": f"{short_time(at)} {text}"}
        if groups and mark["x"] - groups[-1][0]["x"] < MARK_DISTANCE:
            groups[-1].append(mark)
        else:
            groups.append([mark])
    return groups


def _lane(axis: TimeAxis, spans: Sequence[Span]) -> Shape:
    bars, revisions, revision = [], [], spans[0].situation.revision
    for span in _drawn(spans):
        bar, (kind, label) = _bar(axis, span.start, span.end), _appearance(span.situation)
        bars.append(bar | {"kind": kind, "label": label, "texts": list(_labels(kind, label, bar["width"]))})
    for span in spans:
        if span.situation.revision not in (revision, ""):
            revision = span.situation.revision
            revisions.append(_bar(axis, span.start, span.end) | {"name": revision})
    return {"bars": bars, "revisions": revisions}


def _labels(kind: str, label: str, share: float) -> Iterator[tuple[str, str]]:
    """Yield (text, class) for a span: the longest text that fits, at each width of the picture."""
    until = ""
    for text in (f"{kind}, {label}", kind) if kind == "leader" else (label,):
        visible = _text_class(text, share)
        if visible and visible != until.removeprefix(" until-"):
            yield text, visible + until
            until = f" until-{visible}"


def _text_class(text: str, share: float) -> str | None:
    """Return the class with which a text appears only where it fits into this share of the width; None: it never does."""
    needed = (len(text) * CHARACTER + PADDING) / share if share else WIDTHS[-1] + 1
    return next((f"w{width}" for width in WIDTHS if width >= needed), None)


def _drawn(spans: Sequence[Span]) -> list[Span]:
    """Join spans that look the same: the picture does not show whether a pod is ready."""
    joined: list[Span] = []
    for span in spans:
        if joined and _appearance(joined[-1].situation) == _appearance(span.situation):
            joined[-1] = replace(joined[-1], end=span.end)
        else:
            joined.append(span)
    return joined


def _appearance(situation: MemberSituation) -> tuple[str, str]:
    """Return the class and the label of a span."""
    if situation.status == "serving":
        return "leader" if situation.leader else "serving", situation.node
    return situation.status, reason_text(situation)


def _labelled_times(timeline: Timeline, axis: TimeAxis) -> list[tuple[str, float]]:
    """Return (time, place) for as many labels as there is room for: the ends first, then outages, steps, and the rest."""
    outages = [at for outage in timeline.outages for at in outage]
    labelled = [(0, 0.0), (axis.times[-1], 1.0)]
    for at in (*outages, *(at for at, _ in timeline.steps), *axis.times):
        place = axis.place(at)
        if 1 - place >= END_DISTANCE and all(abs(place - other) >= TIME_DISTANCE for _, other in labelled):
            labelled.append((at, place))
    return [(short_time(at), place) for at, place in labelled]
