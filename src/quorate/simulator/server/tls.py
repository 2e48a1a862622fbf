"""The server's side of TLS, between a socket's transport and a protocol.

asyncio's own layer costs more for each request than a get does, and has a buffer of 256 KiB for each connection.
"""

import asyncio
import contextlib
import ssl
from collections import deque
from collections.abc import Iterable
from typing import Any

HANDSHAKE_TIMEOUT = 60.0
CLOSE_TIMEOUT = 30.0
"""Seconds for the handshake, and for the client to read what remains when the connection is closed (as in asyncio)."""
RECORD_BYTES = 1 << 14
"""The most that a TLS record holds, so that one read takes all of it."""
PIECE_BYTES = 1 << 18
TURN_BYTES = 1 << 22
"""Bytes that are encrypted at once, and in one turn of the event loop (as much as a socket's buffer takes)."""
READ_BYTES = 1 << 18
BATCH_SIZE = 32
"""Connections in a batch, at most. A response waits for the other requests of its batch."""


class Batch:
    """The connections that have received data in one turn of the event loop. All decrypt, then all deliver, then all send.

    The kernel, OpenSSL and the protocol push each other out of the processor's caches, so each gets many connections in a row.

    buffer     is emptied at once after each read, so the connections of one event loop can share it
    """

    def __init__(self) -> None:
        self.buffer = memoryview(bytearray(READ_BYTES))
        self._loop = asyncio.get_running_loop()
        self._layers: dict[TlsLayer, None] = {}
        self._last_id = 0

    def add(self, layer: "TlsLayer") -> None:
        layers, previous_id, self._last_id = self._layers, self._last_id, id(layer)
        if not layers:
            if previous_id == self._last_id:  # a client that is alone need not wait for the end of the turn
                layer.receive()
                return
            self._loop.call_soon(self._run)
        layers[layer] = None
        if len(layers) >= BATCH_SIZE:
            self._run()

    def finish(self, layer: "TlsLayer") -> None:
        """Take the steps now if this connection still waits for them."""
        if layer in self._layers:
            self._run()

    def _run(self) -> None:
        layers, self._layers = self._layers, {}
        records = [layer.decrypt() for layer in layers]
        for layer, record in zip(layers, records, strict=True):
            layer.deliver(record)
        for layer in layers:
            layer.flush()


class TlsLayer(asyncio.BufferedProtocol, asyncio.Transport):
    """The protocol of the socket, and the transport of `protocol`, which is connected after the handshake.

    settled    is set when the handshake has succeeded or failed
    """

    def __init__(self, context: ssl.SSLContext, protocol: asyncio.Protocol, batch: Batch) -> None:
        self._protocol, self._batch = protocol, batch
        self._loop = asyncio.get_running_loop()
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._tls = context.wrap_bio(self._incoming, self._outgoing, server_side=True)
        self._backlog: deque[bytes | memoryview] = deque()
        self._timer: asyncio.TimerHandle | None = None
        self._is_established = self._is_closing = self._is_socket_full = self._is_paused = self._is_holding = False
        self._has_client_ended = self._has_ended = False
        self.settled = asyncio.Event()

    # -- the protocol of the socket

    def connection_made(self, transport: Any) -> None:
        self._socket: asyncio.Transport = transport
        self._timer = self._loop.call_later(HANDSHAKE_TIMEOUT, self.abort)

    def connection_lost(self, error: Exception | None) -> None:
        self._is_closing = True
        self._backlog.clear()
        self._cancel_timer()
        self.settled.set()
        if self._is_established:
            self._protocol.connection_lost(error)
        del self._protocol  # which refers to this layer: the garbage collector runs seldom

    def get_buffer(self, sizehint: int) -> memoryview:
        return self._batch.buffer

    def buffer_updated(self, nbytes: int) -> None:
        if self._is_closing:
            return
        self._incoming.write(self._batch.buffer[:nbytes])
        if self._is_established:
            self._batch.add(self)
        else:
            self.receive()

    def eof_received(self) -> bool:
        self._batch.finish(self)
        self._on_client_end()
        return True

    def pause_writing(self) -> None:
        self._is_socket_full = True
        self._pause()

    def resume_writing(self) -> None:
        self._is_socket_full = False
        # Not from within the socket's own writing: before Python 3.12, it would end twice if it is closed there.
        self._loop.call_soon(self._drain)

    # -- the steps of a batch

    def receive(self) -> None:
        """Take all three steps, without other connections."""
        self.deliver(self.decrypt())
        self.flush()

    def decrypt(self) -> bytes:
        """Return the data of the next record; b"" if there is none."""
        if self._is_closing:
            return b""
        try:
            if not self._is_established:
                self._shake_hands()
            if self._incoming.pending and not self._is_closing:
                data = self._tls.read(RECORD_BYTES)
                if data:
                    return data
                self._on_client_end()
        except ssl.SSLWantReadError:
            pass
        except ssl.SSLZeroReturnError:
            self._on_client_end()
        except ssl.SSLError:
            self._socket.write(self._outgoing.read())  # the alert tells the client why
            self.abort()
        return b""

    def deliver(self, data: bytes) -> None:
        """Hand this and all further records to the protocol. One write in response to the last may be held until `flush`."""
        try:
            while data and not self._is_closing:
                self._is_holding = not self._incoming.pending
                self._protocol.data_received(data)
                data = b"" if self._is_holding else self.decrypt()
        except Exception as error:  # must not reach the other connections of the batch
            self._loop.call_exception_handler({"message": "protocol.data_received() failed", "exception": error})
            self.abort()

    def flush(self) -> None:
        self._is_holding = False
        if self._backlog and not self._is_paused:
            self._send(self._backlog.popleft())
        elif self._outgoing.pending:
            self._socket.write(self._outgoing.read())

    # -- the transport of the protocol

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        return self._tls if name == "ssl_object" else self._socket.get_extra_info(name, default)

    def get_write_buffer_size(self) -> int:
        return sum(map(len, self._backlog)) + self._socket.get_write_buffer_size()

    def pause_reading(self) -> None:
        self._socket.pause_reading()

    def resume_reading(self) -> None:
        self._socket.resume_reading()

    def write(self, data: Any) -> None:
        if self._is_closing:
            return
        if self._is_paused or self._backlog or len(data) > PIECE_BYTES:
            self.writelines((data,))
        elif self._is_holding:
            self._backlog.append(data)
        else:
            self._send(data)

    def writelines(self, list_of_data: Iterable[Any]) -> None:
        """Send bytes that do not change. They are encrypted only when the socket takes them, so a slow client costs no copy."""
        if self._is_closing:
            return
        for data in list_of_data:
            view = memoryview(data)
            self._backlog.extend(view[at : at + PIECE_BYTES] for at in range(0, len(view), PIECE_BYTES))
        if not self._is_paused:
            self._drain()

    def is_closing(self) -> bool:
        return self._is_closing

    def close(self) -> None:
        """Close after all written data has been sent."""
        if not self._is_closing:
            self._is_closing = True
            self._cancel_timer()
            self._timer = self._loop.call_later(CLOSE_TIMEOUT, self.abort)
            self._drain()

    def abort(self) -> None:
        self._is_closing = True
        self._backlog.clear()
        self._socket.abort()

    # -- both

    def _shake_hands(self) -> None:
        """Raises SSLWantReadError until the handshake is complete, SSLError if it fails."""
        self._tls.do_handshake()
        self._cancel_timer()
        self._is_established = True
        self._protocol.connection_made(self)
        self.settled.set()

    def _send(self, data: bytes | memoryview) -> None:
        try:
            self._tls.write(data)
        except ssl.SSLError:
            self.abort()
        else:
            self._socket.write(self._outgoing.read())

    def _drain(self) -> None:
        """Send from the backlog. The protocol is paused while some of it remains or the socket is full."""
        backlog, socket, sent = self._backlog, self._socket, 0
        while backlog and sent < TURN_BYTES and not self._is_socket_full and not socket.is_closing():
            sent += len(backlog[0])
            self._send(backlog.popleft())
        if socket.is_closing():
            return
        if backlog:
            self._pause()
            if not self._is_socket_full:
                self._loop.call_soon(self._drain)
        elif self._is_closing:
            self._end()
        elif self._is_paused and not self._is_socket_full:
            self._is_paused = False
            self._protocol.resume_writing()

    def _on_client_end(self) -> None:
        self._has_client_ended = True
        if self._is_closing:
            self._drain()
        else:
            self.close()

    def _end(self) -> None:
        """Send close_notify, and close when the client has ended too.

        A closed socket answers further input with a reset, which drops all that the client has not received yet.
        """
        socket = self._socket
        if not self._has_ended:
            self._has_ended = True
            with contextlib.suppress(ssl.SSLError):  # it would wait for the client's close_notify
                self._tls.unwrap()
            socket.write(self._outgoing.read())
            socket.resume_reading()
            try:
                socket.write_eof()
            except OSError:  # the client has gone
                self.abort()
        if self._has_client_ended:
            socket.close()

    def _pause(self) -> None:
        if self._is_established and not self._is_paused:
            self._is_paused = True
            self._protocol.pause_writing()

    def _cancel_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
