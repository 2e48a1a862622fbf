"""Allocations of a node: addresses, images, requests."""

from typing import Any

from quorate.simulator.nodes.simulated.admission import SLOTS, NodeAllocations


def pod(uid: str, node: str = "node-0", status: dict[str, Any] | None = None, cpu: str = "100m") -> dict[str, Any]:
    containers = [{"name": "c", "image": "app:1", "resources": {"requests": {"cpu": cpu, "memory": "1Gi"}}}]
    return {"metadata": {"uid": uid}, "spec": {"nodeName": node, "containers": containers}, "status": status or {}}


def test_addresses_are_unique_and_not_reused_at_once() -> None:
    use = NodeAllocations()
    made = [pod(f"u{i}") for i in range(SLOTS + 5)]
    for one in made:
        use.apply("pods", None, one)
    addresses = [use.address("node-0", one["metadata"]["uid"]) for one in made]
    assert len(set(addresses)) == len(made) and addresses[0] == "10.244.0.2"
    use.apply("pods", made[3], None)
    use.apply("pods", None, pod("new"))
    assert use.address("node-0", "new") not in addresses


def test_each_node_has_its_own_subnet() -> None:
    use = NodeAllocations()
    for i, node in enumerate(("node-0", "node-12", "other-12", "plain")):
        use.apply("pods", None, pod(f"u{i}", node))
    found = [use.address(n, f"u{i}") for i, n in enumerate(("node-0", "node-12", "other-12", "plain"))]
    assert found[:2] == ["10.244.0.2", "10.244.12.2"] and len({a.rsplit(".", 1)[0] for a in found}) == 4


def test_an_address_survives_a_restart() -> None:
    use = NodeAllocations()
    use.apply("pods", None, pod("a", status={"podIP": "10.244.0.9"}))
    use.apply("pods", None, pod("b"))
    assert use.address("node-0", "a") == "10.244.0.9" and use.address("node-0", "b") == "10.244.0.2"


def test_sums_follow_pods_until_they_finish() -> None:
    use = NodeAllocations()
    one = pod("a", cpu="1500m")
    use.apply("pods", None, one)
    use.apply("pods", None, pod("b"))
    assert use.requested("node-0") == (1600, 2 << 30, 2)
    done = {**one, "status": {"phase": "Succeeded"}}
    use.apply("pods", one, done)
    use.apply("pods", done, None)
    assert use.requested("node-0") == (100, 1 << 30, 1) and use.address("node-0", "a") == ""


def test_overhead_and_pod_level_requests_count() -> None:
    use = NodeAllocations()
    large = pod("a")
    spec = {**large["spec"], "overhead": {"cpu": "250m"}, "resources": {"requests": {"memory": "3Gi"}}}
    use.apply("pods", None, {**large, "spec": spec})
    cpu, memory, _ = use.requested("node-0")
    assert (cpu, memory) == (350, 3 << 30)
