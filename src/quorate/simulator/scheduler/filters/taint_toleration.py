"""TaintToleration: every NoSchedule and NoExecute taint of the node must be tolerated."""

from quorate.kube.taints import untolerated
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo


def check(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if node.taints and untolerated(node.taints, pod.pod["spec"].get("tolerations")):
        return FilterStatus((framework.UNTOLERATED,), unresolvable=True)
    return None
