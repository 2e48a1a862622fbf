"""JUnit XML as CI servers read it."""

from dataclasses import replace
from xml.etree import ElementTree

from tests.rehearse.formats import rehearsal_formats

from quorate.rehearse.engine import Report


def junit(report: Report, failing: tuple[str, ...]) -> str:
    return rehearsal_formats(report, failing=failing).render("junit")


def test_a_suite_for_each_application_and_a_case_for_each_drill(recorded: Report) -> None:
    suites = ElementTree.fromstring(junit(recorded, ("fail",)))
    (suite,) = suites
    assert {k: suite.get(k) for k in ("name", "tests", "failures", "errors", "skipped")} == {
        "name": "etcd",
        "tests": "2",
        "failures": "1",
        "errors": "0",
        "skipped": "0",
    }
    failed, passed = suite.findall("testcase")
    (failure,) = failed
    assert (failed.get("name"), failure.tag, failure.get("message")) == (
        "node-drain",
        "failure",
        recorded.outcomes[0].why,
    )
    assert "Fix: Add a PodDisruptionBudget for etcd" in (failure.text or "")
    assert [child.tag for child in passed] == ["system-out"]


def test_degraded_fails_if_the_command_fails_for_it(recorded: Report) -> None:
    degraded = replace(recorded, outcomes=tuple(replace(o, verdict="degraded") for o in recorded.outcomes))
    for failing, failures in ((("fail",), "0"), (("fail", "degraded"), "2"), ((), "0")):
        assert ElementTree.fromstring(junit(degraded, failing)).get("failures") == failures
    assert ElementTree.fromstring(junit(recorded, ())).get("failures") == "1"


def test_text_that_xml_does_not_allow(recorded: Report) -> None:
    outcome = replace(recorded.outcomes[0], why='a\x00b \x1b[1m<&>"]]> \ud800 é')
    suites = ElementTree.fromstring(junit(replace(recorded, outcomes=(outcome,)), ("fail",)).encode())
    failure = suites.find(".//failure")
    assert failure is not None and failure.get("message") == 'a\ufffdb <&>"]]> \ufffd é'


def test_skipped_drills(recorded: Report) -> None:
    outcome = replace(recorded.outcomes[0], verdict="skipped", why="only one member")
    skipped = ElementTree.fromstring(junit(replace(recorded, outcomes=(outcome,)), ("fail",))).find(".//skipped")
    assert skipped is not None and skipped.get("message") == "only one member"
