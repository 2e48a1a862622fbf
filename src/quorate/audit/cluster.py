"""Read what an audit needs from a live cluster: one list request for each resource, and nothing is written."""

from collections.abc import Callable
from contextlib import suppress

from quorate.audit.audit_input import AuditInput
from quorate.audit.engine import ignore_progress
from quorate.audit.reading import LISTINGS, Listing, ReadSoFar
from quorate.audit.resources import SETS, is_namespaced
from quorate.audit.volume_stats_input import with_stats_of_kubelets
from quorate.kube.api_resources import by_resource
from quorate.kube.indexer import Indexer
from quorate.model.evidence import Evidence, UnreadResource, collect
from quorate.model.evidence_time import latest_time, time_of_cluster
from quorate.sources.cluster.api_connection import ClusterError
from quorate.sources.cluster.client import NOT_SERVED, ClusterClient, StatusError


def input_of_cluster(
    cluster: ClusterClient,
    namespace: str | None,
    version: str = "",
    on_progress: Callable[[str], None] = ignore_progress,
) -> AuditInput:
    """Read one namespace, or with None all. `version`: the one to audit for, in place of the server's.

    Raises ClusterError if the cluster does not respond, the namespace does not exist, or not all namespaces may be read.
    """
    cluster.begin()
    reader = _Reader(cluster, namespace or "")
    for listing in LISTINGS:
        on_progress(f"reading {listing.resource.partition('.')[0]}")
        reader.read(listing)
        if listing.resource == SETS and namespace is None and reader.unread:
            raise ClusterError(
                f"{cluster.source}: cannot list {SETS} in all namespaces: {reader.unread[0].message}; choose one with -n NAMESPACE"
            )
    if not version and reader.so_far.needs_version():
        with suppress(StatusError):
            version = cluster.version()
    if namespace is not None:
        _check_exists(cluster, namespace, reader.objects)
    evidence = Evidence(
        reader.objects,
        time_of_cluster(cluster.now, reader.latest),
        source=cluster.source,
        read=frozenset(reader.listed),
        unread=reader.unread,
    )
    given = AuditInput("cluster", cluster.source, evidence, (namespace,) if namespace else None, version=version)
    on_progress("reading how full the volumes are")
    return with_stats_of_kubelets(given, cluster)


class _Reader:
    def __init__(self, cluster: ClusterClient, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        self.objects, self.latest = Indexer(), 0
        self.listed: set[str] = set()
        self.unread: list[UnreadResource] = []
        self._unread_resources: set[str] = set()
        self.so_far = ReadSoFar(self.objects, self._unread_resources)
        self._discovery_error = ""

    def read(self, listing: Listing) -> None:
        resource = listing.resource
        namespace = self.namespace if is_namespaced(resource) and not listing.everywhere else ""
        try:
            is_needed = listing.is_needed(self.so_far)
            items = self.cluster.list(resource, namespace) if is_needed and self._is_served(resource) else []
        except StatusError as error:
            if error.message != NOT_SERVED:
                self.unread.append(UnreadResource(resource, namespace, error.message))
                self._unread_resources.add(resource)
                return
            items = []
        collect(items, self.objects)
        self.listed.add(resource)
        self.latest = max(self.latest, latest_time(items))

    def _is_served(self, resource: str) -> bool:
        """Raises StatusError if the server does not tell."""
        if by_resource(resource) is not None:
            return True
        if not self._discovery_error:
            try:
                return self.cluster.custom_resource(resource) is not None
            except StatusError as error:
                self._discovery_error = f"discovery failed: {error.message}"
        raise StatusError(self._discovery_error)


def _check_exists(cluster: ClusterClient, namespace: str, objects: Indexer) -> None:
    """The API server lists nothing for a misspelt namespace, without an error."""
    if any(objects.list(resource, namespace) for resource in objects.resources()):
        return
    with suppress(StatusError):
        if namespace not in {n["metadata"]["name"] for n in cluster.list("namespaces")}:
            raise ClusterError(f"{cluster.source}: there is no namespace {namespace} (kubectl get namespaces)")
