"""Troubles that people tell in their own words, each by the example in its file, and texts that tell none."""

import re
from pathlib import Path

import pytest

from quorate.sources.kubectl_text.told_troubles import ToldTrouble, told_trouble, troubles

PASTED = Path(__file__).parents[2] / "diagnose" / "pasted"


@pytest.mark.parametrize("trouble", troubles(), ids=lambda t: t.name)
def test_an_example_tells_its_trouble(trouble: ToldTrouble) -> None:
    found = told_trouble(trouble.example)
    assert found is not None and found[0] is trouble
    assert trouble.title and trouble.text and trouble.advice and trouble.command


def test_healthy_texts_tell_none() -> None:
    healthy = [p for p in PASTED.glob("*.md") if re.match(r"<!-- (\S*) ?-n (\S+): ?-->", p.read_text())]
    assert len(healthy) > 5
    assert [p.name for p in healthy if told_trouble(p.read_text()) is not None] == []
