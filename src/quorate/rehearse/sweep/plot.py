"""A picture of how long outages are: for each combination of parameters a histogram over a logarithmic scale of time."""

from collections import Counter
from collections.abc import Iterator, Sequence
from math import ceil, log10

from quorate.drills.verdict import Outcome
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.report.page.document import badge, document, table
from quorate.rehearse.report.page.markup import Markup, tag
from quorate.rehearse.sweep.replay_command import ReplayCommand
from quorate.rehearse.sweep.report import combination_text, error_text, groups, progress_text
from quorate.rehearse.sweep.report import table as cells
from quorate.rehearse.sweep.summary import WORST_FIRST, Row, SweepReport

WIDTH, TITLE, LANE, BARS, AXIS = 860, 30, 76, 44, 26
"""Pixels: the picture's width, and the heights of a title, of a combination, of its bars and of the scale."""
LEFT, RIGHT = 90, 840
"""Where the scale begins and ends."""
NONE = 30
"""Where the seeds without an outage stand."""
BINS = 12
"""Bars for each factor of ten."""
SHORTEST: Duration = SECOND // 10
TICKS = (SHORTEST, SECOND, 10 * SECOND, MINUTE, 10 * MINUTE, HOUR, 10 * HOUR)
STYLE = """
.outages { --ink: #1c2128; --soft: #57606a; --bar: #1f4e9c; --worst: #b3261e; font: 13px system-ui, sans-serif; background: none }
@media (prefers-color-scheme: dark) { .outages { --ink: #e3e8ee; --soft: #a3adb8; --bar: #8db8ff; --worst: #ff8a80 } }
.outages text { fill: var(--ink) } .outages .title { font-weight: 600; font-size: 15px } .outages .soft { fill: var(--soft) }
.outages .bar { fill: var(--bar) } .outages line { stroke: var(--soft) }
.outages .tick { stroke-dasharray: 2 4; stroke-opacity: .6 } .outages .worst { fill: var(--worst) }
"""


def svg(report: SweepReport) -> str:
    """Return a file of its own."""
    return f"{_picture(report, tag('style', Markup(STYLE)))}\n"


def page(report: SweepReport, replay: ReplayCommand) -> str:
    """Return a page with the picture, the figures and the commands for the worst seeds. It works offline."""
    verdict = next((v for v in WORST_FIRST if v in report.verdicts), "skipped")
    notes = [*map(error_text, report.errors), replay.note, progress_text(report)]
    return document(
        f"Sweep: {verdict}",
        tag("header", tag("h1", "Sweep ", badge(verdict)), *(tag("p", note) for note in notes if note)),
        tag(
            "main", tag("div", _picture(report), class_="wide"), *(_details(*group, replay) for group in groups(report))
        ),
        style=STYLE,
    )


def _details(title: str, rows: Sequence[Row], replay: ReplayCommand) -> Markup:
    headings, *figures = cells(rows)
    worst = [
        tag(
            "div",
            tag(
                "p",
                tag("span", badge(outcome.verdict), " ", _reason(row, outcome)),
                " ",
                tag("button", "Copy", type="button", hidden=True),
            ),
            tag("pre", replay(row.combination, seed, row.drill), tabindex=0),
            class_="yaml",
        )
        for row in rows
        for seed, outcome in row.worst
    ]
    return tag("section", tag("h2", title), table(headings, figures), tag("h3", "The worst seeds"), *worst)


def _reason(row: Row, outcome: Outcome) -> str:
    values = combination_text(row.combination)
    return f"{values}: {outcome.why}" if values else outcome.why


def _picture(report: SweepReport, *first: Markup) -> Markup:
    longest = max((row.longest_outages.worst for row in report.rows), default=0)
    end = next((tick for tick in TICKS if tick > longest), max(TICKS[-1], longest))
    parts, y = [*first], 0
    for title, rows in groups(report):
        parts.append(tag("text", title, class_="title", x=0, y=y + 20))
        parts.append(
            tag("text", "the longest outage of each seed", class_="soft", x=RIGHT, y=y + 20, text_anchor="end")
        )
        y += TITLE
        for tick in TICKS[: TICKS.index(end) + 1] if end in TICKS else TICKS:
            x = _place(tick, end)
            bottom = y + len(rows) * LANE
            parts.append(tag("line", class_="tick", x1=x, x2=x, y1=y, y2=bottom))
            parts.append(tag("text", short_duration(tick), class_="soft", x=x, y=bottom + 16, text_anchor="middle"))
        parts.append(tag("text", "none", class_="soft", x=NONE, y=y + len(rows) * LANE + 16, text_anchor="middle"))
        for row in rows:
            parts += _lane(row, y, end)
            y += LANE
        y += AXIS
    label = "How long the longest outage of each seed is. The tables have the figures."
    return tag(
        "svg",
        *parts,
        xmlns="http://www.w3.org/2000/svg",
        class_="outages",
        role="img",
        aria_label=label,
        viewBox=f"0 0 {WIDTH} {y}",
        width=WIDTH,
        height=y,
    )


def _place(duration: Duration, end: Duration) -> float:
    share = log10(max(duration, SHORTEST) / SHORTEST) / log10(end / SHORTEST)
    return round(LEFT + share * (RIGHT - LEFT), 1)


def _lane(row: Row, y: int, end: Duration) -> Iterator[Markup]:
    """Draw the bars, and above them the name of the combination with its median, 95 % and worst outage."""
    outages = row.longest_outages
    figures = ", ".join(
        f"{name} {short_duration(d) if d else 'none'}"
        for name, d in (("median", outages.median), ("95%", outages.p95), ("worst", outages.worst))
    )
    name = combination_text(row.combination)
    yield tag("text", f"{name}: {figures}" if name else figures, x=LEFT + 4, y=y + 16)
    floor = y + LANE - 4
    yield tag("line", x1=0, x2=RIGHT, y1=floor, y2=floor)
    counts = Counter(_bin(outcome.longest_outage) for _, outcome in row.played)
    most = max(counts.values(), default=1)
    for number, count in sorted(counts.items()):
        start, stop = (_bin_start(n) for n in (number, number + 1))
        x, width = (NONE - 6.0, 12.0) if number < 0 else (_place(start, end), _place(stop, end) - _place(start, end))
        height = max(2, ceil(BARS * count / most))
        between = "no outage" if number < 0 else f"{short_duration(start)} to {short_duration(stop)}"
        title = tag("title", f"{count} of {len(row.played)} seeds: {between}")
        yield tag(
            "rect", title, class_="bar", x=x, width=round(max(1.0, width - 1), 1), y=floor - height, height=height
        )
    if outages.worst:
        yield tag("circle", tag("title", "the worst"), class_="worst", cx=_place(outages.worst, end), cy=floor, r=4)


def _bin(duration: Duration) -> int:
    return int(BINS * log10(max(duration, SHORTEST) / SHORTEST)) if duration else -1


def _bin_start(number: int) -> Duration:
    return round(SHORTEST * 10 ** (number / BINS))
