"""Planned changes silence their set in a real Alertmanager: quorate rollout, resize and alerts silence against a served cluster."""

import json
import os
import shutil
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.e2e.alertmanager import RunningAlertmanager, alertmanager_with, minutes_left, needs_alertmanager
from tests.e2e.prometheus import free_port, until
from tests.envelopes import validated

from quorate.cli.main import main
from quorate.engine.report import ChangePrinter
from quorate.testing import Cluster

pytestmark = needs_alertmanager
Run = Callable[..., tuple[int, str]]
BURN = {"alertname": "QuorateErrorBudgetBurn", "cluster": "eu", "namespace": NAMESPACE, "statefulset": "db"}
PODS = ("db-0", "db-1", "db-2", "single-0")


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    single = statefulset()
    single["metadata"]["name"], single["spec"]["replicas"] = "single", 1
    single["spec"]["selector"]["matchLabels"] = single["spec"]["template"]["metadata"]["labels"] = {"app": "single"}
    with Cluster(nodes=3, speed=120) as made:
        made.apply([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}, statefulset(), single])
        for name in ("db", "single"):
            made.wait_for(f"statefulset/{name}", "rollout", within="5m", namespace=NAMESPACE)
        yield made


@pytest.fixture
def server(tmp_path: Path) -> Iterator[RunningAlertmanager]:
    with alertmanager_with(tmp_path) as running:
        yield running


@pytest.fixture
def run(
    cluster: Cluster, server: RunningAlertmanager, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> Run:
    monkeypatch.setenv("ALERTMANAGER_URL", server.url)
    monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))

    def run(*words: str) -> tuple[int, str]:
        with pytest.raises(SystemExit) as ended:
            main(list(words))
        return int(ended.value.code or 0), "".join(capsys.readouterr())

    return run


def silences(server: RunningAlertmanager) -> list[tuple[str, int]]:
    """Return (set, minutes left) for each silence, also the expired ones."""
    return sorted(
        (next(m["value"] for m in s["matchers"] if m["name"] == "statefulset"), minutes_left(s))
        for s in server.silences(NAMESPACE)
    )


def test_a_rollout_is_silent_only_while_it_runs(
    run: Run, server: RunningAlertmanager, monkeypatch: pytest.MonkeyPatch
) -> None:
    words = ("rollout", "sts/db", "-n", NAMESPACE, "--image", "db:2", "--min-ready", "1s", "--cluster-label", "eu")
    server.fire([BURN, other := {**BURN, "cluster": "us"}])
    seen = set()

    def step(*_: Any) -> None:
        seen.add((server.status(BURN)["state"], server.status(other)["state"]))

    monkeypatch.setattr(ChangePrinter, "step", step)
    assert run(*words, "--dry-run")[0] == 0
    assert silences(server) == []
    code, out = run(*words, "--canary", "--yes")
    assert (code, seen, silences(server)) == (0, {("suppressed", "active")}, [("db", 0)]), out
    assert "are silenced during the change" in out

    def interrupt(*_: Any) -> None:
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(ChangePrinter, "step", interrupt)
        code, out = run("rollout", "promote", "sts/db", "-n", NAMESPACE, "--yes")
    assert (code, silences(server)) == (130, [("db", 0)] * 2), out
    code, out = run("rollout", "promote", "sts/db", "-n", NAMESPACE, "--yes")
    assert (code, silences(server)) == (0, [("db", 0)] * 3), out


def test_only_a_good_restart_of_a_single_member_leaves_a_tail(run: Run, server: RunningAlertmanager) -> None:
    single = ("sts/single", "-n", NAMESPACE, "--yes")
    code, out = run("resize", *single, "--storage", "2Gi", "--claims-only")
    assert (code, silences(server)) == (0, [("single", 0)]), out
    code, out = run("rollout", *single, "--image", "db:2", "--min-ready", "1s")
    assert (code, silences(server)) == (0, [("single", 0), ("single", 6)]), out
    assert "The silence ends in 6m" in out
    # It takes the tail over.
    code, out = run(
        "rollout", *single, "--image", "db:3", "--min-ready", "1s", "--timeout", "1m", "--check-command", "false"
    )
    assert (code, silences(server)) == (1, [("single", 0)] * 2), out


def test_a_change_goes_on_without_its_alertmanager(run: Run) -> None:
    down = ("--alertmanager", f"http://127.0.0.1:{free_port()}", "-n", NAMESPACE)
    code, out = run("resize", "sts/db", "--field", "serviceName=other", "--yes", *down)
    assert (code, out.count("no response"), "silenced meanwhile" in out) == (0, 1, False), out
    code, out = run("alerts", "silence", "sts/db", *down, "--", "sh", "-c", "exit 7")
    assert (
        code == 1
        and "alerts are not silenced" in out
        and "Silenced nothing. The command failed with exit code 7" in out
    )


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="no kubectl here")
def test_a_drain_silences_the_sets_on_its_node(run: Run, cluster: Cluster, server: RunningAlertmanager) -> None:
    nodes = {name: cluster.get(f"pod/{name}", namespace=NAMESPACE)["spec"]["nodeName"] for name in PODS}
    node = next(node for node in nodes.values() if node != nodes["single-0"])
    code, out = run("alerts", "silence", f"node/{node}", "--", "kubectl", "drain", node, "--ignore-daemonsets")
    assert (code, silences(server)) == (0, [("db", 10)]), out
    assert out == "Silenced statefulset/db in shop. The silences end in 10m.\n"
    assert cluster.get(f"node/{node}")["spec"]["unschedulable"]


def test_a_signal_goes_to_the_command_and_its_failure_ends_the_silence(
    run: Run, server: RunningAlertmanager, tmp_path: Path
) -> None:
    started, during = tmp_path / "started", []
    before = signal.getsignal(signal.SIGUSR2)

    def send() -> None:
        until(lambda: started.exists() and signal.getsignal(signal.SIGUSR2) != before, "the command")
        during.extend(silences(server))
        os.kill(os.getpid(), signal.SIGTERM)

    thread = threading.Thread(target=send)
    thread.start()
    script = f"trap 'exit 9' TERM; touch {started}; while :; do sleep 0.05; done"
    code, out = run("alerts", "silence", "sts/db", "sts/single", "-n", NAMESPACE, "--", "sh", "-c", script)
    thread.join()
    assert (code, during, silences(server)) == (1, [("db", 10), ("single", 10)], [("db", 0), ("single", 0)]), out


def test_manifests_and_a_dry_run_only_plan(run: Run, server: RunningAlertmanager, tmp_path: Path) -> None:
    etcd, touched = str(Path(__file__).parents[2] / "examples" / "etcd.yaml"), tmp_path / "touched"
    for words, name in (
        ((etcd, "sts/etcd"), "etcd in default"),
        (("-A", "-l", "app=single", "--dry-run"), "single in shop"),
    ):
        code, out = run("alerts", "silence", *words, "--", "touch", str(touched))
        assert code == 0 and f"Would silence statefulset/{name}." in out
    assert not touched.exists() and server.call("silences") == []


def test_json_is_all_that_is_on_stdout(cluster: Cluster, server: RunningAlertmanager) -> None:
    words = ["sts/db", "-n", NAMESPACE, "--alertmanager", server.url, "-o", "json", "--", "echo", "-o", "noise"]
    command = [sys.executable, "-m", "quorate", "alerts", "silence", *words]
    done = subprocess.run(command, env=cluster.env, capture_output=True, text=True, check=True)
    found = validated(json.loads(done.stdout))
    assert found["silenced"] == [{"kind": "StatefulSet", "namespace": NAMESPACE, "name": "db"}]
    assert (found["commandExitCode"], found["endsInSeconds"], done.stderr) == (0, 600, "-o noise\n")


def test_nothing_is_silenced_or_run_on_bad_input(run: Run, server: RunningAlertmanager) -> None:
    for words, message in (
        ("-- true", "name what to silence"),
        ("sts/db", "write the command after --"),
        ("sts/db -- no-such-program", "no such command"),
        ("sts/db -- true", "statefulset/db in namespace default"),
        ("node/node-99 -- true", "no object node/node-99"),
        ("node/node-0 --extend long -- true", "--extend: "),
        ("node/node-0 --alertmanager localhost:9093 -- true", "write the address with http://"),
    ):
        code, out = run("alerts", "silence", *words.split())
        assert (code, out.count("\n")) == (2, 1) and message in out, out
    assert silences(server) == []
