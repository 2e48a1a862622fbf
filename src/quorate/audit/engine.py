"""The main path of an audit: detect, play, judge."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from quorate.audit.playing import Suspicion, play_all
from quorate.audit.result import AuditResult
from quorate.audit.unjudged import unjudged
from quorate.checks.check import Check
from quorate.checks.registry import check_named
from quorate.checks.scope import AuditedWorkload, Scope, scopes_of
from quorate.checks.trial import Simulator
from quorate.drills.trial import Mapper
from quorate.drills.verdict import without_counts
from quorate.kube import Obj
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.command import Command
from quorate.model.disruption import gate, restarts_pods
from quorate.model.evidence import Evidence
from quorate.model.finding import SEVERITIES, Finding, Proof, Severity, Simulated, Unknown, mildest, undecided
from quorate.model.fix import Create, Edit, Fix, ObjectRef, Patch, apply_actions
from quorate.model.workload import REHEARSED

NEEDS_CLUSTER = "needs a cluster or a dump"
NEEDS_MANIFESTS = "needs manifests"
MOST_PLAYED = 100
"""Members of an application. The time of a drill grows faster than their number."""


def ignore_progress(message: str) -> None:
    """The default of `on_progress`."""


def audit(
    given: Evidence,
    checks: Sequence[Check],
    new_simulator: Callable[[], Simulator],
    mapper: Mapper = map,
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditResult:
    """Run the checks, and play what they find. `new_simulator` must be picklable."""
    skipped = {c.id: NEEDS_CLUSTER for c in checks if c.live and not given.is_live}
    skipped |= {c.id: NEEDS_MANIFESTS for c in checks if c.only_manifests and given.is_live}
    checks = [c for c in checks if c.id not in skipped]
    scopes = scopes_of(given)
    suspicions: dict[str, Suspicion] = {}
    unknown: list[Finding] = []
    for number, scope in enumerate(scopes):
        on_progress(f"{number} of {len(scopes) - 1} namespaces checked")
        for found in (f for check in checks for f in check.run(scope)):
            if found.is_undecided:
                unknown.append(found)
            else:
                suspicions.setdefault(found.key, Suspicion(_playable(found, scope), scope))
    proofs = play_all(list(suspicions.values()), new_simulator, mapper, on_progress)
    findings = [f for key, s in suspicions.items() if (f := _judged(s, proofs[key])) is not None]
    explained = {(check, f.workload) for f in findings if f.proof.kind == "played" for check in f.explains}
    findings = [f for f in findings if (f.check, f.workload) not in explained]
    unknown += unjudged(scopes, checks, findings)
    unknown += [u for f in findings if (u := _unproven(suspicions[f.key], f.proof)) is not None]
    silent = {c.id for c in checks} - {f.check for f in findings} - {u.check for u in unknown}
    skipped |= {c.id: NEEDS_CLUSTER for c in checks if c.passes_live and c.id in silent and not given.is_live}
    return AuditResult(
        given.kind,
        given.source,
        tuple(sorted(findings, key=_worst_first)),
        tuple(dict.fromkeys(unknown)),
        tuple(c.id for c in checks if c.id not in skipped),
        skipped,
        tuple(w.ref for s in scopes for w in s.workloads),
        given.remarks,
    )


def _unproven(suspicion: Suspicion, proof: Proof) -> Finding | None:
    """A finding whose simulation has failed is no error, but it may well be one."""
    finding, workload = suspicion.finding, suspicion.scope.workload(suspicion.finding.workload)
    has_failed = isinstance(proof, Unknown) and finding.simulation is not None
    may_be_error = finding.severity == check_named(finding.check).severity == "error"
    if not has_failed or not may_be_error or (workload is not None and workload.operator):
        return None
    reason = f"whether the finding in {finding.subject.argument} is an error, as it could not be played"
    return undecided(finding.subject, reason, check=finding.check)


def _playable(finding: Finding, scope: Scope) -> Finding:
    workload = scope.workload(finding.workload)
    members = sum(peer.replicas for peer in workload.peers) if workload is not None else 0
    if members <= MOST_PLAYED or finding.simulation is None:
        return finding
    return replace(finding, proof=Unknown(f"more than {MOST_PLAYED} members take too long"), simulation=None)


def _judged(suspicion: Suspicion, proof: Proof) -> Finding | None:
    """Give a finding the severity that its proof supports; None if it does no harm."""
    finding, scope = suspicion.finding, suspicion.scope
    supported: Severity = "warning"
    if isinstance(proof, Simulated):
        if proof.is_harmless and finding.if_refuted is None:
            return None
        supported = "note" if proof.is_harmless else proof.at_most
        proof = replace(proof, text=without_counts(proof.text), detail=without_counts(proof.detail))
    severity = mildest(finding.severity, check_named(finding.check).severity, supported)
    given, workload = scope.evidence, scope.workload(finding.workload)
    place = given.places.get(finding.subject) or given.places.get(finding.workload or finding.subject, "")
    edits = {id(change): _as_written(change, finding, place, given) for change in finding.fix.edits}
    fix = replace(finding.fix, steps=tuple(edits.get(id(step), step) for step in finding.fix.steps))
    fix = _gated(fix, scope) if scope.is_live and not (workload and workload.operator) else fix
    if workload is not None and workload.operator:
        # What an operator does in a failure is not simulated, and it takes back what others write.
        severity = mildest(severity, "warning")
        if any(change.ref == workload.ref for change in finding.fix.edits):
            risk = f"an operator writes this workload: make the change in {workload.operator}. {fix.risk}".rstrip()
            fix = replace(fix, steps=fix.edits, risk=risk)
            proof = replace(proof, fix_helps=False) if isinstance(proof, Simulated) else proof
    return replace(finding, proof=proof, simulation=None, severity=severity, fix=fix, place=place)


def _gated(fix: Fix, scope: Scope) -> Fix:
    """Withhold the actions of a fix that would cost quorum or data now, and name an outage that no order avoids."""
    decision = gate(scope.evidence, fix.actions)
    restarted = (scope.workload(change.ref) for change in fix.edits if restarts_pods(change, change.new))
    danger = next((text for workload in filter(None, restarted) if (text := _restart_danger(workload, fix))), "")
    reason = danger or decision.reason
    risk = f"{reason}. {fix.risk[:1].upper()}{fix.risk[1:]}".removesuffix(". ") if reason else fix.risk
    if decision and not danger:
        return replace(fix, risk=risk)
    harmless = tuple(step for step in fix.steps if isinstance(step, Command) or step in fix.edits)
    return replace(fix, steps=harmless, risk=risk, withheld=True)


def _restart_danger(workload: AuditedWorkload, fix: Fix) -> str:
    """Return what makes a rolling update unsafe although each member alone may go; "" if nothing does."""
    if workload.application is None or not workload.application.holds_data:
        return ""
    if not workload.application.has_volumes:
        return "it has no volumes, so a member that restarts loses its data: save them first"
    spec = apply_actions([workload.obj], fix.edits)[0]["spec"]
    has_probe = any(c.get("readinessProbe") or c.get("startupProbe") for c in spec["template"]["spec"]["containers"])
    if workload.kind != "StatefulSet" or workload.replicas < 2 or has_probe or spec.get("minReadySeconds"):
        return ""
    return "add a readiness probe with it or before: else the update stops each member before the last one is back"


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
        annotations = {k: v for k, v in meta.pop("annotations").items() if k != REHEARSED}
        meta |= {"annotations": annotations} if annotations else {}
    return {**obj, "metadata": meta}


def _worst_first(finding: Finding) -> tuple[int, bool, str, str, str]:
    ref = finding.workload or finding.subject
    return SEVERITIES.index(finding.severity), finding.proof.kind != "played", ref.namespace, ref.name, finding.key
