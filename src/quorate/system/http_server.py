"""The one way to serve HTTP: aiohttp, with limits on all that a client can make a server keep or wait for.

    async with serving(open_socket(host, port), handler): ...       in a running event loop
    RouteServer(host, port, routes).start()                         blocking functions, from a thread of its own

aiohttp parses, frames and limits sizes. It has no limit on connections, on the time for a request's head, or on clients
that do not read; `_Connection` adds these. Only commands that serve import this module: aiohttp is slow to load.
"""

import asyncio
import asyncio.sslproto
import gzip
import logging
import math
import socket
import ssl
import sys
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from typing import Any, cast

from aiohttp import HttpVersion11, web
from aiohttp.http import HttpProcessingError

from quorate.system.listening import open_socket, url_of

MAX_CONNECTIONS = 2048
"""Fewer if the process may not open so many files. A new connection replaces the one that has waited longest for a request."""
MAX_TARGET_BYTES, MAX_HEADER_BYTES, MAX_HEADERS = 64 * 1024, 16 * 1024, 64
"""Of a request's path and query, and of each header. Together they make 1 MiB, as in Go. Trailers count as headers."""
MAX_REQUEST_BYTES = 8 * 1024 * 1024
"""The most that may arrive before the next request is handled: pipelined requests, chunk framing, a rejected body."""
HEAD_TIMEOUT = 20.0
"""Seconds for the TLS handshake and the head of the first request; for later heads from their first byte on."""
BODY_TIMEOUT = 30.0
WRITE_TIMEOUT = 30.0
"""Seconds in which a client must read what has been sent to it."""
IDLE_TIMEOUT = 90.0
"""Seconds between two requests (kube-apiserver: IdleTimeout)."""
SHUTDOWN_GRACE = 1.0
"""Seconds for running requests to finish when the server stops."""
CHECK_INTERVAL = 1.0
"""Seconds between two searches for connections whose time is up."""
BUFFER_BYTES = 32 * 1024
"""The size of a connection's read buffers."""
ACCEPTED_AT_ONCE, RESERVED_FILES = 32, 200
"""The reserve is for other files, and for connections that are accepted before older ones are closed."""
TEXT, JSON = "text/plain; charset=utf-8", "application/json"

Handler = Callable[[web.BaseRequest], Awaitable[web.StreamResponse]]
"""It is cancelled if the client disconnects."""

log = logging.getLogger(__name__)
# aiohttp logs a traceback for each malformed request, with which any client could fill the terminal.
log.addFilter(lambda record: not (record.exc_info and isinstance(record.exc_info[1], HttpProcessingError)))


class RequestError(Exception):
    """A request is rejected with this HTTP status code. The message is for the client."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


async def read_body(request: web.BaseRequest, limit: int) -> bytes:
    """Return a body of at most `limit` bytes. Authenticate the client first. Raises RequestError (408, 413)."""
    if not request.body_exists:
        return b""
    body, content = b"", request.content
    if (request.content_length or 0) <= limit:
        body = content.read_nowait() if content.is_eof() else await _wait_for_body(request, limit + 1)
    if max(len(body), request.content_length or 0) > limit:
        raise RequestError(413, f"Request entity too large: limit is {limit}")
    return body


async def _wait_for_body(request: web.BaseRequest, most: int) -> bytes:
    if request.headers.get("Expect", "").lower() == "100-continue" and request.version == HttpVersion11:
        await request.writer.write(b"HTTP/1.1 100 Continue\r\n\r\n")
    body, connection = bytearray(), cast(_Connection, request.protocol)
    connection.awaits_body = True
    try:
        async with asyncio.timeout(BODY_TIMEOUT):
            while len(body) < most and (part := await request.content.readany()):
                body += part
    except TimeoutError:
        raise RequestError(408, f"The request's body did not arrive within {BODY_TIMEOUT:g} s") from None
    finally:
        connection.awaits_body = False
    return bytes(body)


async def compressed_response(
    request: web.BaseRequest, code: int, body: bytes, headers: Iterable[tuple[str, str]], above: int
) -> web.Response:
    """Return a response, with gzip if the body has more than `above` bytes and the client accepts it.

    aiohttp's own compression has no choice of level. This is level 1, as in kube-apiserver, and several times as fast.
    """
    if len(body) > above and "gzip" in map(str.strip, request.headers.get("Accept-Encoding", "").split(",")):
        body = await asyncio.to_thread(gzip.compress, body, 1, mtime=0)
        headers = (*headers, ("Content-Encoding", "gzip"), ("Vary", "Accept-Encoding"))
    return web.Response(status=code, body=body, headers=headers)


@asynccontextmanager
async def serving(
    listening: socket.socket,
    handler: Handler,
    tls: ssl.SSLContext | None = None,
    max_connections: int = MAX_CONNECTIONS,
) -> AsyncIterator[None]:
    """Serve within the `async with` block, then close the socket and all connections.

    Running requests get `SHUTDOWN_GRACE` seconds, unless an exception or a cancellation ends the block.
    """
    if tls is not None:
        # asyncio would fill 256 KiB for each connection before its handshake, and allocate as much for each read.
        asyncio.sslproto.SSLProtocol.max_size = BUFFER_BYTES
    loop = asyncio.get_running_loop()
    server = _Server(handler, tls, min(max_connections, _available_files()))
    acceptor = await loop.create_server(server, sock=listening, backlog=ACCEPTED_AT_ONCE)
    listening.listen(socket.SOMAXCONN)  # asyncio has also set the kernel's queue to `backlog`
    checking = asyncio.create_task(server.enforce_deadlines())
    grace = 0.0
    try:
        yield
        grace = SHUTDOWN_GRACE
    finally:
        checking.cancel()
        with suppress(NotImplementedError):  # on Windows
            loop.remove_reader(listening)
        await _let_callbacks_run()  # asyncio leaks a connection that it has just accepted if its server closes
        acceptor.close()
        await server.close_connections(grace)


async def _let_callbacks_run() -> None:
    """To open or close a connection takes asyncio a few turns of its loop."""
    for _ in range(4):
        await asyncio.sleep(0)


def _available_files() -> int:
    if sys.platform == "win32":
        return sys.maxsize
    import resource

    allowed = resource.getrlimit(resource.RLIMIT_NOFILE)[0]
    return sys.maxsize if allowed == resource.RLIM_INFINITY else max(allowed - RESERVED_FILES, allowed // 2)


class _Server(web.Server):
    """Creates the connections of one listening socket. `open` has them in the order of their last requests."""

    def __init__(self, handler: Handler, tls: ssl.SSLContext | None, max_connections: int) -> None:
        super().__init__(self._handle, handler_cancellation=True)
        self._handler, self.tls, self._max_connections = handler, tls, max_connections
        self.open: dict[_Connection, None] = {}

    def __call__(self) -> "_Connection":
        return _Connection(self)

    async def _handle(self, request: web.BaseRequest) -> web.StreamResponse:
        connection = cast(_Connection, request.protocol)
        connection.is_busy = connection.has_served = True
        connection.head_due, connection.received = math.inf, 0
        if connection in self.open:
            self.open[connection] = self.open.pop(connection)
        try:
            return await self._handler(request)
        finally:
            connection.is_busy = False

    def add(self, connection: "_Connection") -> None:
        """Beyond the limit, close a connection that waits for a request, so that idle clients cannot lock others out."""
        if len(self.open) >= self._max_connections:
            waiting = (other for other in self.open if not other.is_busy or other.awaits_body)
            # Idle ones are closed first, but not those that have only just connected.
            newest = connection.head_due - CHECK_INTERVAL
            oldest = min(waiting, key=lambda other: other.has_served or other.head_due > newest, default=connection)
            oldest.abort()
            if oldest is connection:
                return
        self.open[connection] = None

    async def enforce_deadlines(self) -> None:
        while True:
            await asyncio.sleep(CHECK_INTERVAL)
            now = asyncio.get_running_loop().time()
            for connection in tuple(self.open):
                unread = connection.has_unsent_data
                connection.read_due = min(connection.read_due, now + WRITE_TIMEOUT) if unread else math.inf
                if min(connection.head_due, connection.read_due) < now:
                    connection.abort()

    async def close_connections(self, grace: float) -> None:
        try:
            with suppress(TimeoutError):
                async with asyncio.timeout(grace):
                    while any(connection.is_busy or connection.has_unsent_data for connection in self.open):
                        await asyncio.sleep(0.01)
        finally:
            for connection in tuple(self.open):
                connection.force_close()  # for the close_notify of TLS
                connection.abort()
            await _let_callbacks_run()


class _Connection(web.RequestHandler):
    """aiohttp's protocol. It starts TLS itself, so that connections count, and can be closed, during their handshakes, too.

    is_busy    the handler is running
    received   bytes since it was last called
    head_due   when the head of the next request must be complete, in the time of the event loop
    read_due   when the client must have read what is sent
    """

    def __init__(self, server: _Server) -> None:
        self._clock = (loop := asyncio.get_running_loop()).time
        super().__init__(
            server,
            loop=loop,
            logger=log,
            access_log=cast(Any, None),
            keepalive_timeout=IDLE_TIMEOUT,
            auto_decompress=False,
            max_line_size=MAX_TARGET_BYTES,
            max_field_size=MAX_HEADER_BYTES,
            max_headers=MAX_HEADERS,
            read_bufsize=BUFFER_BYTES,
        )
        self._server = server
        self.is_busy = self.awaits_body = self.has_served = False
        self.received = 0
        self.head_due, self.read_due = self._clock() + HEAD_TIMEOUT, math.inf

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._tcp = cast(asyncio.Transport, transport)
        self._server.add(self)
        if self._server.tls is None:
            super().connection_made(transport)
        else:
            self._handshake = asyncio.create_task(self._start_tls(self._server.tls))

    async def _start_tls(self, tls: ssl.SSLContext) -> None:
        secure = None
        with suppress(OSError):
            if not self._tcp.is_closing():
                secure = await asyncio.get_running_loop().start_tls(self._tcp, self, tls, server_side=True)
        if secure is None or self._tcp.is_closing():
            self.abort()
            return
        super().connection_made(secure)

    def data_received(self, data: bytes) -> None:
        self.received += len(data)
        if self.received > MAX_REQUEST_BYTES:
            self.abort()
            return
        if data and not self.is_busy and self.head_due == math.inf:
            self.head_due = self._clock() + HEAD_TIMEOUT
        super().data_received(data)

    def eof_received(self) -> Any:
        """Give a client that has only closed its sending side, as netcat does, a moment to get its response."""
        if self._server.tls is not None or self.head_due == math.inf:
            return False
        asyncio.get_running_loop().call_later(CHECK_INTERVAL, self._tcp.close)
        return True

    def resume_writing(self) -> None:
        self.read_due = math.inf
        super().resume_writing()

    def connection_lost(self, exc: BaseException | None) -> None:
        self._server.open.pop(self, None)
        super().connection_lost(exc)

    @property
    def has_unsent_data(self) -> bool:
        return self._tcp.get_write_buffer_size() > 0

    def abort(self) -> None:
        self._server.open.pop(self, None)
        self._tcp.abort()


# -- Routes that are served by blocking functions: the page of `quorate watch`.

MAX_STREAMS, MAX_ROUTE_CONNECTIONS = 32, 256
WORKERS = 8
"""Threads for requests, beside one for each stream."""
MAX_UNCOMPRESSED_BYTES = 8 * 1024
STREAM_PAUSE = 0.2
"""The minimum seconds between two events. Changes in between are merged into one event."""


@dataclass(frozen=True, slots=True)
class RouteRequest:
    query: Mapping[str, str]
    body: bytes


@dataclass(frozen=True, slots=True)
class Route:
    """`respond` returns a body, or the data of server-sent events, a line each. It may raise RequestError.

    It runs in a worker thread. A constant body takes none, so that a probe is answered while all of them are busy.

    admit      raises RequestError for a client that may not use the route, before the body is read; None admits all
    max_body   in bytes
    """

    respond: bytes | Callable[[RouteRequest], bytes | Iterator[bytes]]
    content_type: str = JSON
    method: str = "GET"
    admit: Callable[[web.BaseRequest], None] | None = None
    max_body: int = 0


class RouteServer:
    """Listens from construction, responds from `start` on. `port` 0 takes a free one. Raises ListenError.

    `headers` are sent with each response.
    """

    def __init__(self, host: str, port: int, routes: Mapping[str, Route], headers: Mapping[str, str] = {}) -> None:
        self.socket = open_socket(host, port)
        self.url = url_of(self.socket, host)
        self._routes, self._headers, self._streams = routes, headers, 0
        self._workers = ThreadPoolExecutor(MAX_STREAMS + WORKERS, "http-worker")
        self._loop, self._stopped = asyncio.new_event_loop(), asyncio.Event()
        self._thread = threading.Thread(target=self._run, name="http", daemon=True)

    def start(self) -> None:
        """Serve from a new thread."""
        self._thread.start()

    def stop(self) -> None:
        """Stop listening, and close every connection."""
        if self._thread.is_alive():
            self._loop.call_soon_threadsafe(self._stopped.set)
            self._thread.join()
        self._loop.close()
        self._workers.shutdown(wait=False, cancel_futures=True)
        self.socket.close()

    def _run(self) -> None:
        async def serve() -> None:
            async with serving(self.socket, self._handle, max_connections=MAX_ROUTE_CONNECTIONS):
                await self._stopped.wait()

        with asyncio.Runner(loop_factory=lambda: self._loop) as runner:
            runner.run(serve())

    async def _handle(self, request: web.BaseRequest) -> web.StreamResponse:
        try:
            route = self._admit(request)
            given = RouteRequest(dict(request.query), await read_body(request, route.max_body))
            if isinstance(route.respond, bytes):
                result: bytes | Iterator[bytes] = route.respond
            else:
                result = await self._loop.run_in_executor(self._workers, route.respond, given)
        except RequestError as error:
            return self._refusal(error.code, str(error))
        except Exception as error:
            log.error("%s %s failed: %r", request.method, request.path, error)
            return self._refusal(
                500, f"The request failed ({type(error).__name__}). The server's output has the reason."
            )
        if not isinstance(result, bytes):
            return await self._stream(request, result)
        headers = {**self._headers, "Content-Type": route.content_type}
        return await compressed_response(request, 200, result, tuple(headers.items()), MAX_UNCOMPRESSED_BYTES)

    def _admit(self, request: web.BaseRequest) -> Route:
        route = self._routes.get(request.path)
        if route is None:
            raise RequestError(404, "Not found. The page is at /.")
        if route.method != request.method.replace("HEAD", "GET"):
            raise RequestError(405, f"Use {route.method}.")
        if route.admit is not None:
            route.admit(request)
        return route

    def _refusal(self, code: int, message: str) -> web.Response:
        headers = {**self._headers, "Content-Type": TEXT, **({"WWW-Authenticate": "Bearer"} if code == 401 else {})}
        return web.Response(status=code, body=f"{message}\n".encode(errors="replace"), headers=headers)

    async def _stream(self, request: web.BaseRequest, events: Iterator[bytes]) -> web.StreamResponse:
        if self._streams >= MAX_STREAMS:
            return self._refusal(503, f"{MAX_STREAMS} pages are open already. Close one of them.")
        # X-Accel-Buffering: nginx would hold the events back.
        response = web.StreamResponse(
            headers={**self._headers, "Content-Type": "text/event-stream", "X-Accel-Buffering": "no"}
        )
        self._streams += 1
        try:
            with suppress(ConnectionError):
                await response.prepare(request)
                while request.method != "HEAD" and not self._stopped.is_set():
                    data = await self._loop.run_in_executor(self._workers, next, events, None)
                    if data is None:
                        break
                    await response.write(b"data: " + data + b"\n\n")
                    await asyncio.sleep(STREAM_PAUSE)
        finally:
            self._streams -= 1
        return response
