"""The clusters that a fix can work on: a live one, and a simulated world in this process."""

from functools import partial

from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_world
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix, fix_each
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.simulator.world import World
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter, live_writer
from quorate.sources.simulated import WorldTransport


def live_target(cluster: ClusterClient) -> FixTarget:
    """Diagnose and change this cluster, whatever happens to the kubeconfig meanwhile."""

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        try:
            return diagnose_cluster(cluster, request)
        except ClusterError as error:
            raise RequestError(str(error)) from None

    return FixTarget(diagnose, live_writer(cluster))


def world_target(world: World) -> FixTarget:
    return FixTarget(partial(diagnose_world, world), ClusterWriter(WorldTransport(world)))


__all__ = ["FixRequest", "FixTarget", "fix", "fix_each", "live_target", "world_target"]
