"""`quorate status` against ZooKeeper. Its four-letter words need no login, so there is no wrong password."""

import socket
import struct
from collections.abc import Iterator

import pytest
from tests.cluster.systems import System, running

pytestmark = pytest.mark.lab
ALL = ["zk-0", "zk-1", "zk-2"]
HEALTHY = {
    "writable": True,
    "problems": {},
    "can_lose": 1,
    "in_sync": ALL,
    "gaps": [],
    "leaders": lambda found: len(found) == 1,
}


@pytest.fixture(params=["3.9.6", "3.8.0"])
def zookeeper(cluster, request) -> Iterator[System]:
    with running(cluster, "zookeeper", image=f"zookeeper:{request.param}") as system:
        yield system


def write(zookeeper: System, pod: str) -> None:
    """Open a session, which is a transaction."""
    request = struct.pack("!iqiqi16x", 0, 0, 40_000, 0, 16)
    with socket.create_connection((zookeeper.address(pod), 2181), 20) as connection:
        connection.sendall(struct.pack("!i", len(request)) + request)
        assert connection.recv(100)


def roles(zookeeper: System) -> list[str]:
    """Return the members once they are healthy, the leader first."""
    leader = zookeeper.wait(**HEALTHY).leaders[0].name
    return sorted(ALL, key=lambda name: name != leader)


def test_zookeeper(zookeeper: System) -> None:
    write(zookeeper, roles(zookeeper)[0])
    zookeeper.expect("healthy", **HEALTHY)

    leader, first, second = roles(zookeeper)
    with zookeeper.isolated(first):
        write(zookeeper, leader)
        zookeeper.expect(
            "replica-stalled", writable=True, problems={"replica-stalled": [first]}, can_lose=0, lagging=[first]
        )

    leader, first, second = roles(zookeeper)
    with zookeeper.frozen(leader):
        # The new leader has not written yet, so its follower still shows a position of the old epoch.
        gone = {"member-unresponsive": [leader]}
        zookeeper.expect("leader-gone", writable=True, problems=gone, can_lose=0, in_sync=[first, second], leaders=bool)

    zookeeper.kubectl("scale", "statefulset/zk", "--replicas=1")
    zookeeper.expect("no-quorum", writable=False, problems={"no-quorum": ["zk-0"], "no-leader": []}, can_lose=0)
    zookeeper.kubectl("scale", "statefulset/zk", "--replicas=3")

    leader, first, _ = roles(zookeeper)
    client = "java $JVMFLAGS -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.ZooKeeperMain"
    zookeeper.exec(leader, "sh", "-c", f"{client} reconfig -remove {ALL.index(first) + 1}")
    zookeeper.expect("removed", writable=True, problems={"not-a-member": [first]}, can_lose=0)


def test_zookeeper_that_refuses_queries(cluster) -> None:
    with running(cluster, "zookeeper") as zookeeper:
        zookeeper.reconfigure("zk", {"whitelist=srvr,conf": "whitelist=ruok"})
        zookeeper.expect("conf-not-allowed", **HEALTHY)

        zookeeper.create_certificate("tls")
        tls = "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\nsecureClientPort=2181\n"
        stores = "ssl.keyStore.location=/tls/tls.pem\nssl.trustStore.location=/tls/tls.pem\n"
        zookeeper.reconfigure("zk", {";2181": "", "reconfigEnabled=true\n": f"{tls}{stores}ssl.clientAuth=none\n"})
        zookeeper.expect("tls", **HEALTHY)

        zookeeper.reconfigure("zk", {"clientAuth=none": "clientAuth=need"})
        zookeeper.expect("client-certificate-needed", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "cut"))
