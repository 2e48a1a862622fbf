"""The program: each command has a complete --help, and imports only what it uses."""

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path
from typing import Any

import click
import pytest
from click.testing import CliRunner

from quorate.cli.main import app, main

# Each command has a complete --help.

ROOT = Path(__file__).parents[2]

RUNNER = CliRunner()


def every(command: Any, path: tuple[str, ...] = ()) -> list[tuple[tuple[str, ...], Any]]:
    found = [(path, command)]
    if isinstance(command, click.Group) and path != ("sim", "fault", "inject"):
        context = click.Context(command)
        for name in command.list_commands(context):
            found += every(command.get_command(context, name), (*path, name))
    return found


COMMANDS = [(path, c) for path, c in every(app) if not c.hidden]
LEAVES = [(path, c) for path, c in COMMANDS if not hasattr(c, "commands")]


@pytest.mark.parametrize(("path", "command"), COMMANDS, ids=[" ".join(p) or "quorate" for p, _ in COMMANDS])
@pytest.mark.parametrize("flag", ["--help", "-h"])
def test_help_has_examples(path: tuple[str, ...], command: Any, flag: str) -> None:
    done = RUNNER.invoke(app, [*path, flag])
    assert done.exit_code == 0
    assert "Examples:" in done.output or "Example:" in done.output
    assert (
        f"quorate {' '.join(path)}".strip()
        in done.output.partition("Examples:")[2] + done.output.partition("Example:")[2]
    )


@pytest.mark.parametrize(("path", "command"), COMMANDS, ids=[" ".join(p) or "quorate" for p, _ in COMMANDS])
@pytest.mark.parametrize("columns", [80, 120])
def test_help_fits_the_terminal_and_is_complete(path: tuple[str, ...], command: Any, columns: int) -> None:
    text = RUNNER.invoke(app, [*path, "--help"], env={"COLUMNS": str(columns)}).output
    assert not re.search(r"<(int|str|float|file|dir|path|list)\b|\dx?<=|x>=", text), "types of Python"
    whole = " ".join(text.split())
    for sub in getattr(command, "commands", {}).values():
        assert path == () or " ".join(sub.help.split()).partition(". ")[0] in whole
    # Commands are not wrapped, so that they can be pasted.
    wide = [line for line in text.splitlines() if len(line) > columns and "  " in line.strip()]
    assert not wide


@pytest.mark.parametrize(("path", "command"), LEAVES, ids=[" ".join(p) for p, _ in LEAVES])
def test_every_option_has_a_help_text(path: tuple[str, ...], command: Any) -> None:
    context = command.context_class(command, info_name=path[-1])
    silent = [
        p.name for p in command.get_params(context) if not getattr(p, "help", None) and not getattr(p, "hidden", False)
    ]
    assert not silent


@pytest.mark.parametrize(("path", "command"), LEAVES, ids=[" ".join(p) for p, _ in LEAVES])
def test_an_unknown_option_is_named_and_is_exit_code_2(path: tuple[str, ...], command: Any) -> None:
    done = RUNNER.invoke(app, [*path, "--no-such-option"])
    assert done.exit_code == 2
    assert "--no-such-option" in done.output


def test_an_unknown_command_is_exit_code_2() -> None:
    done = RUNNER.invoke(app, ["rehears"])
    assert done.exit_code == 2 and "rehears" in done.output


def test_the_version_says_which_kubernetes() -> None:
    done = RUNNER.invoke(app, ["--version"])
    assert done.exit_code == 0 and "Kubernetes 1.36" in done.output


def test_the_listed_commands_import_nothing_that_help_does_not_need() -> None:
    """So --help is fast. `python -m quorate` is the same command."""
    code = (
        "import runpy, sys; sys.argv = ['quorate', '--help']\n"
        "try: runpy.run_module('quorate', run_name='__main__')\n"
        "finally: print(*sys.modules, file=sys.stderr)"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert "rehearse" in done.stdout
    heavy = {"yaml", "cryptography", "urllib3", "asyncio", "pydantic", "rich", "quorate.cli.sim", "quorate.kube"}
    assert not heavy & set(done.stderr.split())


def test_a_diagnosis_of_a_dump_imports_neither_clients_nor_the_scheduler() -> None:
    """Importing them, or pydantic, takes longer than the diagnosis."""
    code = "import sys; from quorate.cli.main import main\ntry: main()\nfinally: print(*sys.modules, file=sys.stderr)"
    dump = ROOT / "tests/diagnose/cases/ok-own-dns-settings.tar.xz"
    done = subprocess.run(
        [sys.executable, "-c", code, "diagnose", "-A", "--dump", dump], capture_output=True, text=True, check=True
    )
    assert not {
        "pydantic",
        "urllib3",
        "ssl",
        "quorate.simulator.scheduler",
        "quorate.simulator.runtime.controller",
    } & set(done.stderr.split())


def test_a_world_is_served_without_signals_of_unix() -> None:
    code = (
        "import asyncio, os, signal, sys; del signal.SIGHUP, signal.SIGQUIT, os.fork\n"
        "def missing(*_): raise NotImplementedError\n"
        "asyncio.SelectorEventLoop.add_signal_handler = missing\n"
        "from quorate.cli.main import main; main(sys.argv[1:])"
    )
    up = [sys.executable, "-c", code, "up", "--nodes", "0"]
    done = subprocess.run([*up, "--", sys.executable, "-c", "print('on')"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (0, "on\n"), done.stderr
    refused = subprocess.run([*up, "--detach"], capture_output=True, text=True, check=False)
    assert refused.returncode == 2 and "--detach and --wait do not work on Windows" in refused.stderr


def test_commands_need_no_module_that_only_unix_has() -> None:
    code = (
        "import sys; sys.modules.update(dict.fromkeys(('fcntl', 'termios', 'pwd', 'grp', 'resource')))\n"
        "import quorate.diagnose.diagnosing, quorate.simulator.server.api, quorate.simulator.server.serve, quorate.simulator.server.persistence\n"
        "from quorate.cli.main import main; main(['rehearse', 'examples/etcd.yaml', '--drill', 'pod-delete', '--no-fixes'])"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False, cwd=ROOT)
    assert done.returncode == 0, done.stderr


# To import takes most of the time of a short command, so what it does not use stays unloaded.

NEVER = {
    "asyncio",
    "cryptography",
    "aiohttp",
    "jwt",
    "pydantic",
    "regex",
    "rich",
    "ssl",
    "subprocess",
    "urllib3",
    "zoneinfo",
}


def imported_by(*arguments: str) -> set[str]:
    code = "import sys; from quorate.cli.main import main\ntry: main()\nfinally: print(*sys.modules, file=sys.stderr)"
    done = subprocess.run([sys.executable, "-c", code, *arguments], capture_output=True, text=True, cwd=ROOT)
    assert done.returncode in (0, 1) and done.stdout, done.stderr
    return set(done.stderr.split())


def test_a_diagnosis_of_a_dump_loads_nothing_for_live_clusters_or_pasted_text() -> None:
    """Its fix is checked in a simulated copy, so it does load the simulator."""
    unused = {"quorate.sources.cluster.reader", "quorate.sources.kubectl_text", "statistics"}
    assert not (NEVER | unused) & imported_by("diagnose", "--dump", "examples/broken-rollback.tar.xz")


def test_a_rehearsal_loads_neither_http_nor_the_controllers_of_absent_kinds() -> None:
    unused = {
        "multiprocessing",
        "quorate.simulator.apiserver.handler",
        "quorate.simulator.apiserver.custom.object_validation",
        "quorate.diagnose",
        "quorate.simulator.controllers.job.decide",
        "quorate.monitoring.metrics",
    }
    imported = imported_by("rehearse", "examples/etcd.yaml", "--drill", "pod-delete", "--no-fixes")
    assert not (NEVER | unused) & imported


def run(capsys: pytest.CaptureFixture[str], *words: str) -> tuple[int, str]:
    with pytest.raises(SystemExit) as end:
        main([*words])
    return int(end.value.code or 0), "".join(capsys.readouterr())


@pytest.mark.parametrize(
    ("word", "place"),
    [
        ("fault", "sim fault"),
        ("checklist", "audit --checklist"),
        ("inventory", "status"),
        ("version", "--version"),
        ("slos", "alerts slos"),
    ],
)
def test_an_unknown_command_is_looked_for_below(word: str, place: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(capsys, word) == (2, f"quorate: no such command: {word}. Did you mean: quorate {place}\n")


@pytest.mark.parametrize(
    "words",
    [
        "-n prod diagnose sts/db -ojson",
        "--namespace=prod -o=json diagnose statefulsets.apps db",
        "diagnose sts/db -nprod --output json --all-namespaces=false --verbose=true",
    ],
)
def test_options_are_spelt_as_for_kubectl(words: str, capsys: pytest.CaptureFixture[str]) -> None:
    code, out = run(capsys, *words.split(), "--dump", str(ROOT / "examples" / "broken-rollback.tar.xz"))
    assert code == 1 and '"broken-rollback"' in out


def test_a_namespace_may_have_the_name_of_a_command(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(capsys, "-n", "audit", "diagnose", "--help") == run(capsys, "help", "diagnose")


@pytest.mark.parametrize(
    "words", ["-n stage diagnose sts/db -n prod", "-l watch diagnose -l app", "-n stage alerts -n test slos -n prod"]
)
def test_the_last_option_wins_wherever_the_first_stands(words: str, capsys: pytest.CaptureFixture[str]) -> None:
    """An alias may set a default context or namespace."""
    code, out = run(capsys, *words.split(), "--dump", str(ROOT / "examples" / "broken-rollback.tar.xz"))
    assert "prod" in out and code < 2, out


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("rollout abort sts/db --context '' --yes", "--context is empty"),
        ("--context= claims delete pvc/a --yes", "--context is empty"),
        ("diagnose --fix --yes -l ''", "-l is empty"),
        ("resize sts/db --storage 2Gi --chart '' --yes", "--chart is empty"),
        ("rollout sts/db --image db:2 --check-command '' --yes", "--check-command is empty"),
        (
            "rollout sts/db --image db:2 --check-command --dry-run",
            "--check-command needs a value, but --dry-run follows",
        ),
        ("sim down --context ''", "--context is empty"),
        ("audit ''", "an argument is empty"),
        ("claims delete pvc/a -y --yes=false", "--yes is turned both on and off"),
        ("claims delete pvc/a --yes=server", "does not take a value"),
    ],
)
def test_an_unset_variable_or_a_contradiction_is_an_error(
    line: str, message: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    code, out = run(capsys, *shlex.split(line))
    assert code == 2 and message in out


def test_a_folder_that_was_taken_for_a_name_gets_a_hint(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv("KUBECONFIG", "none")
    code, out = run(capsys, "diagnose", "examples")
    assert code == 2 and out.endswith("To read the path examples, write ./examples\n")


@pytest.mark.parametrize("words", ["audit --inventory", "watch -A --once", "watch -o json"])
def test_an_option_that_was_replaced_says_by_what(words: str, capsys: pytest.CaptureFixture[str]) -> None:
    code, out = run(capsys, *words.split())
    assert code == 2 and " was replaced by: quorate status\n" in out


@pytest.mark.parametrize("words", ["status", "claims", "alerts indicators"])
def test_a_chart_that_was_not_rendered_is_not_a_pass(
    words: str, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    (tmp_path / "web.yaml").write_text(
        """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: db}
spec: {source: {repoURL: "https://charts.example.com", chart: db, targetRevision: 1.0.0}}
"""
    )
    code, out = run(capsys, *words.split(), str(tmp_path), "--offline")
    assert code == 2 and "warning: not read: " in out, out


def test_a_claim_is_not_known_to_be_unused_without_the_workloads(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data", "namespace": "shop"}}
    claim["spec"] = {"resources": {"requests": {"storage": "1Gi"}}}
    lists = {"PersistentVolumeClaimList": [claim], "PodList": []}
    for kind, items in lists.items():
        (tmp_path / f"{kind}.json").write_text(json.dumps({"apiVersion": "v1", "kind": kind, "items": items}))
    code, out = run(capsys, "claims", "--dump", str(tmp_path))
    assert code == 2 and "may be listed as unused" in out, out


def test_ctrl_c_while_a_class_is_created_is_no_crash(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    class Interrupted:
        def __set_name__(self, owner: type, name: str) -> None:
            raise KeyboardInterrupt

    monkeypatch.setattr(sys.modules[main.__module__], "_run", lambda _: type("Owner", (), {"field": Interrupted()}))
    with pytest.raises(SystemExit) as ended:
        main([])
    assert (ended.value.code, capsys.readouterr().err) == (130, "")
