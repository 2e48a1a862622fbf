"""The summary of a sweep: for each combination of parameters the verdicts, the outages and the worst seeds."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import ceil

from quorate.drills.verdict import Outcome
from quorate.kube.clock import Duration
from quorate.kube.regexes import lazy_regex
from quorate.rehearse.report.data import WORST_FIRST
from quorate.rehearse.sweep.grid import Case, Combination
from quorate.rehearse.sweep.sweeping import CaseResult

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
    """The result of a sweep, the same in whatever order the cases were played.

    played, total   cases that were played, and those that the sweep has. They differ if it was interrupted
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
