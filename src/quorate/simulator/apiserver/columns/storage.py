"""PersistentVolumes, claims, storage classes and CSI kinds."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Cells,
    Column,
    Printer,
    age,
    is_terminating,
    name,
    spec,
    status,
)

_MODES = {"ReadWriteOnce": "RWO", "ReadOnlyMany": "ROX", "ReadWriteMany": "RWX", "ReadWriteOncePod": "RWOP"}
_CLASS = "volume.beta.kubernetes.io/storage-class"
_DEFAULT_CLASS = ("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class")
_DEFAULT_ATTRIBUTES = ("volumeattributesclass.alpha.kubernetes.io/is-default-class",)


def _claim(obj: Obj, now: Instant) -> Cells:
    claim = spec(obj)
    bound = bool(claim.get("volumeName"))
    return [
        name(obj),
        _phase(obj),
        claim.get("volumeName", ""),
        (status(obj).get("capacity") or {}).get("storage", "0") if bound else "",
        _modes(status(obj).get("accessModes")) if bound else "",
        _class(obj),
        _or_unset(claim.get("volumeAttributesClassName")),
        age(obj, now),
        _or_unset(claim.get("volumeMode")),
    ]


def _volume(obj: Obj, now: Instant) -> Cells:
    volume, claim = spec(obj), spec(obj).get("claimRef")
    return [
        name(obj),
        (volume.get("capacity") or {}).get("storage", "0"),
        _modes(volume.get("accessModes")),
        volume.get("persistentVolumeReclaimPolicy", ""),
        _phase(obj),
        f"{claim.get('namespace', '')}/{claim.get('name', '')}" if claim else "",
        _class(obj),
        _or_unset(volume.get("volumeAttributesClassName")),
        status(obj).get("reason", ""),
        age(obj, now),
        _or_unset(volume.get("volumeMode")),
    ]


def _phase(obj: Obj) -> str:
    return "Terminating" if is_terminating(obj) else str(status(obj).get("phase", ""))


def _modes(modes: list[str] | None) -> str:
    return ",".join(short for mode, short in _MODES.items() if mode in (modes or ()))


def _class(obj: Obj) -> str:
    """Return the storage class. The old annotation takes precedence over the field."""
    annotations = obj["metadata"].get("annotations") or {}
    return str(annotations.get(_CLASS, spec(obj).get("storageClassName") or ""))


def _or_unset(value: str | None) -> str:
    return "<unset>" if value is None else value


def _name_with_default(obj: Obj, annotations: tuple[str, ...]) -> str:
    values = obj["metadata"].get("annotations") or {}
    return name(obj) + (" (default)" if any(values.get(key) == "true" for key in annotations) else "")


def _storage_class(obj: Obj, now: Instant) -> Cells:
    return [
        _name_with_default(obj, _DEFAULT_CLASS),
        obj.get("provisioner", ""),
        obj.get("reclaimPolicy") or "Delete",
        obj.get("volumeBindingMode") or "Immediate",
        bool(obj.get("allowVolumeExpansion")),
        age(obj, now),
    ]


def _attributes_class(obj: Obj, now: Instant) -> Cells:
    return [_name_with_default(obj, _DEFAULT_ATTRIBUTES), obj.get("driverName", ""), age(obj, now)]


def _attachment(obj: Obj, now: Instant) -> Cells:
    attachment = spec(obj)
    volume = (attachment.get("source") or {}).get("persistentVolumeName") or ""
    attached = bool(status(obj).get("attached"))
    return [name(obj), attachment.get("attacher", ""), volume, attachment.get("nodeName", ""), attached, age(obj, now)]


def _driver(obj: Obj, now: Instant) -> Cells:
    driver = spec(obj)
    attach, tokens = driver.get("attachRequired"), driver.get("tokenRequests")
    return [
        name(obj),
        True if attach is None else attach,
        bool(driver.get("podInfoOnMount")),
        bool(driver.get("storageCapacity")),
        "<unset>" if tokens is None else ",".join(token.get("audience", "") for token in tokens),
        bool(driver.get("requiresRepublish")),
        ",".join(driver.get("volumeLifecycleModes") or ()) or "<none>",
        age(obj, now),
    ]


def _node_drivers(obj: Obj, now: Instant) -> Cells:
    return [name(obj), len(spec(obj).get("drivers") or ()), age(obj, now)]


def _capacity(obj: Obj, _: Instant) -> Cells:
    return [name(obj), obj.get("storageClassName", ""), _or_unset(obj.get("capacity"))]


PRINTERS = {
    "persistentvolumeclaims": Printer(
        (
            NAME,
            Column("Status", description="@PersistentVolumeClaimStatus.phase"),
            Column("Volume", description="@PersistentVolumeClaimSpec.volumeName"),
            Column("Capacity", description="@PersistentVolumeClaimStatus.capacity"),
            Column("Access Modes", description="@PersistentVolumeClaimStatus.accessModes"),
            Column("StorageClass", description="StorageClass of the pvc"),
            Column("VolumeAttributesClass", description="VolumeAttributesClass of the pvc"),
            AGE,
            Column("VolumeMode", description="@PersistentVolumeClaimSpec.volumeMode", wide=True),
        ),
        _claim,
    ),
    "persistentvolumes": Printer(
        (
            NAME,
            Column("Capacity", description="@PersistentVolumeSpec.capacity"),
            Column("Access Modes", description="@PersistentVolumeSpec.accessModes"),
            Column("Reclaim Policy", description="@PersistentVolumeSpec.persistentVolumeReclaimPolicy"),
            Column("Status", description="@PersistentVolumeStatus.phase"),
            Column("Claim", description="@PersistentVolumeSpec.claimRef"),
            Column("StorageClass", description="StorageClass of the pv"),
            Column("VolumeAttributesClass", description="VolumeAttributesClass of the pv"),
            Column("Reason", description="@PersistentVolumeStatus.reason"),
            AGE,
            Column("VolumeMode", description="@PersistentVolumeSpec.volumeMode", wide=True),
        ),
        _volume,
    ),
    "storageclasses.storage.k8s.io": Printer(
        (
            NAME,
            Column("Provisioner", description="@StorageClass.provisioner"),
            Column("ReclaimPolicy", description="@StorageClass.reclaimPolicy"),
            Column("VolumeBindingMode", description="@StorageClass.volumeBindingMode"),
            Column("AllowVolumeExpansion", description="@StorageClass.allowVolumeExpansion"),
            AGE,
        ),
        _storage_class,
    ),
    "volumeattributesclasses.storage.k8s.io": Printer(
        (NAME, Column("DriverName", description="@VolumeAttributesClass.driverName"), AGE), _attributes_class
    ),
    "volumeattachments.storage.k8s.io": Printer(
        (
            NAME,
            Column("Attacher", description="@VolumeAttachmentSpec.attacher", format="name"),
            Column("PV", description="@VolumeAttachmentSource.persistentVolumeName"),
            Column("Node", description="@VolumeAttachmentSpec.nodeName"),
            Column("Attached", "boolean", "@VolumeAttachmentStatus.attached"),
            AGE,
        ),
        _attachment,
    ),
    "csidrivers.storage.k8s.io": Printer(
        (
            NAME,
            Column("AttachRequired", "boolean", "@CSIDriverSpec.attachRequired"),
            Column("PodInfoOnMount", "boolean", "@CSIDriverSpec.podInfoOnMount"),
            Column("StorageCapacity", "boolean", "@CSIDriverSpec.storageCapacity"),
            Column("TokenRequests", description="@CSIDriverSpec.tokenRequests"),
            Column("RequiresRepublish", "boolean", "@CSIDriverSpec.requiresRepublish"),
            Column("Modes", description="@CSIDriverSpec.volumeLifecycleModes"),
            AGE,
        ),
        _driver,
    ),
    "csinodes.storage.k8s.io": Printer(
        (NAME, Column("Drivers", "integer", "Drivers indicates the number of CSI drivers registered on the node"), AGE),
        _node_drivers,
    ),
    "csistoragecapacities.storage.k8s.io": Printer(
        (
            NAME,
            Column("StorageClassName", description="@CSIStorageCapacity.storageClassName"),
            Column("Capacity", description="@CSIStorageCapacity.capacity"),
        ),
        _capacity,
    ),
}
