"""An audit in all formats, and what only JUnit and SARIF say of it.

Only findings that fail the command are failures. What could not be told is an error if it could have failed it, else skipped.
"""

from collections.abc import Iterator
from functools import partial
from pathlib import PurePath

from quorate.audit.report.check_texts import description, facts
from quorate.audit.report.data import report_data
from quorate.audit.report.document import audit_document
from quorate.audit.report.fix_steps import as_text, fix_title
from quorate.audit.report.places import shown_place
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
from quorate.checks.registry import check_named
from quorate.model.finding import Finding, Severity, is_at_least
from quorate.report.formats import Formats
from quorate.report.junit import Case, Suite, Suites
from quorate.report.sarif import Result, Rule, Run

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
