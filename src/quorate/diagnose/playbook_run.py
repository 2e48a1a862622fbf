"""Run a playbook: execute the checks of its steps, and correlate its rules with the onset."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Literal

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.playbook import Playbook, Rule
from quorate.diagnose.playbook_checks import CHECKS, Observation, Signal
from quorate.diagnose.rollouts import reason_against_update
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.times import human_duration
from quorate.model.events import EVENT_TTL

Correlation = Literal["correlated", "not correlated", "no evidence"]


@dataclass(frozen=True, slots=True)
class StepRun:
    instruction: str
    read: tuple[str, ...]
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class RuleRun:
    """A rule and its result. `within` is the window that was used; `message` names the nearest signal or what is missing."""

    rule: Rule
    within: Duration
    result: Correlation
    message: str

    @property
    def id(self) -> str:
        return self.rule.id

    @property
    def widened(self) -> bool:
        return self.within != self.rule.within


@dataclass(frozen=True, slots=True)
class PlaybookRun:
    book: Playbook
    steps: tuple[StepRun, ...]
    rules: tuple[RuleRun, ...]
    widened: str
    """The result of the wider search if no rule correlates; "" if one does."""
    dismissed: tuple[tuple[str, str], ...]
    """Commonly assumed causes, and why they do not apply."""

    @property
    def name(self) -> str:
        return self.book.name


def run_playbook(book: Playbook, case: Case, onset: Instant | None, findings: Sequence[Hypothesis]) -> PlaybookRun:
    observe = cache(lambda name: CHECKS[name](case))

    def run(rule: Rule, within: Duration) -> RuleRun:
        observations = [observe(n) for n in rule.checks]
        if onset is None:
            return _without_onset(rule, observations, findings)
        return _checked(_correlate(rule, observations, case, onset, within), rule, case, findings)

    steps = tuple(_step(s.instruction, [observe(n) for n in s.checks]) for s in book.steps)
    rules, widened = [run(rule, rule.within) for rule in book.rules], ""
    timed = [r.result for r in rules if not r.rule.pattern]
    if onset is not None and timed and "correlated" not in timed:
        rules = [run(r, r.within if r.pattern else max(r.within, book.widen_within)) for r in book.rules]
        lines = [line for n in book.widen_checks for line in observe(n).lines]
        widened = (
            book.widen_summary
            or f"Nothing correlates, so the windows were extended to {human_duration(book.widen_within)}"
        )
        widened += f" | {'; '.join(lines[:6])}" if lines else ""
    return PlaybookRun(book, steps, tuple(rules), widened, tuple(_dismissed(book, findings)))


def _step(instruction: str, observations: list[Observation]) -> StepRun:
    read = tuple(r for o in observations for r in o.read)
    return StepRun(instruction, read, tuple(line for o in observations for line in o.lines))


def _without_onset(rule: Rule, observations: list[Observation], findings: Sequence[Hypothesis]) -> RuleRun:
    if not any(f.severity == "problem" for f in findings):
        return RuleRun(rule, rule.within, "not correlated", "nothing is wrong now, so there is no onset")
    signals = "; ".join(dict.fromkeys(s.message for f in observations for s in f.signals))
    message = f"the onset is unknown{f'; seen: {signals}' if signals else ''}"
    return RuleRun(rule, rule.within, "no evidence", message)


def _correlate(rule: Rule, observations: list[Observation], case: Case, onset: Instant, within: Duration) -> RuleRun:
    result = partial(RuleRun, rule, within)
    signals = [s for f in observations for s in f.signals]
    if rule.pattern == "persistence":
        age = human_duration(case.now - onset)
        if observations and not signals:
            return result("not correlated", "; ".join(line for f in observations for line in f.lines))
        if case.now - onset >= min(within, TRANSIENT_LIMIT):
            return result("correlated", f"persistent: it has lasted for {age}, longer than an update in progress")
        return result("not correlated", f"transient so far: it began {age} ago, and may be an update in progress")
    if rule.checks == ("history",):  # what was changed afterwards did not begin it
        signals = [s for s in signals if s.at <= onset + MINUTE] or signals
    if near := [s for s in signals if _distance(s, onset) <= within]:
        signal = min(near, key=lambda s: (_distance(s, onset), s.at))
        if rule.checks == ("history",) and signal.at > onset + MINUTE:
            return result("not correlated", f"{signal.message} only {_offset(signal, onset)}")
        return result("correlated", f"{signal.message}, {_offset(signal, onset)}")
    if signals:
        signal = min(signals, key=lambda s: _distance(s, onset))
        return result("not correlated", f"the nearest, {signal.message}, is {_offset(signal, onset)}")
    if missing := dict.fromkeys(f.unknown.message for f in observations if f.unknown):
        return result("no evidence", "; ".join(filter(None, missing)) or "the data was not read")
    if case.now - onset > EVENT_TTL and any("event" in r for f in observations for r in f.read):
        return result("no evidence", "the onset is more than an hour ago: events from that time have expired")
    return result("not correlated", "there is no such signal")


OUTSIDE_CAUSES = frozenset(
    {
        "node-lost",
        "evicted",
        "preempted",
        "claim-lost",
        "claim-terminating",
        "provisioner-silent",
        "controller-down",
        "scheduler-silent",
        "terminating-stuck",
        "grace-period-running",
    }
)
"""Causes that an update of the workload does not cause, whenever it happened."""


def _checked(run: RuleRun, rule: Rule, case: Case, findings: Sequence[Hypothesis]) -> RuleRun:
    """Return the run of a rule; as not correlated if it only coincides in time.

    It does if the diagnosis found another cause, or if pods that the update did not touch have the problem too.
    """
    if run.result != "correlated":
        return run
    found = {f.cause for f in findings}
    if rule.checks == ("history",) and "broken-rollback" not in found and (against := reason_against_update(case)):
        return replace(run, result="not correlated", message=f"{run.message}, but {against}")
    problems = [f.cause for f in findings if f.severity == "problem" and f.counts]
    if not rule.causes or not problems or found.intersection(rule.causes):
        return run
    if "history" in rule.checks and problems[0] not in OUTSIDE_CAUSES:
        return run  # an update can cause more than the rule lists
    return replace(run, result="not correlated", message=f"{run.message}, but the cause is different ({problems[0]})")


TRANSIENT_LIMIT = 15 * MINUTE
"""The `for` duration of the upstream alerts: a symptom that has lasted this long is not transient."""


def _distance(signal: Signal, onset: Instant) -> Duration:
    """Return the time between the onset and the signal; 0 if the onset is within the signal."""
    until = signal.until if signal.until is not None else signal.at
    if signal.at <= onset <= until:
        return 0
    return min(abs(signal.at - onset), abs(until - onset))


def _offset(signal: Signal, onset: Instant) -> str:
    if (distance := _distance(signal, onset)) < SECOND:
        return "at the onset"
    return f"{human_duration(distance)} {'before' if signal.at < onset else 'after'} the onset"


def _dismissed(book: Playbook, findings: Sequence[Hypothesis]) -> Iterator[tuple[str, str]]:
    """Yield the suspects that do not apply. One whose cause was found is included only if it has a `truth`."""
    found_causes = {f.cause for f in findings if f.severity == "problem" and f.counts}
    for suspect in book.suspects:
        matching = [c for c in suspect.causes if c in found_causes]
        if not matching:
            yield suspect.summary, suspect.truth or "no sign of it was found"
        elif suspect.truth:
            yield suspect.summary, f"{suspect.truth} ({matching[0]} is the cause here, but in another way)"
