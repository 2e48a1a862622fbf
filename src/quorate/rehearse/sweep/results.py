"""The result of each rehearsal of a sweep, also as a line of JSON for its journal."""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, fields, is_dataclass, replace
from hashlib import sha256
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.rehearse.engine import Report
from quorate.rehearse.sweep.grid import Case, Choice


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
