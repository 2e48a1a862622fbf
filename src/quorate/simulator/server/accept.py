"""Accepts connections. asyncio's own server forgets those in their TLS handshake when it is closed (before Python 3.13)."""

import asyncio
import contextlib
import socket
import ssl
from collections.abc import Callable
from functools import partial
from typing import Any

from quorate.simulator.server.tls import Batch, TlsLayer

Protocol = Callable[[], asyncio.Protocol]
BACKLOG = 2048
"""Connections that may wait to be accepted."""
RETRY_DELAY = 0.1
"""Seconds until the next attempt if the process has too many open files."""


def accept_connections(listening: socket.socket, protocol: Protocol, tls: ssl.SSLContext | None) -> asyncio.Task[None]:
    """Listen, and accept connections until the task is cancelled. Then close the socket, and connections in their handshake."""
    listening.listen(BACKLOG)
    listening.setblocking(False)
    return asyncio.ensure_future(_accept(listening, protocol, tls))


async def _accept(listening: socket.socket, protocol: Protocol, tls: ssl.SSLContext | None) -> None:
    loop, batch = asyncio.get_running_loop(), Batch()
    with contextlib.closing(listening):
        async with asyncio.TaskGroup() as handshakes:
            while True:
                accepting = asyncio.ensure_future(loop.sock_accept(listening))
                try:
                    await asyncio.wait({accepting})
                    connection, _ = accepting.result()
                except OSError:
                    await asyncio.sleep(RETRY_DELAY)
                    continue
                except asyncio.CancelledError:
                    await _stop_accepting(listening, accepting)
                    raise
                task = handshakes.create_task(_shake_hands(connection, protocol, tls, batch))
                task.add_done_callback(partial(_close_if_cancelled, connection))


async def _stop_accepting(listening: socket.socket, accepting: "asyncio.Task[tuple[socket.socket, Any]]") -> None:
    """End the task. asyncio would leave a connection open that arrives while the task is cancelled."""
    with contextlib.suppress(NotImplementedError):  # on Windows, cancelling is enough
        asyncio.get_running_loop().remove_reader(listening)
    await asyncio.sleep(0)  # in which the task returns a connection that it already has
    if accepting.done():
        with contextlib.suppress(OSError):
            accepting.result()[0].close()
    accepting.cancel()


async def _shake_hands(connection: socket.socket, protocol: Protocol, tls: ssl.SSLContext | None, batch: Batch) -> None:
    loop = asyncio.get_running_loop()
    with contextlib.suppress(OSError):  # the connection is then closed by its transport
        # asyncio leaves this out for a socket of the default protocol. A second write would wait 40 ms for a delayed ACK.
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    with contextlib.suppress(OSError):  # the client has gone
        if tls is None:
            await loop.connect_accepted_socket(protocol, connection)
            return
        _, layer = await loop.connect_accepted_socket(lambda: TlsLayer(tls, protocol(), batch), connection)
        try:
            await layer.settled.wait()
        except asyncio.CancelledError:
            layer.abort()
            raise


def _close_if_cancelled(connection: socket.socket, task: asyncio.Task[None]) -> None:
    if task.cancelled():
        connection.close()
