"""Check disruption budgets and the quorum of a StatefulSet before pods are deleted, evicted or scaled away.

In Kubernetes a deletion ignores disruption budgets, and an eviction ignores the quorum.
"""

from quorate.diagnose.case import Case
from quorate.model.discovery import can_lose
from quorate.model.pod_state import PodState


def deletion_blocker(case: Case, pod: PodState) -> str | None:
    """Return why a pod of the diagnosed workload must not be deleted now; None if it may."""
    decision = can_lose(case.evidence, [pod.pod])
    return None if decision else decision.reason


def scale_down_blocker(case: Case, to: int) -> str | None:
    """Return why fewer replicas would lose the quorum or data; None if they would not. The highest ordinals go first."""
    retention = case.spec.get("persistentVolumeClaimRetentionPolicy") or {}
    if retention.get("whenScaled") == "Delete" and case.spec.get("volumeClaimTemplates"):
        return (
            f"{case.label} deletes the claims of pods that are scaled away (persistentVolumeClaimRetentionPolicy.whenScaled "
            "is Delete): their data would be lost"
        )
    if case.kind != "StatefulSet" or case.desired < 2 or case.application is None:
        return None
    leaving = [f"{case.name}-{case.start + i}" for i in range(to, case.desired)]
    decision = case.application.can_lose(leaving, budgets=False)
    return (
        None
        if decision
        else f"{decision.reason}: remove the others from the cluster first, and go down in smaller steps"
    )
