"""Container logs of a simulated world, for diagnoses. Lines and limit are those of a live diagnosis."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorate.kube.errors import StatusError
from quorate.model.evidence import LogKey
from quorate.sources.cluster.client import LOG_LINES

if TYPE_CHECKING:
    from quorate.simulator.world import World


class WorldLogs:
    """Reads a world's logs (implements diagnosis.evidence.LogSource)."""

    def __init__(self, world: "World") -> None:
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
