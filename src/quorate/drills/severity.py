"""How bad the outcome of a drill is, and what a fix changes about it."""

from collections.abc import Sequence

from quorate.drills.verdict import Outcome
from quorate.kube.clock import MINUTE
from quorate.model.wording import short_duration

LONG_OUTAGE = 5 * MINUTE
"""A longer outage means that nobody took over until the lost machine was back or given up."""
Case = tuple[str, str]
"""(workload, drill)."""
Outcomes = dict[Case, Outcome]


def by_drill(outcomes: Sequence[Outcome]) -> Outcomes:
    return {(o.workload, o.drill): o for o in outcomes}


def severity(outcome: Outcome) -> int:
    """Return 0 for pass and skipped, 1 for degraded, 2 for fail, 3 for a long outage, 4 for one that nobody can end.

    That is a failure without recovery, or a long outage in which no copy is left that a person could promote.
    """
    if outcome.verdict == "fail":
        is_long = outcome.longest_outage > LONG_OUTAGE
        return 4 if outcome.recovery is None or (is_long and outcome.no_copy_left) else 3 if is_long else 2
    return 1 if outcome.verdict == "degraded" else 0


def verdict_texts(before: Outcome, after: Outcome) -> tuple[str, str]:
    """Return e.g. ("fail", "pass"). If both fail, they name what has changed: the longest outage, or whether a copy is left."""
    if before.verdict == after.verdict == "fail" and None not in (before.recovery, after.recovery):
        if before.no_copy_left != after.no_copy_left:
            return _copies_text(before), _copies_text(after)
        return _outage_text(before), _outage_text(after)
    return _verdict_text(before), _verdict_text(after)


def _verdict_text(outcome: Outcome) -> str:
    return "never recovers" if outcome.verdict == "fail" and outcome.recovery is None else outcome.verdict


def _copies_text(outcome: Outcome) -> str:
    return f"fail ({'no copy' if outcome.no_copy_left else 'a copy'} left to promote)"


def _outage_text(outcome: Outcome) -> str:
    return f"fail ({short_duration(outcome.longest_outage)})"


def improvement(before: Outcomes, after: Outcomes) -> int:
    """Return by how much the total severity decreases, over the drills in both; -1 if `after` is empty."""
    return sum(severity(before[key]) - severity(o) for key, o in after.items() if key in before) if after else -1
