"""The scheduling cycle of one pod: which nodes fit, and for every other node one reason why not."""

from dataclasses import field
from zlib import crc32

from quorate.kernel.dataclass import dataclass
from quorate.scheduler import reasons
from quorate.scheduler.check import Check
from quorate.scheduler.cluster import Cluster
from quorate.scheduler.filter_status import FilterStatus, PreFilterStatus
from quorate.scheduler.filters import NODE_PLUGINS, PRE_FILTER_PLUGINS, node_affinity, volume_binding
from quorate.scheduler.nodeinfo import MAX_CACHED_STATUSES, NodeInfo
from quorate.scheduler.podinfo import PodInfo, nominated_node
from quorate.scheduler.volumes.matching import PodVolumes

MIN_FEASIBLE_NODES = 100
"""Up to this number all nodes are checked; beyond it, a share of feasible ones is enough (minFeasibleNodesToFind)."""

NOT_NAMED = FilterStatus((reasons.OTHER_NODES,), unresolvable=True)
_UNKNOWN = object()


@dataclass(slots=True)
class Diagnosis:
    """Why no node fits (Kubernetes: framework.Diagnosis). `pre_filter_message`: a reason that holds for every node."""

    nodes: int
    statuses: dict[str, FilterStatus] = field(default_factory=dict)
    pre_filter_message: str = ""


class Cycle:
    """One pod, scheduled against the present state of the cluster."""

    def __init__(self, pod: PodInfo, cluster: Cluster) -> None:
        self.pod, self.cluster = pod, cluster
        self.checks: list[Check] = []

    def find_nodes(self) -> tuple[list[NodeInfo], Diagnosis]:
        """Return the nodes that fit, and why the others do not."""
        nodes = self.cluster.view.nodes()
        diagnosis = Diagnosis(len(nodes))
        names = node_affinity.named_nodes(self.pod)
        rejection = names if isinstance(names, PreFilterStatus) else self.run_pre_filters()
        if isinstance(rejection, PreFilterStatus):
            diagnosis.pre_filter_message = rejection.reason
            diagnosis.statuses = dict.fromkeys(
                (n.name for n in nodes), FilterStatus((rejection.reason,), unresolvable=True)
            )
            return [], diagnosis
        nominated = self.cluster.view.node(nominated_node(self.pod.pod))
        if nominated is not None and self.check_node(nominated) is None:
            return [nominated], diagnosis
        if isinstance(names, frozenset):
            diagnosis.statuses = {n.name: NOT_NAMED for n in nodes if n.name not in names}
            nodes = [n for n in nodes if n.name in names]
        return self._feasible_nodes(nodes, diagnosis.statuses), diagnosis

    def run_pre_filters(self) -> PreFilterStatus | None:
        for plugin in PRE_FILTER_PLUGINS:
            check = plugin.pre_filter(self.pod, self.cluster)
            if isinstance(check, PreFilterStatus):
                return check
            if check is not None:
                self.checks.append(check)
        return None

    def _feasible_nodes(self, nodes: list[NodeInfo], statuses: dict[str, FilterStatus]) -> list[NodeInfo]:
        enough = feasible_nodes_to_find(len(nodes))
        if enough < len(nodes):
            # Kubernetes continues where it stopped for the previous pod. Here the pod's uid decides where to start.
            start = crc32(self.pod.uid.encode()) % len(nodes)
            nodes = nodes[start:] + nodes[:start]
        found: list[NodeInfo] = []
        for node in nodes:
            status = self.check_node(node)
            if status is None:
                found.append(node)
                if len(found) >= enough:
                    break
            else:
                statuses[node.name] = status
        return found

    def check_node(self, node: NodeInfo) -> FilterStatus | None:
        status = node.filter_cache.get(self.pod.signature, _UNKNOWN)
        if status is _UNKNOWN:
            status = self._check_node_plugins(node)
        if status is not None:
            return status  # type: ignore[return-value]
        if node.nominated:
            return self._check_with_nominated_pods(node)
        return self.run_checks(self.checks, node)

    def _check_node_plugins(self, node: NodeInfo) -> FilterStatus | None:
        found: FilterStatus | None = None
        for plugin in NODE_PLUGINS:
            found = plugin.check(self.pod, node)
            if found is not None:
                break
        if len(node.filter_cache) >= MAX_CACHED_STATUSES:
            node.filter_cache.clear()
        node.filter_cache[self.pod.signature] = found
        return found

    @staticmethod
    def run_checks(checks: list[Check], node: NodeInfo) -> FilterStatus | None:
        for check in checks:
            status = check.check(node)
            if status is not None:
                return status
        return None

    def _check_with_nominated_pods(self, node: NodeInfo) -> FilterStatus | None:
        """Pods nominated for this node, with the same or a higher priority, must fit beside this one."""
        nominated_pods = [p for k, p in node.nominated.items() if k != self.pod.key and p.priority >= self.pod.priority]
        if nominated_pods:
            node_copy, checks = node.copy(), [c.copy() for c in self.checks]
            for pod in nominated_pods:
                add_pod(checks, node_copy, pod)
            status = self.run_checks(checks, node_copy)
            if status is not None:
                return status
        return self.run_checks(self.checks, node)

    def pod_volumes(self, node: NodeInfo) -> PodVolumes:
        """Return the volume bindings for a node that fits."""
        for check in self.checks:
            if isinstance(check, volume_binding.Binding):
                check.check(node)
                return check.pod_volumes.get(node.name, PodVolumes())
        return PodVolumes()


def add_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Add a pod to a copy of a node, and to the counts of all filters."""
    node.add(pod)
    for check in checks:
        check.add_pod(pod, node)


def remove_pod(checks: list[Check], node: NodeInfo, pod: PodInfo) -> None:
    """Remove a pod from a copy of a node, and from the counts of all filters."""
    node.remove(pod)
    for check in checks:
        check.remove_pod(pod, node)


def feasible_nodes_to_find(nodes: int) -> int:
    """Return how many nodes that fit are enough to choose from (numFeasibleNodesToFind, adaptive percentage)."""
    if nodes < MIN_FEASIBLE_NODES:
        return nodes
    return max(MIN_FEASIBLE_NODES, nodes * max(5, 50 - nodes // 125) // 100)
