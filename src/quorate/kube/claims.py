"""PersistentVolumeClaims, PersistentVolumes and StorageClasses (Kubernetes: component-helpers/storage/volume)."""

import hashlib
from collections.abc import Iterable
from functools import lru_cache
from typing import cast

from quorate.kube import Obj
from quorate.kube.objects import (
    annotations_of,
    created_at,
    field_at,
    has_condition,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    reference_to,
    spec_of,
    status_of,
    with_metadata,
)
from quorate.kube.pod import claim_names
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import selector

BIND_COMPLETED = "pv.kubernetes.io/bind-completed"
"""On a PVC that has been bound. If its PV is missing after that, the PVC is Lost."""
BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller"
"""On a PVC or PV: the controller chose the binding, so the controller may undo it."""
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
MIGRATED_TO = "pv.kubernetes.io/migrated-to"
"""On a PersistentVolume without a CSI source: the CSI driver that serves it."""
STORAGE_PROVISIONER = "volume.kubernetes.io/storage-provisioner"
BETA_STORAGE_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""On a PVC of a WaitForFirstConsumer class: the node that the scheduler chose. Provisioning starts then."""
BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
BETA_DEFAULT_CLASS = "storageclass.beta.kubernetes.io/is-default-class"

CLAIM_PROTECTION = "kubernetes.io/pvc-protection"
VOLUME_PROTECTION = "kubernetes.io/pv-protection"

NO_PROVISIONER = "kubernetes.io/no-provisioner"


CLAIMS, VOLUMES, STORAGE_CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"


_LOCAL = lazy_regex(r"(?:^|[-_./])(?:local|hostpath|topolvm|lvm|lvmpv|zfspv|zfs|directpv)(?:[-_./]|$)")


def annotation(obj: Obj, name: str) -> str | None:
    found = annotations_of(obj).get(name)
    return None if found is None else str(found)


def storage_class_name(obj: Obj) -> str:
    """The StorageClass of a PVC or a PV; "" for none. The beta annotation takes precedence over the field."""
    beta = annotations_of(obj).get(BETA_CLASS)
    return str(beta) if beta is not None else obj["spec"].get("storageClassName") or ""


def has_class(claim: Obj) -> bool:
    """Whether the PVC names a class, including "" for no class. Only other PVCs get the default class."""
    return annotation(claim, BETA_CLASS) is not None or claim["spec"].get("storageClassName") is not None


def is_default(storage_class: Obj) -> bool:
    return "true" in (annotation(storage_class, DEFAULT_CLASS), annotation(storage_class, BETA_DEFAULT_CLASS))


def default_class(classes: Iterable[Obj]) -> Obj | None:
    """The default class. Of several, the newest; of several of the same age, the first by name."""
    return max(sorted(filter(is_default, classes), key=name_of), key=created_at, default=None)


def waits_for_consumer(storage_class: Obj | None) -> bool:
    """Whether PVCs of the class are bound only after a pod that uses them has been scheduled."""
    return storage_class is not None and storage_class.get("volumeBindingMode") == "WaitForFirstConsumer"


def is_volume_bound_to(volume: Obj, claim: Obj) -> bool:
    """Whether the PV's claimRef names this PVC. A claimRef without uid matches any PVC of that name."""
    ref, meta = volume["spec"].get("claimRef"), claim["metadata"]
    if not ref or ref.get("name") != meta["name"] or ref.get("namespace") != meta["namespace"]:
        return False
    return not ref.get("uid") or ref["uid"] == meta["uid"]


def requested_storage(claim: Obj) -> str:
    """The storage that the PVC requests, as a quantity."""
    return str(field_at(claim["spec"], "resources", "requests").get("storage") or "0")


def volume_name(claim: Obj) -> str:
    """Return the name of its PersistentVolume; "" while it has none."""
    return claim["spec"].get("volumeName") or ""


def capacity(volume: Obj) -> str:
    return str((volume["spec"].get("capacity") or {}).get("storage") or "0")


def affinity_expressions(volume: Obj) -> list[Obj]:
    """Return the matchExpressions of all terms of its node affinity."""
    terms = field_at(volume, "spec", "nodeAffinity", "required").get("nodeSelectorTerms") or ()
    return [expression for term in terms for expression in term.get("matchExpressions") or ()]


def reclaim_policy(volume: Obj) -> str | None:
    return cast("str | None", volume["spec"].get("persistentVolumeReclaimPolicy"))


def access_modes_match(claim: Obj, volume: Obj) -> bool:
    """Whether the PV has all access modes that the PVC requests."""
    wanted, offered = claim["spec"].get("accessModes") or (), volume["spec"].get("accessModes") or ()
    return wanted == offered or set(wanted) <= set(offered)


def volume_mode(obj: Obj) -> str:
    return obj["spec"].get("volumeMode") or "Filesystem"


def attributes_class(obj: Obj) -> str:
    return obj["spec"].get("volumeAttributesClassName") or ""


def satisfies_claim(volume: Obj, claim: Obj) -> bool:
    """Whether the PV meets the requirements that apply even if it is reserved for the PVC."""
    if volume["spec"].get("claimRef") and not is_volume_bound_to(volume, claim):
        return False
    offered, requested = capacity(volume), requested_storage(claim)
    return (
        not is_terminating(volume)
        and (offered == requested or compare(offered, requested) >= 0)
        and volume_mode(volume) == volume_mode(claim)
        and attributes_class(volume) == attributes_class(claim)
    )


def is_available_for(volume: Obj, claim: Obj) -> bool:
    """Whether a PV that is not reserved for the PVC may be chosen for it: phase, class and labels."""
    label_selector = claim["spec"].get("selector")
    return (
        status_of(volume).get("phase") == "Available"
        and storage_class_name(volume) == storage_class_name(claim)
        and (label_selector is None or selector(label_selector).matches(labels_of(volume)))
    )


def is_fully_bound(claim: Obj) -> bool:
    return bool(claim["spec"].get("volumeName")) and annotation(claim, BIND_COMPLETED) is not None


def with_annotations(obj: Obj, new: dict[str, str]) -> Obj:
    return with_metadata(obj, annotations={**annotations_of(obj), **new})


def with_claim_ref(volume: Obj, claim: Obj) -> Obj:
    """Return the PV bound to the PVC: the same object if it is already (GetBindVolumeToClaim)."""
    meta, ref = claim["metadata"], volume["spec"].get("claimRef")
    is_reserved = is_volume_bound_to(volume, claim)
    updated = volume
    if not is_reserved or not ref or ref.get("uid") != meta["uid"]:
        claim_ref = reference_to(claim, "v1", "PersistentVolumeClaim")
        updated = {**volume, "spec": {**volume["spec"], "claimRef": claim_ref}}
    if not is_reserved and annotation(volume, BOUND_BY_CONTROLLER) is None:
        updated = with_annotations(updated, {BOUND_BY_CONTROLLER: "yes"})
    return updated


def claims_of(reader: Reader, pod: Obj) -> list[Obj]:
    """Return the existing PVCs of a pod."""
    claims = (reader.get(CLAIMS, namespace_of(pod), name) for name in claim_names(pod))
    return [claim for claim in claims if claim is not None]


# Volumes that must be attached to a node before they can be mounted (Kubernetes: pkg/volume/csi).
#
# A driver needs attachment unless its CSIDriver sets attachRequired to false. A VolumeAttachment tells the driver to attach a
# volume to a node.

VOLUME_ATTACHMENTS, CSI_DRIVERS = "volumeattachments.storage.k8s.io", "csidrivers.storage.k8s.io"
ATTACHMENTS_BY_VOLUME, ATTACHMENTS_BY_NODE = "attachment-volume", "attachment-node"
"""Names of the indexes over VolumeAttachments that `by_volume` and `by_node` make."""


def driver_of(volume: Obj) -> str:
    """The CSI driver of a PersistentVolume; "" for other kinds of volumes."""
    return (volume["spec"].get("csi") or {}).get("driver") or ""


def must_attach(volume: Obj, driver: Obj | None) -> bool:
    """Whether the volume needs a VolumeAttachment. `driver` is its CSIDriver object, or None if there is none."""
    return is_attach_required(driver) and bool(driver_of(volume))


def is_attach_required(driver: Obj | None) -> bool:
    return driver is None or spec_of(driver).get("attachRequired") is not False


@lru_cache(maxsize=8192)
def attachment_name(driver: str, handle: str, node: str) -> str:
    return "csi-" + hashlib.sha256(f"{handle}{driver}{node}".encode()).hexdigest()


def unique_volume_name(volume: Obj) -> str:
    """The volume's name in the volumesAttached and volumesInUse of nodes."""
    csi = volume["spec"]["csi"]
    return f"kubernetes.io/csi/{csi['driver']}^{csi['volumeHandle']}"


def volume_of(attachment: Obj) -> str:
    """The name of the PersistentVolume that is attached; "" for an inline one."""
    return (spec_of(attachment).get("source") or {}).get("persistentVolumeName") or ""


def node_of(attachment: Obj) -> str:
    return spec_of(attachment).get("nodeName") or ""


def by_volume(attachment: Obj) -> Iterable[str]:
    name = volume_of(attachment)
    return (name,) if name else ()


def by_node(attachment: Obj) -> Iterable[str]:
    return (node_of(attachment),)


def is_attached(attachment: Obj) -> bool:
    return bool(status_of(attachment).get("attached"))


def allows_multi_attach(volume: Obj) -> bool:
    """Whether the volume can be attached to several nodes at once."""
    modes: Iterable[str] = volume["spec"].get("accessModes") or ()
    return any(mode in ("ReadWriteMany", "ReadOnlyMany") for mode in modes)


def is_growing(claim: Obj) -> bool:
    """Whether a PVC's volume is smaller than its request."""
    capacity = (status_of(claim).get("capacity") or {}).get("storage")
    return bool(capacity) and compare(capacity or "0", requested_storage(claim)) < 0


def actual_storage(claim: Obj) -> str:
    """Return the capacity in a PVC's status, as a quantity; "0" until it is bound."""
    return str(field_at(claim, "status", "capacity").get("storage") or "0")


def is_expansion_infeasible(claim: Obj) -> bool:
    """Whether the driver has refused the PVC's present request for good. After a new request the old status stays for a while."""
    state = field_at(claim, "status", "allocatedResourceStatuses").get("storage")
    tried = field_at(claim, "status", "allocatedResources").get("storage") or requested_storage(claim)
    return (
        state in ("ControllerResizeInfeasible", "NodeResizeInfeasible")
        and compare(tried, requested_storage(claim)) == 0
    )


def has_failed_to_expand(claim: Obj) -> bool:
    """Whether the driver has answered an expansion with an error, so that the disk still has its old size."""
    state = field_at(claim, "status", "allocatedResourceStatuses").get("storage")
    return is_growing(claim) and (
        state == "ControllerResizeInfeasible" or has_condition(claim, "ControllerResizeError")
    )


def can_lower_request(claim: Obj, size: str) -> bool:
    """Whether a failed expansion can be retried with this smaller size, which must exceed the capacity (KEP-1790)."""
    is_between = compare(actual_storage(claim), size) < 0 < compare(requested_storage(claim), size)
    return is_between and has_failed_to_expand(claim)


def is_on_nodes(name: str) -> bool:
    """Whether the name of a provisioner or StorageClass indicates node-local disks, like local-path."""
    return _LOCAL.search(name) is not None
