"""The GitHub Action: its script runs as GitHub runs it, in a folder with a user's manifests."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from tests.forks import forked_quorate

ROOT = Path(__file__).parents[2]
ACTION = yaml.safe_load((ROOT / "action.yml").read_text())
INSTALL, RUN = ACTION["runs"]["steps"][1:]


def test_every_input_reaches_a_step_as_a_variable() -> None:
    """Not as text in a script, where it could run commands."""
    for name in ACTION["inputs"]:
        used = [step for step in (INSTALL, RUN) if f"${{{{ inputs.{name} }}}}" in step["env"].values()]
        assert used, name
    assert not any("${{" in step["run"] for step in (INSTALL, RUN))


@pytest.mark.parametrize(
    ("inputs", "code"),
    [({"drills": "node-drain"}, 1), ({"drills": "node-drain", "fail-on": "never"}, 0), ({"drills": "no-such"}, 2)],
)
def test_the_report_is_in_the_summary(tmp_path: Path, inputs: dict[str, str], code: int) -> None:
    folder = tmp_path / "my manifests"
    folder.mkdir()
    objects = [
        o for o in yaml.safe_load_all((ROOT / "examples/etcd.yaml").read_text()) if o["kind"] != "PodDisruptionBudget"
    ]
    (folder / "etcd.yaml").write_text(yaml.safe_dump_all(objects))
    done = run({"paths": f"{folder}\n", **inputs}, tmp_path)
    assert done.returncode == code, done.stderr
    summary = tmp_path / "summary.md"
    if code == 2:
        assert "no such drill: no-such" in done.stdout and not summary.exists()
    else:
        assert (
            summary.read_text().startswith("## ❌ Rehearsal of etcd\n")
            and "| node-drain | ❌ fail |" in summary.read_text()
        )


def test_an_audit_that_fails_has_its_summary_and_its_file_for_code_scanning(tmp_path: Path) -> None:
    sarif, manifests = tmp_path / "my audit.sarif", tmp_path / "my etcd.yaml"
    objects = list(yaml.safe_load_all((ROOT / "examples/audit/budget-missing/found.yaml").read_text()))
    for obj in objects:
        obj["metadata"]["annotations"] = {"audit.quorate.dev/ignore.spread-missing": "there is only one node"}
    manifests.write_text(yaml.safe_dump_all(objects))
    done = run({"command": "audit", "paths": f"{manifests}\n", "sarif-file": str(sarif)}, tmp_path)
    assert done.returncode == 1 and "budget-missing" in done.stdout and "1 ignored" in done.stdout, done.stderr
    assert "**Problem (budget-missing):**" in (tmp_path / "summary.md").read_text()
    assert (tmp_path / "output").read_text() == f"sarif-file={sarif}\n"
    alerts = [result["ruleId"] for result in json.loads(sarif.read_text())["runs"][0]["results"]]
    assert "budget-missing" in alerts and "spread-missing" not in alerts


@pytest.mark.parametrize(("options", "code"), [("", 2), ("--fail-on=never\n", 0)])
@pytest.mark.parametrize("command", ["rehearse", "audit"])
def test_what_was_not_judged_fails_the_step(tmp_path: Path, command: str, options: str, code: int) -> None:
    (tmp_path / "m.yaml").write_text("{apiVersion: x.io/v1, kind: MongoDB, metadata: {name: m}, spec: {replicas: 3}}")
    done = run({"command": command, "paths": str(tmp_path / "m.yaml"), "sarif-file": "", "options": options}, tmp_path)
    assert done.returncode == code and "mongodb/m" in (tmp_path / "summary.md").read_text()


@pytest.mark.parametrize("inputs", [{"paths": "\n"}, {"command": "resize", "paths": "k8s"}])
def test_wrong_inputs_run_nothing(tmp_path: Path, inputs: dict[str, str]) -> None:
    done = run(inputs, tmp_path)
    assert done.returncode == 2 and not done.stdout


def test_the_files_of_a_pull_request_are_neither_imported_nor_workflow_commands(tmp_path: Path) -> None:
    for module in ("json", "venv"):
        (tmp_path / f"{module}.py").write_text("open('imported', 'w')")
    done = run({"paths": str(ROOT / "examples/etcd.yaml"), "drills": "pod-delete", "fail-on": "never"}, tmp_path)
    first, *_, last = done.stdout.splitlines()
    assert done.returncode == 0 and last == f"::{first.removeprefix('::stop-commands::')}::"
    create = next(line for line in INSTALL["run"].splitlines() if " venv " in line).split()
    subprocess.run([sys.executable, *create[1:-1], "--help"], cwd=tmp_path, capture_output=True)
    assert not (tmp_path / "imported").exists()


def run(inputs: dict[str, str], temporary: Path) -> subprocess.CompletedProcess[str]:
    program = temporary / "quorate/bin/quorate"
    program.parent.mkdir(parents=True)
    program.write_text(f'#!/bin/sh\nexec {shlex.join(forked_quorate())} "$@"\n')
    program.chmod(0o755)
    program.with_name("python").symlink_to(sys.executable)
    values = {
        f"${{{{ inputs.{name} }}}}": inputs.get(name, i.get("default", "")) for name, i in ACTION["inputs"].items()
    }
    variables = {name: values[text] for name, text in RUN["env"].items()}
    environment = {
        **os.environ,
        **variables,
        "RUNNER_TEMP": str(temporary),
        "GITHUB_STEP_SUMMARY": str(temporary / "summary.md"),
        "GITHUB_OUTPUT": str(temporary / "output"),
    }
    script = temporary / "script.sh"
    script.write_text(RUN["run"])
    # The shell that GitHub starts for `shell: bash`.
    command = ["bash", "--noprofile", "--norc", "-eo", "pipefail", str(script)]
    return subprocess.run(
        command, cwd=temporary, env=environment, capture_output=True, text=True, timeout=120, check=False
    )
