"""JUnit XML, which CI servers show as test results."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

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
