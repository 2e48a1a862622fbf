"""The result as plain data, as `-o json` prints it. docs/audit-ci.md describes the fields."""

from typing import Any

from quorate.audit.report.fix_steps import fix_steps
from quorate.audit.report.places import shown_place
from quorate.audit.report.report import Report, advice_text
from quorate.audit.result import Ignored
from quorate.model.finding import SEVERITIES, Finding, Simulated
from quorate.model.fix import Edit, ObjectRef

Data = dict[str, Any]


def report_data(report: Report) -> Data:
    result = report.result
    return {
        "apiVersion": "quorate.dev/v1",
        "kind": "AuditReport",
        "input": result.kind,
        "source": result.source,
        "verdict": report.verdict,
        "exitCode": result.exit_code(report.fail_on),
        "counts": {
            **{severity: sum(f.severity == severity for f in result.findings) for severity in SEVERITIES},
            "couldNotTell": len(result.undecided) + len(result.unread),
            "ignored": len(result.ignored),
            "inBaseline": len(result.baselined),
            "goneFromBaseline": len(result.gone),
        },
        "findings": [_finding(f, report) for f in result.findings],
        "couldNotTell": [_undecided(u) for u in result.undecided],
        "unread": list(result.unread),
        "ignored": [_ignored(i, report) for i in result.ignored],
        "inBaseline": [_finding(f, report) for f in result.baselined],
        "goneFromBaseline": list(result.gone),
        "checks": {id: result.status(id) for id in sorted((*result.checks, *result.skipped))},
        "workloads": [ref_data(w) for w in result.workloads],
        "warnings": list(result.warnings),
    }


def _ignored(ignored: Ignored, report: Report) -> Data:
    what = ignored.what
    found = {"finding": _finding(what, report)} if not what.is_undecided else {"couldNotTell": _undecided(what)}
    return {"reason": ignored.reason, "by": str(ignored.by), **found}


def ref_data(ref: ObjectRef | None) -> Data | None:
    return None if ref is None or not ref.kind else {"kind": ref.kind, "namespace": ref.namespace, "name": ref.name}


def _finding(finding: Finding, report: Report) -> Data:
    proof, fix, steps = finding.proof, finding.fix, fix_steps(finding, report)
    simulated = proof if isinstance(proof, Simulated) else Simulated("")
    return {
        "key": finding.key,
        "check": finding.check,
        "severity": finding.severity,
        "object": ref_data(finding.subject),
        "workload": ref_data(finding.workload),
        "field": finding.field,
        "place": shown_place(finding.place),
        "message": finding.message,
        "evidence": list(finding.evidence),
        "proof": {
            "kind": proof.kind,
            "text": proof.text,
            "drill": simulated.drill,
            "before": simulated.before,
            "after": simulated.after,
            "detail": simulated.detail,
        },
        "fix": {
            "title": fix.title,
            "played": simulated.fix_helps,
            "caveat": fix.risk,
            "immutable": fix.immutable,
            "changes": [_change(c) for c in fix.edits],
            "commands": [step.code for step in steps if step.code and step.language == "sh"],
            "steps": [{"text": s.text, "code": s.code, "language": s.language if s.code else ""} for s in steps],
        },
    }


def _change(change: Edit) -> Data:
    return {
        "object": ref_data(change.ref),
        "new": change.old is None,
        "place": shown_place(change.place),
        "patch": change.body,
    }


def _undecided(undecided: Finding) -> Data:
    return {
        "check": undecided.check,
        "namespace": undecided.subject.namespace,
        "object": ref_data(undecided.subject),
        "reason": undecided.proof.text,
        "advice": advice_text(undecided.fix),
    }
