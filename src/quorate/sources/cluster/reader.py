"""Read evidence from a live cluster: one GET request for each list or log. Nothing is written."""

from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import Indexer
from quorate.kube.objects import controller_of, name_of
from quorate.kube.pod import claim_names, is_ready, phase
from quorate.model.command import kubectl
from quorate.model.evidence import (
    FORBIDDEN,
    NOT_SERVED,
    Evidence,
    ListRequest,
    LogKey,
    UnreadResource,
    collect,
    is_namespaced,
)
from quorate.model.evidence_time import latest_time, time_of_cluster
from quorate.model.logs.lines import parse_lines
from quorate.model.measurements import stats_of_summary
from quorate.model.redaction import SecretValues
from quorate.sources.cluster.client import LOG_BYTES, ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError

Request = ListRequest | LogKey
Map = Callable[[Callable[[Any], Any], Iterable[Any]], Iterable[Any]]
"""The built-in `map`, or `map_in_threads`."""


class UnreadError(ClusterError):
    """A required list could not be read. The message says how to check the permission."""

    def __init__(self, source: str, unread: UnreadResource) -> None:
        resource, namespace = unread.resource, unread.namespace
        where = f" in namespace {namespace}" if namespace else ""
        check = kubectl("auth", "can-i", "list", resource, n=namespace)
        hint = f" ({check})" if unread.message == FORBIDDEN else ""
        super().__init__(f"{source}: cannot list {resource}{where}: {unread.message}{hint}")


def read(cluster: ClusterClient, needs: Iterable[Request], namespace: str = "") -> Evidence:
    """Read these lists and logs of a namespace ("": of all), as far as the client's limit of requests allows.

    Raises UnreadError, and ClusterError if the cluster does not respond.
    """
    cluster.begin()
    return ClusterReader(cluster, namespace).read(needs)


class ClusterReader:
    """A reader for commands whose next request depends on earlier results. Each request is made once."""

    def __init__(
        self, cluster: ClusterClient, namespace: str = "", on_progress: Callable[[str], None] | None = None
    ) -> None:
        self.cluster, self.namespace, self._on_progress = cluster, namespace, on_progress
        self._objects = Indexer()
        self._latest: Instant = 0
        self._listed: set[str] = set()
        self._asked: dict[str, set[str]] = {}
        """The namespaces in which each resource was requested; "" for all."""
        self._asked_logs: set[tuple[str, str, str]] = set()
        self._unread: list[UnreadResource] = []
        self._remarks: list[str] = []
        self._partly: set[str] = set()
        self._logs: dict[LogKey, list[str]] = {}
        self.evidence = self._evidence()
        """The evidence read so far."""

    def read(self, needs: Iterable[Request], map: Map = map) -> Evidence:
        """Make the requests that are new, and return everything read so far. Raises the same errors as `read`.

        With a `map` that uses threads, the lists are read at the same time, so none may depend on another.
        """
        for request, listed in map(lambda need: (need, self._fetch(need)), filter(self.is_new, needs)):
            if isinstance(request, ListRequest):
                self._list(request, listed)
            else:
                self._log(request)
            self.evidence = self._evidence()
        return self.evidence

    def is_new(self, request: Request) -> bool:
        if not isinstance(request, ListRequest):
            return request[:3] not in self._asked_logs
        return self._asked.get(request.resource, set()).isdisjoint(("", self._namespace_of(request)))

    def _namespace_of(self, request: ListRequest) -> str:
        scopes = {"namespace": request.namespace or self.namespace, "kube-system": "kube-system"}
        return scopes.get(request.scope, "") if is_namespaced(request.resource) else ""

    def _fetch(self, request: Request) -> list[Obj] | RequestError:
        if not isinstance(request, ListRequest) or (request.only_if and not request.only_if(self.evidence)):
            return []
        if self._on_progress is not None:
            self._on_progress(f"reading {request.resource.partition('.')[0]}")
        try:
            return self.cluster.list(request.resource, self._namespace_of(request))
        except RequestError as error:
            return [] if request.optional and error.message == NOT_SERVED else error

    def _list(self, request: ListRequest, items: list[Obj] | RequestError) -> None:
        resource, namespace = request.resource, self._namespace_of(request)
        self._asked.setdefault(resource, set()).add(namespace)
        if isinstance(items, RequestError):
            self._fail(request, UnreadResource(resource, namespace, items.message))
            return
        collect(items, self._objects)
        self._listed.add(resource)
        self._latest = max(self._latest, latest_time(items))

    def _fail(self, request: ListRequest, unread: UnreadResource) -> None:
        if request.required:
            raise UnreadError(self.cluster.source, unread) from None
        self._unread.append(unread)
        if not unread.namespace and self.namespace in self._asked[unread.resource] and unread.resource in self._listed:
            self._partly.add(unread.resource)

    def _log(self, key: LogKey) -> None:
        """Read a log. If the previous run's log is gone, read the current one."""
        namespace, pod, container, previous = key
        self._asked_logs.add(key[:3])
        message = ""
        for run in (True, False) if previous else (False,):
            if not self.cluster.requests_left or message == FORBIDDEN:
                break
            try:
                lines = self._logs[namespace, pod, container, run] = self.cluster.log(namespace, pod, container, run)
            except RequestError as error:
                message = error.message
                continue
            if len("\n".join(lines).encode()) >= LOG_BYTES - 1:
                self._remarks.append(f"the last lines of the log of {pod} are cut after {LOG_BYTES >> 10} KB")
            message = "" if parse_lines(lines) else "it is gone"
            if not message:
                break
        found = self._objects.get("pods", namespace, pod)
        # An empty log of a ready pod is not a gap; an unresponsive kubelet is.
        if message and found is not None and (not is_ready(found) or message.startswith("5")):
            self._unread.append(UnreadResource(f"log of {pod}", namespace, message))

    def _evidence(self) -> Evidence:
        failed = {(unread.resource, unread.namespace) for unread in self._unread}
        return Evidence(
            self._objects,
            time_of_cluster(self.cluster.now, self._latest),
            source=self.cluster.source,
            namespaces=(self.namespace,) if self.namespace else None,
            logs=self._logs,
            secret_values=self.cluster.secret_values or SecretValues(),
            read=frozenset(self._listed),
            within={r: frozenset(n for n in self._asked[r] if (r, n) not in failed) for r in self._listed},
            partly=frozenset(self._partly),
            unread=tuple(self._unread),
            remarks=tuple(self._remarks),
        )


def check_namespace(cluster: ClusterClient, evidence: Evidence, namespace: str) -> None:
    """Raise ClusterError if the namespace does not exist: the API server lists nothing for a misspelt one, without an error."""
    if any(evidence.list(resource, namespace) for resource in evidence.objects.resources()):
        return
    with suppress(RequestError):
        if namespace not in {name_of(n) for n in cluster.list("namespaces")}:
            raise ClusterError(f"{cluster.source}: there is no namespace {namespace} (kubectl get namespaces)")


def with_volume_stats(
    evidence: Evidence, cluster: ClusterClient, nodes: Iterable[str] | None = None, map: Map = map
) -> Evidence:
    """Ask the kubelets how full the volumes are, with the requests that are left. Raises ClusterError.

    `nodes`: by default all that have PVCs.
    """
    stats, refusal = dict(evidence.volume_stats), f"nodes/proxy: {FORBIDDEN}"
    unread: dict[str, str] = {}

    def ask(node: str) -> tuple[str, Any, str]:
        if refusal in unread.values():
            return node, None, refusal
        if cluster.requests_left <= 0:
            return node, None, "request limit reached before their nodes were asked; use --prometheus URL"
        try:
            return node, cluster.kubelet_summary(node), ""
        except RequestError as error:
            return node, None, f"nodes/proxy: {error.message}"

    for node, summary, failure in map(ask, nodes_with_claims(evidence) if nodes is None else nodes):
        stats.update(stats_of_summary(summary))
        unread |= {node: failure} if failure else {}
    return replace(evidence, volume_stats=stats, unread_stats=unread)


def nodes_with_claims(evidence: Evidence) -> list[str]:
    """Return the nodes on which PVCs are mounted, first those with most PVCs of StatefulSets."""
    of_sets: Counter[str] = Counter()
    of_all: Counter[str] = Counter()
    for pod in evidence.list("pods"):
        if phase(pod) == "Running" and (claims := len(claim_names(pod))) and (node := pod["spec"].get("nodeName")):
            of_all[node] += claims
            of_sets[node] += claims if (controller_of(pod) or {}).get("kind") == "StatefulSet" else 0
    return sorted(of_all, key=lambda node: (-of_sets[node], -of_all[node], node))
