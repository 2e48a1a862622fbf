"""The results of a sweep: summed up, and in all formats."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from math import ceil, log10
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.kube.regexes import lazy_regex
from quorate.model.wording import short_duration
from quorate.rehearse.report.formats import WORST_FIRST, duration_cell, in_seconds
from quorate.rehearse.sweep.sweeping import Case, CaseResult, Combination, ReplayCommand
from quorate.report.document import Block, Document, Figure, Gap, Item, Paragraph, Section, code, status, table
from quorate.report.formats import Formats

# The summary of a sweep: for each combination of parameters the verdicts, the outages and the worst seeds.

WORST_SEEDS = 3
"""How many seeds are named for each row."""

_NUMBER = lazy_regex(r"(?:\d+(?:\.\d+)?(?:ms|[smhd])?)+")
"""A duration, the ordinal of a member or node, or a count: reasons that differ only in these are one."""


@dataclass(frozen=True, slots=True)
class Distribution:
    """Of durations. 95 of 100 are at most `p95`."""

    median: Duration
    p95: Duration
    worst: Duration


@dataclass(frozen=True, slots=True)
class Row:
    """One drill of one application with one combination of parameters, over all seeds.

    outcomes    (seed, outcome) by seed
    judged_as   the rules
    """

    combination: Combination
    workload: str
    drill: str
    judged_as: str
    outcomes: tuple[tuple[int, Outcome], ...]

    @property
    def verdicts(self) -> dict[str, int]:
        """verdict -> seeds; the worst first, only those that occurred."""
        counts = Counter[str](outcome.verdict for _, outcome in self.outcomes)
        return {verdict: counts[verdict] for verdict in WORST_FIRST if counts[verdict]}

    @property
    def played(self) -> tuple[tuple[int, Outcome], ...]:
        return tuple((seed, outcome) for seed, outcome in self.outcomes if outcome.verdict != "skipped")

    @property
    def longest_outages(self) -> Distribution:
        """Of the longest outage without writes of each seed."""
        return distribution([outcome.longest_outage for _, outcome in self.played])

    @property
    def total_outages(self) -> Distribution:
        """Of the time without writes of each seed, in all outages together."""
        return distribution([outcome.total_outage for _, outcome in self.played])

    @property
    def losses(self) -> tuple[int, int]:
        """(seeds that lost writes, the most writes that one lost)."""
        lost = [writes for _, outcome in self.outcomes if (writes := outcome.lost_writes + outcome.lost_newest)]
        return len(lost), max(lost, default=0)

    @property
    def worst(self) -> tuple[tuple[int, Outcome], ...]:
        """The worst seeds: by verdict, lost writes, the longest outage, then all outages. Of those with one reason, the first."""
        different: dict[str, tuple[int, Outcome]] = {}
        for seed, outcome in sorted(self.played, key=_badness):
            different.setdefault(_NUMBER.sub("#", outcome.why), (seed, outcome))
        return tuple(different.values())[:WORST_SEEDS]


def _badness(entry: tuple[int, Outcome]) -> tuple[int, ...]:
    seed, outcome = entry
    lost = -outcome.lost_writes, -outcome.lost_newest
    return WORST_FIRST.index(outcome.verdict), *lost, -outcome.longest_outage, -outcome.total_outage, seed


def distribution(durations: Sequence[Duration]) -> Distribution:
    """Return values that occurred (the nearest rank), so that each can be looked up; 0 if there are none."""
    ordered = sorted(durations) or [0]
    return Distribution(ordered[ceil(0.5 * len(ordered)) - 1], ordered[ceil(0.95 * len(ordered)) - 1], ordered[-1])


@dataclass(frozen=True, slots=True)
class CaseErrors:
    """Rehearsals of one combination that failed with the same message. `seeds`: by number."""

    combination: Combination
    message: str
    seeds: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class SweepReport:
    """The result of a sweep, the same in whatever order the cases were simulated.

    simulated, total   cases that were simulated, and those that the sweep has. They differ if it was interrupted
    """

    seeds: range
    rows: tuple[Row, ...]
    errors: tuple[CaseErrors, ...]
    warnings: tuple[str, ...]
    played: int
    total: int

    @property
    def verdicts(self) -> set[str]:
        return {verdict for row in self.rows for verdict in row.verdicts}


def summarise(combinations: Sequence[Combination], seeds: range, results: Mapping[Case, CaseResult]) -> SweepReport:
    rows: list[Row] = []
    errors: list[CaseErrors] = []
    warnings: dict[str, None] = {}
    played = total = 0
    for combination in combinations:
        found = [(seed, results[case]) for seed in seeds if (case := Case(combination, seed)) in results]
        rows += _rows(combination, found)
        errors += _errors(combination, found)
        warnings |= dict.fromkeys(warning for _, result in found for warning in result.warnings)
        played += len(found)
        first = results.get(Case(combination, seeds[0]))
        total += len(seeds) if first is None or first.deployed else len(found)
    return SweepReport(seeds, tuple(rows), tuple(errors), tuple(warnings), played, total)


def _rows(combination: Combination, found: Sequence[tuple[int, CaseResult]]) -> Iterator[Row]:
    outcomes: dict[tuple[str, str], list[tuple[int, Outcome]]] = {}
    judged_as: dict[str, str] = {}
    for seed, result in found:
        judged_as |= result.judged_as
        for outcome in result.outcomes:
            outcomes.setdefault((outcome.workload, outcome.drill), []).append((seed, outcome))
    for (workload, drill), entries in outcomes.items():
        yield Row(combination, workload, drill, judged_as[workload], tuple(entries))


def _errors(combination: Combination, found: Sequence[tuple[int, CaseResult]]) -> Iterator[CaseErrors]:
    seeds: dict[str, list[int]] = {}
    for seed, result in found:
        if result.error:
            seeds.setdefault(result.error, []).append(seed)
    for message, failed in seeds.items():
        yield CaseErrors(combination, message, tuple(failed))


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
        "simulated": report.played,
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


def _distribution(found: Distribution) -> dict[str, float | None]:
    return {"median": in_seconds(found.median), "p95": in_seconds(found.p95), "worst": in_seconds(found.worst)}


def _outcome_data(outcome: Outcome) -> dict[str, Any]:
    """Fields as in the report of `quorate rehearse`."""
    return {
        "verdict": outcome.verdict,
        "longestOutageSeconds": in_seconds(outcome.longest_outage),
        "noQuorumSeconds": in_seconds(outcome.total_outage),
        "recoverySeconds": in_seconds(outcome.recovery),
        "lostWrites": outcome.lost_writes,
        "lostNewestWrites": outcome.lost_newest,
    }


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
    """Return e.g. "replicas 5, failover 10s"."""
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
        blocks.append(Paragraph(f"interrupted: {report.played} of {report.total} rehearsals were simulated"))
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
