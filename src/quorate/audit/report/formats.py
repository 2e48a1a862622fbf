"""An audit in all formats: as plain data (docs/audit-ci.md describes the fields), JUnit and SARIF."""

from collections.abc import Iterator
from functools import partial
from pathlib import PurePath
from typing import Any

from quorate.audit.report.document import audit_document, description, facts
from quorate.audit.report.fix_steps import as_text, fix_steps, fix_title
from quorate.audit.report.report import (
    Report,
    advice_text,
    evidence,
    gaps,
    object_name,
    place_of_undecided,
    statement,
    why_ignored,
)
from quorate.audit.result import Ignored, shown_place
from quorate.checks.registry import check_named
from quorate.model.finding import SEVERITIES, Finding, Severity, Simulated, is_at_least
from quorate.model.fix import Edit, ObjectRef
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite, Suites
from quorate.report.sarif import Result, Rule, Run

# The result as plain data, as `-o json` prints it. docs/audit-ci.md describes the fields.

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
            "commands": [command for step in steps for command in step.commands],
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


# An audit in all formats, and what only JUnit and SARIF say of it.
#
# Only findings that fail the command are failures. What could not be told is an error if it could have failed it, else skipped.

HERE = PurePath()
ALL = "all stateful workloads"


def audit_formats(report: Report, folder: PurePath = HERE, root: PurePath = HERE) -> Formats:
    """`folder`: that to which places are relative. `root`: that of its repository."""
    return Formats(
        partial(report_data, report),
        partial(audit_document, report),
        partial(_suites, report),
        partial(_run, report, folder, root),
    )


def _suites(report: Report) -> Suites:
    """Return a suite for each check, with a case for each finding."""
    result = report.result
    suites = [Suite(id, list(_cases(id, report))) for id in sorted((*result.checks, *result.skipped))]
    unread = [
        Case("input", why.partition(": ")[0], "error" if report.fail_on else "skipped", f"could not tell: {why}")
        for why in result.unread
    ]
    return Suites("quorate audit", [*suites, Suite("input", unread)] if unread else suites)


def _cases(check: str, report: Report) -> Iterator[Case]:
    result, status = report.result, report.result.status(check)
    for finding in (f for f in result.findings if f.check == check):
        message = f"{finding.severity}: {statement(finding, result)}"
        details = (message, shown_place(finding.place), *evidence(finding), as_text(finding, report))
        fails = report.fail_on is not None and is_at_least(finding.severity, report.fail_on)
        yield Case(check, _name(finding), "failure" if fails else "passed", message, details)
    for finding in (f for f in result.baselined if f.check == check):
        yield Case(check, _name(finding), "skipped", f"in the baseline: {finding.message}")
    for ignored in (i for i in result.ignored if i.what.check == check):
        yield Case(check, _name(ignored.what), "skipped", f"ignored: {why_ignored(ignored)}")
    for undecided in (u for u in result.undecided if u.check == check):
        could_fail, message = result.could_fail(check, report.fail_on), f"could not tell: {undecided.proof.text}"
        yield Case(check, _name(undecided), "error" if could_fail else "skipped", message, [advice_text(undecided.fix)])
    if status == "skipped":
        yield Case(check, ALL, "skipped", result.skipped[check])
    elif status == "passed":
        yield Case(check, ALL) if result.workloads else Case(check, ALL, "skipped", "there is no stateful workload")


def _name(what: Finding) -> str:
    return (
        f"{object_name(what.subject)}: {what.field}".rstrip(": ") if not what.is_undecided else place_of_undecided(what)
    )


def _run(report: Report, folder: PurePath, root: PurePath) -> Run:
    result = report.result
    rules = [
        Rule(c.id, c.title, description(c), dict(facts(c)), result.severities.get(c.id, c.severity))
        for c in map(check_named, result.checks)
    ]
    results = [
        *(_result(finding, report) for finding in result.findings),
        *(
            _result(i.what, report, i.reason, not isinstance(i.by, str))
            for i in result.ignored
            if not i.what.is_undecided
        ),
        *(_result(finding, report, "in the baseline") for finding in result.baselined),
    ]
    notifications: list[tuple[Severity, str]] = [
        ("warning", f"Could not tell: {gap.reason}: {gap.concerns}. {gap.advice}") for gap in gaps(report)
    ]
    notifications += [("note", warning) for warning in result.warnings]
    return Run("audit", rules, results, folder, root, notifications, result.exit_code(report.fail_on) != 2)


def _result(finding: Finding, report: Report, accepted: str = "", is_annotated: bool = False) -> Result:
    caveat = f" Mind: {finding.fix.risk}" if finding.fix.risk else ""
    text = f"{object_name(finding.subject)}: {statement(finding, report.result)}. Fix: {fix_title(finding)}.{caveat}"
    return Result(finding, text, shown_place(finding.place), finding.key, accepted, is_annotated)
