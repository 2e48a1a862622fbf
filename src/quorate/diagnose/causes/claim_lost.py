"""A claim has lost its volume: the PersistentVolume was deleted."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "claim-lost"
TITLE = "A claim has lost its volume"
NEEDS = ("persistentvolumeclaims", "persistentvolumes", "events")
EXPLAINS = (
    "claim-pending",
    "start-silent",
    "mount-failed",
    "volume-attach-failed",
    "volume-zone",
    "crash-application",
    "not-ready",
    "provisioner-silent",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    volumes = case.evidence.was_read("persistentvolumes") and case.evidence.list("persistentvolumes")
    lost = []
    for claim in case.claims:
        volume = claim["spec"].get("volumeName")
        is_missing = bool(volumes) and bool(volume) and case.evidence.get("persistentvolumes", "", volume) is None
        phase = (claim.get("status") or {}).get("phase")
        if phase == "Lost" or (is_missing and phase == "Bound"):
            lost.append((claim, phase == "Lost", is_missing))
    if not lost:
        return _told_alone(case)
    claim, is_lost, is_missing = lost[0]
    name, assessment = claim["metadata"]["name"], Assessment()
    if is_lost:
        assessment.supports(0.9, f"claim {name} is Lost", f"PersistentVolumeClaim/{name} status.phase")
    if is_missing:
        assessment.supports(
            0.8,
            f"its volume {claim['spec']['volumeName']} does not exist",
            f"PersistentVolumeClaim/{name} spec.volumeName",
        )
    events = [t for t in case.events_of(claim) if t.reason == "ClaimLost"]
    if events:
        assessment.supports(0.5, events[-1].message, f"event on PersistentVolumeClaim/{name}", events[-1].first)
    users = [p.label for c, _, _ in lost for p in case.pods_using(c)]
    sentence = (
        f"claim {', '.join(c['metadata']['name'] for c, _, _ in lost)} has lost its volume: its data "
        "can no longer be reached through the cluster"
    )
    advice = Fix(
        "Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a "
        "claimRef to this claim. If not, "
        "restore a backup, or let the peers copy the data to a new claim",
        (
            get("pvc", name, n=case.namespace, o="yaml"),
            get("events", n=case.namespace, field_selector=f"involvedObject.name={name}"),
        ),
        "if you delete the claim, the pod gets an empty volume: for a member of a quorum do that only while the others are healthy",
    )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[*(f"PersistentVolumeClaim/{c['metadata']['name']}" for c, _, _ in lost), *users],
        advice=advice,
    )


def _told_alone(case: Case) -> Hypothesis | None:
    """Return what the scheduler says of a claim that was not read."""
    pods = [p for p in case.in_stage("unscheduled") if "bound to non-existent " in p.message]
    if not pods or case.evidence.was_read("persistentvolumeclaims", case.namespace):
        return None
    assessment = Assessment().supports(0.8, pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
    advice = Fix(
        "Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a claimRef to this claim. If not, restore a "
        "backup, or let the peers copy the data to a new claim",
        (get("pvc", n=case.namespace), get("pv")),
        "if you delete the claim, the pod gets an empty volume",
    )
    sentence = f"{names(pods)} cannot be scheduled: the volume of its claim no longer exists"
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)
