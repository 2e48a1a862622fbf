"""VolumeRestrictions: only one pod in the whole cluster may use a ReadWriteOncePod claim.

(Kubernetes' plugin also protects in-tree disks, which are not simulated.)
"""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.node_table import NodeSet, NodeTable
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    exclusive: set[str] = set()
    for volume in pod.pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" not in volume:
            continue
        name = volume["persistentVolumeClaim"]["claimName"]
        claim = cluster.reader.get("persistentvolumeclaims", pod.namespace, name)
        if claim is None:
            return PreFilterStatus(framework.claim_missing(name))
        if "ReadWriteOncePod" in (claim["spec"].get("accessModes") or ()):
            exclusive.add(f"{pod.namespace}/{name}")
    if not exclusive:
        return None
    return OnePodOnly(frozenset(exclusive), sum(cluster.view.claim_users.get(c, 0) for c in exclusive))


class OnePodOnly(Check):
    __slots__ = ("claims", "users")

    def __init__(self, claims: frozenset[str], users: int) -> None:
        self.claims, self.users = claims, users

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return FilterStatus((framework.ONE_POD_ONLY,)) if self.users > 0 else None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return 0 if self.users > 0 else nodes

    def add_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self.users += len(self.claims.intersection(pod.claims))

    def remove_pod(self, pod: PodInfo, node: NodeInfo) -> None:
        self.users -= len(self.claims.intersection(pod.claims))

    def copy(self) -> Check:
        return OnePodOnly(self.claims, self.users)
