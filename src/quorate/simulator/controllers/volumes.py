"""PersistentVolumeClaims and PersistentVolumes, apart from their binding: protection, expansion, ephemeral PVCs."""

from collections.abc import Iterable
from functools import partial
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import (
    BETA_STORAGE_PROVISIONER,
    BIND_COMPLETED,
    BOUND_BY_CONTROLLER,
    CLAIM_PROTECTION,
    CLAIMS,
    PROVISIONED_BY,
    SELECTED_NODE,
    STORAGE_CLASSES,
    STORAGE_PROVISIONER,
    VOLUME_PROTECTION,
    VOLUMES,
    access_modes_match,
    annotation,
    attributes_class,
    capacity,
    claims_of,
    default_class,
    has_class,
    is_available_for,
    is_volume_bound_to,
    requested_storage,
    satisfies_claim,
    storage_class_name,
    volume_mode,
    waits_for_consumer,
    with_annotations,
    with_claim_ref,
)
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import (
    annotations_of,
    controller_reference,
    finalizers_of,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    owners_of,
    spec_of,
    status_of,
    uid_of,
    without,
)
from quorate.kube.pod import is_finished, node_of, phase
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare, value
from quorate.kube.times import time_text
from quorate.simulator.runtime.controller import (
    NO_EVENTS,
    NOTHING,
    Action,
    ActionEvents,
    Controller,
    Create,
    Delete,
    Index,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Update,
    Watch,
    existing,
    keys_of,
    normal,
    warning,
)

# Bind PVCs to volumes and reclaim released volumes (Kubernetes: pkg/controller/volume/persistentvolume).

# The snapshots of PVCs and volumes. Both share one queue: a volume's key has no namespace.

LastEvent = tuple[str, str, int]
"""The last event about a waiting PVC: (uid of the PVC, message, time)."""


class ClaimState(NamedTuple):
    """`volume`: the one in spec.volumeName. `candidates`: volumes that are free or reserved for the PVC."""

    claim: Obj
    volume: Obj | None = None
    candidates: tuple[Obj, ...] = ()
    storage_class: Obj | None = None
    default_class: Obj | None = None
    pods: tuple[str, ...] = ()
    """Names of unscheduled pods that use the PVC."""
    last_event: LastEvent | None = None


class VolumeState(NamedTuple):
    """`claim`: the one in spec.claimRef; None if missing or if its uid differs."""

    volume: Obj
    claim: Obj | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> ClaimState | VolumeState | None:
    """Return None for an object that does not exist, or whose binding is complete."""
    namespace, name = key
    if namespace:
        claim = reader.get(CLAIMS, namespace, name)
        return None if claim is None else _claim_state(reader, claim, memory)
    volume = reader.get(VOLUMES, "", name)
    if volume is None:
        return None
    ref = volume["spec"].get("claimRef") or {}
    claim = reader.get(CLAIMS, ref["namespace"], ref["name"]) if ref.get("uid") else None
    if claim is None or uid_of(claim) != ref["uid"]:
        return VolumeState(volume, None)
    return None if _is_complete(claim, volume) else VolumeState(volume, claim)


def _is_complete(claim: Obj, volume: Obj) -> bool:
    """Whether the two refer to each other, and all that `writes.bind` sets is set."""
    meta, status, spec = claim["metadata"], claim.get("status"), volume["spec"]
    if not status or status.get("phase") != "Bound" or phase(volume) != "Bound":
        return False
    ref = spec.get("claimRef") or {}
    return (
        claim["spec"].get("volumeName") == name_of(volume)
        and (ref.get("uid"), ref.get("namespace"), ref.get("name")) == (meta["uid"], meta["namespace"], meta["name"])
        and status.get("accessModes") == spec.get("accessModes")
        and BIND_COMPLETED in (meta.get("annotations") or ())
    )


def _claim_state(reader: Reader, claim: Obj, memory: Any) -> ClaimState | None:
    meta = claim["metadata"]
    last_event: LastEvent | None = memory if memory and memory[0] == meta["uid"] else None
    volume_name = claim["spec"].get("volumeName")
    if volume_name or BIND_COMPLETED in (meta.get("annotations") or ()):
        volume = reader.get(VOLUMES, "", volume_name) if volume_name else None
        if volume is not None and _is_complete(claim, volume):
            return None
        return ClaimState(claim, volume, last_event=last_event)
    class_name = storage_class_name(claim)
    storage_class = reader.get(STORAGE_CLASSES, "", class_name)
    claim_key = f"{meta['namespace']}/{meta['name']}"
    reserved = reader.indexed(VOLUMES, RESERVED_FOR_CLAIM.name, claim_key)
    pods: tuple[str, ...] = ()
    free: Iterable[Obj] = ()
    if waits_for_consumer(storage_class):
        pods_of_claim = reader.indexed("pods", "claim", claim_key)
        unscheduled = [p for p in pods_of_claim if not node_of(p) and not is_finished(p)]
        if last_event is None:
            # The first sync of a PVC does not see pods created after it.
            unscheduled = [p for p in unscheduled if _version(p) < _version(claim)]
        pods = tuple(name_of(p) for p in unscheduled)
    else:
        free = reader.indexed(VOLUMES, FREE_IN_CLASS.name, class_name)
    default = None if class_name or has_class(claim) else default_class(reader.list(STORAGE_CLASSES))
    return ClaimState(claim, None, (*reserved, *free), storage_class, default, pods, last_event)


def _version(obj: Obj) -> int:
    version = obj["metadata"]["resourceVersion"]
    return int(version) if version.isdigit() else 0


def _reserved_for(volume: Obj) -> Iterable[str]:
    ref = volume["spec"].get("claimRef")
    return (f"{ref.get('namespace')}/{ref.get('name')}",) if ref else ()


def _free_in_class(volume: Obj) -> Iterable[str]:
    return () if volume["spec"].get("claimRef") else (storage_class_name(volume),)


RESERVED_FOR_CLAIM = Index(VOLUMES, "binder-reserved", _reserved_for)
FREE_IN_CLASS = Index(VOLUMES, "binder-free", _free_in_class)


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The PVC; if deleted, its volume, which is then released."""
    if new is not None:
        return (key_of(new),)
    assert old is not None
    volume_name = old["spec"].get("volumeName")
    return (("", volume_name),) if volume_name else ()


def volume_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volume, and the PVC that waits for it or has just lost it."""
    volume = new or old or {}
    keys: list[Key] = [("", name_of(volume))] if new is not None else []
    old_ref, new_ref = old["spec"].get("claimRef") if old is not None else None, volume["spec"].get("claimRef")
    for claim_ref in (new_ref,) if old_ref is new_ref else (old_ref, new_ref):
        if not claim_ref or not claim_ref.get("name"):
            continue
        key = (claim_ref.get("namespace") or "", claim_ref["name"])
        claim = reader.get(CLAIMS, *key)
        if claim is None or key in keys:
            continue
        if new is None or not claim["spec"].get("volumeName") or old_ref != new_ref:
            keys.append(key)
    return keys


WATCHES = (Watch(CLAIMS, claim_changed), Watch(VOLUMES, volume_changed))


# Find the volume for a PVC (Kubernetes: the binder's index by access modes, FindMatchingVolume).


def find_matching_volume(claim: Obj, volumes: Iterable[Obj], delayed: bool) -> Obj | None:
    """Return the volume reserved for the PVC, or else the smallest available one that fits.

    Volumes with fewer access modes are preferred over smaller ones with more. With `delayed` (WaitForFirstConsumer) only a
    reserved volume is returned: the scheduler chooses among the others.
    """
    candidates = [volume for volume in volumes if access_modes_match(claim, volume) and satisfies_claim(volume, claim)]

    for modes in sorted({_access_modes(volume) for volume in candidates}):
        group = [volume for volume in candidates if _access_modes(volume) == modes]
        reserved = next((volume for volume in group if is_volume_bound_to(volume, claim)), None)
        if reserved is not None:
            return reserved
        available = [] if delayed else [volume for volume in group if is_available_for(volume, claim)]
        if available:
            return min(available, key=lambda volume: (value(capacity(volume)), name_of(volume)))
    return None


def _access_modes(volume: Obj) -> tuple[int, tuple[str, ...]]:
    modes = tuple(sorted(set(volume["spec"].get("accessModes") or ())))
    return len(modes), modes


def check_volume_satisfies_claim(claim: Obj, volume: Obj) -> str:
    """Return why a PVC cannot be bound to the volume that it requests by name; "" if it can."""
    if is_terminating(volume):
        return f'the volume is marked for deletion "{name_of(volume)}"'
    if compare(capacity(volume), requested_storage(claim)) < 0:
        return "requested PV is too small"
    if storage_class_name(volume) != storage_class_name(claim):
        return "storageClassName does not match"
    if attributes_class(volume) != attributes_class(claim):
        return "volumeAttributesClassName does not match"
    if volume_mode(volume) != volume_mode(claim):
        return "incompatible volumeMode"
    if not access_modes_match(claim, volume):
        return "incompatible accessMode"
    return ""


# The writes that bind and release PVCs and volumes. Each changes one thing; unnecessary ones are left out.


def bind(volume: Obj, claim: Obj, now: Instant) -> tuple[Action, ...]:
    """Bind volume and PVC, the volume first, so that a PVC never refers to a volume without claimRef.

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
    name, old = name_of(volume), annotations_of(claim)
    updated, annotations = claim, {}
    if claim["spec"].get("volumeName") != name:
        updated = {**claim, "spec": {**claim["spec"], "volumeName": name}}
        if BOUND_BY_CONTROLLER not in old:
            annotations[BOUND_BY_CONTROLLER] = "yes"
    if BIND_COMPLETED not in old:
        annotations[BIND_COMPLETED] = "yes"
    return with_annotations(updated, annotations) if annotations else updated


def unbind(volume: Obj, now: Instant) -> tuple[Action, ...]:
    """Undo a binding. The controller's own claimRef is removed; a user's reservation loses only its uid."""
    spec, meta = dict(volume["spec"]), dict(volume["metadata"])
    if annotation(volume, BOUND_BY_CONTROLLER) is not None:
        del spec["claimRef"]
        annotations = without(meta["annotations"], BOUND_BY_CONTROLLER)
        meta["annotations"] = annotations
        if not annotations:
            del meta["annotations"]
    else:
        spec["claimRef"] = without(spec["claimRef"], "uid")
    actions: tuple[Action, ...] = (Update(VOLUMES, {**volume, "metadata": meta, "spec": spec}),)
    return actions if phase(volume) == "Available" else (*actions, update_volume_phase(volume, "Available", now))


def update_volume_phase(
    volume: Obj, new_phase: str, now: Instant, message: str = "", event: RecordEvent | None = None
) -> Patch:
    """Set a volume's phase, its transition time and message; "" removes the message."""
    status: dict[str, Any] = {"phase": new_phase, "lastPhaseTransitionTime": time_text(now)}
    if message or status_of(volume).get("message"):
        status["message"] = message or None
    return _status_patch(Ref(VOLUMES, "", name_of(volume)), status, event)


def _status_patch(ref: Ref, status: Obj, event: RecordEvent | None) -> Patch:
    return Patch(ref, {"status": status}, "merge", "status", NO_EVENTS if event is None else ActionEvents(event))


def update_claim_status(
    claim: Obj, new_phase: str, volume: Obj | None, event: RecordEvent | None = None
) -> tuple[Patch, ...]:
    """Set a PVC's phase, and accessModes and capacity of its volume; () if nothing changes.

    The capacity is copied only when the PVC becomes Bound: later it differs while the file system is expanded.
    """
    status = status_of(claim)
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


RESYNC_PERIOD = 15 * SECOND
"""How often a waiting PVC is synced: the controller has no watch for new volumes or classes that would fit."""


def decide(snapshot: ClaimState | VolumeState, now: Instant) -> Plan:
    if isinstance(snapshot, VolumeState):
        return Plan(sync_volume(snapshot, now))
    if BIND_COMPLETED in annotations_of(snapshot.claim):
        return Plan(sync_bound_claim(snapshot, now))
    if snapshot.claim["spec"].get("volumeName"):
        return _sync_claim_with_volume_name(snapshot, now)
    return _sync_unbound_claim(snapshot, now)


# -- PVCs


def _sync_unbound_claim(snapshot: ClaimState, now: Instant) -> Plan:
    """Bind a PVC to a matching volume, or provision one."""
    claim = snapshot.claim
    delayed = waits_for_consumer(snapshot.storage_class)
    volume = find_matching_volume(claim, snapshot.candidates, delayed)
    if volume is not None:
        return Plan(bind(volume, claim, now))
    if snapshot.default_class is not None:
        spec = {**claim["spec"], "storageClassName": name_of(snapshot.default_class)}
        return Plan((Update(CLAIMS, {**claim, "spec": spec}),))
    if delayed and not annotation(claim, SELECTED_NODE):
        return _wait(snapshot, now, _wait_for_pod_event(snapshot))
    if storage_class_name(claim):
        return _provision_claim(snapshot, now)
    message = "no persistent volumes available for this claim and no storage class is set"
    return _wait(snapshot, now, normal(claim, "FailedBinding", message))


def _wait_for_pod_event(snapshot: ClaimState) -> RecordEvent:
    if not snapshot.pods:
        message = "waiting for first consumer to be created before binding"
        return normal(snapshot.claim, "WaitForFirstConsumer", message)
    pods = f"pod {snapshot.pods[0]}" if len(snapshot.pods) == 1 else f"pods {','.join(snapshot.pods)}"
    return normal(snapshot.claim, "WaitForPodScheduled", f"waiting for {pods} to be scheduled")


def _provision_claim(snapshot: ClaimState, now: Instant) -> Plan:
    """Request a volume from the external provisioner of the class."""
    claim = snapshot.claim
    if snapshot.storage_class is None:
        message = f'storageclass.storage.k8s.io "{storage_class_name(claim)}" not found'
        return _wait(snapshot, now, warning(claim, "ProvisioningFailed", message), status=False)
    provisioner = snapshot.storage_class["provisioner"]
    if provisioner.startswith("kubernetes.io/"):
        message = f"no volume plugin matched name: {provisioner}"
        return _wait(snapshot, now, warning(claim, "ProvisioningFailed", message), status=False)
    message = (
        f"Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually by the "
        "system administrator. If volume creation is delayed, please verify that the provisioner is running and "
        "correctly registered."
    )
    event = normal(claim, "ExternalProvisioning", message)
    actions: tuple[Action, ...] = ()
    if annotation(claim, STORAGE_PROVISIONER) != provisioner:
        requested = with_annotations(claim, {BETA_STORAGE_PROVISIONER: provisioner, STORAGE_PROVISIONER: provisioner})
        actions = (Update(CLAIMS, requested),)
    return _wait(snapshot, now, event, actions, status=False)


def _wait(
    snapshot: ClaimState,
    now: Instant,
    event: RecordEvent,
    first_actions: tuple[Action, ...] = (),
    *,
    status: bool = True,
) -> Plan:
    """Record why the PVC waits, at most once per resync period, and set its phase to Pending.

    After a request in this sync (`first_actions`) the event is always recorded.
    """
    actions = list(first_actions)
    last_event = snapshot.last_event
    if first_actions or last_event is None or last_event[1] != event.message or now - last_event[2] >= RESYNC_PERIOD:
        actions.append(event)
        last_event = (uid_of(snapshot.claim), event.message, now)
    if status:
        actions.extend(update_claim_status(snapshot.claim, "Pending", None))
    return Plan(tuple(actions), requeue_at=last_event[2] + RESYNC_PERIOD, memory=last_event)


def _sync_claim_with_volume_name(snapshot: ClaimState, now: Instant) -> Plan:
    """Sync an unbound PVC that requests a volume by name."""
    claim, volume = snapshot.claim, snapshot.volume
    if volume is None:
        return Plan(update_claim_status(claim, "Pending", None), requeue_at=now + RESYNC_PERIOD)
    name = name_of(volume)
    if not volume["spec"].get("claimRef"):
        error = check_volume_satisfies_claim(claim, volume)
        if not error:
            return Plan(bind(volume, claim, now))
        return _wait(
            snapshot, now, warning(claim, "VolumeMismatch", f'Cannot bind to requested volume "{name}": {error}')
        )
    if is_volume_bound_to(volume, claim):
        return Plan(bind(volume, claim, now))
    if annotation(claim, BOUND_BY_CONTROLLER) is not None:
        # A client removed the bind-completed annotation. Kubernetes does not try to recover from that.
        return Plan(requeue_at=now + RESYNC_PERIOD)
    return _wait(snapshot, now, warning(claim, "FailedBinding", f'volume "{name}" already bound to a different claim.'))


def sync_bound_claim(snapshot: ClaimState, now: Instant) -> tuple[Action, ...]:
    """Sync a bound PVC: complete its binding, or set it Lost if its volume is missing or bound to another PVC."""
    claim, volume = snapshot.claim, snapshot.volume
    if volume is not None:
        ref = volume["spec"].get("claimRef")
        if not ref or ref.get("uid") == uid_of(claim):
            return bind(volume, claim, now)
        return _set_claim_lost(
            claim, "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly"
        )
    missing = "its PersistentVolume" if claim["spec"].get("volumeName") else "reference to PersistentVolume"
    return _set_claim_lost(claim, "ClaimLost", f"Bound claim has lost {missing}. Data on the volume is lost!")


def _set_claim_lost(claim: Obj, reason: str, message: str) -> tuple[Action, ...]:
    if phase(claim) == "Lost":
        return ()
    return update_claim_status(claim, "Lost", None, warning(claim, reason, message))


# -- volumes


def sync_volume(snapshot: VolumeState, now: Instant) -> tuple[Action, ...]:
    volume, claim = snapshot.volume, snapshot.claim
    ref = volume["spec"].get("claimRef")
    if not ref or not ref.get("uid"):
        return () if phase(volume) == "Available" else (update_volume_phase(volume, "Available", now),)
    if claim is None:
        return _reclaim_volume(volume, now)
    volume_name = claim["spec"].get("volumeName")
    if not volume_name:
        return _volume_mode_mismatch(volume, claim)
    if volume_name == name_of(volume):
        return () if phase(volume) == "Bound" else (update_volume_phase(volume, "Bound", now),)
    # The PVC has been bound to another volume meanwhile.
    if annotation(volume, PROVISIONED_BY) is not None and _reclaim_policy(volume) == "Delete":
        return _reclaim_volume(volume, now)
    return unbind(volume, now)


def _volume_mode_mismatch(volume: Obj, claim: Obj) -> tuple[Action, ...]:
    """Return events if the volume modes differ. Otherwise the sync of the PVC binds them."""
    if volume_mode(volume) == volume_mode(claim):
        return ()
    reason = "due to incompatible volumeMode."
    name, claim_name = name_of(volume), name_of(claim)
    volume_message = f'Cannot bind PersistentVolume to requested PersistentVolumeClaim "{claim_name}" {reason}'
    claim_message = f'Cannot bind PersistentVolume "{name}" to requested PersistentVolumeClaim {reason}'
    return (warning(volume, "VolumeMismatch", volume_message), warning(claim, "VolumeMismatch", claim_message))


def _reclaim_policy(volume: Obj) -> str:
    return volume["spec"].get("persistentVolumeReclaimPolicy") or "Retain"


def _reclaim_volume(volume: Obj, now: Instant) -> tuple[Action, ...]:
    actions: tuple[Action, ...] = ()
    if phase(volume) not in ("Released", "Failed"):
        actions = (update_volume_phase(volume, "Released", now),)
    match _reclaim_policy(volume):
        case "Retain":
            return actions
        case "Delete":
            return (*actions, *_delete_volume(volume, now))
        case "Recycle" if {"hostPath", "nfs"} & set(volume["spec"]):
            # Kubernetes starts a recycler pod here. It would never finish on a simulated node.
            return actions
        case "Recycle":
            return (
                *actions,
                *_set_volume_failed(volume, "VolumeFailedRecycle", "No recycler plugin found for the volume!", now),
            )
    message = "Volume has unrecognized PersistentVolumeReclaimPolicy"
    return (*actions, *_set_volume_failed(volume, "VolumeUnknownReclaimPolicy", message, now))


def _delete_volume(volume: Obj, now: Instant) -> tuple[Action, ...]:
    """Delete a hostPath volume below /tmp. Provisioned volumes are deleted by their provisioner, others cannot be."""
    provisioner = annotation(volume, PROVISIONED_BY)
    if provisioner and not provisioner.startswith("kubernetes.io/"):
        return ()
    path = (volume["spec"].get("hostPath") or {}).get("path")
    if path is None:
        name = name_of(volume)
        message = f'error getting deleter volume plugin for volume "{name}": no deletable volume plugin matched'
    elif not path.startswith("/tmp/"):
        message = f"host_path deleter only supports /tmp/.+ but received provided {path}"
    elif is_terminating(volume):
        return ()
    else:
        return (Delete(Ref.of(VOLUMES, volume)),)
    return _set_volume_failed(volume, "VolumeFailedDelete", message, now)


def _set_volume_failed(volume: Obj, reason: str, message: str, now: Instant) -> tuple[Action, ...]:
    if phase(volume) == "Failed":
        return ()
    return (update_volume_phase(volume, "Failed", now, message, warning(volume, reason, message)),)


# The persistentvolume-controller, which binds PVCs and reclaims volumes.

CONTROLLER = Controller(
    name="persistentvolume-controller",
    watches=WATCHES,
    take_snapshot=take_snapshot,
    decide=decide,
    indexes=(RESERVED_FOR_CLAIM, FREE_IN_CLASS),
    expectations="controller",
    account="persistent-volume-binder",
)


# Keep deleted PVCs and volumes while they are in use (Kubernetes: pkg/controller/volume/{pvc,pv}protection).


class Protected(NamedTuple):
    """The snapshot of a PVC, volume or class, with its protection finalizer."""

    resource: str
    finalizer: str
    obj: Obj
    in_use: bool


def decide_protection(snapshot: Protected, _: Instant) -> Plan:
    """Add the finalizer to live objects; remove it from terminating ones that are not in use."""
    meta = snapshot.obj["metadata"]
    old = meta.get("finalizers") or []
    if not meta.get("deletionTimestamp"):
        new = old if snapshot.finalizer in old else [*old, snapshot.finalizer]
    elif snapshot.in_use:
        return NOTHING
    else:
        new = [f for f in old if f != snapshot.finalizer]
    if new == old:
        return NOTHING
    new_meta = {**meta, "finalizers": new} if new else without(meta, "finalizers")
    return Plan((Update(snapshot.resource, {**snapshot.obj, "metadata": new_meta}),))


def _needs_update(obj: Obj, finalizer: str) -> bool:
    return (finalizer in finalizers_of(obj)) == is_terminating(obj)


# -- PVCs


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The PVCs of a pod that is deleted, finished or without a node: only such a pod may have released a PVC."""
    pod = new or old or {}
    if new is not None and node_of(pod) and not is_finished(pod):
        return ()
    return keys_of(claim for claim in claims_of(reader, pod) if _needs_update(claim, CLAIM_PROTECTION))


def take_claim_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    claim = reader.get(CLAIMS, *key)
    if claim is None:
        return None
    in_use = any(_uses_claim(pod, claim) for pod in reader.indexed("pods", "claim", f"{key[0]}/{key[1]}"))
    return Protected(CLAIMS, CLAIM_PROTECTION, claim, in_use)


def _uses_claim(pod: Obj, claim: Obj) -> bool:
    """Whether a pod uses a PVC. Any scheduled pod does, even a finished one: its volumes may still be mounted.

    An ephemeral PVC is released as soon as the kubelet has shut its pod down.
    """
    if not node_of(pod):
        return False
    meta, name = pod["metadata"], name_of(claim)
    shut_down = bool(meta.get("deletionTimestamp")) and meta.get("deletionGracePeriodSeconds") == 0
    for volume in pod["spec"].get("volumes") or ():
        if (volume.get("persistentVolumeClaim") or {}).get("claimName") == name:
            return True
        if "ephemeral" in volume and not shut_down and f"{meta['name']}-{volume['name']}" == name:
            return any(ref["uid"] == meta["uid"] for ref in owners_of(claim))
    return False


CLAIM_PROTECTION_CONTROLLER = Controller(
    name="pvc-protection-controller",
    watches=(Watch(CLAIMS, existing(partial(_needs_update, finalizer=CLAIM_PROTECTION))), Watch("pods", pod_changed)),
    take_snapshot=take_claim_snapshot,
    decide=decide_protection,
)


# -- volumes


def take_pv_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    volume = reader.get(VOLUMES, *key)
    if volume is None:
        return None
    bound = phase(volume) == "Bound"
    return Protected(VOLUMES, VOLUME_PROTECTION, volume, bound)


VOLUME_PROTECTION_CONTROLLER = Controller(
    name="pv-protection-controller",
    watches=(Watch(VOLUMES, existing(partial(_needs_update, finalizer=VOLUME_PROTECTION))),),
    take_snapshot=take_pv_snapshot,
    decide=decide_protection,
)


# Keep a deleted VolumeAttributesClass while PVCs or volumes refer to it (Kubernetes:
# pkg/controller/volume/vacprotection).

CLASSES = "volumeattributesclasses.storage.k8s.io"
CLASS_PROTECTION = "kubernetes.io/vac-protection"


def user_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The terminating classes that a PVC or volume no longer refers to."""
    for name in referenced_classes(old) - referenced_classes(new):
        attributes_class = reader.get(CLASSES, "", name)
        if attributes_class is not None and is_terminating(attributes_class):
            yield "", name


def referenced_classes(obj: Obj | None) -> set[str]:
    """Return the requested, current and target class of a PVC or volume."""
    if obj is None:
        return set()
    status = status_of(obj)
    names = (
        spec_of(obj).get("volumeAttributesClassName"),
        status.get("currentVolumeAttributesClassName"),
        (status.get("modifyVolumeStatus") or {}).get("targetVolumeAttributesClassName"),
    )
    return {name for name in names if name}


def take_class_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    """Its users are searched only if the class is being deleted. That is rare, so there is no index."""
    attributes_class = reader.get(CLASSES, *key)
    if attributes_class is None:
        return None
    in_use = False
    if is_terminating(attributes_class):
        kinds = (CLAIMS, VOLUMES)
        in_use = any(key[1] in referenced_classes(obj) for kind in kinds for obj in reader.list(kind))
    return Protected(CLASSES, CLASS_PROTECTION, attributes_class, in_use)


CLASS_PROTECTION_CONTROLLER = Controller(
    name="volumeattributesclass-protection-controller",
    watches=(
        Watch(CLASSES, existing(partial(_needs_update, finalizer=CLASS_PROTECTION))),
        Watch(CLAIMS, user_changed),
        Watch(VOLUMES, user_changed),
    ),
    take_snapshot=take_class_snapshot,
    decide=decide_protection,
)


# Report that a resized PVC waits for the CSI driver's resizer (Kubernetes: pkg/controller/volume/expand).


def claim_grown(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or (old is not None and old["spec"].get("resources") is new["spec"].get("resources")):
        return ()
    if old is not None and compare(requested_storage(new), requested_storage(old)) <= 0:
        return ()
    return (key_of(new),)


def take_expansion_snapshot(reader: Reader, key: Key, _: Any) -> Obj | None:
    claim = reader.get(CLAIMS, *key)
    return claim if claim is not None and phase(claim) == "Bound" else None


def decide_expansion(claim: Obj, _: Instant) -> Plan:
    status = status_of(claim)
    capacity = (status.get("capacity") or {}).get("storage")
    if capacity is None or compare(requested_storage(claim), capacity) <= 0:
        return NOTHING
    message = "waiting for an external controller to expand this PVC"
    return Plan((normal(claim, "ExternalExpanding", message, component="volume_expand"),))


EXPANSION_CONTROLLER = Controller(
    name="persistentvolume-expander-controller",
    watches=(Watch(CLAIMS, claim_grown),),
    take_snapshot=take_expansion_snapshot,
    decide=decide_expansion,
    account="expand-controller",
)


# Create the PVCs of generic ephemeral volumes, owned by their pod (Kubernetes: pkg/controller/volume/ephemeral).


class EphemeralSnapshot(NamedTuple):
    """`missing`: ephemeral volumes of the pod without a PVC."""

    pod: Obj
    missing: tuple[Obj, ...]


def _ephemeral_volumes(pod: Obj) -> list[Obj]:
    return [volume for volume in pod["spec"].get("volumes") or () if "ephemeral" in volume]


def claim_name(pod: Obj, volume: Obj) -> str:
    return f"{name_of(pod)}-{volume['name']}"


def ephemeral_pod_created(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or old is not None or "volumes" not in new["spec"] or not _ephemeral_volumes(new):
        return ()
    return (key_of(new),)


def claim_deleted(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The pods with ephemeral volumes that use a deleted PVC, to create it again."""
    if new is not None or old is None:
        return ()
    namespace, name = key_of(old)
    pods = reader.indexed("pods", "claim", f"{namespace}/{name}")
    return [(namespace, name_of(pod)) for pod in pods if _ephemeral_volumes(pod)]


def take_ephemeral_snapshot(reader: Reader, key: Key, _: Any) -> EphemeralSnapshot | None:
    pod = reader.get("pods", *key)
    if pod is None or is_terminating(pod):
        return None
    missing = [v for v in _ephemeral_volumes(pod) if reader.get(CLAIMS, key[0], claim_name(pod, v)) is None]
    return EphemeralSnapshot(pod, tuple(missing)) if missing else None


def decide_ephemeral(snapshot: EphemeralSnapshot, _: Instant) -> Plan:
    actions = []
    for volume in snapshot.missing:
        template = volume["ephemeral"].get("volumeClaimTemplate") or {}
        meta = non_empty(
            labels=labels_of(template),
            annotations=annotations_of(template),
            name=claim_name(snapshot.pod, volume),
            namespace=namespace_of(snapshot.pod),
            ownerReferences=[controller_reference(snapshot.pod)],
        )
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec_of(template)}
        actions.append(Create(CLAIMS, claim))
    return Plan(tuple(actions))


EPHEMERAL_CONTROLLER = Controller(
    name="ephemeral-volume-controller",
    watches=(Watch("pods", ephemeral_pod_created), Watch(CLAIMS, claim_deleted)),
    take_snapshot=take_ephemeral_snapshot,
    decide=decide_ephemeral,
)


# PersistentVolumeClaims and PersistentVolumes: binding, reclaim, protection, expansion.

CONTROLLERS: tuple[Controller, ...] = (
    CONTROLLER,
    CLAIM_PROTECTION_CONTROLLER,
    VOLUME_PROTECTION_CONTROLLER,
    CLASS_PROTECTION_CONTROLLER,
    EXPANSION_CONTROLLER,
    EPHEMERAL_CONTROLLER,
)
