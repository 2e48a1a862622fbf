"""Every reason against each node. A scheduling cycle stops at the first reason of a node; who asks what to repair needs all."""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.filters import NODE_PLUGINS, PRE_FILTER_PLUGINS
from quorate.simulator.scheduler.framework import Check
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster


def obstacles(pod: PodInfo, cluster: Cluster) -> dict[str, frozenset[str]]:
    """Return the messages of all filters that reject a node, by node. Reasons that concern the pod alone are left out."""
    prepared = [plugin.pre_filter(pod, cluster) for plugin in PRE_FILTER_PLUGINS]
    checks = [c for c in prepared if isinstance(c, Check)]
    out = {}
    for node in cluster.view.nodes():
        statuses = [plugin.check(pod, node) for plugin in NODE_PLUGINS] + [c.check(node) for c in checks]
        out[node.name] = frozenset(reason for status in statuses if status is not None for reason in status.reasons)
    return out


PLACE = (framework.OTHER_SELECTOR, framework.OTHER_NAME)
"""The pod itself names the nodes that it may run on."""
VOLUMES = (framework.VOLUME_ELSEWHERE, framework.OTHER_ZONE, framework.NO_VOLUME)
"""The volumes of the pod cannot be used on the node."""
