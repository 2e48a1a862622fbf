"""JUnit XML, which CI servers show as test results."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

from quorate.model.finding import Finding
from quorate.model.redaction import sanitize

Result = Literal["passed", "failure", "error", "skipped"]


@dataclass(frozen=True, slots=True)
class Case:
    """`group` is the classname. `message` and `type` explain a result other than "passed". `details`: lines of text."""

    group: str
    name: str
    result: Result = "passed"
    message: str = ""
    details: Sequence[str] = ()
    type: str | None = None


@dataclass(frozen=True, slots=True)
class Suite:
    name: str
    cases: Sequence[Case]
    properties: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Suites:
    name: str
    suites: Sequence[Suite]


def render(suites: Suites) -> str:
    from xml.etree import ElementTree

    import junitparser

    results = junitparser.JUnitXml(suites.name)
    for suite in suites.suites:
        element = junitparser.TestSuite(sanitize(suite.name))
        for name, value in suite.properties.items():
            element.add_property(name, sanitize(value))
        element.add_testcases([_case(case) for case in suite.cases])
        results.append(element)
    results.update_statistics()
    root = ElementTree.fromstring(results.tostring())
    root.attrib.pop("skipped", None)  # JUnit's schema has it only for a suite
    ElementTree.indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{ElementTree.tostring(root, "unicode")}\n'


def _case(case: Case) -> Any:
    import junitparser

    element = junitparser.TestCase(sanitize(case.name), sanitize(case.group))
    details = "\n".join(sanitize(line) for line in case.details if line)
    if case.result != "passed":
        types = {"failure": junitparser.Failure, "error": junitparser.Error, "skipped": junitparser.Skipped}
        result = types[case.result](sanitize(case.message), case.type)
        result.text = details
        element.result = [result]
    elif details:
        element.system_out = details
    return element


def general(kind: str, exit_code: int, findings: Sequence[Finding], warnings: Sequence[str], text: str) -> Suites:
    """Return a case for each finding, and one for the whole result, whose details are the text report."""
    result: Result = "passed" if exit_code == 0 else "failure" if exit_code == 1 else "error"
    cases = [
        Case(
            f.check or kind,
            f.subject.full_name,
            "failure" if exit_code else "passed",
            f.message,
            f.evidence,
            f.severity,
        )
        for f in findings
    ]
    details = [*text.splitlines(), *(f"warning: {warning}" for warning in warnings)]
    cases.append(Case("quorate", kind, result, f"exit code {exit_code}", details))
    return Suites("quorate", [Suite(kind, cases)])
