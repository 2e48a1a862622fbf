"""A claim is not bound, so its pod cannot be scheduled; no other cause explains it."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.claims import list_names, pending_claims, waits_for_node
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.scheduling import scheduling_failure
from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.fix import Fix, ObjectRef

ID = "claim-pending"
TITLE = "A claim is not bound"
TELLS_WHY = False
NEEDS = ("pods", "persistentvolumeclaims", "events")
EXPLAINS = ("progress-deadline", "start-silent", "bootstrap-deadlock")

REASON = "unbound immediate PersistentVolumeClaims"


def detect(case: Case) -> Hypothesis | None:
    waiting = [
        p
        for p in pending_claims(case)
        if not waits_for_node(case, p) and (p.since is None or case.now - p.since > 30 * SECOND)
    ]
    pods = [
        p
        for p in case.in_stage("unscheduled")
        if p.in_stage_for(case.now, 30 * SECOND)
        and (failure := scheduling_failure(case, p)) is not None
        and REASON in failure.pod_reason
    ]
    if not waiting and not pods:
        return None
    assessment = Assessment()
    if waiting:
        claim = waiting[0]
        age = f" for {human_duration(case.now - claim.since)}" if claim.since is not None else ""
        assessment.supports(
            0.5, f"claim {list_names(waiting)} is Pending{age}", f"{claim.label} status.phase", claim.since
        )
    if pods:
        assessment.supports(
            0.65,
            f"the scheduler reports for {names(pods)}: {pods[0].message}",
            f"{pods[0].label} condition PodScheduled",
            pods[0].since,
        )
    if not case.evidence.was_read("persistentvolumeclaims", case.namespace):
        assessment.missing("the claims were not read")
    if not case.evidence.was_read("storageclasses.storage.k8s.io"):
        assessment.missing("the storage classes were not read")
    subject = f"claim {list_names(waiting)}" if waiting else f"a claim of {names(pods)}"
    advice = Fix(
        "Check its storage class and its events"
        + (
            ""
            if waiting
            else ": mostly it names no class and none is the default, or the driver that makes its volumes does not run"
        ),
        (describe("pvc", *(claim.name for claim in waiting[:1]), n=case.namespace), get("storageclass")),
    )
    concerned_objects = [*(p.label for p in waiting), *(p.label for p in pods)]
    sentence = f"{subject} is not bound, so its pod cannot be scheduled"
    suspect = None if case.claims else _only_pending_claim(case)
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects, advice=advice, suspect=suspect)


def _only_pending_claim(case: Case) -> ObjectRef | None:
    """Return the claim that the pod must mean, where a table does not show its volumes."""
    claims = case.evidence.list("persistentvolumeclaims", case.namespace)
    pending = [c for c in claims if (c.get("status") or {}).get("phase") == "Pending"]
    return ObjectRef.of(pending[0]) if len(pending) == 1 else None
