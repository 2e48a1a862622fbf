"""The blast radius of a problem: replicas, quorum, claims at risk, Services without endpoints."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import BlastRadius, Hypothesis
from quorate.diagnose.workload import ALONE
from quorate.kube.clock import Instant
from quorate.kube.owners import WORKLOADS
from quorate.kube.pod import condition, is_ready
from quorate.model.events import instant
from quorate.model.unseen import AT_LEAST


def blast_radius_of(case: Case, findings: list[Hypothesis]) -> BlastRadius:
    unhealthy = [p.name for p in case.unhealthy_pods]
    # Between two crashes a pod serves.
    serving = case.ready + _between_crashes(case)
    may_be_more = bool(case.status.get(AT_LEAST))
    # Of a group whose size is not known, only this is: no members serve, if all that exist were seen.
    is_known = not may_be_more or (not case.ready and case.evidence.was_read("pods", case.namespace))
    quorum = case.needed if case.is_ready_known and is_known else None
    return BlastRadius(
        ready=serving,
        desired=case.desired,
        quorum=quorum,
        has_quorum=None if quorum is None else case.ready >= quorum,
        software=case.application.software.name if case.needed and case.application else "",
        pods=(*unhealthy, *case.missing),
        claims_at_risk=tuple(_claims_at_risk(case)),
        services_without_endpoints=tuple(_empty_services(case)),
        quorum_lost_at=quorum_lost_at(case) if is_known else None,
        may_be_more=may_be_more and bool(unhealthy),
        pods_counted=case.kind in (*WORKLOADS, *ALONE) and case.is_ready_known,
    )


def _between_crashes(case: Case) -> int:
    return sum(is_ready(p.pod) for p in case.in_stage("crashing")) if case.pods_read else 0


def quorum_lost_at(case: Case) -> Instant | None:
    """Return when the quorum was lost; None if it holds, or if a missing pod does not tell since when it is missing."""
    if case.needed is None or case.ready >= case.needed or case.missing or not case.is_ready_known:
        return None
    times = []
    for pod in case.unhealthy_pods:
        ready = condition(pod.pod, "Ready") or {}
        at = instant(ready.get("lastTransitionTime")) if ready.get("status") != "True" else pod.since
        times.append(at if at is not None else pod.since)
    known = sorted(t for t in times if t is not None)
    spare = case.desired - case.needed  # so many members may be lost
    return known[spare] if len(known) == len(times) > spare else None


def _claims_at_risk(case: Case) -> list[str]:
    """Return claims that are lost or being deleted. With the reclaim policy Delete their data is deleted too."""
    claims = []
    for claim in case.claims:
        name = claim["metadata"]["name"]
        if (claim.get("status") or {}).get("phase") == "Lost":
            claims.append(f"{name} (its volume is gone)")
        elif claim["metadata"].get("deletionTimestamp"):
            volume = case.evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
            policy = (volume or {"spec": {}})["spec"].get("persistentVolumeReclaimPolicy")
            is_retained = policy == "Retain"
            claims.append(
                f"{name} (being "
                f"deleted{', its volume is kept' if is_retained else ', and its volume with it' if policy else ''})"
            )
    return claims


def _empty_services(case: Case) -> list[str]:
    if case.ready or _between_crashes(case) or not case.is_ready_known:
        return []
    return (
        [s["metadata"]["name"] for s in case.services if not s["spec"].get("publishNotReadyAddresses")]
        if case.desired
        else []
    )
