"""Serve the metrics of a live cluster: `quorate metrics`."""

import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.monitoring.metrics import CONTENT_TYPE, ChangeMetrics, Exposition, ends_attaching, family_text
from quorate.monitoring.metrics import all_metrics as shown_kinds
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import ClusterError
from quorate.sources.cluster.reflector import Reflector, kind_of
from quorate.system.listening import ListenError

if TYPE_CHECKING:
    from quorate.system.http_server import RouteServer

LIST_TIMEOUT = 60.0
"""Seconds in which `export_once` must have listed everything."""


@dataclass(frozen=True, slots=True)
class ExportOptions:
    kubeconfig: Path | None = None
    context: str | None = None
    namespace: str = ""
    listen: str = "127.0.0.1"
    port: int = 0


class ClusterMetrics:
    """The metrics of a live cluster. Starts to read on construction. Raises ClusterError."""

    def __init__(self, options: ExportOptions, log: Callable[[str], None]) -> None:
        self._exposition, self._changes = Exposition(), ChangeMetrics()
        cluster = connect(options.kubeconfig, options.context)
        self.source = cluster.source
        resources = [kind.resource for kind in shown_kinds()]
        self.reflector = Reflector(cluster, resources, log, options.namespace, on_change=self._on_change)
        self.reflector.start()

    def close(self) -> None:
        self.reflector.stop()

    def metrics(self) -> bytes:
        now = self.reflector.now()
        text = self.reflector.read(lambda objects: self._exposition.render(objects, now) + self._changes.render())
        return text + self._reader_metrics()

    def _on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        # A simulated cluster is asked for its time, which is too slow for every change.
        now = self.reflector.now() if ends_attaching(resource, old, new) else 0
        self._changes.on_change(resource, old, new, now)

    def readiness(self) -> tuple[bool, str]:
        missing = "".join(f"{resource}: {message}\n" for resource, message in sorted(self.reflector.unread.items()))
        if self.reflector.wait_for_sync():
            return True, f"ok\n{missing}"
        return False, f"not listed yet: {', '.join(self.reflector.unsynced())}\n{missing}"

    def _reader_metrics(self) -> bytes:
        """Return metrics of the reflector itself, under kube-state-metrics' names, and the unreadable resources."""
        attempts, out = self.reflector.attempts, b""
        for name, counts in (("list", attempts.lists), ("watch", attempts.watches)):
            samples = [
                ((("resource", f"*{kind.version}.{kind.kind}"), ("result", result)), count)
                for (resource, result), count in sorted(counts.copy().items())
                if (kind := kind_of(resource))
            ]
            out += family_text(f"kube_state_metrics_{name}_total", f"Number of total resource {name} calls.", samples)
        unread = [((("resource", resource),), 1) for resource in sorted(self.reflector.unread.copy())]
        return out + family_text("quorate_unread", "Resources that cannot be read.", unread)


def metrics_server(metrics: ClusterMetrics, host: str, port: int) -> "RouteServer":
    """Return a server, not yet started, of /metrics for Prometheus, /livez and /readyz for a kubelet. Raises ListenError."""
    from quorate.system.http_server import TEXT, RequestError, Route, RouteServer  # `export_once` serves nothing

    def readiness(_: object) -> bytes:
        is_ready, message = metrics.readiness()
        if not is_ready:
            raise RequestError(503, message.rstrip())
        return message.encode()

    routes = {
        "/": Route(b"Metrics are at /metrics; /livez and /readyz report its health.\n", TEXT),
        "/metrics": Route(lambda _: metrics.metrics(), CONTENT_TYPE),
        "/readyz": Route(readiness, TEXT),
        **dict.fromkeys(("/livez", "/healthz"), Route(b"ok\n", TEXT)),
    }
    return RouteServer(host, port, routes)


def export(options: ExportOptions, ready: Callable[[str, str], None], log: Callable[[str], None]) -> None:
    """Serve until interrupted. Calls `ready` with the cluster's name and the URL of the metrics.

    Raises ClusterError, ListenError.
    """
    with closing(ClusterMetrics(options, log)) as metrics:
        server = metrics_server(metrics, options.listen, options.port)
        try:
            server.start()
            ready(metrics.source, f"{server.url}/metrics")
            while True:
                time.sleep(60)
        finally:
            server.stop()


def export_once(options: ExportOptions, log: Callable[[str], None]) -> bytes:
    """Return the current metrics. Raises ClusterError."""
    with closing(ClusterMetrics(options, log)) as metrics:
        if not metrics.reflector.wait_for_sync(LIST_TIMEOUT):
            missing = ", ".join(metrics.reflector.unsynced())
            raise ClusterError(f"{metrics.source}: not listed within {LIST_TIMEOUT:.0f} s: {missing}")
        if len(metrics.reflector.unread) == len(shown_kinds()):
            messages = sorted(set(metrics.reflector.unread.values()))
            raise ClusterError(f"{metrics.source}: nothing can be read: {'; '.join(messages)}")
        return metrics.metrics()


__all__ = ["ClusterError", "ClusterMetrics", "ExportOptions", "ListenError", "export", "export_once"]
