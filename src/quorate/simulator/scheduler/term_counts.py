"""Counts per node of the pods that an affinity term matches, and of the pods that have a term.

Inter-pod affinity in both directions and topology spread read these, without going through all pods.
"""

from collections.abc import Iterable

from quorate.simulator.runtime.plan import Key
from quorate.simulator.scheduler.node_table import NodeSet
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.terms import Labels, NamespaceLabels, SelectorIndex, Term

MAX_POD_COUNTS = 4096
"""Beyond this number the oldest count is dropped, and computed again if needed."""


class PodCounts:
    """The number of pods on each node that all `terms` match; optionally without those being deleted."""

    __slots__ = ("by_count", "counts", "exclude_terminating", "terms")

    def __init__(self, terms: tuple[Term, ...], exclude_terminating: bool) -> None:
        self.terms, self.exclude_terminating = terms, exclude_terminating
        self.counts: dict[str, int] = {}
        self.by_count: dict[int, NodeSet] | None = None
        """The same as sets of nodes; None until they are asked for."""

    def matches(self, pod: PodInfo, namespace_labels: NamespaceLabels) -> bool:
        if self.exclude_terminating and pod.terminating:
            return False
        for term in self.terms:  # noqa: SIM110 - a generator would cost more than the usual single match
            if not term.matches(pod.namespace, pod.labels, namespace_labels):
                return False
        return True

    def count(self, node: NodeInfo, by: int) -> None:
        before = self.counts.get(node.name, 0)
        left = before + by
        if left:
            self.counts[node.name] = left
        else:
            self.counts.pop(node.name, None)
        if self.by_count is not None:
            for count in (before, left):
                nodes = self.by_count.pop(count, 0) ^ node.bit
                if nodes and count:
                    self.by_count[count] = nodes

    def nodes_by_count(self, node_infos: dict[str, NodeInfo]) -> dict[int, NodeSet]:
        """Return the nodes that have such pods, by their number. The result is shared."""
        if self.by_count is None:
            self.by_count = {}
            for name, count in self.counts.items():
                if name in node_infos:
                    self.by_count[count] = self.by_count.get(count, 0) | node_infos[name].bit
        return self.by_count


class AssignedPods:
    """Those of `pods` that are on nodes, by label. Only label keys that a term has asked for are indexed."""

    def __init__(self, pods: dict[Key, PodInfo]) -> None:
        self._pods = pods
        self._by_label: dict[str, dict[tuple[str, str], dict[Key, PodInfo]]] = {}
        """Label key -> (namespace, value) -> pods."""

    def add(self, pod: PodInfo) -> None:
        for key, by_value in self._by_label.items():
            if key in pod.labels:
                by_value.setdefault((pod.namespace, pod.labels[key]), {})[pod.key] = pod

    def remove(self, pod: PodInfo) -> None:
        for key, by_value in self._by_label.items():
            if key in pod.labels:
                value = pod.namespace, pod.labels[key]
                del by_value[value][pod.key]
                if not by_value[value]:
                    del by_value[value]

    def candidates(self, term: Term) -> Iterable[PodInfo]:
        """Return the pods that the term may match, each once."""
        if term.required_labels is None:
            return [pod for pod in self._pods.values() if pod.node_name]
        found: list[PodInfo] = []
        for key, value in term.required_labels:
            by_value = self._by_value(key)
            for namespace in sorted(term.namespaces if term.namespace_selector is None else {n for n, _ in by_value}):
                found += by_value.get((namespace, value), {}).values()
        return found

    def _by_value(self, key: str) -> dict[tuple[str, str], dict[Key, PodInfo]]:
        by_value = self._by_label.get(key)
        if by_value is None:
            by_value = self._by_label[key] = {}
            for pod in self._pods.values():
                if pod.node_name and key in pod.labels:
                    by_value.setdefault((pod.namespace, pod.labels[key]), {})[pod.key] = pod
        return by_value


class PodCountCache:
    """PodCounts by their terms, each created when first needed and then kept up to date."""

    def __init__(self) -> None:
        self._all: dict[tuple[str, bool], PodCounts] = {}
        self._by_selector: SelectorIndex[PodCounts] = SelectorIndex()

    def get(
        self,
        terms: tuple[Term, ...],
        exclude_terminating: bool,
        assigned_pods: AssignedPods,
        namespace_labels: NamespaceLabels,
    ) -> PodCounts:
        """`assigned_pods` is for the first count."""
        selection = terms[0].selection if len(terms) == 1 else "&".join([term.selection for term in terms])
        key = (selection, exclude_terminating)
        found = self._all.get(key)
        if found is not None:
            return found
        found = PodCounts(terms, exclude_terminating)
        first_term = terms[0]
        for pod in assigned_pods.candidates(first_term):
            if found.matches(pod, namespace_labels):
                found.counts[pod.node_name] = found.counts.get(pod.node_name, 0) + 1
        if len(self._all) >= MAX_POD_COUNTS:
            oldest = next(iter(self._all))
            self._by_selector.drop(oldest, self._all.pop(oldest).terms[0])
        self._all[key] = found
        self._by_selector.put(key, first_term, found)
        return found

    def count(self, pod: PodInfo, node: NodeInfo, by: int, namespace_labels: NamespaceLabels) -> None:
        for pod_counts in self._by_selector.candidates(pod.labels):
            if pod_counts.matches(pod, namespace_labels):
                pod_counts.count(node, by)

    def forget_node_sets(self) -> None:
        """Drop the sets of nodes, because there is a new table."""
        for pod_counts in self._all.values():
            pod_counts.by_count = None

    def forget_by_namespace_labels(self) -> None:
        """Drop counts that depend on namespace labels, because these changed."""
        for key, pod_counts in list(self._all.items()):
            if any(t.namespace_selector is not None and not t.namespace_selector.empty for t in pod_counts.terms):
                del self._all[key]
                self._by_selector.drop(key, pod_counts.terms[0])


class TermCount:
    """A term with its weight, and the number of pods on each node that have it."""

    __slots__ = ("nodes", "term", "weight")

    def __init__(self, term: Term, weight: int) -> None:
        self.term, self.weight = term, weight
        self.nodes: dict[str, int] = {}


class TermIndex:
    """The affinity terms of all assigned pods, equal ones counted together."""

    def __init__(self) -> None:
        self._all: dict[tuple[str, str, int], TermCount] = {}
        self._by_selector: SelectorIndex[TermCount] = SelectorIndex()

    def count(self, term: Term, weight: int, node: str, by: int) -> None:
        key = (term.selection, term.topology_key, weight)
        term_count = self._all.get(key)
        if term_count is None:
            term_count = self._all[key] = TermCount(term, weight)
            self._by_selector.put(key, term, term_count)
        left = term_count.nodes.get(node, 0) + by
        if left:
            term_count.nodes[node] = left
            return
        term_count.nodes.pop(node, None)
        if not term_count.nodes:
            del self._all[key]
            self._by_selector.drop(key, term)

    def terms_matching(self, namespace: str, labels: Labels, namespace_labels: NamespaceLabels) -> list[TermCount]:
        """Return the terms that match a pod of this namespace with these labels."""
        if not self._all:
            return []
        return [h for h in self._by_selector.candidates(labels) if h.term.matches(namespace, labels, namespace_labels)]
