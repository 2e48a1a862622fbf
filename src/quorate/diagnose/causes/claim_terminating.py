"""A claim is being deleted. It is removed as soon as no pod uses it, and new pods cannot start with it."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.symptoms import overdue
from quorate.kube.times import human_duration
from quorate.model.command import get, placeholder
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, Patch

ID = "claim-terminating"
TITLE = "A claim is being deleted"
NEEDS = ("persistentvolumeclaims", "persistentvolumes", "pods")
EXPLAINS = ("claim-pending", "start-silent", "mount-failed", "provisioner-silent", "not-ready", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    terminating = [c for c in case.claims if c["metadata"].get("deletionTimestamp")]
    if not terminating:
        return None
    claim = terminating[0]
    name, at = claim["metadata"]["name"], instant(claim["metadata"]["deletionTimestamp"])
    age = f" for {human_duration(case.now - at)}" if at is not None else ""
    assessment = Assessment().supports(
        0.85, f"claim {name} has a deletionTimestamp{age}", f"PersistentVolumeClaim/{name} metadata", at
    )
    finalizers = claim["metadata"].get("finalizers") or []
    users = case.pods_using(claim)
    if "kubernetes.io/pvc-protection" in finalizers and users:
        assessment.supports(
            0.4,
            f"it is kept only because {users[0].name} uses it (kubernetes.io/pvc-protection)",
            f"PersistentVolumeClaim/{name} metadata.finalizers",
        )
    elif finalizers:
        assessment.supports(
            0.3, f"its finalizers {', '.join(finalizers)} keep it", f"PersistentVolumeClaim/{name} metadata.finalizers"
        )
    waiting = [p for p in users if not p.is_healthy and p.stage != "terminating"]
    if waiting:
        assessment.supports(0.4, f"{waiting[0].name} cannot start with it", waiting[0].label)
    volume = case.evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
    policy = (volume or {"spec": {}})["spec"].get("persistentVolumeReclaimPolicy")
    fate = (
        "is kept"
        if policy == "Retain"
        else "is deleted with it"
        if policy == "Delete"
        else "follows its reclaim policy"
    )
    sentence = (
        f"claim {', '.join(c['metadata']['name'] for c in terminating)} is being deleted{age}: when its pod ends, "
        f"the claim is removed, and its volume {fate}"
    )
    keep_volume = Patch(
        ObjectRef("PersistentVolume", "", claim["spec"].get("volumeName") or placeholder("volume")),
        {"spec": {"persistentVolumeReclaimPolicy": "Retain"}},
        "strategic",
    )
    advice = Fix(
        "A deletion cannot be undone. To keep the data, set the reclaim policy of its volume to Retain now, before "
        "the pod ends. Then let the claim be deleted, and "
        "bind the volume to the new claim",
        (keep_volume, get("pvc", name, n=case.namespace, o="yaml")),
        "removing the finalizers by hand deletes the claim (and, with the policy Delete, its data) while a pod still "
        "writes to it",
    )
    # Who deletes a namespace wants its claims gone. If it does not go, that is a finding of its own.
    namespace = case.evidence.get("namespaces", "", case.namespace) or {"metadata": {}}
    severity: Severity = "notice" if namespace["metadata"].get("deletionTimestamp") else "problem"
    objects = [f"PersistentVolumeClaim/{name}", *(p.label for p in waiting)]
    stuck = [p.label for p in users if p.stage == "terminating" and overdue(case, p)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, severity=severity, waits_for=stuck)
