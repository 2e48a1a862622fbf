"""A DNS server on loopback: UDP and TCP on one port, in the event loop of the API server. `simulator.dns` builds the answers."""

import asyncio
import contextlib
import socket
from collections.abc import AsyncIterator, Callable
from typing import Any

from quorate.simulator.server.driver import Driver
from quorate.system.listening import ListenError

Respond = Callable[[bytes, bool], bytes | None]
"""(query message, whether it came over TCP) -> response message, or None to send none"""

IDLE_TIMEOUT = 10.0
"""Seconds after which an idle TCP client is disconnected."""
MAX_TCP_CLIENTS = 64
"""Beyond that the oldest one is disconnected."""
MAX_ATTEMPTS = 20
"""Attempts to find a port that is free for UDP and for TCP."""


class DnsServer:
    """Binds its port on construction; responds while `serving`. Raises ListenError."""

    def __init__(self, host: str, port: int, respond: Respond) -> None:
        self.host = host
        self._respond = respond
        self._udp, self._tcp = _sockets(host, port)
        self.port: int = self._udp.getsockname()[1]

    def close(self) -> None:
        self._udp.close()
        self._tcp.close()

    @contextlib.asynccontextmanager
    async def serving(self, driver: Driver) -> AsyncIterator[None]:
        """Respond from the current state of the cluster that `driver` runs."""
        loop = asyncio.get_running_loop()
        clients: list[asyncio.Task[Any]] = []

        def answer(query: bytes, tcp: bool) -> bytes | None:
            driver.catch_up()
            return self._respond(query, tcp)

        async def handle_client(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            task = asyncio.current_task()
            assert task is not None
            clients.append(task)
            for oldest in clients[:-MAX_TCP_CLIENTS]:
                oldest.cancel()
            try:
                with contextlib.suppress(asyncio.CancelledError):  # which asyncio would log as an error
                    await _handle_client(reader, writer, answer)
            finally:
                clients.remove(task)
                writer.transport.abort()

        transport, _ = await loop.create_datagram_endpoint(lambda: _Datagrams(answer), sock=self._udp)
        server = await asyncio.start_server(handle_client, sock=self._tcp)
        try:
            yield
        finally:
            transport.close()
            server.close()
            for task in tuple(clients):
                task.cancel()
            await asyncio.gather(*clients, return_exceptions=True)


class _Datagrams(asyncio.DatagramProtocol):
    def __init__(self, answer: Respond) -> None:
        self._answer = answer
        self._transport: asyncio.DatagramTransport | None = None

    def connection_made(self, transport: Any) -> None:
        self._transport = transport

    def datagram_received(self, data: bytes, addr: Any) -> None:
        response = self._answer(data, False)
        if response is not None and self._transport is not None:
            self._transport.sendto(response, addr)


async def _handle_client(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, answer: Respond) -> None:
    """Respond to the queries of a TCP client, each prefixed with its length, until it disconnects or idles."""
    with contextlib.suppress(asyncio.IncompleteReadError, TimeoutError, ConnectionError):
        while True:
            async with asyncio.timeout(IDLE_TIMEOUT):
                size = int.from_bytes(await reader.readexactly(2), "big")
                response = answer(await reader.readexactly(size), True)
                if response is None:
                    return
                writer.write(len(response).to_bytes(2, "big") + response)
                await writer.drain()


def _sockets(host: str, port: int) -> tuple[socket.socket, socket.socket]:
    """Return (UDP, TCP) sockets on one port; 0 takes one that is free for both. Raises ListenError."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    for attempts_left in range(MAX_ATTEMPTS, 0, -1):
        udp = socket.socket(family, socket.SOCK_DGRAM)
        tcp = socket.socket(family, socket.SOCK_STREAM)
        try:
            udp.bind((host, port))
            tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            tcp.bind((host, udp.getsockname()[1]))
            return udp, tcp
        except OSError as error:
            udp.close()
            tcp.close()
            if port or attempts_left == 1:
                reason = error.strerror or str(error)
                raise ListenError(
                    f"cannot serve DNS on {host}:{port}: {reason}. Choose another port with --dns, or 0 for any free one."
                ) from None
    raise AssertionError("the last try returns or raises")
