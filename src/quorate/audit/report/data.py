"""The result as plain data, as `-o json` prints it. docs/audit-ci.md describes the fields."""

from typing import Any

from quorate.audit.changes import Change, ObjectRef
from quorate.audit.finding import Finding, Undecided
from quorate.audit.result import AuditResult

Data = dict[str, Any]


def result_data(result: AuditResult) -> Data:
    return {
        "apiVersion": "quorate.dev/v1", "kind": "AuditReport", "input": result.kind, "source": result.source,
        "findings": [_finding(f) for f in result.findings],
        "couldNotTell": [_undecided(u) for u in result.undecided],
        "checks": {id: result.status(id) for id in sorted((*result.checks, *result.skipped))},
        "workloads": [_ref(w) for w in result.workloads],
        "warnings": list(result.warnings),
    }  # fmt: skip


def _ref(ref: ObjectRef | None) -> Data | None:
    return None if ref is None else {"kind": ref.kind, "namespace": ref.namespace, "name": ref.name}


def _finding(finding: Finding) -> Data:
    proof, fix = finding.proven, finding.fix
    return {
        "key": finding.key, "check": finding.check, "severity": finding.severity, "object": _ref(finding.object),
        "workload": _ref(finding.workload), "field": finding.field, "place": finding.place, "message": finding.message,
        "evidence": list(finding.evidence),
        "proof": {
            "kind": proof.kind, "text": proof.text, "drill": proof.drill, "before": proof.before, "after": proof.after,
            "detail": proof.detail,
        },
        "fix": {
            "title": fix.title, "played": proof.fix_helps, "caveat": fix.caveat, "immutable": fix.immutable,
            "changes": [_change(c) for c in fix.changes], "commands": list(fix.commands),
        },
    }  # fmt: skip


def _change(change: Change) -> Data:
    return {
        "object": _ref(ObjectRef.of(change.new)),
        "new": change.old is None,
        "place": change.place,
        "patch": change.patch,
    }


def _undecided(undecided: Undecided) -> Data:
    return {
        "check": undecided.check, "namespace": undecided.namespace, "object": _ref(undecided.object),
        "reason": undecided.reason, "advice": undecided.advice,
    }  # fmt: skip
