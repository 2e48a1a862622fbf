"""What a client can make a server keep or wait for is limited, with and without TLS."""

import asyncio
import socket
import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, suppress

import pytest
from aiohttp import web

from quorate.simulator.server.credentials import CertificateAuthority, CertificateFiles
from quorate.simulator.server.serve import _tls
from quorate.system import http_server
from quorate.system.http_server import RequestError, read_body, serving
from quorate.system.listening import open_socket

PATIENCE = 120.0
LARGE = b"x" * (16 << 20)
GET = b"GET / HTTP/1.1\r\nHost: x\r\n\r\n"
POST = b"POST / HTTP/1.1\r\nHost: x\r\n"
Contexts = tuple[ssl.SSLContext, ssl.SSLContext] | None


class Bench:
    """A server, and its clients' sockets. `paths` are those of the requests that were handled."""

    def __init__(self, contexts: Contexts, stack: ExitStack) -> None:
        self.contexts, self._stack, self.paths = contexts, stack, list[str]()

    async def _handle(self, request: web.BaseRequest) -> web.Response:
        self.paths.append(request.path)
        try:
            await read_body(request, 1000)
        except RequestError as error:
            return web.Response(status=error.code)
        return web.Response(body=LARGE if request.path == "/large" else b"")

    def run(self, client: Callable[[], None], max_connections: int = 100) -> None:
        async def serve() -> None:
            listening = open_socket("127.0.0.1", 0)
            self._address = listening.getsockname()
            async with serving(listening, self._handle, self.contexts and self.contexts[0], max_connections):
                await asyncio.to_thread(client)

        asyncio.run(serve())

    def connect(self, data: bytes = b"", shakes_hands: bool = True) -> socket.socket:
        made = self._stack.enter_context(socket.create_connection(self._address, PATIENCE))
        if self.contexts is not None and shakes_hands:
            made = self._stack.enter_context(self.contexts[1].wrap_socket(made, server_hostname="localhost"))
        made.sendall(data)
        return made


@pytest.fixture(scope="module", params=["plain", "tls"])
def contexts(request: pytest.FixtureRequest) -> Contexts:
    if request.param == "plain":
        return None
    authority = CertificateAuthority()
    with closing(CertificateFiles(authority.server(("localhost",)), authority.certificate)) as files:
        return _tls(files), ssl.create_default_context(cadata=authority.certificate.decode())


@pytest.fixture
def bench(contexts: Contexts, monkeypatch: pytest.MonkeyPatch) -> Iterator[Bench]:
    monkeypatch.setattr(http_server, "CHECK_INTERVAL", 0.01)
    monkeypatch.setattr(http_server, "SHUTDOWN_GRACE", 0.01)
    with ExitStack() as stack:
        yield Bench(contexts, stack)


def code_of(connection: socket.socket) -> int:
    return int(connection.recv(1000).split()[1])


def bytes_until_closed(connection: socket.socket) -> int:
    total = 0
    with suppress(ConnectionError, ssl.SSLError):
        while part := connection.recv(1 << 16):
            total += len(part)
    return total


def send_until_closed(connection: socket.socket, piece: bytes, pause: float = 0) -> None:
    with pytest.raises((ConnectionError, ssl.SSLError)):
        for _ in range(2000):
            connection.sendall(piece)
            time.sleep(pause)


def test_a_silent_client_is_disconnected(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_server, "HEAD_TIMEOUT", 0.01)
    bench.run(lambda: bytes_until_closed(bench.connect(shakes_hands=False)))


def test_a_head_must_arrive_in_time_however_it_trickles(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    def client() -> None:
        connection = bench.connect(GET)
        assert code_of(connection) == 200
        monkeypatch.setattr(http_server, "HEAD_TIMEOUT", 0.05)
        connection.sendall(POST + b"X: ")
        send_until_closed(connection, b"a", 0.01)

    bench.run(client)


def test_a_body_is_limited_in_time_and_size(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    def client() -> None:
        assert code_of(bench.connect(POST + b"Content-Length: 1001\r\n\r\n")) == 413
        assert code_of(bench.connect(POST + b"Transfer-Encoding: chunked\r\n\r\nffff\r\n" + b"a" * 1001)) == 413
        monkeypatch.setattr(http_server, "BODY_TIMEOUT", 0.01)
        assert code_of(bench.connect(POST + b"Content-Length: 2\r\n\r\na")) == 408

    bench.run(client)


@pytest.mark.parametrize(
    ("start", "piece"),
    [
        (POST, b"X: " + b"a" * 10_000 + b"\r\n"),
        (b"GET /", b"a" * 65536),
        (b"", b"\r\n" * 32768),
        (POST + b"Content-Length: 1000000000\r\n\r\n", b"a" * 65536),
    ],
    ids=["headers", "target", "empty lines", "refused body"],
)
def test_endless_input_ends_quietly(bench: Bench, start: bytes, piece: bytes, caplog: pytest.LogCaptureFixture) -> None:
    bench.run(lambda: send_until_closed(bench.connect(start), piece))
    assert not caplog.records


def test_a_client_that_does_not_read_gets_one_response_and_is_disconnected(
    bench: Bench, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_server, "WRITE_TIMEOUT", 0.05)
    bench.run(lambda: send_until_closed(bench.connect(GET.replace(b"/", b"/large", 1) * 20), b"\r\n", 0.01))
    assert 1 <= len(bench.paths) <= 2  # TLS notices a full buffer with the next write


def test_an_idle_connection_is_closed(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    def client() -> None:
        connection = bench.connect(GET)
        assert code_of(connection) == 200
        assert bytes_until_closed(connection) == 0

    monkeypatch.setattr(http_server, "IDLE_TIMEOUT", 1.0)
    bench.run(client)


@pytest.mark.parametrize("start", [b"", POST, POST + b"Content-Length: 2\r\n\r\n"], ids=["handshake", "head", "body"])
def test_waiting_clients_do_not_lock_others_out(bench: Bench, start: bytes) -> None:
    def client() -> None:
        first, *_ = [bench.connect(start, shakes_hands=bool(start)) for _ in range(3)]
        time.sleep(0.05)
        assert code_of(bench.connect(GET)) == 200
        assert bytes_until_closed(first) == 0

    bench.run(client, max_connections=3)


def test_a_server_that_stops_closes_every_connection(bench: Bench) -> None:
    left: list[socket.socket] = []
    large = GET.replace(b"/", b"/large", 1)
    bench.run(lambda: left.extend([bench.connect(GET), bench.connect(large), bench.connect(shakes_hands=False)]))
    assert all(bytes_until_closed(connection) < len(LARGE) for connection in left)


@pytest.mark.parametrize("contexts", ["tls"], indirect=True)
def test_neither_plain_http_nor_a_foreign_certificate_reaches_the_handler(bench: Bench) -> None:
    other, stranger = CertificateAuthority(), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    stranger.check_hostname, stranger.verify_mode = False, ssl.CERT_NONE
    with closing(CertificateFiles(other.client("admin", ()), other.certificate)) as files:
        stranger.load_cert_chain(files.certificate, files.key)

    def client() -> None:
        bytes_until_closed(bench.connect(GET, shakes_hands=False))
        with suppress(OSError), stranger.wrap_socket(bench.connect(shakes_hands=False)) as wrapped:
            wrapped.sendall(GET)
            assert bytes_until_closed(wrapped) == 0

    bench.run(client)
    assert not bench.paths
