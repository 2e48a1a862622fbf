"""The main path of an audit: detect, simulate, judge."""

import re
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import chain
from typing import Literal

from quorate.audit.simulations import Candidate, simulate_all
from quorate.checks.check import Check
from quorate.checks.registry import check_named
from quorate.checks.resources import SETS
from quorate.checks.scope import AuditedWorkload, Scope, scopes_of
from quorate.checks.storage.claims import claims_of_members, volumes_of_claims
from quorate.checks.trial import Simulator, objects_around
from quorate.drills.trial import Mapper
from quorate.drills.verdict import without_counts
from quorate.inputs.configuration import Ignored
from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.kube.objects import spec_of, without
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.application import Application
from quorate.model.command import Command
from quorate.model.discovery import (
    MAX_MEMBERS,
    application_of,
    judged_workload,
    not_judged_in,
    not_judged_workload,
    written_ref,
)
from quorate.model.disruption import disruptions_in, restarts_pods
from quorate.model.evidence import UNREFERENCED, Evidence
from quorate.model.finding import (
    SEVERITIES,
    Finding,
    Observed,
    Proof,
    Severity,
    Simulated,
    Unknown,
    is_at_least,
    mildest,
)
from quorate.model.fix import Create, Edit, Fix, ObjectRef, Patch, apply_actions, with_effects
from quorate.model.gate import gate
from quorate.model.manifests import shown_place
from quorate.model.not_judged import (
    NOT_DEPLOYED,
    REPORT_IT,
    Judged,
    NotJudged,
    blocking,
    exit_code,
    merge_environments,
    unexpected,
)
from quorate.model.operators.fixes import for_resource
from quorate.model.status.answers import Answers
from quorate.model.workload import REHEARSED

# The result of an audit, and the places of its findings.

Status = Literal["found", "unknown", "ignored", "passed", "skipped"]


@dataclass(frozen=True, slots=True)
class Change:
    """What a change does to one stateful workload: `what` is different, and `effect` what happens, a sentence a line."""

    ref: ObjectRef
    what: str
    effect: str = ""
    environments: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Review:
    """What an audit with --base adds to its findings, which are only the new ones.

    base        its name: "main (3f2a1c9)"
    unchanged   the number of stateful workloads that were not judged, as the change leaves them alone
    fixed       the findings that only the base has
    existing    those that the base has, too
    """

    base: str
    changes: tuple[Change, ...]
    unchanged: int
    fixed: tuple[Finding, ...]
    existing: tuple[Finding, ...]


@dataclass(frozen=True, slots=True)
class AuditResult:
    """The findings, the worst first.

    kind         "manifests", "cluster" or "dump"
    checks       the ids of those that ran
    skipped      id -> why it does not apply to this input, e.g. "needs a cluster"
    judged       the stateful workloads that were audited
    warnings     what was left out or assumed
    not_judged   what could not be read, rendered or simulated; no check has a result for it
    severities   id -> the severity that the configuration gives to a check
    ignored      what is neither in `findings` nor in `undecided`, as the user ignores it
    baselined    the findings that the baseline has; they are not in `findings`
    worsened     key -> the milder severity that a finding has in the baseline
    gone         the keys of the baseline that were not found again
    single_servers   the workloads that run one server and state no RTO: their outages are no findings
    kubernetes   the version that was simulated, in words
    review       None without --base
    """

    kind: str
    source: str
    findings: tuple[Finding, ...]
    undecided: tuple[Finding, ...] = ()
    checks: tuple[str, ...] = ()
    skipped: Mapping[str, str] = field(default_factory=dict)
    judged: tuple[Judged, ...] = ()
    warnings: tuple[str, ...] = ()
    not_judged: tuple[NotJudged, ...] = ()
    severities: Mapping[str, Severity] = field(default_factory=dict)
    ignored: tuple[Ignored, ...] = ()
    baselined: tuple[Finding, ...] = ()
    worsened: Mapping[str, Severity] = field(default_factory=dict)
    gone: tuple[str, ...] = ()
    single_servers: tuple[ObjectRef, ...] = ()
    kubernetes: str = ""
    review: Review | None = None

    @property
    def workloads(self) -> tuple[ObjectRef, ...]:
        """Those that were judged, each once."""
        return tuple(dict.fromkeys(workload.ref for workload in self.judged))

    def status(self, check: str) -> Status:
        if any(f.check == check for f in (*self.findings, *self.baselined)):
            return "found"
        if check not in self.checks:
            return "skipped"
        if blocking(self.not_judged) or any(u.check == check for u in self.undecided):
            return "unknown"
        return "ignored" if any(i.what.check == check for i in self.ignored) else "passed"

    def could_fail(self, check: str, fail_on: Severity | None) -> bool:
        """Whether the check can have findings of this severity or worse."""
        return fail_on is not None and is_at_least(self.severities.get(check, check_named(check).severity), fail_on)

    def exit_code(self, fail_on: Severity | None) -> int:
        """Return 1 for a finding of this severity or worse, 2 for what is unknown, else 0; see `not_judged.exit_code`."""
        if fail_on is None:
            return 0
        code = exit_code(any(is_at_least(f.severity, fail_on) for f in self.findings), self.not_judged)
        return code or (2 if any(self.could_fail(u.check, fail_on) for u in self.undecided) else 0)


def combined(results: Sequence[AuditResult]) -> AuditResult:
    """Return one result for the audits of several environments, to which no baseline has been applied yet."""
    checks = tuple(dict.fromkeys(c for r in results for c in r.checks))
    ignored: dict[tuple[str, ObjectRef | str], list[Finding]] = {}
    for one in chain.from_iterable(r.ignored for r in results):
        ignored.setdefault((one.reason, one.by), []).append(one.what)
    return AuditResult(
        results[0].kind if results else "manifests",
        ", ".join(dict.fromkeys(r.source for r in results)),
        tuple(sorted(merge_environments((f for r in results for f in r.findings), _same_change), key=_worst_first)),
        merge_environments(u for r in results for u in r.undecided),
        checks,
        {id: why for r in results for id, why in r.skipped.items() if id not in checks},
        merge_environments(w for r in results for w in r.judged),
        tuple(dict.fromkeys(w for r in results for w in r.warnings)),
        merge_environments(n for r in results for n in r.not_judged),
        {id: severity for r in results for id, severity in r.severities.items()},
        tuple(Ignored(what, *why) for why, findings in ignored.items() for what in merge_environments(findings)),
        single_servers=tuple(dict.fromkeys(ref for r in results for ref in r.single_servers)),
        kubernetes=next((r.kubernetes for r in results if r.kubernetes), ""),
    )


def _same_change(finding: Finding) -> Hashable:
    """One problem with one fix is one finding, even if its simulated durations differ."""
    values = finding.fix.values
    fix = replace(finding.fix, values=values if values and values.values else None)
    return finding.key, finding.place, finding.severity, finding.message, finding.proof.kind, fix


# Workloads that the checks cannot judge as written. The absence of findings about them is not a pass.

CORRECT_IT = "correct the manifest, or audit it with its placeholders filled in"
Obstacle = tuple[ObjectRef, str, str]
"""(the workload, why it cannot be judged, what would help)."""


def _unjudged(scopes: Sequence[Scope], findings: Sequence[Finding]) -> Iterator[Obstacle]:
    """Leave out the objects of which an error already says that the API server rejects them."""
    refusals = {f.subject: f for f in findings if f.check == "schema" and f.proof.kind == "simulated"}
    unsimulated = {f.workload for f in findings if f.proof.kind == "not simulated"}
    refused = {ref for ref in unsimulated if ref is not None and (ref in refusals or _has_invalid_name(ref))}
    for scope in (s for s in scopes if s.namespace):
        yield from (o for o in _obstacles(scope, refused) if o[0] not in refusals or refusals[o[0]].severity != "error")


def _has_invalid_name(ref: ObjectRef) -> bool:
    """Such as the namespace ${NAMESPACE}, or the prefix in generateName. The check "schema" passes both."""
    return bool(dns1123_label_errors(ref.namespace)) or ref.name.endswith("-")


def _obstacles(scope: Scope, refused: set[ObjectRef]) -> Iterator[Obstacle]:
    for obj in filter(scope.selects, scope.list(SETS)):
        ref = ObjectRef.of(obj)
        if (spec_of(obj).get("replicas") or 0) > MAX_MEMBERS:
            yield ref, f"it has more than {MAX_MEMBERS} replicas", "correct spec.replicas"
        elif scope.workload(ref) is None:
            yield ref, "it lacks a selector, containers or part of a volumeClaimTemplate", CORRECT_IT
    for workload in scope.selected:
        if workload.problem:
            yield workload.ref, workload.problem, "correct or remove the quorate.dev annotation"
        elif path := scope.evidence.mistyped.get(workload.ref):
            yield workload.ref, f"{path} has a value of the wrong type", CORRECT_IT
        elif workload.ref in refused:
            yield workload.ref, "the simulated API server rejects it, so nothing can be simulated", CORRECT_IT


# The main path of an audit: detect, simulate, judge.

NEEDS_CLUSTER = "needs a cluster or a dump"
NEEDS_MANIFESTS = "needs manifests"
NEEDS_BASE = "needs --base"
ON_ONE_MACHINE = frozenset({"local", "minikube", "kind", "k3d", "docker-desktop"})
"""The usual names of an environment that a developer runs on one node."""
NOT_APPLIED = frozenset({"fixtures", "testdata", "tests"})
"""The usual names of folders whose manifests run nowhere. One that the user gives is meant."""
MAX_SIMULATED_PODS = 100
"""Pods per application. The time of a drill grows faster than their number."""


Ask = Callable[[Sequence[Application]], Answers]
"""Queries the members of these applications."""


def ignore_progress(message: str) -> None:
    """The default of `on_progress`."""


def audit(
    given: Evidence,
    checks: Sequence[Check],
    new_simulator: Callable[[], Simulator],
    mapper: Mapper = map,
    on_progress: Callable[[str], None] = ignore_progress,
    ask: Ask | None = None,
) -> AuditResult:
    """Run the checks, and simulate what they find. `new_simulator` must be picklable.

    With `ask`, the answers of the members decide whether a fix may restart their pods.
    """
    skipped = {c.id: NEEDS_CLUSTER for c in checks if c.live and not given.is_live}
    skipped |= {c.id: NEEDS_MANIFESTS for c in checks if c.only_manifests and given.is_live}
    checks = [c for c in checks if c.id not in skipped]
    if given.base is None:  # they are no gap of a plain audit, so they are only named if nothing else is left
        skipped |= {c.id: NEEDS_BASE for c in checks if all(other.compares for other in checks)}
        checks = [c for c in checks if not c.compares]
    scopes, obstacles = _readable_scopes(given)
    candidates: dict[str, Candidate] = {}
    unknown: list[Finding] = []
    used = None if given.selects is None else {*_selected_objects(scopes), *given.changed}
    changed = {ref.namespace for ref in given.changed}
    for number, scope in enumerate(scopes):
        on_progress(f"{number} of {len(scopes) - 1} namespaces checked")
        if used is not None and scope.namespace not in ("", *changed) and not scope.selected and scope.was_read(SETS):
            continue
        for found in filter(partial(_is_selected, used), _detected(scope, checks, obstacles)):
            if found.is_undecided:
                unknown.append(found)
            else:
                candidates.setdefault(found.key, Candidate(_within_size_limit(found, scope), scope))
    proofs = simulate_all(list(candidates.values()), new_simulator, mapper, on_progress)
    harmful = {key: one for key, one in candidates.items() if not _is_refuted(one.finding, proofs[key])}
    answered = _with_answers(given, harmful.values(), ask) if ask else given
    proven = {key: _judged(one, proofs[key], answered) for key, one in harmful.items()}
    explained = {(check, f.workload) for f in proven.values() if f.proof.kind == "simulated" for check in f.explains}
    proven = {key: f for key, f in proven.items() if (f.check, f.workload) not in explained}
    findings = list(proven.values())
    obstacles += _unjudged(scopes, findings)
    obstacles += filter(None, (_unproven(candidates[key], f.proof) for key, f in proven.items()))
    missing: dict[ObjectRef, NotJudged] = {}
    for ref, reason, advice in obstacles:
        missing.setdefault(written_ref(given, ref), not_judged_workload(given, ref, reason, Fix(advice)))
    judged = dict.fromkeys(
        judged_workload(given, w.ref) for s in scopes for w in s.selected if w.written not in missing
    )
    silent = {c.id for c in checks} - {f.check for f in findings} - {u.check for u in unknown}
    skipped |= {c.id: NEEDS_CLUSTER for c in checks if c.passes_live and c.id in silent and not given.is_live}
    return AuditResult(
        given.kind,
        given.source,
        tuple(replace(f, environments=given.environments) for f in sorted(findings, key=_worst_first)),
        tuple(
            dict.fromkeys(
                replace(u, subject=written_ref(given, u.subject), environments=given.environments) for u in unknown
            )
        ),
        tuple(c.id for c in checks if c.id not in skipped),
        skipped,
        tuple(replace(workload, place=shown_place(workload.place)) for workload in judged),
        given.remarks,
        tuple(replace(n, place=shown_place(n.place)) for n in (*missing.values(), *not_judged_in(given))),
        single_servers=tuple(w.written for s in scopes for w in s.single_servers if w.written not in missing),
        kubernetes=given.version_text,
    )


def _readable_scopes(given: Evidence) -> tuple[list[Scope], list[Obstacle]]:
    """Return the scopes, and the namespaces whose workloads cannot even be listed."""
    scopes, obstacles = [], []
    for scope in scopes_of(given):
        try:
            scope.workloads  # noqa: B018
            scopes.append(scope)
        except Exception as error:  # one namespace must not end the audit of all others
            obstacles.append((ObjectRef("Namespace", "", scope.namespace), unexpected(error), REPORT_IT))
    return scopes, obstacles


def _selected_objects(scopes: Sequence[Scope]) -> Iterator[ObjectRef]:
    """Yield the selected workloads, and the objects that they use."""
    for scope in (s for s in scopes if s.namespace):
        yield from map(ObjectRef.of, filter(scope.selects, scope.list(SETS)))
        for workload in scope.selected:
            claims = claims_of_members(workload)
            parts = (*workload.pods, *objects_around(workload), *claims, *volumes_of_claims(scope, claims))
            yield from (workload.ref, workload.written, *map(ObjectRef.of, parts))


def _is_selected(used: Set[ObjectRef] | None, finding: Finding) -> bool:
    """Whether it is about the selected workloads. Most checks find a StorageClass or an alert only through those."""
    if used is None or not finding.subject.kind or not used.isdisjoint((finding.subject, finding.workload)):
        return True
    return finding.workload is None and not finding.is_undecided and not check_named(finding.check).any_object


def _detected(scope: Scope, checks: Sequence[Check], obstacles: list[Obstacle]) -> Iterator[Finding]:
    """Yield what the checks find. If one fails, add the workloads that it may have missed to `obstacles`."""
    for check in checks:
        try:
            yield from check.run(scope)
        except Exception as error:  # one check must not end the audit
            refs = [w.ref for w in scope.selected] or [ObjectRef("Namespace", "", scope.namespace)]
            obstacles += ((ref, f"the check {check.id} failed with {unexpected(error)}", REPORT_IT) for ref in refs)


def _unproven(candidate: Candidate, proof: Proof) -> Obstacle | None:
    """A finding whose simulation has failed is no error, but it may well be one."""
    finding, workload = candidate.finding, candidate.scope.workload(candidate.finding.workload)
    has_failed = isinstance(proof, Unknown) and finding.simulation is not None
    may_be_error = finding.severity == check_named(finding.check).severity == "error"
    if has_failed and workload is not None and workload.made_from:
        # No check of the schema sees a wrong value that the operator passes on.
        return (
            workload.ref,
            f"the workload that its operator would create cannot be simulated: {proof.text}",
            NOT_DEPLOYED,
        )
    if not has_failed or not may_be_error or (workload is not None and workload.operator):
        return None
    reason = f"its finding {finding.check} may be an error, but cannot be simulated: {proof.text}"
    return finding.workload or finding.subject, reason, NOT_DEPLOYED


def _within_size_limit(finding: Finding, scope: Scope) -> Finding:
    workload = scope.workload(finding.workload)
    members = sum(peer.replicas for peer in workload.peers) if workload is not None else 0
    if members <= MAX_SIMULATED_PODS or finding.simulation is None:
        return finding
    return replace(
        finding, proof=Unknown(f"simulating more than {MAX_SIMULATED_PODS} pods would take too long"), simulation=None
    )


def _is_refuted(finding: Finding, proof: Proof) -> bool:
    return isinstance(proof, Simulated) and proof.is_harmless and finding.if_refuted is None


def _is_gated(candidate: Candidate) -> bool:
    """Whether its fix is for running pods, and is not left to their operator."""
    workload = candidate.scope.workload(candidate.finding.workload)
    is_left_to_operator = workload is not None and workload.operator and candidate.finding.fix.edits
    return candidate.scope.is_live and not is_left_to_operator


def _with_answers(given: Evidence, candidates: Iterable[Candidate], ask: Ask) -> Evidence:
    """Return the evidence with the answers of the applications whose pods a fix takes down. No other is asked."""
    fixes = (candidate.finding.fix for candidate in candidates if _is_gated(candidate))
    disruptions = (one for fix in fixes for one in disruptions_in(given, with_effects(fix.actions)))
    pods = (pod for disruption in disruptions for pod in disruption.pods)
    applications = list(dict.fromkeys(filter(None, (application_of(given, pod) for pod in pods))))
    return replace(given, answers=ask(applications)) if applications else given


def _judged(candidate: Candidate, proof: Proof, answered: Evidence) -> Finding:
    """Give a finding the severity that its proof supports. `answered` is the evidence for the gate."""
    finding, scope = candidate.finding, candidate.scope
    # What a change does to data is often a documented fact, which no simulation can add to.
    supported: Severity = "error" if check_named(finding.check).compares and isinstance(proof, Observed) else "warning"
    if isinstance(proof, Simulated):
        supported = "note" if proof.is_harmless else proof.at_most
        proof = replace(proof, text=without_counts(proof.text), detail=without_counts(proof.detail))
        finding = replace(finding, message=proof.harm or finding.message)
    given, workload = scope.evidence, scope.workload(finding.workload)
    if workload is not None and workload.translation is not None:
        finding = for_resource(finding, given.translations)
        proof = replace(proof, fix_helps=False) if isinstance(proof, Simulated) and not finding.fix.edits else proof
    severity = mildest(finding.severity, check_named(finding.check).severity, supported)
    severity = "error" if isinstance(proof, Simulated) and proof.misses_goal else severity
    place = given.places.get(finding.subject) or given.places.get(finding.workload or finding.subject, finding.place)
    if severity == "error" and place in given.discovered and (doubt := _why_not_deployed(given, place)):
        severity, finding = (
            "warning",
            replace(finding, evidence=(*finding.evidence, f"only a warning, because {doubt}")),
        )
    edits = {id(change): _as_written(change, finding, place, given) for change in finding.fix.edits}
    fix = replace(finding.fix, steps=tuple(edits.get(id(step), step) for step in finding.fix.steps))
    fix = _gated(fix, scope, answered) if _is_gated(replace(candidate, finding=finding)) else fix
    if workload is not None and workload.operator and workload.operator_entry is None:
        # What an unknown operator does in a failure is not simulated.
        severity = mildest(severity, "warning")
    if workload is not None and workload.operator and any(change.ref == workload.ref for change in finding.fix.edits):
        risk = f"an operator manages this workload: make the change in {workload.operator}. {fix.risk}".rstrip()
        fix = replace(fix, steps=fix.edits, risk=risk)
        proof = replace(proof, fix_helps=False) if isinstance(proof, Simulated) else proof
    return replace(finding, proof=proof, simulation=None, severity=severity, fix=fix, place=place)


def _why_not_deployed(given: Evidence, place: str) -> str:
    """Return why an object that was found in a folder seems not to be deployed; else ""."""
    if UNREFERENCED in given.environment:
        return "nothing in the repository applies it"
    if folders := NOT_APPLIED.intersection(place.split("/")).difference(re.split("[/ ]", given.source)):
        return f"it is in a {min(folders)}/ folder"
    return f"{given.environment} looks like a local development cluster" if given.environment in ON_ONE_MACHINE else ""


def _gated(fix: Fix, scope: Scope, answered: Evidence) -> Fix:
    """Withhold the actions of a fix that would cost quorum or data now, and name an outage that no order avoids."""
    decision = gate(answered, fix.actions)
    restarted = (scope.workload(change.ref) for change in fix.edits if restarts_pods(change, change.new))
    danger = next((text for workload in filter(None, restarted) if (text := _restart_danger(workload, fix))), "")
    reason = danger or ". ".join(filter(None, (decision.reason, decision.remediation)))
    risk = f"{reason}. {fix.risk[:1].upper()}{fix.risk[1:]}".removesuffix(". ") if reason else fix.risk
    if decision and not danger:
        return replace(fix, risk=risk)
    harmless = tuple(step for step in fix.steps if isinstance(step, Command) or step in fix.edits)
    return replace(fix, steps=harmless, risk=risk, withheld=True)


def _restart_danger(workload: AuditedWorkload, fix: Fix) -> str:
    """Return what makes a rolling update unsafe although the loss of one pod is safe; "" if nothing does."""
    if workload.application is None or not workload.application.holds_data:
        return ""
    if not workload.application.has_volumes:
        return "a restarted pod loses its data, which is on no PVC: back it up first"
    spec = apply_actions([workload.obj], fix.edits)[0]["spec"]
    has_probe = any(c.get("readinessProbe") or c.get("startupProbe") for c in spec["template"]["spec"]["containers"])
    if workload.kind != "StatefulSet" or workload.replicas < 2 or has_probe or spec.get("minReadySeconds"):
        return ""
    return (
        "add a readiness probe with it or before: otherwise the rollout stops each pod before the previous one is back"
    )


def _as_written(change: Edit, finding: Finding, place: str, given: Evidence) -> Edit:
    """Return the change without what the audit has added to the objects."""
    if isinstance(change, Create):
        is_implicit = (finding.workload or finding.subject) in given.implicit
        return replace(Create.of(_without_additions(change.new, is_implicit)), place=place)
    assert change.old is not None
    ref = ObjectRef.of(change.old)
    old, new = (_without_additions(obj, ref in given.implicit) for obj in (change.old, change.new))
    if ref in given.autoscaled and old["spec"]["replicas"] == new["spec"].get("replicas"):
        old, new = (apply_merge_patch(obj, {"spec": {"replicas": None}}) for obj in (old, new))
    return replace(Patch.between(old, new), recreate=change.recreate, place=given.places.get(ref, place))


def _without_additions(obj: Obj, without_namespace: bool) -> Obj:
    meta = {k: v for k, v in obj["metadata"].items() if k != "namespace" or not without_namespace}
    if REHEARSED in (meta.get("annotations") or {}):
        annotations = without(meta.pop("annotations"), REHEARSED)
        meta |= {"annotations": annotations} if annotations else {}
    return {**obj, "metadata": meta}


def _worst_first(finding: Finding) -> tuple[int | str, ...]:
    ref, environments = finding.workload or finding.subject, finding.environments
    is_unused = bool(environments) and all(UNREFERENCED in name for name in environments)
    rank = SEVERITIES.index(finding.severity), is_unused, finding.proof.kind != "simulated"
    return *rank, ref.namespace, ref.name, finding.key
