"""Ticks an item by the findings of its checks, and by evidence of its own: that no check has found anything is no tick."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from shlex import quote

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.changes import ObjectRef
from quorate.audit.checklist.items import Checklist, ChecklistItem, ItemEntry, in_order
from quorate.audit.complete_dump import DUMP_COMMAND
from quorate.audit.finding import Finding
from quorate.audit.result import AuditResult
from quorate.audit.scope import scopes_of
from quorate.audit.trial import Simulator
from quorate.checks import Check, load
from quorate.model.evidence import Evidence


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
    unjudged = [ItemEntry("could not tell", w.problem, object=w.ref) for s in scopes for w in s.workloads if w.problem]
    items = (
        ChecklistItem(rule.id, rule.title, in_order([*_entries(rule, workloads, given, result, simulator), *unjudged]))
        for rule in rules
    )
    return Checklist(name, tuple(items), tuple(w.ref for w in workloads))


def _entries(
    rule: ItemRule, workloads: Sequence[AuditedWorkload], given: Evidence, result: AuditResult, simulator: Simulator
) -> Iterator[ItemEntry]:
    ids = {check.id for check in rule.checks}
    findings = [f for f in result.findings if f.check in ids and f.proven.kind != "refuted"]
    undecided = [u for u in result.undecided if u.check in ids]
    ignored = [i for i in result.ignored if i.what.check in ids and isinstance(i.what, Finding)]
    yield from (_of_finding(finding, given) for finding in findings)
    yield from (_unknown(u.reason, u.advice, u.object) for u in undecided)
    yield from (ItemEntry("does not apply", f"ignored: {i.reason}", (), i.what.object, i.what.check) for i in ignored)
    concerned = {f.workload or f.object for f in (*findings, *(i.what for i in ignored)) if isinstance(f, Finding)}
    has_shared_finding = any(f.workload is None for f in findings)
    for workload in workloads:
        refs = {peer.ref for peer in workload.peers}
        if refs & concerned:
            continue
        is_undecided = any(
            u.object in refs or (u.object is None and u.namespace in ("", workload.ref.namespace)) for u in undecided
        )
        for entry in rule.evidence(workload, simulator):
            is_said = (entry.state == "not done" and has_shared_finding) or (
                entry.state == "could not tell" and is_undecided
            )
            if not is_said:
                yield replace(entry, object=workload.ref)


def _of_finding(finding: Finding, given: Evidence) -> ItemEntry:
    """The audit shows the fix, with its caveat."""
    namespace = (finding.workload or finding.object).namespace or next(iter(given.namespaces or ()), "")
    source = {"cluster": "", "dump": f" --dump {quote(given.source)}", "manifests": f" {given.source}"}[given.kind]
    where = f" -n {namespace}" if namespace and given.is_live else ""
    text = f"{finding.message}; {finding.proven.line}. Fix: {finding.fix.title}"
    return ItemEntry(
        "not done", text, (f"quorate audit{source}{where} --check {finding.check}",), finding.object, finding.check
    )


def _unknown(reason: str, advice: str, about: ObjectRef | None = None) -> ItemEntry:
    """Advice is a command, or a sentence."""
    if advice == DUMP_COMMAND:  # too long to stand under every item
        advice = "quorate audit of this dump prints the command that makes a complete one"
        return ItemEntry("could not tell", f"{reason}; {advice}", (), about)
    if advice.startswith(("kubectl ", "quorate ")):
        return ItemEntry("could not tell", reason, (advice,), about)
    return ItemEntry("could not tell", f"{reason}: {advice}" if advice else reason, (), about)


def unread(workload: AuditedWorkload, *resources: str) -> ItemEntry | None:
    """Return that one of these resources is not known; None if a cluster or a dump has shown all of them."""
    scope = workload.scope
    if not scope.is_live:
        return ItemEntry("could not tell", "only a cluster shows it")
    for resource in (r for r in resources if not scope.was_read(r)):
        undecided = scope.unread("", resource)
        return _unknown(undecided.reason, undecided.advice)
    return None
