"""Streams send each line once, in order, and only when it is on disk."""

import asyncio
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from quorate.simulator.server import api
from quorate.simulator.server.api import Stream
from quorate.simulator.server.persistence import DataError


class Watch:
    """A running stream. `take` adds a line; each write needs one permit of `syncs`."""

    def __init__(self, syncs: Any, timeout_seconds: float | None = None, bookmarks: bool = False) -> None:
        self.source, self.response = Mock(is_open=True), AsyncMock()
        wanted = Mock(timeout_seconds=timeout_seconds, bookmarks=bookmarks, open=Mock(return_value=self.source))
        self.task = asyncio.create_task(Stream(Mock(), wanted, Mock()).send(self.response, syncs))
        self.take = wanted.open.call_args.args[1]

    async def sent(self) -> bytes:
        for _ in range(5):
            await asyncio.sleep(0)
        return b"".join(call.args[0] for call in self.response.write.call_args_list)


def test_a_line_is_sent_only_after_a_sync_that_began_after_it() -> None:
    async def run() -> None:
        syncs = asyncio.Semaphore(0)
        watch = Watch(syncs.acquire)
        watch.take(b"first\n")
        assert await watch.sent() == b""
        watch.take(b"later\n")
        watch.source.is_open = False
        syncs.release()
        assert await watch.sent() == b"first\n"
        syncs.release()
        assert await watch.sent() == b"first\nlater\n"
        assert watch.task.done() and watch.source.close.called

    asyncio.run(run())


def test_nothing_is_sent_if_the_disk_fails() -> None:
    async def run() -> None:
        watch = Watch(AsyncMock(side_effect=DataError("full")))
        watch.take(b"lost\n")
        await watch.task
        assert await watch.sent() == b"" and watch.source.close.called

    asyncio.run(run())


def test_bookmarks_come_regularly_and_before_the_end(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(api, "BOOKMARK_EVERY", 0.02)
    monkeypatch.setattr(api, "BOOKMARK_BEFORE_END", 0.005)

    async def run() -> None:
        watch = Watch(AsyncMock(), 0.055, bookmarks=True)
        await watch.task
        assert watch.source.bookmark.call_count == 3

    asyncio.run(run())
