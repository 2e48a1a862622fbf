"""A connection finds the same requests with and without the shortcut for simple ones."""

import asyncio
from typing import Any

from hypothesis import example, given
from hypothesis import strategies as st

from quorate.simulator.server.connection import Connection, Listener, Request
from quorate.simulator.server.simple_request import parse_simple

HEADERS = (
    "Host: x",
    "Accept:application/json ",
    "accept: */*",
    "Empty:",
    "Impersonate-Group: a",
    "Impersonate-Group: b",
    "X: \xe9",
    "Content-Length: 2",
    "Content-Length: 02",
    "content-length: 2 ",
    "Content-Length: +2",
    "Content-Length: 0",
    "Content-Length : 2",
    "Connection: Close",
    "Proxy-Connection: close",
    "Connection: keep-alive",
    "Connection: Upgrade",
    "Upgrade: h2c",
    "Expect: 100-continue",
    "Transfer-Encoding: chunked",
    " folded",
    "A: b\nC: d",
    "A: b\n",
    "A: b\rC",
    "none",
)
GET = b"GET /api/v1/pods?limit=500&labelSelector=a%3Db HTTP/1.1\r\nHost: x\r\n\r\n"
POST = b"POST /api/v1/nodes HTTP/1.1\r\nContent-Length: %d\r\n\r\n" % len(GET)

requests = st.builds(
    lambda method, target, version, headers, body: "\r\n".join(
        [f"{method} /{target} HTTP/{version}", *headers, "", body]
    ).encode("latin-1"),
    st.sampled_from(["GET", "POST", "DELETE", "HEAD"]),
    st.text("a/.:-_?%2&=+,#", max_size=6),
    st.sampled_from(["1.1", "1.1", "1.0"]),
    st.lists(st.sampled_from(HEADERS), max_size=3),
    st.sampled_from(["", "", "{}", "\r\n", "0\r\n\r\n"]),
)


class Recorder:
    """The application and the transport of a connection."""

    def __init__(self) -> None:
        self.calls: list[Any] = []

    def handle_request(self, request: Request, connection: Connection) -> None:
        self.calls.append(request)
        connection.reply(200, b"{}")

    def write(self, data: bytes) -> None:
        self.calls.append(data)

    def close(self) -> None:
        self.calls.append("close")

    def get_extra_info(self, name: str) -> None:
        return None


@given(st.lists(requests, max_size=3))
@example([POST, GET, GET])
@example([GET[:9], GET, GET])
@example([POST + GET, GET + GET])
def test_the_shortcut_changes_nothing(pieces: list[bytes]) -> None:
    async def compare() -> None:
        short, full = Recorder(), Recorder()
        for recorder, receive in ((short, Connection.data_received), (full, Connection._parse)):
            connection = Listener(recorder)()
            connection.connection_made(recorder)
            for piece in pieces:
                receive(connection, piece)
        assert short.calls == full.calls

    asyncio.run(compare())


def test_usual_requests_are_simple() -> None:
    assert parse_simple(GET) == ("GET", "/api/v1/pods", b"limit=500&labelSelector=a%3Db", {"host": "x"}, b"")
    assert parse_simple(POST + GET) == ("POST", "/api/v1/nodes", b"", {"content-length": str(len(GET))}, GET)
