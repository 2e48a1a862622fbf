"""NodePorts: a host port can be used once per node, protocol and address (0.0.0.0 means all addresses)."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, Port
from quorate.simulator.scheduler.view import Cluster

ALL = "0.0.0.0"


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | None:
    return Ports(pod.requests.ports) if pod.requests.ports else None


class Ports(Check):
    __slots__ = ("wanted",)

    def __init__(self, wanted: tuple[Port, ...]) -> None:
        self.wanted = wanted

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return None if _are_free(self.wanted, node) else FilterStatus((framework.PORTS_TAKEN,))

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_usage(nodes, _are_free, self.wanted).get(True, 0)


def _are_free(wanted: tuple[Port, ...], node: NodeInfo) -> bool:
    return not node.ports or not any(clash(want, taken) for want in wanted for taken in node.ports)


def clash(a: Port, b: Port) -> bool:
    return a[1:] == b[1:] and (a[0] == b[0] or ALL in (a[0], b[0]))
