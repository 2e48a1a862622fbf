"""Which nodes should run a daemon pod, by affinity and taints, not by capacity (Kubernetes: NodeShouldRunDaemonPod)."""

from collections.abc import Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.selectors import node_selector_matches, of_labels
from quorate.kube.taints import untolerated

_PREFIX = "node.kubernetes.io/"
_DAEMON_TOLERATIONS = (
    ("not-ready", "NoExecute"),
    ("unreachable", "NoExecute"),
    ("disk-pressure", "NoSchedule"),
    ("memory-pressure", "NoSchedule"),
    ("pid-pressure", "NoSchedule"),
    ("unschedulable", "NoSchedule"),
)
_HOST_NETWORK_TOLERATION = ("network-unavailable", "NoSchedule")


class Placement(NamedTuple):
    """runs   the node should run a pod (shouldRun)
    stays  an existing pod may continue to run (shouldContinueRunning)
    """

    runs: bool
    stays: bool


NOWHERE, STAYS, RUNS = Placement(False, False), Placement(False, True), Placement(True, True)


def tolerations(spec: Obj) -> list[Obj]:
    """Return the tolerations of a template's pod spec and those that every daemon pod gets (AddOrUpdateDaemonPodTolerations)."""
    out = list(spec.get("tolerations") or ())
    for name, effect in (*_DAEMON_TOLERATIONS, *((_HOST_NETWORK_TOLERATION,) if spec.get("hostNetwork") else ())):
        required = {"key": _PREFIX + name, "operator": "Exists", "effect": effect}
        same = [i for i, toleration in enumerate(out) if _same_toleration(toleration, required)]
        for i in same:
            out[i] = required
        if not same:
            out.append(required)
    return out


def _same_toleration(left: Obj, right: Obj) -> bool:
    return all((left.get(field) or "") == (right.get(field) or "") for field in ("key", "effect", "operator", "value"))


def should_run_on(spec: Obj, tolerated: Sequence[Obj], node: Obj) -> Placement:
    """Return whether a node should run a pod of this template spec with these tolerations."""
    meta = node["metadata"]
    if spec.get("nodeName") and spec["nodeName"] != meta["name"]:
        return NOWHERE
    selector = spec.get("nodeSelector")
    if selector and not of_labels(selector).matches(meta.get("labels")):
        return NOWHERE
    affinity = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    if not node_selector_matches(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"), node):
        return NOWHERE
    taints = (node.get("spec") or {}).get("taints")
    effects = {taint["effect"] for taint in untolerated(taints or (), tolerated)}
    if "NoExecute" in effects:
        return NOWHERE
    return STAYS if effects else RUNS
