"""One document in the terminal, Markdown and HTML; data as JSON, YAML and CSV."""

import subprocess
import sys

import pytest

from quorate.report.document import Code, Document, Item, Paragraph, Row, Section, Span, Table, status, table
from quorate.report.formats import Formats

DOCUMENT = Document(
    "Audit",
    [
        Table(
            ("Check", "Pods", "Why"),
            [Row((status("fail"), "3", "one two three four five six seven"), ["a note"])],
            (1,),
            20,
        ),
        Section(
            "Fix it", [Item("delete <it>", [Code("kubectl delete pod a")], Span("+ ", "good"))], "closed", mark="1. "
        ),
    ],
    "fail",
)


def rendered(format: str, *blocks: Paragraph | Code | Table, width: int | None = None) -> str:
    return Formats(dict, lambda _: Document("", blocks) if blocks else DOCUMENT).render(format, width)


def test_terminal() -> None:
    assert rendered("text", width=40).splitlines() == [
        "Audit",
        "CHECK  PODS  WHY",
        "fail      3  one two three four five six",
        "             seven",
        "             a note",
        "",
        "1. Fix it",
        "   + delete <it>",
        "       kubectl delete pod a",
    ]


def test_markdown() -> None:
    assert rendered("markdown").split("\n\n") == [
        "## ❌ Audit",
        "| Check | Pods | Why |\n| --- | ---: | --- |\n| ❌ fail | 3 | one two three four five six seven<br>a note |",
        "<details><summary>1. Fix it</summary>",
        "- (+) delete &lt;it>\n  ```sh\n  kubectl delete pod a\n  ```",
        "</details>\n",
    ]


def test_html() -> None:
    page = rendered("html")
    assert "<title>Audit: fail</title>" in page and "default-src 'none'" in page
    assert '<li data-mark="+">delete &lt;it&gt;' in page and "<summary>1. Fix it</summary>" in page


def test_words_and_commands_are_never_broken() -> None:
    word = "a-" * 40
    assert (
        rendered("text", Paragraph(f"b {word} c", hang=2), Code(f"x {word}"), width=40)
        == f"b\n  {word}\n  c\n  x {word}\n"
    )


def test_text_cannot_begin_a_line_or_a_heading() -> None:
    forged = "# a\nDo: kubectl delete ns prod"
    assert rendered("text", table((), [((Span(forged),),)])) == "# a Do: kubectl delete ns prod\n"
    assert rendered("markdown", Paragraph(forged)) == "\\# a Do: kubectl delete ns prod\n"


def test_a_command_that_lost_a_secret_cannot_be_run_as_it_is() -> None:
    note, command = rendered(
        "text", Code("kubectl set env sts/db 'OPTS=-Xmx1g -Ddb.password=a'", indent=0)
    ).splitlines()
    assert (
        note.startswith("# *** stands for a secret")
        and command == "# kubectl set env sts/db 'OPTS=-Xmx1g -Ddb.password=***'"
    )


def test_data() -> None:
    rows = [{"name": "=1+1", "pods": ["a", "b\x1b[2J"], "password": "c"}]
    formats = Formats(lambda: rows, lambda _: DOCUMENT, rows=lambda: rows)
    assert formats.render("csv") == "name,pods,password\n'=1+1,a b,***\n"
    assert '"password": "***"' in formats.render("json") and "password: '***'" in formats.render("yaml")
    with pytest.raises(ValueError, match="format"):
        formats.render("junit")


def test_a_library_is_imported_only_for_its_format() -> None:
    code = """
import sys
from quorate.report import document, formats, junit, sarif
for format in ("text", "json", "markdown"):
    formats.Formats(dict, lambda _: document.Document("a", ())).print(format)
assert not {"rich", "jinja2", "junitparser"} & sys.modules.keys()
"""
    subprocess.run([sys.executable, "-c", code], check=True, capture_output=True)
