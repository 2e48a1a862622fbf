"""A filter prepared for one pod, which then checks nodes: a set of them to find those that fit, or one to say why it does not."""

from quorate.simulator.scheduler.filter_status import FilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable, node_set
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo


class Check:
    """A filter for one pod.

    Preemption tries out changes on a node: `add_pod` and `remove_pod` update the filter's counts (PreFilterExtensions).
    """

    __slots__ = ()

    def check(self, node: NodeInfo) -> FilterStatus | None:
        """Return None if the node fits."""
        raise NotImplementedError

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        """Return those of the nodes that `check` accepts. Most filters can tell without going through them."""
        return node_set([node for node in table.members(nodes) if self.check(node) is None])

    def add_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        """Count a pod that was added to the node. Filters that count no pods ignore it."""

    def remove_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        """Stop counting a pod that was removed from the node."""

    def copy(self) -> "Check":
        """Return a copy whose counts can change without changing these."""
        return self
