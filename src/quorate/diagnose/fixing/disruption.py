"""Check disruption budgets and the quorum of a StatefulSet before pods are deleted, evicted or scaled away.

In Kubernetes a deletion ignores disruption budgets, and an eviction ignores the quorum.
"""

from collections.abc import Sequence
from typing import Any

from quorate.diagnose.case import Case
from quorate.kube.owners import is_controlled_by
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.selectors import selector
from quorate.model.pod_state import PodState

Obj = dict[str, Any]


def disruption_blocker(
    pod: Obj, pods: Sequence[Obj], budgets: Sequence[Obj], owner: Obj | None, evict: bool
) -> str | None:
    """Return why the pod must not be disrupted now; None if it may. `pods` and `budgets` are those of its namespace.

    A pod that is not ready can always be deleted. Its eviction may still need the budget.
    """
    return _quorum(pod, pods, owner) or _budgets(pod, budgets, evict)


def _quorum(pod: Obj, pods: Sequence[Obj], owner: Obj | None) -> str | None:
    if owner is None or owner["kind"] != "StatefulSet" or not is_ready(pod):
        return None
    replicas = owner["spec"].get("replicas")
    desired = 1 if replicas is None else int(replicas)
    if desired < 2:
        return None
    majority = desired // 2 + 1
    uid = pod["metadata"]["uid"]
    other_pods = [p for p in pods if is_controlled_by(p, owner) and p["metadata"]["uid"] != uid]
    remaining = sum(1 for p in other_pods if is_ready(p) and not is_terminating(p))
    if remaining >= majority:
        return None
    return (
        f"without {pod['metadata']['name']} {remaining} of {desired} pods of {owner['metadata']['name']} would be ready, and "
        f"its majority is {majority}"
    )


def _budgets(pod: Obj, budgets: Sequence[Obj], evict: bool) -> str | None:
    name, labels = pod["metadata"]["name"], pod["metadata"].get("labels")
    covering = [b for b in budgets if selector((b.get("spec") or {}).get("selector")).matches(labels)]
    if evict and len(covering) > 1:
        both = " and ".join(b["metadata"]["name"] for b in covering)
        return f"budgets {both} both cover {name}, and Kubernetes evicts no pod of two budgets"
    for budget in covering:
        if not is_ready(pod) and (not evict or _lets_unready_go(budget)):
            continue
        meta, status = budget["metadata"], budget.get("status") or {}
        if int(status.get("observedGeneration") or 0) < int(meta.get("generation") or 0):
            return f"budget {meta['name']} has just changed, and its status is not up to date yet"
        if int(status.get("disruptionsAllowed") or 0) < 1:
            return (
                f"budget {meta['name']} allows no disruption now: {status.get('currentHealthy', 0)} of "
                f"{status.get('desiredHealthy', 0)} required pods are healthy"
            )
    return None


def _lets_unready_go(budget: Obj) -> bool:
    if (budget.get("spec") or {}).get("unhealthyPodEvictionPolicy") == "AlwaysAllow":
        return True
    status = budget.get("status") or {}
    return 0 < int(status.get("desiredHealthy") or 0) <= int(status.get("currentHealthy") or 0)


def deletion_blocker(case: Case, pod: PodState) -> str | None:
    """Return why a pod of the diagnosed workload must not be deleted now; None if it may."""
    pods = case.evidence.list("pods", case.namespace)
    budgets = case.evidence.list("poddisruptionbudgets.policy", case.namespace)
    return disruption_blocker(pod.pod, pods, budgets, case.obj, evict=False)


def scale_down_blocker(case: Case, to: int) -> str | None:
    """Return why fewer replicas would lose the majority or data; None if they would not. The highest ordinals go first."""
    retention = case.spec.get("persistentVolumeClaimRetentionPolicy") or {}
    if retention.get("whenScaled") == "Delete" and case.spec.get("volumeClaimTemplates"):
        return (
            f"{case.label} deletes the claims of pods that are scaled away (persistentVolumeClaimRetentionPolicy.whenScaled "
            "is Delete): their data would be lost"
        )
    majority = case.quorum
    if majority is None:
        return None
    remaining = sum(1 for p in case.in_stage("ready") if p.ordinal < case.start + to)
    if remaining < min(majority, case.ready):
        return (
            f"{remaining} of {case.desired} members would be left ready, and their majority is {majority}: remove the others from the "
            "cluster first, and go down in smaller steps"
        )
    return None
