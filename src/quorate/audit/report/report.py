"""What all formats show: the result, for whom it is, who writes its objects, and the sentences about it."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from quorate.audit.configuration import objects_by_ref
from quorate.audit.result import AuditResult, Ignored
from quorate.checks.resources import DUMP_AGAIN, NOT_IN_DUMP
from quorate.checks.scope import Scope
from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, KubeconfigOptions, command
from quorate.model.evidence import Evidence
from quorate.model.external_owners import helm_release, owner_of_object
from quorate.model.finding import NO_FIX, SEVERITIES, Finding, Severity, Simulated
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.kubectl import commands_for
from quorate.model.wording import join_words, plural

# Who writes an object of a cluster, and would take back a change by kubectl.


@dataclass(frozen=True, slots=True)
class Writer:
    """An operator, a GitOps tool or Helm.

    source    where people change the object: "the repository that Argo CD applies"
    command   that opens or shows the source; None if there is none
    """

    source: str
    command: Command | None = None
    is_operator: bool = False
    is_gitops: bool = False


def writers_of(findings: Sequence[Finding], given: Evidence) -> dict[ObjectRef, Writer]:
    """Return the writers of the findings' objects and workloads, and of the objects that their fixes change."""
    if not given.is_live:
        return {}
    objects, writers = objects_by_ref(given), {}
    namespaces = {f.workload.namespace for f in findings if f.workload is not None}
    operated = {w.ref: w for name in namespaces for w in Scope(given, name).workloads if w.operator}
    for finding in findings:
        for ref in (finding.subject, finding.workload, *(a.ref for a in finding.fix.actions if isinstance(a, Patch))):
            if ref is not None and (workload := operated.get(ref)) is not None:
                edit = workload.owner.edit if workload.owner else None
                writers[ref] = Writer(f"{workload.operator}, from which an operator makes it", edit, is_operator=True)
            elif ref in objects and (writer := _writer(objects[ref], given)) is not None:
                writers[ref] = writer
    return writers


def _writer(obj: Obj, evidence: Evidence) -> Writer | None:
    owner, release = owner_of_object(obj, evidence), helm_release(obj)
    if owner is not None and owner.gitops:
        return Writer(f"the repository that {owner.name} applies", is_gitops=True)
    if owner is not None:
        source = f"{owner.label}, from which an operator makes it" if owner.label else owner.name
        return Writer(source, owner.edit, is_operator=True)
    if release is not None:
        return Writer(
            f"the values or the chart of the Helm release {release[0]}",
            command("helm", "get", "values", release[0], n=release[1]),
        )
    return None


# What all formats show: the result, for whom it is, and the sentences about it.

MAX_CHECKS = 8
"""More checks that could not tell for one reason are only counted."""
VARYING = lazy_regex(r"\d+(?: (\w+?)s?\b)?|\b[A-Z]\w+/[\w.-]+")
"""Numbers with the plural of their nouns, and objects such as Kafka/prod."""
STATEFUL = "StatefulSets, and Deployments that hold data"


@dataclass(frozen=True, slots=True)
class Report:
    """A result, and how to show it.

    namespaces   those that were audited; None: all
    writers      the operators, Helm releases and GitOps tools that write objects of a cluster
    kubeconfig   what commands need to reach the audited cluster
    verbose      whether text shows every fix, and the evidence
    is_fixed     whether the result is what remains after --fix has written files
    """

    result: AuditResult
    fail_on: Severity | None = "error"
    namespaces: tuple[str, ...] | None = None
    writers: Mapping[ObjectRef, Writer] = field(default_factory=dict)
    kubeconfig: KubeconfigOptions = field(default_factory=KubeconfigOptions)
    show_ignored: bool = False
    verbose: bool = False
    is_fixed: bool = False

    @property
    def subject(self) -> str:
        """What was audited: "k8s/", "namespace prod of https://10.0.0.1 (context eu)"."""
        context = f" (context {self.kubeconfig.context})" if self.kubeconfig.context else ""
        fixed = ", after the fixes were written" if self.is_fixed else ""
        return subject_of(self.result.source, self.namespaces) + context + fixed

    @property
    def verdict(self) -> str:
        """The worst severity, else "could not tell", "nothing to audit" or "passed"."""
        result = self.result
        if result.findings:
            return result.findings[0].severity
        if result.undecided or result.unread:
            return "could not tell"
        return "passed" if result.workloads or result.baselined or result.ignored else "nothing to audit"


@dataclass(frozen=True, slots=True)
class Gap:
    """All that could not be told for one reason. `advice`: what would let the audit tell; may be ""."""

    reason: str
    concerns: str
    advice: str = ""
    is_command: bool = False


def subject_of(source: str, namespaces: tuple[str, ...] | None) -> str:
    """Return what was read: "k8s/", "namespace prod of https://10.0.0.1"."""
    within = f"namespace {', '.join(namespaces)} of " if namespaces else ""
    return within + ("standard input" if source == "-" else source)


def object_name(ref: ObjectRef) -> str:
    """Return "statefulset/db in prod"."""
    return f"{ref.argument} in {ref.namespace}" if ref.namespace else ref.argument


def statement(finding: Finding, result: AuditResult) -> str:
    """Return what is wrong, with its proof, on one line."""
    before = result.worsened.get(finding.key)
    worse = f" (only a {before} in the baseline)" if before else ""
    return " ".join(f"{finding.message}; {finding.proof_line}{worse}".split())


def evidence(finding: Finding) -> list[str]:
    proof = finding.proof
    if not isinstance(proof, Simulated):
        return list(finding.evidence)
    verdicts = f"{proof.before} as it is, {proof.after} with the fix" if proof.before and proof.after else proof.before
    played = [f"{proof.drill}: {'; '.join(filter(None, (verdicts, proof.detail)))}"] if proof.drill and verdicts else []
    return [*finding.evidence, *played]


def gaps(report: Report) -> list[Gap]:
    """Return what could not be told, by reason. Reasons that differ only in numbers and objects are one, unless verbose."""
    by_reason: dict[str, list[Finding]] = {}
    for undecided in report.result.undecided:
        like = undecided.proof.text if report.verbose else VARYING.sub(r"\1", undecided.proof.text)
        by_reason.setdefault(NOT_IN_DUMP if undecided.fix == DUMP_AGAIN else like, []).append(undecided)
    found = [Gap(reason, "no check has seen it") for reason in report.result.unread]
    for group in by_reason.values():
        first, *others = _distinct(u.proof.text for u in group)
        reason = f"{first} (and {len(others)} like it)" if others else first
        if group[0].fix == DUMP_AGAIN and others:
            reason = f"{', '.join(r.partition(':')[0].partition('.')[0] for r in (first, *others))}: {NOT_IN_DUMP}"
        checks, places = _distinct(u.check for u in group), _distinct(map(place_of_undecided, group))
        which = ", ".join(checks) if report.verbose or len(checks) <= MAX_CHECKS else plural(len(checks), "check")
        fix, concerns = _advice(group), f"{which}, for {join_words(places)}"
        found.append(Gap(reason, concerns, advice_text(fix, report.kubeconfig), bool(fix.steps) and not fix.title))
    return found


def _advice(group: Sequence[Finding]) -> Fix:
    """Return the first advice; for all namespaces if each has been given the same for itself."""
    own = list(dict.fromkeys(u.fix for u in group if u.fix != NO_FIX))
    listings = {c.words[:5] for fix in own for c in commands_for(fix.steps) if c.starts_with("kubectl", "auth")}
    if len(own) > 1 and len(listings) == 1:
        return Fix("", (Command((*listings.pop(), "-A")),))
    return next(iter(own), NO_FIX)


def advice_text(fix: Fix, kubeconfig: KubeconfigOptions | None = None) -> str:
    """Return what would let a check tell: a sentence or a command; "" if nothing is known."""
    commands = (command.for_cluster(kubeconfig or KubeconfigOptions()) for command in commands_for(fix.steps))
    return fix.title or "\n".join(map(str, commands))


def place_of_undecided(undecided: Finding) -> str:
    if undecided.subject.kind:
        return object_name(undecided.subject)
    return f"namespace {undecided.subject.namespace}" if undecided.subject.namespace else "the cluster"


def _distinct(texts: Iterable[str]) -> Sequence[str]:
    return list(dict.fromkeys(texts))


def why_ignored(ignored: Ignored) -> str:
    by = ignored.by if isinstance(ignored.by, str) else f"annotation of {ignored.by.argument}"
    return f"{ignored.reason} ({by})"


def accepted(result: AuditResult) -> list[tuple[str, str, str]]:
    """Return (check, object, why it does not count) for what is ignored or in the baseline."""
    rows = []
    for ignored in result.ignored:
        what = ignored.what
        if not what.is_undecided:
            rows.append((what.check, object_name(what.subject), f"{what.message}; ignored: {why_ignored(ignored)}"))
        else:
            text = f"could not tell: {what.proof.text}; ignored: {why_ignored(ignored)}"
            rows.append((what.check, place_of_undecided(what), text))
    rows += [(f.check, object_name(f.subject), f"{f.message}; in the baseline") for f in result.baselined]
    for key in result.gone:
        check, kind, namespace, name, _ = key.split("/", 4)
        rows.append((check, object_name(ObjectRef(kind, namespace, name)), "in the baseline, and no longer found"))
    return rows


def skipped_line(result: AuditResult) -> str:
    """Say which checks do not apply to this input; "" if all do."""
    reasons = Counter(result.skipped.values())
    parts = (f"{plural(n, 'check')} ({'it' if n == 1 else 'each'} {reason})" for reason, n in reasons.items())
    return f"Skipped: {', '.join(parts)}; see quorate audit --list." if reasons and result.workloads else ""


def summary_line(report: Report) -> str:
    """Return the last line: the counts."""
    result = report.result
    severities = Counter(f.severity for f in result.findings)
    parts = [", ".join(plural(severities[s], s) for s in SEVERITIES if severities[s])]
    if report.verdict == "nothing to audit":
        parts = [f"No stateful workload ({STATEFUL}): nothing to audit"]
    elif not result.findings:
        parts = ["No new findings" if result.baselined else "No findings"]
    if result.workloads:
        parts[0] += f" in {plural(len(result.workloads), 'stateful workload')}"
    if result.undecided:
        parts.append(f"{plural(len({u.check for u in result.undecided}), 'check')} could not tell")
    counts = (
        (result.unread, "could not be read"),
        (result.ignored, "ignored"),
        (result.baselined, "in the baseline"),
        (result.gone, "of the baseline no longer found"),
    )
    return "; ".join((*parts, *(f"{len(items)} {text}" for items, text in counts if items))) + "."
