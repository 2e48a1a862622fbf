"""NodeUnschedulable: a cordoned node accepts only pods that tolerate node.kubernetes.io/unschedulable."""

from quorate.kube.taints import tolerated
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo

CORDONED = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}


def check(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if node.unschedulable and not tolerated(CORDONED, pod.pod["spec"].get("tolerations") or ()):
        return FilterStatus((framework.UNSCHEDULABLE,), unresolvable=True)
    return None
