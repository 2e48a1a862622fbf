"""The snapshot controller (kubernetes-csi/external-snapshotter: pkg/common-controller).

Order of a sync: class, release of the claim, deletion, finalizers, create or find the content, status.
"""

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.patch.golang import quoted
from quorate.simulator.nodes.csi.snapshotter import source, writes
from quorate.simulator.nodes.csi.snapshotter.names import (
    BEING_DELETED,
    BOUND_FINALIZER,
    CLAIM_FINALIZER,
    CONTENT_FINALIZER,
    CONTENTS,
    GROUP,
    SNAPSHOTS,
    SOURCE_FINALIZER,
    bound_content,
    content_ref,
    dynamic_content,
    finalizers,
    is_ready,
    key_text,
    refers_to,
    source_claim,
    source_content,
)
from quorate.simulator.nodes.csi.snapshotter.status import copy_status
from quorate.simulator.nodes.csi.snapshotter.sync import CLAIMS, ContentSyncContext, SyncContext
from quorate.simulator.runtime.plan import IGNORE_EXISTING, IGNORE_NOT_FOUND, NOTHING, Action, Create, Delete, Plan, Ref

RESYNC = 15 * MINUTE
"""--resync-period: when a snapshot whose deletion must wait is synced again."""


class SyncError(Exception):
    """Ends the sync of a VolumeSnapshot. `reason` is the event's; `followed_by` a second event (reason, message)."""

    def __init__(
        self, reason: str, message: str, *, unready: bool = True, followed_by: tuple[str, str] | None = None
    ) -> None:
        super().__init__(message)
        self.reason, self.message, self.unready, self.followed_by = reason, message, unready, followed_by


def decide(sync: SyncContext | ContentSyncContext, now: Instant) -> Plan:
    if isinstance(sync, ContentSyncContext):
        actions = _sync_content(sync)
        return Plan(tuple(actions)) if actions else NOTHING
    actions = []
    try:
        _sync(sync, actions, now)
    except SyncError as error:
        volume_snapshot = sync.volume_snapshot
        if error.reason:
            actions += writes.report_snapshot_error(
                volume_snapshot, error.reason, error.message, now, unready=error.unready
            )
        if error.followed_by is not None:
            actions.append(writes.event(volume_snapshot, "Warning", *error.followed_by))
        return Plan(tuple(actions), retry=True)
    delete_pending = sync.restoring and _awaits_finalizers(sync.volume_snapshot)
    return Plan(tuple(actions), requeue_at=now + RESYNC if delete_pending else None) if actions else NOTHING


def _sync_content(sync: ContentSyncContext) -> list[Action]:
    """Protect a bound content with a finalizer; annotate it when its snapshot is deleted."""
    content, volume_snapshot = sync.content, sync.volume_snapshot
    uid = content_ref(content).get("uid")
    if not uid:
        return []
    if not content["metadata"].get("deletionTimestamp") and CONTENT_FINALIZER not in finalizers(content):
        return writes.set_finalizers(CONTENTS, content, (CONTENT_FINALIZER,))
    if (
        volume_snapshot is not None
        and volume_snapshot["metadata"]["uid"] == uid
        and _awaits_finalizers(volume_snapshot)
    ):
        return writes.annotate(content, BEING_DELETED, "yes")
    return []


def _sync(sync: SyncContext, actions: list[Action], now: Instant) -> None:
    volume_snapshot = sync.volume_snapshot
    deleting = bool(volume_snapshot["metadata"].get("deletionTimestamp"))
    name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    if name is not None:
        if sync.snapshot_class is None:
            missing = f'volumesnapshotclass.{GROUP} "{name}" not found'
            error = SyncError(
                "GetSnapshotClassFailed", f"Failed to get snapshot class with error {missing}", unready=False
            )
            if not deleting:
                raise error
            actions += writes.report_snapshot_error(volume_snapshot, error.reason, error.message, now, unready=False)
    elif not source_content(volume_snapshot):
        actions.append(writes.patch_spec(SNAPSHOTS, volume_snapshot, {"volumeSnapshotClassName": _default_class(sync)}))
        return
    actions += _release_claim(sync, False)
    if deleting:
        _delete(sync, actions)
        return
    content = _check_content(sync)
    bound = content is not None and bound_content(volume_snapshot) and content["spec"].get("deletionPolicy") == "Delete"
    actions += writes.set_finalizers(
        SNAPSHOTS, volume_snapshot, (SOURCE_FINALIZER, *((BOUND_FINALIZER,) if bound else ()))
    )
    if is_ready(volume_snapshot) and bound_content(volume_snapshot):
        if sync.bound is None:
            raise SyncError("SnapshotContentMissing", "VolumeSnapshotContent is missing")
        if not refers_to(sync.bound, volume_snapshot):
            raise SyncError("SnapshotMisbound", "VolumeSnapshotContent is not bound to the VolumeSnapshot correctly")
    elif content is None:
        actions += _create_content(sync)
    else:
        if source_content(volume_snapshot):
            actions += _bind_content(content, volume_snapshot)
        actions += copy_status(volume_snapshot, content, now)


def _default_class(sync: SyncContext) -> str:
    """Return the default class for the driver of the claim's volume."""
    volume_snapshot, cause = sync.volume_snapshot, ""
    volume = source.volume_of(sync)
    if isinstance(volume, str):
        cause = volume
    elif not volume["spec"].get("csi"):
        cause = f"snapshotting non-CSI volumes is not supported, snapshot:{key_text(volume_snapshot)}"
    else:
        matching = [
            c["metadata"]["name"] for c in sync.defaults if c.get("driver") == volume["spec"]["csi"].get("driver")
        ]
        if len(matching) == 1:
            name: str = matching[0]
            return name
        cause = (
            f"{len(matching)} default snapshot classes were found" if matching else "cannot find default snapshot class"
        )
    message = f"Failed to set default snapshot class with error {cause}"
    raise SyncError("SetDefaultSnapshotClassFailed", message, unready=False)


def _check_content(sync: SyncContext) -> Obj | None:
    """Return its content, if that has the right source and is not bound to another snapshot."""
    volume_snapshot, content = sync.volume_snapshot, sync.content
    if content is None:
        return None
    name, ref, pre_provisioned = (
        content["metadata"]["name"],
        content_ref(content),
        bool(source_content(volume_snapshot)),
    )
    text, handle = (
        key_text(volume_snapshot),
        content["spec"]["source"].get("snapshotHandle" if pre_provisioned else "volumeHandle"),
    )
    if handle is None:
        expected, actual = "a pre-provisioned", "a dynamically provisioned"
        if not pre_provisioned:
            expected, actual = actual, expected
        which = "" if pre_provisioned else f"{name} "
        message = f"VolumeSnapshotContent {which}is {actual.removeprefix('a ')} while expecting {expected} one"
        error = f"snapshot {text} expects {expected} VolumeSnapshotContent {name} but gets {actual} one"
        raise SyncError("SnapshotContentMismatch", message, followed_by=_finalizer_error(error))
    meta = volume_snapshot["metadata"]
    same = (ref.get("name"), ref.get("namespace")) == (meta["name"], meta["namespace"])
    if not same or (ref.get("uid") != meta["uid"] and (ref.get("uid") or not pre_provisioned)):
        message = f"VolumeSnapshotContent [{name}] is bound to a different snapshot"
        raise SyncError("SnapshotContentMisbound", message, followed_by=_finalizer_error(message))
    return content


def _finalizer_error(error: str) -> tuple[str, str]:
    return "SnapshotFinalizerError", f"Failed to check and update snapshot: {error}"


def _bind_content(content: Obj, volume_snapshot: Obj) -> list[Action]:
    """Bind a pre-provisioned content to its snapshot."""
    ref = content_ref(content)
    if ref.get("uid") and content["spec"].get("volumeSnapshotClassName") is not None:
        return []
    spec: Obj = {}
    if not ref.get("uid"):
        spec["volumeSnapshotRef"] = {**ref, "uid": volume_snapshot["metadata"]["uid"]}
    name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    if name is not None and content["spec"].get("volumeSnapshotClassName") != name:
        spec["volumeSnapshotClassName"] = name
    return [writes.patch_spec(CONTENTS, content, spec)] if spec else []


def _create_content(sync: SyncContext) -> list[Action]:
    """Create its content, from which the driver's sidecar takes the snapshot; protect the claim until then."""
    volume_snapshot = sync.volume_snapshot
    if source_content(volume_snapshot):
        raise SyncError("SnapshotContentMissing", "VolumeSnapshotContent is missing")
    meta, snapshot_class = volume_snapshot["metadata"], sync.snapshot_class
    assert snapshot_class is not None
    actions: list[Action] = []
    try:
        claim = source.protected_claim(sync)
        actions += writes.set_finalizers(CLAIMS, claim, (CLAIM_FINALIZER,))
        volume = source.volume_of(sync)
        if isinstance(volume, str):
            raise source.SourceError(
                f"failed to get input parameters to create snapshot {meta['name']}: {quoted(volume)}"
            )
        if not volume["spec"].get("csi"):
            raise source.SourceError(f"cannot find CSI PersistentVolumeSource for volume {volume['metadata']['name']}")
    except source.SourceError as error:
        message = f"Failed to create snapshot content with error {error}"
        raise SyncError("SnapshotContentCreationFailed", message) from None
    ref = {
        "apiVersion": f"{GROUP}/v1",
        "kind": "VolumeSnapshot",
        "name": meta["name"],
        "namespace": meta["namespace"],
        "resourceVersion": meta["resourceVersion"],
        "uid": meta["uid"],
    }
    spec: Obj = {
        "deletionPolicy": snapshot_class["deletionPolicy"],
        "driver": snapshot_class["driver"],
        "source": {"volumeHandle": volume["spec"]["csi"]["volumeHandle"]},
        "volumeSnapshotClassName": snapshot_class["metadata"]["name"],
        "volumeSnapshotRef": ref,
    }
    if volume["spec"].get("volumeMode"):
        spec["sourceVolumeMode"] = volume["spec"]["volumeMode"]
    name = dynamic_content(volume_snapshot)
    content = {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshotContent", "metadata": {"name": name}, "spec": spec}
    actions.append(Create(CONTENTS, content, IGNORE_EXISTING))
    message = f"Waiting for a snapshot {key_text(volume_snapshot)} to be created by the CSI driver."
    actions.append(writes.event(volume_snapshot, "Normal", "CreatingSnapshot", message))
    fields: Obj = {"boundVolumeSnapshotContentName": name, "readyToUse": False, "error": None}
    return [*actions, writes.patch_status(SNAPSHOTS, volume_snapshot, fields)]


def _release_claim(sync: SyncContext, deleting: bool) -> list[Action]:
    """Remove the claim's finalizer if no snapshot of it is in progress. `deleting`: do not count this one."""
    claim = sync.claim
    if claim is None or CLAIM_FINALIZER not in finalizers(claim):
        return []
    own_name = sync.volume_snapshot["metadata"]["name"]
    if any(not is_ready(s) and not (deleting and s["metadata"]["name"] == own_name) for s in sync.siblings):
        return []
    return writes.set_finalizers(CLAIMS, claim, removed=(CLAIM_FINALIZER,))


def _awaits_finalizers(volume_snapshot: Obj) -> bool:
    names = finalizers(volume_snapshot)
    return bool(volume_snapshot["metadata"].get("deletionTimestamp")) and (
        SOURCE_FINALIZER in names or BOUND_FINALIZER in names
    )


def _delete(sync: SyncContext, actions: list[Action]) -> None:
    """Delete the content if its deletion policy says so, and wait until it is gone."""
    volume_snapshot = sync.volume_snapshot
    if not _awaits_finalizers(volume_snapshot):
        return
    content = sync.bound
    if content is None and not bound_content(volume_snapshot) and source_claim(volume_snapshot):
        content = sync.content
    if content is not None and not refers_to(content, volume_snapshot):
        content = None
    if content is not None and sync.restoring:
        text = "Snapshot is being used to restore a PVC"
        actions.append(writes.event(volume_snapshot, "Warning", "SnapshotDeletePending", text))
        return
    deletes_content = False
    if content is not None:
        actions += writes.annotate(content, BEING_DELETED, "yes")
        deletes_content = content["spec"].get("deletionPolicy") == "Delete"
        if deletes_content and not content["metadata"].get("deletionTimestamp"):
            actions.append(Delete(Ref.of(CONTENTS, content), content["metadata"]["uid"], events=IGNORE_NOT_FOUND))
    actions += _release_claim(sync, True)
    removed = (SOURCE_FINALIZER,) if deletes_content else (SOURCE_FINALIZER, BOUND_FINALIZER)
    actions += writes.set_finalizers(SNAPSHOTS, volume_snapshot, removed=removed)
