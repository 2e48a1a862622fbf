"""A server that stops leaves no connection open, whenever it was accepted."""

import asyncio
import socket
from contextlib import suppress

import pytest

from quorate.simulator.server.accept import accept_connections


class Hangup(asyncio.Protocol):
    """Close each established connection at once."""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        transport.close()


def test_small_writes_are_not_delayed() -> None:
    async def serve() -> int:
        option: asyncio.Future[int] = asyncio.get_running_loop().create_future()

        class ReadOption(Hangup):
            def connection_made(self, transport: asyncio.BaseTransport) -> None:
                option.set_result(transport.get_extra_info("socket").getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY))
                super().connection_made(transport)

        listening = socket.create_server(("127.0.0.1", 0))
        accept_connections(listening, ReadOption, None)
        with socket.create_connection(listening.getsockname()):
            return await option

    assert asyncio.run(serve())


@pytest.mark.parametrize("steps", range(8))
def test_a_connection_is_closed_if_the_server_stops_soon_after(steps: int) -> None:
    async def serve() -> socket.socket:
        listening = socket.create_server(("127.0.0.1", 0))
        accepting = accept_connections(listening, Hangup, None)
        await asyncio.sleep(0.01)
        client = socket.create_connection(listening.getsockname())
        for _ in range(steps):
            await asyncio.sleep(0)
        accepting.cancel()
        with suppress(asyncio.CancelledError):
            await accepting
        return client

    with asyncio.run(serve()) as client:
        client.settimeout(30)
        with suppress(ConnectionResetError):
            assert client.recv(1) == b""
