"""A simulated cluster in this process as a source: reading its evidence, and writing to it."""

from collections.abc import Sequence

from quorate.kube.clock import Duration, Instant
from quorate.kube.errors import StatusError
from quorate.model.evidence import Evidence, LogKey
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.simulator.world import World
from quorate.sources.cluster.client import LOG_LINES
from quorate.sources.cluster.writer import Query, Response


def evidence_of_world(world: World) -> Evidence:
    """Return all its objects. They are not copied, so the evidence is valid only until the simulation continues."""
    return Evidence(world.store.objects, world.now, source="the simulated cluster", logs=WorldLogs(world))


class WorldLogs:
    """Reads a simulated cluster's logs (a LogSource), with the same line limit as for a live cluster."""

    def __init__(self, world: World) -> None:
        self.world = world

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]:
        namespace, name, container, previous = key
        pod = self.world.reader.get("pods", namespace, name)
        if pod is None or self.world.handler.logs is None:
            return default
        query = {"timestamps": "true", "tailLines": str(LOG_LINES), **({"previous": "true"} if previous else {})}
        try:
            return list(self.world.handler.logs(pod, container, query, self.world.now))
        except StatusError:
            return default


class WorldTransport:
    """Sends requests directly to a simulated cluster's API server, and uses its clock."""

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
