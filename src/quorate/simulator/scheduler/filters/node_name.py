"""NodeName: a pod with spec.nodeName only fits that node."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo


def check(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if pod.pod["spec"].get("nodeName") not in (None, "", node.name):
        return FilterStatus((framework.OTHER_NAME,), unresolvable=True)
    return None
