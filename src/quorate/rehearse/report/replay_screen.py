"""A replay in the terminal: a lane for each member, the state of its pod, and the log beside or below them."""

from collections.abc import Sequence
from itertools import zip_longest

from quorate.drills.timeline import MemberSituation
from quorate.rehearse.replay import HELP, RecordedDrill, Replay, is_waiting, member_text
from quorate.rehearse.report.picture import TimeAxis, short_time, time_axis
from quorate.report.document import Span, Style, spans, status
from quorate.report.terminal import Line, fitted

LOOKS: dict[str, Span] = {
    "leader": Span("█", "good"),
    "serving": Span("▬", "info"),
    "running": Span("▒", "warning"),
    "down": Span("·", "dim"),
    "outage": Span("×", "bad"),
}
"""Character and style of each situation, so that they differ without colours too."""
LEGEND = (
    ("leader", "leads"),
    ("serving", "serves"),
    ("running", "runs, but does not serve"),
    ("down", "down"),
    ("outage", "no writes"),
)
MIN_LOG_WIDTH = 60
"""Columns of the log beside the lanes. In a narrower terminal it is below them."""
KIND_STYLES: dict[str, Style] = {"step": "strong", "outage": "bad", "member": "", "event": "dim", "alert": "warning"}


def screen(replay: Replay, width: int, height: int) -> list[Line]:
    """Return the lines that fill a terminal of this size."""
    drill, position = replay.drill, f"  drill {replay.index + 1} of {len(replay.drills)}  "
    title = (Span(f"{drill.workload} {drill.drill} ", "strong"), status(drill.verdict), position)
    head = [spans((*title, Span(_clock(replay), "strong"))), spans(drill.why, "dim"), []]
    foot = [[], [Span(HELP, "dim")]]
    room = max(0, height - len(head) - len(foot))
    if width >= 2 * MIN_LOG_WIDTH:
        pairs = zip_longest(_lanes(replay, width // 2 - 2), _log(replay, room), fillvalue=list[Span]())
        body = [fitted(lane, width // 2 - 1, pad=True) + spans([" "]) + entry for lane, entry in pairs]
    else:
        lanes = _lanes(replay, width)
        body = [*lanes, [], *_log(replay, max(0, room - len(lanes) - 1))]
    body += [[]] * room
    return [fitted(line, width) for line in (*head, *body[:room], *foot)][:height]


def _clock(replay: Replay) -> str:
    state = f"playing {replay.speed}x" if replay.playing else f"paused ({replay.speed}x)"
    return f"{short_time(replay.at)} of {short_time(replay.drill.timeline.length)}  {state}"


# -- the lanes


def _lanes(replay: Replay, width: int) -> list[Line]:
    drill = replay.drill
    axis = time_axis(drill.timeline)
    indent = max(map(len, (*drill.timeline.members, "writes"))) + 1
    columns = max(10, width - indent)
    cursor = min(columns - 1, int(axis.place(replay.at) * columns))
    lines = [[Span(" " * indent + _steps(drill, axis, columns), "strong")]]
    for name in drill.timeline.members:
        now = drill.situation(name, replay.at)
        kinds = [_kind(drill.situation(name, at)) for at in _times(axis, columns)]
        lines.append(_lane(name.ljust(indent), kinds, cursor))
        details = " · ".join(filter(None, (member_text(now), now.node, drill.pod(name, replay.at))))
        lines.append(spans([" " * indent + details], "dim" if now.status == "serving" else ""))
    outages = ["outage" if _has_outage(drill, axis, column, columns) else "" for column in range(columns)]
    legend = [part for kind, text in LEGEND for part in (LOOKS[kind], Span(f" {text}  ", "dim"))]
    return [*lines, _lane("writes".ljust(indent), outages, cursor), [], [Span(" " * indent), *legend]]


def _times(axis: TimeAxis, columns: int) -> list[int]:
    """Return the time at the middle of each column."""
    return [axis.time((column + 0.5) / columns) for column in range(columns)]


def _has_outage(drill: RecordedDrill, axis: TimeAxis, column: int, columns: int) -> bool:
    """Whether there was an outage at any time of this column, however short."""
    start, end = axis.time(column / columns), axis.time((column + 1) / columns)
    return any(a < end and b > start for a, b in drill.timeline.outages)


def _kind(situation: MemberSituation) -> str:
    return "leader" if situation.status == "serving" and situation.leader else situation.status


def _lane(name: str, kinds: Sequence[str], cursor: int) -> Line:
    lane = [LOOKS.get(kind, Span("─", "dim")) for kind in kinds]
    lane[cursor] = Span("│", "strong")
    return spans([name]) + lane


def _steps(drill: RecordedDrill, axis: TimeAxis, columns: int) -> str:
    """Return a line with ▼ where the drill does something."""
    places = {
        min(columns - 1, int(axis.place(at) * columns)) for at, text in drill.timeline.steps if not is_waiting(text)
    }
    return "".join("▼" if column in places else " " for column in range(columns))


# -- the log


def _log(replay: Replay, height: int) -> list[Line]:
    """Return the newest entries up to now; those of this moment are marked."""
    entries = [entry for entry in replay.drill.events if entry.at <= replay.at]
    return [
        [
            Span("▸" if e.at == replay.at else " ", "strong"),
            Span(f"{short_time(e.at):>7}  "),
            *spans(e.text, KIND_STYLES[e.kind]),
        ]
        for e in (entries[-height:] if height else ())
    ]


def story_lines(drill: RecordedDrill) -> list[str]:
    """Return the story of a drill as text, without Kubernetes' events."""
    rows = [f"{short_time(e.at):>8}  {e.kind:<6}  {e.text}" for e in drill.story]
    return [f"{drill.workload} {drill.drill}: {drill.verdict}: {drill.why}", *rows]
