"""What filters and scores read: the scheduler's running sums, and the cache for claims, volumes and services."""

from quorate.kube.ports import Reader
from quorate.kube.selectors import node_selector_matches
from quorate.simulator.scheduler.nodeinfo import MAX_CACHED_SELECTORS, NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, required_node_selector, selects_nodes
from quorate.simulator.scheduler.term_counts import PodCounts
from quorate.simulator.scheduler.view import ClusterView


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
