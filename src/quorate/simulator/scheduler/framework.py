"""What the plugins of the scheduler share: their interface, their results and the reasons that they give."""

from functools import lru_cache
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.objects import condition_of
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, NodeTable, node_set
from quorate.simulator.scheduler.podinfo import PodInfo

# Why a node, or every node, does not fit a pod.


class FilterStatus(NamedTuple):
    """Why one node does not fit. `unresolvable`: preemption would not help (UnschedulableAndUnresolvable)."""

    reasons: tuple[str, ...]
    unresolvable: bool = False


class PreFilterStatus(NamedTuple):
    """Why no node fits, found by a PreFilter before the nodes are checked."""

    reason: str


# A filter prepared for one pod, which then checks nodes: a set of them to find those that fit, or one to say why it does not.


class Check:
    """A filter for one pod.

    Preemption tries out changes on a node: `count` updates the filter's counts (PreFilterExtensions).
    """

    __slots__ = ()

    def check(self, node: NodeInfo) -> FilterStatus | None:
        """Return None if the node fits."""
        raise NotImplementedError

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        """Return those of the nodes that `check` accepts. Most filters can decide without iterating over them."""
        return node_set([node for node in table.members(nodes) if self.check(node) is None])

    def count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        """Count a pod that was added to the node (`by` 1) or removed from it (-1). Filters that count no pods ignore it."""

    def copy(self) -> "Check":
        """Return a copy whose counts can change without changing these."""
        return self


# Plugin names, and the messages with which plugins reject a node, exactly as kube-scheduler 1.36 writes them.

NODE_UNSCHEDULABLE = "NodeUnschedulable"
NODE_NAME = "NodeName"
TAINT_TOLERATION = "TaintToleration"
NODE_AFFINITY = "NodeAffinity"
NODE_PORTS = "NodePorts"
NODE_RESOURCES_FIT = "NodeResourcesFit"
VOLUME_RESTRICTIONS = "VolumeRestrictions"
NODE_VOLUME_LIMITS = "NodeVolumeLimits"
VOLUME_BINDING = "VolumeBinding"
VOLUME_ZONE = "VolumeZone"
POD_TOPOLOGY_SPREAD = "PodTopologySpread"
INTER_POD_AFFINITY = "InterPodAffinity"

UNSCHEDULABLE = "node(s) were unschedulable"
OTHER_NAME = "node(s) didn't match the requested node name"
UNTOLERATED = "node(s) had untolerated taint(s)"
OTHER_SELECTOR = "node(s) didn't match Pod's node affinity/selector"
NAMES_CONFLICT = "pod affinity terms conflict"
OTHER_NODES = f"node(s) didn't satisfy plugin(s) [{NODE_AFFINITY}]"
PORTS_TAKEN = "node(s) didn't have free ports for the requested pod ports"
TOO_MANY_PODS = "Too many pods"
INSUFFICIENT = "Insufficient "
ONE_POD_ONLY = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)
TOO_MANY_VOLUMES = "node(s) exceed max volume count"
UNBOUND = "pod has unbound immediate PersistentVolumeClaims"
VOLUME_ELSEWHERE = "node(s) didn't match PersistentVolume's node affinity"
NO_VOLUME = "node(s) didn't find available persistent volumes to bind"
VOLUME_MISSING = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
OTHER_ZONE = "node(s) had no available volume zone"
SPREAD = "node(s) didn't match pod topology spread constraints"
SPREAD_LABEL = f"{SPREAD} (missing required label)"
AFFINITY = "node(s) didn't match pod affinity rules"
ANTI_AFFINITY = "node(s) didn't match pod anti-affinity rules"
THEIR_ANTI_AFFINITY = "node(s) didn't satisfy existing pods anti-affinity rules"

NO_VICTIMS = "No preemption victims found for incoming pod"
NOT_HELPFUL = "Preemption is not helpful for scheduling"
NO_NODES = "no nodes available to schedule pods"


def claim_missing(name: str) -> str:
    return f'persistentvolumeclaim "{name}" not found'


# The plugins that rejected a pod, read back from the message of its PodScheduled condition.
#
# All copies of a simulated cluster share the condition, and it survives a restart.

ANY = "*"
"""A pod that no plugin rejected (there were no nodes, or an error occurred): any event may help it."""

CLAIMS = "VolumeBinding/claims"
"""Rejected because of its own PVCs: only a change of these or of their class can help."""

NO_PLUGINS: frozenset[str] = frozenset()

_NAMED = (
    (UNSCHEDULABLE, NODE_UNSCHEDULABLE),
    (OTHER_NAME, NODE_NAME),
    (UNTOLERATED, TAINT_TOLERATION),
    (OTHER_SELECTOR, NODE_AFFINITY),
    (NAMES_CONFLICT, NODE_AFFINITY),
    (OTHER_NODES, NODE_AFFINITY),
    (PORTS_TAKEN, NODE_PORTS),
    (TOO_MANY_PODS, NODE_RESOURCES_FIT),
    (INSUFFICIENT, NODE_RESOURCES_FIT),
    (ONE_POD_ONLY, VOLUME_RESTRICTIONS),
    (TOO_MANY_VOLUMES, NODE_VOLUME_LIMITS),
    (UNBOUND, CLAIMS),
    ("persistentvolumeclaim ", CLAIMS),
    ("PVC ", CLAIMS),
    (VOLUME_ELSEWHERE, VOLUME_BINDING),
    (NO_VOLUME, VOLUME_BINDING),
    (VOLUME_MISSING, VOLUME_BINDING),
    ('persistentvolume "', VOLUME_ZONE),
    (OTHER_ZONE, VOLUME_ZONE),
    (SPREAD, POD_TOPOLOGY_SPREAD),
    (AFFINITY, INTER_POD_AFFINITY),
    (ANTI_AFFINITY, INTER_POD_AFFINITY),
    (THEIR_ANTI_AFFINITY, INTER_POD_AFFINITY),
)


def unschedulable_plugins(pod: Obj) -> frozenset[str]:
    """Return the plugins that rejected the pod; empty if none did."""
    found = condition_of(pod, "PodScheduled")
    if found is None or found["status"] != "False" or found.get("reason") == "SchedulingGated":
        return NO_PLUGINS
    if found.get("reason") != "Unschedulable":
        return frozenset((ANY,))
    return _named(found.get("message") or "")


@lru_cache(maxsize=4096)
def _named(message: str) -> frozenset[str]:
    about_nodes = message.partition(" no new claims to deallocate")[0]
    return frozenset(plugin for words, plugin in _NAMED if words in about_nodes) or frozenset((ANY,))
