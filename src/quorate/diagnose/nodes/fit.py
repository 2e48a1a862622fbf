"""Which nodes are meant for a pod, and every reason why it cannot run there, by the scheduler's own filters.

The scheduler's message names one reason for each node, the first, and counts nodes that were never meant for the pod: the
cordoned node of the control plane, nodes for other purposes, nodes where its volume is not.
This module loads the scheduler, which few diagnoses need: import it where it is used.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from quorate.diagnose.nodes.states import could_hold, is_device, offers
from quorate.kube import Obj
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import totals
from quorate.kube.taints import NODE_STATE_TAINTS, untolerated
from quorate.model.evidence import Evidence, remembered
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.cycle import PLACE, VOLUMES, obstacles
from quorate.simulator.scheduler.filters import CORDONED
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster, ClusterView
from quorate.simulator.scheduler.volumes import unclaimed_class, volume_claim

"""Labels and taints of the nodes that run the control plane."""


@dataclass(frozen=True, slots=True)
class NodeFit:
    """A node that is meant for the pod, and what keeps the pod away. No reason: the evidence does not show one."""

    node: Obj
    reasons: frozenset[str]

    @property
    def name(self) -> str:
        return str(name_of(self.node))


@remembered
def meant_nodes(evidence: Evidence, pod: Obj) -> list[NodeFit]:
    """Return the nodes that are meant for the pod; empty if the nodes were not read.

    Each step leaves out the nodes that are wrong in one respect. If none would be left, that respect is the reason.
    """
    by_node = obstacles(PodInfo(pod), _cluster(evidence))
    volumes_read = _has_volumes(evidence)
    tolerations = pod["spec"].get("tolerations")
    left = []
    for node in evidence.list("nodes"):
        found = by_node.get(name_of(node), frozenset())
        if not volumes_read:
            found -= {*VOLUMES, framework.VOLUME_MISSING}
        if all(t.get("key") == CORDONED["key"] for t in untolerated(node["spec"].get("taints") or (), tolerations)):
            found -= {framework.UNTOLERATED}
        left.append(NodeFit(node, found))

    def is_reserved(fit: NodeFit) -> bool:
        taints = untolerated(fit.node["spec"].get("taints") or (), tolerations)
        return any(not str(t.get("key")).startswith(NODE_STATE_TAINTS) for t in taints)

    def is_control_plane(fit: NodeFit) -> bool:
        labels = labels_of(fit.node)
        taints = [t.get("key") for t in fit.node["spec"].get("taints") or ()]
        held = any(key in labels or key in taints for key in CONTROL_PLANE)
        return held and (bool(fit.node["spec"].get("unschedulable")) or is_reserved(fit))

    devices = [r for r in totals(pod["spec"], "requests") if is_device(r)]
    steps: tuple[tuple[tuple[str, ...], Callable[[NodeFit], bool]], ...] = (
        (PLACE, lambda fit: not fit.reasons.isdisjoint(PLACE)),
        (VOLUMES, lambda fit: not fit.reasons.isdisjoint(VOLUMES)),
        ((), is_control_plane),
        # Nodes with GPUs mostly have a taint, and are nevertheless the ones for a pod that requests a GPU.
        ((), lambda fit: not all(offers(fit.node, d) for d in devices)),
        ((framework.UNTOLERATED,), is_reserved),
        ((), lambda fit: not could_hold(fit.node, pod)),
    )
    for chosen, is_wrong in steps:
        remaining = [fit for fit in left if not is_wrong(fit)]
        if remaining:
            left = remaining
        elif chosen:
            return [NodeFit(fit.node, fit.reasons & frozenset(chosen)) for fit in left]
    return [NodeFit(fit.node, _to_repair(fit)) for fit in left]


def is_decidable(evidence: Evidence, words: Iterable[str]) -> bool:
    """Whether a reason with these words holds if and only if it is computed: no pod that was not read can change it."""
    known = (framework.UNSCHEDULABLE, framework.UNTOLERATED, *PLACE, *(VOLUMES if _has_volumes(evidence) else ()))
    return any(word in reason for word in words for reason in known)


def _has_volumes(evidence: Evidence) -> bool:
    return evidence.was_read("persistentvolumes") or bool(evidence.list("persistentvolumes"))


def _to_repair(fit: NodeFit) -> frozenset[str]:
    """Return what has to change before the pod can run on the node. A cordon matters only if nothing else is in the way."""
    return fit.reasons - {framework.UNSCHEDULABLE} or fit.reasons


@remembered
def _cluster(evidence: Evidence) -> Cluster:
    evidence.objects.add_index("persistentvolumes", "unclaimed", unclaimed_class)
    evidence.objects.add_index("persistentvolumes", "claim", volume_claim)
    view = ClusterView()
    for resource in view.resources:
        for obj in evidence.objects.list(resource):
            view.apply(resource, None, obj)
    return Cluster(view, evidence.objects)
