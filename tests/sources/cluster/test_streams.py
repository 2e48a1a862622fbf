"""The framing of exec and port-forward, and failures that are hard to time on a real kubelet (tests/cluster/test_streams.py)."""

import asyncio
import socket
import threading
import time
from contextlib import contextmanager, suppress

import pytest
from aiohttp import web

from quorate.model.status.answers import Reply
from quorate.model.status.calls import Connect, Exec
from quorate.sources.cluster import streams
from quorate.sources.cluster.connection import UNAUTHORIZED, ApiConnection
from quorate.sources.cluster.credentials import Credential, Credentials

ASK = Exec("db", ("ask", "a b"))
PORT = (8222).to_bytes(2, "little")


@contextmanager
def serving(handler):
    loop = asyncio.new_event_loop()
    runner = web.ServerRunner(web.Server(handler, loop=loop), shutdown_timeout=0.01)
    loop.run_until_complete(runner.setup())
    loop.run_until_complete(web.TCPSite(runner, "127.0.0.1", 0).start())
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    try:
        yield ApiConnection(f"http://127.0.0.1:{runner.addresses[0][1]}", Credentials(lambda: Credential("Bearer t")))
    finally:
        asyncio.run_coroutine_threadsafe(runner.cleanup(), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()


def reply_to(request, *messages, limit=60, is_silent=False, seen=None):
    async def handler(http):
        if seen is not None:
            seen.append(http)
        socket = web.WebSocketResponse(protocols=[streams.PROTOCOL])
        await socket.prepare(http)
        if isinstance(request, Connect):
            await socket.receive()
        for message in messages:
            await socket.send_bytes(message)
        await (socket.receive() if is_silent else socket.close())
        return socket

    with serving(handler) as connection:
        return streams.send(connection, "prod", "db-0", request, limit)


def test_the_exit_code_does_not_matter():
    seen = []
    failed = b'\3{"status":"Failure","reason":"NonZeroExitCode"}'
    assert reply_to(ASK, b"\1", b"\1pri", b"\2note", b"\1mary", failed, seen=seen) == Reply(
        text="primary", stderr="note"
    )
    assert (seen[0].path, seen[0].query.getall("command")) == ("/api/v1/namespaces/prod/pods/db-0/exec", ["ask", "a b"])
    assert seen[0].headers["Authorization"] == "Bearer t"


def test_output_without_the_final_status_is_a_cut_stream():
    assert reply_to(ASK, b"\1primary") == Reply("cut")


def test_a_silent_member_ends_at_the_limit():
    assert reply_to(ASK, limit=0.3, is_silent=True).outcome in (
        "timeout",
        "unreachable",
    )  # on a slow machine: still connecting


def test_output_has_a_limit(monkeypatch):
    monkeypatch.setattr(streams, "MAX_BYTES", 1000)
    assert reply_to(ASK, b"\1" + b"x" * 1001).outcome == "unreadable"


@pytest.mark.parametrize(("length", "outcome"), [(b"2", "answered"), (b"9", "cut")])
def test_http_through_a_port_forward(length, outcome):
    head = b"\0HTTP/1.1 429 Standby\r\nContent-Length: " + length + b"\r\n\r\n{"
    reply = reply_to(Connect("db", 8222, path="/health"), b"\0" + PORT, b"\1" + PORT, head, b"\0}")
    assert (reply.outcome, reply.text, reply.status) == (
        (outcome, "{}", 429) if outcome == "answered" else (outcome, "", 0)
    )


def test_plain_text_to_a_tls_port_of_go_counts_as_hanging_up():
    refusal = b"\0HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"
    assert reply_to(Connect("db", 8222, path="/varz"), b"\0" + PORT, refusal).outcome == "cut"


def test_a_redirect_is_not_followed():
    seen = []

    async def handler(http):
        seen.append(http.path)
        return web.Response(status=302, headers={"Location": f"ws://{http.host}/elsewhere"})

    with serving(handler) as connection:
        assert streams.send(connection, "prod", "db-0", ASK, 5).outcome == "unreachable"
    assert len(seen) == 1


@pytest.mark.parametrize(
    "head", [b"Content-Length: %d\r\n\r\n" % 10**15, b"Transfer-Encoding: chunked\r\n\r\n%x\r\n" % 10**15]
)
def test_the_length_that_a_member_claims_is_not_allocated(head):
    reply = reply_to(Connect("db", 8222, path="/"), b"\0" + PORT, b"\0HTTP/1.1 200 OK\r\n" + head + b"{}")
    assert reply.outcome == "cut"


def test_pings_do_not_prolong_the_limit():
    async def handler(http):
        socket = web.WebSocketResponse(protocols=[streams.PROTOCOL], heartbeat=0.05)
        await socket.prepare(http)
        await socket.receive()
        return socket

    with serving(handler) as connection:  # on a slow machine: still connecting, or too late for a ping
        assert streams.send(connection, "prod", "db-0", ASK, 0.3).outcome in ("timeout", "unreachable", "cut")


@pytest.mark.parametrize(("sent", "limit"), [(b"H", 0.2), (b"SSH-2.0\r\n", 60)])
def test_a_handshake_that_drips_or_is_not_http_fails_and_its_socket_is_closed(sent, limit):
    with socket.create_server(("127.0.0.1", 0)) as server:

        def drip():
            with server.accept()[0] as client, suppress(OSError):
                while True:
                    client.sendall(sent)
                    time.sleep(0.01)

        thread = threading.Thread(target=drip, daemon=True)
        thread.start()
        connection = ApiConnection(f"http://127.0.0.1:{server.getsockname()[1]}", Credentials(Credential))
        assert streams.send(connection, "prod", "db-0", ASK, limit).outcome == "unreachable"
        socket.create_connection(server.getsockname()).close()  # in case the time was over before it connected
        thread.join()


def test_a_stream_is_opened_again_if_nothing_has_run():
    refusals = [web.Response(status=429, headers={"Retry-After": "0"}), web.Response(status=500, text="broken")]

    async def handler(http):
        return refusals.pop(0)

    with serving(handler) as connection:
        assert streams.send(connection, "prod", "db-0", ASK, 60) == Reply("unreachable", stderr="broken")


def test_an_expired_token_is_no_missing_permission_and_is_replaced():
    seen, tokens = [], iter(("old", "new"))

    async def handler(http):
        seen.append(http.headers["Authorization"])
        return web.Response(status=401)

    with serving(handler) as served:
        connection = ApiConnection(served.server, Credentials(lambda: Credential(next(tokens))))
        replies = {streams.send(connection, "prod", "db-0", ASK, 60)}
    assert (seen, replies) == (["old", "new"], {Reply("unreachable", stderr=UNAUTHORIZED)})
