"""The summary of a sweep as plain data, as rows for CSV, as a document and as a plot. docs/sweep.md describes it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from math import log10
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.report.data import WORST_FIRST
from quorate.rehearse.report.document import duration_cell
from quorate.rehearse.sweep.grid import Combination, ReplayCommand
from quorate.rehearse.sweep.summary import CaseErrors, Distribution, Row, SweepReport
from quorate.report.document import Block, Document, Figure, Gap, Item, Paragraph, Section, code, status, table
from quorate.report.formats import Formats

# The summary of a sweep as plain data, as rows for CSV and as a document. docs/sweep.md describes it.

FIGURES = ("Pass", "Degraded", "Fail", "Median", "95%", "Worst", "Lost writes")


def sweep_formats(report: SweepReport, replay: ReplayCommand) -> Formats:
    return Formats(
        partial(sweep_data, report, replay), lambda _: sweep_document(report, replay), rows=partial(seed_rows, report)
    )


def sweep_data(report: SweepReport, replay: ReplayCommand) -> dict[str, Any]:
    """Durations are in seconds."""
    return {
        "apiVersion": "quorate.dev/v1",
        "kind": "SweepReport",
        "verdict": _verdict(report),
        "seeds": {"first": report.seeds[0], "last": report.seeds[-1]},
        "played": report.played,
        "total": report.total,
        "warnings": list(report.warnings),
        "rows": [_row_data(row, replay) for row in report.rows],
        "errors": [
            {
                "parameters": _parameters(e.combination),
                "message": e.message,
                "seeds": len(e.seeds),
                "command": replay(e.combination, e.seeds[0]),
            }
            for e in report.errors
        ],
    }


def _verdict(report: SweepReport) -> str:
    return next((v for v in WORST_FIRST if v in report.verdicts), "skipped")


def _row_data(row: Row, replay: ReplayCommand) -> dict[str, Any]:
    losing, most = row.losses
    return {
        "parameters": _parameters(row.combination),
        "workload": row.workload,
        "drill": row.drill,
        "judgedAs": row.judged_as,
        "verdicts": row.verdicts,
        "longestOutageSeconds": _distribution(row.longest_outages),
        "noQuorumSeconds": _distribution(row.total_outages),
        "seedsWithLostWrites": losing,
        "mostLostWrites": most,
        "worst": [
            {
                "seed": seed,
                **_outcome_data(outcome),
                "why": outcome.why,
                "command": replay(row.combination, seed, row.drill),
            }
            for seed, outcome in row.worst
        ],
    }


def _parameters(combination: Combination) -> dict[str, str]:
    return {choice.label: choice.value for choice in combination}


def _distribution(found: Distribution) -> dict[str, float]:
    return {"median": _seconds(found.median), "p95": _seconds(found.p95), "worst": _seconds(found.worst)}


def _outcome_data(outcome: Outcome) -> dict[str, Any]:
    """Fields as in the report of `quorate rehearse`."""
    return {
        "verdict": outcome.verdict,
        "longestOutageSeconds": _seconds(outcome.longest_outage),
        "noQuorumSeconds": _seconds(outcome.total_outage),
        "recoverySeconds": None if outcome.recovery is None else _seconds(outcome.recovery),
        "lostWrites": outcome.lost_writes,
        "lostNewestWrites": outcome.lost_newest,
    }


def _seconds(duration: Duration) -> float:
    return round(duration / SECOND, 3)


def seed_rows(report: SweepReport) -> list[dict[str, Any]]:
    """Return a row for each seed and drill: the figures of which the summary is made."""
    return [
        {
            **_parameters(row.combination),
            "workload": row.workload,
            "drill": row.drill,
            "seed": seed,
            **_outcome_data(outcome),
        }
        for row in report.rows
        for seed, outcome in row.outcomes
    ]


# -- tables


def groups(report: SweepReport) -> list[tuple[str, list[Row]]]:
    """Return (title, rows) for each application and drill."""
    found: dict[tuple[str, str], list[Row]] = {}
    for row in report.rows:
        found.setdefault((row.workload, row.drill), []).append(row)
    seeds = f"seed {report.seeds[0]}" if len(report.seeds) == 1 else f"seeds {report.seeds[0]} to {report.seeds[-1]}"
    return [(f"{workload}: {drill}, {seeds}", rows) for (workload, drill), rows in found.items()]


def _figures(row: Row) -> Iterator[str]:
    verdicts, outages = row.verdicts, row.longest_outages
    yield from (str(verdicts.get(verdict, "-")) for verdict in ("pass", "degraded", "fail"))
    yield from (duration_cell(d) for d in (outages.median, outages.p95, outages.worst))
    losing, most = row.losses
    yield f"{losing} (up to {most})" if losing else "-"


def combination_text(combination: Combination) -> str:
    """Return e.g. "replicas 5, takeover 10s"."""
    return ", ".join(f"{choice.label} {choice.value}" for choice in combination)


def error_text(errors: CaseErrors) -> str:
    """Return e.g. "replicas 1, 20 seeds: ..."."""
    count = f"seed {errors.seeds[0]}" if len(errors.seeds) == 1 else f"{len(errors.seeds)} seeds"
    return f"{', '.join(filter(None, (combination_text(errors.combination), count)))}: {errors.message}"


def sweep_document(report: SweepReport, replay: ReplayCommand, figures: Sequence[Figure] = ()) -> Document:
    """Return a table for each application and drill, with the commands that replay its worst seeds."""
    blocks: list[Block] = [*figures]
    for title, rows in groups(report):
        headings = (*(choice.label for choice in rows[0].combination), *FIGURES)
        cells = [(*(choice.value for choice in row.combination), *_figures(row)) for row in rows]
        worst = [block for row in rows for block in _worst(row, replay)]
        blocks.append(Section(title, [table(headings, cells, right=range(len(headings))), Gap(), *worst]))
    for errors in report.errors:
        blocks += (
            Paragraph(f"error: {error_text(errors)}"),
            *code([replay(errors.combination, errors.seeds[0])], indent=4),
        )
    blocks.append(Paragraph(replay.note))
    if report.played < report.total:
        blocks.append(Paragraph(f"interrupted: {report.played} of {report.total} rehearsals were played"))
    return Document("Sweep" if figures else "", blocks, _verdict(report))


def _worst(row: Row, replay: ReplayCommand) -> Iterator[Block]:
    yield Paragraph("; ".join(filter(None, (combination_text(row.combination), f"judged as: {row.judged_as}"))))
    for seed, outcome in row.worst:
        yield Item(
            (status(outcome.verdict), f": {outcome.why}"), code([replay(row.combination, seed, row.drill)]), "  "
        )


# A picture of how long outages are: for each combination of parameters a histogram over a logarithmic scale of time.
#
# report/templates/outages.svg draws it. Places across are shares of the scale.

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
