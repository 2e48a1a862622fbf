"""Read evidence from a live cluster, request by request."""

from collections.abc import Iterable
from typing import Any

from quorate.diagnose.following_up import STEPS, Progress, Request, Subjects
from quorate.diagnose.reading import ListRequest
from quorate.diagnose.request import DiagnosisRequest
from quorate.kube.clock import Instant
from quorate.kube.indexer import Indexer
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence, LogKey, UnreadResource, collect
from quorate.model.evidence_time import latest_time, time_of_cluster
from quorate.model.logs.lines import parse_lines
from quorate.sources.cluster.client import NOT_SERVED, ClusterClient, StatusError

Obj = dict[str, Any]


class EvidenceReader:
    """Remembers what was asked, and what came of it."""

    def __init__(self, cluster: ClusterClient, request: DiagnosisRequest) -> None:
        self.cluster, self.request, self.namespace = cluster, request, request.namespace or ""
        self._objects = Indexer()
        self._latest: Instant = 0
        self._listed: set[str] = set()
        self._asked: dict[str, set[str]] = {}
        """The namespaces in which each resource was asked for; "" for all."""
        self._asked_logs: set[tuple[str, str, str]] = set()
        self._unread: list[UnreadResource] = []
        self._partly: set[str] = set()
        self._logs: dict[LogKey, list[str]] = {}
        self._evidence: Evidence | None = None

    def next_requests(self, subjects: Subjects) -> list[Request]:
        """Return the most useful requests that were not made yet, for a diagnosis of these objects."""
        progress = Progress(self.evidence(), subjects)
        return next(
            (new for step in STEPS if (new := [r for r in dict.fromkeys(step(progress)) if self._is_new(r)])), []
        )

    def read(self, requests: Iterable[Request]) -> None:
        """Make those of the requests that were not made yet. Raises ClusterError."""
        for request in filter(self._is_new, requests):
            if isinstance(request, ListRequest):
                self._list(request)
            else:
                self._log(request)
            self._evidence = None

    def _is_new(self, request: Request) -> bool:
        if not isinstance(request, ListRequest):
            return request[:3] not in self._asked_logs
        return self._asked.get(request.resource, set()).isdisjoint(("", self._namespace_of(request)))

    def _namespace_of(self, request: ListRequest) -> str:
        return {"namespace": request.namespace or self.namespace, "kube-system": "kube-system"}.get(request.scope, "")

    def _list(self, request: ListRequest) -> None:
        resource, namespace = request.resource, self._namespace_of(request)
        self._asked.setdefault(resource, set()).add(namespace)
        try:
            items = self.cluster.list(resource, namespace)
        except StatusError as error:
            if request.optional and error.message == NOT_SERVED:
                return
            self._unread.append(UnreadResource(resource, namespace, error.message))
            if not namespace and self.namespace in self._asked[resource] and resource in self._listed:
                self._partly.add(resource)
            return
        collect(items, self._objects)
        self._listed.add(resource)
        self._latest = max(self._latest, latest_time(items))

    def _log(self, key: LogKey) -> None:
        """Read a log. Where that of the previous run is gone, the present one is read."""
        namespace, pod, container, previous = key
        self._asked_logs.add(key[:3])
        message = ""
        for run in (True, False) if previous else (False,):
            if not self.cluster.requests_left or message == "forbidden":
                break
            try:
                lines = self._logs[namespace, pod, container, run] = self.cluster.log(namespace, pod, container, run)
            except StatusError as error:
                message = error.message
                continue
            message = "" if parse_lines(lines) else "it is gone"
            if not message:
                break
        found = self._objects.get("pods", namespace, pod)
        # That a ready pod has written nothing is no gap, but that its kubelet does not answer is one.
        if message and found is not None and (not is_ready(found) or message.startswith("5")):
            self._unread.append(UnreadResource(f"log of {pod}", namespace, message))

    def evidence(self) -> Evidence:
        """Return the evidence as far as it has been read."""
        if self._evidence is None:
            self._evidence = Evidence(
                self._objects,
                time_of_cluster(self.cluster.now, self._latest),
                source=self.cluster.source,
                read=frozenset(self._listed),
                unread=self._unread,
                logs=self._logs,
                partly=frozenset(self._partly),
                within={r: frozenset(self._asked[r]) for r in self._listed},
            )
            self._evidence.phrases, self._evidence.signs = self.request.phrases, self.request.signs
        return self._evidence
