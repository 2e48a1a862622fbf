"""Markdown and HTML are complete and well formed, and text from objects is escaped."""

import re
from dataclasses import replace
from html.parser import HTMLParser

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE
from scenarios.record import recorded
from scenarios.scenario import Scenario
from scenarios.targets import parse_target

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.report.document import View, incident_report
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.target import resolve
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines
from quorate.report import html, markdown
from quorate.report.document import Document
from quorate.sources.dump.reader import Dump

SOME = SCENARIOS[::5]
EVIL = "<script>alert(1)</script> | *x* `y` [z](http://evil) &amp;"


def answer(case: Scenario) -> Diagnosis:
    path, target = recorded(case)
    evidence = Dump([path]).evidence()
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    return diagnose(evidence, resolve(evidence, parsed)[0])


class Page(HTMLParser):
    """Parse a page and check that every element is closed."""

    VOID = ("meta", "br", "hr")

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open: list[str] = []
        self.source, self.seen = text, list[str]()
        self.text = ""
        self.feed(text)
        assert not self.open

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.seen.append(tag)
        assert not {name for name, _ in attrs} & {"src", "href", "onclick"}, "the page needs nothing from elsewhere"
        if tag not in self.VOID:
            self.open.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        self.text += data


def page_of(found: Diagnosis, source: str) -> Document:
    evidence = Evidence(collect([]), found.at, source=source, remarks=(source,))
    return incident_report(DiagnosisResult(evidence, (found,)), View())


def test_a_page_opens_with_what_to_do() -> None:
    found = answer(SCENARIOS[0])
    first, _, details = markdown.render(page_of(found, "a dump")).partition("### Details")
    assert "### What to do" in first and "Timeline" in details and "Timeline" not in first
    assert all(command in first for command in shell_lines(found.findings[0].advice.steps))


@pytest.mark.parametrize("case", SOME, ids=lambda c: c.id)
def test_html(case: Scenario) -> None:
    found = answer(case)
    page = Page(html.render(page_of(found, "a dump")))
    assert found.headline in page.text and "a dump" in page.text
    for finding in found.findings:
        assert finding.sentence in page.text and all(c in page.text for c in shell_lines(finding.advice.steps))
    assert found.playbook is None or all(step.instruction in page.text for step in found.playbook.steps)


@pytest.mark.parametrize("case", SOME, ids=lambda c: c.id)
def test_markdown(case: Scenario) -> None:
    found = answer(case)
    text = markdown.render(page_of(found, "a dump"))
    assert re.match(r"## \S+ Diagnosis of a dump\n", text) and text.endswith("\n") and "\n\n\n" not in text
    assert text.count("```") % 2 == 0
    for block in re.findall(r"(?:^\|.*\n)+", text, re.M):
        columns = {len(re.findall(r"(?<!\\)\|", row)) for row in block.splitlines()}
        assert len(columns) == 1, block
    for finding in found.findings:
        assert f"`{finding.cause}`" in text and all(c in text for c in shell_lines(finding.advice.steps))


def test_text_of_objects_is_escaped() -> None:
    found = answer(SCENARIOS[0])
    first = replace(found.findings[0], sentence=EVIL, title=EVIL)
    evil = replace(found, headline=EVIL, findings=(first,))
    page = Page(html.render(page_of(evil, EVIL)))
    assert page.seen.count("script") == 1 and "<script>alert" not in page.source and page.text.count(EVIL) >= 4
    text = markdown.render(page_of(evil, EVIL))
    assert "<script" not in text and "](http" not in text.replace("\\](http", "")
