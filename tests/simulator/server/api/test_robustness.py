"""Malformed, slow and aborted requests do not affect other clients and leave nothing behind."""

import gzip
import http.client
import json
import socket
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from typing import Any
from urllib.parse import urlsplit

import pytest

from quorate.simulator.server import api
from quorate.simulator.server.api import MAX_BODY_BYTES
from quorate.testing import Cluster

pytestmark = pytest.mark.cluster(nodes=0, tls=False)
BASE = "/api/v1/namespaces/default/configmaps"
PATIENCE = 300.0


def until(holds: Callable[[], Any], what: str) -> None:
    end = time.monotonic() + PATIENCE
    while not holds():
        assert time.monotonic() < end, f"it did not come to pass that {what}"
        time.sleep(0.01)


def config_map(name: str, size: int = 10) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"k": "x" * size}}


def head(cluster: Cluster, method: str, path: str, *more: str) -> bytes:
    lines = [f"{method} {path} HTTP/1.1", "Host: x", f"Authorization: Bearer {cluster.token}", *more]
    return ("\r\n".join(lines) + "\r\n\r\n").encode()


def connected(cluster: Cluster) -> socket.socket:
    at = urlsplit(cluster.url)
    made = socket.socket()
    made.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    made.settimeout(PATIENCE)
    made.connect((at.hostname, at.port))
    return made


def listeners(cluster: Cluster) -> int:
    """Return the number of open watches."""
    return cluster._server.do(lambda: cluster._world.store.watchers)


@pytest.fixture
def line(cluster: Cluster) -> Iterator[http.client.HTTPConnection]:
    at = urlsplit(cluster.url)
    with closing(http.client.HTTPConnection(at.hostname or "", at.port, timeout=PATIENCE)) as made:
        yield made


def ask(
    line: http.client.HTTPConnection, cluster: Cluster, method: str, path: str, body: bytes = b"", **headers: str
) -> tuple[int, bytes]:
    line.request(method, path, body, {"Authorization": f"Bearer {cluster.token}", **headers})
    answer = line.getresponse()
    return answer.status, answer.read()


def test_a_watcher_that_does_not_read_is_disconnected(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(api, "MAX_BACKLOG", 200_000)
    before = listeners(cluster)
    with closing(connected(cluster)) as slow:
        slow.sendall(head(cluster, "GET", f"{BASE}?watch=1&resourceVersion=0"))
        until(lambda: listeners(cluster) == before + 1, "it watches")
        for i in range(40):
            cluster.apply(config_map(f"c-{i}", 100_000))
        until(lambda: listeners(cluster) == before, "it is cut off")
        with pytest.raises(ConnectionError):
            while slow.recv(1 << 20):
                pass
            raise ConnectionError("ended")
    assert cluster.get("configmap/c-39") is not None


def test_initial_events_of_a_watch_may_be_large(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(api, "MAX_BACKLOG", 50_000)
    for i in range(20):
        cluster.apply(config_map(f"c-{i}", 30_000))
    with closing(connected(cluster)) as watcher:
        watcher.sendall(
            head(cluster, "GET", f"{BASE}?watch=1&resourceVersion=0&fieldSelector=metadata.namespace%3Ddefault")
        )
        got = b""
        while got.count(b'{"type":"ADDED"') < 21:
            received = watcher.recv(1 << 16)
            assert received, "the connection was closed"
            got += received


def test_aborted_watches_are_cleaned_up(cluster: Cluster) -> None:
    before = listeners(cluster)
    for _ in range(3):
        opened = [connected(cluster) for _ in range(60)]
        for one in opened:
            one.sendall(head(cluster, "GET", f"{BASE}?watch=1&resourceVersion=0"))
        until(lambda: listeners(cluster) == before + 60, "all watch")
        for i, one in enumerate(opened):
            if i % 2:
                one.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, b"\x01\0\0\0\0\0\0\0")  # a reset, no goodbye
            one.close()
        until(lambda: listeners(cluster) == before, "none is left")


def test_incomplete_requests_have_no_effect(cluster: Cluster) -> None:
    """A truncated request could otherwise be mistaken for a complete one."""
    cluster.apply(config_map("kept"))
    half = b"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: half\n"
    headers = ("Content-Type: application/yaml", f"Content-Length: {len(half) + 100}")
    for raw in (
        head(cluster, "POST", BASE, *headers) + half,
        head(cluster, "DELETE", f"{BASE}/kept", "Content-Length: 40"),
        head(cluster, "DELETE", f"{BASE}/kept", "Transfer-Encoding: chunked"),
    ):
        with closing(connected(cluster)) as torn:
            torn.sendall(raw)
            time.sleep(0.05)
    with closing(connected(cluster)) as last:
        last.sendall(head(cluster, "GET", f"{BASE}/half", "Connection: close"))
        assert last.recv(12) == b"HTTP/1.1 404"
    assert cluster.get("configmap/kept") is not None


def test_a_too_large_body(cluster: Cluster, line: http.client.HTTPConnection) -> None:
    """The connection can be used after it."""
    for body in (b"x" * (MAX_BODY_BYTES + 1), b"y" * (2 * MAX_BODY_BYTES)):
        code, response = ask(line, cluster, "POST", BASE, body, **{"Content-Type": "application/json"})
        status = json.loads(response)
        assert (code, status["reason"], status["code"]) == (413, "RequestEntityTooLarge", 413)
        assert status["message"] == "Request entity too large: limit is 3145728"
    assert ask(line, cluster, "POST", BASE, b"z" * MAX_BODY_BYTES, **{"Content-Type": "application/json"})[0] == 400
    assert ask(line, cluster, "GET", BASE)[0] == 200


def test_a_connection_survives_rejected_requests(cluster: Cluster, line: http.client.HTTPConnection) -> None:
    sock = None
    for method, path, code in (
        ("GET", "/nowhere", 404),
        ("POST", f"{BASE}/x", 405),
        ("GET", f"{BASE}/x", 404),
        ("POST", BASE, 400),
        ("GET", "/readyz", 200),
    ):
        assert ask(line, cluster, method, path, b"{" if method == "POST" else b"")[0] == code, path
        sock = sock or line.sock
        assert line.sock is sock


@pytest.mark.parametrize(
    "raw",
    [
        b"NONSENSE\r\n\r\n",
        b"GET / HTTP/9.9\r\n\r\n",
        b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc",
        b"GET /\xff\xfe HTTP/1.1\r\nHost: x\r\n\r\n",
        b"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
        b"POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
    ],
)
def test_malformed_http_ends_the_connection(cluster: Cluster, raw: bytes) -> None:
    with closing(connected(cluster)) as strange:
        strange.sendall(raw)
        strange.settimeout(PATIENCE)
        got = strange.recv(1 << 16)
    assert got[:7] == b"HTTP/1." and got[9:10] == b"4"
    assert cluster.now


def test_endless_headers_are_rejected(cluster: Cluster) -> None:
    with closing(connected(cluster)) as endless:
        endless.sendall(b"GET / HTTP/1.1\r\nHost: x\r\nX-Pad: ")
        sent = 0
        try:
            while sent < 64 << 20:
                sent += endless.send(b"x" * 65536)
        except OSError:
            pass
        assert sent < 64 << 20
    assert cluster.now


def test_an_internal_error_returns_a_status(
    cluster: Cluster,
    line: http.client.HTTPConnection,
    monkeypatch: pytest.MonkeyPatch,
    capfd: pytest.CaptureFixture[str],
) -> None:
    def explode(*_: Any) -> None:
        raise RuntimeError("boom")

    monkeypatch.setattr(cluster._world.handler, "handle", explode)
    code, response = ask(line, cluster, "GET", BASE)
    assert code == 500
    assert json.loads(response)["message"] == "Internal error occurred: RuntimeError: boom"
    monkeypatch.undo()
    assert ask(line, cluster, "GET", BASE)[0] == 200


def test_a_watch_is_not_compressed(cluster: Cluster, line: http.client.HTTPConnection) -> None:
    for i in range(3):
        cluster.apply(config_map(f"c-{i}", 100_000))
    gzipped = {"Accept-Encoding": "gzip"}
    code, raw = ask(line, cluster, "GET", BASE, **gzipped)
    assert code == 200 and len(json.loads(gzip.decompress(raw))["items"]) == 4
    code, raw = ask(line, cluster, "GET", f"{BASE}?watch=1&resourceVersion=0&timeoutSeconds=1", **gzipped)
    assert raw.count(b'{"type":"ADDED"') == 4


def test_the_server_listens_on_loopback(cluster: Cluster, line: http.client.HTTPConnection) -> None:
    assert cluster._server.secure_serving.socket.getsockname()[0] == "127.0.0.1"
    for path in (
        "/api",
        "/apis",
        BASE,
        "/openapi/v2",
        "/metrics",
        "/quorate/clock",
        "/quorate/snapshot",
        "/nowhere",
        "/versions",
    ):
        for headers in ({}, {"Authorization": "Bearer wrong"}, {"Authorization": "Basic YTpi"}):
            line.request("GET", path, headers=headers)
            answer = line.getresponse()
            status = json.loads(answer.read())
            assert (answer.status, status["reason"]) == (401, "Unauthorized"), path
    for path in ("/readyz", "/livez", "/healthz", "/version"):
        line.request("GET", path)
        answer = line.getresponse()
        answer.read()
        assert answer.status == 200
