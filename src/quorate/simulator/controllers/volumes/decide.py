"""Bind claims to volumes and reclaim released volumes (Kubernetes: pkg/controller/volume/persistentvolume)."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.claims import (
    BETA_STORAGE_PROVISIONER,
    BIND_COMPLETED,
    BOUND_BY_CONTROLLER,
    PROVISIONED_BY,
    SELECTED_NODE,
    STORAGE_PROVISIONER,
    annotation,
    is_volume_bound_to,
    storage_class_name,
    volume_mode,
    waits_for_consumer,
)
from quorate.kube.clock import SECOND, Instant
from quorate.simulator.controllers.volumes.matching import check_volume_satisfies_claim, find_matching_volume
from quorate.simulator.controllers.volumes.snapshot import ClaimState, VolumeState
from quorate.simulator.controllers.volumes.writes import (
    CLAIMS,
    VOLUMES,
    annotated,
    bind,
    phase,
    unbind,
    update_claim_status,
    update_volume_phase,
)
from quorate.simulator.runtime.plan import Action, Delete, Plan, RecordEvent, Ref, Update

RESYNC_PERIOD = 15 * SECOND
"""How often a waiting claim is synced: the controller has no watch for new volumes or classes that would fit."""


def decide(snapshot: ClaimState | VolumeState, now: Instant) -> Plan:
    if isinstance(snapshot, VolumeState):
        return Plan(sync_volume(snapshot, now))
    if BIND_COMPLETED in (snapshot.claim["metadata"].get("annotations") or ()):
        return Plan(sync_bound_claim(snapshot, now))
    if snapshot.claim["spec"].get("volumeName"):
        return _sync_claim_with_volume_name(snapshot, now)
    return _sync_unbound_claim(snapshot, now)


# -- claims


def _sync_unbound_claim(snapshot: ClaimState, now: Instant) -> Plan:
    """Bind a claim to a matching volume, or provision one."""
    claim = snapshot.claim
    delayed = waits_for_consumer(snapshot.storage_class)
    volume = find_matching_volume(claim, snapshot.candidates, delayed) if snapshot.candidates else None
    if volume is not None:
        return Plan(bind(volume, claim, now))
    if snapshot.default_class is not None:
        spec = {**claim["spec"], "storageClassName": snapshot.default_class["metadata"]["name"]}
        return Plan((Update(CLAIMS, {**claim, "spec": spec}),))
    if delayed and not annotation(claim, SELECTED_NODE):
        return _wait(snapshot, now, _wait_for_pod_event(snapshot))
    if storage_class_name(claim):
        return _provision_claim(snapshot, now)
    message = "no persistent volumes available for this claim and no storage class is set"
    return _wait(snapshot, now, RecordEvent(claim, "Normal", "FailedBinding", message))


def _wait_for_pod_event(snapshot: ClaimState) -> RecordEvent:
    if not snapshot.pods:
        message = "waiting for first consumer to be created before binding"
        return RecordEvent(snapshot.claim, "Normal", "WaitForFirstConsumer", message)
    pods = f"pod {snapshot.pods[0]}" if len(snapshot.pods) == 1 else f"pods {','.join(snapshot.pods)}"
    return RecordEvent(snapshot.claim, "Normal", "WaitForPodScheduled", f"waiting for {pods} to be scheduled")


def _provision_claim(snapshot: ClaimState, now: Instant) -> Plan:
    """Request a volume from the external provisioner of the class."""
    claim = snapshot.claim
    if snapshot.storage_class is None:
        message = f'storageclass.storage.k8s.io "{storage_class_name(claim)}" not found'
        return _wait(snapshot, now, RecordEvent(claim, "Warning", "ProvisioningFailed", message), status=False)
    provisioner = snapshot.storage_class["provisioner"]
    if provisioner.startswith("kubernetes.io/"):
        message = f"no volume plugin matched name: {provisioner}"
        return _wait(snapshot, now, RecordEvent(claim, "Warning", "ProvisioningFailed", message), status=False)
    event = RecordEvent(claim, "Normal", "ExternalProvisioning", _external_provisioning(provisioner))
    actions: tuple[Action, ...] = ()
    if annotation(claim, STORAGE_PROVISIONER) != provisioner:
        requested = annotated(claim, (BETA_STORAGE_PROVISIONER, provisioner), (STORAGE_PROVISIONER, provisioner))
        actions = (Update(CLAIMS, requested),)
    return _wait(snapshot, now, event, actions, status=False)


@lru_cache(maxsize=64)
def _external_provisioning(provisioner: str) -> str:
    return (
        f"Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually by the "
        "system administrator. If volume creation is delayed, please verify that the provisioner is running and "
        "correctly registered."
    )


def _wait(
    snapshot: ClaimState,
    now: Instant,
    event: RecordEvent,
    first_actions: tuple[Action, ...] = (),
    *,
    status: bool = True,
) -> Plan:
    """Record why the claim waits, at most once per resync period, and set its phase to Pending.

    After a request in this sync (`first_actions`) the event is always recorded.
    """
    actions = list(first_actions)
    last_event = snapshot.last_event
    if first_actions or last_event is None or last_event[1] != event.message or now - last_event[2] >= RESYNC_PERIOD:
        actions.append(event)
        last_event = (snapshot.claim["metadata"]["uid"], event.message, now)
    if status:
        actions.extend(update_claim_status(snapshot.claim, "Pending", None))
    return Plan(tuple(actions), requeue_at=last_event[2] + RESYNC_PERIOD, memory=last_event)


def _sync_claim_with_volume_name(snapshot: ClaimState, now: Instant) -> Plan:
    """Sync an unbound claim that requests a volume by name."""
    claim, volume = snapshot.claim, snapshot.volume
    if volume is None:
        return Plan(update_claim_status(claim, "Pending", None), requeue_at=now + RESYNC_PERIOD)
    name = volume["metadata"]["name"]
    if not volume["spec"].get("claimRef"):
        error = check_volume_satisfies_claim(claim, volume)
        if not error:
            return Plan(bind(volume, claim, now))
        return _wait(
            snapshot,
            now,
            RecordEvent(claim, "Warning", "VolumeMismatch", f'Cannot bind to requested volume "{name}": {error}'),
        )
    if is_volume_bound_to(volume, claim):
        return Plan(bind(volume, claim, now))
    if annotation(claim, BOUND_BY_CONTROLLER) is not None:
        # A client removed the bind-completed annotation. Kubernetes does not try to recover from that.
        return Plan(requeue_at=now + RESYNC_PERIOD)
    return _wait(
        snapshot,
        now,
        RecordEvent(claim, "Warning", "FailedBinding", f'volume "{name}" already bound to a different claim.'),
    )


def sync_bound_claim(snapshot: ClaimState, now: Instant) -> tuple[Action, ...]:
    """Sync a bound claim: complete its binding, or set it Lost if its volume is missing or bound to another claim."""
    claim, volume = snapshot.claim, snapshot.volume
    if volume is not None:
        ref = volume["spec"].get("claimRef")
        if not ref or ref.get("uid") == claim["metadata"]["uid"]:
            return bind(volume, claim, now)
        return _set_claim_lost(
            claim, "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly"
        )
    missing = "its PersistentVolume" if claim["spec"].get("volumeName") else "reference to PersistentVolume"
    return _set_claim_lost(claim, "ClaimLost", f"Bound claim has lost {missing}. Data on the volume is lost!")


def _set_claim_lost(claim: Obj, reason: str, message: str) -> tuple[Action, ...]:
    if phase(claim) == "Lost":
        return ()
    return update_claim_status(claim, "Lost", None, RecordEvent(claim, "Warning", reason, message))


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
    if volume_name == volume["metadata"]["name"]:
        return () if phase(volume) == "Bound" else (update_volume_phase(volume, "Bound", now),)
    # The claim has been bound to another volume meanwhile.
    if annotation(volume, PROVISIONED_BY) is not None and _reclaim_policy(volume) == "Delete":
        return _reclaim_volume(volume, now)
    return unbind(volume, now)


def _volume_mode_mismatch(volume: Obj, claim: Obj) -> tuple[Action, ...]:
    """Return events if the volume modes differ. Otherwise the sync of the claim binds them."""
    if volume_mode(volume) == volume_mode(claim):
        return ()
    reason = "due to incompatible volumeMode."
    name, claim_name = volume["metadata"]["name"], claim["metadata"]["name"]
    volume_message = f'Cannot bind PersistentVolume to requested PersistentVolumeClaim "{claim_name}" {reason}'
    claim_message = f'Cannot bind PersistentVolume "{name}" to requested PersistentVolumeClaim {reason}'
    return (
        RecordEvent(volume, "Warning", "VolumeMismatch", volume_message),
        RecordEvent(claim, "Warning", "VolumeMismatch", claim_message),
    )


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
        name = volume["metadata"]["name"]
        message = f'error getting deleter volume plugin for volume "{name}": no deletable volume plugin matched'
    elif not path.startswith("/tmp/"):
        message = f"host_path deleter only supports /tmp/.+ but received provided {path}"
    elif volume["metadata"].get("deletionTimestamp"):
        return ()
    else:
        return (Delete(Ref.of(VOLUMES, volume)),)
    return _set_volume_failed(volume, "VolumeFailedDelete", message, now)


def _set_volume_failed(volume: Obj, reason: str, message: str, now: Instant) -> tuple[Action, ...]:
    if phase(volume) == "Failed":
        return ()
    return (update_volume_phase(volume, "Failed", now, message, RecordEvent(volume, "Warning", reason, message)),)
