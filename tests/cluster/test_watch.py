"""`quorate watch --exec` with the chart's ServiceAccount and arguments, on Redis with Sentinel. It waits out the real alerts."""

import json
import os
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
import urllib3
from tests.browser import CHROMIUM, browser
from tests.charts.rendered import HELM, objects_of
from tests.cluster.cluster import Cluster, eventually
from tests.cluster.systems import System, running
from tests.programs import program

pytestmark = pytest.mark.skipif(HELM is None, reason="tools/helm.sh has not been run")
TOKEN = "a-token-for-this-test"
ACCOUNT = ("ServiceAccount", "Role", "RoleBinding")


@dataclass
class Watch:
    """The process, its address, and the notifications that it has sent."""

    folder: Path
    pid: int = 0
    url: str = ""
    sent: list[dict[str, Any]] = field(default_factory=list)

    def get(self, path: str) -> bytes:
        response = urllib3.request("GET", self.url + path, headers={"Authorization": f"Bearer {TOKEN}"}, timeout=60)
        assert response.status == 200, response.data
        return response.data

    @property
    def output(self) -> str:
        return (self.folder / "output").read_text()

    def until(self, state: str, alert: str = "", seconds: float = 240) -> dict[str, Any]:
        def found() -> Any:
            (one,) = json.loads(self.get("/api/workloads"))["workloads"]
            return one["state"] == state and alert in ("", *(a["name"] for a in one["alerts"])) and one

        return eventually(found, seconds)

    def values(self, name: str, label: str = "") -> list[float]:
        return [*map(float, re.findall(rf"(?m)^quorate_{name}{{.*{label}.*}} (\S+)$", self.get("/metrics").decode()))]

    def usage(self) -> dict[str, int]:
        """Return its threads, open files and kB of memory: the least of some seconds, as a query takes some of each."""
        proc, seen = Path(f"/proc/{self.pid}"), []

        def sample() -> bool:
            memory = int(re.findall(r"VmRSS:\s+(\d+)", (proc / "status").read_text())[0])
            seen.append((len(os.listdir(proc / "task")), len(os.listdir(proc / "fd")), memory))
            return len(seen) == 8

        eventually(sample)
        return dict(zip(("threads", "files", "memory"), map(min, zip(*seen, strict=True)), strict=True))

    def page(self, name: str) -> str:
        """Return the text of the page and of the workload's details. Their pictures are left in the test's folder."""
        with browser(self.folder / "profile") as tab:
            for width in (375, 1280):
                tab.open("about:blank")
                tab.open(f"{self.url}/#token={TOKEN}", width)
                tab.wait_for("!!document.querySelector('#workloads tbody a')")
                tab.screenshot(self.folder / f"{name}-{width}.png")
                tab.evaluate("document.querySelector('#workloads tbody a').click()")
                tab.wait_for("!!document.querySelector('dialog .chart canvas')")
                tab.screenshot(self.folder / f"{name}-{width}-details.png")
                assert tab.evaluate("document.documentElement.scrollWidth") <= width
            return str(tab.evaluate("document.body.textContent"))


def install(cluster: Cluster, namespace: str, folder: Path, *, with_exec: bool) -> list[str]:
    """Apply the chart's RBAC, and write a kubeconfig with a token of its ServiceAccount. Return the arguments of its pod."""
    values = {
        "watchNamespace": namespace,
        "rbac": {"clusterScoped": False},
        "exec": {"enabled": with_exec, "interval": "5s"},
    }
    objects = objects_of(values, namespace)
    cluster.kubectl("apply", "-f", "-", stdin="\n---\n".join(json.dumps(o) for o in objects if o["kind"] in ACCOUNT))
    config = json.loads(cluster.kubectl("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"] = {"token": cluster.kubectl("-n", namespace, "create", "token", "quorate").strip()}
    (folder / "kubeconfig").write_text(json.dumps(config))
    (deployment,) = (obj for obj in objects if obj["kind"] == "Deployment")
    arguments = deployment["spec"]["template"]["spec"]["containers"][0]["args"]
    return [
        word for word in arguments if not word.startswith(("--listen", "--port", "--data-dir", "--token", "--page"))
    ]


@contextmanager
def watching(arguments: list[str], folder: Path) -> Iterator[Watch]:
    watch = Watch(folder)

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            watch.sent.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Receiver) as receiver, open(folder / "output", "w") as output:
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        own = (
            "--port=0",
            "--timeout=20s",
            f"--data-dir={folder}",
            f"--notify=http://127.0.0.1:{receiver.server_port}/",
        )
        environment = {**os.environ, "KUBECONFIG": str(folder / "kubeconfig"), "QUORATE_WATCH_TOKEN": TOKEN}
        command = [sys.executable, "-m", "quorate", *arguments, *own]
        with subprocess.Popen(command, env=environment, stdout=output, stderr=output) as process:
            try:
                watch.pid, watch.url = process.pid, eventually(lambda: re.findall(r"http://[\d.:]+", watch.output))[0]
                yield watch
            finally:
                process.terminate()
                receiver.shutdown()
                print(watch.output, *(one["title"] for one in watch.sent), sep="\n")


@pytest.fixture(scope="module")
def redis(cluster: Cluster) -> Iterator[System]:
    with running(cluster, "redis-sentinel") as system:
        system.wait(writable=True, problems={}, can_lose=1)
        cluster.wait_for_rollout(system.namespace)
        yield system


def test_without_the_right_to_exec_the_members_are_not_asked(redis: System, tmp_path: Path) -> None:
    with watching([*install(redis.cluster, redis.namespace, tmp_path, with_exec=False), "--exec"], tmp_path) as watch:
        eventually(lambda: watch.values("member_query_outcome", 'outcome="forbidden"') == [1, 1, 1])
        assert "pods/exec" in watch.until("ready, members not asked")["replication"]["unknowns"][0]
        assert watch.values("group_writable") == watch.values("group_problem") == watch.values("member_leader") == []


def test_a_stopped_replica_is_a_ticket_and_a_split_brain_one_page(redis: System, tmp_path: Path) -> None:
    def cli(pod: str, *command: str) -> None:
        redis.exec(pod, "redis-cli", *command, container="redis")

    with watching(install(redis.cluster, redis.namespace, tmp_path, with_exec=True), tmp_path) as watch:
        replica = next(pod["name"] for pod in watch.until("healthy")["pods"] if pod["role"] == "replica")
        assert sorted(watch.values("member_leader")) == [0, 0, 1] and len(watch.values("member_lag_bytes")) == 2
        assert re.search(rf"{replica} replica, lag \d", watch.output)

        cli(replica, "config", "set", "masterauth", "wrong")
        cli(replica, "client", "kill", "type", "master")
        eventually(lambda: watch.values("workload_health", 'verdict="degraded"') == [1])
        before = watch.usage()
        watch.until("problem", "QuorateReplicationStopped", 600)
        (ticket,) = eventually(lambda: watch.sent)
        assert ticket["route"] == "ticket" and replica in ticket["alerts"][0]["summary"]
        assert watch.values("member_in_sync", replica) == [0] and watch.values("group_available") == [1]
        after = watch.usage()
        print(before, after)
        assert after["threads"] <= before["threads"] + 1 and after["files"] <= before["files"] + 2
        assert after["memory"] < before["memory"] + 20_000

        cli(replica, "replicaof", "no", "one")
        cli(replica, "acl", "setuser", "default", "-replicaof", "-slaveof")  # or a Sentinel would demote it
        split = watch.until("down", "QuorateSplitBrain", 600)
        assert split["ready"] == 3 and split["errorBudget"]["spentSeconds"] >= 100
        assert watch.values("group_problem", "split-brain") == [1] and watch.values("group_available") == [0]
        (page,) = (one for one in watch.sent if (one["route"], one["status"]) == ("page", "firing"))
        assert "3 of 3 ready, but split brain" in page["title"] and page["diagnosis"]["finding"]["fix"]["title"]
        if promtool := program("promtool"):
            ours = re.sub(rb"(?m)^(# \w+ )?kube_.*\n", b"", watch.get("/metrics"))
            subprocess.run([promtool, "check", "metrics"], input=ours, check=True)
        if CHROMIUM:
            assert re.search("is down.*but split brain.*down once", watch.page("split"), re.DOTALL)

        cli(replica, "acl", "setuser", "default", "+@all")
        cli(replica, "config", "set", "masterauth", "")
        watch.until("healthy")
        assert watch.values("group_problem", "split-brain") == [0] and "Traceback" not in watch.output
