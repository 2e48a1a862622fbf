"""Three simulated days with ten incidents, watched by `quorate watch --notify` in a process of its own.

It takes a quarter of an hour; QUORATE_SPEED sets the speed of the clock.
"""

import json
import os
import re
import secrets
import subprocess
import sys
import threading
import time
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import urllib3
from scenarios.three_days import COMMANDS, LENGTH, NAMESPACE, NODES, ThreeDays

from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.times import parse_time
from quorate.testing.cluster import Cluster

SPEED = float(os.environ.get("QUORATE_SPEED", "300"))
TOKEN = secrets.token_hex(16)
QUORATE = (sys.executable, "-m", "quorate")


def receiver(messages: list[Any]) -> ThreadingHTTPServer:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            messages.append(json.loads(self.rfile.read(int(self.headers["content-length"]))))
            self.send_response(204)
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def resident_megabytes(pid: int) -> float:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("VmRSS")) / 1024


def main() -> None:
    messages: list[Any] = []
    with ExitStack() as stack:
        cluster = stack.enter_context(Cluster(nodes=NODES, speed=SPEED))
        hook, folder = receiver(messages), cluster.folder / "watch"
        stack.callback(hook.shutdown)
        options = ("-A", "--data-dir", str(folder))
        watcher = subprocess.Popen(
            [*QUORATE, "watch", *options, "--port", "0", "--notify", f"http://127.0.0.1:{hook.server_address[1]}/"],
            env={**cluster.env, "QUORATE_WATCH_TOKEN": TOKEN},
            stdout=stack.enter_context((log := cluster.folder / "log").open("w")),
        )
        stack.callback(watcher.wait)
        stack.callback(watcher.terminate)
        while "Watching" not in log.read_text():
            assert watcher.poll() is None
            time.sleep(0.1)
        days = cluster._server.do(lambda: ThreeDays(cluster._world))
        memory, commands, began = {}, list(COMMANDS), time.monotonic()
        while (after := cluster.world.now - days.start) < LENGTH:
            memory.setdefault(after // (6 * HOUR) * 6, resident_megabytes(watcher.pid))
            if commands and after >= commands[0][0]:
                words = [*QUORATE, *commands.pop(0)[1], "-n", NAMESPACE, "--yes"]
                subprocess.run(words, env=cluster.env, check=True, stdout=subprocess.DEVNULL)
            time.sleep(0.2)
        memory[72] = resident_megabytes(watcher.pid)
        print(f"72 hours at speed {SPEED:g} took {time.monotonic() - began:.0f} s")
        address = re.search(r"http://[\d.:]+", log.read_text())[0]
        state = urllib3.request("GET", f"{address}/api/workloads", headers={"Authorization": f"Bearer {TOKEN}"})
        report(days, messages, state.json()["workloads"])
        print("resident memory in MB, by hour: " + ", ".join(f"{hour}: {size:.1f}" for hour, size in memory.items()))
        print(f"on disk: {sum(file.stat().st_size for file in folder.iterdir()) / 1e6:.1f} MB")


def report(days: ThreeDays, messages: list[Any], workloads: list[Any]) -> None:
    """A message is late if it is later than its alert allows plus two steps of the watcher, each a fifth of a real second."""
    left, slack = list(messages), round(0.4 * SPEED) * SECOND
    for incident in days.incidents:
        begin = days.start + incident.at
        own = [
            m
            for m in messages  # one about a node concerns several workloads
            if any(workload["name"] == incident.workload for workload in m["workloads"])
            and 0 <= parse_time(m["at"]) - begin < incident.lasts + 8 * HOUR
        ]
        left = [m for m in left if m not in own]
        firing = [m for m in own if m["status"] == "firing"]
        after = parse_time(firing[0]["at"]) - begin if firing else LENGTH
        is_right = [m["route"] for m in firing] == [incident.route] and after <= incident.within + slack
        findings = ((m["diagnosis"] or {}).get("finding") for m in own)
        cause = next((finding["check"] for finding in findings if finding), "none")
        print(
            f"{'ok   ' if is_right else 'WRONG'} {incident.workload}: {incident.what}: {'+'.join(m['route'] for m in firing) or 'nothing'} "
            f"after {after / MINUTE:.1f} min; then {', '.join(m['status'] for m in own[1:])}; cause {cause}"
        )
    print(f"{len(days.planned) + len(COMMANDS)} planned changes and harmless accidents: {len(left)} messages")
    for message in left:
        print(f"  WRONG {message['at']} {message['subject']} {message['route']} {message['status']}")
    for workload in workloads:
        counted, known = workload["errorBudget"]["spentSeconds"], days.outage[workload["name"]] / SECOND
        print(f"{workload['name']}: {counted} s of its error budget are spent; the simulation has {known:.0f} s")
