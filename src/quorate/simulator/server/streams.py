"""Watches and followed logs over HTTP: sends lines as they arrive, until the client or the server ends the stream."""

import asyncio
import math
from collections.abc import Awaitable, Callable
from contextlib import suppress

from aiohttp import web

from quorate.simulator.apiserver.handler import LogRequest, WatchRequest
from quorate.simulator.apiserver.store import Store
from quorate.simulator.server.persistence_file import DataError

MAX_BACKLOG = 16 * 1024 * 1024
"""Bytes that a client may fall behind, apart from the initial lines, before it is disconnected. It can resume by revision."""
BOOKMARK_EVERY = 60.0
BOOKMARK_BEFORE_END = 2.0
"""Seconds, as in kube-apiserver."""


class Stream:
    """The response to one watch or log request. Raises StatusError if it cannot begin."""

    def __init__(self, request: web.BaseRequest, wanted: WatchRequest | LogRequest, store: Store) -> None:
        self._request, self._wanted = request, wanted
        self._lines: list[bytes] = []
        self._room = math.inf
        self._has_news, self._is_stopped = asyncio.Event(), False
        self._timer: asyncio.TimerHandle | None = None
        self._source = wanted.open(store, self._take)

    async def send(self, response: web.StreamResponse, wait_until_synced: Callable[[], Awaitable[None]]) -> None:
        """Send each line once it is on disk, until the stream ends. Lines that arrive meanwhile share the next write."""
        now = asyncio.get_running_loop().time()
        self._set_timer(now, now + (self._wanted.timeout_seconds or math.inf))
        try:
            with suppress(DataError, ConnectionError):
                await response.prepare(self._request)
                while True:
                    self._has_news.clear()
                    lines, self._lines, self._room = self._lines, [], MAX_BACKLOG
                    is_last = self._is_stopped or not self._source.is_open
                    await wait_until_synced()
                    await response.write(b"".join(lines))
                    if is_last:
                        return
                    await self._has_news.wait()
        finally:
            self._source.close()
            if self._timer is not None:
                self._timer.cancel()

    def stop(self) -> None:
        """Complete the response."""
        self._is_stopped = True
        self._has_news.set()

    def _take(self, line: bytes) -> None:
        """Add a line. An empty one tells that the source has ended."""
        self._room -= len(line)
        if self._room >= 0:
            self._lines.append(line)
            self._has_news.set()
        elif self._request.transport is not None:
            self._request.transport.abort()  # the client does not read, so the response cannot be completed

    def _set_timer(self, now: float, end: float) -> None:
        """Set the timer for the next bookmark or the end, whichever comes first."""
        loop, due = asyncio.get_running_loop(), min(now + BOOKMARK_EVERY, end - BOOKMARK_BEFORE_END)
        if self._wanted.bookmarks and due > now:
            self._timer = loop.call_at(due, self._bookmark, due, end)
        elif end < math.inf:
            self._timer = loop.call_at(end, self.stop)

    def _bookmark(self, now: float, end: float) -> None:
        self._source.bookmark()
        self._set_timer(now, end)
