"""A light load generator: raw HTTP/1.1 over persistent connections and epoll, with or without TLS.

Requests are bytes that were made before, and responses are counted, not parsed, so that the server is what is measured.
"""

import json
import re
import select
import socket
import ssl
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field

TOKEN = "bench"
PATIENCE = 30.0
"""Seconds without any data after which the server counts as stuck."""
READ_BYTES = 1 << 16
_LENGTH = re.compile(rb"\r\nContent-Length: (\d+)")
_LAST_CHUNK = b"\r\n0\r\n\r\n"


class ResponseError(Exception):
    """The server returned a status other than 2xx, hung up, or did not answer."""


@dataclass(frozen=True)
class Address:
    """A server on loopback. `tls` is None for plain HTTP."""

    port: int
    tls: ssl.SSLContext | None = None


def request(method: str, path: str, body: bytes = b"", accept: str = "application/json", gzip: bool = False) -> bytes:
    lines = [f"{method} {path} HTTP/1.1", "Host: localhost", "User-Agent: bench", f"Authorization: Bearer {TOKEN}"]
    lines += [f"Accept: {accept}", *(["Accept-Encoding: gzip"] if gzip else [])]
    lines += ["Content-Type: application/json", f"Content-Length: {len(body)}"] if body else []
    return "\r\n".join([*lines, "", ""]).encode() + body


class Client:
    """One connection. `parts` are what has arrived since the last request, which was sent at the time `sent`."""

    def __init__(self, address: Address) -> None:
        self.socket = socket.create_connection(("127.0.0.1", address.port), PATIENCE)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if address.tls is not None:
            self.socket = address.tls.wrap_socket(self.socket, server_hostname="127.0.0.1")
        self.socket.setblocking(False)
        self.parts: list[bytes] = []
        self.sent = 0.0
        self._missing: int | None = None

    def send(self, raw: bytes) -> None:
        self.parts, self.sent = [], time.perf_counter()
        if self.socket.send(raw) < len(raw):
            raise ResponseError("the request does not fit into the socket's buffer")

    def read(self) -> bytes | None:
        """Return what has arrived: b"" if the server has hung up, None if it was only a part of a TLS record."""
        try:
            return self.socket.recv(READ_BYTES)
        except ssl.SSLWantReadError:
            return None
        except ConnectionError:
            return b""

    def receive(self) -> bool:
        """Read once. Return whether the response is complete. Raises ResponseError."""
        part, parts = self.read(), self.parts
        if part is None:
            return False
        if not parts:  # both servers write the head in one piece
            if part[9:10] != b"2":
                raise ResponseError(part[:600])
            end = part.index(b"\r\n\r\n")
            length = _LENGTH.search(part, 0, end)
            self._missing = end + 4 + int(length[1]) if length else None
        elif not part:
            raise ResponseError("the server has hung up")
        parts.append(part)
        if self._missing is None:
            return self.has_last_chunk()
        self._missing -= len(part)
        return not self._missing

    def has_last_chunk(self) -> bool:
        last = self.parts[-1]
        return (last if len(last) >= len(_LAST_CHUNK) else b"".join(self.parts[-8:])).endswith(_LAST_CHUNK)

    def wait(self) -> None:
        """Wait until something has arrived. Raises ResponseError."""
        poll = select.poll()
        poll.register(self.socket, select.POLLIN)
        if not poll.poll(PATIENCE * 1000):
            raise ResponseError("no response")

    def ask(self, raw: bytes) -> None:
        """Send a request and wait for its response. Raises ResponseError."""
        self.send(raw)
        self.wait()
        while not self.receive():
            self.wait()

    def body(self) -> bytes:
        """Return the body of the response, without the framing of its chunks."""
        raw = b"".join(self.parts).partition(b"\r\n\r\n")[2]
        if self._missing is not None:
            return raw
        chunks, at, raw = [], 0, raw.removeprefix(b"\r\n")  # that may end a chunk that a watch has forgotten
        while (end := raw.find(b"\r\n", at)) > 0:
            size = int(raw[at:end], 16)
            chunks.append(raw[end + 2 : end + 2 + size])
            at = end + size + 4
        return b"".join(chunks)


@contextmanager
def connected(address: Address, count: int) -> Iterator[list[Client]]:
    with ExitStack() as stack:
        clients = []
        for _ in range(count):
            clients.append(Client(address))
            stack.callback(clients[-1].socket.close)
            clients[-1].ask(
                request("GET", "/version")
            )  # kube-apiserver soon closes a connection without a first request
        yield clients


def run(clients: Sequence[Client], requests: Sequence[bytes]) -> list[float]:
    """Return the seconds that each request took. A client sends the next one when it has its response. Raises ResponseError."""
    latencies: list[float] = []
    remaining = iter(requests)
    by_number = {client.socket.fileno(): client for client in clients}
    with select.epoll() as poll:
        for (number, client), first in zip(by_number.items(), remaining, strict=False):
            poll.register(number, select.EPOLLIN)
            client.send(first)
        while len(latencies) < len(requests):
            ready = poll.poll(PATIENCE)
            if not ready:
                raise ResponseError("no response")
            for number, _ in ready:
                client = by_number[number]
                if client.receive():
                    latencies.append(time.perf_counter() - client.sent)
                    if (following := next(remaining, None)) is not None:
                        client.send(following)
    return latencies


@dataclass
class Watch:
    """A watch of `path` after a resourceVersion. `arrivals` has (time, number of events until then) for each read.

    kube-apiserver ends a watch that falls behind. It is then resumed, as clients do: `ended` has the earlier bodies.
    """

    client: Client
    path: str
    version: str
    events: int = 0
    arrivals: list[tuple[float, int]] = field(default_factory=list)
    ended: list[bytes] = field(default_factory=list)

    def request(self) -> None:
        self.client.send(request("GET", f"{self.path}?watch=1&resourceVersion={self.version}"))

    def read(self) -> None:
        """Read once. Raises ResponseError."""
        client = self.client
        known = len(client.parts)
        has_ended = client.receive()
        if len(client.parts) > known:
            part = client.parts[-1]
            self.events += part.count(b"\n") - part.count(b"\r")  # the lines of the head and the framing end with both
            self.arrivals.append((time.perf_counter(), self.events))
        if has_ended:
            self.ended.append(client.body())
            self._note_version(self.ended[-1])
            self.request()

    def forget(self) -> None:
        """Drop the events so far. No event may be under way."""
        self._note_version(self.client.body())
        if self.client.parts:
            self.client.parts = [b"\r\n\r\n"]  # the end of the head
        self.events, self.arrivals, self.ended = 0, [], []

    def _note_version(self, lines: bytes) -> None:
        if lines:
            self.version = json.loads(lines.splitlines()[-1])["object"]["metadata"]["resourceVersion"]


def open_watches(clients: Sequence[Client], path: str) -> list[Watch]:
    """Watch a collection from now on, on each connection. Raises ResponseError."""
    clients[0].ask(request("GET", path))
    version = json.loads(clients[0].body())["metadata"]["resourceVersion"]
    watches = [Watch(client, path, version) for client in clients]
    for watch in watches:
        watch.request()
    for watch in watches:
        while not watch.client.parts:
            watch.client.wait()
            watch.read()
    return watches


def follow(watches: Sequence[Watch], writers: Sequence[Client], writes: Sequence[bytes]) -> None:
    """Send the writes at once, one by each writer. Read until each watch has as many more events or is silent."""
    writing = {client.socket.fileno(): client for client in writers[: len(writes)]}
    watching = {watch.client.socket.fileno(): watch for watch in watches}
    missing = {number: watch.events + len(writes) for number, watch in watching.items()}
    with select.epoll() as poll:
        for number in (*writing, *watching):
            poll.register(number, select.EPOLLIN)
        for client, write in zip(writing.values(), writes, strict=True):
            client.send(write)
        while (writing or missing) and (ready := poll.poll(PATIENCE)):
            for number, _ in ready:
                if number in watching:
                    watching[number].read()
                    if watching[number].events == missing.get(number):
                        del missing[number]
                elif writing[number].receive():
                    del writing[number]
