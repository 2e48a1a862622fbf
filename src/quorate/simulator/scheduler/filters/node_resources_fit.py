"""NodeResourcesFit: the pod's requests must fit the node's free resources. All shortages are reported."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, Requests
from quorate.simulator.scheduler.view import Cluster


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check:
    return Fit(pod.requests)


class Fit(Check):
    __slots__ = ("requests",)

    def __init__(self, requests: Requests) -> None:
        self.requests = requests

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return _shortages(self.requests, node)

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_usage(nodes, _shortages, self.requests).get(None, 0)


def _shortages(requests: Requests, node: NodeInfo) -> FilterStatus | None:
    cpu, memory, storage, scalars = requests[:4]
    if (
        len(node.pods) < node.max_pods
        and cpu <= node.cpu - node.used_cpu
        and memory <= node.memory - node.used_memory
        and storage <= node.storage - node.used_storage
        and not scalars
    ):
        return None
    messages: list[str] = []
    unresolvable = False
    if len(node.pods) >= node.max_pods:
        messages.append(framework.TOO_MANY_PODS)
    for name, requested, allocatable, used in (
        ("cpu", cpu, node.cpu, node.used_cpu),
        ("memory", memory, node.memory, node.used_memory),
        ("ephemeral-storage", storage, node.storage, node.used_storage),
        *[(n, a, node.scalars.get(n, 0), node.used_scalars.get(n, 0)) for n, a in scalars],
    ):
        if requested and requested > allocatable - used:
            messages.append(f"{framework.INSUFFICIENT}{name}")
            unresolvable = unresolvable or requested > allocatable
    return FilterStatus(tuple(messages), unresolvable) if messages else None
