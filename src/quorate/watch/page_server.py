"""An HTTP server for a live page: files for everybody, data for clients with the token, and server-sent events.

The token travels in the Authorization header only. A cookie would also go to every other port of localhost.
"""

import contextlib
import gzip
import hmac
import ipaddress
import logging
import socket
import socketserver
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from quorate.simulator.server.serve import ListenError

MAX_STREAMS, MAX_CONNECTIONS = 32, 256
MIN_COMPRESSED_BYTES = 8 * 1024
STREAM_PAUSE = 0.2
"""Seconds between two events at least. What changes meanwhile goes into one event."""
TEXT, JSON = "text/plain; charset=utf-8", "application/json"
HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'"
    ),
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-store",
}
log = logging.getLogger(__name__)


class RequestError(Exception):
    """The client gets this status code, and the message as a line of text."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


@dataclass(frozen=True, slots=True)
class PageRequest:
    query: Mapping[str, str]
    body: bytes


@dataclass(frozen=True, slots=True)
class Route:
    """`respond` returns a body, or the data of server-sent events, a line each. It may raise RequestError.

    public     whether it needs no token
    max_body   in bytes
    """

    respond: Callable[[PageRequest], bytes | Iterator[bytes]]
    content_type: str = JSON
    method: str = "GET"
    public: bool = False
    max_body: int = 0


class RouteServer(socketserver.ThreadingTCPServer):
    """Listens from construction, responds from `start` on. `port` 0 takes a free one. Raises ListenError."""

    daemon_threads = allow_reuse_address = True
    request_queue_size = 128

    def __init__(self, host: str, port: int, token: str, routes: Mapping[str, Route]) -> None:
        if not token:
            raise ValueError("the token is empty")
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        try:
            super().__init__((host, port), _Handler)
        except (OSError, OverflowError) as error:
            reason = getattr(error, "strerror", None) or str(error)
            raise ListenError(
                f"cannot listen on {host}:{port}: {reason}. Choose another with --port or --listen."
            ) from None
        address = ipaddress.ip_address(self.socket.getsockname()[0])
        name = "localhost" if address.is_unspecified else f"[{host}]" if ":" in host else host
        self.url = f"http://{name}:{self.server_address[1]}"
        self.host, self.on_loopback = host, address.is_loopback
        self.token, self.routes = token.encode(), routes
        self.streams = threading.BoundedSemaphore(MAX_STREAMS)
        self.stopped = threading.Event()
        self._connections: set[socket.socket] = set()
        self._thread = threading.Thread(target=self.serve_forever, args=(0.1,), name="page", daemon=True)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        """Stop listening, and close every connection."""
        self.stopped.set()
        if self._thread.is_alive():
            self.shutdown()
            self._thread.join()
        self.server_close()
        for connection in self._connections.copy():
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def verify_request(self, request: Any, client_address: Any) -> bool:
        self._connections.add(request)
        return len(self._connections) <= MAX_CONNECTIONS

    def close_request(self, request: Any) -> None:
        self._connections.discard(request)
        super().close_request(request)

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Log one line instead of a traceback, and nothing about a client that has left."""
        error = sys.exception()
        if not isinstance(error, OSError) and not self.stopped.is_set():
            log.error("a request to the page failed: %r", error)


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    timeout = 20  # also for writes: a client that does not read its events is dropped
    disable_nagle_algorithm = True
    server: RouteServer

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        try:
            route = self._admit(path)
            result = route.respond(PageRequest(dict(parse_qsl(query)), self._read_body(route.max_body)))
        except RequestError as error:
            self._refuse(error.code, str(error))
        except Exception as error:
            log.error("%s %s failed: %r", self.command, path, error)
            self._refuse(500, f"The request failed ({type(error).__name__}). The server's output has the reason.")
        else:
            if isinstance(result, bytes):
                self._send(200, result, route.content_type)
            else:
                self._stream(result)

    do_HEAD = do_POST = do_GET

    def _admit(self, path: str) -> Route:
        route = self.server.routes.get(path)
        if route is None:
            raise RequestError(404, "Nothing is here. The page is at /.")
        if route.method != self.command.replace("HEAD", "GET"):
            raise RequestError(405, f"Use {route.method}.")
        if route.public:
            if self.server.on_loopback and not self._names_this_machine():
                raise RequestError(403, f"This server answers to its own address only. Open {self.server.url}.")
            return route
        if self._from_other_site():
            raise RequestError(403, "Requests from other sites are refused.")
        # Any Host will do from here on: a page under a rebound name has an origin of its own, and so no token.
        scheme, _, token = self.headers.get("Authorization", "").partition(" ")
        if scheme.lower() != "bearer" or not hmac.compare_digest(token.strip().encode("latin-1"), self.server.token):
            raise RequestError(401, "The token is missing or wrong. Send it as: Authorization: Bearer TOKEN")
        return route

    def _names_this_machine(self) -> bool:
        """Whether the Host header is something that DNS rebinding cannot produce."""
        try:
            name = urlsplit(f"//{self.headers.get('Host', '')}").hostname or ""
            if name not in ("localhost", self.server.host):
                ipaddress.ip_address(name)
        except ValueError:
            return False
        return True

    def _from_other_site(self) -> bool:
        """Decide as Go's http.CrossOriginProtection does, which also holds behind a proxy that changes the Host."""
        if site := self.headers.get("Sec-Fetch-Site"):
            return site not in ("same-origin", "none")
        origin = self.headers.get("Origin")
        return origin is not None and origin.partition("://")[2] != self.headers.get("Host")

    def _read_body(self, limit: int) -> bytes:
        length = self.headers.get("Content-Length", "0")
        if "Transfer-Encoding" in self.headers or not length.isdecimal():
            raise RequestError(411, "Send the body with a Content-Length.")
        if len(length) > 12 or int(length) > limit:
            raise RequestError(413, f"The body may have {limit} bytes at most.")
        try:
            return self.rfile.read(int(length))
        except OSError:
            raise RequestError(408, "The body did not arrive.") from None

    def _refuse(self, code: int, message: str) -> None:
        # The body may be unread, so no further request can follow on this connection.
        headers = {"Connection": "close", **({"WWW-Authenticate": "Bearer"} if code == 401 else {})}
        self._send(code, f"{message}\n".encode(errors="replace"), TEXT, headers)

    def _send(self, code: int, body: bytes, content_type: str, headers: Mapping[str, str] = {}) -> None:
        accepted = [encoding.strip() for encoding in self.headers.get("Accept-Encoding", "").split(",")]
        if len(body) >= MIN_COMPRESSED_BYTES and "gzip" in accepted:
            body, headers = gzip.compress(body, 1), {**headers, "Content-Encoding": "gzip"}
        self._send_head(code, {"Content-Type": content_type, "Content-Length": str(len(body)), **headers})
        if self.command != "HEAD":
            self.wfile.write(body)

    def _send_head(self, code: int, headers: Mapping[str, str]) -> None:
        self.send_response_only(code)
        for name, value in {**HEADERS, **headers}.items():
            self.send_header(name, value)
        self.end_headers()

    def _stream(self, events: Iterator[bytes]) -> None:
        if not self.server.streams.acquire(blocking=False):
            self._refuse(503, f"{MAX_STREAMS} pages are open already. Close one of them.")
            return
        try:
            # X-Accel-Buffering: nginx would hold the events back.
            headers = {"Content-Type": "text/event-stream", "Connection": "close", "X-Accel-Buffering": "no"}
            self._send_head(200, headers)
            for data in events if self.command != "HEAD" else ():
                self.wfile.write(b"data: " + data + b"\n\n")
                if self.server.stopped.wait(STREAM_PAUSE):
                    break
        finally:
            self.server.streams.release()

    def log_message(self, format: str, *args: object) -> None:
        """Do not log requests."""
