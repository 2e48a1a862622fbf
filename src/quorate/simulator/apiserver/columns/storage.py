"""PersistentVolumes, PVCs, storage classes and CSI kinds."""

from quorate.kube import Obj
from quorate.kube.claims import BETA_CLASS
from quorate.kube.objects import annotations_of, is_terminating
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Cell,
    Column,
    Printer,
    Row,
    field,
    length,
    optional,
    reference,
    text,
)

_MODES = {"ReadWriteOnce": "RWO", "ReadOnlyMany": "ROX", "ReadWriteMany": "RWX", "ReadWriteOncePod": "RWOP"}
_DEFAULT_CLASS = ("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class")
_DEFAULT_ATTRIBUTES = ("volumeattributesclass.alpha.kubernetes.io/is-default-class",)


def _modes(modes: list[str] | None) -> str:
    return ",".join(short for mode, short in _MODES.items() if mode in (modes or ()))


def _phase(row: Row) -> str:
    return "Terminating" if is_terminating(row.obj) else row.status.get("phase", "")


def _if_bound(cell: Cell) -> Cell:
    return lambda row: cell(row) if row.spec.get("volumeName") else ""


def _class(row: Row) -> str:
    """Return the storage class. The old annotation takes precedence over the field."""
    return annotations_of(row.obj).get(BETA_CLASS, row.spec.get("storageClassName") or "")


def _classes(of: str) -> tuple[Column, Column]:
    return (
        Column("StorageClass", f"StorageClass of the {of}", _class),
        Column(
            "VolumeAttributesClass", f"VolumeAttributesClass of the {of}", optional("spec.volumeAttributesClassName")
        ),
    )


def _name_with_default(annotations: tuple[str, ...]) -> Column:
    def name(row: Row) -> str:
        return str(NAME.cell(row)) + (" (default)" if "true" in map(annotations_of(row.obj).get, annotations) else "")

    return NAME._replace(cell=name)


def _driver_flag(name: str, default: bool = False) -> Column:
    cell = field(f"spec.{name}", lambda value: default if value is None else value)
    return Column(name[0].upper() + name[1:], f"@CSIDriverSpec.{name}", cell, "boolean")


def _audiences(tokens: list[Obj] | None) -> str:
    return "<unset>" if tokens is None else ",".join(token.get("audience", "") for token in tokens)


def _lifecycle_modes(row: Row) -> str:
    return ",".join(row.spec.get("volumeLifecycleModes") or ()) or "<none>"


PRINTERS = {
    "persistentvolumeclaims": Printer(
        NAME,
        Column("Status", "@PersistentVolumeClaimStatus.phase", _phase),
        Column("Volume", "@PersistentVolumeClaimSpec.volumeName", text("spec.volumeName")),
        Column("Capacity", "@PersistentVolumeClaimStatus.capacity", _if_bound(text("status.capacity.storage", "0"))),
        Column(
            "Access Modes", "@PersistentVolumeClaimStatus.accessModes", _if_bound(field("status.accessModes", _modes))
        ),
        *_classes("pvc"),
        AGE,
        Column("VolumeMode", "@PersistentVolumeClaimSpec.volumeMode", optional("spec.volumeMode"), wide=True),
    ),
    "persistentvolumes": Printer(
        NAME,
        Column("Capacity", "@PersistentVolumeSpec.capacity", text("spec.capacity.storage", "0")),
        Column("Access Modes", "@PersistentVolumeSpec.accessModes", field("spec.accessModes", _modes)),
        Column(
            "Reclaim Policy",
            "@PersistentVolumeSpec.persistentVolumeReclaimPolicy",
            text("spec.persistentVolumeReclaimPolicy"),
        ),
        Column("Status", "@PersistentVolumeStatus.phase", _phase),
        Column("Claim", "@PersistentVolumeSpec.claimRef", reference("spec.claimRef", "namespace", "name", "")),
        *_classes("pv"),
        Column("Reason", "@PersistentVolumeStatus.reason", text("status.reason")),
        AGE,
        Column("VolumeMode", "@PersistentVolumeSpec.volumeMode", optional("spec.volumeMode"), wide=True),
    ),
    "storageclasses.storage.k8s.io": Printer(
        _name_with_default(_DEFAULT_CLASS),
        Column("Provisioner", "@StorageClass.provisioner", text("provisioner")),
        Column("ReclaimPolicy", "@StorageClass.reclaimPolicy", text("reclaimPolicy", "Delete")),
        Column("VolumeBindingMode", "@StorageClass.volumeBindingMode", text("volumeBindingMode", "Immediate")),
        Column("AllowVolumeExpansion", "@StorageClass.allowVolumeExpansion", field("allowVolumeExpansion", bool)),
        AGE,
    ),
    "volumeattributesclasses.storage.k8s.io": Printer(
        _name_with_default(_DEFAULT_ATTRIBUTES),
        Column("DriverName", "@VolumeAttributesClass.driverName", text("driverName")),
        AGE,
    ),
    "volumeattachments.storage.k8s.io": Printer(
        NAME,
        Column("Attacher", "@VolumeAttachmentSpec.attacher", text("spec.attacher"), format="name"),
        Column("PV", "@VolumeAttachmentSource.persistentVolumeName", text("spec.source.persistentVolumeName")),
        Column("Node", "@VolumeAttachmentSpec.nodeName", text("spec.nodeName")),
        Column("Attached", "@VolumeAttachmentStatus.attached", field("status.attached", bool), "boolean"),
        AGE,
    ),
    "csidrivers.storage.k8s.io": Printer(
        NAME,
        _driver_flag("attachRequired", default=True),
        _driver_flag("podInfoOnMount"),
        _driver_flag("storageCapacity"),
        Column("TokenRequests", "@CSIDriverSpec.tokenRequests", field("spec.tokenRequests", _audiences)),
        _driver_flag("requiresRepublish"),
        Column("Modes", "@CSIDriverSpec.volumeLifecycleModes", _lifecycle_modes),
        AGE,
    ),
    "csinodes.storage.k8s.io": Printer(
        NAME,
        Column(
            "Drivers",
            "Drivers indicates the number of CSI drivers registered on the node",
            length("spec.drivers"),
            "integer",
        ),
        AGE,
    ),
    "csistoragecapacities.storage.k8s.io": Printer(
        NAME,
        Column("StorageClassName", "@CSIStorageCapacity.storageClassName", text("storageClassName")),
        Column("Capacity", "@CSIStorageCapacity.capacity", optional("capacity")),
    ),
}
