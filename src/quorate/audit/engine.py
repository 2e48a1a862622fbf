"""The main path of an audit: detect, play, judge."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from quorate.audit.changes import Change, ObjectRef, patched
from quorate.audit.finding import SEVERITIES, AuditProof, Finding, Undecided, mildest
from quorate.audit.playing import MALFORMED, MALFORMED_ERRORS, Suspicion, play_all
from quorate.audit.resources import SETS
from quorate.audit.restarts import restart_risk
from quorate.audit.result import AuditResult
from quorate.audit.scope import Scope, scopes_of
from quorate.audit.trial import Simulator
from quorate.audit.unjudged import unjudged
from quorate.checks import Check, check_named
from quorate.drills.ports import Mapper
from quorate.drills.verdict import without_counts
from quorate.model.evidence import Evidence
from quorate.model.workload import REHEARSED
from quorate.simulator.runtime.plan import Obj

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
    undecided: list[Undecided] = []
    for number, scope in enumerate(scopes):
        on_progress(f"{number} of {len(scopes) - 1} namespaces checked")
        for found in (f for check in checks for f in _detect(check, scope)):
            if isinstance(found, Undecided):
                undecided.append(found)
            else:
                suspicions.setdefault(found.key, Suspicion(_playable(found, scope), scope))
    proofs = play_all(list(suspicions.values()), new_simulator, mapper, on_progress)
    findings = [f for key, s in suspicions.items() if (f := _judged(s, proofs[key])) is not None]
    explained = {(check, f.workload) for f in findings if f.proven.kind == "played" for check in f.explains}
    findings = [f for f in findings if (f.check, f.workload) not in explained]
    undecided += unjudged(scopes, checks, findings)
    undecided += [u for f in findings if (u := _unproven(suspicions[f.key], f.proven)) is not None]
    silent = {c.id for c in checks} - {f.check for f in findings} - {u.check for u in undecided}
    skipped |= {c.id: NEEDS_CLUSTER for c in checks if c.passes_live and c.id in silent and not given.is_live}
    return AuditResult(
        given.kind,
        given.source,
        tuple(sorted(findings, key=_worst_first)),
        tuple(dict.fromkeys(undecided)),
        tuple(c.id for c in checks if c.id not in skipped),
        skipped,
        tuple(w.ref for s in scopes for w in s.workloads),
        given.remarks,
    )


def _detect(check: Check, scope: Scope) -> Iterator[Finding | Undecided]:
    if scope.is_live and (unread := [r for r in check.needs if not scope.was_read(r)]):
        if scope.namespace and (scope.workloads or not scope.was_read(SETS)):
            yield scope.unread(check.id, unread[0])
        return
    try:
        yield from check.detect(scope)
    except MALFORMED_ERRORS as error:
        yield Undecided(check.id, scope.namespace, f"{MALFORMED} ({type(error).__name__}: {error})")


def _unproven(suspicion: Suspicion, proof: AuditProof) -> Undecided | None:
    """A finding whose play has failed is no error, but it may well be one."""
    finding, workload = suspicion.finding, suspicion.scope.workload(suspicion.finding.workload)
    has_failed = proof.kind == "not played" and not isinstance(finding.proof, AuditProof)
    is_capped = mildest(finding.severity, check_named(finding.check).severity) != "error" or (
        workload and workload.operator
    )
    if not has_failed or is_capped:
        return None
    reason = f"whether the finding in {finding.object.label} is an error, as it could not be played"
    return Undecided(finding.check, finding.object.namespace, reason, object=finding.object)


def _playable(finding: Finding, scope: Scope) -> Finding:
    workload = scope.workload(finding.workload)
    members = sum(peer.replicas for peer in workload.peers) if workload is not None else 0
    if members <= MOST_PLAYED or isinstance(finding.proof, AuditProof):
        return finding
    proof = AuditProof("not played", f"more than {MOST_PLAYED} members take too long")
    return replace(finding, proof=proof)


def _judged(suspicion: Suspicion, proof: AuditProof) -> Finding | None:
    """Give a finding the severity that its proof supports; None if it does no harm."""
    finding, scope = suspicion.finding, suspicion.scope
    if proof.kind == "refuted" and finding.if_refuted is None:
        return None
    severity = mildest(
        finding.severity,
        check_named(finding.check).severity,
        proof.at_most,
        "error" if proof.kind == "played" else "note" if proof.kind == "refuted" else "warning",
    )
    proof = replace(proof, text=without_counts(proof.text), detail=without_counts(proof.detail))
    given, workload = scope.evidence, scope.workload(finding.workload)
    place = given.places.get(finding.object) or given.places.get(finding.workload or finding.object, "")
    fix = replace(finding.fix, changes=tuple(_as_written(c, finding, place, given) for c in finding.fix.changes))
    if risk := restart_risk(scope, finding.fix.changes):
        fix = replace(
            fix,
            caveat=". ".join(filter(None, (risk, fix.caveat[:1].upper() + fix.caveat[1:]))),
            commands=(),
            is_risky=True,
        )
    if workload is not None and workload.operator:
        # What an operator does in a failure is not simulated, and it takes back what others write.
        severity = mildest(severity, "warning")
        if any(c.old is not None and ObjectRef.of(c.old) == workload.ref for c in finding.fix.changes):
            caveat = f"an operator writes this workload: make the change in {workload.operator}. {fix.caveat}".rstrip()
            fix, proof = replace(fix, caveat=caveat, commands=()), replace(proof, fix_helps=False)
    return replace(finding, proof=proof, severity=severity, fix=fix, place=place)


def _as_written(change: Change, finding: Finding, place: str, given: Evidence) -> Change:
    """Return the change without what the audit has added to the objects."""
    ref = ObjectRef.of(change.old) if change.old is not None else finding.workload or finding.object
    old, new = (o and _without_additions(o, ref in given.implicit) for o in (change.old, change.new))
    if old and new and ref in given.autoscaled and old["spec"]["replicas"] == new["spec"].get("replicas"):
        old, new = (patched(o, {"spec": {"replicas": None}}).new for o in (old, new))
    return Change(old, new or change.new, given.places.get(ref, place) if old is not None else place)


def _without_additions(obj: Obj, without_namespace: bool) -> Obj:
    meta = {k: v for k, v in obj["metadata"].items() if k != "namespace" or not without_namespace}
    if REHEARSED in (meta.get("annotations") or {}):
        annotations = {k: v for k, v in meta.pop("annotations").items() if k != REHEARSED}
        meta |= {"annotations": annotations} if annotations else {}
    return {**obj, "metadata": meta}


def _worst_first(finding: Finding) -> tuple[int, bool, str, str, str]:
    ref = finding.workload or finding.object
    return SEVERITIES.index(finding.severity), finding.proven.kind != "played", ref.namespace, ref.name, finding.key
