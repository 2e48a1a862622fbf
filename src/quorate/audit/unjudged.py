"""Workloads that the checks cannot judge as they are written. Their silence about such a workload is no pass."""

from collections.abc import Iterator, Sequence

from quorate.checks.check import Check
from quorate.checks.resources import SETS
from quorate.checks.scope import Scope
from quorate.kube.names import dns1123_label_errors
from quorate.model.discovery import MOST_MEMBERS
from quorate.model.finding import Finding, undecided
from quorate.model.fix import Fix, ObjectRef

CORRECT_IT = "correct the manifest, or audit it with its placeholders filled in"


def unjudged(scopes: Sequence[Scope], checks: Sequence[Check], findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield "could not tell" for each check of workloads, unless an error already says that the API server refuses the object."""
    refusals = {f.subject: f for f in findings if f.check == "schema" and f.proof.kind == "played"}
    unplayed = {f.workload for f in findings if f.proof.kind == "not played"}
    refused = {ref for ref in unplayed if ref is not None and (ref in refusals or _has_invalid_name(ref))}
    for scope in (s for s in scopes if s.namespace):
        for ref, reason, advice in _obstacles(scope, refused):
            if ref not in refusals or refusals[ref].severity != "error":
                yield from (undecided(ref, reason, Fix(advice), check=c.id) for c in checks if SETS in c.needs)


def _has_invalid_name(ref: ObjectRef) -> bool:
    """Such as the namespace ${NAMESPACE}, or the prefix in generateName. The check "schema" passes both."""
    return bool(dns1123_label_errors(ref.namespace)) or ref.name.endswith("-")


def _obstacles(scope: Scope, refused: set[ObjectRef]) -> Iterator[tuple[ObjectRef, str, str]]:
    """Yield (the workload, why it cannot be judged, what would help)."""
    for obj in scope.list(SETS):
        ref = ObjectRef.of(obj)
        if ((obj.get("spec") or {}).get("replicas") or 0) > MOST_MEMBERS:
            yield ref, f"it has more than {MOST_MEMBERS} members", ""
        elif scope.workload(ref) is None:
            yield ref, "it lacks a selector, containers or a part of a claim template", CORRECT_IT
    for workload in scope.workloads:
        if workload.problem:
            yield workload.ref, workload.problem, "correct the annotation of quorate.dev, or remove it"
        elif path := scope.evidence.mistyped.get(workload.ref):
            yield workload.ref, f"{path} has a value of the wrong type", CORRECT_IT
        elif workload.ref in refused:
            yield workload.ref, "the simulated API server refuses it, so nothing can be played", CORRECT_IT
