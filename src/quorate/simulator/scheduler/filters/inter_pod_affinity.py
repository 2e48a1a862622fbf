"""InterPodAffinity: the pod's required affinity and anti-affinity, and the anti-affinity of existing pods."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.terms import NamespaceLabels, Term
from quorate.simulator.scheduler.view import Cluster

Counts = dict[tuple[str, str], int]
"""(topology key, value) -> number of pods."""


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | None:
    view = cluster.view
    existing: Counts = {}
    for term_count in view.anti_affinity_terms.terms_matching(pod.namespace, pod.labels, view.namespace_labels):
        key = term_count.term.topology_key
        _add(existing, key, cluster.by_value(term_count.nodes, key))
    if not existing and not pod.affinity and not pod.anti_affinity:
        return None
    affinity: Counts = {}
    if pod.affinity:
        matching_pods = view.pod_counts(pod.affinity)
        for term in pod.affinity:
            _add(affinity, term.topology_key, cluster.by_value(matching_pods, term.topology_key))
    anti_affinity: Counts = {}
    for term in pod.anti_affinity:
        _add(anti_affinity, term.topology_key, cluster.by_value(view.pod_counts((term,)), term.topology_key))
    return Affinity(pod, affinity, anti_affinity, existing, view.namespace_labels)


def _add(to: Counts, key: str, values: dict[str, int]) -> None:
    for value, count in values.items():
        to[key, value] = to.get((key, value), 0) + count


class Affinity(Check):
    """The numbers of matching pods per topology value.

    affinity        pods that match all affinity terms of the incoming pod
    anti_affinity   pods that match one of its anti-affinity terms
    existing        existing pods with an anti-affinity term that matches it
    """

    __slots__ = ("affinity", "anti_affinity", "existing", "matches_itself", "namespace_labels", "pod")

    def __init__(
        self, pod: PodInfo, affinity: Counts, anti_affinity: Counts, existing: Counts, namespace_labels: NamespaceLabels
    ) -> None:
        self.pod, self.namespace_labels = pod, namespace_labels
        self.affinity, self.anti_affinity, self.existing = affinity, anti_affinity, existing
        self.matches_itself = bool(pod.affinity) and _all_match(pod.affinity, pod, namespace_labels)

    def check(self, node: NodeInfo) -> FilterStatus | None:
        labels = node.labels
        if self.pod.affinity and not self._affinity_holds(labels):
            return FilterStatus((framework.AFFINITY,), unresolvable=True)
        for term in self.pod.anti_affinity:
            value = labels.get(term.topology_key)
            if value is not None and self.anti_affinity.get((term.topology_key, value), 0) > 0:
                return FilterStatus((framework.ANTI_AFFINITY,))
        if self.existing and any(self.existing.get(pair, 0) > 0 for pair in labels.items()):
            return FilterStatus((framework.THEIR_ANTI_AFFINITY,))
        return None

    def _affinity_holds(self, labels: dict[str, str]) -> bool:
        found = True
        for term in self.pod.affinity:
            value = labels.get(term.topology_key)
            if value is None:
                return False
            found = found and self.affinity.get((term.topology_key, value), 0) > 0
        return found or self._is_first()

    def _is_first(self) -> bool:
        """A pod that matches its own terms may be the first of its group."""
        return self.matches_itself and not any(count > 0 for count in self.affinity.values())

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for term in self.pod.affinity:
            if self._is_first():
                nodes &= ~table.domains(term.topology_key).get(None, 0)
            else:
                nodes &= _occupied({p: n for p, n in self.affinity.items() if p[0] == term.topology_key}, table)
        return nodes & ~_occupied(self.anti_affinity | self.existing, table)

    def add_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self._count(pod, node, 1)

    def remove_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self._count(pod, node, -1)

    def _count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        incoming, namespace_labels = self.pod, self.namespace_labels
        if incoming.affinity and _all_match(incoming.affinity, pod, namespace_labels):
            for term in incoming.affinity:
                _count_term(self.affinity, term, node, by)
        for term in incoming.anti_affinity:
            if term.matches(pod.namespace, pod.labels, namespace_labels):
                _count_term(self.anti_affinity, term, node, by)
        for term in pod.anti_affinity:
            if term.matches(incoming.namespace, incoming.labels, namespace_labels):
                _count_term(self.existing, term, node, by)

    def copy(self) -> Check:
        return Affinity(
            self.pod, dict(self.affinity), dict(self.anti_affinity), dict(self.existing), self.namespace_labels
        )


def _occupied(counts: Counts, table: NodeTable) -> NodeSet:
    """Return the nodes of all counted domains."""
    found = 0
    for key, value in counts:
        found |= table.domains(key)[value]
    return found


def _all_match(terms: tuple[Term, ...], pod: PodInfo, namespace_labels: NamespaceLabels) -> bool:
    return all(t.matches(pod.namespace, pod.labels, namespace_labels) for t in terms)


def _count_term(counts: Counts, term: Term, node: NodeInfo, by: int) -> None:
    value = node.labels.get(term.topology_key)
    if value is not None:
        key = (term.topology_key, value)
        counts[key] = counts.get(key, 0) + by
