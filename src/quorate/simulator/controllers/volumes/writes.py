"""The writes that bind and release claims and volumes. Each changes one thing; unnecessary ones are left out."""

from functools import lru_cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import BIND_COMPLETED, BOUND_BY_CONTROLLER, annotation, capacity, with_claim_ref
from quorate.kube.clock import Instant
from quorate.kube.quantity import compare
from quorate.kube.times import time_text
from quorate.simulator.runtime.plan import NO_EVENTS, Action, ActionEvents, Patch, RecordEvent, Ref, Update

VOLUMES, CLAIMS = "persistentvolumes", "persistentvolumeclaims"


def phase(obj: Obj) -> str:
    return (obj.get("status") or {}).get("phase") or ""


def bind(volume: Obj, claim: Obj, now: Instant) -> tuple[Action, ...]:
    """Bind volume and claim, the volume first, so that a claim never refers to a volume without claimRef.

    After a failed request the next sync does the rest.
    """
    actions: list[Action] = []
    new_volume = with_claim_ref(volume, claim)
    if new_volume is not volume:
        actions.append(Update(VOLUMES, new_volume))
    if phase(volume) != "Bound":
        actions.append(update_volume_phase(volume, "Bound", now))
    new_claim = _with_volume_name(claim, volume)
    if new_claim is not claim:
        actions.append(Update(CLAIMS, new_claim))
    actions.extend(update_claim_status(claim, "Bound", volume))
    return tuple(actions)


def _with_volume_name(claim: Obj, volume: Obj) -> Obj:
    name, old = volume["metadata"]["name"], claim["metadata"].get("annotations") or ()
    updated, annotations = claim, []
    if claim["spec"].get("volumeName") != name:
        updated = {**claim, "spec": {**claim["spec"], "volumeName": name}}
        if BOUND_BY_CONTROLLER not in old:
            annotations.append((BOUND_BY_CONTROLLER, "yes"))
    if BIND_COMPLETED not in old:
        annotations.append((BIND_COMPLETED, "yes"))
    return annotated(updated, *annotations) if annotations else updated


def annotated(claim: Obj, *new: tuple[str, str]) -> Obj:
    """Return the claim with these annotations. Claims with equal annotations share them."""
    meta = claim["metadata"]
    old = meta.get("annotations")
    return {**claim, "metadata": {**meta, "annotations": _annotations((*old.items(), *new) if old else new)}}


@lru_cache(maxsize=256)
def _annotations(items: tuple[tuple[str, str], ...]) -> Obj:
    return dict(items)


def unbind(volume: Obj, now: Instant) -> tuple[Action, ...]:
    """Undo a binding. The controller's own claimRef is removed; a user's reservation loses only its uid."""
    spec, meta = dict(volume["spec"]), dict(volume["metadata"])
    if annotation(volume, BOUND_BY_CONTROLLER) is not None:
        del spec["claimRef"]
        annotations = {k: v for k, v in meta["annotations"].items() if k != BOUND_BY_CONTROLLER}
        meta["annotations"] = annotations
        if not annotations:
            del meta["annotations"]
    else:
        spec["claimRef"] = {k: v for k, v in spec["claimRef"].items() if k != "uid"}
    actions: tuple[Action, ...] = (Update(VOLUMES, {**volume, "metadata": meta, "spec": spec}),)
    return actions if phase(volume) == "Available" else (*actions, update_volume_phase(volume, "Available", now))


def update_volume_phase(
    volume: Obj, new_phase: str, now: Instant, message: str = "", event: RecordEvent | None = None
) -> Patch:
    """Set a volume's phase, its transition time and message; "" removes the message."""
    status: dict[str, Any] = {"phase": new_phase, "lastPhaseTransitionTime": time_text(now)}
    if message or (volume.get("status") or {}).get("message"):
        status["message"] = message or None
    return _status_patch(Ref(VOLUMES, "", volume["metadata"]["name"]), status, event)


def _status_patch(ref: Ref, status: Obj, event: RecordEvent | None) -> Patch:
    return Patch(ref, {"status": status}, "merge", "status", NO_EVENTS if event is None else ActionEvents(event))


def update_claim_status(
    claim: Obj, new_phase: str, volume: Obj | None, event: RecordEvent | None = None
) -> tuple[Patch, ...]:
    """Set a claim's phase, and accessModes and capacity of its volume; () if nothing changes.

    The capacity is copied only when the claim becomes Bound: later it differs while the file system is expanded.
    """
    status = claim.get("status") or {}
    changes: dict[str, Any] = {}
    if status.get("phase") != new_phase:
        changes["phase"] = new_phase
    if volume is None:
        for field in ("accessModes", "capacity"):
            if status.get(field):
                changes[field] = None
    else:
        if status.get("accessModes") != volume["spec"].get("accessModes"):
            changes["accessModes"] = volume["spec"].get("accessModes")
        if "phase" in changes:
            old_capacity = (status.get("capacity") or {}).get("storage")
            if old_capacity is None or compare(old_capacity, capacity(volume)) != 0:
                changes["capacity"] = volume["spec"].get("capacity")
            attributes = volume["spec"].get("volumeAttributesClassName")
            if attributes and status.get("currentVolumeAttributesClassName") != attributes:
                changes["currentVolumeAttributesClassName"] = attributes
    if not changes:
        return ()
    return (_status_patch(Ref.of(CLAIMS, claim), changes, event),)
