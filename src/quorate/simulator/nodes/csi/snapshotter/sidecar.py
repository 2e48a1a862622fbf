"""Takes and deletes the snapshots of the simulated drivers (external-snapshotter: pkg/sidecar-controller).

On a VolumeSnapshot, its content, or for all on their VolumeSnapshotClass: `sim.quorate.dev/snapshot-after` (time to take it),
`sim.quorate.dev/upload-after` (time from then until it is ready to use), both 0s; `sim.quorate.dev/fault:
SnapshotCreationFailed` or `SnapshotDeleteError` (while it is set). On a pre-provisioned content:
`sim.quorate.dev/restore-size`.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import annotation, capacity
from quorate.kube.clock import Duration, Instant
from quorate.kube.patch.json_patch import quoted
from quorate.kube.ports import Reader
from quorate.kube.quantity import value
from quorate.kube.volume_snapshots import (
    BEING_CREATED,
    BEING_DELETED,
    CLASSES,
    CONTENT_FINALIZER,
    CONTENTS,
    GROUP,
    HANDLE,
    SNAPSHOTS,
    by_handle,
    content_ref,
    status_of,
)
from quorate.simulator.nodes.csi.driver import DRIVERS, FAULT, RETRY_BACKOFF, duration, stable_uid
from quorate.simulator.nodes.csi.snapshotter import writes
from quorate.simulator.runtime.controller import Controller, Index, Watch
from quorate.simulator.runtime.plan import NOTHING, Action, Key, Plan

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


@dataclass(frozen=True, slots=True)
class SyncContext:
    """`annotated_objects`: most specific first. `size`: bytes of the source volume; None if it does not exist."""

    content: Obj
    annotated_objects: tuple[Obj, ...]
    has_class: bool
    size: int | None
    operation: Operation

    def fault(self, which: str) -> bool:
        return any(annotation(obj, FAULT) == which for obj in self.annotated_objects)

    def duration(self, name: str) -> Duration:
        return next((duration(obj, name) for obj in self.annotated_objects if annotation(obj, name) is not None), 0)


def take_snapshot(reader: Reader, key: Key, memory: Any) -> SyncContext | None:
    content = reader.get(CONTENTS, "", key[1])
    if content is None or content["spec"].get("driver") not in DRIVERS:
        return None
    spec, ref, uid = content["spec"], content_ref(content), content["metadata"]["uid"]
    name = spec.get("volumeSnapshotClassName")
    snapshot_class = reader.get(CLASSES, "", name) if name else None
    volume_snapshot = reader.get(SNAPSHOTS, ref.get("namespace") or "", ref.get("name") or "")
    annotated_objects = tuple(obj for obj in (volume_snapshot, content, snapshot_class) if obj is not None)
    handle = spec["source"].get("volumeHandle")
    volumes = reader.indexed("persistentvolumes", HANDLE, f"{spec['driver']}/{handle}") if handle else ()
    size = value(capacity(volumes[0])) if volumes else None
    operation = memory if isinstance(memory, Operation) and memory.uid == uid else Operation(uid)
    return SyncContext(content, annotated_objects, snapshot_class is not None or not name, size, operation)


def decide(sync: SyncContext, now: Instant) -> Plan:
    content = sync.content
    if _should_delete(content):
        return _delete(sync, now)
    if status_of(content).get("readyToUse"):
        actions = writes.annotate(content, BEING_CREATED, None)
        return Plan(tuple(actions)) if actions else NOTHING
    if now < sync.operation.due:
        return Plan(requeue_at=sync.operation.due, memory=sync.operation)
    if content["spec"]["source"].get("snapshotHandle"):
        return _import(sync, now)
    return _create(sync, now)


def _should_delete(content: Obj) -> bool:
    if not content["metadata"].get("deletionTimestamp"):
        return False
    if content["spec"]["source"].get("snapshotHandle") and not content_ref(content).get("uid"):
        return True
    return annotation(content, BEING_CREATED) is None and annotation(content, BEING_DELETED) is not None


def _retry(sync: SyncContext, actions: list[Action], now: Instant) -> Plan:
    """Try again with back-off; the sidecar checks in the same way whether a snapshot is ready."""
    operation = sync.operation
    due = now + RETRY_BACKOFF.delay(operation.retries)
    return Plan(tuple(actions), requeue_at=due, memory=operation._replace(retries=operation.retries + 1, due=due))


def _component(content: Obj) -> str:
    return f"csi-snapshotter {content['spec']['driver']}"


def _failed(sync: SyncContext, error: str, now: Instant) -> Plan:
    """Report the error (with another reason if the content already has a status) and retry."""
    content = sync.content
    if content.get("status"):
        reason, message = "SnapshotContentCheckandUpdateFailed", f"Failed to check and update snapshot content: {error}"
    else:
        reason, message = "SnapshotCreationFailed", f"Failed to create snapshot: {error}"
    report = writes.report_error(CONTENTS, content, reason, message, now, component=_component(content))
    sync = SyncContext(content, sync.annotated_objects, sync.has_class, sync.size, sync.operation._replace(since=-1))
    return _retry(sync, [*writes.annotate(content, BEING_CREATED, None), *report], now)


def _create(sync: SyncContext, now: Instant) -> Plan:
    content, operation = sync.content, sync.operation
    name, spec = content["metadata"]["name"], content["spec"]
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
        actions = writes.annotate(content, BEING_CREATED, "yes")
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
    handle = stable_uid(f"{spec['driver']}/snapshot/{content['metadata']['uid']}")
    actions = _status_update(sync, handle, ready, taken, sync.size)
    actions += writes.annotate(content, BEING_CREATED, None)
    if ready:
        return Plan(tuple(actions))
    return _retry(SyncContext(content, sync.annotated_objects, True, sync.size, operation), actions, now)


def _import(sync: SyncContext, now: Instant) -> Plan:
    """Report a pre-provisioned snapshot, which the driver already has."""
    text = annotation(sync.content, RESTORE_SIZE)
    try:
        size = value(text) if text is not None else None
    except ValueError:
        size = None
    handle = sync.content["spec"]["source"]["snapshotHandle"]
    return Plan(tuple(_status_update(sync, handle, True, now, size)))


def _status_update(sync: SyncContext, handle: str, ready: bool, taken: Instant, size: int | None) -> list[Action]:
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
    return [writes.patch_status(CONTENTS, sync.content, fields)] if fields else []


def _delete(sync: SyncContext, now: Instant) -> Plan:
    content = sync.content
    if content["spec"].get("deletionPolicy") != "Delete" or status_of(content).get("snapshotHandle") is None:
        actions = writes.set_finalizers(CONTENTS, content, removed=(CONTENT_FINALIZER,))
        return Plan(tuple(actions)) if actions else NOTHING
    if sync.fault(DELETE_FAILED):
        if now < sync.operation.due:
            return Plan(requeue_at=sync.operation.due, memory=sync.operation)
        text = "Failed to delete snapshot"
        return _retry(sync, [writes.event(content, "Warning", DELETE_FAILED, text, _component(content))], now)
    empty_status = dict.fromkeys(("snapshotHandle", "readyToUse", "creationTime", "restoreSize"))
    return Plan((writes.patch_status(CONTENTS, content, empty_status),))


def content_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (("", new["metadata"]["name"]),) if new is not None else ()


CONTROLLER = Controller(
    name="csi-snapshotter",
    watches=(Watch(CONTENTS, content_changed),),
    indexes=(Index("persistentvolumes", HANDLE, by_handle),),
    take_snapshot=take_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:csi-snapshotter",
    field_manager="csi-snapshotter",
)
