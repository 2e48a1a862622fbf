"""A checklist and its items. An item is ticked by evidence: that no check has found anything is no tick."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Literal

from quorate.audit.result import AuditResult
from quorate.checks.check import Check
from quorate.checks.registry import load
from quorate.checks.resources import DUMP_AGAIN
from quorate.checks.scope import AuditedWorkload, scopes_of, sources_of
from quorate.checks.trial import Simulator
from quorate.model.command import Command, quorate
from quorate.model.evidence import Evidence
from quorate.model.finding import NO_FIX, Finding
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import commands_for

# A checklist, its items, and the entries from which the state of an item follows.

ItemState = Literal["not done", "could not tell", "needs a person", "done", "does not apply"]
STATES: tuple[ItemState, ...] = ("not done", "could not tell", "needs a person", "done", "does not apply")
"""An item has the first of these that one of its entries has."""


@dataclass(frozen=True, slots=True)
class ItemEntry:
    """What is known about an item for one object.

    text       the evidence, or what is missing
    commands   that do what is missing, or would tell
    subject    None: the whole namespace
    check      the id of the check that has found it; "" for other evidence
    """

    state: ItemState
    text: str
    commands: tuple[Command, ...] = ()
    subject: ObjectRef | None = None
    check: str = ""


@dataclass(frozen=True, slots=True)
class ChecklistItem:
    """`id` is that in the SOURCES of checks, e.g. "p1"."""

    id: str
    title: str
    entries: tuple[ItemEntry, ...]

    @property
    def state(self) -> ItemState:
        return min((entry.state for entry in self.entries), key=STATES.index, default="could not tell")


@dataclass(frozen=True, slots=True)
class Checklist:
    """`has_problem`: whether a workload is in trouble now; only the list for incidents knows."""

    name: str
    items: tuple[ChecklistItem, ...]
    workloads: tuple[ObjectRef, ...]
    has_problem: bool = False

    @property
    def exit_code(self) -> int:
        """1 if an item is not done or there is a problem, else 2 if one could not be told, else 0."""
        states = {item.state for item in self.items}
        return 1 if self.has_problem or "not done" in states else 2 if "could not tell" in states else 0

    @property
    def summary(self) -> str:
        """Return e.g. "2 done, 1 needs a person, 2 not done"."""
        states = [item.state for item in self.items]
        return ", ".join(f"{states.count(state)} {state}" for state in STATES if state in states)


def in_order(entries: list[ItemEntry]) -> tuple[ItemEntry, ...]:
    """Return each entry once, the worst first."""
    return tuple(sorted(dict.fromkeys(entries), key=lambda entry: STATES.index(entry.state)))


# Ticks an item by the findings of its checks, and by evidence of its own: that no check has found anything is no tick.


@dataclass(frozen=True, slots=True)
class ItemRule:
    """An item of a checklist.

    evidence   what the objects show about one application; the simulator is for what has to be played
    also       ids of checks that bear on it, although their SOURCES do not name it
    """

    id: str
    title: str
    evidence: Callable[[AuditedWorkload, Simulator], Iterable[ItemEntry]]
    also: tuple[str, ...] = ()

    @property
    def checks(self) -> list[Check]:
        return [check for check in load() if self.id in check.sources or check.id in self.also]


def checks_of(rules: Sequence[ItemRule]) -> list[Check]:
    return list({check.id: check for rule in rules for check in rule.checks}.values())


def tick(name: str, rules: Sequence[ItemRule], given: Evidence, result: AuditResult, simulator: Simulator) -> Checklist:
    """`result`: that of the checks of these rules."""
    scopes = scopes_of(given)
    workloads = [w for scope in scopes for w in scope.applications]
    unjudged = [ItemEntry("could not tell", w.problem, subject=w.ref) for s in scopes for w in s.workloads if w.problem]
    items = (
        ChecklistItem(rule.id, rule.title, in_order([*_entries(rule, workloads, given, result, simulator), *unjudged]))
        for rule in rules
    )
    return Checklist(name, tuple(items), tuple(w.ref for w in workloads))


def _entries(
    rule: ItemRule, workloads: Sequence[AuditedWorkload], given: Evidence, result: AuditResult, simulator: Simulator
) -> Iterator[ItemEntry]:
    ids = {check.id for check in rule.checks}
    findings = [f for f in result.findings if f.check in ids and f.proof.kind != "refuted"]
    undecided = [u for u in result.undecided if u.check in ids]
    ignored = [i for i in result.ignored if i.what.check in ids and not i.what.is_undecided]
    yield from (_of_finding(finding, given) for finding in findings)
    yield from map(unknown_entry, undecided)
    yield from (ItemEntry("does not apply", f"ignored: {i.reason}", (), i.what.subject, i.what.check) for i in ignored)
    concerned = {f.workload or f.subject for f in (*findings, *(i.what for i in ignored))}
    has_shared_finding = any(f.workload is None for f in findings)
    for workload in workloads:
        refs = {peer.ref for peer in workload.peers}
        if refs & concerned:
            continue
        is_undecided = any(
            u.subject in refs or (not u.subject.kind and u.subject.namespace in ("", workload.ref.namespace))
            for u in undecided
        )
        for entry in rule.evidence(workload, simulator):
            is_said = (entry.state == "not done" and has_shared_finding) or (
                entry.state == "could not tell" and is_undecided
            )
            if not is_said:
                yield replace(entry, subject=workload.ref)


def _of_finding(finding: Finding, given: Evidence) -> ItemEntry:
    """The audit shows the fix, with its caveat."""
    namespace = (finding.workload or finding.subject).namespace or next(iter(given.namespaces or ()), "")
    command = quorate("audit", *sources_of(given), n=given.is_live and namespace)
    command = command.followed_by(*(("--dump", given.source) if given.kind == "dump" else ()), "--check", finding.check)
    text = f"{finding.message}; {finding.proof_line}. Fix: {finding.fix.title}"
    return ItemEntry("not done", text, (command,), finding.subject, finding.check)


def unknown_entry(unknown: Finding) -> ItemEntry:
    """Return the entry for what a check could not tell."""
    reason, advice, about = unknown.proof.text, unknown.fix, unknown.subject if unknown.subject.kind else None
    if advice == DUMP_AGAIN:  # too long to stand under every item
        reason, advice = f"{reason}; quorate audit of this dump prints the command that makes a complete one", NO_FIX
    return ItemEntry(
        "could not tell", ": ".join(filter(None, (reason, advice.title))), commands_for(advice.steps), about
    )


def unread(workload: AuditedWorkload, *resources: str) -> ItemEntry | None:
    """Return that one of these resources is not known; None if a cluster or a dump has shown all of them."""
    scope = workload.scope
    if not scope.is_live:
        return ItemEntry("could not tell", "only a cluster shows it")
    return next((unknown_entry(scope.unread(r)) for r in resources if not scope.was_read(r)), None)
