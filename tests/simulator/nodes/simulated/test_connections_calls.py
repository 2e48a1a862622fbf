"""Connections between simulated pods: what prevents them, what the client logs, and what follows from it."""

from typing import Any

import pytest

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.pod import is_ready
from quorate.simulator.world import World, create_world, world_from_bytes

Obj = dict[str, Any]
SIM = "sim.quorate.dev/"


def pod(name: str, port: int | str = 0, **annotations: str) -> Obj:
    container: Obj = {"name": "main", "image": "registry.example.com/app:1"}
    if port:
        container["ports"] = [{"name": "main", "containerPort": port}]
    notes = {SIM + key.replace("_", "-"): value for key, value in annotations.items()}
    meta = {"name": name, "namespace": "default", "labels": {"app": name}, "annotations": notes}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [container]}}


def service(name: str, port: int, **fields: Any) -> Obj:
    ports = [{"port": port, **fields.pop("target", {})}]
    spec = {"selector": {"app": "db"}, "ports": ports, **fields}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": "default"}, "spec": spec}


@pytest.fixture(scope="module")
def frozen() -> bytes:
    """A database on port 5432 and Services for it, right ones and wrong ones."""
    world = create_world(seed=1)
    client = world.client()
    client.create("pods", pod("db", 5432))
    client.create("services", service("db", 5432))
    client.create("services", service("by-name", 80, target={"targetPort": "main"}))
    client.create("services", service("wrong-target", 5432, target={"targetPort": 5433}))
    client.create("services", service("wrong-name", 5432, target={"targetPort": "pg"}))
    client.create("services", service("nobody", 5432, selector={"app": "gone"}))
    client.create("services", service("members", 5432, clusterIP="None"))
    client.create("services", service("udp", 5432, target={"protocol": "UDP"}))
    alias = {"type": "ExternalName", "externalName": "db.default.svc.cluster.local", "selector": None, "ports": None}
    client.create("services", service("alias", 1, **alias))
    world.run_for(20 * SECOND)
    return world.to_bytes()


@pytest.fixture
def world(frozen: bytes) -> World:
    return world_from_bytes(frozen)


def log(world: World, name: str, **query: str) -> list[str]:
    found = world.get("pods", "default", name)
    assert found is not None
    return list(world.read_log(found, "main", query, world.now))


def client_log(world: World, calls: str, **annotations: str) -> str:
    """Return what a client with these calls logs, without the address."""
    world.client().create("pods", pod("web", calls=calls, **annotations))
    world.run_for(35 * SECOND)
    line = log(world, "web")[-1]
    for name in ("db", "wrong-target", "wrong-name", "nobody", "udp"):
        spec = (world.get("services", "default", name) or {})["spec"]
        line = line.replace(spec["clusterIP"], "IP")
    return line


@pytest.mark.parametrize(
    ("calls", "expected"),
    [
        ("db:5432", ""),
        ("db.default.svc:5432, db.default:5432", ""),
        ("by-name", ""),
        ("http://by-name/health", ""),
        ("members:5432", ""),
        ("alias:5432", ""),
        ("example.com:443", ""),
        ("wrong-target:5432", "dial tcp IP:5432: connect: connection refused"),
        ("wrong-name:5432", "dial tcp IP:5432: connect: connection refused"),
        ("nobody:5432", "dial tcp IP:5432: connect: connection refused"),
        ("udp:5432", "dial tcp IP:5432: i/o timeout"),
        ("db:5433", "dial tcp IP:5433: i/o timeout"),
        ("data:5432", "dial tcp: lookup data on 10.96.0.10:53: no such host"),
        ("http://data/x", 'Get "http://data/x": dial tcp: lookup data on 10.96.0.10:53: no such host'),
        ("postgresql://nobody/shop", 'connection to server at "nobody" (IP), port 5432 failed: Connection refused'),
        ("redis://nobody", "Could not connect to Redis at nobody:6379: Connection timed out"),
    ],
)
def test_what_the_client_logs(world: World, calls: str, expected: str) -> None:
    assert client_log(world, calls) == (expected or "INFO  up for 30s")


def test_the_client_decides_on_the_words(world: World) -> None:
    assert client_log(world, "nobody:5432", client="java") == "java.net.ConnectException: Connection refused"


DENY_ALL = {"podSelector": {}, "policyTypes": ["Ingress"]}
NO_DNS = {
    "podSelector": {"matchLabels": {"app": "web"}},
    "policyTypes": ["Egress"],
    "egress": [{"to": [{"podSelector": {}}]}],
}


@pytest.mark.parametrize(
    ("spec", "expected"), [(DENY_ALL, "dial tcp IP:5432: i/o timeout"), (NO_DNS, "dial tcp: lookup db: i/o timeout")]
)
def test_network_policies(world: World, spec: Obj, expected: str) -> None:
    meta = {"name": "p", "namespace": "default"}
    world.client().create("networkpolicies.networking.k8s.io", {"metadata": meta, "spec": spec})
    assert client_log(world, "db:5432") == expected
    world.client().delete("networkpolicies.networking.k8s.io", "default", "p")
    world.run_for(MINUTE)
    lines = log(world, "web")
    assert lines[1] != lines[-1] == "INFO  up for 90s"


def test_a_failed_call_makes_a_pod_unready_until_it_succeeds(world: World) -> None:
    world.client().create("pods", pod("web", calls="nobody:5432", on_failed_call="unready"))
    world.run_for(MINUTE)
    assert not is_ready(world.get("pods", "default", "web") or {})
    world.client().patch("services", "default", "nobody", {"spec": {"selector": {"app": "db"}}})
    world.run_for(10 * SECOND)
    assert is_ready(world.get("pods", "default", "web") or {})


def test_a_failed_call_crashes_a_pod(world: World) -> None:
    world.client().create("pods", pod("web", calls="redis://nobody:5432", on_failed_call="crash", exit_code="2"))
    world.run_for(3 * MINUTE)
    (status,) = (world.get("pods", "default", "web") or {})["status"]["containerStatuses"]
    assert status["restartCount"] >= 2
    assert status["lastState"]["terminated"]["exitCode"] == 2
    expected = "Could not connect to Redis at nobody:5432: Connection refused"
    assert log(world, "web", previous="true")[-1] == expected


def test_a_policy_keeps_members_apart() -> None:
    world = create_world(seed=1)
    client = world.client()
    policy = {
        "podSelector": {"matchLabels": {"app": "db"}},
        "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "web"}}}]}],
    }
    client.create(
        "networkpolicies.networking.k8s.io", {"metadata": {"name": "p", "namespace": "default"}, "spec": policy}
    )
    client.create("services", service("db", 5432, clusterIP="None", publishNotReadyAddresses=True))
    template = pod("db", 5432, needs_peers="2")
    spec = {
        "replicas": 3,
        "serviceName": "db",
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": {"app": "db"}},
        "template": {
            "metadata": {k: template["metadata"][k] for k in ("labels", "annotations")},
            "spec": template["spec"],
        },
    }
    client.create("statefulsets.apps", {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    world.run_for(MINUTE)
    pods = list(world.reader.list("pods", "default"))
    assert not any(is_ready(p) for p in pods)
    assert log(world, "db-0")[-1] == f"dial tcp {pods[2]['status']['podIP']}:5432: i/o timeout"
    client.delete("networkpolicies.networking.k8s.io", "default", "p")
    world.run_for(10 * SECOND)
    assert all(is_ready(p) for p in world.reader.list("pods", "default"))


@pytest.mark.parametrize(("stopped", "after", "status"), [("kubelet", 55, "Unknown"), ("runtime", 40, "False")])
def test_pods_serve_without_kubelet_or_runtime_but_leave_their_services_only_without_the_kubelet(
    world: World, stopped: str, after: int, status: str
) -> None:
    def node_status() -> str:
        return str(world.client().get("nodes", "", node)["status"]["conditions"][-1]["status"])

    db = world.client().get("pods", "default", "db")
    node = db["spec"]["nodeName"]
    for name, address in (("by-service", "db:5432"), ("by-address", f"{db['status']['podIP']}:5432")):
        caller = pod(name, calls=address)
        other = next(n["metadata"]["name"] for n in world.reader.list("nodes") if n["metadata"]["name"] != node)
        world.client().create("pods", {**caller, "spec": {**caller["spec"], "nodeName": other}})
    world.client().patch("nodes", "", node, {"metadata": {"annotations": {SIM + "stopped": stopped}}})
    world.run_for((after - 11) * SECOND)
    assert node_status() == "True"
    world.run_for(11 * SECOND)
    assert node_status() == status
    world.run_for(MINUTE)
    assert log(world, "by-address")[-1].startswith("INFO")
    assert ("connection refused" in log(world, "by-service")[-1]) == (stopped == "kubelet")
