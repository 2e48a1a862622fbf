"""NodeAffinity's score: the sum of the weights of the preferred terms that the node matches."""

import orjson

from quorate.kube import Obj
from quorate.kube.selectors import node_term_matches
from quorate.simulator.scheduler.node_table import NodeSet, within
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PREFERRED, PodInfo
from quorate.simulator.scheduler.scores.normalize import normalized
from quorate.simulator.scheduler.scores.points import Points, rescaled
from quorate.simulator.scheduler.view import Cluster

WEIGHT = 2


def score(pod: PodInfo, cluster: Cluster, nodes: NodeSet) -> Points | None:
    affinity = pod.pod["spec"].get("affinity")
    terms = (affinity.get("nodeAffinity") or {}).get(PREFERRED) if affinity else None
    if not terms:
        return None
    raw = within(cluster.view.table().by_node(("preferred", orjson.dumps(terms)), nodes, _weight, terms), nodes)
    return rescaled(raw, normalized(list(raw)))


def _weight(terms: list[Obj], node: NodeInfo) -> int:
    return sum(t["weight"] for t in terms if node_term_matches(t["preference"], node.existing))
