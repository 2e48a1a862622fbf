"""A cluster that responds late, or wants requests later: what is not read in time is reported, and the diagnosis goes on."""

import json
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from quorate.diagnose.diagnosing import diagnose_cluster
from quorate.diagnose.request import DiagnosisRequest
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ApiConnection, ClusterError
from quorate.sources.cluster.credentials import Credential, Credentials
from quorate.sources.cluster.retries import MAX_RETRIES

POD = {
    "metadata": {"name": "web", "namespace": "shop", "uid": "1"},
    "spec": {"containers": [{"name": "c", "image": "no/such"}], "nodeName": "n"},
    "status": {
        "phase": "Pending",
        "containerStatuses": [
            {
                "name": "c",
                "ready": False,
                "restartCount": 0,
                "state": {"waiting": {"reason": "ImagePullBackOff", "message": "no"}},
            }
        ],
    },
}


class Server(BaseHTTPRequestHandler):
    slow: tuple[str, ...] = ()
    busy: dict[str, int] = {}  # noqa: RUF012

    def do_GET(self) -> None:
        resource = self.path.partition("?")[0].rpartition("/")[2]
        if resource in self.slow or "*" in self.slow:
            time.sleep(1)
            return
        if self.busy.get(resource):
            self.busy[resource] -= 1
            self.send_response(429)
            self.send_header("Retry-After", "1")
            self.end_headers()
            return
        body = json.dumps({"items": [POD] if resource == "pods" else []}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def cluster() -> Iterator[ClusterClient]:
    server = ThreadingHTTPServer(("127.0.0.1", 0), Server)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    client = ClusterClient(
        ApiConnection(f"http://127.0.0.1:{server.server_port}", Credentials(Credential)), "slow", "shop"
    )
    client.timeouts = (1.0, 0.2)
    yield client
    server.shutdown()
    server.server_close()


def test_what_takes_too_long_is_not_read(cluster: ClusterClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Server, "slow", ("events", "nodes"))
    found = diagnose_cluster(cluster, DiagnosisRequest())
    assert [d.label for d in found.diagnoses] == ["Pod/web"]
    assert {"events in shop: no response within 0.2 s", "nodes: no response within 0.2 s"} <= {
        u.text() for u in found.evidence.unread
    }


def test_a_server_that_never_responds_ends_the_diagnosis(
    cluster: ClusterClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Server, "slow", ("*",))
    with pytest.raises(ClusterError, match="connection timed out"):
        diagnose_cluster(cluster, DiagnosisRequest())


def test_a_busy_server_is_asked_again(cluster: ClusterClient, monkeypatch: pytest.MonkeyPatch) -> None:
    waits: list[float] = []
    monkeypatch.setattr(time, "sleep", waits.append)
    monkeypatch.setattr(Server, "busy", {"pods": 1, "events": 99})
    found = diagnose_cluster(cluster, DiagnosisRequest())
    assert [d.label for d in found.diagnoses] == ["Pod/web"]
    assert "events in shop: 429" in {u.text() for u in found.evidence.unread}
    assert waits == [1.0] * (1 + MAX_RETRIES)
