"""How full the volumes are: which kubelets an audit asks, and what Prometheus adds."""

from dataclasses import replace
from typing import Any, cast

import pytest
from tests.checks.storage import Example

from quorate.model.measurements import VolumeStats
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.reader import with_volume_stats
from quorate.sources.prometheus import Prometheus, stats_queries, with_monitoring

CLAIM = ("prod", "data-db-0")


class Kubelets:
    """Responds like a ClusterClient."""

    def __init__(self, requests_left: int, refusal: str = "") -> None:
        self.requests_left, self.refusal = requests_left, refusal
        self.nodes: list[str] = []

    def kubelet_summary(self, node: str) -> Any:
        self.requests_left -= 1
        self.nodes.append(node)
        if self.refusal:
            raise RequestError(self.refusal)
        numbers = {"usedBytes": 6, "availableBytes": 2, "capacityBytes": 8, "inodes": 10, "inodesUsed": 1}
        return {"pods": [{"volume": [{"pvcRef": {"namespace": "prod", "name": "data-db-0"}, **numbers}]}]}


def on_two_nodes() -> Example:
    objects = Example("volume-full")
    pod = objects.copied("Pod", "other")
    del pod["metadata"]["ownerReferences"]
    pod["spec"]["nodeName"] = "node-0"
    return objects


def test_the_last_request_goes_to_the_node_of_a_member() -> None:
    kubelets = Kubelets(1)
    given = with_volume_stats(on_two_nodes().input, cast(ClusterClient, kubelets))
    assert kubelets.nodes == ["node-a"] and given.volume_stats == {CLAIM: VolumeStats(6, 2, 8, 0.1)}
    assert given.unread_stats["node-0"].startswith("no requests were left")


def test_after_a_refusal_no_further_kubelet_is_tried() -> None:
    kubelets = Kubelets(5, "forbidden")
    given = with_volume_stats(on_two_nodes().input, cast(ClusterClient, kubelets))
    assert len(kubelets.nodes) == 1 and set(given.unread_stats.values()) == {"nodes/proxy: forbidden"}


def test_prometheus_adds_the_growth_and_the_volumes_of_other_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    values = {"used": "5", "available": "3", "capacity": "8", "inode_share": "0", "growth": "1"}
    by_query = {query: values[field] for field, query in stats_queries(None).items()}

    def vector(self: Prometheus, query: str) -> list[Any]:
        labels = ({"namespace": "prod", "persistentvolumeclaim": name} for name in ("data-db-0", "other"))
        return [{"metric": own, "value": [0, by_query[query]]} for own in labels]

    monkeypatch.setattr(Prometheus, "vector", vector)
    monkeypatch.setattr(Prometheus, "rule_groups", lambda self: ())
    given = replace(on_two_nodes().input, volume_stats={CLAIM: VolumeStats(6, 2, 8)})
    assert with_monitoring(replace(given, kind="cluster"), "http://prometheus", None).volume_stats == {
        CLAIM: VolumeStats(6, 2, 8, growth=1),
        ("prod", "other"): VolumeStats(5, 3, 8, growth=1),
    }
