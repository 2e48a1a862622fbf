"""Chaos Mesh as a source of faults. No Chaos Mesh runs here: the transport reports what its controller would."""

import json
from dataclasses import dataclass, field

import pytest

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.live.chaos_mesh import ChaosMesh
from quorate.rehearse.live.result import LiveError
from quorate.sources.cluster.writer import ClusterWriter

PATH = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/"
POD = {"metadata": {"name": "redis-1"}, "spec": {"containers": [{"name": "redis"}, {"name": "sentinel"}]}}


@dataclass
class Server:
    """It injects an experiment after `takes`."""

    served: tuple[str, ...] = ("networkchaos", "podchaos")
    takes: int = 2 * SECOND
    time: int = 0
    created: list[Obj] = field(default_factory=list)
    existing: dict[str, int] = field(default_factory=dict)

    def request(self, method: str, path: str, query: object, content_type: str, body: bytes) -> tuple[int, bytes]:
        resource, _, name = path.removeprefix(PATH).partition("/")
        if resource not in self.served or (name and name not in self.existing):
            return 404, b"{}"
        if method == "POST":
            self.created.append(json.loads(body))
            self.existing[self.created[-1]["metadata"]["name"]] = self.time
        if method == "DELETE":
            del self.existing[name]
        is_injected = self.time >= self.existing.get(name, 0) + self.takes
        return 200, json.dumps(
            {"status": {"conditions": [{"type": "AllInjected", "status": str(is_injected)}]}}
        ).encode()

    def now(self) -> int:
        return self.time

    def wait(self, by: int) -> None:
        self.time += by


def chaos_mesh(server: Server) -> ChaosMesh:
    return ChaosMesh(ClusterWriter(server), "db", 5 * MINUTE)


@pytest.mark.parametrize(
    ("served", "faults"), [((), set()), (("podchaos",), {"kill"}), (Server.served, {"cut", "kill"})]
)
def test_it_offers_what_the_cluster_serves(served: tuple[str, ...], faults: set[str]) -> None:
    assert chaos_mesh(Server(served)).supported == faults


def test_a_cut_is_awaited_ends_by_itself_and_can_be_ended_by_another_call() -> None:
    source = chaos_mesh(server := Server())
    source.begin("cut", arguments := source.arguments("cut", "node1", [POD]))
    assert server.time >= server.takes and server.existing
    selector = {"namespaces": ["db"], "pods": {"db": ["redis-1"]}}
    expected = {"action": "partition", "direction": "both", "mode": "all", "selector": selector, "duration": "300s"}
    assert [experiment["spec"] for experiment in server.created] == [expected]
    for _ in range(2):
        chaos_mesh(server).end("cut", arguments)
        assert not server.existing


def test_a_kill_hits_all_containers_and_leaves_no_object() -> None:
    source = chaos_mesh(server := Server())
    source.begin("kill", source.arguments("kill", "node1", [POD]))
    assert (server.created[0]["spec"]["containerNames"], server.existing) == (["redis", "sentinel"], {})


def test_a_node_without_members_selects_no_pods() -> None:
    source = chaos_mesh(server := Server())
    source.begin("cut", source.arguments("cut", "node1", []))
    assert not server.created


def test_a_fault_that_is_not_injected_is_an_error() -> None:
    source = chaos_mesh(Server(takes=10 * MINUTE))
    with pytest.raises(LiveError, match="has not injected NetworkChaos/quorate-cut-"):
        source.begin("cut", source.arguments("cut", "node1", [POD]))
