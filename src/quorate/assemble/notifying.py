"""Send the alerts of watched workloads to the destinations of `--notify`."""

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import orjson

from quorate.diagnosis.request import DiagnosisRequest, DiagnosisResult
from quorate.edge.destinations import Destination, parse_destination
from quorate.edge.notifications import DeliveryError, post
from quorate.kernel.clock import Instant
from quorate.watch.workload import Alert, Workload


class Notifier:
    """Posts each new alert of a workload to the webhooks. Every thread may call it."""

    def __init__(
        self, destinations: Sequence[Destination], diagnose: Callable[[DiagnosisRequest], DiagnosisResult],
        database: Path, cluster: str, page_url: str, log: Callable[[str], None],
    ) -> None:  # fmt: skip
        self._destinations, self._log = destinations, log
        self._told: dict[str, set[str]] = {}

    def start(self) -> None:
        self._pool = ThreadPoolExecutor(1)

    def close(self) -> None:
        self._pool.shutdown()

    def update(self, changed: Sequence[Workload], removed: Sequence[str], now: Instant) -> None:
        for workload in changed:
            alerts = [a for a in workload.alerts if not a.silenced]
            if any(a.name not in self._told.get(workload.id, ()) for a in alerts):
                route = "page" if any(a.severity == "critical" for a in alerts) else "ticket"
                body = {"kind": "firing", "route": route, "workload": workload.id, "at": now, "alerts": alerts}
                self._pool.submit(self._post, orjson.dumps(body), f"{workload.id}@{now}")
            self._told[workload.id] = {a.name for a in alerts}

    def _post(self, body: bytes, key: str) -> None:
        for destination in self._destinations:
            try:
                post(destination.url, body, key)
            except DeliveryError as error:
                self._log(f"{destination.label}: {error}")

    def receive(self, body: bytes) -> None:
        raise ValueError("alerts of Alertmanager are not accepted")

    def received(self) -> Mapping[str, tuple[Alert, ...]]:
        return {}

    def warnings(self) -> tuple[str, ...]:
        return ()


__all__ = ["Destination", "Notifier", "parse_destination"]
