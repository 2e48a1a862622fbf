"""Volume snapshots: the snapshot controller, and the sidecar of the simulated drivers."""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, NamedTuple, cast

import orjson

from quorate.kube import Obj
from quorate.kube.claims import CLAIMS, VOLUMES, annotation, capacity, is_volume_bound_to
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.objects import (
    annotations_of,
    finalizers_of,
    is_terminating,
    key_text,
    name_of,
    non_empty,
    status_of,
    uid_of,
)
from quorate.kube.patch.json_patch import quoted
from quorate.kube.pod import phase
from quorate.kube.ports import Reader
from quorate.kube.quantity import from_value, is_zero, value
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import (
    BEING_CREATED,
    BEING_DELETED,
    BOUND_FINALIZER,
    CLAIM_FINALIZER,
    CLASSES,
    CONTENT_FINALIZER,
    CONTENTS,
    DEFAULT_CLASS,
    GROUP,
    HANDLE,
    OF_CLAIM,
    RESTORING,
    SNAPSHOTS,
    SOURCE_FINALIZER,
    bound_content,
    by_claim,
    by_handle,
    by_restored,
    content_ref,
    dynamic_content,
    is_default,
    is_ready,
    refers_to,
    restores,
    source_claim,
    source_content,
)
from quorate.simulator.nodes.csi.driver import DRIVER, DRIVERS, FAULT, RETRY_BACKOFF, duration, stable_uid
from quorate.simulator.nodes.csi.stored_snapshots import StoredSnapshot, StoredSnapshots
from quorate.simulator.runtime.controller import (
    IGNORE_EXISTING,
    IGNORE_NOT_FOUND,
    NOTHING,
    Action,
    Controller,
    Create,
    Index,
    Key,
    Patch,
    Plan,
    Ref,
    Watch,
    delete_object,
    existing,
    normal,
    own_key,
    warning,
)

# The writes of the snapshot controller and its sidecar. All are patches, because other clients write the same objects.


def set_finalizers(resource: str, obj: Obj, added: tuple[str, ...] = (), removed: tuple[str, ...] = ()) -> list[Action]:
    """Add and remove finalizers; no request if nothing changes."""
    old = finalizers_of(obj)
    new = [f for f in old if f not in removed] + [f for f in added if f not in old]
    if new == old:
        return []
    return [Patch(Ref.of(resource, obj), {"metadata": {"finalizers": new or None}}, events=IGNORE_NOT_FOUND)]


def annotate(content: Obj, name: str, value: str | None) -> list[Action]:
    if annotations_of(content).get(name) == value:
        return []
    return [Patch(Ref.of(CONTENTS, content), {"metadata": {"annotations": {name: value}}}, events=IGNORE_NOT_FOUND)]


def patch_spec(resource: str, obj: Obj, spec: dict[str, Any]) -> Patch:
    return Patch(Ref.of(resource, obj), {"spec": spec}, events=IGNORE_NOT_FOUND)


def patch_status(resource: str, obj: Obj, fields: dict[str, Any]) -> Patch:
    return Patch(Ref.of(resource, obj), {"status": fields}, subresource="status", events=IGNORE_NOT_FOUND)


def report_error(
    resource: str, obj: Obj, reason: str, message: str, now: Instant, *, unready: bool = True, component: str = ""
) -> list[Action]:
    """Set the error in the status and record an event, once per error message."""
    if (status_of(obj).get("error") or {}).get("message") == message:
        return []
    fields: dict[str, Any] = {"error": {"message": message, "time": time_text(now)}}
    if unready:
        fields["readyToUse"] = False
    return [patch_status(resource, obj, fields), warning(obj, reason, message, component)]


# The snapshot controller (kubernetes-csi/external-snapshotter: pkg/common-controller).
#
# Order of a sync: class, release of the PVC, deletion, finalizers, create or find the content, status.

# The state for one sync of a VolumeSnapshot or VolumeSnapshotContent, and the watches of the snapshot controller.


class SyncContext(NamedTuple):
    """The state for one sync of a VolumeSnapshot.

    claim, volume    its source; None if missing
    content          created for it, or named in its spec
    bound            the content that its status names
    snapshot_class   None if it names none, or none of that name exists
    defaults         classes marked as default
    siblings         all snapshots of the PVC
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


class ContentSyncContext(NamedTuple):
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
    restoring = [c for c in reader.indexed(CLAIMS, RESTORING, f"{namespace}/{name}") if phase(c) == "Pending"]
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


def content_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content and the snapshot that it refers to."""
    some = new or old or {}
    keys: list[Key] = [("", name_of(some))] if new is not None else []
    ref = content_ref(some)
    if ref.get("namespace") and ref.get("name"):
        keys.append((ref["namespace"], ref["name"]))
    return keys


def snapshot_gone(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the content of a snapshot that is being deleted."""
    some = new or old or {}
    name = bound_content(some)
    return (("", name),) if name and (new is None or is_terminating(new)) else ()


def restore_given_up(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the snapshot that a deleted PVC named as its source."""
    if new is not None or old is None or not restores(old):
        return ()
    return ((old["metadata"]["namespace"], restores(old)),)


WATCHES = (
    Watch(SNAPSHOTS, own_key),
    Watch(SNAPSHOTS, snapshot_gone),
    Watch(CONTENTS, content_changed),
    Watch(CLAIMS, restore_given_up),
)
"""Other changes of PVCs, volumes and classes enqueue nothing: the next retry reads them."""


# The source PVC and volume of a snapshot, or the error if they are missing.

_FAILED = "snapshot controller failed to update {} on API server: {}"


class SourceError(Exception):
    """The snapshot's source cannot be used; the message says why."""


def protected_claim(sync: SyncContext) -> Obj:
    """Return the PVC, which must be kept until the snapshot is ready. Raises SourceError."""
    claim = sync.claim
    if claim is None:
        raise SourceError(_FAILED.format(name_of(sync.volume_snapshot), "cannot get claim from snapshot"))
    meta = claim["metadata"]
    if meta.get("deletionTimestamp") and CLAIM_FINALIZER not in finalizers_of(claim):
        cause = "cannot add finalizer on claim because it is being deleted"
        raise SourceError(_FAILED.format(meta["name"], cause))
    return claim


def volume_of(sync: SyncContext) -> Obj | str:
    """Return the PVC's volume, or an error message."""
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
        fields["boundVolumeSnapshotContentName"] = name_of(content)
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
        actions.append(normal(volume_snapshot, "SnapshotCreated", text))
    if ready and not is_ready(volume_snapshot):
        text = f"Snapshot {key_text(volume_snapshot)} is ready to use."
        actions.append(normal(volume_snapshot, "SnapshotReady", text))
    return [*actions, patch_status(SNAPSHOTS, volume_snapshot, fields)]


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
        return Plan(tuple(_sync_content(sync)))
    actions: list[Action] = []
    try:
        _sync(sync, actions, now)
    except SyncError as error:
        volume_snapshot = sync.volume_snapshot
        if error.reason:
            actions += report_error(SNAPSHOTS, volume_snapshot, error.reason, error.message, now, unready=error.unready)
        if error.followed_by is not None:
            actions.append(warning(volume_snapshot, *error.followed_by))
        return Plan(tuple(actions), retry=True)
    delete_pending = sync.restoring and _awaits_finalizers(sync.volume_snapshot)
    return Plan(tuple(actions), requeue_at=now + RESYNC if delete_pending else None) if actions else NOTHING


def _sync_content(sync: ContentSyncContext) -> list[Action]:
    """Protect a bound content with a finalizer; annotate it when its snapshot is deleted."""
    content, volume_snapshot = sync.content, sync.volume_snapshot
    uid = content_ref(content).get("uid")
    if not uid:
        return []
    if not is_terminating(content) and CONTENT_FINALIZER not in finalizers_of(content):
        return set_finalizers(CONTENTS, content, (CONTENT_FINALIZER,))
    if volume_snapshot is not None and uid_of(volume_snapshot) == uid and _awaits_finalizers(volume_snapshot):
        return annotate(content, BEING_DELETED, "yes")
    return []


def _sync(sync: SyncContext, actions: list[Action], now: Instant) -> None:
    volume_snapshot = sync.volume_snapshot
    deleting = is_terminating(volume_snapshot)
    name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    if name is not None:
        if sync.snapshot_class is None:
            missing = f'volumesnapshotclass.{GROUP} "{name}" not found'
            error = SyncError(
                "GetSnapshotClassFailed", f"Failed to get snapshot class with error {missing}", unready=False
            )
            if not deleting:
                raise error
            actions += report_error(SNAPSHOTS, volume_snapshot, error.reason, error.message, now, unready=False)
    elif not source_content(volume_snapshot):
        actions.append(patch_spec(SNAPSHOTS, volume_snapshot, {"volumeSnapshotClassName": _default_class(sync)}))
        return
    actions += _release_claim(sync, False)
    if deleting:
        _delete(sync, actions)
        return
    content = _check_content(sync)
    bound = content is not None and bound_content(volume_snapshot) and content["spec"].get("deletionPolicy") == "Delete"
    actions += set_finalizers(SNAPSHOTS, volume_snapshot, (SOURCE_FINALIZER, *((BOUND_FINALIZER,) if bound else ())))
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
    """Return the default class for the driver of the PVC's volume."""
    volume_snapshot, cause = sync.volume_snapshot, ""
    volume = volume_of(sync)
    if isinstance(volume, str):
        cause = volume
    elif not volume["spec"].get("csi"):
        cause = f"snapshotting non-CSI volumes is not supported, snapshot:{key_text(volume_snapshot)}"
    else:
        matching = [name_of(c) for c in sync.defaults if c.get("driver") == volume["spec"]["csi"].get("driver")]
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
    name, ref, text = name_of(content), content_ref(content), key_text(volume_snapshot)
    pre_provisioned = bool(source_content(volume_snapshot))
    if content["spec"]["source"].get("snapshotHandle" if pre_provisioned else "volumeHandle") is None:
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
        spec["volumeSnapshotRef"] = {**ref, "uid": uid_of(volume_snapshot)}
    name = volume_snapshot["spec"].get("volumeSnapshotClassName")
    if name is not None and content["spec"].get("volumeSnapshotClassName") != name:
        spec["volumeSnapshotClassName"] = name
    return [patch_spec(CONTENTS, content, spec)] if spec else []


def _create_content(sync: SyncContext) -> list[Action]:
    """Create its content, from which the driver's sidecar takes the snapshot; protect the PVC until then."""
    volume_snapshot = sync.volume_snapshot
    if source_content(volume_snapshot):
        raise SyncError("SnapshotContentMissing", "VolumeSnapshotContent is missing")
    meta, snapshot_class = volume_snapshot["metadata"], sync.snapshot_class
    assert snapshot_class is not None
    actions: list[Action] = []
    try:
        claim = protected_claim(sync)
        actions += set_finalizers(CLAIMS, claim, (CLAIM_FINALIZER,))
        volume = volume_of(sync)
        if isinstance(volume, str):
            raise SourceError(f"failed to get input parameters to create snapshot {meta['name']}: {quoted(volume)}")
        if not volume["spec"].get("csi"):
            raise SourceError(f"cannot find CSI PersistentVolumeSource for volume {name_of(volume)}")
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
        "volumeSnapshotClassName": name_of(snapshot_class),
        "volumeSnapshotRef": ref,
    }
    spec |= non_empty(sourceVolumeMode=volume["spec"].get("volumeMode"))
    name = dynamic_content(volume_snapshot)
    content = {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshotContent", "metadata": {"name": name}, "spec": spec}
    actions.append(Create(CONTENTS, content, IGNORE_EXISTING))
    message = f"Waiting for a snapshot {key_text(volume_snapshot)} to be created by the CSI driver."
    actions.append(normal(volume_snapshot, "CreatingSnapshot", message))
    fields: Obj = {"boundVolumeSnapshotContentName": name, "readyToUse": False, "error": None}
    return [*actions, patch_status(SNAPSHOTS, volume_snapshot, fields)]


def _release_claim(sync: SyncContext, deleting: bool) -> list[Action]:
    """Remove the PVC's finalizer if no snapshot of it is in progress. `deleting`: do not count this one."""
    claim = sync.claim
    if claim is None or CLAIM_FINALIZER not in finalizers_of(claim):
        return []
    own_name = name_of(sync.volume_snapshot)
    if any(not is_ready(s) and not (deleting and name_of(s) == own_name) for s in sync.siblings):
        return []
    return set_finalizers(CLAIMS, claim, removed=(CLAIM_FINALIZER,))


def _awaits_finalizers(volume_snapshot: Obj) -> bool:
    names = finalizers_of(volume_snapshot)
    return is_terminating(volume_snapshot) and (SOURCE_FINALIZER in names or BOUND_FINALIZER in names)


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
        actions.append(warning(volume_snapshot, "SnapshotDeletePending", text))
        return
    deletes_content = False
    if content is not None:
        actions += annotate(content, BEING_DELETED, "yes")
        deletes_content = content["spec"].get("deletionPolicy") == "Delete"
        if deletes_content and not is_terminating(content):
            actions.append(delete_object(CONTENTS, content))
    actions += _release_claim(sync, True)
    removed = (SOURCE_FINALIZER,) if deletes_content else (SOURCE_FINALIZER, BOUND_FINALIZER)
    actions += set_finalizers(SNAPSHOTS, volume_snapshot, removed=removed)


# Takes and deletes the snapshots of the simulated drivers (external-snapshotter: pkg/sidecar-controller).
#
# On a VolumeSnapshot, its content, or for all on their VolumeSnapshotClass: `sim.quorate.dev/snapshot-after` (time to take it),
# `sim.quorate.dev/upload-after` (time from then until it is ready to use), both 0s; `sim.quorate.dev/fault:
# SnapshotCreationFailed` or `SnapshotDeleteError` (while it is set). On a pre-provisioned content:
# `sim.quorate.dev/restore-size`, which also declares that the storage has a snapshot with its handle.

SNAPSHOT_AFTER, UPLOAD_AFTER, RESTORE_SIZE = (
    f"sim.quorate.dev/{name}" for name in ("snapshot-after", "upload-after", "restore-size")
)
CREATION_FAILED, DELETE_FAILED = "SnapshotCreationFailed", "SnapshotDeleteError"


class Operation(NamedTuple):
    """The snapshot being taken of a content (`uid`): its start (-1: not yet), the number of attempts, and the next one."""

    uid: str
    since: Instant = -1
    retries: int = 0
    due: Instant = 0


class SidecarContext(NamedTuple):
    """`annotated_objects`: most specific first. `size`: bytes of the source volume; None if it does not exist."""

    content: Obj
    annotated_objects: tuple[Obj, ...]
    has_class: bool
    size: int | None
    operation: Operation
    stored: StoredSnapshot | None

    def fault(self, which: str) -> bool:
        return any(annotation(obj, FAULT) == which for obj in self.annotated_objects)

    def duration(self, name: str) -> Duration:
        return next((duration(obj, name) for obj in self.annotated_objects if annotation(obj, name) is not None), 0)


def take_sidecar_snapshot(reader: Reader, key: Key, memory: Any) -> SidecarContext | None:
    content = reader.get(CONTENTS, "", key[1])
    if content is None or content["spec"].get("driver") not in DRIVERS:
        return None
    spec, ref, uid = content["spec"], content_ref(content), uid_of(content)
    name = spec.get("volumeSnapshotClassName")
    snapshot_class = reader.get(CLASSES, "", name) if name else None
    volume_snapshot = reader.get(SNAPSHOTS, ref.get("namespace") or "", ref.get("name") or "")
    annotated_objects = tuple(obj for obj in (volume_snapshot, content, snapshot_class) if obj is not None)
    handle = spec["source"].get("volumeHandle")
    volumes = reader.indexed(VOLUMES, HANDLE, f"{spec['driver']}/{handle}") if handle else ()
    size = value(capacity(volumes[0])) if volumes else None
    operation = memory if isinstance(memory, Operation) and memory.uid == uid else Operation(uid)
    stored = reader.view(StoredSnapshots).of(content)
    return SidecarContext(content, annotated_objects, snapshot_class is not None or not name, size, operation, stored)


def decide_sidecar(sync: SidecarContext, now: Instant) -> Plan:
    content = sync.content
    if _should_delete(content):
        return _delete_in_driver(sync, now)
    if status_of(content).get("readyToUse"):
        actions = annotate(content, BEING_CREATED, None)
        return Plan(tuple(actions))
    if now < sync.operation.due:
        return Plan(requeue_at=sync.operation.due, memory=sync.operation)
    if content["spec"]["source"].get("snapshotHandle"):
        return _import(sync, now)
    return _create_in_driver(sync, now)


def _should_delete(content: Obj) -> bool:
    if not is_terminating(content):
        return False
    if content["spec"]["source"].get("snapshotHandle") and not content_ref(content).get("uid"):
        return True
    return annotation(content, BEING_CREATED) is None and annotation(content, BEING_DELETED) is not None


def _retry(sync: SidecarContext, actions: list[Action], now: Instant) -> Plan:
    """Try again with back-off; the sidecar checks in the same way whether a snapshot is ready."""
    operation = sync.operation
    due = now + RETRY_BACKOFF.delay(operation.retries)
    return Plan(tuple(actions), requeue_at=due, memory=operation._replace(retries=operation.retries + 1, due=due))


def _component(content: Obj) -> str:
    return f"csi-snapshotter {content['spec']['driver']}"


def _failed(sync: SidecarContext, error: str, now: Instant) -> Plan:
    """Report the error (with another reason if the content already has a status) and retry."""
    content = sync.content
    if content.get("status") or content["spec"]["source"].get("snapshotHandle"):
        reason, message = "SnapshotContentCheckandUpdateFailed", f"Failed to check and update snapshot content: {error}"
    else:
        reason, message = "SnapshotCreationFailed", f"Failed to create snapshot: {error}"
    report = report_error(CONTENTS, content, reason, message, now, component=_component(content))
    sync = sync._replace(operation=sync.operation._replace(since=-1))
    return _retry(sync, [*annotate(content, BEING_CREATED, None), *report], now)


def _create_in_driver(sync: SidecarContext, now: Instant) -> Plan:
    content, operation = sync.content, sync.operation
    name, spec = name_of(content), content["spec"]
    if not sync.has_class:
        missing = f'volumesnapshotclass.{GROUP} "{spec["volumeSnapshotClassName"]}" not found'
        error = f"failed to get input parameters to create snapshot for content {name}: {quoted(missing)}"
        return _failed(sync, error, now)
    if spec.get("volumeSnapshotClassName") is None:
        cause = quoted(f"failed to take snapshot {name} without a snapshot class")
        return _failed(sync, f"failed to get input parameters to create snapshot for content {name}: {cause}", now)
    handle = spec["source"]["volumeHandle"]
    old_status = status_of(content)
    if not old_status.get("snapshotHandle"):
        # The driver answers once the snapshot has been taken.
        actions = annotate(content, BEING_CREATED, "yes")
        operation = operation if operation.since >= 0 else operation._replace(since=now)
        due = operation.since + sync.duration(SNAPSHOT_AFTER)
        if now < due:
            return Plan(tuple(actions), requeue_at=due, memory=operation)
        cause = ""
        if sync.fault(CREATION_FAILED):
            cause = f"rpc error: code = Internal desc = simulated fault {CREATION_FAILED}"
        elif sync.size is None:
            cause = f"rpc error: code = NotFound desc = volume {handle} does not exist"
        if cause:
            return _failed(sync, f"failed to take snapshot of the volume {handle}: {quoted(cause)}", now)
    taken = old_status["creationTime"] // 1000 if old_status.get("creationTime") is not None else now
    ready = now >= taken + sync.duration(UPLOAD_AFTER)
    handle = stable_uid(f"{spec['driver']}/snapshot/{uid_of(content)}")
    actions = _status_update(sync, handle, ready, taken, sync.size)
    actions += annotate(content, BEING_CREATED, None)
    if ready:
        return Plan(tuple(actions))
    return _retry(sync._replace(operation=operation), actions, now)


def _import(sync: SidecarContext, now: Instant) -> Plan:
    """Report a pre-provisioned snapshot as the driver lists it."""
    handle = sync.content["spec"]["source"]["snapshotHandle"]
    if sync.stored is not None:
        return Plan(tuple(_status_update(sync, handle, True, sync.stored.taken, sync.stored.size)))
    declared = annotation(sync.content, RESTORE_SIZE)
    if declared is None:
        cause = quoted(f"can not find snapshot for snapshotID {handle}")
        return _failed(sync, f"failed to list snapshot for content {name_of(sync.content)}: {cause}", now)
    try:
        size = value(declared)
    except ValueError:
        size = None
    return Plan(tuple(_status_update(sync, handle, True, now, size)))


def _status_update(sync: SidecarContext, handle: str, ready: bool, taken: Instant, size: int | None) -> list[Action]:
    old_status = status_of(sync.content)
    fields: dict[str, Any] = {}
    if old_status.get("snapshotHandle") is None:
        fields["snapshotHandle"] = handle
    if old_status.get("readyToUse") is not ready:
        fields["readyToUse"] = ready
        if ready and old_status.get("error"):
            fields["error"] = None
    if old_status.get("creationTime") is None:
        fields["creationTime"] = taken * 1000
    if old_status.get("restoreSize") is None and size:
        fields["restoreSize"] = size
    return [patch_status(CONTENTS, sync.content, fields)] if fields else []


def _delete_in_driver(sync: SidecarContext, now: Instant) -> Plan:
    content = sync.content
    if content["spec"].get("deletionPolicy") != "Delete" or status_of(content).get("snapshotHandle") is None:
        actions = set_finalizers(CONTENTS, content, removed=(CONTENT_FINALIZER,))
        return Plan(tuple(actions))
    if sync.fault(DELETE_FAILED):
        if now < sync.operation.due:
            return Plan(requeue_at=sync.operation.due, memory=sync.operation)
        text = "Failed to delete snapshot"
        return _retry(sync, [warning(content, DELETE_FAILED, text, _component(content))], now)
    empty_status = dict.fromkeys(("snapshotHandle", "readyToUse", "creationTime", "restoreSize"))
    return Plan((patch_status(CONTENTS, content, empty_status),))


SIDECAR = Controller(
    name="csi-snapshotter",
    watches=(Watch(CONTENTS, existing()),),
    indexes=(Index(VOLUMES, HANDLE, by_handle),),
    views=(StoredSnapshots,),
    take_snapshot=take_sidecar_snapshot,
    decide=decide_sidecar,
    field_manager="csi-snapshotter",
)


# Volume snapshots: their CRDs, the snapshot controller, and the sidecar of the simulated drivers.

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="snapshot-controller",
        watches=WATCHES,
        indexes=(Index(SNAPSHOTS, OF_CLAIM, by_claim), Index(CLAIMS, RESTORING, by_restored)),
        take_snapshot=take_snapshot,
        decide=decide,
        backoff=RETRY_BACKOFF,
        field_manager="snapshot-controller",
    ),
    SIDECAR,
)


def volume_snapshot_crds() -> list[Obj]:
    """Return the three CustomResourceDefinitions, as external-snapshotter 8 installs them."""
    return cast("list[Obj]", orjson.loads(Path(__file__).parent.joinpath("data/snapshot_crds.json").read_bytes()))


def snapshot_class() -> Obj:
    """Return the default VolumeSnapshotClass of `csi.sim.quorate.dev`."""
    return {
        "apiVersion": f"{GROUP}/v1",
        "kind": "VolumeSnapshotClass",
        "metadata": {"name": "standard", "annotations": {DEFAULT_CLASS: "true"}},
        "driver": DRIVER,
        "deletionPolicy": "Delete",
    }
