"""A call is followed to its first broken link, and a message is matched to its server by address or protocol."""

from pathlib import Path
from typing import Any

import pytest
from tests.diagnose.small_cluster import Cluster, runs

REFUSED = "FATAL dial tcp db:5432: connect: connection refused"


def shop(log: str, address: str = "db:5432", **port: Any) -> tuple[Cluster, dict[str, Any]]:
    """Return a cluster in which web crashes with this log, and the Service that it calls."""
    cluster = Cluster()
    cluster.members("pg", runs("postgres:17", ports=[{"containerPort": 5432}]))
    spec = {"selector": {"app": "pg"}, "clusterIP": "10.96.0.5", "ports": [{"port": 5432, **port}]}
    service = cluster.add("Service", "db", spec)
    (pod,) = cluster.members("web", runs(env=[{"name": "DB_ADDR", "value": address}]))
    cluster.crash(pod, log)
    return cluster, service


def test_only_the_first_broken_link_is_reported(tmp_path: Path) -> None:
    cluster, service = shop(REFUSED, targetPort=5433)
    found = cluster.first(tmp_path, "sts/web")
    assert found is not None and (found.cause, found.grade) == ("target-port-unserved", "confirmed")
    service["spec"]["selector"] = {"app": "pgs"}
    found = cluster.first(tmp_path, "sts/web")
    assert found is not None and found.cause == "service-selector-mismatch"


@pytest.mark.parametrize(
    ("driver", "is_meant"), [("org.postgresql.Driver", True), ("redis.clients.jedis.Jedis", False)]
)
def test_a_message_without_an_address_is_matched_by_its_stack_trace(
    tmp_path: Path, driver: str, is_meant: bool
) -> None:
    cluster, _ = shop(f"java.net.ConnectException: Connection refused\n\tat {driver}.connect(Driver.java:7)", "db:5433")
    found = cluster.first(tmp_path, "sts/web")
    assert found is not None and (found.cause == "call-port-wrong") is is_meant


def test_a_name_of_a_server_that_is_down_follows_from_that(tmp_path: Path) -> None:
    cluster, _ = shop("FATAL dial tcp: lookup pg on 10.96.0.10:53: no such host", "pg:5432")
    cluster.crash(next(o for o in cluster.objects if o["metadata"]["name"] == "pg-0"), exitCode=137, reason="OOMKilled")
    found = cluster.first(tmp_path, "sts/web")
    assert found is not None and found.cause == "crash-out-of-memory"
