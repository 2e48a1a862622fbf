"""NodeResourcesBalancedAllocation: better where the pod brings the used shares of cpu and memory closer together.

Pods without requests are not scored.
"""

from quorate.simulator.scheduler.node_table import NodeSet, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, Requests
from quorate.simulator.scheduler.scores.points import Points
from quorate.simulator.scheduler.view import Cluster

WEIGHT = 1


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    requests = pod.requests
    if not requests.cpu and not requests.memory:
        return None
    return within(cluster.view.table().by_usage(nodes, _improvement, requests), nodes)


def _improvement(requests: Requests, node: NodeInfo) -> int:
    before = balance(node.used_cpu, node.cpu, node.used_memory, node.memory)
    after = balance(node.used_cpu + requests.cpu, node.cpu, node.used_memory + requests.memory, node.memory)
    return 50 + (50 + after - before) // 2


def balance(cpu: int, has_cpu: int, memory: int, has_memory: int) -> int:
    """Return 100 minus the standard deviation of the used shares. A resource that the node does not have is left out."""
    if not has_cpu or not has_memory:
        return 100
    one = cpu / has_cpu if cpu < has_cpu else 1.0
    other = memory / has_memory if memory < has_memory else 1.0
    return int((1 - abs((one - other) / 2)) * 100)
