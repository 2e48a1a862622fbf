"""What is printed has no secrets and no control characters."""

import io

import pytest

from quorate.report import output
from quorate.report.document import Paragraph, Span
from quorate.report.formats import error_formats

UNSAFE, SAFE = "a\x1b]0;title\x07 [red]password=b", "a [red]password=***"


@pytest.mark.parametrize("colours", [False, True])
def test_each_way_to_print(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, colours: bool) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1") if colours else monkeypatch.delenv("FORCE_COLOR", raising=False)
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    output.echo(UNSAFE, style="bad")
    output.show(Paragraph(UNSAFE))
    output.print_diff(UNSAFE)
    error_formats(UNSAFE).print("json")
    output.LossyOutput()(UNSAFE)
    assert output.confirm(UNSAFE)
    output.warn(UNSAFE)
    out, err = capsys.readouterr()
    assert (out.count(SAFE), err.count(SAFE)) == (6, 1) and "title" not in out + err


def test_exact_text_keeps_only_its_secrets(capsys: pytest.CaptureFixture[str]) -> None:
    output.echo(UNSAFE, redact=False)
    assert capsys.readouterr().out == "a [red]password=b\n"


def test_a_diff_keeps_its_line_ends(capsys: pytest.CaptureFixture[str]) -> None:
    output.print_diff(" - name: DB_PASSWORD\r\n   value: a\r\n+b\rc\r\n")
    assert capsys.readouterr().out == " - name: DB_PASSWORD\r\n   value: ***\r\n+b\ufffdc\r\n"


def test_a_masked_diff_says_that_it_is_no_patch(capsys: pytest.CaptureFixture[str]) -> None:
    output.print_diff(" password: a1\n+replicas: 3\n")
    assert "may not apply" in capsys.readouterr().err


@pytest.mark.parametrize(("verbose", "count", "last"), [(False, 3, "and 12 more: add -v"), (True, 14, "other")])
def test_warnings_that_end_alike(capsys: pytest.CaptureFixture[str], verbose: bool, count: int, last: str) -> None:
    output.warn_of_some([*(f"Secret {name}: it is assumed to exist" for name in range(13)), "other"], verbose)
    lines = capsys.readouterr().err.splitlines()
    assert (len(lines), lines[-1]) == (count, f"warning: {last}")


def test_a_screen_says_how_many_lines_do_not_fit() -> None:
    lines = [[Span(str(number))] for number in range(5)]
    assert output.fitted(lines, 5) == lines
    assert [line[0].text for line in output.fitted(lines, 3)] == ["0", "1", "... 3 more lines. Ctrl-C prints all."]
