"""Attaches and detaches volumes for VolumeAttachments (kubernetes-csi/external-attacher), of every driver.

On a volume, or on its PVC: `sim.quorate.dev/attach-after` and `sim.quorate.dev/detach-after` (durations, default 0s),
and `sim.quorate.dev/fault: AttachFailed` or `DetachFailed` (while it is set).
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import (
    ATTACHMENTS_BY_VOLUME,
    CLAIMS,
    VOLUME_ATTACHMENTS,
    VOLUMES,
    annotation,
    by_volume,
    is_attached,
    node_of,
    volume_of,
)
from quorate.kube.clock import Instant
from quorate.kube.objects import field_at, finalizers_of, is_terminating, name_of, uid_of
from quorate.kube.ports import Reader, Subresource
from quorate.kube.times import time_text
from quorate.simulator.nodes.csi.driver import FAULT, RETRY_BACKOFF, duration
from quorate.simulator.runtime.controller import (
    IGNORE_NOT_FOUND,
    NOTHING,
    Controller,
    Index,
    Key,
    Patch,
    Plan,
    Ref,
    Watch,
    existing,
)

ATTACH_AFTER, DETACH_AFTER = "sim.quorate.dev/attach-after", "sim.quorate.dev/detach-after"
NODE_ID = "csi.alpha.kubernetes.io/node-id"


class Operation(NamedTuple):
    """An attach or detach in progress: its start, number of failures, and next attempt."""

    uid: str
    detach: bool
    since: Instant
    failures: int = 0
    due: Instant = 0


class Snapshot(NamedTuple):
    """`annotated_objects`: the volume and its PVC, if they exist."""

    attachment: Obj
    annotated_objects: tuple[Obj, ...]
    operation: Operation | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    attachment = reader.get(VOLUME_ATTACHMENTS, "", key[1])
    if attachment is None:
        return None
    detach = is_terminating(attachment)
    if not detach and is_attached(attachment):
        return None
    volume = reader.get(VOLUMES, "", volume_of(attachment))
    ref = field_at(volume, "spec", "claimRef")
    claim = reader.get(CLAIMS, ref.get("namespace", ""), ref.get("name", "")) if ref else None
    same = isinstance(memory, Operation) and (memory.uid, memory.detach) == (uid_of(attachment), detach)
    annotated_objects = tuple(obj for obj in (volume, claim) if obj is not None)
    return Snapshot(attachment, annotated_objects, memory if same else None)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    attachment = snapshot.attachment
    meta = attachment["metadata"]
    detach = bool(meta.get("deletionTimestamp"))
    own = finalizer(attachment)
    if detach and own not in (meta.get("finalizers") or ()):
        return NOTHING
    operation = snapshot.operation or Operation(meta["uid"], detach, now)
    due = operation.since + max(
        (duration(obj, DETACH_AFTER if detach else ATTACH_AFTER) for obj in snapshot.annotated_objects), default=0
    )
    first_actions = () if detach or own in (meta.get("finalizers") or ()) else (_add_finalizer(attachment),)
    if now < max(due, operation.due):
        return Plan(first_actions, requeue_at=max(due, operation.due), memory=operation)
    fault = "DetachFailed" if detach else "AttachFailed"
    if any(annotation(obj, FAULT) == fault for obj in snapshot.annotated_objects):
        wait = RETRY_BACKOFF.delay(operation.failures)
        operation = operation._replace(failures=operation.failures + 1, due=now + wait)
        error = {"time": time_text(now), "message": f"rpc error: code = Internal desc = simulated fault {fault}"}
        report = _status(attachment, {"detachError" if detach else "attachError": error})
        return Plan((*first_actions, report), requeue_at=operation.due, memory=operation)
    if detach:
        kept = [f for f in meta.get("finalizers") or () if f != own] or None
        return Plan((_patch(attachment, {"metadata": {"finalizers": kept}}),))
    return Plan((*first_actions, _status(attachment, {"attached": True, "attachError": None})))


def finalizer(attachment: Obj) -> str:
    """external-attacher/disk-csi-sim-quorate-dev"""
    return f"external-attacher/{attachment['spec']['attacher'].replace('.', '-')}"


def _add_finalizer(attachment: Obj) -> Patch:
    """The finalizer keeps the object until the volume is detached."""
    finalizers = [*finalizers_of(attachment), finalizer(attachment)]
    meta = {"finalizers": finalizers, "annotations": {NODE_ID: node_of(attachment)}}
    return _patch(attachment, {"metadata": meta})


def _status(attachment: Obj, status: Obj) -> Patch:
    return _patch(attachment, {"status": status}, "status")


def _patch(attachment: Obj, body: Obj, subresource: Subresource = "") -> Patch:
    return Patch(Ref.of(VOLUME_ATTACHMENTS, attachment), body, subresource=subresource, events=IGNORE_NOT_FOUND)


def annotations_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the attachments of the volume if the annotations of it or its PVC changed."""
    if old is None or new is None or old["metadata"].get("annotations") == new["metadata"].get("annotations"):
        return ()
    name = name_of(new) if new["kind"] == "PersistentVolume" else new["spec"].get("volumeName")
    if not name:
        return ()
    return [("", name_of(a)) for a in reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, name)]


CONTROLLER = Controller(
    name="csi-attacher",
    watches=(
        Watch(VOLUME_ATTACHMENTS, existing()),
        Watch(CLAIMS, annotations_changed),
        Watch(VOLUMES, annotations_changed),
    ),
    indexes=(Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, by_volume),),
    take_snapshot=take_snapshot,
    decide=decide,
    field_manager="csi-attacher",
)
