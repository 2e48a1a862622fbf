"""The snapshot controller (kubernetes-csi/external-snapshotter: pkg/common-controller).

Order of a sync: class, release of the claim, deletion, finalizers, create or find the content, status.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import is_volume_bound_to
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.patch.json_patch import quoted
from quorate.kube.ports import Reader
from quorate.kube.quantity import from_value, is_zero
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import (
    BEING_DELETED,
    BOUND_FINALIZER,
    CLAIM_FINALIZER,
    CLASSES,
    CONTENT_FINALIZER,
    CONTENTS,
    GROUP,
    OF_CLAIM,
    RESTORING,
    SNAPSHOTS,
    SOURCE_FINALIZER,
    bound_content,
    content_ref,
    dynamic_content,
    finalizers,
    is_default,
    is_ready,
    key_text,
    refers_to,
    source_claim,
    source_content,
    status_of,
)
from quorate.simulator.nodes.csi.snapshotter import writes
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import (
    IGNORE_EXISTING,
    IGNORE_NOT_FOUND,
    NOTHING,
    Action,
    Create,
    Delete,
    Key,
    Plan,
    Ref,
)

# The state for one sync of a VolumeSnapshot or VolumeSnapshotContent, and the watches of the snapshot controller.

CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"


@dataclass(frozen=True, slots=True)
class SyncContext:
    """The state for one sync of a VolumeSnapshot.

    claim, volume    its source; None if missing
    content          created for it, or named in its spec
    bound            the content that its status names
    snapshot_class   None if it names none, or none of that name exists
    defaults         classes marked as default
    siblings         all snapshots of the claim
    restoring        claims that are being restored from it
    """

    volume_snapshot: Obj
    claim: Obj | None
    volume: Obj | None
    content: Obj | None
    bound: Obj | None
    snapshot_class: Obj | None
    defaults: Sequence[Obj]
    siblings: Sequence[Obj]
    restoring: Sequence[Obj]


@dataclass(frozen=True, slots=True)
class ContentSyncContext:
    """`volume_snapshot` is the one that the content refers to by name, whatever its uid."""

    content: Obj
    volume_snapshot: Obj | None


def take_snapshot(reader: Reader, key: Key, _: Any) -> SyncContext | ContentSyncContext | None:
    namespace, name = key
    if not namespace:
        content = reader.get(CONTENTS, "", name)
        if content is None:
            return None
        ref = content_ref(content)
        return ContentSyncContext(content, reader.get(SNAPSHOTS, ref.get("namespace") or "", ref.get("name") or ""))
    volume_snapshot = reader.get(SNAPSHOTS, namespace, name)
    if volume_snapshot is None:
        return None
    of = source_claim(volume_snapshot)
    claim = reader.get(CLAIMS, namespace, of) if of else None
    volume = reader.get(VOLUMES, "", claim["spec"].get("volumeName") or "") if claim is not None else None
    restoring = [c for c in reader.indexed(CLAIMS, RESTORING, f"{namespace}/{name}") if _is_pending(c)]
    class_name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    return SyncContext(
        volume_snapshot,
        claim,
        volume,
        reader.get(CONTENTS, "", source_content(volume_snapshot) or dynamic_content(volume_snapshot)),
        reader.get(CONTENTS, "", bound_content(volume_snapshot)),
        reader.get(CLASSES, "", class_name) if class_name else None,
        [] if class_name else [c for c in reader.list(CLASSES) if is_default(c)],
        reader.indexed(SNAPSHOTS, OF_CLAIM, f"{namespace}/{of}") if of else (),
        restoring,
    )


def _is_pending(claim: Obj) -> bool:
    return (claim.get("status") or {}).get("phase") == "Pending"


def content_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content and the snapshot that it refers to."""
    some = new if new is not None else old
    assert some is not None
    keys: list[Key] = [("", some["metadata"]["name"])] if new is not None else []
    ref = content_ref(some)
    if ref.get("namespace") and ref.get("name"):
        keys.append((ref["namespace"], ref["name"]))
    return keys


def snapshot_gone(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content of a snapshot that is being deleted."""
    some = new if new is not None else old
    assert some is not None
    name = bound_content(some)
    return (("", name),) if name and (new is None or new["metadata"].get("deletionTimestamp")) else ()


WATCHES = (Watch(SNAPSHOTS, own_key), Watch(SNAPSHOTS, snapshot_gone), Watch(CONTENTS, content_changed))
"""Changes of claims, volumes and classes enqueue nothing: the next retry reads them."""


# The source claim and volume of a snapshot, or the error if they are missing.

_FAILED = "snapshot controller failed to update {} on API server: {}"


class SourceError(Exception):
    """The snapshot's source cannot be used; the message says why."""


def protected_claim(sync: SyncContext) -> Obj:
    """Return the claim, which must be kept until the snapshot is ready. Raises SourceError."""
    claim = sync.claim
    if claim is None:
        raise SourceError(_FAILED.format(sync.volume_snapshot["metadata"]["name"], "cannot get claim from snapshot"))
    meta = claim["metadata"]
    if meta.get("deletionTimestamp") and CLAIM_FINALIZER not in finalizers(claim):
        cause = "cannot add finalizer on claim because it is being deleted"
        raise SourceError(_FAILED.format(meta["name"], cause))
    return claim


def volume_of(sync: SyncContext) -> Obj | str:
    """Return the claim's volume, or an error message."""
    claim, name = sync.claim, source_claim(sync.volume_snapshot)
    if claim is None:
        missing = f'persistentvolumeclaim "{name}" not found'
        return f"failed to retrieve PVC {name} from the lister: {quoted(missing)}"
    if (claim.get("status") or {}).get("phase") != "Bound":
        return f"the PVC {name} is not yet bound to a PV, will not attempt to take a snapshot"
    if sync.volume is None:
        volume = claim["spec"].get("volumeName") or ""
        missing = f'persistentvolumes "{volume}" not found'
        return f"failed to retrieve PV {volume} from the API server: {quoted(missing)}"
    if not is_volume_bound_to(sync.volume, claim):
        return "claim in dataSource not bound or invalid"
    return sync.volume


# Copies the content's status to the VolumeSnapshot (external-snapshotter: updateSnapshotStatus).


def copy_status(volume_snapshot: Obj, content: Obj, now: Instant) -> list[Action]:
    """Return the status update and its events; nothing if the status is up to date."""
    old_status, content_status = status_of(volume_snapshot), status_of(content)
    ready = bool(content_status.get("readyToUse"))
    fields: dict[str, Any] = {}
    if not old_status.get("boundVolumeSnapshotContentName"):
        fields["boundVolumeSnapshotContentName"] = content["metadata"]["name"]
    if content_status.get("creationTime") is not None and not old_status.get("creationTime"):
        fields["creationTime"] = time_text(content_status["creationTime"] // 1000)
    if old_status.get("readyToUse") is not ready:
        fields["readyToUse"] = ready
    size = content_status.get("restoreSize")
    if size is not None and (
        old_status.get("restoreSize") is None or (is_zero(old_status["restoreSize"]) and size > 0)
    ):
        fields["restoreSize"] = from_value(size, "binary")
    error = None if ready else content_status.get("error")
    if old_status.get("error") != error:
        fields["error"] = error
    if not fields:
        return []
    actions: list[Action] = []
    if "creationTime" in fields:
        text = f"Snapshot {key_text(volume_snapshot)} was successfully created by the CSI driver."
        actions.append(writes.event(volume_snapshot, "Normal", "SnapshotCreated", text))
    if ready and not is_ready(volume_snapshot):
        text = f"Snapshot {key_text(volume_snapshot)} is ready to use."
        actions.append(writes.event(volume_snapshot, "Normal", "SnapshotReady", text))
    return [*actions, writes.patch_status(SNAPSHOTS, volume_snapshot, fields)]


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
    volume = volume_of(sync)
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
        claim = protected_claim(sync)
        actions += writes.set_finalizers(CLAIMS, claim, (CLAIM_FINALIZER,))
        volume = volume_of(sync)
        if isinstance(volume, str):
            raise SourceError(f"failed to get input parameters to create snapshot {meta['name']}: {quoted(volume)}")
        if not volume["spec"].get("csi"):
            raise SourceError(f"cannot find CSI PersistentVolumeSource for volume {volume['metadata']['name']}")
    except SourceError as error:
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
