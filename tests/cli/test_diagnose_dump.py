"""quorate diagnose --dump: exit codes, and errors in one clear line."""

import json
import tarfile
from collections.abc import Callable
from pathlib import Path

import pytest
from scenarios.record import FOLDER

from quorate.cli.main import main

DUMP = FOLDER / "crash-application.application.tar.xz"
Run = Callable[..., tuple[int, str, str]]


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(["diagnose", *words])
        out, err = capsys.readouterr()
        return int(ended.value.code or 0), out, err

    return run


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    with tarfile.open(DUMP) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)  # new in Python 3.11.4
        archive.extractall(tmp_path)
    return tmp_path


def test_exit_codes(run: Run) -> None:
    assert run("sts/db", "--dump", str(DUMP))[0] == 1
    assert run("-A", "--dump", str(DUMP))[0] == 1
    healthy = FOLDER / "rollout-in-progress.under_way.tar.xz"
    assert run("-A", "--dump", str(healthy))[0] == 0


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("sts/dbx",), "no statefulset dbx (did you mean db?)"),
        (("sts/db", "-n", "prd"), "no statefulset db in namespace prd; there is statefulset/db -n prod"),
        (("pod/db-9", "-n", "prod"), "no pod db-9 in namespace prod (did you mean db-0, db-1"),
        (("deploy/db",), "no deployment db; there is statefulset/db"),
        (("dbx",), "nothing that can be diagnosed is named dbx (did you mean db"),
        (("db", "-n", "prd"), "nothing is named db in namespace prd; there is statefulset/db -n prod"),
        (("kafka/db",), "no such kind: kafka (neither built in nor among what was read)"),
        (("sts",), "specify the StatefulSet's name, e.g. sts/db"),
        (("sts/db", "--playbook", "KubePodCrashLoping"), "no such playbook: KubePodCrashLoping (KubePodCrashLooping"),
        (("sts/db", "--playbooks", "/nowhere"), "/nowhere: no such folder"),
        (("sts/db", "--now", "yesterday"), "--now: not a time: 'yesterday' (write it like 2026-01-01T12:00:00Z)"),
        (("sts/db", "-o", "xml"), "no such output format: xml (text, json, yaml, markdown, html, sarif, junit)"),
        (("sts/db", "--watch"), "--watch needs a live cluster"),
        (("sts/db", "--fix"), "--fix needs a live cluster"),
        (("sts/db", "--yes"), "--yes requires --fix"),
    ],
)
def test_errors_are_one_line(run: Run, words: tuple[str, ...], message: str) -> None:
    code, out, err = run(*words, "--dump", str(DUMP))
    assert (code, out) == (2, "") and err.count("\n") == 1 and err.startswith("quorate: ")
    assert message in err


def test_a_truncated_file(run: Run, folder: Path) -> None:
    biggest = max(folder.rglob("*.json"), key=lambda f: f.stat().st_size)
    biggest.write_bytes(biggest.read_bytes()[:-2000])
    code, out, err = run("-A", "--dump", str(biggest))
    assert (code, out) == (2, "") and err.count("\n") == 1
    assert f"{biggest}: unexpected end of JSON at line " in err and err.endswith(": the file is cut off\n")


def test_a_partly_damaged_dump(run: Run, folder: Path) -> None:
    """The report names the damaged files and uses the others."""
    events = folder / "events.json"
    events.write_text(events.read_text()[:-20])
    code, out, _ = run("sts/db", "--dump", str(folder))
    assert code == 1 and "crash-application" in out
    assert f"{events}: unexpected end of JSON" in out
    report = json.loads(run("sts/db", "--dump", str(folder), "-o", "json")[1])
    assert any("events.json" in r for r in report["diagnoses"][0]["remarks"])
    assert "events: not in the data" in report["diagnoses"][0]["notRead"]


@pytest.mark.parametrize(
    ("path", "message"),
    [("/nowhere", "/nowhere: no such file or folder"), (".", "no file in it holds Kubernetes objects")],
)
def test_files_that_are_not_dumps(run: Run, path: str, message: str, tmp_path: Path) -> None:
    code, out, err = run("-A", "--dump", str(tmp_path) if path == "." else path)
    assert (code, out) == (2, "") and err.count("\n") == 1 and message in err


MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, namespace: NAME, labels: {app: NAME}}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: main, image: "web:1"}]}
---
"""


def test_manifests_are_diagnosed_in_a_simulated_cluster(run: Run, tmp_path: Path) -> None:
    quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: api}, spec: {hard: {pods: '0'}}}"
    file = tmp_path / "app.yaml"
    file.write_text(MANIFEST.replace("NAME", "web") + MANIFEST.replace("NAME", "api") + quota)
    code, out, _ = run(str(file), "--report", str(tmp_path / "report.json"))
    assert code == 1 and out.startswith("simulated: ") and "deployment/api in api: problem (simulated)" in out
    report = json.loads((tmp_path / "report.json").read_text())
    assert report["simulated"] and report["diagnoses"][0]["findings"][0]["check"] == "quota-exceeded"
    code, out, _ = run(str(file), "-l", "app=web")
    assert code == 0 and "deployment/api" not in out


def test_a_selector_that_matches_nothing_is_an_error(run: Run) -> None:
    assert run("--dump", str(DUMP), "-l", "app=db")[0] == 1
    code, _, err = run("--dump", str(DUMP), "-l", "app=other")
    assert code == 2 and "no object matches the selector" in err
