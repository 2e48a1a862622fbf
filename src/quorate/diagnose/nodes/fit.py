"""Which nodes are meant for a pod, and every constraint that keeps it from them, by the scheduler's own filters.

The scheduler's message names only the first reason of each node, and counts nodes that were never meant for the pod.
This module loads the scheduler, which few diagnoses need: import it where it is used.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from quorate.diagnose.nodes.states import UNWELL, could_hold, is_control_plane, is_device, offers, untolerated_taints
from quorate.kube import Obj
from quorate.kube.objects import has_condition, name_of
from quorate.kube.pod import totals
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.evidence import Evidence, remembered
from quorate.simulator.scheduler.cycle import PLACE, VOLUMES, obstacles
from quorate.simulator.scheduler.filters import CORDONED
from quorate.simulator.scheduler.framework import (
    ANTI_AFFINITY,
    INSUFFICIENT,
    SPREAD,
    THEIR_ANTI_AFFINITY,
    TOO_MANY_PODS,
    UNSCHEDULABLE,
    UNTOLERATED,
    VOLUME_MISSING,
)
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster, ClusterView
from quorate.simulator.scheduler.volumes import unclaimed_class, volume_claim

_CLOSED = {UNSCHEDULABLE, UNTOLERATED, UNWELL}
_APART = {ANTI_AFFINITY, THEIR_ANTI_AFFINITY, SPREAD}


class NodeFit(NamedTuple):
    """A node, and the constraints that keep the pod from it, in the words of the scheduler."""

    node: Obj
    reasons: frozenset[str]


def meant_nodes(evidence: Evidence, pod: Obj, reported: Sequence[tuple[int, str]] = ()) -> list[NodeFit]:
    """Return the nodes that are meant for the pod. `reported` are the scheduler's reasons, each with its number of nodes.

    Each step leaves out the nodes that are wrong for it in one respect, unless none would be left.
    """
    left = _with_reported(_computed(evidence, pod), reported)
    for chosen in (PLACE, VOLUMES):
        if not (allowed := [fit for fit in left if fit.reasons.isdisjoint(chosen)]):
            return [NodeFit(fit.node, fit.reasons.intersection(chosen)) for fit in left]
        left = allowed
    left = _without(left, lambda f: bool(f.reasons & _CLOSED - {UNWELL}) and is_control_plane(evidence, f.node))
    # Nodes with GPUs mostly have a taint, and are nevertheless the ones for a pod that requests a GPU.
    devices = [r for r in totals(pod["spec"], "requests") if is_device(r)]
    left = _without(left, lambda fit: not all(offers(fit.node, d) for d in devices))
    # A taint reserves a node for others. Beside nothing but cordoned nodes, the larger number decides.
    if any(fit.reasons.isdisjoint((UNTOLERATED, UNSCHEDULABLE)) for fit in left):
        left = _without(left, lambda fit: UNTOLERATED in fit.reasons)
    left = _without(left, lambda fit: not could_hold(fit.node, pod))
    # Pods that keep apart are meant for the nodes where none of them runs yet.
    return _without(left, lambda fit: bool(fit.reasons & _APART))


def _without(fits: list[NodeFit], is_wrong: Callable[[NodeFit], bool]) -> list[NodeFit]:
    return [fit for fit in fits if not is_wrong(fit)] or fits


def _computed(evidence: Evidence, pod: Obj) -> list[NodeFit]:
    by_node = obstacles(PodInfo(pod), _cluster(evidence))
    has_volumes = evidence.was_read("persistentvolumes") or evidence.list("persistentvolumes")
    ignored = {UNTOLERATED} if has_volumes else {UNTOLERATED, VOLUME_MISSING, *VOLUMES}
    fits = []
    for node in evidence.list("nodes"):
        keys = {str(t.get("key")) for t in untolerated_taints(pod, node)} - {CORDONED["key"]}
        reasons = {UNWELL if key.startswith(NODE_STATE_TAINTS) else UNTOLERATED for key in keys}
        if has_condition(node, "Ready", "False") or has_condition(node, "Ready", "Unknown"):
            reasons.add(UNWELL)
        found = by_node.get(name_of(node), frozenset()) - ignored
        if not offers(node, "pods"):  # Its capacity was not read.
            found = frozenset(r for r in found if not r.startswith((INSUFFICIENT, TOO_MANY_PODS)))
        fits.append(NodeFit(node, found | reasons))
    return fits


def _with_reported(fits: list[NodeFit], reported: Sequence[tuple[int, str]]) -> list[NodeFit]:
    """Give the nodes that seem to fit what the scheduler reports beyond our result: it has seen all pods and volumes."""
    reasons = [set(fit.reasons) for fit in fits]
    unexplained = [own for own in reasons if not own]
    for count, reason in reported:
        if "taint" not in reason and reason not in (UNSCHEDULABLE, *PLACE):
            more = count - sum(reason in own for own in reasons if own.isdisjoint((*_CLOSED, *PLACE)))
            for own in sorted(unexplained, key=len)[: max(more, 0)]:
                own.add(reason)
    return [NodeFit(fit.node, frozenset(own)) for fit, own in zip(fits, reasons, strict=True)]


@remembered
def _cluster(evidence: Evidence) -> Cluster:
    evidence.objects.add_index("persistentvolumes", "unclaimed", unclaimed_class)
    evidence.objects.add_index("persistentvolumes", "claim", volume_claim)
    view = ClusterView()
    for resource in view.resources:
        for obj in evidence.objects.list(resource):
            view.apply(resource, None, obj)
    return Cluster(view, evidence.objects)
