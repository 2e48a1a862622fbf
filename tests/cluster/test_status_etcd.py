"""`quorate status` against etcd."""

import pytest
from tests.cluster.systems import running


@pytest.mark.lab
def test_etcd(cluster):
    with running(cluster, "etcd") as etcd:
        group = etcd.expect("healthy", writable=True, problems={}, can_lose=1, leaders=lambda found: len(found) == 1)
        leader = group.leaders[0].name
        with etcd.frozen(leader):
            etcd.expect("leader-frozen", writable=True, problems={"member-unresponsive": [leader]}, can_lose=0)
