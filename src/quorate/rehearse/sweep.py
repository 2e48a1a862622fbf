"""A sweep: the same rehearsal with many seeds, for each combination of some parameters."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from math import ceil
from typing import Any

from quorate.drills.verdict import WORST_FIRST, Outcome
from quorate.kube.clock import Duration
from quorate.kube.regexes import lazy_regex
from quorate.model.not_judged import NotJudged, exit_code
from quorate.rehearse.engine import Part, Rehearsal
from quorate.rehearse.options import RehearsalOptions

WORST_SEEDS = 3
"""How many seeds are named for each row."""
_NUMBER = lazy_regex(r"(?:\d+(?:\.\d+)?(?:ms|[smhd])?)+")
"""A duration, an ordinal or a count: reasons that differ only in these are the same."""


@dataclass(frozen=True, slots=True)
class Choice:
    """One value of a parameter.

    option   "assume", "replicas", or a field of ClusterOptions
    name     the setting or the StatefulSet, as in --assume NAME=VALUE; else ""
    """

    option: str
    name: str
    value: int | str

    @property
    def label(self) -> str:
        """The heading of its column, e.g. "failover", "zones" or "kafka replicas"."""
        return self.name if self.option == "assume" else f"{self.name} {self.option}".strip()

    @property
    def arguments(self) -> tuple[str, str]:
        return f"--{self.option}", f"{self.name}={self.value}" if self.name else str(self.value)


Variant = tuple[Choice, ...]
"""One value for each parameter."""


def with_variant(options: RehearsalOptions, variant: Variant) -> RehearsalOptions:
    judgement, cluster = options.judgement, options.cluster
    for choice in variant:
        if choice.option == "assume":
            judgement = replace(judgement, settings={**judgement.settings, choice.name: str(choice.value)})
        else:
            value: Any = (
                {**cluster.replicas, choice.name: choice.value} if choice.option == "replicas" else choice.value
            )
            cluster = replace(cluster, **{choice.option: value})
    return replace(options, judgement=judgement, cluster=cluster)


@dataclass(frozen=True, slots=True)
class Distribution:
    median: Duration
    p95: Duration
    worst: Duration


def distribution(durations: Sequence[Duration]) -> Distribution:
    """Return nearest-rank percentiles, so that each belongs to a seed; 0 if there are no durations."""
    ordered = sorted(durations) or [0]
    return Distribution(ordered[ceil(0.5 * len(ordered)) - 1], ordered[ceil(0.95 * len(ordered)) - 1], ordered[-1])


@dataclass(frozen=True, slots=True)
class Row:
    """One drill of one application in one variant. `outcomes`: by seed."""

    variant: Variant
    part: Part
    application: str
    drill: str
    outcomes: Mapping[int, Outcome]

    @property
    def verdicts(self) -> dict[str, int]:
        """The number of seeds with each verdict that occurred, the worst first."""
        counts = Counter[str](outcome.verdict for outcome in self.outcomes.values())
        return {verdict: counts[verdict] for verdict in WORST_FIRST if counts[verdict]}

    @property
    def simulated(self) -> list[Outcome]:
        return [outcome for outcome in self.outcomes.values() if outcome.verdict != "skipped"]

    @property
    def longest_outages(self) -> Distribution:
        return distribution([outcome.longest_outage for outcome in self.simulated])

    @property
    def lost_writes(self) -> list[int]:
        """The number of lost writes of each seed that lost some."""
        return [writes for outcome in self.simulated if (writes := outcome.lost_writes + outcome.lost_newest)]

    @property
    def worst(self) -> list[tuple[int, Outcome]]:
        """The worst seeds that do not pass, one for each reason: by verdict, lost writes, then outage."""
        by_reason: dict[str, tuple[int, Outcome]] = {}
        for seed, outcome in sorted(self.outcomes.items(), key=lambda entry: _rank(entry[1])):
            if outcome.verdict in ("fail", "degraded"):
                by_reason.setdefault(_NUMBER.sub("#", outcome.why), (seed, outcome))
        return list(by_reason.values())[:WORST_SEEDS]


def _rank(outcome: Outcome) -> tuple[int, ...]:
    lost = -outcome.lost_writes, -outcome.lost_newest
    return WORST_FIRST.index(outcome.verdict), *lost, -outcome.longest_outage, -outcome.total_outage


@dataclass(frozen=True, slots=True)
class SeedError:
    """The seeds of one variant that could not be simulated, all for the same reason."""

    variant: Variant
    message: str
    seeds: Sequence[int]


@dataclass(frozen=True)
class Sweep:
    """The result of a sweep. `undeployable`: the variants without a rehearsal, each with the reason."""

    seeds: range
    rehearsals: Mapping[Variant, Rehearsal]
    undeployable: Mapping[Variant, str] = field(default_factory=dict)

    @cached_property
    def rows(self) -> list[Row]:
        return [row for variant, part in self._parts() for row in _rows(variant, part)]

    @cached_property
    def errors(self) -> list[SeedError]:
        found = {(variant, message): [self.seeds[0]] for variant, message in self.undeployable.items()}
        for variant, part in self._parts():
            for seed, result in part.report.other_seeds.items():
                if isinstance(result, str):
                    found.setdefault((variant, result), []).append(seed)
        return [SeedError(variant, message, seeds) for (variant, message), seeds in found.items()]

    @property
    def not_judged(self) -> list[NotJudged]:
        entries = (entry for rehearsal in self.rehearsals.values() for entry in rehearsal.not_judged)
        return list({(entry.name, entry.reason, entry.environments): entry for entry in entries}.values())

    @property
    def warnings(self) -> list[str]:
        return list(dict.fromkeys(text for rehearsal in self.rehearsals.values() for text in rehearsal.warnings))

    def exit_code(self, failing: Collection[str]) -> int:
        """As `Rehearsal.exit_code`; also 2 if nothing fails, but some seeds could not be simulated."""
        has_failed = any(verdict in failing for row in self.rows for verdict in row.verdicts)
        code = exit_code(has_failed, self.not_judged) if failing else 0
        is_incomplete = self.errors or any(one.exit_code(failing) == 2 for one in self.rehearsals.values())
        return code or (2 if is_incomplete else 0)

    def _parts(self) -> Iterator[tuple[Variant, Part]]:
        return ((variant, part) for variant, rehearsal in self.rehearsals.items() for part in rehearsal.parts)


def _rows(variant: Variant, part: Part) -> Iterator[Row]:
    found: dict[tuple[str, str], dict[int, Outcome]] = {}
    for seed, outcomes in {part.report.seed: part.report.outcomes, **part.report.other_seeds}.items():
        for outcome in () if isinstance(outcomes, str) else outcomes:
            found.setdefault((outcome.workload, outcome.drill), {})[seed] = outcome
    return (Row(variant, part, application, drill, outcomes) for (application, drill), outcomes in found.items())
