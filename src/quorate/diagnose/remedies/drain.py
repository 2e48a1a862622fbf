"""Cordons a node and evicts its pods like `kubectl drain`, but also respects the quorum of each StatefulSet."""

from typing import Any

from quorate.diagnose.case import Case, plural
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_finished, is_terminating
from quorate.kube.selectors import selector
from quorate.model.evidence import ListRequest
from quorate.model.fix import Evict, ObjectRef, Patch, Wait

Obj = dict[str, Any]

ID = "drain"
TITLE = "Drain a node"
PARAMETERS = {"node": "its name", "emptydir": "yes: the contents of emptyDir volumes may be lost"}
NEEDS = (
    ListRequest("nodes", "cluster"),
    ListRequest("pods", "everywhere"),
    ListRequest("poddisruptionbudgets.policy", "everywhere"),
)

MIRROR = "kubernetes.io/config.mirror"


def plan(context: RemedyContext) -> Plan:
    case = context.case
    node = context.object("Node", "nodes", "node", namespaced=False)
    name = node["metadata"]["name"]
    for resource in ("pods", "poddisruptionbudgets.policy"):
        if not case.evidence.was_read(resource):
            raise RemedyError(
                f"{resource} of all namespaces could not be read, so it is not known which pods may leave {name}"
            )
    evicted = [p for p in case.evidence.objects.indexed("pods", "node", name) if _goes(p)]
    for pod in evicted:
        _refuse(case, pod, str(context.parameters.get("emptydir") or "no"))
    steps: list[PlanStep] = []
    if not node["spec"].get("unschedulable"):
        steps.append(PlanStep(f"cordon {name}", Patch(ObjectRef.of(node), {"spec": {"unschedulable": True}}), node))
    for pod in sorted(evicted, key=key_of):
        meta, ref = pod["metadata"], ObjectRef.of(pod)
        steps.append(PlanStep(f"evict {meta['namespace']}/{meta['name']}", Evict(ref), pod, wait_for_budget=True))
        steps.append(PlanStep(f"wait until {meta['name']} has left {name}", Wait(ref, "gone", meta["uid"])))
    if not steps:
        raise RemedyError(f"{name} is cordoned, and no pod is left on it that a drain would evict")
    return Plan(
        ID,
        f"drain {name}: {plural(len(evicted), 'pod')}",
        tuple(steps),
        (
            "the node stays cordoned until you uncordon it",
            "pods whose volumes are on this node cannot start anywhere else",
        ),
    )


def _goes(pod: Obj) -> bool:
    ref = controller_of(pod)
    if ref is not None and ref.get("kind") == "DaemonSet":
        return False
    if MIRROR in (pod["metadata"].get("annotations") or {}):
        return False
    return not is_finished(pod) and not is_terminating(pod)


def _refuse(case: Case, pod: Obj, emptydir: str) -> None:
    """Raise RemedyError if an eviction would lose data, or if a budget never allows it."""
    meta = pod["metadata"]
    pod_name = f"{meta['namespace']}/{meta['name']}"
    if controller_of(pod) is None:
        raise RemedyError(f"pod {pod_name} has no controller: after an eviction it is not re-created")
    if emptydir != "yes" and any(v.get("emptyDir") is not None for v in pod["spec"].get("volumes") or ()):
        raise RemedyError(
            f"pod {pod_name} has an emptyDir volume, whose contents would be lost: allow it with --set emptydir=yes"
        )
    for budget in case.evidence.list("poddisruptionbudgets.policy", meta["namespace"]):
        status = budget.get("status") or {}
        expected, required = int(status.get("expectedPods") or 0), int(status.get("desiredHealthy") or 0)
        if 0 < expected <= required and selector((budget.get("spec") or {}).get("selector")).matches(
            meta.get("labels")
        ):
            raise RemedyError(
                f"budget {budget['metadata']['name']} of {meta['namespace']} never allows an eviction of {meta['name']}: it requires "
                f"{required} of {expected} pods"
            )
