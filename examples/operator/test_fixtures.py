"""More of what the fixtures can do: clients, the clock, snapshots, and a cluster without a socket."""

import pytest

from quorate.kube.clock import HOUR
from quorate.testing import Cluster, apply


@pytest.mark.cluster(nodes=5, zones=2, seed=7, start="2030-01-01T00:00:00Z")
def test_five_nodes(cluster):
    assert cluster.now.year == 2030
    assert cluster.get("node/node-4")["metadata"]["labels"]["topology.kubernetes.io/zone"] == "zone-a"


def test_with_the_official_client(cluster):
    from kubernetes import client

    core = client.CoreV1Api(cluster.kubernetes())
    core.create_namespaced_config_map("default", {"metadata": {"name": "settings"}, "data": {"colour": "blue"}})
    assert cluster.get("configmap/settings")["data"] == {"colour": "blue"}


def test_a_crash_loop_is_seen(cluster):
    cluster.apply(
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "sick", "annotations": {"sim.quorate.dev/crash-after": "10s"}},
            "spec": {"containers": [{"name": "main", "image": "nginx"}]},
        }
    )
    cluster.wait_for("pod/sick", lambda pod: pod["status"]["containerStatuses"][0]["restartCount"] >= 5, within="1h")


def test_pods_of_a_lost_node_are_evicted(cluster):
    cluster.apply(
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "web"},
            "spec": {"nodeName": "node-0", "containers": [{"name": "main", "image": "nginx"}]},
        }
    )
    cluster.wait_for("pod/web", "condition=Ready")
    with cluster.faults.inject("node-down", node="node-0"):
        cluster.advance("3m")
        assert "deletionTimestamp" not in cluster.get("pod/web")["metadata"]
        cluster.advance("5m")
        assert "deletionTimestamp" in cluster.get("pod/web")["metadata"]


def test_the_same_start_twice(cluster, cluster_factory, tmp_path):
    cluster.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}})
    cluster.save(tmp_path / "ready.snap")
    for _ in range(2):
        other = cluster_factory(snapshot=tmp_path / "ready.snap")
        assert other.get("configmap/settings") == cluster.get("configmap/settings")


def test_an_hour_goes_by(world):
    apply(
        world,
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "sick", "annotations": {"sim.quorate.dev/crash-after": "10s"}},
            "spec": {"containers": [{"name": "main", "image": "nginx"}]},
        },
    )
    world.run_for(HOUR)
    pod = world.get("pods", "default", "sick")
    assert pod["status"]["containerStatuses"][0]["restartCount"] > 10


def test_by_hand():
    with Cluster(nodes=1) as cluster:
        assert cluster.get("node/node-0") is not None
