"""The writing client measures what it claims to. Each test makes a loss or a pause, and expects to be told of it."""

import time

import pytest
from tests.cluster.cluster import WORKLOADS, Cluster
from tests.cluster.writes import WARM_UP, Writes

PSQL = ["psql", "-h", "pg", "-U", "postgres", "-c"]


def test_pauses_are_added_up() -> None:
    before = [(-9.0, "refused"), *[(0.0, "")] * WARM_UP]
    short_but_failed, short, slow, open_ended = (
        [(0.1, "reset"), (0.25, "")],
        [(0.5, "")],
        [(2.5, "")],
        [(3.5, "timeout")],
    )
    writes = Writes([*before, *short_but_failed, *short, *slow, *open_ended])
    assert writes.pauses == [(0, 0.25), (0.5, 2), (2.5, 1)]
    assert writes.without_writes == 3.25


@pytest.mark.parametrize(
    ("software", "manifest", "pod", "forget"),
    [
        ("etcd", "etcd.yaml", "etcd-0", ["etcdctl", "del", "--prefix", "run"]),
        ("redis", "redis-sentinel.yaml", "redis-0", ["redis-cli", "flushall"]),
        pytest.param("patroni", "patroni.yaml", "pg-0", [*PSQL, "delete from writes"], marks=pytest.mark.lab),
    ],
    ids=["etcd", "redis", "patroni"],
)
def test_losses_and_pauses_are_noticed(
    cluster: Cluster, namespace: str, writing, software: str, manifest: str, pod: str, forget: list[str]
) -> None:
    cluster.apply(namespace, WORKLOADS / manifest)
    cluster.wait_for_rollout(namespace)

    with writing(software) as undisturbed:
        time.sleep(2)
    assert not undisturbed.lost

    with writing(software) as writes:
        cluster.kubectl("-n", namespace, "exec", pod, "--", *forget)
        cluster.kubectl("-n", namespace, "delete", "statefulset", "--all", "--cascade=foreground")
        time.sleep(3)
        cluster.apply(namespace, WORKLOADS / manifest)
        cluster.wait_for_rollout(namespace)
    print(f"undisturbed: {undisturbed}\ndisturbed: {writes}")
    assert writes.lost[:WARM_UP] == writes.acknowledged[:WARM_UP]
    assert writes.without_writes > 3
