"""Streams send each line once, in order, and only when it is on disk."""

import asyncio
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest

from quorate.simulator.server import streams
from quorate.simulator.server.streams import Flusher, Stream

REQUEST = SimpleNamespace(content_type="", headers=(), timeout_seconds=None, bookmarks=False)


def opened(flusher: Flusher, source: Any = None) -> tuple[Stream, Mock]:
    connection = Mock(paused=False)
    stream = Stream(connection, flusher, lambda _: None)
    stream.run(REQUEST, source or Mock(is_open=True))
    return stream, connection


def sent(connection: Mock) -> bytes:
    return b"".join(call.args[0] for call in connection.send.call_args_list)


async def turns(count: int) -> None:
    for _ in range(count):
        await asyncio.sleep(0)


def test_a_client_that_reads_again_gets_only_what_is_on_disk() -> None:
    async def play() -> None:
        syncs = asyncio.Semaphore(1)
        stream, connection = opened(Flusher(Mock(wait_until_synced=syncs.acquire)))
        connection.paused = True
        stream.take(b"synced\n")
        await turns(3)
        stream.take(b"later\n")
        await turns(3)
        connection.paused = False
        connection.on_writable()
        assert sent(connection) == b"synced\n"
        syncs.release()
        await turns(3)
        assert sent(connection) == b"synced\nlater\n"

    asyncio.run(play())


def test_no_line_is_lost_while_the_flusher_lets_others_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(streams, "SLICE", 0.0)

    async def play() -> None:
        flusher = Flusher(None)
        watches = [opened(flusher) for _ in range(20)]
        lines = [b"%d\n" % number for number in range(30)]
        for line in lines:
            for stream, _ in watches:
                stream.take(line)
            await turns(1)
        await turns(50)
        assert {sent(connection) for _, connection in watches} == {b"".join(lines)}

    asyncio.run(play())


def test_a_complete_stream_is_ended_although_its_lines_fill_the_socket() -> None:
    async def play() -> None:
        stream, connection = opened(Flusher(None), Mock(is_open=False))
        connection.send.side_effect = lambda _: setattr(connection, "paused", True)
        stream.take(b"a long log\n")
        await turns(3)
        assert connection.end.called and not connection.abort.called

    asyncio.run(play())
