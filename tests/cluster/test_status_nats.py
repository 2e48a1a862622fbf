"""`quorate status` against NATS. Its monitoring port needs no login, so there is no wrong password."""

import json
import socket
from contextlib import suppress

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import System, running

pytestmark = pytest.mark.lab
ALL = ["nats-0", "nats-1", "nats-2"]
HEALTHY = {"writable": True, "problems": {}, "in_sync": ALL, "gaps": []}
VERSIONS = ["2.15.1", "2.9.10"]


def request(nats: System, pod: str, subject: str, body: object, **login: str) -> dict:
    """Return the response; {} if it is an error or there is none."""
    text = json.dumps(body)
    with (
        suppress(OSError),
        socket.create_connection((nats.address(pod), 4222), 5) as server,
        server.makefile() as lines,
    ):
        server.sendall(
            f"CONNECT {json.dumps(login)}\r\nSUB reply 1\r\nPUB {subject} reply {len(text)}\r\n{text}\r\n".encode()
        )
        response = next((json.loads(next(lines)) for line in lines if line.startswith("MSG")), {})
        return {} if "error" in response else response
    return {}


def roles(nats: System) -> list[str]:
    """Return the members once they are healthy, the meta leader first."""
    leader = nats.wait(**HEALTHY, leaders=bool).leaders[0].name
    return sorted(ALL, key=lambda name: name != leader)


def create_stream(nats: System, name: str, replicas: int) -> None:
    stream = {"name": name, "subjects": [name], "num_replicas": replicas}
    eventually(lambda: request(nats, "nats-0", f"$JS.API.STREAM.CREATE.{name}", stream))


def has(*ids: str, **pods: list[str]):
    """The leader of the stream, which may be any member, also reports the replicas that it lacks."""
    wanted = {*ids, *(id.replace("_", "-") for id in pods)}
    return lambda found: set(found) == wanted and all(found[id.replace("_", "-")] == own for id, own in pods.items())


@pytest.mark.parametrize("version", VERSIONS)
def test_jetstream(cluster, version) -> None:
    with running(cluster, "nats", image=f"nats:{version}") as nats:
        roles(nats)
        create_stream(nats, "orders", 3)
        nats.expect("healthy", **HEALTHY, software="nats", can_lose=1, leaders=lambda found: len(found) == 1)

        leader, first, _ = roles(nats)
        with nats.isolated(first):
            eventually(lambda: request(nats, leader, "orders", "one"))
            nats.expect(
                "replica-stalled", writable=True, problems=has("under-replicated", no_quorum=[first]), can_lose=0
            )

        leader, first, second = roles(nats)
        with nats.frozen(leader):
            problems = has("under-replicated", member_unresponsive=[leader])
            nats.expect(
                "leader-gone", writable=True, problems=problems, can_lose=0, in_sync=[first, second], leaders=bool
            )

        leader, first, second = roles(nats)
        with nats.isolated(first, second):
            nats.expect("no-quorum", writable=False, problems={"no-quorum": ALL}, can_lose=0, leaders=[])

        roles(nats)
        create_stream(nats, "single", 1)
        nats.expect("stream-without-replicas", **HEALTHY, can_lose=0)
        eventually(lambda: request(nats, "nats-0", "$JS.API.STREAM.DELETE.single", {}))

        leader, first, _ = roles(nats)
        assert request(nats, leader, "$JS.API.SERVER.REMOVE", {"peer": first}, user="system", **{"pass": "of-the-test"})
        nats.expect("removed", writable=True, problems={"not-a-member": [first]}, can_lose=0)


@pytest.mark.parametrize("version", VERSIONS)
def test_jetstream_with_a_full_store(cluster, version) -> None:
    with running(cluster, "nats", image=f"nats:{version}") as nats:
        roles(nats)
        create_stream(nats, "orders", 3)
        eventually(lambda: request(nats, "nats-0", "orders", "first"))
        while request(nats, "nats-0", "orders", "x" * 100_000):
            pass
        nats.expect("store-full", writable=False, problems=lambda found: found.get("quota-full") == ALL)


def test_jetstream_with_other_monitoring(cluster) -> None:
    with running(cluster, "nats") as nats:
        nats.create_certificate("tls")
        nats.reconfigure(
            "nats", {"http_port: 8222": "https_port: 8222\ntls: {cert_file: /tls/tls.pem, key_file: /tls/tls.pem}"}
        )
        nats.expect("tls", **HEALTHY, can_lose=1)

        nats.reconfigure("nats", {"https_port: 8222": ""})
        group = nats.expect(
            "no-monitoring-port", writable=None, problems={}, can_lose=None, roles=dict.fromkeys(ALL, "server")
        )
        assert ["no monitoring port" in reason for reason in group.unknowns] == [True]


@pytest.mark.parametrize("version", VERSIONS)
def test_core_nats(cluster, version) -> None:
    """It has neither a leader nor a quorum, and no data that could lag. Its clients need a token, which the queries do not."""
    with running(cluster, "nats-core", image=f"nats:{version}") as nats:
        nats.expect("healthy", **HEALTHY, software="nats-core", can_lose=2, leaders=[])
        with nats.frozen("nats-0"):
            nats.expect("member-gone", writable=True, problems={"member-unresponsive": ["nats-0"]}, can_lose=1)
        nats.wait(**HEALTHY, can_lose=2)
        with nats.isolated("nats-2"):
            nats.expect("partitioned", writable=True, problems={"not-a-member": ["nats-2"]}, can_lose=1)
