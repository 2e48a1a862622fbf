"""One HTTP/1.1 connection: parses requests and writes responses and streams, one at a time and in order.

httptools parses. `App` gets each request when it is complete.
"""

import asyncio
import ssl
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from hashlib import sha256
from http import HTTPStatus
from typing import Any, Protocol
from urllib.parse import unquote

import httptools

from quorate.simulator.apiserver.access.authenticate import Certificate
from quorate.simulator.server.simple_request import add_header, parse_simple

MAX_BODY_BYTES = 3 * 1024 * 1024
"""Bytes of a request body (kube-apiserver's limit)."""
MAX_HEADER_BYTES = 1 << 20
"""Bytes of a request line with its headers (Go: http.DefaultMaxHeaderBytes)."""
MAX_PIPELINED = 16
"""Requests that may wait behind the current one. Beyond that the connection stops reading."""
Headers = tuple[tuple[str, str], ...]


@dataclass(slots=True)
class Request:
    """An HTTP request.

    path        decoded
    query       not decoded
    headers     by lower-case name (see `add_header`); requests may share them
    too_large   the body exceeds MAX_BODY_BYTES and was dropped
    """

    method: str
    path: str
    query: bytes
    headers: dict[str, str]
    certificate: Certificate | None
    keep_alive: bool
    body: bytes = b""
    too_large: bool = False


class Application(Protocol):
    """Handles requests: it calls the connection's `reply` or `begin`, at once or later."""

    def handle_request(self, request: Request, connection: "Connection") -> None: ...


class Listener:
    """Creates the connections of a listening socket. `connections` are the open ones."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.connections: set[Connection] = set()

    def __call__(self) -> "Connection":
        return Connection(self)

    def close_idle(self, since: float) -> None:
        """Close connections without a request since this time of the event loop."""
        for connection in tuple(self.connections):
            if not connection.busy and connection.active < since:
                connection.close()


class Connection(asyncio.Protocol):
    """`on_close` is called if the client disconnects during a response, `on_writable` when it reads again."""

    __slots__ = (
        "_body",
        "_certificate",
        "_closing",
        "_header_bytes",
        "_headers",
        "_is_between",
        "_is_head",
        "_is_reading",
        "_listener",
        "_loop",
        "_parser",
        "_parsing",
        "_request",
        "_target",
        "_transport",
        "_waiting",
        "active",
        "busy",
        "on_close",
        "on_writable",
        "paused",
    )

    def __init__(self, listener: Listener) -> None:
        self._listener = listener
        self._loop = asyncio.get_running_loop()
        self._parser = _parser(self)
        self._target, self._body = b"", bytearray()
        self._headers: dict[str, str] = {}
        self._parsing: Request | None = None  # the request whose body is being read
        self._header_bytes, self._is_head, self._is_reading, self._closing = 0, False, True, False
        self._is_between = True  # whether the parser expects a new request
        self._request: Request | None = None
        self._certificate: Certificate | None = None
        self._waiting: deque[Request] = deque()
        self.busy = self.paused = False
        self.active = self._loop.time()
        self.on_close: Callable[[], None] | None = None
        self.on_writable: Callable[[], None] | None = None

    # -- asyncio.Protocol

    def connection_made(self, transport: Any) -> None:
        self._transport: asyncio.Transport = transport
        self._listener.connections.add(self)
        tls: ssl.SSLObject | None = transport.get_extra_info("ssl_object")
        peer: Any = tls.getpeercert() if tls is not None else None
        if tls is not None and peer:
            self._certificate = _certificate(peer, tls.getpeercert(binary_form=True) or b"")

    def connection_lost(self, error: Exception | None) -> None:
        self._listener.connections.discard(self)
        self._closing = True
        self._waiting.clear()
        on_close, self.on_close, self.on_writable = self.on_close, None, None
        if on_close is not None:
            on_close()

    def pause_writing(self) -> None:
        self.paused = True

    def resume_writing(self) -> None:
        self.paused = False
        if self.on_writable is not None:
            self.on_writable()

    def data_received(self, data: bytes) -> None:
        simple = parse_simple(data) if self._is_between else None
        if simple is None:
            self._parse(data)
            return
        method, path, query, headers, body = simple
        self._waiting.append(Request(method, path, query, headers, self._certificate, True, body))
        self._handle_next()

    def _parse(self, data: bytes) -> None:
        self.active = self._loop.time()
        self._header_bytes += len(data)
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserUpgrade as upgrade:
            # Upgrades are not supported: respond as if the client had not requested one.
            rest = data[upgrade.args[0] :] if upgrade.args else b""
            self._parser = _parser(self)
            if rest:
                self._parse(rest)
        except httptools.HttpParserError:
            self._is_between = False
            self._handle_next()
            if self.busy:
                self.finish()  # the request before the malformed data still gets its response
            else:
                self._reject(b"400 Bad Request")
            return
        if self._parsing is None and self._header_bytes > MAX_HEADER_BYTES:
            self._reject(b"431 Request Header Fields Too Large")
        self._handle_next()

    # -- callbacks of the parser

    def on_message_begin(self) -> None:
        self._target, self._headers, self._header_bytes, self._is_between = b"", {}, 0, False

    def on_url(self, url: bytes) -> None:
        self._target += url

    def on_header(self, raw: bytes, value: bytes) -> None:
        add_header(self._headers, raw, value)

    def on_headers_complete(self) -> None:
        parser, headers = self._parser, self._headers
        url = httptools.parse_url(self._target)
        path = (url.path or b"").decode("ascii")
        if "%" in path:
            path = unquote(path)
        version = parser.get_http_version()
        keep_alive = version != "1.0" and parser.should_keep_alive()
        method = parser.get_method().decode("ascii")
        self._parsing = Request(method, path, url.query or b"", headers, self._certificate, keep_alive)
        if "expect" in headers and headers["expect"].lower() == "100-continue" and version != "1.0" and not self.busy:
            self._transport.write(b"HTTP/1.1 100 Continue\r\n\r\n")

    def on_body(self, part: bytes) -> None:
        request = self._parsing
        if request is None or request.too_large:
            return
        self._body += part
        if len(self._body) > MAX_BODY_BYTES:
            # Respond at once; the rest of the body is read and dropped.
            request.too_large = True
            self._body.clear()
            self._waiting.append(request)

    def on_message_complete(self) -> None:
        request, self._parsing, self._header_bytes = self._parsing, None, 0
        self._is_between = request is not None and request.keep_alive
        if request is None or request.too_large:
            return
        if self._body:
            request.body = bytes(self._body)
            self._body.clear()
        self._waiting.append(request)

    # -- for the application

    def reply(
        self,
        code: int,
        content: bytes | tuple[bytes, ...],
        content_type: str = "application/json",
        headers: Headers = (),
    ) -> None:
        """Send a complete response. `content` is its body, or the parts of it."""
        if self._closing:
            return
        close = self._request is None or not self._request.keep_alive
        size = len(content) if isinstance(content, bytes) else sum(map(len, content))
        before, after = _head(code, content_type, headers, close)
        head = b"%b%d%b" % (before, size, after) if code != 304 else before + after
        if self._is_head:
            self._transport.write(head)
        elif isinstance(content, bytes):
            self._transport.write(head + content)
        else:
            self._transport.writelines((head, *content))
        self._on_response_end()

    def begin(self, content_type: str, headers: Headers) -> None:
        """Begin a chunked response; `send` adds to it, `end` completes it."""
        if self._closing:
            return
        extra = "".join([f"{name}: {value}\r\n" for name, value in headers])
        if self._request is None or not self._request.keep_alive:
            extra += "Connection: close\r\n"
        head = f"{_RESPONSE_HEADS[200]}Content-Type: {content_type}\r\nTransfer-Encoding: chunked\r\n{extra}\r\n"
        self._transport.write(head.encode("latin-1", "replace"))

    def send(self, part: bytes) -> None:
        if part and not self._closing:
            self._transport.write(b"%x\r\n%b\r\n" % (len(part), part))

    def end(self) -> None:
        if not self._closing:
            self._transport.write(b"0\r\n\r\n")
            self._on_response_end()

    def abort(self) -> None:
        """Close at once and drop unsent data."""
        self._closing = True
        self._transport.abort()

    def close(self) -> None:
        """Close after all written data has been sent."""
        self._closing = True
        self._transport.close()

    @property
    def is_done(self) -> bool:
        """Whether it is closed and everything is sent. With TLS it then still waits for the client to close."""
        return self._closing and not self._transport.get_write_buffer_size()

    def finish(self) -> None:
        """Take no more requests: close after the current response."""
        if not self.busy:
            self.close()
        elif self._request is not None:
            self._request.keep_alive = False

    # -- the queue of pipelined requests

    def _handle_next(self) -> None:
        waiting = self._waiting
        while waiting and not self.busy and not self._closing:
            request = self._request = waiting.popleft()
            self.busy, self._is_head = True, request.method == "HEAD"
            self._listener.app.handle_request(request, self)
        full = len(waiting) >= MAX_PIPELINED
        if full == self._is_reading and not self._closing:
            self._is_reading = not full
            (self._transport.pause_reading if full else self._transport.resume_reading)()

    def _on_response_end(self) -> None:
        self.busy = False
        self.on_close = self.on_writable = None
        self.active = self._loop.time()
        if self._request is None or not self._request.keep_alive:
            self.close()
        elif self._waiting:
            self._loop.call_soon(self._handle_next)

    def _reject(self, status: bytes) -> None:
        if not self._closing:
            self._transport.write(b"HTTP/1.1 " + status + b"\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
            self.close()


def _parser(connection: Connection) -> Any:
    parser = httptools.HttpRequestParser(connection)
    if hasattr(parser, "set_dangerous_leniencies"):
        # Data after a request with "Connection: close" must not prevent its response.
        parser.set_dangerous_leniencies(lenient_data_after_close=True)
    return parser


@lru_cache(maxsize=32)
def _head(code: int, content_type: str, headers: Headers, close: bool) -> tuple[bytes, bytes]:
    """Return the head of a response before and after the number in Content-Length. 304 Not Modified describes no content."""
    before, after = _RESPONSE_HEADS[code], "".join([f"{name}: {value}\r\n" for name, value in headers])
    if code != 304:
        before, after = f"{before}Content-Type: {content_type}\r\nContent-Length: ", f"\r\n{after}"
    after += "Connection: close\r\n\r\n" if close else "\r\n"
    return before.encode("latin-1", "replace"), after.encode("latin-1", "replace")


def _response_head(code: int) -> str:
    """Return the status line and Cache-Control, which kube-apiserver sends with every response."""
    try:
        phrase = HTTPStatus(code).phrase
    except ValueError:
        phrase = ""
    return f"HTTP/1.1 {code} {phrase}\r\nCache-Control: no-cache, private\r\n"


_RESPONSE_HEADS = {code: _response_head(code) for code in range(100, 600)}


def _certificate(subject: dict[str, Any], raw: bytes) -> Certificate:
    """Return name, groups and hash of a client certificate that the TLS layer has verified."""
    parts = [pair for group in subject.get("subject", ()) for pair in group]
    name = next((value for key, value in parts if key == "commonName"), "")
    return Certificate(name, tuple(v for k, v in parts if k == "organizationName"), sha256(raw).hexdigest())
