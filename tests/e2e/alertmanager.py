"""A real Alertmanager with a given configuration, and a client for its HTTP API."""

import json
import urllib.request
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.e2e.prometheus import ALERTMANAGER, free_port, running, webhooks

NOWHERE = {"route": {"receiver": "nobody"}, "receivers": [{"name": "nobody"}]}
needs_alertmanager = pytest.mark.skipif(
    ALERTMANAGER is None, reason="no Alertmanager here: tools/prometheus.sh fetches it"
)


class RunningAlertmanager:
    def __init__(self, url: str) -> None:
        self.url = url

    def call(self, path: str, body: Any = None, method: str | None = None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json"}
        request = urllib.request.Request(f"{self.url}/api/v2/{path}", data, headers, method=method)
        with urllib.request.urlopen(request, timeout=300) as response:
            return json.loads(response.read() or "null")

    def fire(self, alerts: Iterable[Mapping[str, str]]) -> None:
        """Send alerts, each given by its labels."""
        self.call("alerts", [{"labels": labels, "endsAt": "2100-01-01T00:00:00Z"} for labels in alerts])

    def status(self, labels: Mapping[str, str]) -> dict[str, Any]:
        """Return `state`, `silencedBy` and `inhibitedBy` of the alert with these labels."""
        return next(alert["status"] for alert in self.call("alerts") if alert["labels"] == labels)

    def silences(self, namespace: str) -> list[dict[str, Any]]:
        """Return the silences in a namespace, also the expired ones."""
        found: list[dict[str, Any]] = self.call(f"silences?filter=namespace%3D{namespace}")
        return found


def minutes_left(silence: Mapping[str, Any]) -> int:
    """Return how long a silence was to last when it was last written; 0 if that has expired it."""
    return round(
        (datetime.fromisoformat(silence["endsAt"]) - datetime.fromisoformat(silence["updatedAt"])).total_seconds() / 60
    )


@contextmanager
def alertmanager_with(
    folder: Path, configuration: Mapping[str, Any] = NOWHERE, port: int = 0
) -> Iterator[RunningAlertmanager]:
    assert ALERTMANAGER is not None
    file = folder / "alertmanager.yaml"
    file.write_text(yaml.safe_dump(configuration))
    address = f"127.0.0.1:{port or free_port()}"
    command = [
        ALERTMANAGER,
        f"--config.file={file}",
        f"--storage.path={folder / 'am'}",
        f"--web.listen-address={address}",
        "--cluster.listen-address=",
        "--log.level=warn",
    ]
    with running(command, folder / "alertmanager.log", f"http://{address}/-/ready"):
        yield RunningAlertmanager(f"http://{address}")


@contextmanager
def alertmanager(folder: Path) -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """Yield the address of an Alertmanager and the webhooks that it has sent, one for each alert."""
    timing = {"group_wait": "1s", "group_interval": "1s", "repeat_interval": "1h"}
    route = {"receiver": "hook", "group_by": ["..."], **timing}
    with webhooks() as (hook, posted):
        receivers = [{"name": "hook", "webhook_configs": [{"url": hook}]}]
        with alertmanager_with(folder, {"route": route, "receivers": receivers}) as server:
            yield server.url.removeprefix("http://"), posted
