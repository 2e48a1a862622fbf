"""In 80 columns the terminal breaks no word, and with -o json an error is an envelope."""

import json
from pathlib import Path

import pytest
import yaml
from scenarios.record import FOLDER

from quorate.cli.main import main
from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.report.document import View, diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest
from quorate.report import output

ROOT = Path(__file__).parents[2]
DUMP = "--dump examples/broken-rollback.tar.xz"


def too_long(text: str) -> list[str]:
    """A single word that is longer than a line cannot be helped."""
    return [line for line in text.splitlines() if len(line) > 80 and " " in line.removesuffix(" \\")]


@pytest.mark.parametrize(
    "command",
    [
        "audit examples/kafka.yaml -v",
        "audit --list",
        "audit --explain budget-missing",
        f"audit {DUMP} --checklist incident",
        "rehearse examples/postgresql.yaml --drill node-drain",
        "rehearse --list",
        f"rehearse {DUMP} pod/db-0 -n prod --what-if delete -v",
        f"diagnose {DUMP} -v",
        "diagnose --list -v",
        f"status {DUMP} -v",
        f"claims {DUMP} --all",
        f"resize {DUMP} sts/db -n prod --storage 20Gi",
        "rollout examples/etcd.yaml sts/etcd --image etcd=etcd:v3.6.5",
        f"diagnose {DUMP} --playbook {'no-such-' * 5}playbook",
        f"diagnose --{'no-such-' * 8}option",
    ],
)
def test_a_command(command: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv("COLUMNS", "80")
    with pytest.raises(SystemExit):
        main(command.split())
    out, err = capsys.readouterr()
    assert bool(out) != ("no-such" in command), err
    assert not too_long(out + err)


def test_recorded_diagnoses() -> None:
    for path in sorted(FOLDER.glob("*.tar.xz"))[::4]:
        result = diagnose_dump([path], DiagnosisRequest(everywhere=True))
        assert not too_long(diagnosis_formats(result, View(verbose=True)).render("text", 80)), path.name


def test_warnings_prompts_and_log_lines(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("builtins.input", lambda: "y")
    sentence = "a word " * 30
    for columns, lines in (("80", 3), ("", 1)):
        monkeypatch.setenv("COLUMNS", columns)
        for say in (output.warn, output.echo, output.confirm, output.LossyOutput()):
            say(sentence)
            text = "".join(capsys.readouterr())
            assert len(text.splitlines()) == lines and sentence.strip() in " ".join(text.split())


@pytest.mark.parametrize("words", [["-o", "json"], ["-ojson"], ["--output=yaml"], ["--wrong", "-o=json"]])
def test_an_error_is_an_envelope(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["diagnose", "--dump", "/nowhere", *words])
    out, err = capsys.readouterr()
    error = yaml.safe_load(out) if "yaml" in words[0] else json.loads(out)
    assert (ended.value.code, error["exitCode"], error["kind"]) == (2, 2, "Error") and error["message"] in err
