"""VolumeBinding: the node must reach the bound volumes, and the unbound claims must be satisfiable there."""

from quorate.kube.ports import Reader
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable, node_set
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster
from quorate.simulator.scheduler.volumes.matching import (
    NO_VOLUMES,
    Claims,
    PodVolumes,
    claim_options,
    claims_of,
    find_pod_volumes,
    reachable,
    reaching_nodes,
)


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    claims = claims_of(pod, cluster.reader)
    if isinstance(claims, PreFilterStatus):
        return claims
    if claims.immediate:
        return PreFilterStatus(framework.UNBOUND)
    if not claims.delayed and all(v is not None and not v["spec"].get("nodeAffinity") for _, v in claims.bound):
        return None
    return Binding(claims, cluster.reader)


class Binding(Check):
    """`volumes` are those of the bound claims (None for a deleted one); `options` those of the unbound claims."""

    __slots__ = ("options", "volumes")

    def __init__(self, claims: Claims, reader: Reader) -> None:
        self.volumes = [volume for _, volume in claims.bound]
        self.options = claim_options(claims.delayed, reader)

    def check(self, node: NodeInfo) -> FilterStatus | None:
        messages: list[str] = []
        for volume in self.volumes:
            if volume is not None and not reachable(volume, node):
                messages.append(framework.VOLUME_ELSEWHERE)
                break
        if self.options and self.pod_volumes(node) is None:
            messages.append(framework.NO_VOLUME)
        if None in self.volumes:
            messages.append(framework.VOLUME_MISSING)
        return FilterStatus(tuple(messages), unresolvable=True) if messages else None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for volume in self.volumes:
            nodes = 0 if volume is None else reaching_nodes(volume, nodes, table)
        if not self.options:
            return nodes
        if any(options.depend_on_node() for options in self.options):
            return node_set([node for node in table.members(nodes) if self.pod_volumes(node) is not None])
        return nodes if all(options.topologies is not None for options in self.options) else 0

    def pod_volumes(self, node: NodeInfo) -> PodVolumes | None:
        """Return how the unbound claims get their volumes on this node; None if one cannot."""
        return find_pod_volumes(self.options, node) if self.options else NO_VOLUMES
