"""Names, annotations and references of VolumeSnapshots, their contents and classes (external-snapshotter: pkg/utils)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import annotation
from quorate.kube.objects import is_terminating, status_of, uid_of

GROUP = "snapshot.storage.k8s.io"
SNAPSHOTS, CONTENTS, CLASSES = (
    f"{plural}.{GROUP}" for plural in ("volumesnapshots", "volumesnapshotcontents", "volumesnapshotclasses")
)
KIND = "VolumeSnapshot"

_DOMAIN = "snapshot.storage.kubernetes.io"
DEFAULT_CLASS = f"{_DOMAIN}/is-default-class"
CLAIM_FINALIZER = f"{_DOMAIN}/pvc-as-source-protection"
SOURCE_FINALIZER = f"{_DOMAIN}/volumesnapshot-as-source-protection"
BOUND_FINALIZER = f"{_DOMAIN}/volumesnapshot-bound-protection"
CONTENT_FINALIZER = f"{_DOMAIN}/volumesnapshotcontent-bound-protection"
BEING_CREATED, BEING_DELETED = f"{_DOMAIN}/volumesnapshot-being-created", f"{_DOMAIN}/volumesnapshot-being-deleted"
MODE_CHANGE = f"{_DOMAIN}/allow-volume-mode-change"

OF_CLAIM, RESTORING, HANDLE = "snapshots-of-claim", "restoring", "volume-handle"
"""Indexes: snapshots by their source PVC, PVCs by the snapshot that they restore, volumes by handle."""


def is_ready(snapshot: Obj) -> bool:
    return status_of(snapshot).get("readyToUse") is True


def is_restorable(snapshot: Obj) -> bool:
    """Whether a PVC can be created from a VolumeSnapshot. A Terminating one still says that it is ready."""
    return is_ready(snapshot) and not is_terminating(snapshot)


def source_claim(snapshot: Obj) -> str:
    """Return the name of the source PVC; "" if the content is pre-provisioned."""
    return (snapshot["spec"].get("source") or {}).get("persistentVolumeClaimName") or ""


def source_content(snapshot: Obj) -> str:
    return (snapshot["spec"].get("source") or {}).get("volumeSnapshotContentName") or ""


def bound_content(snapshot: Obj) -> str:
    return status_of(snapshot).get("boundVolumeSnapshotContentName") or ""


def dynamic_content(snapshot: Obj) -> str:
    """Return the name of the content that is created for a snapshot."""
    return f"snapcontent-{uid_of(snapshot)}"


def content_ref(content: Obj) -> Obj:
    return content["spec"].get("volumeSnapshotRef") or {}


def refers_to(content: Obj, snapshot: Obj) -> bool:
    """Whether the content is bound to this snapshot, by uid."""
    ref, meta = content_ref(content), snapshot["metadata"]
    return (ref.get("namespace"), ref.get("name"), ref.get("uid")) == (meta["namespace"], meta["name"], meta["uid"])


def data_source(claim: Obj) -> Obj | None:
    source: Obj | None = claim["spec"].get("dataSource") or claim["spec"].get("dataSourceRef")
    return source


def restores(claim: Obj) -> str:
    """Return the name of the snapshot that the PVC restores; "" for none."""
    source = data_source(claim) or {}
    return source["name"] if source.get("kind") == KIND and source.get("apiGroup") == GROUP else ""


def is_default(snapshot_class: Obj) -> bool:
    return annotation(snapshot_class, DEFAULT_CLASS) == "true"


def by_claim(snapshot: Obj) -> Iterable[str]:
    """Index value of a snapshot: namespace/claim."""
    name = source_claim(snapshot)
    return (f"{snapshot['metadata']['namespace']}/{name}",) if name else ()


def by_restored(claim: Obj) -> Iterable[str]:
    """Index value of a PVC: namespace/snapshot."""
    name = restores(claim)
    return (f"{claim['metadata']['namespace']}/{name}",) if name else ()


def by_handle(volume: Obj) -> Iterable[str]:
    """Index value of a volume: driver/handle."""
    csi = volume["spec"].get("csi")
    return (f"{csi.get('driver')}/{csi.get('volumeHandle')}",) if csi else ()
