"""The pages about the audit say what its code does."""

import re
import runpy
from pathlib import Path

from quorate.checks.registry import load
from quorate.checks.resources import DUMP_COMMAND

ROOT = Path(__file__).parents[2]
PAGE = ROOT / "docs" / "audit.md"


def test_the_page_of_the_checks_is_up_to_date() -> None:
    page = runpy.run_path(str(ROOT / "tools" / "make_checks.py"))["page"]()
    assert (ROOT / "docs" / "checks.md").read_text() == page, "run python tools/make_checks.py"


def test_the_pages_count_the_checks() -> None:
    for page in (ROOT / "README.md", PAGE):
        assert set(re.findall(r"\[(\d+) checks\]", page.read_text())) == {str(len(load()))}


def test_the_page_has_the_command_for_a_dump() -> None:
    assert DUMP_COMMAND in PAGE.read_text()
