"""The one reader of live clusters: what it asks for, and what it says about the rest."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace
from typing import Any

import pytest

from quorate.kube import Obj
from quorate.model.evidence import FORBIDDEN, NOT_SERVED, Evidence, ListRequest
from quorate.sources.cluster.client import LOG_BYTES, ClusterClient
from quorate.sources.cluster.connection import ApiConnection, RequestError
from quorate.sources.cluster.credentials import Credential, Credentials
from quorate.sources.cluster.reader import UnreadError, read
from quorate.sources.cluster.snapshot import SnapshotConnection


def cluster(requested: list[tuple[str, str]], **refusals: str) -> Any:
    def listed(resource: str, namespace: str) -> list[Obj]:
        requested.append((resource, namespace))
        if resource in refusals:
            raise RequestError(refusals[resource])
        return []

    return SimpleNamespace(list=listed, begin=lambda: None, now=1, source="prod", secret_values=None)


def test_each_list_is_asked_for_once_and_only_if_it_is_needed() -> None:
    requested: list[tuple[str, str]] = []
    events = ListRequest("events", only_if=lambda so_far: bool(so_far.list("pods")))
    evidence = read(
        cluster(requested), [ListRequest("pods"), ListRequest("nodes"), ListRequest("pods"), events], "shop"
    )
    assert requested == [("pods", "shop"), ("nodes", "")]
    assert evidence.was_read("events", "shop") and not evidence.was_read("pods", "other")


def test_only_an_optional_resource_that_is_not_served_counts_as_empty() -> None:
    client = cluster([], a=NOT_SERVED, b=NOT_SERVED, c=FORBIDDEN)
    evidence = read(client, [ListRequest("a", optional=True), ListRequest("b"), ListRequest("c", optional=True)])
    assert [evidence.was_read(resource) for resource in "abc"] == [True, False, False]
    assert [unread.text() for unread in evidence.unread] == ["b: not served", "c: forbidden"]


def test_another_namespace_is_not_read_if_the_list_of_all_is_forbidden() -> None:
    client = ClusterClient(SnapshotConnection(Evidence.of_lists({"services": []}, 0)), "prod", "shop")
    client.only_namespace = "shop"
    evidence = read(client, [ListRequest("services"), ListRequest("services", "everywhere")], "shop")
    assert [evidence.was_read("services", namespace) for namespace in ("shop", "bank", None)] == [True, False, False]


def test_a_required_list_ends_the_reading() -> None:
    with pytest.raises(UnreadError, match=r"in namespace shop: forbidden \(kubectl auth can-i list pods -n shop\)"):
        read(cluster([], pods=FORBIDDEN), [ListRequest("pods", required=True)], "shop")


LOG = ("shop", "db-0", "db", False)


def _read_log(body: bytes) -> Evidence:
    class Talkative(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: Any) -> None: ...

    with HTTPServer(("127.0.0.1", 0), Talkative) as server:
        serving = threading.Thread(target=server.handle_request)
        serving.start()
        connection = ApiConnection(f"http://127.0.0.1:{server.server_port}", Credentials(Credential))
        evidence = read(ClusterClient(connection, "prod", "shop"), [LOG])
        serving.join()
    return evidence


def test_a_log_may_be_empty() -> None:
    assert _read_log(b"").logs.get(LOG) == []


def test_a_log_is_cut_although_the_kubelet_ignores_the_limit() -> None:
    evidence = _read_log(b"x" * (LOG_BYTES + 1000))
    assert evidence.logs.get(LOG) == ["x" * LOG_BYTES]
    assert evidence.remarks == ("the last lines of the log of db-0 are cut after 128 KB",)
