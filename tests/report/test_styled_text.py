"""The plain console prints what rich's prints to a file."""

import io
from contextlib import redirect_stdout

import pytest
from hypothesis import given
from hypothesis import strategies as st
from rich.console import Console

from quorate.diagnose.report.terminal_text import Page
from quorate.report.styled_text import FORCING, AnyConsole, PlainConsole, StyledText, stdout_console

PIECES = (
    "a",
    "word ",
    " ",
    "\t",
    "\n",
    "\r",
    "\x07",
    "\x1b[1m",
    ":",
    ":cd:",
    "[bold]",
    "\\",
    "漢",
    "\xa0",
    "é",
    "x" * 50,
)
TEXTS = st.lists(st.sampled_from(PIECES), max_size=5).map("".join)


@given(TEXTS, TEXTS)
def test_any_line_is_the_same(first: str, second: str) -> None:
    def printed(console: AnyConsole) -> str:
        with redirect_stdout(io.StringIO()) as output:
            styled = StyledText(first, "bold").append(second, "red")
            console.print(styled, soft_wrap=True)
            console.print(first, soft_wrap=True, markup=False)
            console.print(first)
            page = Page(console)
            page.line(styled, indent=2, mark="+ ")
            page.line(first, indent=2)
            page.blank()
            page.command(second, 4)
        return output.getvalue()

    assert printed(PlainConsole(40)) == printed(Console(width=40, highlight=False))


@pytest.mark.parametrize("name", FORCING)
def test_rich_decides_about_forced_colours(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(name, "1")
    assert isinstance(stdout_console(), Console)
