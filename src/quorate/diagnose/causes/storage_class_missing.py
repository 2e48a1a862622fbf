"""The claim names a storage class that does not exist."""

from quorate.checks.mistakes import is_made_by_hand
from quorate.diagnose.case import Case
from quorate.diagnose.claim_class import change_class
from quorate.diagnose.claims import (
    CLASSES,
    PendingClaim,
    assess,
    concerned_objects,
    has_class_name,
    list_names,
    pending_claims,
)
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube import Obj
from quorate.kube.claims import default_class, storage_class_name
from quorate.kube.suggestions import nearest

ID = "storage-class-missing"
TITLE = "The storage class does not exist"
NEEDS = ("persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io", "events")
EXPLAINS = (
    "claim-pending",
    "start-silent",
    "provisioner-silent",
    "provisioning-failed",
    "no-matching-volume",
    "claim-missing",
    "progress-deadline",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    classes_read = case.evidence.was_read(CLASSES)
    found = []
    for claim in pending_claims(case):
        event = claim.newest_event("ProvisioningFailed")
        is_reported = event is not None and "storageclass" in event.message and "not found" in event.message
        if (
            has_class_name(claim.obj)
            and not claim.volume_name
            and claim.storage_class is None
            and (is_reported or classes_read)
            and not _has_volume(case, claim)
        ):
            found.append((claim, event if is_reported else None))
    if not found:
        return None
    claim, event = found[0]
    assessment = assess(claim, 0.3, f"claim {claim.name} is Pending")
    if classes_read:
        assessment.supports(
            0.9, f"there is no storage class {claim.class_name}", f"{claim.label} spec.storageClassName"
        )
    else:
        assessment.missing("the storage classes were not read, so it may exist by now")
    if event is not None:
        assessment.supports(0.8, event.message, f"event on {claim.label}", event.first)
    classes = [c["metadata"]["name"] for c in case.evidence.list(CLASSES)]
    suggestions = nearest(claim.class_name, classes, 1)
    alternatives = f"; there {'is' if len(classes) == 1 else 'are'} {', '.join(classes)}" if classes else ""
    waiting = [f for f, _ in found]
    default = default_class(case.evidence.list(CLASSES))
    other = suggestions[0] if suggestions else default["metadata"]["name"] if default is not None else ""
    create = f"Create the class {claim.class_name}{f' (or was {suggestions[0]} meant?)' if suggestions else ''}"
    by_hand = _made_by_hand(case, classes) if classes_read and not suggestions else None
    if by_hand is not None:
        name, other_class = by_hand["metadata"]["name"], storage_class_name(by_hand)
        create = (
            f"Create a PersistentVolume with storageClassName {claim.class_name} for it, as {name} is one with {other_class}, which is no class "
            "of the cluster either"
        )
    advice = change_class(case, claim, other, create)
    sentence = (
        f"claim {list_names(waiting)} cannot be bound: storage class {claim.class_name} does not exist{alternatives}"
    )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, waiting), advice=advice)


def _has_volume(case: Case, claim: PendingClaim) -> bool:
    """Whether a volume with this class is reserved for it, whose data a claim with another class would not get, or is free.

    Such a class needs no object: its name only pairs claims with volumes that people create.
    """
    wanted = case.namespace, claim.name
    volumes = [v for v in case.evidence.list("persistentvolumes") if storage_class_name(v) == claim.class_name]
    refs = [v["spec"].get("claimRef") or {} for v in volumes]
    is_free = any(not ref and is_made_by_hand(v) for v, ref in zip(volumes, refs, strict=True))
    return is_free or any((ref.get("namespace"), ref.get("name")) == wanted for ref in refs)


def _made_by_hand(case: Case, classes: list[str]) -> Obj | None:
    """Return a bound volume whose class does not exist: such names only pair claims with volumes that people create."""
    return next(
        (
            v
            for v in case.evidence.list("persistentvolumes")
            if storage_class_name(v) not in ("", *classes) and is_made_by_hand(v) and v["spec"].get("claimRef")
        ),
        None,
    )
