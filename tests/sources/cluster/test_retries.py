"""Readers, writers and watches share one client: its retries, its renewal of tokens and its paging."""

import itertools
import json
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorate.kube import Obj, api_resources
from quorate.model.command import RequestOptions
from quorate.model.fix import Delete, Evict, ObjectRef
from quorate.sources.cluster import connection
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.reflector import ListWatch
from quorate.sources.cluster.retries import BACKOFF
from quorate.sources.cluster.writer import live_writer

POD = ObjectRef.of({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-0", "namespace": "shop"}})
PODS = api_resources.by_resource("pods")


@dataclass
class Response:
    status: int | None
    """None closes the connection."""
    body: Any = ""
    headers: dict[str, str] = field(default_factory=dict)


def throttled(seconds: int, body: Any = "later") -> Response:
    return Response(429, body, {"Retry-After": str(seconds)})


def page(*names: str, following: str = "") -> Response:
    return Response(200, {"metadata": {"continue": following}, "items": [{"metadata": {"name": n}} for n in names]})


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self)
        response = self.server.responses.pop(0)
        if response.status is None:
            return
        body = response.body if isinstance(response.body, str) else json.dumps(response.body)
        self.send_response_only(response.status)
        for name, value in response.headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_POST(self) -> None:
        self.do_GET()

    def do_DELETE(self) -> None:
        self.do_GET()


class Server(HTTPServer):
    """Gives the responses of a script, one for each request."""

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.responses: list[Response] = []
        self.requests: list[Handler] = []
        self.waits: list[float] = []
        self.token = folder / "token"
        self.token.write_text("old")

    def client(self, *responses: Response, **options: Any) -> ClusterClient:
        self.responses += responses
        config = {
            "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "clusters": [{"name": "a", "cluster": {"server": f"http://127.0.0.1:{self.server_port}"}}],
            "users": [{"name": "a", "user": {"tokenFile": "token"}}],
        }
        file = self.token.with_name("kubeconfig")
        file.write_text(json.dumps(config))
        return connect(file, "a", RequestOptions(**options))


@pytest.fixture
def server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    with Server(tmp_path) as made:
        monkeypatch.setattr(time, "sleep", made.waits.append)
        threading.Thread(target=made.serve_forever, args=(0.005,), daemon=True).start()
        yield made
        made.shutdown()
    assert not made.responses


Lister = Callable[[ClusterClient], list[Obj]]
LISTERS: dict[str, Lister] = {
    "reader": lambda client: client.list("pods", "shop"),
    "writer": lambda client: live_writer(client).list("pods", "shop"),
    "reflector": lambda client: ListWatch(client, "shop").list(PODS)[0],
}
each_lister = pytest.mark.parametrize("lister", LISTERS.values(), ids=LISTERS)


def names(objects: list[Obj]) -> str:
    return "".join(obj["metadata"]["name"] for obj in objects)


def write(client: ClusterClient, action: type[Evict | Delete] = Evict) -> None:
    live_writer(client).send(action(POD), "uid", "", dry_run=False)


@each_lister
def test_all_pages_are_read_despite_failures(server: Server, lister: Lister) -> None:
    failures = (throttled(7), Response(503), Response(None))
    client = server.client(page("a", following="1"), page(following="2"), *failures, page("b"))
    client.max_requests = 1
    assert names(lister(client)) == "ab"
    assert server.requests[-1].path.endswith("/pods?limit=500&continue=2")
    assert server.waits == [7, *BACKOFF[:2]]


@each_lister
def test_a_list_starts_again_if_its_token_expires(server: Server, lister: Lister) -> None:
    assert names(lister(server.client(page("a", following="1"), Response(410), page("b", "c")))) == "bc"
    assert server.requests[-1].path.endswith("/pods")


@pytest.mark.parametrize("rest", [[Response(500)] * 4, [page("a", following="1")], [Response(200, "<html>")]])
def test_a_part_of_a_list_is_never_returned(server: Server, rest: list[Response]) -> None:
    with pytest.raises(RequestError):
        LISTERS["writer"](server.client(page("a", following="1"), *rest))


@pytest.mark.parametrize("call", [*LISTERS.values(), write, lambda client: [*ListWatch(client, "").watch(PODS, "1")]])
def test_an_expired_token_is_renewed(server: Server, call: Callable[[ClusterClient], object]) -> None:
    client = server.client(page(), Response(401), page() if call in LISTERS.values() else Response(200))
    client.list("pods")
    server.token.write_text("new")
    call(client)
    assert [request.headers["Authorization"] for request in server.requests[1:]] == ["Bearer old", "Bearer new"]


def test_the_same_token_is_not_tried_twice(server: Server) -> None:
    with pytest.raises(RequestError, match="log in again"):
        write(server.client(Response(401)))


@pytest.mark.parametrize("action", [Evict, Delete])
def test_a_throttled_write_is_repeated(server: Server, action: type[Evict | Delete]) -> None:
    write(server.client(throttled(1), Response(200)), action)
    assert server.waits == [1]


@pytest.mark.parametrize(
    ("response", "waits"),
    [
        (Response(None), []),
        (Response(504, headers={"Retry-After": "1"}), []),
        (Response(429), []),
        (throttled(10, {"details": {"causes": [{"reason": "DisruptionBudget"}]}}), []),
        (throttled(20), [20]),
    ],
    ids=["lost", "may-have-run", "refused", "budget", "checks-out-of-date"],
)
def test_an_eviction_that_is_not_repeated(server: Server, response: Response, waits: list[int]) -> None:
    with pytest.raises(RequestError):
        write(server.client(response))
    assert len(server.requests) == 1
    assert server.waits == waits


def test_the_error_of_a_kubelet_is_an_answer(server: Server) -> None:
    with pytest.raises(RequestError, match="500"):
        server.client(Response(500)).log("shop", "db-0", "db", previous=False)


def test_a_date_in_retry_after(server: Server) -> None:
    headers = {"Date": "Mon, 05 Jan 2026 10:00:00 GMT", "Retry-After": "Mon, 05 Jan 2026 10:00:03 GMT"}
    server.client(Response(503, headers=headers), page()).list("pods")
    assert server.waits == [3]


def test_a_refused_connection_is_retried_once_the_server_has_responded(server: Server) -> None:
    known = server.client(page())
    known.list("pods")
    server.shutdown()
    server.server_close()
    for client, waits in ((server.client(), []), (known, [*BACKOFF])):
        with pytest.raises(RequestError, match="connection refused"):
            write(client)
        assert server.waits == waits


def test_the_request_timeout_limits_retries_and_silence(server: Server) -> None:
    with pytest.raises(RequestError, match="429"):
        server.client(throttled(15), throttled(15), request_timeout="20").list("pods")
    assert server.waits == [15]
    server.shutdown()
    with pytest.raises(RequestError, match=r"no response within 0\.05 s"):
        write(server.client(request_timeout="50ms"))


def test_the_request_timeout_limits_a_slow_body(server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each read gets one byte, and takes a second."""
    monkeypatch.setattr(connection, "PART_BYTES", 1)
    monkeypatch.setattr(connection, "time", SimpleNamespace(monotonic=itertools.count().__next__))
    with pytest.raises(RequestError, match="no complete response within 20 s"):
        server.client(page("a"), request_timeout="20").list("pods")
    assert len(server.client(page("a"), request_timeout="10m").list("pods")) == 1
    api = server.client(Response(200, "a" * 30), Response(200, "b" * 30), request_timeout="20").connection
    assert api.request("GET", "/log", max_bytes=5).data == b"a" * 5
    assert api.request("GET", "/watch", streamed=True).data == b"b" * 30


def test_impersonation(server: Server) -> None:
    write(server.client(Response(200), as_user="ann", as_groups=("a", "b"), as_uid="7", request_timeout="0"))
    headers = server.requests[0].headers
    assert [headers.get_all(f"Impersonate-{name}") for name in ("User", "Group", "Uid")] == [["ann"], ["a", "b"], ["7"]]
