"""The report as JUnit XML, which CI servers show as test results: a suite for each application, a case for each drill."""

from collections.abc import Collection
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from quorate.drills.verdict import Outcome
from quorate.kube.lazy_regex import lazy_regex
from quorate.rehearse.engine import Report
from quorate.rehearse.report.advice import fixes_of

FORBIDDEN = lazy_regex("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
"""Characters that XML 1.0 does not allow, not even escaped."""


def junit(report: Report, failing: Collection[str]) -> str:
    """Return the XML. Drills with a verdict of `failing` are failures, and so are those that fail."""
    failing = {"fail", *failing}
    suites = Element("testsuites", {"name": "quorate rehearse", **_counts(report.outcomes, failing)})
    for workload in report.workloads:
        own = [o for o in report.outcomes if o.workload == workload.title]
        counts = {**_counts(own, failing), "skipped": str(sum(o.verdict == "skipped" for o in own))}
        suite = SubElement(suites, "testsuite", {"name": xml_text(workload.title), **counts})
        properties = SubElement(suite, "properties")
        SubElement(properties, "property", name="judged as", value=xml_text(workload.judged_as))
        SubElement(properties, "property", name="seed", value=str(report.seed))
        for outcome in own:
            _add_case(suite, outcome, report, failing)
    indent(suites)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(suites, "unicode")}\n'


def _counts(outcomes: Collection[Outcome], failing: Collection[str]) -> dict[str, str]:
    return {"tests": str(len(outcomes)), "failures": str(sum(o.verdict in failing for o in outcomes)), "errors": "0"}


def _add_case(suite: Element, outcome: Outcome, report: Report, failing: Collection[str]) -> None:
    case = SubElement(suite, "testcase", classname=xml_text(outcome.workload), name=xml_text(outcome.drill))
    if outcome.verdict == "skipped":
        SubElement(case, "skipped", message=xml_text(outcome.why))
        return
    fixes = [f"Fix: {evaluated.fix.title}" for evaluated in fixes_of(outcome, report)]
    details = xml_text("\n".join((f"{outcome.verdict}: {outcome.why}", *outcome.facts, *fixes)))
    if outcome.verdict in failing:
        SubElement(case, "failure", type=outcome.verdict, message=xml_text(outcome.why)).text = details
    else:
        SubElement(case, "system-out").text = details


def xml_text(text: str) -> str:
    return FORBIDDEN.sub("\ufffd", text)
