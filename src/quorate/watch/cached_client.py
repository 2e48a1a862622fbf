"""A client for diagnoses that repeat: it takes lists from a reflector, and keeps the others for a few seconds."""

import time
from collections.abc import Callable

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.leaders import LEASES
from quorate.sources.cluster.client import ClusterClient, Lines
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.reflector import Reflector

FRESH, REFUSED = 5.0, 300.0
"""Seconds for which a list is used again, and for which a refused one is not requested again."""


class CachedClient(ClusterClient):
    """For one thread. Only requests that reach the server count against the limit. Without `reads_logs` all logs are empty."""

    def __init__(self, cluster: ClusterClient, reflector: Reflector) -> None:
        super().__init__(cluster.connection, cluster.source, cluster.namespace, cluster.context)
        self.reads_logs, self.fresh = True, FRESH
        self.narrow: Callable[[str, list[Obj]], list[Obj]] | None = None
        """Filters the reflector's lists of single namespaces."""
        self._reflector, self._now = reflector, 0
        self._lists: dict[tuple[str, str], tuple[float, list[Obj] | RequestError]] = {}

    @property
    def now(self) -> Instant:
        """That of the beginning: on a fast clock, a Lease that was read a moment ago would else look expired."""
        return self._now

    def begin(self) -> None:
        super().begin()
        self._now, now = self._reflector.now(), time.monotonic()
        self._lists = {
            key: (at, result)
            for key, (at, result) in self._lists.items()
            if now - at < (REFUSED if isinstance(result, RequestError) else 0 if key[0] == LEASES else self.fresh)
        }

    def log(self, namespace: str, pod: str, container: str, previous: bool) -> Lines:
        return super().log(namespace, pod, container, previous) if self.reads_logs else []

    def list(self, resource: str, namespace: str = "") -> list[Obj]:
        if (mirrored := self._reflector.listed(resource, namespace)) is not None:
            return self.narrow(resource, mirrored) if self.narrow is not None and namespace else mirrored
        if (resource, namespace) not in self._lists:
            try:
                self._lists[resource, namespace] = time.monotonic(), super().list(resource, namespace)
            except RequestError as error:
                if error.message not in ("forbidden", "not served"):
                    raise
                self._lists[resource, namespace] = time.monotonic(), RequestError(error.message)
        result = self._lists[resource, namespace][1]
        if isinstance(result, RequestError):
            raise RequestError(result.message)
        return result
