"""quorate watch on a served cluster of 1,000 StatefulSets in one namespace: its start, its cost at rest, and faults."""

import json
import os
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from bench.three_days import resident_megabytes
from quorate.model.status.health import SERVING
from quorate.testing.cluster import Cluster

SETS, NODES, TOKEN, REST = 1000, 40, "a-token-for-the-bench", 30


def manifests(name: str) -> list[dict[str, Any]]:
    meta, labels = {"name": name}, {"app": name}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec = {
        "replicas": 3,
        "serviceName": name,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "etcd", "image": "etcd:3"}]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    return [
        {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": {"clusterIP": "None", "selector": labels}},
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": spec},
    ]


def processor_seconds(pid: int) -> float:
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def seconds_until(url: str, holds: Callable[[list[Any]], object], start: float) -> float:
    request = urllib.request.Request(f"{url}/api/state", headers={"Authorization": f"Bearer {TOKEN}"})
    while True:
        with urllib.request.urlopen(request) as response:
            if holds([w for w in json.load(response)["workloads"] if w["state"] not in SERVING]):
                return time.monotonic() - start
        time.sleep(0.2)


def main() -> None:
    with Cluster(nodes=NODES) as cluster:
        cluster.apply([obj for number in range(SETS) for obj in manifests(f"db{number}")])
        cluster.advance("3m")
        command = [sys.executable, "-m", "quorate", "watch", "--port", "0", "--data-dir", str(cluster.folder / "watch")]
        start, log = time.monotonic(), cluster.folder / "log"
        with log.open("w") as file:
            watcher = subprocess.Popen(command, env={**cluster.env, "QUORATE_WATCH_TOKEN": TOKEN}, stdout=file)
        try:
            while "http://" not in log.read_text():
                assert watcher.poll() is None
                time.sleep(0.1)
            url = (
                next(word for word in log.read_text().split() if word.startswith("http://"))
                .partition("/#")[0]
                .rstrip("/")
            )
            print(f"{SETS:,} sets, {3 * SETS:,} pods: serves after {time.monotonic() - start:.1f} s")
            before = processor_seconds(watcher.pid)
            time.sleep(REST)
            print(
                f"while it first diagnoses the healthy ones: {(processor_seconds(watcher.pid) - before) / REST:.0%} of a core"
            )
            start = time.monotonic()
            with cluster.faults.inject("pod-crashing", pod="db7-[01]", exit_code=137):
                down = seconds_until(url, bool, start)
                cause = seconds_until(url, lambda found: any(w["problem"] for w in found), start)
            print(f"two members crash: shown after {down:.1f} s, with a cause after {cause:.1f} s")
            cluster.faults.inject("node-down", node="node-3")
            cluster.advance("1m")
            hit = len(
                {
                    p["metadata"]["labels"]["app"]
                    for p in cluster.world.reader.list("pods")
                    if p["spec"]["nodeName"] == "node-3"
                }
            )
            all_explained = seconds_until(
                url, lambda found: sum(bool(w["problem"]) for w in found) >= hit, time.monotonic()
            )
            print(
                f"a node is lost: all {hit} sets have a cause after {all_explained:.1f} s; {resident_megabytes(watcher.pid):.0f} MB"
            )
        finally:
            watcher.terminate()
            watcher.wait()
