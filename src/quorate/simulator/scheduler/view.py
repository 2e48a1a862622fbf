"""The scheduler's view of the cluster: sums per node, counts per affinity term, pending pods. Only `apply` changes it.

`version` grows with every change that could affect a scheduling decision.
"""

from quorate.kube import Obj
from quorate.kube.claims import SELECTED_NODE, annotation, is_fully_bound
from quorate.kube.indexer import key_of
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.kube.selectors import node_selector_matches
from quorate.simulator.runtime.plan import Key
from quorate.simulator.scheduler.node_table import NodeTable
from quorate.simulator.scheduler.nodeinfo import MAX_CACHED_SELECTORS, NodeInfo
from quorate.simulator.scheduler.podinfo import (
    PodInfo,
    is_gated,
    is_ours,
    nominated_node,
    only_deletion_requested,
    required_node_selector,
    same_for_scheduling,
    selects_nodes,
    was_unschedulable,
)
from quorate.simulator.scheduler.term_counts import AssignedPods, PodCountCache, PodCounts, TermIndex
from quorate.simulator.scheduler.terms import Labels, Term
from quorate.simulator.scheduler.unschedulable_plugins import NO_PLUGINS, unschedulable_plugins

VERSIONED = ("persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io", "csinodes.storage.k8s.io")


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
                if resource == "persistentvolumeclaims":
                    self._claim(old, new)

    def _namespace(self, old: Obj | None, new: Obj | None) -> None:
        if new is None:
            assert old is not None
            self._namespace_labels.pop(old["metadata"]["name"], None)
            return
        name, labels = new["metadata"]["name"], new["metadata"].get("labels") or {}
        before = self._namespace_labels.get(name)
        self._namespace_labels[name] = labels
        if before is not None and before != labels:
            self.version += 1
            self._pod_counts.forget_by_namespace_labels()

    def _node(self, old: Obj | None, new: Obj | None) -> None:
        if old is not None and new is not None and same_node(old, new):
            self.node_infos[new["metadata"]["name"]].node = new
            return
        name = (new or old or {})["metadata"]["name"]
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
                if not known.node_name or not new["spec"].get("nodeName"):
                    self._update_assignment(known)
                return
            if not known.node_name:
                self.version += 1
        before, only_terminating = self.version, False
        if known is not None:
            only_terminating = "deletionTimestamp" in meta and only_deletion_requested(known.pod, new)
            self._forget(known)
        pod = known if known is not None and known.take_binding(new) else PodInfo(new)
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
        node = pod.pod["spec"].get("nodeName") or ""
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

        Both cases set nominatedNodeName. A preempting pod has just been found unschedulable. The other may have been earlier,
        but then one of its claims is being provisioned for this node.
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
            left = self.claim_users.get(claim, 0) + by
            if left:
                self.claim_users[claim] = left
            else:
                del self.claim_users[claim]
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
    if old["metadata"].get("labels") != new["metadata"].get("labels"):
        return False
    before, after = old.get("spec") or {}, new.get("spec") or {}
    if before is not after and before != after:
        return False
    return bool((old.get("status") or {}).get("allocatable") == (new.get("status") or {}).get("allocatable"))


# What filters and scores read: the scheduler's running sums, and the cache for claims, volumes and services.


class Cluster:
    __slots__ = ("reader", "view")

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
    """Whether the node matches spec.nodeSelector and the required node affinity; cached per node."""
    if not selects_nodes(pod.pod["spec"]):
        return True
    known = node.selector_cache.get(pod.signature())
    if known is None:
        known = _fits_selector(pod, node)
        if len(node.selector_cache) >= MAX_CACHED_SELECTORS:
            node.selector_cache.clear()
        node.selector_cache[pod.signature()] = known
    return known


def _fits_selector(pod: PodInfo, node: NodeInfo) -> bool:
    spec = pod.pod["spec"]
    wanted = spec.get("nodeSelector")
    if wanted and any(node.labels.get(k) != v for k, v in wanted.items()):
        return False
    return node_selector_matches(required_node_selector(spec), node.existing)
