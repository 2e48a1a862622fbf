"""The report as JUnit XML, which CI servers show as test results: a suite for each check, a case for each finding.

Only findings that fail the command are failures. What could not be told is an error if it could have failed it, else skipped.
"""

from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from quorate.audit.report.fix_steps import as_text
from quorate.audit.report.places import shown_place
from quorate.audit.report.report import (
    Report,
    advice_text,
    evidence,
    object_name,
    place_of_undecided,
    statement,
    why_ignored,
)
from quorate.model.finding import Finding, is_at_least
from quorate.rehearse.report.junit import xml_text

ALL = "all stateful workloads"


def junit(report: Report) -> str:
    result, root = report.result, Element("testsuites", name="quorate audit")
    suites = {id: list(_cases(id, report)) for id in sorted((*result.checks, *result.skipped))}
    if result.unread:
        element = "skipped" if report.fail_on is None else "error"
        suites["input"] = [
            _case("input", why.partition(": ")[0], element, f"could not tell: {why}") for why in result.unread
        ]
    for name, cases in suites.items():
        suite = SubElement(root, "testsuite", name=name)
        suite.extend(cases)
        suite.attrib |= _counts(suite) | {"skipped": str(len(suite.findall("*/skipped")))}
    root.attrib |= _counts(root)
    indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(root, "unicode")}\n'


def _counts(element: Element) -> dict[str, str]:
    tags = {"tests": "testcase", "failures": "failure", "errors": "error"}
    return {name: str(len(element.findall(f".//{tag}"))) for name, tag in tags.items()}


def _cases(check: str, report: Report) -> Iterator[Element]:
    result, status = report.result, report.result.status(check)
    yield from (_finding(f, report) for f in result.findings if f.check == check)
    yield from (
        _case(check, _name(f), "skipped", f"in the baseline: {f.message}") for f in result.baselined if f.check == check
    )
    for ignored in (i for i in result.ignored if i.what.check == check):
        yield _case(check, _name(ignored.what), "skipped", f"ignored: {why_ignored(ignored)}")
    for undecided in (u for u in result.undecided if u.check == check):
        element = "error" if result.could_fail(check, report.fail_on) else "skipped"
        yield _case(
            check, _name(undecided), element, f"could not tell: {undecided.proof.text}", advice_text(undecided.fix)
        )
    if status == "skipped":
        yield _case(check, ALL, "skipped", result.skipped[check])
    elif status == "passed":
        yield _case(check, ALL) if result.workloads else _case(check, ALL, "skipped", "there is no stateful workload")


def _name(what: Finding) -> str:
    return (
        f"{object_name(what.subject)}: {what.field}".rstrip(": ") if not what.is_undecided else place_of_undecided(what)
    )


def _finding(finding: Finding, report: Report) -> Element:
    message = f"{finding.severity}: {statement(finding, report.result)}"
    lines = (message, shown_place(finding.place), *evidence(finding), as_text(finding, report))
    fails = report.fail_on is not None and is_at_least(finding.severity, report.fail_on)
    details = "\n".join(filter(None, lines))
    return _case(finding.check, _name(finding), "failure" if fails else "system-out", message if fails else "", details)


def _case(check: str, name: str, element: str = "", message: str = "", details: str = "") -> Element:
    case = Element("testcase", classname=check, name=xml_text(name))
    if element:
        SubElement(case, element, {"message": xml_text(message)} if message else {}).text = xml_text(details) or None
    return case
