"""The picture of a drill: a lane for each member over time, the outages as bands over all lanes, steps and alerts as marks.

Places across are percentages, so the picture fits every width while its text keeps its size. What needs more room than a
phone has appears only in wider pictures: see WIDTHS.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from quorate.drills.timeline import MemberSituation, Span, Timeline
from quorate.kube.clock import Duration
from quorate.model.wording import short_duration
from quorate.rehearse.report.page.markup import Markup, tag
from quorate.rehearse.story import Alert, is_waiting, reason_text
from quorate.rehearse.time_axis import TimeAxis, time_axis

WIDTHS = (300, 420, 560, 700, 860)
"""Pixels. A text of class "w420" appears in pictures that are at least 420 pixels wide: page.css."""
CHARACTER, PADDING = 6.6, 10
"""Pixels that a character of a text needs, and the space around the text."""
MARK_ROW, OUTAGE_ROW, LANE, BAR, AXIS_ROW = 22, 16, 40, 20, 20
"""Heights in pixels."""
MARK_DISTANCE, TIME_DISTANCE, END_DISTANCE = 0.07, 0.16, 0.21
"""Marks that are closer become one; times that are closer to others, or to the end, have no label. Shares of the width."""


@dataclass(frozen=True, slots=True)
class Marker:
    """What is drawn above the lanes at `at`. Its label is explained below the picture."""

    at: Duration
    label: str
    text: str


def step_marks(timeline: Timeline) -> list[Marker]:
    """Return a mark for each step that changes something: 1, 2, 3."""
    steps = [(at, text) for at, text in timeline.steps if not is_waiting(text)]
    return [Marker(at, str(number), text) for number, (at, text) in enumerate(steps, 1)]


def alert_marks(alerts: Sequence[Alert]) -> list[Marker]:
    """Return a mark for each alert: A1, A2, A3."""
    return [Marker(at, f"A{number}", name) for number, (at, name) in enumerate(sorted(alerts), 1)]


def picture(timeline: Timeline, alerts: Sequence[Alert], title: str) -> Markup:
    """Return an SVG. `title` says what a screen reader reads in its place."""
    axis = time_axis(timeline, [at for at, _ in alerts])
    rows = [("step", step_marks(timeline)), *([("alert", alert_marks(alerts))] if alerts else [])]
    top = len(rows) * MARK_ROW
    lanes = top + (OUTAGE_ROW if timeline.outages else 0)
    bottom = lanes + len(timeline.members) * LANE
    parts = [*_outages(timeline, axis, top, bottom)]
    for number, (kind, marks) in enumerate(rows):
        parts += _marks(axis, kind, marks, number * MARK_ROW, bottom)
    for number, (name, spans) in enumerate(timeline.members.items()):
        parts += _lane(axis, name, spans, lanes + number * LANE)
    parts += _time_scale(timeline, axis, bottom)
    return tag("svg", *parts, class_="picture", role="img", aria_label=title, width="100%", height=bottom + AXIS_ROW)


def _percent(place: float) -> str:
    return f"{place * 100:.2f}%"


def _bar(axis: TimeAxis, start: Duration, end: Duration, kind: str, y: int, height: int, title: str) -> Markup:
    x = axis.place(start)
    width = _percent(axis.place(end) - x)
    return tag("rect", tag("title", title), class_=kind, x=_percent(x), width=width, y=y, height=height)


# -- the outages


def _outages(timeline: Timeline, axis: TimeAxis, top: int, bottom: int) -> Iterator[Markup]:
    """Draw all, and label the longest; the table behind the picture has the others."""
    for start, end in timeline.outages:
        title = f"no writes for {short_duration(end - start)}"
        yield _bar(axis, start, end, "outage", top, bottom - top, title)
    if timeline.outages:
        start, end = max(timeline.outages, key=_length)
        x, dx, anchor = (axis.place(start), 3, "start") if axis.place(start) < 0.6 else (axis.place(end), -3, "end")
        text = f"no writes {short_duration(end - start)}"
        yield tag("text", text, class_="outage-label", x=_percent(x), dx=dx, y=top + 12, text_anchor=anchor)


def _length(interval: tuple[int, int]) -> int:
    return interval[1] - interval[0]


# -- steps and alerts


def _marks(axis: TimeAxis, kind: str, marks: list[Marker], y: int, bottom: int) -> Iterator[Markup]:
    for place, group in _grouped(axis, marks):
        x = _percent(place)
        anchor, dx = ("start", 4) if place < 0.05 else ("end", -4) if place > 0.95 else ("middle", 0)
        yield tag("line", class_=kind, x1=x, x2=x, y1=y + 2 if dx else y + 17, y2=bottom)
        label = group[0].label if len(group) == 1 else f"{group[0].label}–{group[-1].label}"
        title = tag("title", "; ".join(f"{short_time(m.at)} {m.text}" for m in group))
        yield tag("text", label, title, class_=kind, x=x, dx=dx, y=y + 14, text_anchor=anchor)


def _grouped(axis: TimeAxis, marks: list[Marker]) -> list[tuple[float, list[Marker]]]:
    """Join marks whose labels would overlap."""
    groups: list[tuple[float, list[Marker]]] = []
    for mark in marks:
        place = axis.place(mark.at)
        if groups and place - groups[-1][0] < MARK_DISTANCE:
            groups[-1][1].append(mark)
        else:
            groups.append((place, [mark]))
    return groups


# -- the members


def _lane(axis: TimeAxis, name: str, spans: Sequence[Span], y: int) -> Iterator[Markup]:
    yield tag("text", name, class_="member", x=0, dx=5, y=y + 12)
    for span in _drawn(spans):
        kind, label = _appearance(span.situation)
        title = f"{name}, {short_time(span.start)} to {short_time(span.end)}: {kind}, {label}"
        yield _bar(axis, span.start, span.end, kind, y + 16, BAR, title)
        x = axis.place(span.start)
        for text, visible in _labels(span.situation, axis.place(span.end) - x):
            yield tag("text", text, class_=f"label {kind} {visible}", x=_percent(x), dx=5, y=y + 30)
    revision = spans[0].situation.revision
    for span in spans:
        if span.situation.revision not in (revision, ""):
            revision = span.situation.revision
            title = f"{name}, {short_time(span.start)}: revision {revision}"
            x = axis.place(span.start)
            yield tag(
                "text", "◆", tag("title", title), class_="revision", x=_percent(x), y=y + 20 + BAR, text_anchor="middle"
            )


def _labels(situation: MemberSituation, share: float) -> Iterator[tuple[str, str]]:
    """Yield (text, class) for a span: the longest text that fits, at each width of the picture."""
    kind, label = _appearance(situation)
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


# -- the time


def short_time(at: Duration) -> str:
    return short_duration(at) if at else "0s"


def _time_scale(timeline: Timeline, axis: TimeAxis, y: int) -> Iterator[Markup]:
    yield tag("line", class_="axis", x1=0, x2="100%", y1=y + 4, y2=y + 4)
    for start, end in axis.shortened:
        yield _bar(
            axis, start, end, "shortened", y + 1, 6, f"{short_duration(end - start)} without a change, drawn shorter"
        )
    for at, place in _labelled_times(timeline, axis):
        anchor = "start" if place == 0 else "end" if place == 1 else "middle"
        yield tag("text", short_time(at), class_="time", x=_percent(place), y=y + 18, text_anchor=anchor)


def _labelled_times(timeline: Timeline, axis: TimeAxis) -> list[tuple[Duration, float]]:
    """Return (time, place) for as many labels as there is room for: the ends first, then outages, steps, and the rest."""
    outages = [at for outage in timeline.outages for at in outage]
    labelled = [(0, 0.0), (axis.times[-1], 1.0)]
    for at in (*outages, *(at for at, _ in timeline.steps), *axis.times):
        place = axis.place(at)
        if 1 - place >= END_DISTANCE and all(abs(place - other) >= TIME_DISTANCE for _, other in labelled):
            labelled.append((at, place))
    return labelled
