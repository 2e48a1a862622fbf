"""Add to an audit's input how full the volumes are: from the kubelets, from a dump, or from Prometheus."""

from collections import Counter
from dataclasses import replace

from quorate.audit.audit_input import AuditInput
from quorate.audit.resources import PODS
from quorate.kube.owners import controller_of
from quorate.kube.pod import claim_names, phase
from quorate.model.measurements import stats_of_series, stats_of_summary, stats_queries
from quorate.sources.cluster.client import ClusterClient, StatusError
from quorate.sources.dump.reader import DumpFiles
from quorate.sources.dump.summaries import kubelet_summaries
from quorate.sources.monitoring_server import NoResponseError
from quorate.sources.prometheus import Prometheus


def with_stats_of_kubelets(given: AuditInput, cluster: ClusterClient) -> AuditInput:
    """Ask the kubelets with the requests that are left, first those with most claims of StatefulSets. Raises ClusterError."""
    stats, unread, refusal = dict(given.volume_stats), {}, ""
    for node in _nodes_with_claims(given):
        if refusal or cluster.requests_left <= 0:
            unread[node] = refusal or "no requests were left for their nodes; --prometheus URL tells all"
            continue
        try:
            stats.update(stats_of_summary(cluster.kubelet_summary(node)))
        except StatusError as error:
            unread[node] = f"nodes/proxy: {error.message}"
            refusal = unread[node] if error.message == "forbidden" else ""
    return replace(given, volume_stats=stats, unread_stats=unread)


def _nodes_with_claims(given: AuditInput) -> list[str]:
    of_sets: Counter[str] = Counter()
    of_all: Counter[str] = Counter()
    for pod in given.evidence.list(PODS):
        if phase(pod) == "Running" and (claims := len(claim_names(pod))) and (node := pod["spec"].get("nodeName")):
            of_all[node] += claims
            of_sets[node] += claims if (controller_of(pod) or {}).get("kind") == "StatefulSet" else 0
    return sorted(of_all, key=lambda node: (-of_sets[node], -of_all[node], node))


def with_stats_of_dump(given: AuditInput, files: DumpFiles) -> AuditInput:
    """Take the kubelets' summaries that are among the files."""
    found = {key: stats for summary in kubelet_summaries(files) for key, stats in stats_of_summary(summary)}
    return replace(given, volume_stats=found)


def with_stats_of_prometheus(given: AuditInput, url: str) -> AuditInput:
    """Ask Prometheus, which also knows the growth. What a kubelet has reported is newer. Raises InputError."""
    namespace = given.namespaces[0] if given.namespaces and len(given.namespaces) == 1 else None
    prometheus = Prometheus(url)
    try:
        found = stats_of_series({field: prometheus.vector(query) for field, query in stats_queries(namespace).items()})
    except NoResponseError as error:
        return replace(given, unread_stats=dict.fromkeys(_nodes_with_claims(given), str(error)))
    direct = {key: replace(own, growth=found.get(key, own).growth) for key, own in given.volume_stats.items()}
    unread = dict.fromkeys(given.unread_stats, "Prometheus has no kubelet_volume_stats of them")
    return replace(given, volume_stats=found | direct, unread_stats=unread)
