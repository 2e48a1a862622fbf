"""Troubles that people tell in their own words, each by the example in its file, and texts that tell none."""

import re
from pathlib import Path

import pytest

from quorate.sources.kubectl_text.problem_reports import ReportedProblem, problems, reported_problem

PASTED = Path(__file__).parents[2] / "diagnose" / "pasted"


@pytest.mark.parametrize("trouble", problems(), ids=lambda t: t.name)
def test_an_example_tells_its_trouble(trouble: ReportedProblem) -> None:
    found = reported_problem(trouble.example)
    assert found is not None and found[0] is trouble
    assert trouble.title and trouble.text and trouble.advice and trouble.command


def test_healthy_texts_tell_none() -> None:
    healthy = [p for p in PASTED.glob("*.md") if re.match(r"<!-- (\S*) ?-n (\S+): ?-->", p.read_text())]
    assert len(healthy) > 5
    assert [p.name for p in healthy if reported_problem(p.read_text()) is not None] == []
