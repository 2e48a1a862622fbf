"""Several worlds of one user, in the background and around a command: quorate sim up, down, clock."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from tests.envelopes import validated

from quorate.sources.cluster.connect import connect

Quorate = Callable[..., subprocess.CompletedProcess[str]]
QUORATE = (sys.executable, "-m", "quorate.cli.main")
SHOW = "import os, sys; print(open(os.environ['KUBECONFIG']).read().count('quorate')); sys.exit(7)"
WAIT = "import signal, sys, time; signal.signal(signal.SIGTERM, lambda *_: sys.exit(5)); print('on', flush=True); time.sleep(99)"


@pytest.fixture
def quorate(tmp_path: Path) -> Iterator[Quorate]:
    """Run the command line in a folder with its own state. Stops the remaining worlds at the end."""
    env = {**os.environ, "XDG_STATE_HOME": str(tmp_path / "state"), "KUBECONFIG": ""}

    def run(*words: str, kubeconfig: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*QUORATE, *words],
            capture_output=True,
            text=True,
            cwd=tmp_path,
            env={**env, "KUBECONFIG": kubeconfig},
            timeout=120,
        )

    yield run
    assert run("down", "--all").returncode == 0


def test_a_second_world_has_a_name_of_its_own(quorate: Quorate, tmp_path: Path) -> None:
    first, second = quorate("up", "-d", "--nodes", "0"), quorate("up", "--wait", "--nodes", "1")
    assert "as quorate-2, because quorate is in use" in second.stdout and "as quorate" not in first.stdout
    assert f"export KUBECONFIG={tmp_path}/quorate-2.kubeconfig" in second.stdout
    many = quorate("clock", "show", "--kubeconfig", "quorate-2.kubeconfig")
    assert many.returncode == 0 and many.stdout.startswith("20")

    assert quorate("sim", "clock", "show", "--context", "quorate-2").stdout.startswith("20")
    other = quorate("sim", "down", "--kubeconfig", "quorate.kubeconfig", "--context", "quorate-2")
    assert other.returncode == 2 and "is not a running" in other.stderr

    stopped = f"quorate-2 ({tmp_path}/quorate-2.kubeconfig) stopped.\n"
    assert quorate("down", kubeconfig="quorate-2.kubeconfig").stdout == stopped
    assert not (tmp_path / "quorate-2.kubeconfig").exists()
    assert quorate("clock", "advance", "1h").returncode == 0, "there is only one"
    unknown = quorate("sim", "down", "--context", "quorate-2")
    assert unknown.returncode == 2 and "quorate-2 is not a running" in unknown.stderr
    assert quorate("down").stdout == f"quorate ({tmp_path}/quorate.kubeconfig) stopped.\n"
    assert quorate("down").stdout == "No simulated cluster is running.\n"


def test_a_killed_world_is_forgotten(quorate: Quorate, tmp_path: Path) -> None:
    config = tmp_path / "config"
    quorate("up", "-d", "--nodes", "0", "--kubeconfig", str(config))
    os.kill(json.loads((tmp_path / "state/quorate/quorate.json").read_text())["pid"], signal.SIGKILL)
    time.sleep(0.2)
    assert quorate("down").stdout == "No simulated cluster is running.\n"
    assert "because" not in quorate("up", "-d", "--nodes", "0").stdout
    assert not config.exists()


def test_a_failed_start_in_the_background_is_reported(quorate: Quorate) -> None:
    failed = quorate("up", "-d", "--from", "nothing.snap")
    assert failed.returncode == 2 and "nothing.snap" in failed.stderr


def test_a_command_has_a_cluster_of_its_own(quorate: Quorate, tmp_path: Path) -> None:
    done = quorate("up", "--nodes", "0", "--", sys.executable, "-c", SHOW)
    assert done.returncode == 7 and int(done.stdout) > 3, done.stderr
    assert not list(tmp_path.glob("*.kubeconfig"))
    missing = quorate("up", "--", "no-such-program")
    assert (missing.returncode, missing.stderr) == (127, "quorate: command not found: no-such-program\n")


def test_signals_are_passed_on_to_the_command(tmp_path: Path) -> None:
    command = [*QUORATE, "up", "--nodes", "0", "--", sys.executable, "-c", WAIT]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        assert process.stdout is not None and process.stdout.readline() == "on\n"
        process.send_signal(signal.SIGTERM)
        assert process.wait(60) == 5


def test_a_cluster_starts_with_manifests_and_reports_as_json(quorate: Quorate, tmp_path: Path) -> None:
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "given", "namespace": "absent"}}
    (tmp_path / "a.json").write_text(json.dumps(config))
    failed = quorate("sim", "up", "-d", "--nodes", "0", "-f", "a.json")
    assert failed.returncode == 2 and 'cannot apply a.json: namespaces "absent" not found' in failed.stderr
    (tmp_path / "a.json").write_text(json.dumps({**config, "metadata": {"name": "given"}}))
    started = quorate("sim", "up", "-d", "--nodes", "0", "-f", "a.json", "-o", "json")
    (cluster,) = validated(json.loads(started.stdout))["items"]
    assert "given" in [
        c["metadata"]["name"] for c in connect(Path(cluster["kubeconfig"])).list("configmaps", "default")
    ]
    assert validated(json.loads(quorate("sim", "down", "-o", "json").stdout))["items"][0]["context"] == "quorate"
