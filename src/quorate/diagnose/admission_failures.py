"""Creation failures, distinguished by the message of the API server."""

import re
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.creation_failures import CreationFailure
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import SECOND, Duration
from quorate.model.fix import Fix
from quorate.model.wording import plural

LONGEST_RETRY: Duration = 1000 * SECOND
"""The longest pause of a controller between two tries that fail."""


@dataclass(frozen=True, slots=True)
class StatusError:
    failure: CreationFailure
    match: re.Match[str]

    @property
    def message(self) -> str:
        return self.failure.message.strip()

    @property
    def subject(self) -> str:
        if self.failure.name:
            return f"{self.failure.what} {self.failure.name}"
        return {
            "pod": "its pods",
            "claim": "its claims",
            "replicaset": "its new ReplicaSet",
            "revision": "its revision",
            "job": "its next run",
        }[self.failure.what]


def find_creation_failure(case: Case, pattern: re.Pattern[str], *, pods_only: bool = True) -> StatusError | None:
    """Return the latest creation failure whose message matches."""
    for failure in case.creation_failures:
        if pods_only and failure.what in ("replicaset", "revision"):
            continue
        match = pattern.search(failure.message)
        if match is not None:
            return StatusError(failure, match)
    return None


def assess(matched: StatusError) -> Assessment:
    failure = matched.failure
    out = Assessment().supports(0.93, matched.message, failure.where, failure.first)
    if failure.count > 1:
        out.supports(0.3, f"refused {plural(failure.count, 'time')}", failure.where, failure.last)
    return out


def missing_pods(case: Case) -> list[str]:
    return [case.label, *(f"Pod/{n}" for n in case.missing)]


def retried_soon(case: Case, failure: CreationFailure, gone: str, where: str) -> Hypothesis | None:
    """Return that a refusal is over and the controller has only not tried again yet; None if it should have by now."""
    if failure.last is None or case.now - failure.last > LONGEST_RETRY:
        return None
    assessment = Assessment().supports(0.85, gone, where)
    assessment.supports(0.3, f"the last try: {failure.message.strip()}", failure.where, failure.last)
    sentence = f"{case.label} waits for the next try of its controller: {gone}"
    advice = Fix("Wait: the pauses between its tries double, up to 17 minutes")
    title = "What refused its pods is fixed"
    return assessment.finding(sentence, title=title, objects=[case.label], severity="progress", advice=advice)
