"""Connections that receive data in the same turn get the same responses as if each were alone."""

import asyncio
import ssl
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Any

import pytest

from quorate.simulator.server.certificates import CertificateAuthority, CertificateFiles
from quorate.simulator.server.serve import _tls
from quorate.simulator.server.tls import BATCH_SIZE, Batch, TlsLayer

Contexts = tuple[ssl.SSLContext, ssl.SSLContext]


class Words(asyncio.Protocol):
    """Writes each word that it gets. Two of them are commands."""

    def connection_made(self, transport: Any) -> None:
        self.transport = transport

    def data_received(self, data: bytes) -> None:
        for word in data.split():
            if word == b"fail":
                raise ValueError("a defect")
            if word == b"close":
                self.transport.close()
            self.transport.write(word)


class Client:
    """A client in memory. It is the socket of its layer."""

    def __init__(self, contexts: Contexts, batch: Batch) -> None:
        self.incoming, self.outgoing, self.is_closed = ssl.MemoryBIO(), ssl.MemoryBIO(), False
        self.tls = contexts[1].wrap_bio(self.incoming, self.outgoing, server_hostname="localhost")
        self.layer = TlsLayer(contexts[0], Words(), batch)
        self.layer.connection_made(self)
        while not self.layer.settled.is_set():
            with suppress(ssl.SSLWantReadError):
                self.tls.do_handshake()
            self.send()

    def send(self, *records: bytes, then: bytes = b"") -> None:
        for record in records:
            self.tls.write(record)
        raw = self.outgoing.read() + then
        self.layer.get_buffer(-1)[: len(raw)] = raw
        self.layer.buffer_updated(len(raw))

    def received(self) -> bytes:
        found = b""
        with suppress(ssl.SSLError):
            while data := self.tls.read():
                found += data
        return found

    def write(self, data: bytes) -> None:
        if not self.is_closed:
            self.incoming.write(data)

    def close(self) -> None:
        self.is_closed = True

    abort = write_eof = close

    def resume_reading(self) -> None:
        pass

    def is_closing(self) -> bool:
        return self.is_closed


@pytest.fixture(scope="module")
def contexts() -> Iterator[Contexts]:
    authority = CertificateAuthority()
    with closing(CertificateFiles(authority.server(("localhost",)), authority.certificate)) as files:
        yield _tls(files), ssl.create_default_context(cadata=authority.certificate.decode())


def end_at_once(client: Client) -> None:
    client.send(b"a")
    client.layer.eof_received()


CASES: dict[str, tuple[Callable[[Client], None], bytes, bool]] = {
    "two writes": (lambda client: client.send(b"a b"), b"ab", False),
    "three records": (lambda client: client.send(b"a", b"b", b"c"), b"abc", False),
    "a part of a record": (lambda client: client.send(b"a", then=b"\x17\x03"), b"a", False),
    "an invalid record": (lambda client: client.send(b"a", then=b"\x17\x03\x03\x00\x20" + bytes(32)), b"a", True),
    "the protocol closes": (lambda client: client.send(b"a close b"), b"a", True),
    "the protocol fails": (lambda client: client.send(b"fail"), b"", True),
    "the client ends": (end_at_once, b"a", True),
}


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("others", [0, 2, BATCH_SIZE + 1])
def test_each_connection_gets_its_response(contexts: Contexts, case: str, others: int) -> None:
    act, expected, is_closed = CASES[case]

    async def converse() -> None:
        errors: list[object] = []
        asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
        batch = Batch()
        client, *neighbours = [Client(contexts, batch) for _ in range(1 + others)]
        client.send(b" ")
        await asyncio.sleep(0)
        for neighbour in neighbours[:1]:
            neighbour.send(b"x")
        act(client)
        for neighbour in neighbours[1:]:
            neighbour.send(b"x")
        if others:
            await asyncio.sleep(0)
        assert (client.received(), client.is_closed) == (expected, is_closed)
        assert [neighbour.received() for neighbour in neighbours] == [b"x"] * others
        assert len(errors) == (case == "the protocol fails")

    asyncio.run(converse())
