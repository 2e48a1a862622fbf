"""pods/exec and pods/portforward, over the WebSocket protocol v4.channel.k8s.io.

Each message begins with the number of its channel. (Kubernetes: k8s.io/kubelet/pkg/cri/streaming.)
"""

import http.client
import io
import re
import socket
import ssl
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from typing import Any
from urllib.parse import quote, urlencode

import orjson
import websocket
from urllib3.util.ssltransport import SSLTransport

from quorate.model.status.answers import Outcome, Reply
from quorate.model.status.calls import Connect, Exec, Request
from quorate.sources.cluster.connection import UNAUTHORIZED, ApiConnection, ClusterError, log_request, status_message
from quorate.sources.cluster.retries import Retries

PROTOCOL = "v4.channel.k8s.io"
STDIN, STDOUT, STDERR, RESULT = 0, 1, 2, 3
DATA, ERROR = 0, 1
MAX_BYTES = 4 << 20
NOT_RUNNING = (
    r"container not found|not running|stopped (?:container|state)|CONTAINER_EXITED|(?:task|pods) \S{1,300} not found"
    r"|pod not found|pod does not exist|does not have a host assigned"
)
"""What the API server, the kubelet and the runtimes say if the container has ended since the pod was read."""


class _StreamError(Exception):
    def __init__(self, outcome: Outcome, reason: str = "") -> None:
        super().__init__(reason)
        self.outcome = outcome


def send(connection: ApiConnection, namespace: str, pod: str, request: Request, limit: float) -> Reply:
    """Run a program in a pod, or connect to one of its ports, for at most `limit` seconds. It is safe to call from threads.

    Every failure is an outcome of the reply.
    """
    path = f"/api/v1/namespaces/{quote(namespace, '')}/pods/{quote(pod, '')}"
    deadline = time.monotonic() + limit
    try:
        if isinstance(request, Exec):
            words = [("command", word) for word in request.command]
            query = [("container", request.container), ("stdout", "true"), ("stderr", "true"), *words]
            query += [("stdin", "true")] if request.stdin else []
            with _open(connection, f"{path}/exec", query, deadline) as stream:
                if request.stdin:
                    stream.write(STDIN, request.stdin.encode())
                return _output(stream)
        with _open(connection, f"{path}/portforward", [("ports", str(request.port))], deadline) as stream:
            return _exchange(_Tunnel(stream), request)
    except _StreamError as error:
        return Reply(error.outcome, stderr=str(error))


class _LimitedSocket:
    """As much of a socket as a WebSocket needs. Reading raises TimeoutError after the deadline, and _StreamError after MAX_BYTES.

    The timeout of a socket holds for each read, so a server that sends pings, or a byte now and then, would never reach it.
    """

    def __init__(self, opened: socket.socket, deadline: float) -> None:
        self._opened, self._deadline, self._bytes, self._unread = opened, deadline, 0, io.BytesIO()
        self.send, self.close, self.gettimeout = opened.send, opened.close, opened.gettimeout

    def recv(self, size: int) -> bytes:
        if data := self._unread.read(size):
            return data
        self._opened.settimeout(_seconds_until(self._deadline))
        data = self._opened.recv(65536)
        self._bytes += len(data)
        if self._bytes > MAX_BYTES:
            raise _StreamError("unreadable", f"it is longer than {MAX_BYTES >> 20} MiB")
        self._unread = io.BytesIO(data)
        return self._unread.read(size)


def _seconds_until(deadline: float) -> float:
    if (left := deadline - time.monotonic()) <= 0:
        raise TimeoutError
    return left


class _Stream:
    """An open WebSocket. All methods raise _StreamError."""

    def __init__(self, opened: websocket.WebSocket) -> None:
        self._socket = opened

    def messages(self) -> Iterator[tuple[int, bytes]]:
        """Yield (channel, data) until the stream ends, for whatever reason."""
        while True:
            try:
                opcode, data = self._socket.recv_data()
            except (TimeoutError, websocket.WebSocketTimeoutException):
                raise _StreamError("timeout") from None
            except (OSError, websocket.WebSocketException):
                return
            if opcode == websocket.ABNF.OPCODE_CLOSE:
                return
            if len(data) > 1:
                yield data[0], data[1:]

    def write(self, channel: int, data: bytes) -> None:
        try:
            self._socket.send_binary(bytes([channel]) + data)
        except (OSError, websocket.WebSocketException) as error:
            raise _StreamError("cut", str(error)) from None


@contextmanager
def _open(connection: ApiConnection, path: str, query: Sequence[tuple[str, str]], deadline: float) -> Iterator[_Stream]:
    """Raises _StreamError. Until the stream is open the member has not been asked, so a delay is not its timeout."""
    with ExitStack() as sockets:
        try:
            stream = _upgrade(connection, path, query, deadline, sockets)
        except (TimeoutError, websocket.WebSocketTimeoutException):
            raise _StreamError("unreachable", "the API server or the kubelet did not respond in time") from None
        except (ClusterError, OSError, ValueError, IndexError, websocket.WebSocketException) as error:
            raise _StreamError("unreachable", str(error)) from None  # IndexError: the response is not HTTP
        yield _Stream(stream)


def _upgrade(
    connection: ApiConnection, path: str, query: Sequence[tuple[str, str]], deadline: float, sockets: ExitStack
) -> websocket.WebSocket:
    """Open the WebSocket. After a 401 or a 429 nothing has run in the pod, so the request is repeated."""
    url = f"ws{connection.server.removeprefix('http')}{path}?{urlencode(query)}"
    # The member keeps half of the time, or a busy API server would make it look hung.
    retries = Retries("GET", path, max_wait=_seconds_until(deadline) / 2)
    may_renew = True
    while True:
        started = time.monotonic()
        opened, headers, credential = connection.open_socket(_seconds_until(deadline))
        limited = _LimitedSocket(sockets.enter_context(opened), deadline)
        stream = websocket.WebSocket(skip_utf8_validation=True)
        try:
            # The socket is not opened again for a redirect, so the credentials reach no other host.
            stream.connect(
                url, socket=limited, header=headers, subprotocols=[PROTOCOL], suppress_origin=True, redirect_limit=0
            )
        except websocket.WebSocketBadStatusException as error:
            log_request("GET", path, error.status_code, started)
            body = error.resp_body or b""
            if error.status_code == 401 and may_renew and connection.renew(credential):
                may_renew = False
            elif not retries.after_response(error.status_code, error.resp_headers or {}, body):
                raise _refusal(error.status_code, body) from None
        else:
            log_request("GET", path, 101, started)
            return stream


def _refusal(code: int, body: bytes) -> _StreamError:
    message = status_message(body) or body.decode("utf-8", "replace") or f"HTTP {code}"
    if code == 401:  # not "forbidden": no role helps
        return _StreamError("unreachable", UNAUTHORIZED)
    if code == 403:
        return _StreamError("forbidden", message.partition("is forbidden: ")[2] or message)
    return _StreamError("not-running" if re.search(NOT_RUNNING, message) else "unreachable", message)


def _output(stream: _Stream) -> Reply:
    """The last message is a Status. Without it the output may be incomplete."""
    received = {STDOUT: bytearray(), STDERR: bytearray()}
    for channel, data in stream.messages():
        if channel in received:
            received[channel] += data
        elif channel == RESULT:
            text, errors = (part.decode("utf-8", "replace") for part in received.values())
            if _has_exited(data):
                return Reply(text=text, stderr=errors)
            message = " ".join((text, errors, status_message(data))).strip()
            return Reply("not-running" if re.search(NOT_RUNNING, message) else "unreachable", stderr=message)
    return Reply("cut")


def _has_exited(status: bytes) -> bool:
    try:
        result = orjson.loads(status)
        return bool(result.get("status") == "Success" or result.get("reason") == "NonZeroExitCode")
    except (ValueError, AttributeError):
        return False


class _Tunnel(io.RawIOBase):
    """A forwarded port, as much of a socket as http.client and TLS need."""

    def __init__(self, stream: _Stream) -> None:
        self._stream, self._messages, self._unread = stream, stream.messages(), b""
        self._begun: set[int] = set()
        self.tls: SSLTransport | None = None

    def sendall(self, data: bytes) -> None:
        if data:
            self._stream.write(DATA, data)

    def recv(self, size: int) -> bytes:
        while not self._unread and (message := next(self._messages, None)):
            channel, data = message
            if channel not in self._begun:  # each begins with the number of the port
                self._begun.add(channel)
                data = data[2:]
            if channel == ERROR and data:
                reason = data.decode("utf-8", "replace")
                if "connection refused" in reason.lower():
                    raise _StreamError("down", "nothing listens on its port at localhost")
                raise _StreamError("cut", reason)
            self._unread = data if channel == DATA else b""
        data, self._unread = self._unread[:size], self._unread[size:]
        return data

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = (self.tls or self).recv(len(buffer))
        assert isinstance(data, bytes)
        buffer[: len(data)] = data
        return len(data)

    def makefile(self, _mode: str) -> "io.BufferedReader[_Tunnel]":
        return io.BufferedReader(self)


def _exchange(tunnel: _Tunnel, request: Connect) -> Reply:
    try:
        if request.tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            tunnel.tls = SSLTransport(tunnel, context)  # type: ignore[arg-type]
        if request.path:
            return _get(tunnel, request)
        (tunnel.tls or tunnel).sendall(request.send.encode())
        text = b""
        while not (request.until and re.search(request.until.encode(), text)) and (data := tunnel.read(65536)):
            text += data
        return Reply("answered" if text else "cut", text.decode("utf-8", "replace"))
    except (http.client.HTTPException, OSError, ValueError) as error:
        return Reply("cut", stderr=f"{type(error).__name__}: {error}")


def _get(tunnel: _Tunnel, request: Connect) -> Reply:
    line = f"GET {quote(request.path, safe='/?&=%,:$')} HTTP/1.1"
    (tunnel.tls or tunnel).sendall(f"{line}\r\nHost: localhost:{request.port}\r\nConnection: close\r\n\r\n".encode())
    response = http.client.HTTPResponse(tunnel)  # type: ignore[arg-type]
    response.begin()
    text = response.read(MAX_BYTES).decode("utf-8", "replace")  # without a size it allocates what a header claims
    if response.length:
        return Reply("cut")
    if response.status == 400 and "HTTP request to an HTTPS server" in text:  # Go's way to hang up on plain text
        return Reply("cut", stderr=text)
    return Reply(text=text, status=response.status)
