"""The routes of the page's server, and whom it refuses."""

import gzip
import time
from base64 import b64encode
from collections.abc import Iterator
from contextlib import ExitStack, closing
from http.client import HTTPConnection, HTTPResponse
from typing import Any

import orjson
import pytest
from tests.envelopes import validated
from tests.watch.page.scripted import NOW, ScriptedOverview, workload

from quorate.rehearse.what_if.scenario import Scenario, WhatIfError, WhatIfResult
from quorate.system import http_server
from quorate.system.listening import ListenError
from quorate.watch.page_routes import MAX_QUESTION_BYTES, PageServer
from quorate.watch.state import Entry

TOKEN = "a b+c"
BEARER = {"Authorization": f"Bearer {TOKEN}"}


def answer(scenario: Scenario) -> WhatIfResult:
    if scenario.target != "node-1":
        raise WhatIfError(f"no node {scenario.target}")
    return WhatIfResult(scenario, "All serve.", 60, (), 2)


def receive(body: bytes) -> None:
    if body != b"{}":
        raise {b"bad": ValueError("not JSON"), b"full": OSError("disk full")}[body]


@pytest.fixture(scope="module")
def overview() -> ScriptedOverview:
    return ScriptedOverview(workload(f"db{i}") for i in range(20))


@pytest.fixture(scope="module")
def server(overview: ScriptedOverview) -> Iterator[PageServer]:
    server = PageServer(
        overview, "127.0.0.1", 0, TOKEN, what_if=answer, receive=receive, public_url="https://proxy.test/"
    )
    server.start()
    yield server
    server.stop()


def send(server: PageServer, path: str, body: bytes | None = None, headers: dict[str, str] = BEARER) -> HTTPResponse:
    connection = HTTPConnection(server.url.removeprefix("http://"), timeout=60)
    connection.request("GET" if body is None else "POST", path, body, headers)
    with closing(connection.sock):
        return connection.getresponse()


def call(server: PageServer, path: str, *request: Any, **named: Any) -> tuple[int, bytes]:
    with send(server, path, *request, **named) as response:
        return response.status, response.read()


def next_event(stream: HTTPResponse) -> Any:
    data, _ = stream.readline(), stream.readline()
    return orjson.loads(data.removeprefix(b"data: "))


@pytest.mark.parametrize(
    "path", ["events", "state", "workloads", "timeline", "past?at=1", "points", "what-if", "alerts"]
)
def test_data_needs_the_token_in_the_header(server: PageServer, path: str) -> None:
    body = b"" if path in ("what-if", "alerts") else None
    for headers in ({}, {"Authorization": "Bearer a b+é"}, {"Authorization": "Bearer "}, {"Cookie": f"token={TOKEN}"}):
        assert call(server, f"/api/{path}", body, headers)[0] == 401


def test_files_need_no_token_and_may_load_nothing_from_elsewhere(server: PageServer) -> None:
    with send(server, "/", headers={}) as response:
        assert response.read().startswith(b"<!doctype html>")
        assert response.headers["Content-Security-Policy"].startswith("default-src 'none'")
    assert call(server, "/livez", headers={}) == (200, b"ok\n")
    assert {call(server, path)[0] for path in ("/__init__.py", "/../overview.py")} == {404}
    assert server.login_url == f"{server.url}/#token=a%20b%2Bc"


def test_other_sites_are_refused_but_prometheus_may_use_the_name_of_a_service(server: PageServer) -> None:
    assert call(server, "/", headers={"Host": "rebound.example:9747"})[0] == 403
    assert call(server, "/", headers={"Host": "localhost:8080"})[0] == 200
    for other in ({"Origin": "http://127.0.0.1:1"}, {"Origin": "null"}, {"Sec-Fetch-Site": "same-site"}):
        assert call(server, "/api/workloads", headers=BEARER | other)[0] == 403
    assert call(server, "/api/workloads", headers=BEARER | {"Origin": server.url})[0] == 200
    assert call(server, "/api/workloads", headers=BEARER | {"Host": "quorate.monitoring.svc:9747"})[0] == 200


def test_a_proxy_may_send_the_token_as_a_password_under_its_own_name(server: PageServer) -> None:
    def basic(password: str) -> dict[str, str]:
        return {"Host": "proxy.test", "Authorization": f"Basic {b64encode(f'ann:{password}'.encode()).decode()}"}

    assert call(server, "/", headers=basic(""))[0] == 200
    assert [call(server, "/api/state", headers=basic(password))[0] for password in (TOKEN, "", "a")] == [200, 401, 401]
    assert call(server, "/api/state", headers={"Authorization": "Basic é"})[0] == 401
    assert call(server, "/api/state", headers=basic(TOKEN) | {"Sec-Fetch-Site": "cross-site"})[0] == 403


def test_the_public_json_is_an_envelope_and_unknown_while_stale() -> None:
    overview = ScriptedOverview([workload("db")])
    server = PageServer(overview, "127.0.0.1", 0, TOKEN)
    server.start()
    reports = [validated(orjson.loads(call(server, "/api/workloads")[1]))]
    overview.change(stale_since=NOW)
    reports.append(validated(orjson.loads(call(server, "/api/workloads")[1])))
    server.stop()
    assert [(report["kind"], report["exitCode"]) for report in reports] == [("WatchReport", 0), ("WatchReport", 2)]


def test_events_bring_everything_then_changes_then_heartbeats(server: PageServer, overview: ScriptedOverview) -> None:
    with send(server, "/api/events") as stream:
        first = next_event(stream)
        assert first["complete"] and len(first["workloads"]) == 20 and first["cluster"]["now"] == NOW
        overview.change(workload("db3", ready=1))
        while not (event := next_event(stream))["workloads"]:
            pass
        assert [(w["id"], w["state"]) for w in event["workloads"]] == [("prod/db3", "down")]
        heartbeat = next_event(stream)
        assert (heartbeat["workloads"], heartbeat["cluster"]["name"]) == ([], "test")


def test_streams_are_limited_freed_and_ended(overview: ScriptedOverview, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_server, "MAX_STREAMS", 1)
    server = PageServer(overview, "127.0.0.1", 0, TOKEN)
    server.start()
    with ExitStack() as stack:
        stack.callback(server.stop)
        with send(server, "/api/events") as first:
            assert (first.status, call(server, "/api/events")[0]) == (200, 503)
        for _ in range(600):
            if (stream := stack.enter_context(send(server, "/api/events"))).status == 200:
                break
            time.sleep(0.1)
        assert next_event(stream)["complete"]
        server.stop()
        stream.read()


def test_history_and_compression(server: PageServer, overview: ScriptedOverview) -> None:
    overview.entries = [Entry(at, name, "down", "") for at in (1, 2, 3) for name in ("prod/a", "prod/b")]
    entries = orjson.loads(call(server, "/api/timeline?before=3&workload=prod%2Fb&limit=1")[1])
    assert [(e["at"], e["workload"]) for e in entries] == [(2, "prod/b")]
    assert {call(server, f"/api/past{query}")[0] for query in ("", "?at=now", "?at=-1", "?at=" + "9" * 19)} == {400}
    _, body = call(server, "/api/workloads", headers=BEARER | {"Accept-Encoding": "br, gzip"})
    assert gzip.decompress(body) == call(server, "/api/workloads")[1]


def test_questions(server: PageServer) -> None:
    code, body = call(server, "/api/what-if", b'{"event": "node-fail", "target": "node-1"}')
    assert (code, orjson.loads(body)["summary"]) == (200, "All serve.")
    assert call(server, "/api/what-if", b'{"event": "node-fail", "target": "x"}') == (422, b"no node x\n")
    assert {call(server, "/api/what-if", body)[0] for body in (b"", b"[]", b'{"event": [], "target": "x"}')} == {400}
    assert call(server, "/api/what-if", b"", BEARER | {"Content-Length": str(MAX_QUESTION_BYTES + 1)})[0] == 413
    assert call(server, "/api/what-if")[0] == 405


def test_alertmanager_retries_only_what_can_succeed(server: PageServer) -> None:
    assert [call(server, "/api/alerts", body)[0] for body in (b"{}", b"bad", b"full")] == [200, 400, 500]


def test_a_port_in_use_is_named(server: PageServer, overview: ScriptedOverview) -> None:
    port = int(server.url.rpartition(":")[2])
    with pytest.raises(ListenError, match=f"cannot listen on 127.0.0.1:{port}"):
        PageServer(overview, "127.0.0.1", port, TOKEN)
