"""NodeResourcesFit's score, LeastAllocated: the larger the free share of cpu and memory, the better.

Containers without requests count with a default request, so that they spread too.
"""

from quorate.simulator.scheduler.node_table import NodeSet, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, Requests
from quorate.simulator.scheduler.scores.points import Points
from quorate.simulator.scheduler.view import Cluster

WEIGHT = 1


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points:
    return within(cluster.view.table().by_usage(nodes, _free_share, pod.requests), nodes)


def _free_share(requests: Requests, node: NodeInfo) -> int:
    total = parts = 0
    if node.cpu:
        parts = 1
        free = node.cpu - node.score_cpu - requests.score_cpu
        if free > 0:
            total = free * 100 // node.cpu
    if node.memory:
        parts += 1
        free = node.memory - node.score_memory - requests.score_memory
        if free > 0:
            total += free * 100 // node.memory
    return total // parts if parts else 0
