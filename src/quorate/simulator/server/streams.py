"""Watches and followed logs over HTTP: sends lines as they arrive, until the client or the server ends the stream."""

import asyncio
import math
from collections.abc import Callable
from typing import Any

from quorate.simulator.server.connection import Connection
from quorate.simulator.server.persistence import Persistence
from quorate.simulator.server.persistence_file import DataError

MAX_BACKLOG = 16 * 1024 * 1024
"""Bytes that a client may fall behind before it is disconnected. It can resume by revision."""
BOOKMARK_EVERY = 60.0
BOOKMARK_BEFORE_END = 2.0
"""Seconds, as in kube-apiserver."""
SLICE = 0.002
"""Seconds of writing to streams after which requests get a turn."""


class Flusher:
    """Writes the pending lines of each stream in one piece, after they are on disk if the world is kept."""

    def __init__(self, persistence: Persistence | None) -> None:
        self._persistence = persistence
        self._loop = asyncio.get_running_loop()
        self._pending: list[Stream] = []
        self._task: asyncio.Task[None] | None = None

    def add(self, stream: "Stream") -> None:
        self._pending.append(stream)
        if self._task is None:
            self._task = self._loop.create_task(self._run())

    async def _run(self) -> None:
        now = self._loop.time
        end = now() + SLICE
        try:
            while self._pending:
                streams, self._pending = self._pending, []
                if self._persistence is not None:
                    await self._gather_synced(streams, self._persistence)
                for stream in streams:
                    if self._persistence is None:
                        stream.gather()  # as late as possible: more lines share the write
                    stream.release()
                    if (paused := now()) > end:
                        await asyncio.sleep(0)
                        # Streams get as much time as all else took, or a busy world would leave them behind.
                        end = now() + max(SLICE, now() - paused)
        finally:
            self._task = None

    async def _gather_synced(self, streams: list["Stream"], persistence: Persistence) -> None:
        for stream in streams:
            stream.gather()
        try:
            await persistence.wait_until_synced()
        except DataError:
            for stream in streams:
                stream.stop()  # never send what is not on disk


class Stream:
    """A streamed response on one connection. Calls `done` at its end. The backlog limit excludes the initial lines."""

    def __init__(self, connection: Connection, flusher: Flusher, on_done: Callable[["Stream"], None]) -> None:
        self._connection, self._flusher, self._on_done = connection, flusher, on_done
        self._opened: Any = None
        self._request: Any = None
        self._lines: list[bytes] = []
        self._gathered = self._released = 0
        self._size = 0
        self._max_size: float = math.inf
        self._is_queued = self._is_closed = False
        self._timer: asyncio.TimerHandle | None = None
        self._deadline: float = math.inf

    def take(self, line: bytes) -> None:
        """Add a line. An empty one only triggers a flush, which ends a completed stream."""
        if self._is_closed:
            return
        self._lines.append(line)
        self._size += len(line)
        if self._size > self._max_size:
            # The client does not read, so the response cannot be completed.
            self._connection.abort()
            self.close()
            return
        if not self._is_queued:
            self._is_queued = True
            self._flusher.add(self)

    def run(self, request: Any, opened: Any) -> None:
        """Begin the response. `opened` calls `take`, and may have done so already."""
        self._request, self._opened = request, opened
        self._max_size = self._size + MAX_BACKLOG
        connection, loop = self._connection, asyncio.get_running_loop()
        connection.begin(request.content_type, request.headers)
        connection.on_close, connection.on_writable = self.close, self.flush
        if request.timeout_seconds:
            self._deadline = loop.time() + request.timeout_seconds
        self._set_timer(loop.time())
        if not self._is_queued:
            self._is_queued = True
            self._flusher.add(self)

    def gather(self) -> None:
        """Note the lines so far. Later ones need another turn of the flusher."""
        self._gathered = len(self._lines)
        self._is_queued = False

    def release(self) -> None:
        """Send the gathered lines as soon as the client reads."""
        self._released = self._gathered
        self.flush()

    def flush(self) -> None:
        """Write the released lines, unless the client does not read."""
        if self._is_closed or self._connection.paused:
            return
        lines, count = self._lines, self._released
        if count:
            part = b"".join(lines[:count])
            del lines[:count]
            self._gathered -= count
            self._released = 0
            self._size -= len(part)
            self._max_size = min(self._max_size, self._size + MAX_BACKLOG)
            self._connection.send(part)
        if not lines and not self._opened.is_open:
            self._end()

    def stop(self) -> None:
        """Complete the response, or abort the connection if the client does not read."""
        if self._is_closed:
            return
        if self._connection.paused:
            self._connection.abort()
            self.close()
        else:
            self._end()

    def _end(self) -> None:
        self._connection.end()
        self.close()

    def close(self) -> None:
        """Release the stream: the client has disconnected, or the response is complete."""
        if self._is_closed:
            return
        self._is_closed = True
        self._lines = []
        if self._timer is not None:
            self._timer.cancel()
        if self._opened is not None:
            self._opened.close()
        self._on_done(self)

    def _set_timer(self, now: float) -> None:
        """Set the timer for the next bookmark or the end, whichever comes first."""
        due = (
            min(now + BOOKMARK_EVERY, self._deadline - BOOKMARK_BEFORE_END)
            if self._request.bookmarks
            else self._deadline
        )
        if due <= now:  # that bookmark was the last
            due = self._deadline
        if due < math.inf:
            self._timer = asyncio.get_running_loop().call_at(due, self._on_timer, due)

    def _on_timer(self, due: float) -> None:
        if due >= self._deadline:
            self.stop()
            return
        self._opened.bookmark()
        self._set_timer(due)
