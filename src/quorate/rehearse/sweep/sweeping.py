"""Runs the rehearsals of a sweep, on all cores or elsewhere, and has their results, also as lines of JSON."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, is_dataclass, replace
from hashlib import sha256
from typing import Any, Protocol, TypeVar

from quorate.drills.cluster import ClusterOptions
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.verdict import Outcome
from quorate.model.manifests import Manifest
from quorate.model.workload import Judgement
from quorate.rehearse.engine import Report, rehearse_prepared
from quorate.rehearse.sweep.grid import Case, Choice, Combination

# The result of each rehearsal of a sweep, also as a line of JSON for its journal.


@dataclass(frozen=True, slots=True)
class CaseResult:
    """What one rehearsal of a sweep gave.

    outcomes     one for each application and drill, without `facts`
    judged_as    application -> the rules by which it was judged
    error        why the drills could not run; "" if they did
    deployed     whether the manifests could be deployed. If not, other seeds are of no use
    """

    outcomes: tuple[Outcome, ...] = ()
    judged_as: Mapping[str, str] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    error: str = ""
    deployed: bool = True


def case_result(report: Report) -> CaseResult:
    outcomes = tuple(replace(outcome, facts=()) for outcome in report.outcomes)
    return CaseResult(outcomes, {w.title: w.judged_as for w in report.workloads}, report.warnings)


def to_data(case: Case, result: CaseResult) -> dict[str, Any]:
    return {"seed": case.seed, "options": [[c.option, c.name, c.value] for c in case.combination], **asdict(result)}


def from_data(data: dict[str, Any]) -> tuple[Case, CaseResult]:
    """Raises KeyError, TypeError or ValueError if the data is not that of `to_data`."""
    case = Case(tuple(Choice(*choice) for choice in data["options"]), data["seed"])
    outcomes = tuple(Outcome(**{**o, "facts": (), "sets": tuple(o["sets"])}) for o in data["outcomes"])
    return case, CaseResult(outcomes, data["judged_as"], tuple(data["warnings"]), data["error"], data["deployed"])


def input_hash(*inputs: Any) -> str:
    """Return a hash of what all rehearsals of a sweep share: manifests, drills, options. Equal in every process."""
    return sha256(json.dumps(inputs, default=_plain).encode()).hexdigest()


def _plain(value: Any) -> Any:
    if is_dataclass(value):
        return [getattr(value, field.name) for field in fields(value)]
    return value.__name__ if callable(value) else sorted(value)


# Play the rehearsals of a sweep, on all cores or elsewhere.

T = TypeVar("T")
R = TypeVar("R")


class AsCompleted(Protocol):
    def __call__(self, call: Callable[[T], R], tasks: Sequence[T]) -> Iterator[tuple[int, R]]:
        """Yield (position of the task, its result) as soon as each is done, perhaps from other processes."""
        ...


NOT_PLAYED = CaseResult()


@dataclass(frozen=True, slots=True)
class Variant:
    """What a combination of parameters means for a rehearsal."""

    cluster: ClusterOptions
    judgement: Judgement


@dataclass(frozen=True, slots=True)
class CaseTask:
    """A rehearsal as plain data, as another process may play it."""

    prepared: PreparedManifests
    drills: tuple[Drill, ...]
    judgement: Judgement
    seed: int


def play(task: CaseTask) -> CaseResult:
    """Deploy the manifests once, and run every drill in a copy of that world."""
    try:
        report = rehearse_prepared(task.prepared, task.drills, seed=task.seed, judgement=task.judgement, prove=False)
    except RehearsalError as error:
        return CaseResult(error=str(error), deployed=False)
    except Exception as error:  # one rehearsal must not end the others
        return CaseResult(error=f"{type(error).__name__}: {error}")
    return case_result(report)


def sweep(
    manifests: Sequence[Manifest],
    drills: tuple[Drill, ...],
    variants: Mapping[Combination, Variant],
    seeds: range,
    as_completed: AsCompleted,
    known: Mapping[Case, CaseResult],
) -> Iterator[tuple[Case, CaseResult]]:
    """Yield the result of each case that is not known yet, as soon as it is there.

    The first seed of each combination goes first: if the manifests cannot be deployed, its other seeds are left out.
    """
    results = dict(known)
    prepared: dict[Combination, PreparedManifests] = {}
    for combination, variant in variants.items():
        first = Case(combination, seeds[0])
        try:
            prepared[combination] = prepare(manifests, variant.cluster)
        except RehearsalError as error:
            results[first] = CaseResult(error=str(error), deployed=False)
            yield first, results[first]
    for some in (seeds[:1], seeds[1:]):
        wanted = [c for c in prepared if results.get(Case(c, seeds[0]), NOT_PLAYED).deployed]
        cases = [case for seed in some for c in wanted if (case := Case(c, seed)) not in results]
        tasks = [CaseTask(prepared[c.combination], drills, variants[c.combination].judgement, c.seed) for c in cases]
        for position, result in as_completed(play, tasks):
            results[cases[position]] = result
            yield cases[position], result
