"""What is read from a live cluster, and when."""

import threading

from tests.status.reports import evidence_of, running

from quorate.inputs.given import Input
from quorate.model.status.answers import Reply
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import NoResponseError
from quorate.sources.cluster.snapshot import SnapshotConnection
from quorate.sources.members import Members
from quorate.status.api import status_of_input


def test_members_kubelets_and_lists_are_read_together_and_dead_kubelets_cost_only_their_volumes(monkeypatch):
    # Nothing gets a response until all five kubelets, the list of nodes and a member have been asked.
    together, first_query, limits = threading.Barrier(7, timeout=300), threading.Lock(), set()
    claim = {"name": "data-db-4", "namespace": "prod"}
    volume = {"pvcRef": claim, "usedBytes": 1, "availableBytes": 3, "capacityBytes": 4}

    class Connection(SnapshotConnection):
        is_simulated = False

        def request(self, method, path, *arguments, **options):
            if path.startswith("/api/v1/nodes"):
                limits.add(options["timeouts"])
                together.wait()
            if path.endswith("/stats/summary") and "node-4" not in path:
                raise NoResponseError("", "no response within 2 s")
            return super().request(method, path, *arguments, **options)

        def _get(self, path, query):
            return (200, {"pods": [{"volume": [volume]}]}) if "/stats/" in path else super()._get(path, query)

    def send(*_):
        if first_query.acquire(blocking=False):
            together.wait()
        return Reply("timeout")

    monkeypatch.setattr(Members, "of", lambda _, limit: Members(send, limit))
    given = Input()
    vars(given)["cluster"] = ClusterClient(Connection(evidence_of(running("db", "etcd:3", 5))), "test", "prod")
    report = status_of_input(given, 2)
    assert limits == {(2, 2)}
    assert [member.volumes[0].share for member in report.workloads[0].members] == [None] * 4 + [0.25]
    assert "node-0, node-1, node-2 and 1 more is unknown: nodes/proxy: no response within 2 s" in report.notes[-1]
    assert all(len(pods) == 5 for pods in report.reading.sent.values()) and report.queries
