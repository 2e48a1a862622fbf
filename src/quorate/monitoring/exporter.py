"""A small HTTP server: /metrics for Prometheus, /livez and /readyz for a kubelet's probes."""

import socket
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Protocol

from quorate.simulator.server.serve import ListenError


class MetricsSource(Protocol):
    """The metrics to serve."""

    def metrics(self) -> bytes:
        """Return the metrics in Prometheus' text format."""
        ...

    def readiness(self) -> tuple[bool, str]:
        """Return whether the metrics are complete, and what is missing."""
        ...


class Exporter:
    """Listens from construction, responds from `serve` on. `port` 0 takes a free one. Raises ListenError."""

    def __init__(self, host: str, port: int, source: MetricsSource, content_type: str) -> None:
        handler = type("Bound", (_Handler,), {"source": source, "metrics_type": content_type})
        server = _IPv6Server if ":" in host else _Server
        try:
            self._server = server((host, port), handler)
        except OSError as error:
            reason = error.strerror or str(error)
            raise ListenError(
                f"cannot listen on {host}:{port}: {reason}. Choose another with --port or --listen."
            ) from None
        url_host = f"[{host}]" if ":" in host else host
        self.url = f"http://{url_host}:{self._server.server_address[1]}"

    def serve(self) -> None:
        """Serve until `stop` is called or an exception interrupts."""
        try:
            self._server.serve_forever(poll_interval=0.2)
        finally:
            self._server.server_close()

    def stop(self) -> None:
        """End `serve`. Call it from another thread."""
        self._server.shutdown()

    def in_background(self) -> Callable[[], None]:
        """Serve from a new thread. Return a function that stops it."""
        thread = threading.Thread(target=self.serve, name="exporter", daemon=True)
        thread.start()

        def stop() -> None:
            self.stop()
            thread.join()

        return stop


class _Server(ThreadingHTTPServer):
    daemon_threads = True


class _IPv6Server(_Server):
    address_family = socket.AF_INET6


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    timeout = 60
    source: MetricsSource
    metrics_type: str

    def do_GET(self) -> None:
        match self.path.partition("?")[0]:
            case "/metrics":
                self._answer(200, self.source.metrics(), self.metrics_type)
            case "/livez" | "/healthz":
                self._answer(200, b"ok\n")
            case "/readyz":
                ready, message = self.source.readiness()
                self._answer(200 if ready else 503, message.encode())
            case "/":
                self._answer(200, b"Metrics are at /metrics; /livez and /readyz report its health.\n")
            case _:
                self._answer(404, b"Nothing here: metrics are at /metrics.\n")

    do_HEAD = do_GET

    def _answer(self, code: int, body: bytes, content_type: str = "text/plain; charset=utf-8") -> None:
        self.send_response(code)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Do not log requests."""
