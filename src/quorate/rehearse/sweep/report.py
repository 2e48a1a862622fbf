"""The summary of a sweep as plain data, as lines for a terminal, as Markdown and as CSV. docs/sweep.md describes it."""

import csv
import io
from collections.abc import Iterator, Sequence
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.report.markdown import escaped
from quorate.rehearse.sweep.grid import Combination
from quorate.rehearse.sweep.replay_command import ReplayCommand
from quorate.rehearse.sweep.summary import WORST_FIRST, CaseErrors, Distribution, Row, SweepReport

FIGURES = ("PASS", "DEGRADED", "FAIL", "MEDIAN", "95%", "WORST", "LOST WRITES")


def sweep_data(report: SweepReport, replay: ReplayCommand) -> dict[str, Any]:
    """Durations are in seconds."""
    return {
        "apiVersion": "quorate.dev/v1",
        "kind": "SweepReport",
        "verdict": next((v for v in WORST_FIRST if v in report.verdicts), "skipped"),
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


def csv_text(report: SweepReport) -> str:
    """Return a line for each seed and drill: the figures of which the summary is made."""
    lines = [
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
    out = io.StringIO()
    writer = csv.DictWriter(out, list(lines[0]) if lines else [], lineterminator="\n")
    writer.writeheader()
    writer.writerows(lines)
    return out.getvalue()


# -- tables


def groups(report: SweepReport) -> list[tuple[str, list[Row]]]:
    """Return (title, rows) for each application and drill."""
    found: dict[tuple[str, str], list[Row]] = {}
    for row in report.rows:
        found.setdefault((row.workload, row.drill), []).append(row)
    seeds = f"seed {report.seeds[0]}" if len(report.seeds) == 1 else f"seeds {report.seeds[0]} to {report.seeds[-1]}"
    return [(f"{workload}: {drill}, {seeds}", rows) for (workload, drill), rows in found.items()]


def table(rows: Sequence[Row]) -> list[tuple[str, ...]]:
    """Return the headings, and the cells of each row."""
    parameters = [choice.label.upper() for choice in rows[0].combination]
    return [(*parameters, *FIGURES), *((*(c.value for c in row.combination), *_figures(row)) for row in rows)]


def _figures(row: Row) -> Iterator[str]:
    verdicts, outages = row.verdicts, row.longest_outages
    yield from (str(verdicts.get(verdict, "-")) for verdict in ("pass", "degraded", "fail"))
    yield from (duration_text(d) for d in (outages.median, outages.p95, outages.worst))
    losing, most = row.losses
    yield f"{losing} (up to {most})" if losing else "-"


def duration_text(duration: Duration) -> str:
    return short_duration(duration) if duration else "-"


def combination_text(combination: Combination) -> str:
    """Return e.g. "replicas 5, takeover 10s"."""
    return ", ".join(f"{choice.label} {choice.value}" for choice in combination)


def error_text(errors: CaseErrors) -> str:
    """Return e.g. "replicas 1, 20 seeds: ..."."""
    count = f"seed {errors.seeds[0]}" if len(errors.seeds) == 1 else f"{len(errors.seeds)} seeds"
    return f"{', '.join(filter(None, (combination_text(errors.combination), count)))}: {errors.message}"


def progress_text(report: SweepReport) -> str:
    """Return how much is missing of a sweep that was interrupted; else ""."""
    return (
        f"interrupted: {report.played} of {report.total} rehearsals were played" if report.played < report.total else ""
    )


def terminal_lines(report: SweepReport, replay: ReplayCommand) -> Iterator[str]:
    for number, (title, rows) in enumerate(groups(report)):
        yield from [""] if number else []
        yield from (title, *_aligned(table(rows)), "")
        for row in rows:
            yield "; ".join(filter(None, (combination_text(row.combination), f"judged as: {row.judged_as}")))
            for seed, outcome in row.worst:
                yield f"  {outcome.verdict}: {outcome.why}"
                yield f"    {replay(row.combination, seed, row.drill)}"
    for errors in report.errors:
        yield f"error: {error_text(errors)}"
        yield f"    {replay(errors.combination, errors.seeds[0])}"
    yield from filter(None, (replay.note, progress_text(report)))


def _aligned(cells: Sequence[Sequence[str]]) -> Iterator[str]:
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    for row in cells:
        yield "  ".join(cell.rjust(width) for cell, width in zip(row, widths, strict=True)).rstrip()


def markdown_lines(report: SweepReport, replay: ReplayCommand) -> Iterator[str]:
    for title, rows in groups(report):
        headings, *cells = table(rows)
        yield from (f"### {escaped(title)}", "", _markdown_row(headings), _markdown_row(["---:"] * len(headings)))
        yield from map(_markdown_row, cells)
        yield from ("", "<details><summary>The worst seeds, and how to replay them</summary>", "")
        for row in rows:
            for seed, outcome in row.worst:
                text = ": ".join(filter(None, (combination_text(row.combination), outcome.verdict, outcome.why)))
                yield from (f"- {escaped(text)}", "", f"      {replay(row.combination, seed, row.drill)}", "")
        yield from ("</details>", "")
    yield from (f"- error: {escaped(error_text(errors))}" for errors in report.errors)
    yield from filter(None, (replay.note, progress_text(report)))


def _markdown_row(cells: Sequence[str]) -> str:
    return f"| {' | '.join(map(escaped, cells))} |"
