"""Selects the node with the highest weighted score among those that fit (selectHost)."""

from itertools import repeat
from zlib import crc32

from quorate.simulator.scheduler.cluster import Cluster
from quorate.simulator.scheduler.node_table import NodeSet, pick
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.scores import SCORES
from quorate.simulator.scheduler.scores.points import Points, added


def select_host(pod: PodInfo, cluster: Cluster, nodes: NodeSet, first: int = 0) -> NodeInfo:
    """Return the node with the highest score.

    Kubernetes picks randomly among equal ones. Here a hash of the pod's uid and the node's name decides: it differs from seed
    to seed, as the uid does, and repeats with the world. Of equal hashes the first from the position `first` on wins.
    """
    if nodes.bit_count() > 1:
        totals = _totals(pod, cluster, nodes)
        nodes = totals[max(totals)]
    names = pick(cluster.view.table().encoded_names, nodes)
    if first:
        before = (nodes & ((1 << first) - 1)).bit_count()
        names = names[before:] + names[:before]
    hashes = list(map(crc32, names, repeat(crc32(f"{pod.uid}/".encode()))))
    return cluster.view.node_infos[names[hashes.index(max(hashes))].decode()]


def _totals(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points:
    """Return the weighted sums of scores, without the scores that are the same for all nodes."""
    totals = {0: nodes}
    for plugin in SCORES:
        points = plugin.score(pod, cluster, nodes)
        if points is not None and len(points) > 1:
            totals = added(totals, points, plugin.WEIGHT)
    return totals
