"""Volumes that must be attached to a node before they can be mounted (Kubernetes: pkg/volume/csi).

A driver needs attachment unless its CSIDriver sets attachRequired to false. A VolumeAttachment tells the driver to attach a
volume to a node.
"""

import hashlib
from collections.abc import Iterable
from functools import lru_cache

from quorate.kube import Obj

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
    return driver is None or (driver.get("spec") or {}).get("attachRequired") is not False


@lru_cache(maxsize=8192)
def attachment_name(driver: str, handle: str, node: str) -> str:
    return "csi-" + hashlib.sha256(f"{handle}{driver}{node}".encode()).hexdigest()


def unique_volume_name(volume: Obj) -> str:
    """The volume's name in the volumesAttached and volumesInUse of nodes."""
    csi = volume["spec"]["csi"]
    return f"kubernetes.io/csi/{csi['driver']}^{csi['volumeHandle']}"


def volume_of(attachment: Obj) -> str:
    """The name of the PersistentVolume that is attached; "" for an inline one."""
    return ((attachment.get("spec") or {}).get("source") or {}).get("persistentVolumeName") or ""


def node_of(attachment: Obj) -> str:
    return (attachment.get("spec") or {}).get("nodeName") or ""


def by_volume(attachment: Obj) -> Iterable[str]:
    name = volume_of(attachment)
    return (name,) if name else ()


def by_node(attachment: Obj) -> Iterable[str]:
    return (node_of(attachment),)


def is_attached(attachment: Obj) -> bool:
    return bool((attachment.get("status") or {}).get("attached"))


def allows_multi_attach(volume: Obj) -> bool:
    """Whether the volume can be attached to several nodes at once."""
    modes: Iterable[str] = volume["spec"].get("accessModes") or ()
    return any(mode in ("ReadWriteMany", "ReadOnlyMany") for mode in modes)
