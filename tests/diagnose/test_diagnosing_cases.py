"""Recorded clusters with what an expert would say about them.

`NAME.json` says what to ask (`target`), which causes may stand first (`accepted`, empty if nothing is wrong), and which
object is at fault (`object`); `alerts` fire at that time; `consequences` are causes that must be found as such.
With `unknown`, no cause may be claimed, and the answer must show these words of the deciding evidence.
Names with `lab-` or `real-` were recorded with real kubelets and databases on Kubernetes 1.34.3.
`NAME.tar.xz` is the dump. `python tools/pack_case.py` makes both.
"""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner
from tests.disruptive_prose import ungated_in

from quorate.cli.main import app
from quorate.diagnose.case import Case
from quorate.diagnose.detection import findings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.model.gate import gate

CASES = sorted((Path(__file__).parent / "cases").glob("*.json"))


@pytest.fixture
def _no_printed_fix_fails_the_gate(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    refused: list[tuple[str, str]] = []

    def checked(case: Case) -> tuple[list[Hypothesis], list[str]]:
        findings, unexamined = findings_of(case)
        decisions = ((finding.cause, gate(case.evidence, finding.advice.actions)) for finding in findings)
        refused.extend((cause, decision.reason) for cause, decision in decisions if not decision)
        refused.extend((finding.cause, words) for finding in findings for words in ungated_in(finding.advice))
        return findings, unexamined

    monkeypatch.setattr("quorate.diagnose.engine.findings_of", checked)
    yield
    assert not refused


@pytest.mark.parametrize("path", CASES, ids=lambda p: p.stem)
@pytest.mark.usefixtures("_no_printed_fix_fails_the_gate")
def test_case(path: Path, tmp_path: Path) -> None:
    case = json.loads(path.read_text())
    words = [*case["target"].split(), "--now", case["now"], "--dump", str(path.with_suffix(".tar.xz")), "-o", "json"]
    if alerts := case.get("alerts"):
        (tmp_path / "alerts.json").write_text(json.dumps(alerts))
        words += ["--alert", str(tmp_path / "alerts.json")]
    result = CliRunner().invoke(app, ["diagnose", *words])
    answer = json.loads(result.stdout)
    answers = [(d["object"], f) for d in answer["diagnoses"] for f in d["findings"] if f["severity"] == "error"]
    named = [(f"{o['kind']}/{o['name']}", f["check"], f["assessment"]["grade"], f["message"]) for o, f in answers]
    if shown := case.get("unknown"):
        assert result.exit_code and (not named or named[0][2] == "cause unknown"), named
        assert shown in " ".join(CliRunner().invoke(app, ["diagnose", *words, "-o", "text"]).stdout.split())
        return
    if not case["accepted"]:
        assert result.exit_code == 0, named
        return
    assert result.exit_code == 1, answer
    for consequence in case.get("consequences", ()):
        assert any(f["check"] == consequence and f["assessment"]["explainedBy"] for _, f in answers), named
    subject, first = answers[0]
    assert first["check"] in case["accepted"], named
    at = [subject, *([first["causedBy"]] if first["causedBy"] else [])]
    at_fault = {o.lower() for o in (*first["assessment"]["objects"], *(f"{o['kind']}/{o['name']}" for o in at))}
    # Some causes lie outside of the objects, such as the DNS of the nodes.
    expected = case["object"].partition(" ")[0].lower()
    assert "/" not in expected or expected in at_fault, (at_fault, named)


def test_versions_of_an_application_may_share_a_service() -> None:
    path = Path(__file__).parent / "cases" / "policy-namespace-label.json"
    words = ["--now", json.loads(path.read_text())["now"], "--dump", str(path.with_suffix(".tar.xz"))]
    result = CliRunner().invoke(app, ["diagnose", "svc/reviews", "-n", "library", *words])
    assert result.exit_code == 0, result.output
