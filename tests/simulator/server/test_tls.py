"""The TLS layer passes data on unchanged, holds writers back, and leaves no connection open."""

import asyncio
import random
import socket
import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Any

import pytest

from quorate.simulator.server import tls
from quorate.simulator.server.accept import accept_connections
from quorate.simulator.server.certificates import CertificateAuthority, CertificateFiles
from quorate.simulator.server.serve import _tls

PATIENCE = 300.0
LARGE = random.Random(1).randbytes(1 << 20) * 12
Contexts = tuple[ssl.SSLContext, ssl.SSLContext]


class Echo(asyncio.Protocol):
    """Sends back what it gets, but answers b"large" with LARGE and then closes."""

    def __init__(self, calls: list[str]) -> None:
        self.calls = calls

    def connection_made(self, transport: Any) -> None:
        self.transport = transport
        self.calls.append("made")

    def data_received(self, data: bytes) -> None:
        if data == b"large":
            self.transport.writelines((LARGE[:10], b"", LARGE[10:-10]))
            self.transport.write(LARGE[-10:])
            self.transport.close()
        else:
            self.transport.write(data)

    def pause_writing(self) -> None:
        self.calls.append("pause")

    def resume_writing(self) -> None:
        self.calls.append("resume")

    def connection_lost(self, error: Exception | None) -> None:
        self.calls.append("lost")


@pytest.fixture(scope="module", params=[ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3], ids=["1.2", "1.3"])
def contexts(request: pytest.FixtureRequest) -> Iterator[Contexts]:
    authority = CertificateAuthority()
    client = ssl.create_default_context(cadata=authority.certificate.decode())
    client.maximum_version = request.param
    with closing(CertificateFiles(authority.server(("localhost",)), authority.certificate)) as files:
        yield _tls(files), client


def converse(
    contexts: Contexts, client: Callable[[Any], None], secure: bool = True, calls: list[str] | None = None
) -> list[str]:
    """Run a client in a thread. Return the calls of the protocol, when the server has closed the connection."""
    calls = [] if calls is None else calls

    def connect(address: tuple[str, int]) -> None:
        with socket.create_connection(address, PATIENCE) as plain:
            if not secure:
                return client(plain)
            with contexts[1].wrap_socket(plain, server_hostname="localhost", suppress_ragged_eofs=False) as wrapped:
                return client(wrapped)

    async def serve() -> None:
        listening = socket.create_server(("127.0.0.1", 0))
        accepting = accept_connections(listening, lambda: Echo(calls), contexts[0])
        await asyncio.to_thread(connect, listening.getsockname())
        async with asyncio.timeout(PATIENCE):
            while calls and calls[-1] != "lost":
                await asyncio.sleep(0.001)
        accepting.cancel()
        with suppress(asyncio.CancelledError):
            await accepting

    asyncio.run(serve())
    return calls


def read_to_end(connection: socket.socket) -> None:
    with suppress(OSError):
        while connection.recv(1 << 16):
            pass


def test_a_client_that_reads_late_pauses_the_protocol_and_gets_everything(contexts: Contexts) -> None:
    calls: list[str] = []

    def client(connection: ssl.SSLSocket) -> None:
        connection.sendall(LARGE)
        deadline = time.monotonic() + PATIENCE
        while "pause" not in calls and time.monotonic() < deadline:  # the server's socket may hold most of it
            time.sleep(0.001)
        with connection.makefile("rb") as file:
            assert file.read(len(LARGE)) == LARGE
        connection.sendall(b"more")
        assert connection.recv(4) == b"more"
        connection.unwrap()

    converse(contexts, client, calls=calls)
    assert calls == ["made", *["pause", "resume"] * max(1, calls.count("pause")), "lost"]


def test_closing_sends_everything_and_then_close_notify(contexts: Contexts) -> None:
    def client(connection: ssl.SSLSocket) -> None:
        connection.sendall(b"large")
        with connection.makefile("rb") as file:
            assert file.read() == LARGE

    assert converse(contexts, client)[-1] == "lost"


def test_input_after_closing_does_not_cut_the_response(contexts: Contexts) -> None:
    def client(connection: ssl.SSLSocket) -> None:
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 16)
        connection.sendall(b"large")
        received = bytearray()
        while part := connection.recv(1 << 14):
            received += part
            connection.sendall(b"\r\n")
        assert received == LARGE

    assert converse(contexts, client)[-1] == "lost"


def test_a_client_that_never_closes_is_disconnected(contexts: Contexts, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tls, "CLOSE_TIMEOUT", 0.01)

    def client(connection: ssl.SSLSocket) -> None:
        connection.sendall(b"large")
        read_to_end(connection)
        with pytest.raises(OSError):
            while True:
                socket.socket.sendall(connection, b"more")

    assert converse(contexts, client)[-1] == "lost"


def test_a_client_may_leave_during_a_response(contexts: Contexts) -> None:
    def client(connection: ssl.SSLSocket) -> None:
        connection.sendall(b"large")
        connection.recv(1)

    assert converse(contexts, client).count("lost") == 1


def test_a_forged_record_ends_the_connection(contexts: Contexts) -> None:
    def client(connection: ssl.SSLSocket) -> None:
        socket.socket.sendall(connection, b"\x17\x03\x03\x00\x30" + bytes(0x30))
        with pytest.raises(ssl.SSLError, match="BAD_RECORD_MAC"):
            connection.recv(1)

    assert converse(contexts, client) == ["made", "lost"]


def test_plain_http_never_reaches_the_protocol(contexts: Contexts) -> None:
    def client(connection: socket.socket) -> None:
        connection.sendall(b"GET / HTTP/1.1\r\n\r\n")
        read_to_end(connection)

    assert converse(contexts, client, secure=False) == []


def test_a_certificate_of_another_authority_never_reaches_the_protocol(contexts: Contexts) -> None:
    other, stranger = CertificateAuthority(), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    stranger.check_hostname, stranger.verify_mode = False, ssl.CERT_NONE
    stranger.maximum_version = contexts[1].maximum_version
    with closing(CertificateFiles(other.client("admin", ()), other.certificate)) as files:
        stranger.load_cert_chain(files.certificate, files.key)

    def client(connection: socket.socket) -> None:
        with pytest.raises(OSError), stranger.wrap_socket(connection, suppress_ragged_eofs=False) as wrapped:
            wrapped.sendall(b"hello")
            wrapped.recv(1)

    assert converse(contexts, client, secure=False) == []


def test_a_silent_client_is_disconnected(contexts: Contexts, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tls, "HANDSHAKE_TIMEOUT", 0.01)

    def client(connection: socket.socket) -> None:
        assert connection.recv(1) == b""

    assert converse(contexts, client, secure=False) == []
