"""NodeName: a pod with spec.nodeName only fits that node."""

from quorate.simulator.scheduler import reasons
from quorate.simulator.scheduler.filter_status import FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo


def check(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if pod.pod["spec"].get("nodeName") not in (None, "", node.name):
        return FilterStatus((reasons.OTHER_NAME,), unresolvable=True)
    return None
