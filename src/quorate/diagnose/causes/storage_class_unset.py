"""The claim has no storage class, so no provisioner creates a volume for it, and no existing volume fits it."""

from collections import Counter

from quorate.checks.mistakes import mark_as_default
from quorate.diagnose.case import Case
from quorate.diagnose.claim_class import LIST_CLASSES, change_class
from quorate.diagnose.claims import CLASSES, assess, concerned_objects, has_class_name, list_names, pending_claims
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "storage-class-unset"
TITLE = "The claim has no storage class, so no volume is created"
NEEDS = ("persistentvolumeclaims", "storageclasses.storage.k8s.io", "events")
EXPLAINS = ("claim-pending", "provisioner-silent", "progress-deadline", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    claims = [p for p in pending_claims(case) if not (has_class_name(p.obj) or p.volume_name or p.delayed)]
    classes_read = case.evidence.was_read(CLASSES)
    default = default_class(case.evidence.list(CLASSES))
    if not claims or (default is not None and any(not has_class(p.obj) for p in claims)):
        return None
    volumes = [v for v in case.evidence.list("persistentvolumes") if not v["spec"].get("storageClassName")]
    if volumes and has_class(claims[0].obj):
        return None  # It needs an existing volume: no_matching_volume.py explains why none fits.
    claim = claims[0]
    event = claim.newest_event("FailedBinding")
    assessment = assess(claim, 0.4, f"claim {claim.name} is Pending and names no storage class")
    if event is not None:
        assessment.supports(0.8, event.message, f"event on {claim.label}", event.first)
    if all((p.obj.get("status") or {}).get("phase") and not has_class(p.obj) for p in claims):
        text = "a default class would have been set in it when it was created"
        assessment.supports(0.5, text, f"{claim.label} spec.storageClassName")
    if classes_read and default is None:
        assessment.supports(0.6, "no storage class is the default", "StorageClass annotations")
    elif not classes_read:
        assessment.missing("the storage classes were not read")
    sentence = (
        f"claim {list_names(claims)} cannot be bound: it names no storage class, and "
        f"{'it asks for none' if has_class(claim.obj) else 'there is no default'}"
    )
    classes = [c["metadata"]["name"] for c in case.evidence.list(CLASSES)]
    used = Counter(c["spec"].get("storageClassName") for c in case.evidence.list("persistentvolumeclaims"))
    likely = max(classes, key=lambda name: used[name], default="")
    mark = mark_as_default(likely)
    existing = {str(v["spec"]["storageClassName"]) for v in case.evidence.list("persistentvolumes") if _is_free(v)}
    hint = f". The volumes that are free are of class {', '.join(sorted(existing))}" if existing else ""
    if has_class(claim.obj):
        # A default class would do nothing for this claim, and would change where everybody else's new volumes go.
        by_hand = (
            'storageClassName "" asks for a volume that a person creates, whatever the default class is. If the data is on a disk '
            f"already, it needs a PersistentVolume without a class{hint}"
        )
        if case.evidence.was_read("persistentvolumes"):
            advice = change_class(case, claim, default["metadata"]["name"] if default is not None else likely, by_hand)
        else:
            risk = "the volumes were not read: one of them may have its data, and with a class it gets an empty one"
            advice = Fix(by_hand, (LIST_CLASSES, get("pv")), risk)
    else:
        advice = Fix(
            "Mark a class as the default: claims without a class then get it (Kubernetes 1.28 and later). Or name a class in the claim template"
            + hint,
            (LIST_CLASSES, *([mark] if likely else [])),
        )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, claims), advice=advice)


def _is_free(volume: Obj) -> bool:
    return bool(volume["spec"].get("storageClassName")) and (volume.get("status") or {}).get("phase") == "Available"
