"""Reads the ConfigMaps that tell whether the members of a set vote. Of all others the watcher has the names only."""

import threading
import time
from collections import deque
from contextlib import suppress

from quorate.kube import Obj
from quorate.model.replication import depends_on_config_maps
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.watch.needs import config_maps_of
from quorate.watch.workload import workload_id

PAUSE = 3.0
"""In seconds: between two looks for new sets."""


class ConfigMapReader:
    """`results` gets (workload, its ConfigMaps). They are read when the spec of a set changes, as its pods do."""

    def __init__(self, cluster: ClusterClient) -> None:
        self._cluster = ClusterClient(cluster.connection, cluster.source, cluster.namespace, cluster.context)
        self._changed: deque[Obj] = deque()
        self._waiting: dict[str, dict[str, Obj]] = {}
        self.results: deque[tuple[str, tuple[Obj, ...]]] = deque()

    def on_change(self, old: Obj | None, new: Obj | None) -> None:
        if new is not None and (old is None or old["spec"] != new["spec"]):
            self._changed.append(new)

    def run(self, stop: threading.Event) -> None:
        while not stop.wait(PAUSE):
            self.read(PAUSE)

    def read(self, patience: float) -> None:
        """Read one namespace after the other, for so many seconds. What fails is tried again, unless it is forbidden."""
        for obj in filter(depends_on_config_maps, [self._changed.popleft() for _ in range(len(self._changed))]):
            self._waiting.setdefault(obj["metadata"]["namespace"], {})[obj["metadata"]["name"]] = obj
        end = time.monotonic() + patience
        for namespace in [*self._waiting]:
            if time.monotonic() < end:
                with suppress(ClusterError, RequestError):
                    listed = self._list(namespace)
                    for name, obj in self._waiting.pop(namespace).items():
                        self.results.append((workload_id("StatefulSet", namespace, name), config_maps_of(obj, listed)))

    def _list(self, namespace: str) -> list[Obj]:
        self._cluster.begin()
        try:
            return self._cluster.list("configmaps", namespace)
        except RequestError as error:
            if error.message != "forbidden":
                raise
            return []
