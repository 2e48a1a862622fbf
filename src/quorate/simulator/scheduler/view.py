"""The scheduler's view of the cluster, which follows every change."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import CLAIMS, SELECTED_NODE, STORAGE_CLASSES, VOLUMES, annotation, is_fully_bound
from quorate.kube.objects import key_of, labels_of, name_of, spec_of, status_of
from quorate.kube.pod import is_finished, node_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import fits_node
from quorate.simulator.runtime.controller import Key
from quorate.simulator.scheduler.framework import NO_PLUGINS, unschedulable_plugins
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, NodeTable, add_count
from quorate.simulator.scheduler.podinfo import (
    Labels,
    NamespaceLabels,
    PodInfo,
    SelectorIndex,
    Term,
    is_gated,
    is_ours,
    nominated_node,
    only_deletion_requested,
    same_for_scheduling,
    selects_nodes,
    was_unschedulable,
)

# Counts per node of the pods that an affinity term matches, and of the pods that have a term.
#
# Inter-pod affinity in both directions and topology spread read these, without going through all pods.

MAX_POD_COUNTS = 4096
"""Beyond this number the oldest count is dropped, and computed again if needed."""


class PodCounts:
    """The number of pods on each node that all `terms` match; optionally without those being deleted."""

    def __init__(self, terms: tuple[Term, ...], exclude_terminating: bool) -> None:
        self.terms, self.exclude_terminating = terms, exclude_terminating
        self.counts: dict[str, int] = {}
        self.by_count: dict[int, NodeSet] | None = None
        """The same as sets of nodes; None until they are asked for."""

    def matches(self, pod: PodInfo, namespace_labels: NamespaceLabels) -> bool:
        if self.exclude_terminating and pod.terminating:
            return False
        return all(term.matches(pod.namespace, pod.labels, namespace_labels) for term in self.terms)

    def count(self, node: NodeInfo, by: int) -> None:
        before = self.counts.get(node.name, 0)
        add_count(self.counts, node.name, by)
        if self.by_count is not None:
            for count in (before, before + by):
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
        selection = "&".join([term.selection for term in terms])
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
        add_count(term_count.nodes, node, by)
        if not term_count.nodes:
            del self._all[key]
            self._by_selector.drop(key, term)

    def terms_matching(self, namespace: str, labels: Labels, namespace_labels: NamespaceLabels) -> list[TermCount]:
        """Return the terms that match a pod of this namespace with these labels."""

        return [h for h in self._by_selector.candidates(labels) if h.term.matches(namespace, labels, namespace_labels)]


# The scheduler's view of the cluster: sums per node, counts per affinity term, pending pods. Only `apply` changes it.
#
# `version` grows with every change that could affect a scheduling decision.

VERSIONED = (CLAIMS, VOLUMES, STORAGE_CLASSES, "csinodes.storage.k8s.io")


class ClusterView:
    resources: tuple[str, ...] = ("nodes", "pods", "namespaces", *VERSIONED)

    def __init__(self) -> None:
        self.version = 0
        self.node_infos: dict[str, NodeInfo] = {}
        self.with_nominations: dict[str, NodeInfo] = {}
        self.pods: dict[Key, PodInfo] = {}
        self.pending: dict[Key, PodInfo] = {}
        self.unschedulable_pods: dict[str, dict[Key, None]] = {}
        self.claim_users: dict[str, int] = {}
        self.anti_affinity_terms = TermIndex()
        self.preferred_terms = TermIndex()
        self._table: NodeTable | None = None
        self._assigned_pods = AssignedPods(self.pods)
        self._pod_counts = PodCountCache()
        self._namespace_labels: dict[str, Labels] = {}
        self._selected_nodes: dict[str, str] = {}
        self._plugins_of: dict[Key, frozenset[str]] = {}

    # Queries

    def nodes(self) -> list[NodeInfo]:
        """Return the existing nodes, sorted by name."""
        return self.table().nodes

    def table(self) -> NodeTable:
        """Return the table of the existing nodes. `NodeInfo.bit` is valid from then on."""
        if self._table is None:
            self._table = NodeTable([e for _, e in sorted(self.node_infos.items()) if e.node is not None])
            self._pod_counts.forget_node_sets()
        return self._table

    def node(self, name: str) -> NodeInfo | None:
        found = self.node_infos.get(name)
        return found if found is not None and found.node is not None else None

    def namespace_labels(self, namespace: str) -> Labels:
        return self._namespace_labels.get(namespace) or {}

    def pod_counts(self, terms: tuple[Term, ...], exclude_terminating: bool = False) -> PodCounts:
        return self._pod_counts.get(terms, exclude_terminating, self._assigned_pods, self.namespace_labels)

    def is_assumed(self, key: Key) -> bool:
        """Whether an unbound pod is counted on a node while its volumes are provisioned."""
        pod = self.pods.get(key)
        return pod is not None and bool(pod.node_name) and not pod.pod["spec"].get("nodeName")

    # Updates

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        match resource:
            case "pods":
                self._pod(old, new)
            case "nodes":
                self._node(old, new)
            case "namespaces":
                self._namespace(old, new)
            case _:
                self.version += 1
                if resource == CLAIMS:
                    self._claim(old, new)

    def _namespace(self, old: Obj | None, new: Obj | None) -> None:
        if new is None:
            assert old is not None
            self._namespace_labels.pop(name_of(old), None)
            return
        name, labels = name_of(new), labels_of(new)
        before = self._namespace_labels.get(name)
        self._namespace_labels[name] = labels
        if before is not None and before != labels:
            self.version += 1
            self._pod_counts.forget_by_namespace_labels()

    def _node(self, old: Obj | None, new: Obj | None) -> None:
        if old is not None and new is not None and same_node(old, new):
            self.node_infos[name_of(new)].node = new
            return
        name = name_of(new or old or {})
        node_info = self._node_info(name)
        if new is None or node_info.node is None:
            self._table = None
        elif self._table is not None:
            self._table.node_changed(node_info)
        node_info.set_node(new)
        self.version += 1
        self._remove_if_unused(node_info)

    def _node_info(self, name: str) -> NodeInfo:
        found = self.node_infos.get(name)
        if found is None:
            found = self.node_infos[name] = NodeInfo(name)
        return found

    def _remove_if_unused(self, node_info: NodeInfo) -> None:
        if node_info.node is None and not node_info.pods and not node_info.nominated:
            self.node_infos.pop(node_info.name, None)

    def _claim(self, old: Obj | None, new: Obj | None) -> None:
        node = ""
        if new is not None and (selected := annotation(new, SELECTED_NODE)) and not is_fully_bound(new):
            node = selected
        if not node and not self._selected_nodes:
            return
        key = "/".join(key_of(new or old or {}))
        if node == self._selected_nodes.get(key, ""):
            return
        if node:
            self._selected_nodes[key] = node
        else:
            self._selected_nodes.pop(key, None)
        node_info = self.node_infos.get(node)
        for pod in [p for p in node_info.nominated.values() if key in p.claims] if node_info is not None else ():
            self._update_assignment(pod)

    def _pod(self, old: Obj | None, new: Obj | None) -> None:
        meta = (new or old or {})["metadata"]
        known = self.pods.get((meta.get("namespace", ""), meta["name"]))
        if new is None or is_finished(new):
            if known is not None:
                self._forget(known)
            return
        if known is not None and known.uid == meta.get("uid", ""):
            if same_for_scheduling(known.pod, new):
                known.pod = new
                if not known.node_name or not node_of(new):
                    self._update_assignment(known)
                return
            if not known.node_name:
                self.version += 1
        before, only_terminating = self.version, False
        if known is not None:
            only_terminating = "deletionTimestamp" in meta and only_deletion_requested(known.pod, new)
            self._forget(known)
        pod = PodInfo(new)
        self.pods[pod.key] = pod
        self._update_assignment(pod)
        if only_terminating:
            # A terminating pod still holds its resources.
            self.version = before

    def _forget(self, pod: PodInfo) -> None:
        self._move(pod, "", "")
        self._unqueue(pod.key)
        del self.pods[pod.key]

    def _update_assignment(self, pod: PodInfo) -> None:
        """Count the pod as its object says: on its node, as nominated, or as pending."""
        node = node_of(pod.pod)
        if node:
            self._move(pod, node, "")
            self._unqueue(pod.key)
            return
        nominated = nominated_node(pod.pod)
        if nominated and pod.claims and self._is_assumed_on(pod, nominated):
            self._move(pod, nominated, "")
        elif nominated or pod.nominated or pod.node_name:
            self._move(pod, "", nominated)
        if not is_ours(pod.pod) or is_gated(pod.pod) or pod.terminating:
            self._unqueue(pod.key)
            return
        self.pending[pod.key] = pod
        plugins = unschedulable_plugins(pod.pod)
        before = self._plugins_of.get(pod.key, NO_PLUGINS)
        if plugins != before:
            for name in sorted(before - plugins):
                self.unschedulable_pods[name].pop(pod.key, None)
            for name in sorted(plugins):
                self.unschedulable_pods.setdefault(name, {})[pod.key] = None
            self._plugins_of[pod.key] = plugins

    def _is_assumed_on(self, pod: PodInfo, node: str) -> bool:
        """Whether the pod counts as placed because it waits for its volumes (Kubernetes assumes it), and is not just nominated.

        Both cases set nominatedNodeName. A preempting pod has just been found unschedulable. The other may have been
        earlier, but then one of its PVCs is being provisioned for this node.
        """
        return not was_unschedulable(pod.pod) or any(self._selected_nodes.get(c) == node for c in pod.claims)

    def _unqueue(self, key: Key) -> None:
        if self.pending.pop(key, None) is not None:
            for name in self._plugins_of.pop(key, ()):
                self.unschedulable_pods[name].pop(key, None)

    def _move(self, pod: PodInfo, node_name: str, nominated: str) -> None:
        if pod.nominated != nominated:
            if pod.nominated:
                node_info = self.node_infos[pod.nominated]
                node_info.nominated.pop(pod.key, None)
                if not node_info.nominated:
                    del self.with_nominations[pod.nominated]
                self._remove_if_unused(node_info)
            pod.nominated = nominated
            if nominated:
                node_info = self.with_nominations[nominated] = self._node_info(nominated)
                node_info.nominated[pod.key] = pod
        if pod.node_name != node_name:
            if pod.node_name:
                node_info = self.node_infos[pod.node_name]
                node_info.remove(pod)
                self._count(pod, node_info, -1)
                self._remove_if_unused(node_info)
            pod.node_name = node_name
            if node_name:
                node_info = self._node_info(node_name)
                node_info.add(pod)
                self._count(pod, node_info, 1)
            self.version += 1

    def _count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        if self._table is not None:
            self._table.usage_changed(node)
        if by > 0:
            self._assigned_pods.add(pod)
        else:
            self._assigned_pods.remove(pod)
        for claim in pod.claims:
            add_count(self.claim_users, claim, by)
        for term in pod.anti_affinity:
            self.anti_affinity_terms.count(term, 0, pod.node_name, by)
        for term in pod.affinity:
            # An existing pod's required affinity scores as a preferred term of weight 1 (hardPodAffinityWeight).
            self.preferred_terms.count(term, 1, pod.node_name, by)
        for term, weight in pod.preferred_terms:
            self.preferred_terms.count(term, weight, pod.node_name, by)
        self._pod_counts.count(pod, node, by, self.namespace_labels)


def same_node(old: Obj, new: Obj) -> bool:
    """Whether two versions of a node differ at most in fields that do not affect scheduling (heartbeats, conditions)."""
    return (
        labels_of(old) == labels_of(new)
        and spec_of(old) == spec_of(new)
        and status_of(old).get("allocatable") == status_of(new).get("allocatable")
    )


# What filters and scores read: the scheduler's running sums, and the cache for PVCs, volumes and services.


class Cluster:
    def __init__(self, view: ClusterView, reader: Reader) -> None:
        self.view, self.reader = view, reader

    def by_value(self, pod_counts: PodCounts | dict[str, int], key: str) -> dict[str, int]:
        """Sum up counts per node by the value of the node label `key`."""
        counts = pod_counts.counts if isinstance(pod_counts, PodCounts) else pod_counts
        node_infos = self.view.node_infos
        out: dict[str, int] = {}
        for name, count in counts.items():
            entry = node_infos.get(name)
            value = entry.labels.get(key) if entry is not None else None
            if value is not None:
                out[value] = out.get(value, 0) + count
        return out


def fits_selector(pod: PodInfo, node: NodeInfo) -> bool:
    """Whether the node matches spec.nodeSelector and the required node affinity."""
    return not selects_nodes(pod.pod["spec"]) or fits_node(pod.pod, node.existing)
