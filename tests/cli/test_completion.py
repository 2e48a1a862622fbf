"""Completion in a real shell, of what is in a real cluster."""

import os
import shlex
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from scenarios.record import FOLDER
from tests.forks import forked_quorate

from quorate.cli.main import main
from quorate.testing import Cluster

Complete = Callable[..., list[str]]
DUMP = FOLDER / "crash-application.application.tar.xz"
SETS = """
apiVersion: v1
kind: Namespace
metadata: {name: prod}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template: {metadata: {labels: {app: kafka}}, spec: {containers: [{name: main, image: kafka}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: prod}
spec:
  serviceName: etcd
  selector: {matchLabels: {app: etcd}}
  template: {metadata: {labels: {app: etcd}}, spec: {containers: [{name: main, image: etcd}]}}
"""


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=1) as made:
        made.apply(SETS)
        yield made


@pytest.fixture(scope="module")
def complete(tmp_path_factory: pytest.TempPathFactory) -> Complete:
    """Return bash's completions of the last word. Completion must print nothing else."""
    if shutil.which("bash") is None:
        pytest.skip("no bash here")
    program = tmp_path_factory.mktemp("bin") / "quorate"
    program.write_text(f'#!/bin/sh\nexec {shlex.join(forked_quorate())} "$@"\n')
    program.chmod(0o755)
    script_of_shell = subprocess.run(
        [program, "--completion", "bash"], capture_output=True, text=True, check=True
    ).stdout

    def complete(*words: str, kubeconfig: Path | str = "/nowhere") -> list[str]:
        script = (
            'eval "$SCRIPT"; compopt() { :; }; complete -p quorate >/dev/null || exit 9; '
            'COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _quorate quorate; printf "%s\\n" "${COMPREPLY[@]}"'
        )
        path = f"{program.parent}:{os.environ['PATH']}"
        env = {**os.environ, "PATH": path, "KUBECONFIG": str(kubeconfig), "SCRIPT": script_of_shell}
        done = subprocess.run(
            ["bash", "-c", script, "bash", "quorate", *words], capture_output=True, text=True, env=env, timeout=300
        )
        assert (done.returncode, done.stderr) == (0, "")
        return done.stdout.split()

    return complete


def test_kinds(complete: Complete) -> None:
    assert complete("diagnose", "sta") == ["statefulset/"]
    assert complete("diagnose", "sts") == ["sts/"]


def test_names_of_a_cluster(cluster: Cluster, complete: Complete) -> None:
    there = cluster.kubeconfig

    def offered(*words: str, **more: Path) -> list[str]:
        """Repeat the completion until it has a result: it gives up early if the server is slow."""
        return next((found for _ in range(9) if (found := complete(*words, **more))), [])

    assert offered("diagnose", "sts/", kubeconfig=there) == ["sts/kafka"]
    assert offered("diagnose", "-n", "prod", "statefulset/e", kubeconfig=there) == ["statefulset/etcd"]
    assert offered("diagnose", "-A", "sts/", kubeconfig=there) == ["sts/etcd", "sts/kafka"]
    assert offered("diagnose", "-n", "pr", kubeconfig=there) == ["prod"]
    assert offered("diagnose", "--kubeconfig", str(there), "--context", "quor") == ["quorate", "quorate-certificate"]
    assert offered("diagnose", "--kubeconfig", str(there), "-n", "prod", "sts/") == ["sts/etcd"]


def test_parameters_of_faults(cluster: Cluster, complete: Complete) -> None:
    there = cluster.kubeconfig
    assert complete("sim", "fault", "inject", "node-d") == ["node-down"]
    assert complete("sim", "fault", "inject", "node-down", "--zone", "", kubeconfig=there) == ["zone-a"]
    assert complete("sim", "fault", "inject", "spec-fought", "", kubeconfig=there) == ["kafka"]
    assert complete("sim", "fault", "inject", "node-down", "") == [], "no world"
    assert complete("sim", "fault", "inject", "lease-lost", "kube-s") == ["kube-scheduler"]


def test_output_formats(complete: Complete) -> None:
    assert complete("rehearse", "-o", "") == ["text", "json", "yaml", "markdown", "html", "sarif", "junit"]
    assert complete("diagnose", "-o", "m") == ["markdown"]


def test_names_of_a_dump(complete: Complete) -> None:
    assert complete("diagnose", "--dump", str(DUMP), "sts/") == ["sts/db"]
    assert complete("diagnose", "--dump", str(DUMP), "-n", "pr") == ["prod"]


def test_playbooks_and_remedies(complete: Complete) -> None:
    assert complete("diag") == ["diagnose"]
    assert complete("diagnose", "--playbook", "pod-p") == ["pod-pending"]
    assert complete("diagnose", "--fix", "--remedy", "und") == ["undo"]
    assert complete("--completion", "z") == ["zsh"]


@pytest.mark.parametrize(
    "words", [("sts/",), ("-n", ""), ("--context", ""), ("nonsense/",), ("--dump", "/nowhere", "sts/")]
)
def test_errors_complete_nothing(complete: Complete, tmp_path: Path, words: tuple[str, ...]) -> None:
    (tmp_path / "kubeconfig").write_text("hello")
    assert complete("diagnose", *words) == []
    assert complete("diagnose", *words, kubeconfig=tmp_path / "kubeconfig") == []


@pytest.mark.parametrize("shell", ["bash", "zsh", "fish"])
def test_scripts(shell: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["--completion", shell])
    script = capsys.readouterr().out
    assert ended.value.code == 0 and f"{shell}_complete" in script
    if shutil.which(shell) is not None:
        subprocess.run([shell, "-n", "-c", script], check=True, timeout=300)


def test_an_unknown_shell(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["--completion", "tcsh"])
    assert (ended.value.code, capsys.readouterr().err) == (2, "quorate: no such shell: tcsh (bash, zsh, fish)\n")


@pytest.mark.kubectl
@pytest.mark.skipif(shutil.which("kubectl") is None, reason="needs kubectl")
@pytest.mark.parametrize(
    ("words", "lines"),
    [
        (["diagnose", "statef"], ["statefulset/", ":6"]),
        (["audit", "./"], [":0"]),
        (["--completion", "z"], ["zsh", ":4"]),
    ],
)
def test_kubectl_completes_the_plugin(words: list[str], lines: list[str], tmp_path: Path) -> None:
    """Cobra's directives: 2 adds no space, and 4 offers no files."""
    scripts = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text())["project"]["scripts"]
    for name, entry in scripts.items():
        (tmp_path / name).write_text(f"#!{sys.executable}\nimport pkgutil\npkgutil.resolve_name({entry!r})()\n")
        (tmp_path / name).chmod(0o755)
    env = {**os.environ, "PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}"}
    done = subprocess.run(["kubectl", "__complete", "quorate", *words], capture_output=True, text=True, env=env)
    assert done.stdout.splitlines() == lines, done.stderr
