"""A real Prometheus, and a real Alertmanager where there is one, with rules in fast motion."""

import json
import re
import socket
import subprocess
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import quote

import yaml
from tests.programs import program

PROMETHEUS = program("prometheus")
ALERTMANAGER = program("prometheus-alertmanager", "alertmanager")
PATIENCE = 300.0
SCRAPE, HOLD, WINDOW = "1s", "1s", "5s"


def discovers() -> bool:
    """Whether this Prometheus supports kubernetes_sd. Debian 12's build does not."""
    return PROMETHEUS is not None and b"discovery/kubernetes" in Path(PROMETHEUS).read_bytes()


def free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        port: int = found.getsockname()[1]
        return port


def hurried(rules: str) -> str:
    """Return the rules with seconds instead of minutes in `for`, ranges and offsets: the world does not change during the test."""
    document = yaml.safe_load(rules)
    for group in document["groups"]:
        for rule in group["rules"]:
            rule["for"] = HOLD
            rule["expr"] = re.sub(r"\[\d+[mh]\]", f"[{WINDOW}]", rule["expr"])
            rule["expr"] = re.sub(r"offset \d+[mh]", f"offset {WINDOW}", rule["expr"])
    return yaml.safe_dump(document)


def until(call: Callable[[], Any], what: str) -> Any:
    end = time.monotonic() + PATIENCE
    while not (found := call()):
        assert time.monotonic() < end, f"not within {PATIENCE:.0f} s: {what}"
        time.sleep(0.1)
    return found


class Prometheus:
    """A client for the HTTP API of a running Prometheus."""

    def __init__(self, url: str) -> None:
        self.url = url

    def get(self, path: str) -> Any:
        with urllib.request.urlopen(f"{self.url}/api/v1/{path}", timeout=300) as answer:
            return json.load(answer)["data"]

    def query(self, expr: str) -> list[dict[str, Any]]:
        """Return the samples, each as {"metric": labels, "value": [time, text]}."""
        found: list[dict[str, Any]] = self.get(f"query?query={quote(expr)}")["result"]
        return found

    def firing(self) -> list[dict[str, Any]]:
        return [alert for alert in self.get("alerts")["alerts"] if alert["state"] == "firing"]

    def targets(self, state: str = "active") -> list[dict[str, Any]]:
        """Return the active targets; with "any" also the dropped ones."""
        found = self.get(f"targets?state={state}")
        return [*found["activeTargets"], *found["droppedTargets"]]


@contextmanager
def running(command: list[str], log: Path, alive: str) -> Iterator[None]:
    """Start a process, wait until the URL `alive` responds, and stop the process at the end."""
    with log.open("wb") as out:
        process = subprocess.Popen(command, stdout=out, stderr=subprocess.STDOUT, cwd=log.parent)
        try:

            def answers() -> bool:
                assert process.poll() is None, log.read_text()
                try:
                    with urllib.request.urlopen(alive, timeout=300) as answer:
                        return bool(answer.status == 200)
                except OSError:
                    return False

            until(answers, alive)
            yield
        finally:
            process.terminate()
            try:
                process.wait(300)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


@contextmanager
def prometheus(
    folder: Path, scrapes: list[dict[str, Any]], rules: str = "", alertmanager: str = ""
) -> Iterator[Prometheus]:
    assert PROMETHEUS is not None
    config: dict[str, Any] = {
        "global": {"scrape_interval": SCRAPE, "scrape_timeout": SCRAPE, "evaluation_interval": SCRAPE},
        "scrape_configs": scrapes,
    }
    if rules:
        (folder / "rules.yaml").write_text(rules)
        config["rule_files"] = ["rules.yaml"]
    if alertmanager:
        config["alerting"] = {"alertmanagers": [{"static_configs": [{"targets": [alertmanager]}]}]}
    file = folder / "prometheus.yaml"
    file.write_text(yaml.safe_dump(config))
    address = f"127.0.0.1:{free_port()}"
    command = [
        PROMETHEUS,
        f"--config.file={file}",
        f"--storage.tsdb.path={folder / 'tsdb'}",
        f"--web.listen-address={address}",
        "--log.level=warn",
    ]
    with running(command, folder / "prometheus.log", f"http://{address}/-/ready"):
        yield Prometheus(f"http://{address}")


@contextmanager
def webhooks() -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """Yield the URL of a webhook receiver and the list of the bodies that it has received."""
    posted: list[dict[str, Any]] = []

    class Taking(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            posted.append(json.loads(self.rfile.read(int(self.headers["content-length"]))))
            self.send_response(200)
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Taking)
    thread = threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True)
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_address[1]}/", posted
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
