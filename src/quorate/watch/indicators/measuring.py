"""Measure the indicators of a live cluster, or in Prometheus: `quorate watch indicators`. Nothing is written."""

from collections.abc import Mapping
from functools import partial

from quorate.audit.reading import read_cluster
from quorate.checks.resources import SETS
from quorate.model.evidence import ListRequest, UnreadResource
from quorate.sources.alerts import InputError
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.reader import UnreadError
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError
from quorate.watch.indicators.from_objects import MORE_RESOURCES, measure_objects
from quorate.watch.indicators.from_series import QueryError, Series, measure_series
from quorate.watch.indicators.measurement import Measurement

MAX_REQUESTS = 200
"""About 25 lists; the rest is for kubelets."""


def measure_cluster(cluster: ClusterClient, namespace: str) -> tuple[Measurement, ...]:
    """`namespace` "": all. Raises ClusterError, also if the StatefulSets cannot be read."""
    cluster.max_requests = MAX_REQUESTS
    evidence = read_cluster(cluster, namespace or None, more=[ListRequest(resource) for resource in MORE_RESOURCES])
    if refusal := evidence.why_unread(SETS):
        raise UnreadError(cluster.source, UnreadResource(SETS, namespace, refusal))
    return measure_objects(evidence)


def measure_prometheus(url: str, namespace: str, own: Mapping[str, str]) -> tuple[Measurement, ...]:
    """`own`: id -> the user's expression. Raises InputError for a wrong address or login, and if one of those fails."""
    query = partial(_query, Prometheus(url))
    try:
        query("vector(1)")  # a server that is down is an error, not fifteen gaps
        return measure_series(query, namespace, own)
    except QueryError as error:
        raise InputError(str(error)) from None


def _query(prometheus: Prometheus, expr: str) -> list[Series]:
    try:
        return [(series["metric"], float(series["value"][1])) for series in prometheus.vector(expr)]
    except NoResponseError as error:
        raise QueryError(str(error)) from None
    except (IndexError, KeyError, TypeError, ValueError):
        raise QueryError(
            "its result is not a number for each series: use rate(), max_over_time() or vector()"
        ) from None
