"""No volume fits the claim: its size, access modes, class or labels do not match."""

from typing import Any

from quorate.diagnose.case import Case, names
from quorate.diagnose.claims import (
    CLASSES,
    NO_PROVISIONER,
    PendingClaim,
    assess,
    concerned_objects,
    list_names,
    pending_claims,
    waits_for_node,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.claims import (
    access_modes_match,
    capacity,
    default_class,
    has_class,
    is_volume_bound_to,
    requested_storage,
    storage_class_name,
    volume_mode,
)
from quorate.kube.quantity import compare
from quorate.kube.selectors import selector, text
from quorate.model.command import describe, get
from quorate.model.fix import Fix, ObjectRef, Patch

Obj = dict[str, Any]
NO_VOLUME = "didn't find available persistent volumes"
"""What the scheduler says of a node. Its own modules take longer to import than a diagnosis."""

ID = "no-matching-volume"
TITLE = "No volume fits the claim"
NEEDS = ("persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io", "events")
EXPLAINS = (
    "claim-pending",
    "provisioner-silent",
    "provisioning-failed",
    "storage-class-unset",
    "progress-deadline",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    return _named(case) or _released(case) or _free(case) or _told_alone(case)


def _named(case: Case) -> Hypothesis | None:
    """Examine claims that name a volume which does not exist, belongs to another claim, or does not fit."""
    for claim in pending_claims(case):
        if not claim.volume_name:
            continue
        name, event = claim.volume_name, claim.newest_event("FailedBinding", "VolumeMismatch")
        volume, former = case.evidence.get("persistentvolumes", "", name), False
        assessment = assess(claim, 0.4, f"claim {claim.name} is Pending, and names the volume {name}")
        if volume is not None:
            ref = volume["spec"].get("claimRef")
            # A table does not show the uid of the claim that had it.
            is_released = (volume.get("status") or {}).get("phase") == "Released"
            if ref and (is_released or not is_volume_bound_to(volume, claim.obj)):
                former = (ref.get("namespace"), ref.get("name")) == (case.namespace, claim.name)
                message = (
                    f"volume {name} is still reserved for an earlier claim of this name, which was deleted"
                    if former
                    else f"volume {name} belongs to claim {ref.get('namespace')}/{ref.get('name')}"
                )
            else:
                message = _mismatch(claim.obj, volume)
                message = f"volume {name} does not fit: {message}" if message else ""
        else:
            volumes_read = case.evidence.was_read("persistentvolumes")
            message = f"volume {name} does not exist" if volumes_read else event.message if event is not None else ""
        if not message:
            continue
        assessment.supports(0.85, message, f"PersistentVolume/{name}")
        if event is not None:
            assessment.supports(0.5, event.message, f"event on {claim.label}", event.first)
        advice = Fix(
            f"Create the volume {name}, or free it for this claim. To use another volume, create the claim again: "
            "volumeName is immutable",
            (get("pv", name, o="yaml"), describe("pvc", claim.name, n=case.namespace)),
            "a Released volume still holds the data of its previous claim",
        )
        if former:
            advice = _bind_again(claim, name)
        sentence = f"claim {claim.name} cannot be bound: {message}"
        objects = [*concerned_objects(case, [claim]), f"PersistentVolume/{name}"]
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
    return None


def _released(case: Case) -> Hypothesis | None:
    """Examine claims that were deleted and created again: the volume that a person made still names the deleted one."""
    for claim in pending_claims(case):
        is_provisioned = claim.storage_class is not None and claim.storage_class.get("provisioner") != NO_PROVISIONER
        if claim.volume_name or is_provisioned or claim.newest_event("Provisioning", "ExternalProvisioning"):
            continue
        for volume in case.evidence.list("persistentvolumes"):
            name, ref = volume["metadata"]["name"], volume["spec"].get("claimRef") or {}
            is_former = (ref.get("namespace"), ref.get("name")) == (case.namespace, claim.name)
            # Provisioners call their volumes pvc-UID, and make a new one for a new claim.
            is_kept = volume["spec"].get("persistentVolumeReclaimPolicy") in (None, "", "Retain")
            if (
                not (is_former and is_kept)
                or name.startswith("pvc-")
                or (volume.get("status") or {}).get("phase") != "Released"
            ):
                continue
            message = (
                f"volume {name} is Released: it is still reserved for an earlier claim of this name, which was deleted"
            )
            assessment = assess(claim, 0.4, f"claim {claim.name} is Pending").supports(
                0.9, message, f"PersistentVolume/{name} status.phase"
            )
            objects = [*concerned_objects(case, [claim]), f"PersistentVolume/{name}"]
            sentence = f"claim {claim.name} cannot be bound: {message}"
            title = "The volume is still reserved for a deleted claim"
            return assessment.finding(ID, title, sentence, objects=objects, advice=_bind_again(claim, name))
    return None


def _bind_again(claim: PendingClaim, volume: str) -> Fix:
    return Fix(
        f"If the data of the earlier claim is wanted here, take its uid out of the volume: then {claim.name} is bound to it",
        (
            get("pv", volume, o="yaml"),
            Patch(ObjectRef("PersistentVolume", "", volume), [{"op": "remove", "path": "/spec/claimRef/uid"}], "json"),
        ),
        "the volume still holds the data of the earlier claim",
    )


def _free(case: Case) -> Hypothesis | None:
    claims = [
        p
        for p in pending_claims(case)
        if not p.volume_name and _static(case, p) and not (waits_for_node(case, p) and not _told(case, p))
    ]
    if not claims:
        return None
    claim = claims[0]
    if not case.evidence.was_read("persistentvolumes"):
        return _unseen(case, claims)
    assessment = assess(claim, 0.4, f"claim {claim.name} is Pending, and no provisioner creates a volume for it")
    volumes = case.evidence.list("persistentvolumes")
    free = [v for v in volumes if not v["spec"].get("claimRef") or is_volume_bound_to(v, claim.obj)]
    mismatches = [(v["metadata"]["name"], message) for v in free for message in [_mismatch(claim.obj, v)] if message]
    if len(mismatches) < len(free):
        return None  # One does fit: the claim is being bound, or another cause prevents it.
    if not free:
        message = f"all {len(volumes)} volumes belong to other claims" if volumes else "there are no volumes"
        assessment.supports(0.6, message, "PersistentVolumes")
    else:
        name, message = _closest(mismatches)
        assessment.supports(
            0.75,
            f"of {len(free)} free volumes the closest, {name}, does not fit: {message}",
            f"PersistentVolume/{name} spec",
        )
    event = claim.newest_event("FailedBinding")
    if event is not None:
        assessment.supports(0.5, event.message, f"event on {claim.label}", event.first)
    sentence = f"claim {list_names(claims)} cannot be bound: {message}"
    requirements = (
        f"{requested_storage(claim.obj)}, {'/'.join(claim.obj['spec'].get('accessModes') or ())}, class "
        f"{claim.class_name or 'none'}"
    )
    advice = Fix(
        f"Create a volume that fits the claim ({requirements})"
        + (f", or change what the claim asks for: {_closest(mismatches)[1]}" if mismatches else ""),
        (get("pv"), describe("pvc", claim.name, n=case.namespace)),
    )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, claims), advice=advice)


def _unseen(case: Case, claims: list[PendingClaim]) -> Hypothesis | None:
    claim = claims[0]
    event = claim.newest_event("FailedBinding", "ProvisioningFailed")
    assessment = assess(claim, 0.5, f"claim {claim.name} is Pending, and no provisioner creates a volume for it")
    if event is not None:
        assessment.supports(0.5, event.message, f"event on {claim.label}", event.first)
    if claim.storage_class is not None and claim.storage_class.get("provisioner") == NO_PROVISIONER:
        text = f"class {claim.class_name} has the provisioner {NO_PROVISIONER}, which creates none"
        assessment.supports(0.5, text, f"StorageClass/{claim.class_name}")
    assessment.missing("the volumes were not read, so the mismatch is not known")
    sentence = f"claim {list_names(claims)} cannot be bound: no volume fits it, and its class has no provisioner"
    advice = Fix(
        "Create a volume for each claim that fits it in size, access mode, class and selector (for disks of the nodes the local static provisioner "
        "does that), or use a class with a provisioner in new claims",
        (get("pv"), get("storageclass")),
    )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, claims), advice=advice)


def _told_alone(case: Case) -> Hypothesis | None:
    """Return what the scheduler says of a claim that was not read: its class makes no volume for it, and none of the existing ones fits."""
    pods = [p for p in case.in_stage("unscheduled") if NO_VOLUME in p.message]
    if not pods or case.evidence.was_read("persistentvolumeclaims", case.namespace):
        return None
    assessment = Assessment().supports(0.8, pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
    assessment.missing("the claims and volumes were not read, so the mismatch is not known")
    sentence = (
        f"{names(pods)} cannot be scheduled: on no node is a volume that fits the claim, and its class makes none"
    )
    advice = Fix(
        "Compare the free volumes (Available) with the claim: class, size, access mode, selector, and for local disks the node. Create one that fits, or "
        "use a class with a provisioner",
        (get("pv"), describe("pvc", n=case.namespace), get("storageclass")),
        "a Released volume still holds the data of its previous claim",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice)


def _static(case: Case, claim: PendingClaim) -> bool:
    """Whether the claim needs an existing volume, because no provisioner creates one for it."""
    if claim.obj["spec"].get("selector"):
        return True
    if claim.storage_class is not None:
        return claim.storage_class.get("provisioner") == NO_PROVISIONER
    event = claim.newest_event("ProvisioningFailed")
    if event is not None and NO_PROVISIONER in event.message:
        return True
    if claim.class_name:
        # A class name without a StorageClass object marks volumes that were created by hand.
        return case.evidence.was_read(CLASSES) and any(
            storage_class_name(v) == claim.class_name for v in case.evidence.list("persistentvolumes")
        )
    volumes = case.evidence.list("persistentvolumes")
    if has_class(claim.obj):
        return bool(volumes)
    # Without a default class it takes a volume that has none: somebody has made those for it.
    is_free = any(not storage_class_name(v) and not v["spec"].get("claimRef") for v in volumes)
    return is_free and default_class(case.evidence.list(CLASSES)) is None


def _told(case: Case, claim: PendingClaim) -> bool:
    return any(NO_VOLUME in p.message for p in case.pods_using(claim.obj))


def _mismatch(claim: Obj, volume: Obj) -> str:
    """Return the first mismatch of the volume; "" when it fits."""
    if storage_class_name(volume) != storage_class_name(claim):
        return f"class: it has {storage_class_name(volume) or 'none'}, the claim wants {storage_class_name(claim) or 'none'}"
    labels = claim["spec"].get("selector")
    if labels is not None and not selector(labels).matches(volume["metadata"].get("labels")):
        return f"selector: it does not have the labels {text(labels)}"
    if volume_mode(volume) != volume_mode(claim):
        return f"mode: it is a {volume_mode(volume)}, the claim wants a {volume_mode(claim)}"
    if not access_modes_match(claim, volume):
        modes, requested_modes = (
            "/".join(volume["spec"].get("accessModes") or ()),
            "/".join(claim["spec"].get("accessModes") or ()),
        )
        return f"access: it allows {modes}, the claim wants {requested_modes}"
    if compare(capacity(volume), requested_storage(claim)) < 0:
        return f"size: it has {capacity(volume)}, the claim wants {requested_storage(claim)}"
    return ""


def _closest(mismatches: list[tuple[str, str]]) -> tuple[str, str]:
    """Return the volume whose check fails last: one that is only too small is closer than one of another class."""
    rank = {"class": 0, "selector": 1, "mode": 2, "access": 3, "size": 4}
    return max(mismatches, key=lambda m: (rank[m[1].partition(":")[0]], m[0]))
