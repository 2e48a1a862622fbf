"""An aggregated API in a whole world: its condition, its answers, and the namespaces that wait for it."""

from typing import Any

import orjson
import pytest

from quorate.kube.clock import MINUTE, SECOND
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.world import World, create_world, world_from_bytes

Obj = dict[str, Any]
NAME = "v1beta1.stats.example.com"
API_SERVICE: Obj = {
    "apiVersion": "apiregistration.k8s.io/v1",
    "kind": "APIService",
    "metadata": {"name": NAME},
    "spec": {
        "group": "stats.example.com",
        "version": "v1beta1",
        "groupPriorityMinimum": 100,
        "versionPriority": 100,
        "insecureSkipTLSVerify": True,
        "service": {"name": "stats", "namespace": "default"},
    },
}
V2 = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"


def service(port: int = 443) -> Obj:
    spec = {"selector": {"app": "stats"}, "ports": [{"port": port, "name": "https"}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "stats"}, "spec": spec}


def server() -> Obj:
    meta = {"namespace": "default", "name": "stats-0", "labels": {"app": "stats"}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [{"name": "c", "image": "i"}]}}


@pytest.fixture(scope="module")
def frozen() -> bytes:
    world = create_world(seed=1)
    world.client().create("apiservices.apiregistration.k8s.io", API_SERVICE)
    world.run_for(SECOND)
    return world.to_bytes()


@pytest.fixture
def world(frozen: bytes) -> World:
    return world_from_bytes(frozen)


def available(world: World) -> tuple[str, str, str]:
    world.run_for(5 * SECOND)
    (found,) = (world.get("apiservices.apiregistration.k8s.io", "", NAME) or {})["status"]["conditions"]
    return found["status"], found["reason"], found["message"]


def get(world: World, path: str, accept: str = "") -> tuple[int, Any]:
    response = world.handler.handle(HttpRequest("GET", path, {}, {"accept": accept}))
    assert isinstance(response, HttpResponse)
    return response.code, orjson.loads(response.body) if "json" in response.content_type else response.body


def test_the_condition_says_what_is_missing(world: World) -> None:
    assert available(world) == ("False", "ServiceNotFound", 'service/stats in "default" is not present')
    world.client().create("services", service(port=8443))
    assert available(world) == ("False", "ServicePortError", 'service/stats in "default" is not listening on port 443')
    world.client().delete("services", "default", "stats")
    world.client().create("services", service())
    message = 'endpointslices for service/stats in "default" have no addresses with port name "https"'
    assert available(world) == ("False", "MissingEndpoints", message)
    world.client().create("pods", server())
    assert available(world) == ("True", "Passed", "all checks passed")
    annotation = {"metadata": {"annotations": {"sim.quorate.dev/fault": "NoAnswer"}}}
    world.client().patch("apiservices.apiregistration.k8s.io", "", NAME, annotation)
    status, reason, message = available(world)
    assert (status, reason) == ("False", "FailedDiscoveryCheck")
    assert message.startswith("failing or missing response from https://10.") and "connection refused" in message


def test_requests_are_answered_503_until_the_server_is_there(world: World) -> None:
    path = "/apis/stats.example.com/v1beta1"
    assert get(world, path) == get(world, f"{path}/nodes") == (503, b"service unavailable\n")
    assert get(world, "/apis/stats.example.com/v2")[0] == 404
    group = {"groupVersion": "stats.example.com/v1beta1", "version": "v1beta1"}
    assert get(world, "/apis")[1]["groups"][-1]["preferredVersion"] == group
    stale = {"version": "v1beta1", "freshness": "Stale"}
    assert get(world, "/apis", V2)[1]["items"][-1] == {"metadata": {"name": "stats.example.com"}, "versions": [stale]}
    world.client().create("services", service())
    world.client().create("pods", server())
    available(world)
    assert get(world, path)[1]["resources"] == []
    assert get(world, "/apis", V2)[1]["items"][-1]["versions"] == [{**stale, "freshness": "Current"}]


def test_a_namespace_waits_until_the_api_can_be_searched(world: World) -> None:
    world.client().create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "old"}})
    world.run_for(SECOND)
    world.client().delete("namespaces", "", "old")
    world.run_for(10 * MINUTE)
    conditions = (world.get("namespaces", "", "old") or {})["status"]["conditions"]
    (failure,) = [c for c in conditions if c["status"] == "True"]
    assert (failure["type"], failure["reason"]) == ("NamespaceDeletionDiscoveryFailure", "DiscoveryFailed")
    version = "stats.example.com/v1beta1"
    assert failure["message"] == (
        "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: "
        f"{version}: stale GroupVersion discovery: {version}"
    )
    world.client().delete("apiservices.apiregistration.k8s.io", "", NAME)
    world.run_for(2 * MINUTE)
    assert world.get("namespaces", "", "old") is None
