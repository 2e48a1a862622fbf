"""Rollouts that wait for themselves: the new pod needs what an old one has, and that stays until the new one is ready."""

from quorate.diagnose.case import Case
from quorate.model.fix import Fix, Patch
from quorate.model.pod_state import PodState


def kept_old_pods(case: Case, pod: PodState) -> list[PodState]:
    """Return the old pods that a Deployment keeps until this new one is ready; empty if it has ended one for it."""
    if case.kind != "Deployment" or case.strategy != "RollingUpdate" or not case.updated(pod):
        return []
    return [p for p in case.outdated if p.stage == "ready"] if case.ready >= case.desired else []


def end_old_pod_first(case: Case, otherwise: str) -> Fix:
    """Advise to replace pods without a surge, or else to do the other thing."""
    patch = {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}
    return Fix(
        f"Let the rollout end an old pod before it creates a new one: set maxSurge to 0 and maxUnavailable to 1. Or {otherwise}",
        (Patch(case.ref, patch, "strategic"),),
        "during a rollout one pod fewer serves"
        if case.desired > 1
        else f"{case.name} does not serve while its pod is replaced",
    )
