"""InterPodAffinity's score: the pod's preferred terms, and the terms of existing pods that match it.

Required affinity of an existing pod attracts matching pods with weight 1 (hardPodAffinityWeight).
"""

from quorate.simulator.scheduler.node_table import NodeSet
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.scores.normalize import MAX_SCORE
from quorate.simulator.scheduler.scores.points import Points, added, rescaled, with_rest
from quorate.simulator.scheduler.view import Cluster

WEIGHT = 2


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    view = cluster.view
    by_key: dict[str, dict[str, int]] = {}
    for term, weight in pod.preferred_terms:
        _add(by_key, term.topology_key, cluster.by_value(view.pod_counts((term,)), term.topology_key), weight)
    for term_count in view.preferred_terms.terms_matching(pod.namespace, pod.labels, view.namespace_labels):
        key = term_count.term.topology_key
        _add(by_key, key, cluster.by_value(term_count.nodes, key), term_count.weight)
    if not by_key:
        return None
    raw = {0: nodes}
    for key, values in by_key.items():
        raw = added(raw, with_rest(_by_points(values, view.table().domains(key)), nodes))
    low, high = min(0, *raw), max(0, *raw)
    if high == low:
        return None
    return rescaled(raw, [int(MAX_SCORE * ((value - low) / (high - low))) for value in raw])


def _by_points(values: dict[str, int], domains: dict[str | None, NodeSet]) -> Points:
    """Nodes without the label count as those with the value ""."""
    out: Points = {}
    for value, points in values.items():
        out[points] = out.get(points, 0) | domains[value] | (0 if value else domains.get(None, 0))
    return out


def _add(to: dict[str, dict[str, int]], key: str, values: dict[str, int], weight: int) -> None:
    of_key = to.setdefault(key, {})
    for value, count in values.items():
        of_key[value] = of_key.get(value, 0) + weight * count
