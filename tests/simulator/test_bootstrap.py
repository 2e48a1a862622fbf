"""The objects of a new cluster."""

from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig


def test_the_api_keeps_its_own_endpoints() -> None:
    made = create_world(seed=1, config=WorldConfig(nodes=1, bootstrap_roles=True))
    made.settle()
    endpoints = made.store.get("endpoints", "default", "kubernetes")
    [only] = made.store.objects.list("endpointslices.discovery.k8s.io", "default")
    assert endpoints is not None
    [subset] = endpoints["subsets"]
    assert only["metadata"]["name"] == "kubernetes"  # not mirrored once more
    assert subset["addresses"] == [{"ip": only["endpoints"][0]["addresses"][0]}]
    assert [p["port"] for p in subset["ports"]] == [p["port"] for p in only["ports"]] == [6443]
