"""`make test` runs every command at least once. A new command fails `test_no_command_is_left_out` until it is here."""

import json
import shlex
import subprocess
import sys
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.cli.test_main_grammar import COMMANDS, EXAMPLES
from tests.stepped import stepped_cluster

from quorate.cli.main import main
from quorate.testing import Cluster

QUORATE = (sys.executable, "-m", "quorate")
DUMP = EXAMPLES / "broken-rollback.tar.xz"
SCRIPTS: dict[str, list[tuple[str, int, str]]] = {
    "reading": [
        ("audit {examples}/spoiled/etcd-no-budget.yaml --check budget-missing", 1, "budget-missing"),
        ("rehearse {examples}/etcd.yaml --drill pod-delete", 0, "pod-delete"),
        ("status --dump {dump}", 1, "db"),
        ("diagnose -A --dump {dump} -o yaml", 1, "verdict: problem"),
    ],
    "rollout": [
        ("rollout {db} --image db:2 --canary --min-ready 0s --yes", 0, "paused: 1 of 2 pods"),
        ("rollout pause {db}", 0, "is paused"),
        ("rollout status {db}", 0, "1 of 2 pods updated"),
        ("rollout abort {db} --yes", 0, "db-1"),
        ("rollout {db} --image db:3 --canary --min-ready 0s --yes", 0, "paused: 1 of 2 pods"),
        ("rollout resume {db} --yes", 0, "has db=db:3"),
        ("rollout restart {db} --canary --min-ready 0s --yes", 0, "1 of 2 pods restarted"),
        ("rollout promote {db} --yes", 0, "is restarted"),
    ],
    "resize": [
        ("resize {db} --storage 2Gi --yes", 0, "has 2Gi in data"),
        ("resize status {db}", 0, "no resize of statefulset/db is in progress"),
        ("resize resume {db} --yes", 0, "no resize of statefulset/db is in progress"),
        ("resize abort {db} --yes", 0, "no resize of statefulset/db is in progress"),
    ],
    "drain": [
        ("drain node-0 --yes", 1, "it cannot start on another node"),
        ("drain status", 0, "no drain is in progress"),
        ("drain resume --yes", 0, "no drain is in progress"),
        ("drain abort node-0 --yes", 0, "no drain of node-0 is in progress"),
    ],
    "claims": [
        ("claims -A", 0, "data-db-2"),
        ("claims mark {unused} --keep-for 30d", 0, "marked to be kept"),
        ("claims delete {unused} --yes", 1, "is marked to be kept"),
        ("claims unmark {unused}", 0, "unmarked"),
        ("claims backup {unused}", 0, "volumesnapshot/"),
        ("claims restore-test {db} --dry-run", 0, "create pod/db-2"),
        ("claims delete {unused} --yes", 0, "is deleted"),
    ],
    "alerts": [
        ("alerts rules", 0, "QuorateQuorumLost"),
        ("alerts slos {db}", 0, "db"),
        ("alerts routes --page webhook:/etc/hook", 0, "url_file: /etc/hook"),
        ("alerts dashboards on-call", 0, '"panels"'),
        ("alerts indicators {db}", 1, "1 missed"),
        ("alerts silence {db} --dry-run", 0, "Would silence statefulset/db"),
        ("alerts notify {webhook}", 0, ": sent"),
        ("alerts test --sample", 2, "promtool not found"),  # the slow tier has promtool
    ],
    "sim": [
        ("sim fault inject node-down node/node-0", 0, "node-down"),
        ("sim clock advance 10m", 0, "2026-01-01T"),
        ("sim clock show", 0, "2026-01-01T"),
        ("sim fault list", 0, "node-0"),
        ("sim fault show node-down", 0, "node-down"),
        ("sim fault clear --all", 0, "node-down-1 cleared"),
        ("sim snapshot save saved.snap", 0, "saved.snap"),
        ("sim snapshot restore saved.snap --data-dir data", 0, "Restored"),
    ],
}
"""Command lines that run in order on one cluster, each with its exit code and a part of its output."""
WITH_A_PROCESS = ("sim up", "sim down", "watch", "mcp")
"""Servers, which the last tests of this file start."""


def command_of(line: str) -> str:
    return max((name for name in COMMANDS if f"{line} ".startswith(f"{name} ")), key=len)


def test_no_command_is_left_out() -> None:
    """The subcommands of `sim fault inject` are one function, so one of them stands for all."""
    tested = {command_of(line) for script in SCRIPTS.values() for line, _, _ in script}
    wanted = {name for name in COMMANDS if not name.startswith("sim fault inject")}
    assert wanted - tested == set(WITH_A_PROCESS)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    """One node, and a StatefulSet that was scaled from three pods to two."""
    with stepped_cluster(nodes=1, speed=10, start="2026-01-01T00:00:00Z") as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        for replicas in (3, 2):
            made.apply(statefulset(replicas=replicas))
            made.advance("15m")
        monkeypatch.setenv("KUBECONFIG", str(made.kubeconfig))
        yield made


class Accepting(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(204)
        self.end_headers()


@pytest.fixture(scope="module")
def webhook() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Accepting) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/hook"
        server.shutdown()


@pytest.mark.usefixtures("cluster")
@pytest.mark.parametrize("name", SCRIPTS)
def test_a_script(
    name: str, webhook: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    places = {
        "db": f"sts/db -n {NAMESPACE}",
        "unused": f"pvc/data-db-2 -n {NAMESPACE}",
        "examples": shlex.quote(str(EXAMPLES)),
        "dump": shlex.quote(str(DUMP)),
        "webhook": webhook,
    }
    for line, code, expected in SCRIPTS[name]:
        with pytest.raises(SystemExit) as ended:
            main(shlex.split(line.format(**places)))
        output = "".join(capsys.readouterr())
        assert (ended.value.code or 0) == code, f"{line}\n{output}"
        assert expected in output, line


def test_sim_up_and_sim_down(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    where = ["--kubeconfig", str(tmp_path / "config")]
    started = subprocess.run([*QUORATE, "sim", "up", "-d", "--nodes", "0", *where], capture_output=True, text=True)
    with pytest.raises(SystemExit):
        main(["sim", "down", *where])
    assert started.stdout.startswith("Serving Kubernetes"), started.stderr
    assert "stopped." in capsys.readouterr().out


def test_watch() -> None:
    command = [*QUORATE, "watch", "-A", "--dump", DUMP, "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        first_line = server.stdout.readline()
        server.terminate()
        server.communicate()
    assert first_line.startswith("Watching all namespaces")
    assert server.returncode == 0


def test_mcp() -> None:
    client = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    request = {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": client}
    command = [*QUORATE, "mcp", "--dump", DUMP]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as server:
        print(json.dumps(request), file=server.stdin, flush=True)
        response = json.loads(server.stdout.readline())
    assert response["result"]["serverInfo"]["name"] == "quorate"
