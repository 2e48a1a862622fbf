"""The /metrics of quorate watch."""

import re
from importlib import resources
from pathlib import Path

import urllib3
from tests.watch.page.watched import watched

from quorate.monitoring.kinds import all_metrics
from quorate.monitoring.metrics import CONTENT_TYPE
from quorate.testing.cluster import Cluster
from quorate.watch.watching import WatchOptions, resources_for

ETCD = Path(__file__).parents[2] / "examples" / "etcd.yaml"


def test_every_resource_whose_metrics_a_rule_or_dashboard_uses_is_watched() -> None:
    folder = Path(str(resources.files("quorate.monitoring")))
    files = [*folder.glob("rules/*.yaml"), *folder.glob("dashboards/*.json"), folder / "indicators.yaml"]
    used = {name for file in files for name in re.findall(r"\b(?:kube|quorate)_\w+", file.read_text())}
    needed = {kind.resource for kind in all_metrics() if used & {family.name for family in kind.families}}
    assert "statefulsets.apps" in needed and needed <= set(resources_for(WatchOptions()))


def test_metrics_need_the_token_and_follow_the_cluster(tmp_path: Path) -> None:
    with Cluster(tls=False) as cluster, urllib3.PoolManager() as pool:
        cluster.apply(ETCD)
        cluster.wait_for("statefulset/etcd", "rollout", within="10m")
        with watched(cluster, tmp_path) as page:
            url = page.partition("#")[0] + "metrics"
            assert pool.request("GET", url).status == 401
            response = pool.request("GET", url, headers={"Authorization": "Bearer token"})
    assert (response.status, response.headers["Content-Type"]) == (200, CONTENT_TYPE)
    assert b'kube_statefulset_status_replicas_ready{namespace="default",statefulset="etcd"} 3\n' in response.data
    assert b'quorate_rollout_total{namespace="default",statefulset="etcd",result="completed"} 0\n' in response.data
    assert b"kube_lease_renew_time{" in response.data and b"quorate_unread{" not in response.data
