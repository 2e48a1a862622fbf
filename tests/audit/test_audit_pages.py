"""The pages about the audit say what its code does."""

import re
import runpy
from pathlib import Path

from quorate.checks.registry import load
from quorate.checks.resources import DUMP_COMMAND

ROOT = Path(__file__).parents[2]
PAGE = ROOT / "docs" / "audit.md"
LEFT_TO_DIAGNOSE = {"a3", "a7", "a11"}


def test_the_page_of_the_checks_is_up_to_date() -> None:
    page = runpy.run_path(str(ROOT / "tools" / "make_checks.py"))["page"]()
    assert (ROOT / "docs" / "checks.md").read_text() == page, "run python tools/make_checks.py"


def test_the_pages_count_the_checks() -> None:
    for page in (ROOT / "README.md", PAGE):
        assert set(re.findall(r"\[(\d+) checks\]", page.read_text())) == {str(len(load()))}


def test_each_mistake_and_item_of_the_guides_has_a_check() -> None:
    items = {f"{letter}{n}" for letter, count in (("a", 25), ("b", 6), ("p", 5), ("r", 5)) for n in range(1, count + 1)}
    assert {source for check in load() for source in check.sources} == items - LEFT_TO_DIAGNOSE


def test_the_page_has_the_command_for_a_dump() -> None:
    assert DUMP_COMMAND in PAGE.read_text()
