"""The clusters that a fix can work on: a live one, and a simulated world in this process."""

from functools import partial

from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_world
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix, fix_each
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.kube.clock import Duration, Instant
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.world import World
from quorate.sources.cluster.api_writer import ApiWriter, Query, Response, live_writer
from quorate.sources.cluster.client import ClusterClient, ClusterError
from quorate.sources.cluster.cluster_writer import RequestError


def live_target(cluster: ClusterClient) -> FixTarget:
    """Diagnose and change this cluster, whatever happens to the kubeconfig meanwhile."""

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        try:
            return diagnose_cluster(cluster, request)
        except ClusterError as error:
            raise RequestError(str(error)) from None

    return FixTarget(diagnose, live_writer(cluster))


class WorldTransport:
    """Sends requests directly to a world's API server, and is the world's clock."""

    def __init__(self, world: World) -> None:
        self.world = world

    def request(self, method: str, path: str, query: Query, content_type: str, body: bytes) -> Response:
        headers = {"accept": "application/json", **({"content-type": content_type} if content_type else {})}
        response = self.world.handler.handle(HttpRequest(method, path, query, headers, body))
        assert isinstance(response, HttpResponse)
        return response.code, response.body

    @property
    def server_time(self) -> Instant:
        return self.world.now

    def now(self) -> Instant:
        return self.world.now

    def wait(self, by: Duration) -> None:
        self.world.run_for(by)


def world_target(world: World) -> FixTarget:
    transport = WorldTransport(world)
    return FixTarget(partial(diagnose_world, world), ApiWriter(transport, transport))


__all__ = ["FixRequest", "FixTarget", "fix", "fix_each", "live_target", "world_target"]
