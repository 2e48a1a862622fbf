"""Expands volumes: first the disk, then, once a running pod has it mounted, the file system (kubernetes-csi/external-resizer).

The PVC's status shows both steps as Kubernetes 1.34 and later do: `allocatedResources`, `allocatedResourceStatuses`,
the conditions Resizing and FileSystemResizePending, and finally `capacity`.

`sim.quorate.dev/fault: ExpansionFailed` on a PVC, or for all PVCs on their StorageClass: the driver fails. With
`ExpansionOffline` it fails while a pod uses the volume. Above `sim.quorate.dev/max-size` the expansion is infeasible.
"""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import (
    CLAIMS,
    MIGRATED_TO,
    STORAGE_CLASSES,
    VOLUMES,
    annotation,
    capacity,
    claims_of,
    driver_of,
    requested_storage,
    storage_class_name,
    volume_mode,
)
from quorate.kube.clock import Duration, Instant
from quorate.kube.objects import conditions_of, field_at, has_condition, is_terminating, name_of, uid_of
from quorate.kube.pod import is_finished, node_of, phase
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.kube.times import time_text
from quorate.simulator.nodes.csi.driver import (
    DRIVERS,
    EXPAND_AFTER,
    EXPAND_DEFAULT,
    FAULT,
    MAX_SIZE,
    RESIZER,
    RETRY_BACKOFF,
    duration,
    resizer,
)
from quorate.simulator.runtime.controller import (
    Action,
    Controller,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Watch,
    existing,
    keys_of,
    normal,
    warning,
)

PENDING = "Waiting for user to (re-)start a pod to finish file system resize of volume on node."


class DriverError(NamedTuple):
    """The driver's answer to ControllerExpandVolume: a gRPC code and its description."""

    code: str
    description: str


class Snapshot(NamedTuple):
    """A bound PVC that requests more than its capacity, since `since`. `pod` is a running pod that uses it.

    `error`: why its driver cannot expand it. `delay`: until the last retry.
    """

    claim: Obj
    volume: Obj
    pod: Obj | None
    since: Instant | None
    error: DriverError | None = None
    delay: Duration = 0


def needs_resize(claim: Obj) -> bool:
    shown = field_at(claim, "status", "capacity").get("storage")
    return shown is not None and bool(claim["spec"].get("volumeName")) and compare(requested_storage(claim), shown) > 0


def _driver(volume: Obj) -> str:
    return driver_of(volume) or annotation(volume, MIGRATED_TO) or ""


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    claim = reader.get(CLAIMS, *key)
    if claim is None or not needs_resize(claim) or is_terminating(claim):
        return None
    volume = reader.get(VOLUMES, "", claim["spec"]["volumeName"])
    if volume is None or _driver(volume) not in DRIVERS:
        return None
    using = reader.indexed("pods", "claim", f"{key[0]}/{key[1]}")
    pod = next((p for p in using if phase(p) == "Running" and node_of(p)), None)
    _, since, delay = memory if memory and memory[0] == uid_of(claim) else ("", None, 0)
    storage_class = reader.get(STORAGE_CLASSES, "", storage_class_name(claim))
    is_used = any(node_of(p) and not is_finished(p) for p in using)
    return Snapshot(claim, volume, pod, since, _driver_error(claim, storage_class, is_used=is_used), delay)


def _driver_error(claim: Obj, storage_class: Obj | None, *, is_used: bool) -> DriverError | None:
    for obj in filter(None, (claim, storage_class)):
        if annotation(obj, FAULT) == "ExpansionFailed":
            return DriverError("Internal", f"simulated by {FAULT}")
        if annotation(obj, FAULT) == "ExpansionOffline" and is_used:
            return DriverError("FailedPrecondition", "the volume is in use")
        with suppress(ValueError):  # An invalid annotation counts as none.
            if (limit := annotation(obj, MAX_SIZE)) and compare(requested_storage(claim), limit) > 0:
                return DriverError("OutOfRange", f"a volume can have at most {limit}")
    return None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    claim, volume = snapshot.claim, snapshot.volume
    since = now if snapshot.since is None else snapshot.since
    known = (uid_of(claim), since, 0)
    if compare(capacity(volume), requested_storage(claim)) < 0:
        if snapshot.delay and snapshot.error is None and _was_in_use(claim):
            # The volume has to stay unused until the driver is done, which a pod that is replaced at once prevents.
            return Plan(requeue_at=now + EXPAND_DEFAULT, memory=(uid_of(claim), now, 0))
        due = since + duration(claim, EXPAND_AFTER, EXPAND_DEFAULT)
        if now < due:
            return Plan(requeue_at=due, memory=known)
        if snapshot.error:
            delay = RETRY_BACKOFF.next_delay(snapshot.delay)
            return Plan(
                _fail(claim, volume, snapshot.error, now),
                requeue_at=now + delay,
                memory=(known[0], now - EXPAND_DEFAULT, delay),
            )
        return Plan(_expand_disk(claim, volume, now), memory=known)
    if volume_mode(claim) != "Block" and snapshot.pod is None:
        return Plan(
            () if has_condition(claim, "FileSystemResizePending") else (_require_fs_resize(claim, now),), memory=known
        )
    return Plan(_finish(claim, volume, snapshot.pod, now))


def _was_in_use(claim: Obj) -> bool:
    return any("FailedPrecondition" in (c.get("message") or "") for c in conditions_of(claim))


def _status(claim: Obj, status: Obj) -> Patch:
    return Patch(Ref.of(CLAIMS, claim), {"status": status}, subresource="status")


def _progress(claim: Obj, state: str, conditions: list[Obj] | None) -> Patch:
    allocated = {
        "allocatedResources": {"storage": requested_storage(claim)},
        "allocatedResourceStatuses": {"storage": state},
    }
    return _status(claim, {**allocated, "conditions": conditions})


def _conditions(claim: Obj, new: Obj | None) -> list[Obj] | None:
    """Return the PVC's conditions with those of resizing replaced by `new`; None if none is left."""
    old = conditions_of(claim)
    kept = [c for c in old if c["type"] not in ("Resizing", "FileSystemResizePending", "ControllerResizeError")]
    return ([*kept, new] if new else kept) or None


def _condition(type_: str, now: Instant, message: str = "") -> Obj:
    out: Obj = {"type": type_, "status": "True", "lastProbeTime": None, "lastTransitionTime": time_text(now)}
    return {**out, "message": message} if message else out


def _event(claim: Obj, volume: Obj, reason: str, message: str) -> RecordEvent:
    """Each driver has its own resizer, which is the event source."""
    return normal(claim, reason, message, component=resizer(_driver(volume)))


def _fail(claim: Obj, volume: Obj, answer: DriverError, now: Instant) -> tuple[Action, ...]:
    """The driver returns an error. A repeated one does not change the PVC's status."""
    name, driver = name_of(volume), _driver(volume)
    error = f"rpc error: code = {answer.code} desc = {answer.description}"
    message = f'resize volume "{name}" by resizer "{driver}" failed: {error}'
    events = (
        _event(claim, volume, "Resizing", f"External resizer is resizing volume {name}"),
        warning(claim, "VolumeResizeFailed", message, component=resizer(driver)),
    )
    failed = _condition("ControllerResizeError", now, f"failed to expand pvc with {error}")
    is_same_request = field_at(claim, "status", "allocatedResources").get("storage") == requested_storage(claim)
    if is_same_request and any(c.get("message") == failed["message"] for c in conditions_of(claim)):
        return events
    state = "ControllerResizeInfeasible" if answer.code == "OutOfRange" else "ControllerResizeInProgress"
    conditions = [*(_conditions(claim, _condition("Resizing", now)) or ()), failed]
    return (_progress(claim, state, conditions), *events)


def _expand_disk(claim: Obj, volume: Obj, now: Instant) -> tuple[Action, ...]:
    """The controller's part: expand the disk and update the volume object."""
    wanted, name = requested_storage(claim), name_of(volume)

    grown = Patch(Ref(VOLUMES, "", name), {"spec": {"capacity": {"storage": wanted}}})
    first = (
        _progress(claim, "ControllerResizeInProgress", _conditions(claim, _condition("Resizing", now))),
        _event(claim, volume, "Resizing", f"External resizer is resizing volume {name}"),
        grown,
    )
    if volume_mode(claim) == "Block":
        return first
    return (
        *first,
        _require_fs_resize(claim, now),
        _event(claim, volume, "FileSystemResizeRequired", "Require file system resize of volume on node"),
    )


def _require_fs_resize(claim: Obj, now: Instant) -> Patch:
    resizing = _conditions(claim, _condition("Resizing", now)) or []
    return _progress(claim, "NodeResizePending", [*resizing, _condition("FileSystemResizePending", now, PENDING)])


def _finish(claim: Obj, volume: Obj, pod: Obj | None, now: Instant) -> tuple[Action, ...]:
    """The node's part: expand the file system under the running pod. A block device needs none."""
    status = {
        "capacity": {"storage": requested_storage(claim)},
        "allocatedResources": {"storage": requested_storage(claim)},
        "allocatedResourceStatuses": None,
        "conditions": _conditions(claim, None),
    }
    if pod is None or volume_mode(claim) == "Block":
        return (_status(claim, status), _event(claim, volume, "VolumeResizeSuccessful", "Resize volume succeeded"))
    node, name = pod["spec"]["nodeName"], name_of(volume)
    message = f'MountVolume.NodeExpandVolume succeeded for volume "{name}" {node}'
    return (
        _status(claim, status),
        RecordEvent(pod, "Normal", "FileSystemResizeSuccessful", message, component="kubelet", host=node),
        RecordEvent(claim, "Normal", "FileSystemResizeSuccessful", message, component="kubelet", host=node),
    )


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the PVCs to expand of a pod that has started to run, or is gone."""
    if new is None and old is not None:
        return keys_of(filter(needs_resize, claims_of(reader, old)))
    if new is None or phase(new) != "Running" or (old is not None and phase(old) == "Running"):
        return ()
    return keys_of(filter(needs_resize, claims_of(reader, new)))


CONTROLLER = Controller(
    name=RESIZER,
    watches=(Watch(CLAIMS, existing(needs_resize)), Watch("pods", pod_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
    account="csi-resizer",
    field_manager="csi-resizer",
)
