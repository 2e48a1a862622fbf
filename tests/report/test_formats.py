"""One document in the terminal, Markdown and HTML; data as JSON and YAML; general SARIF and JUnit."""

import json
import subprocess
import sys
from dataclasses import replace
from xml.etree import ElementTree

import pytest
import yaml

from quorate import __version__
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.report.document import Code, Document, Item, Paragraph, Row, Section, Span, Table, status, table
from quorate.report.formats import Formats, file_formats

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
    return Formats(kind="Test", data=dict, document=lambda _: Document("", blocks) if blocks else DOCUMENT).render(
        format, width
    )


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


def test_words_are_never_broken() -> None:
    word = "a-" * 40
    assert (
        rendered("text", Paragraph(f"b {word} c", hang=2), Code(f"x {word}"), width=40)
        == f"b\n{word}\n  c\n  x \\\n{word}\n"
    )


def test_cells_that_do_not_fit_move_below_their_row() -> None:
    wide = table(("Pod", "Node", "Zone", "Reason"), [("db-0", "node-" * 5, "zone-" * 4, "it is not ready")])
    assert rendered("text", wide, width=40).splitlines() == [
        "POD   NODE",
        f"db-0  {'node-' * 5}",
        f"      Zone: {'zone-' * 4}",
        "      it is not ready",
    ]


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


FINDING = Finding(check="stuck", subject=ObjectRef("StatefulSet", "prod", "db"), message="It is stuck", fix=Fix("Wait"))


def result(exit_code: int, *findings: Finding) -> Formats:
    return replace(
        file_formats({}, ["late"]), exit_code=exit_code, findings=findings, text=None, document=lambda _: DOCUMENT
    )


def test_generated_files_are_exact_in_text_and_in_the_envelope(capsys: pytest.CaptureFixture[str]) -> None:
    files = {"a.yaml": f"password: {'long ' * 50}\n", "b.yaml": "b: 1\n"}
    formats = file_formats(files, ["late"])
    assert formats.print("text") == 0
    assert capsys.readouterr() == (f"{files['a.yaml']}---\nb: 1\n", "warning: late\n")
    assert (
        json.loads(formats.render("json"))
        == yaml.safe_load(formats.render("yaml"))
        == {
            "apiVersion": "quorate.dev/v1",
            "kind": "GeneratedFiles",
            "quorateVersion": __version__,
            "exitCode": 0,
            "warnings": ["late"],
            "files": [{"name": name, "content": content} for name, content in files.items()],
        }
    )


@pytest.mark.parametrize("data", [{}, {"files": [], "more": 1}, {"files": [{"name": 1, "content": ""}]}])
def test_output_that_does_not_match_its_schema_fails_a_test(data: dict[str, object]) -> None:
    with pytest.raises(pytest.fail.Exception, match="does not match"):
        replace(result(0), data=lambda: data).render("json")


@pytest.mark.parametrize(("exit_code", "failures", "errors"), [(0, "0", "0"), (1, "1", "0"), (2, "0", "1")])
def test_general_sarif_and_junit_follow_the_exit_code(exit_code: int, failures: str, errors: str) -> None:
    suites = ElementTree.fromstring(result(exit_code).render("junit"))
    assert (suites.get("failures"), suites.get("errors")) == (failures, errors)
    assert "kubectl delete pod a" in "".join(suites.itertext())
    (run,) = json.loads(result(exit_code).render("sarif"))["runs"]
    assert (len(run["results"]), run["invocations"][0]["executionSuccessful"]) == (bool(exit_code), exit_code < 2)


def test_general_sarif_and_junit_have_each_finding() -> None:
    case = ElementTree.fromstring(result(1, FINDING).render("junit")).find(".//testcase[failure]")
    assert case is not None and (case.get("classname"), case.get("name")) == ("stuck", "statefulset/db in prod")
    (found,) = json.loads(result(1, FINDING).render("sarif"))["runs"][0]["results"]
    assert (found["ruleId"], found["message"]["text"]) == ("stuck", "It is stuck\nFix: Wait")


def test_a_library_is_imported_only_for_its_format() -> None:
    code = """
import sys
from quorate.report import document, formats, junit, sarif
for format in ("text", "json", "markdown"):
    formats.Formats(kind="Test", data=dict, document=lambda _: document.Document("a", ())).print(format)
assert not {"rich", "jinja2", "junitparser"} & sys.modules.keys()
"""
    subprocess.run([sys.executable, "-c", code], check=True, capture_output=True)
