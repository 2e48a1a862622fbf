"""VolumeZone: the zone and region labels of a bound volume must match the node's, if the node has any."""

from quorate.kube.names import REGION, ZONE
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster

LABELS = {
    "failure-domain.beta.kubernetes.io/zone": ZONE,
    "failure-domain.beta.kubernetes.io/region": REGION,
    ZONE: ZONE,
    REGION: REGION,
}
"""Each label with the name that replaced it."""


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    wanted: list[tuple[str, frozenset[str]]] = []
    for volume in pod.pod["spec"].get("volumes") or ():
        source = volume.get("persistentVolumeClaim")
        if source is None:
            continue
        claim = cluster.reader.get("persistentvolumeclaims", pod.namespace, source["claimName"])
        name = claim["spec"].get("volumeName") if claim is not None else None
        if not name:
            continue
        bound = cluster.reader.get("persistentvolumes", "", name)
        if bound is None:
            return PreFilterStatus(framework.volume_gone(name))
        labels = bound["metadata"].get("labels") or {}
        if labels:
            # "a__b": a volume that several zones can reach.
            wanted += [(key, frozenset(labels[key].split("__"))) for key in LABELS if key in labels]
    return Zones(tuple(wanted)) if wanted else None


class Zones(Check):
    __slots__ = ("wanted",)

    def __init__(self, wanted: tuple[tuple[str, frozenset[str]], ...]) -> None:
        self.wanted = wanted

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return None if _is_in(self.wanted, node) else FilterStatus((framework.OTHER_ZONE,), unresolvable=True)

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_node(("zones", self.wanted), nodes, _is_in, self.wanted).get(True, 0)


def _is_in(wanted: tuple[tuple[str, frozenset[str]], ...], node: NodeInfo) -> bool:
    if not any(key in node.labels for key in LABELS):
        return True
    return all((node.labels.get(key) or node.labels.get(LABELS[key])) in values for key, values in wanted)
