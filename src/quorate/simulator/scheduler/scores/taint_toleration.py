"""TaintToleration's score: the fewer PreferNoSchedule taints that the pod does not tolerate, the better."""

from quorate.kube.taints import tolerated
from quorate.simulator.scheduler.node_table import NodeSet, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.scores.normalize import normalized
from quorate.simulator.scheduler.scores.points import Points, rescaled
from quorate.simulator.scheduler.view import Cluster

WEIGHT = 3
SOFT = "PreferNoSchedule"


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    table = cluster.view.table()
    if not nodes & table.by_node(("taints", SOFT), nodes, _has_taint, SOFT).get(True, 0):
        return None
    raw = within(table.by_node(("untolerated", pod.signature()), nodes, _count_untolerated, pod), nodes)
    return rescaled(raw, normalized(list(raw), reverse=True))


def _has_taint(effect: str, node: NodeInfo) -> bool:
    return any(taint.get("effect") == effect for taint in node.taints)


def _count_untolerated(pod: PodInfo, node: NodeInfo) -> int:
    own = [t for t in pod.pod["spec"].get("tolerations") or () if t.get("effect") in (None, "", SOFT)]
    return sum(t.get("effect") == SOFT and not tolerated(t, own) for t in node.taints)
