"""A picture of how long outages are: for each combination of parameters a histogram over a logarithmic scale of time.

report/templates/outages.svg draws it. Places across are shares of the scale.
"""

from collections import Counter
from math import log10
from typing import Any

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.sweep.replay_command import ReplayCommand
from quorate.rehearse.sweep.report import combination_text, groups, sweep_document
from quorate.rehearse.sweep.summary import Row, SweepReport
from quorate.report.document import Figure

BINS = 12
"""Bars for each factor of ten."""
SHORTEST: Duration = SECOND // 10
TICKS = (SHORTEST, SECOND, 10 * SECOND, MINUTE, 10 * MINUTE, HOUR, 10 * HOUR)


def outage_plot(report: SweepReport) -> Figure:
    longest = max((row.longest_outages.worst for row in report.rows), default=0)
    end = next((tick for tick in TICKS if tick > longest), max(TICKS[-1], longest))
    ticks = [(short_duration(tick), _place(tick, end)) for tick in TICKS if tick <= end]
    lanes = [(title, [_lane(row, end) for row in rows]) for title, rows in groups(report)]
    return Figure("outages.svg", {"ticks": ticks, "groups": lanes})


def _place(duration: Duration, end: Duration) -> float:
    return log10(max(duration, SHORTEST) / SHORTEST) / log10(end / SHORTEST)


def _lane(row: Row, end: Duration) -> dict[str, Any]:
    """Return the bars, and the name of the combination with its median, 95 % and worst outage."""
    outages = row.longest_outages
    named = (("median", outages.median), ("95%", outages.p95), ("worst", outages.worst))
    figures = ", ".join(f"{name} {short_duration(d) if d else 'none'}" for name, d in named)
    bars = []
    for number, count in sorted(Counter(_bin(outcome.longest_outage) for _, outcome in row.played).items()):
        start, stop = (round(SHORTEST * 10 ** (n / BINS)) for n in (number, number + 1))
        between = f"{short_duration(start)} to {short_duration(stop)}" if number >= 0 else ""
        bars.append({"count": count, "start": _place(start, end), "stop": _place(stop, end), "between": between})
    title = ": ".join(filter(None, (combination_text(row.combination), figures)))
    return {"title": title, "bars": bars, "worst": _place(outages.worst, end) if outages.worst else None}


def _bin(duration: Duration) -> int:
    return int(BINS * log10(max(duration, SHORTEST) / SHORTEST)) if duration else -1


def plot_file(report: SweepReport, replay: ReplayCommand, suffix: str) -> str:
    """Return the picture as ".svg", or as ".html" with the figures and the commands for the worst seeds."""
    from quorate.report import html

    figure = outage_plot(report)
    return (
        html.render(sweep_document(report, replay, [figure]))
        if suffix == ".html"
        else html.render_figure(figure).strip() + "\n"
    )
