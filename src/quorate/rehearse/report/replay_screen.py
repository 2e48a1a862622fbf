"""A replay in the terminal: a lane for each member, the state of its pod, and the log beside or below them."""

from collections.abc import Sequence

from rich.cells import cell_len
from rich.text import Text

from quorate.drills.timeline import MemberSituation
from quorate.rehearse.recording import RecordedDrill
from quorate.rehearse.replay import HELP, Replay
from quorate.rehearse.report.page.picture import short_time
from quorate.rehearse.report.terminal import COLOURS
from quorate.rehearse.story import TimelineEntry, is_waiting, member_text
from quorate.rehearse.time_axis import TimeAxis, time_axis

LOOKS = {
    "leader": ("█", "blue"),
    "serving": ("▬", "cyan"),
    "running": ("▒", "yellow"),
    "down": ("·", "dim"),
    "outage": ("×", "bold red"),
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
KIND_STYLES = {"step": "bold", "outage": "bold red", "member": "", "event": "dim", "alert": "yellow"}


def screen(replay: Replay, width: int, height: int) -> Text:
    """Return what fills a terminal of this size."""
    drill = replay.drill
    head = [
        Text.assemble(
            (f"{drill.workload} {drill.drill}", "bold"),
            " ",
            (drill.verdict, COLOURS[drill.verdict]),
            f"  drill {replay.index + 1} of {len(replay.drills)}  ",
            (_clock(replay), "bold"),
        ),
        Text(drill.why, style="dim"),
        Text(),
    ]
    foot = [Text(), Text(HELP, style="dim")]
    beside = width >= 2 * MIN_LOG_WIDTH
    lanes = _lanes(replay, width // 2 - 2 if beside else width)
    room = height - len(head) - len(foot) - (0 if beside else len(lanes) + 1)
    log = _log(replay, max(0, room), width - width // 2 if beside else width)
    body = _beside(lanes, log, width // 2) if beside else [*lanes, Text(), *log]
    body = body[: max(0, height - len(head) - len(foot))]
    filler = [Text()] * (height - len(head) - len(foot) - len(body))
    lines = [*head, *body, *filler, *foot][:height]
    for line in lines:
        line.truncate(width, overflow="ellipsis")
    return Text("\n").join(lines)


def _clock(replay: Replay) -> str:
    state = f"playing {replay.speed}x" if replay.playing else f"paused ({replay.speed}x)"
    return f"{short_time(replay.at)} of {short_time(replay.drill.timeline.length)}  {state}"


def _beside(left: Sequence[Text], right: Sequence[Text], width: int) -> list[Text]:
    lines = []
    for number in range(max(len(left), len(right))):
        line = left[number].copy() if number < len(left) else Text()
        line.append(" " * (width - cell_len(line.plain)))
        lines.append(line + right[number] if number < len(right) else line)
    return lines


# -- the lanes


def _lanes(replay: Replay, width: int) -> list[Text]:
    drill = replay.drill
    axis = time_axis(drill.timeline)
    indent = max(map(len, (*drill.timeline.members, "writes"))) + 1
    columns = max(10, width - indent)
    cursor = min(columns - 1, int(axis.place(replay.at) * columns))
    lines = [Text(" " * indent + _steps(drill, axis, columns), style="bold")]
    for name in drill.timeline.members:
        now = drill.situation(name, replay.at)
        kinds = [_kind(drill.situation(name, at)) for at in _times(axis, columns)]
        lines.append(Text(f"{name:<{indent}}") + _lane(kinds, cursor))
        details = " · ".join(filter(None, (member_text(now), now.node, drill.pod(name, replay.at))))
        lines.append(Text(" " * indent + details, style="dim" if now.status == "serving" else ""))
    outages = ["outage" if _has_outage(drill, axis, column, columns) else "" for column in range(columns)]
    lines.append(Text(f"{'writes':<{indent}}") + _lane(outages, cursor))
    legend = Text(" " * indent)
    for kind, text in LEGEND:
        legend.append(LOOKS[kind][0], LOOKS[kind][1]).append(f" {text}  ", "dim")
    return [*lines, Text(), legend]


def _times(axis: TimeAxis, columns: int) -> list[int]:
    """Return the time at the middle of each column."""
    return [axis.time((column + 0.5) / columns) for column in range(columns)]


def _has_outage(drill: RecordedDrill, axis: TimeAxis, column: int, columns: int) -> bool:
    """Whether there was an outage at any time of this column, however short."""
    start, end = axis.time(column / columns), axis.time((column + 1) / columns)
    return any(a < end and b > start for a, b in drill.timeline.outages)


def _kind(situation: MemberSituation) -> str:
    return "leader" if situation.status == "serving" and situation.leader else situation.status


def _lane(kinds: Sequence[str], cursor: int) -> Text:
    lane = Text()
    for column, kind in enumerate(kinds):
        character, style = LOOKS.get(kind, ("─", "dim"))
        lane.append(*(("│", "bold reverse") if column == cursor else (character, style)))
    return lane


def _steps(drill: RecordedDrill, axis: TimeAxis, columns: int) -> str:
    """Return a line with ▼ where the drill does something."""
    places = {
        min(columns - 1, int(axis.place(at) * columns)) for at, text in drill.timeline.steps if not is_waiting(text)
    }
    return "".join("▼" if column in places else " " for column in range(columns))


# -- the log


def _log(replay: Replay, height: int, width: int) -> list[Text]:
    """Return the newest entries up to now; those of this moment are marked."""
    entries = [entry for entry in replay.drill.events if entry.at <= replay.at]
    return [_entry(e, e.at == replay.at, width) for e in entries[-height:]] if height else []


def _entry(entry: TimelineEntry, is_new: bool, width: int) -> Text:
    line = Text.assemble(
        ("▸" if is_new else " ", "bold"),
        f"{short_time(entry.at):>7}  ",
        (" ".join(entry.text.split()), KIND_STYLES[entry.kind]),
    )
    line.truncate(width, overflow="ellipsis")
    return line


def story_lines(drill: RecordedDrill) -> list[str]:
    """Return the story of a drill as text, without Kubernetes' events."""
    rows = [f"{short_time(e.at):>8}  {e.kind:<6}  {e.text}" for e in drill.story]
    return [f"{drill.workload} {drill.drill}: {drill.verdict}: {drill.why}", *rows]
