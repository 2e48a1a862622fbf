"""Provisions volumes for PVCs, and deletes released ones with reclaim policy Delete (kubernetes-csi/external-provisioner)."""

from collections.abc import Iterable
from typing import Any, Literal, NamedTuple, cast

from quorate.kube import Obj
from quorate.kube.claims import (
    ATTACHMENTS_BY_VOLUME,
    BETA_STORAGE_PROVISIONER,
    CLAIMS,
    PROVISIONED_BY,
    SELECTED_NODE,
    STORAGE_CLASSES,
    STORAGE_PROVISIONER,
    VOLUME_ATTACHMENTS,
    VOLUMES,
    annotation,
    attributes_class,
    by_volume,
    requested_storage,
    storage_class_name,
    volume_mode,
    volume_of,
    waits_for_consumer,
)
from quorate.kube.clock import Instant
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    annotations_of,
    field_at,
    finalizers_of,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
    reference_to,
    status_of,
    uid_of,
)
from quorate.kube.ports import Reader
from quorate.kube.quantity import value
from quorate.kube.volume_snapshots import (
    CONTENTS,
    GROUP,
    KIND,
    MODE_CHANGE,
    SNAPSHOTS,
    bound_content,
    data_source,
    is_ready,
    refers_to,
    restores,
)
from quorate.simulator.nodes.csi.driver import (
    DRIVERS,
    FAULT,
    PROVISION_AFTER,
    PROVISIONER,
    RETRY_BACKOFF,
    duration,
    provisioner,
    stable_uid,
)
from quorate.simulator.nodes.csi.stored_snapshots import StoredSnapshots
from quorate.simulator.runtime.controller import (
    IGNORE_EXISTING,
    NOTHING,
    ActionEvents,
    Controller,
    Create,
    Index,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Watch,
    delete_object,
    existing,
    keys_of,
)

# Checks a PVC's data source: a VolumeSnapshot or another PVC (external-provisioner: getVolumeContentSource).

_TRUE, _FALSE = ("1", "t", "T", "TRUE", "true", "True"), ("0", "f", "F", "FALSE", "false", "False")


CLONE_FINALIZER = "provisioner.storage.kubernetes.io/cloning-protection"
"""On the source of a clone. It stays after the clone is done, until the source is deleted."""
RESTORE_FINALIZER = "provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection"
"""On a VolumeSnapshot while a volume is provisioned from it."""
SNAPSHOT_KEY = "volumesnapshot/"
"""Precedes the name in the key of a VolumeSnapshot, as PVCs are in the same queue."""


class Source(NamedTuple):
    """The state of a PVC's data source.

    error        why the volume cannot be provisioned yet; "" if it can
    external     another component provisions it
    protection   the write that keeps the source meanwhile, unless it has its finalizer
    """

    error: str = ""
    external: bool = False
    protection: tuple[Patch, ...] = ()


NO_SOURCE = Source()


def source_of(reader: Reader, claim: Obj, storage_class: Obj) -> Source:
    source = data_source(claim)
    if source is None:
        return NO_SOURCE
    group, kind, name = source.get("apiGroup") or "", source["kind"], source["name"]
    if (group, kind) == (GROUP, KIND):
        error = _snapshot_error(reader, claim, storage_class, name)
    elif (group, kind) == ("", "PersistentVolumeClaim"):
        error = _claim_error(reader, claim, storage_class, name)
    else:
        return Source(external=True)
    if error:
        return Source(f"error getting handle for DataSource Type {kind} by Name {name}: {error}")
    resource, finalizer = (SNAPSHOTS, RESTORE_FINALIZER) if kind == KIND else (CLAIMS, CLONE_FINALIZER)
    found = reader.get(resource, namespace_of(claim), name)
    assert found is not None
    content = reader.get(CONTENTS, "", bound_content(found)) if kind == KIND else None
    if content is not None and reader.view(StoredSnapshots).of(content) is None:
        error = f"rpc error: code = NotFound desc = snapshot {status_of(content)['snapshotHandle']} does not exist"
    if finalizer in finalizers_of(found):
        return Source(error)
    return Source(error, protection=(_set_finalizers(resource, found, [*finalizers_of(found), finalizer]),))


def _set_finalizers(resource: str, obj: Obj, finalizers: list[str]) -> Patch:
    meta = {"finalizers": finalizers or None, "resourceVersion": obj["metadata"]["resourceVersion"]}
    return Patch(Ref.of(resource, obj), {"metadata": meta})


class UnneededProtection(NamedTuple):
    """A finalizer of the provisioner on a source from which nothing is provisioned any more."""

    resource: str
    source: Obj
    finalizer: str


def _is_deleted_source(claim: Obj) -> bool:
    return is_terminating(claim) and CLONE_FINALIZER in finalizers_of(claim)


def _clones(claim: Obj) -> str | None:
    """Return the name of the PVC that this one is a clone of."""
    source = data_source(claim) or {}
    return source["name"] if source.get("kind") == "PersistentVolumeClaim" else None


def _unneeded_protection(reader: Reader, key: Key) -> UnneededProtection | None:
    namespace, name = key
    if name.startswith(SNAPSHOT_KEY):
        found = reader.get(SNAPSHOTS, namespace, name.removeprefix(SNAPSHOT_KEY))
        if found is None or RESTORE_FINALIZER not in finalizers_of(found):
            return None
        return UnneededProtection(SNAPSHOTS, found, RESTORE_FINALIZER)
    found = reader.get(CLAIMS, namespace, name)
    if found is None or not _is_deleted_source(found):
        return None
    if any(_clones(claim) == name and not claim["spec"].get("volumeName") for claim in reader.list(CLAIMS, namespace)):
        return None
    return UnneededProtection(CLAIMS, found, CLONE_FINALIZER)


def provisioning_ended(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the source of a PVC that has got its volume, or was deleted without one."""
    if old is None or old["spec"].get("volumeName") or (new is not None and not new["spec"].get("volumeName")):
        return ()
    name = SNAPSHOT_KEY + restores(old) if restores(old) else _clones(old)
    return ((namespace_of(old), name),) if name else ()


def _snapshot_error(reader: Reader, claim: Obj, storage_class: Obj, name: str) -> str:
    found = reader.get(SNAPSHOTS, namespace_of(claim), name)
    if found is None:
        return f'error getting snapshot {name} from api server: {SNAPSHOTS} "{name}" not found'
    if is_terminating(found) and RESTORE_FINALIZER not in finalizers_of(found):
        return f"snapshot {name} is being deleted"
    content = reader.get(CONTENTS, "", bound_content(found))
    if (
        content is None
        or not refers_to(content, found)
        or content["spec"].get("driver") != storage_class["provisioner"]
    ):
        return f"snapshot {name} not bound"
    if not is_ready(found):
        return f"snapshot {name} is not Ready"
    if status_of(content).get("snapshotHandle") is None:
        return f"snapshot handle {name} is not available"
    min_size = status_of(found).get("restoreSize")
    if min_size is not None and value(requested_storage(claim)) < value(min_size):
        requested, available = value(requested_storage(claim)), value(min_size)
        return f"requested volume size {requested} is less than the size {available} for the source snapshot {name}"
    return _mode_error(claim, content)


def _mode_error(claim: Obj, content: Obj) -> str:
    """A file system cannot be restored as a block device, or the reverse, unless the content's annotation allows it."""
    mode = content["spec"].get("sourceVolumeMode")
    if mode is None or mode == volume_mode(claim):
        return ""
    allowed, meta = annotation(content, MODE_CHANGE), claim["metadata"]
    named, note = name_of(content), ""
    if allowed is None:
        note = f"{MODE_CHANGE} annotation is not present on snapshotcontent {named}"
    elif allowed in _FALSE:
        note = f"{MODE_CHANGE} is set to false on snapshotcontent {named}"
    elif allowed not in _TRUE:
        error = f'strconv.ParseBool: parsing "{allowed}": invalid syntax'
        note = f"failed to convert {MODE_CHANGE} annotation value to boolean with error: {error}"
    if not note:
        return ""
    volume = f"{meta['namespace']}/{meta['name']}"
    changes = "modifies the mode of the source volume but does not have permission to do so"
    return f"requested volume {volume} {changes}. {note}"


def _claim_error(reader: Reader, claim: Obj, storage_class: Obj, name: str) -> str:
    namespace = namespace_of(claim)
    found = reader.get(CLAIMS, namespace, name)
    if found is None:
        missing = f'persistentvolumeclaim "{name}" not found'
        return f'error getting PVC {name} (namespace "{namespace}") from api server: {missing}'
    phase = status_of(found).get("phase") or ""
    if phase != "Bound":
        shown = f"{{{phase} [] map[] [] map[] map[] <nil> <nil>}}"
        return f"the PVC DataSource {name} must have a status of Bound.  Got {shown}"
    if is_terminating(found):
        return f"the PVC DataSource {name} is currently being deleted"
    requested, available = value(requested_storage(claim)), value(requested_storage(found))
    if requested < available:
        rule = "new PVC request must be greater than or equal in size to the specified PVC data source"
        return f"error, {rule}, requested {requested} but source is {available}"
    volume = reader.get(VOLUMES, "", found["spec"].get("volumeName") or "")
    ref = field_at(volume, "spec", "claimRef")
    if (
        volume is None
        or (volume["spec"].get("csi") or {}).get("driver") != storage_class["provisioner"]
        or ref.get("uid") != uid_of(found)
        or status_of(volume).get("phase") != "Bound"
    ):
        return "claim in dataSource not bound or invalid"
    mode, wanted = volume["spec"].get("volumeMode") or "Filesystem", volume_mode(claim)
    if mode != wanted:
        rule = "the source PVC and destination PVCs must have the same volume mode for cloning"
        return f"{rule}.  Source is {mode}, but new PVC requested {wanted}"
    return ""


class ProvisionAttempt(NamedTuple):
    """The progress of a PVC (`uid`): number of failures, and the start or the next attempt."""

    uid: str
    failures: int
    due: Instant


class ClaimSnapshot(NamedTuple):
    """A PVC for which this driver must provision a volume.

    node     the selected node; None if none is selected or it was deleted
    source   whether the data source for the volume is available
    """

    claim: Obj
    storage_class: Obj
    node: Obj | None
    attempt: ProvisionAttempt | None
    source: Source = NO_SOURCE


def volume_name(claim: Obj) -> str:
    return f"pvc-{uid_of(claim)}"


def driver_for(claim: Obj) -> str:
    """Return the provisioner that the binder has asked for a volume; "" for none."""
    annotations = annotations_of(claim)
    return annotations.get(STORAGE_PROVISIONER) or annotations.get(BETA_STORAGE_PROVISIONER) or ""


def take_snapshot(reader: Reader, key: Key, memory: Any) -> ClaimSnapshot | UnneededProtection | Obj | None:
    """Return a PVC to provision, a source to release, or (key without namespace) a volume to delete; else None."""
    namespace, name = key
    if not namespace:
        volume = reader.get(VOLUMES, "", name)
        if volume is None or not _to_delete(volume) or reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, name):
            return None
        return volume
    if unneeded := _unneeded_protection(reader, key):
        return unneeded
    claim = reader.get(CLAIMS, namespace, name)
    if claim is None or not _needs_volume(claim):
        return None
    meta = claim["metadata"]
    if meta.get("deletionTimestamp"):
        return None
    storage_class = reader.get(STORAGE_CLASSES, "", storage_class_name(claim))
    if storage_class is None or reader.get(VOLUMES, "", volume_name(claim)) is not None:
        return None
    selected = annotation(claim, SELECTED_NODE)
    if waits_for_consumer(storage_class) and not selected:
        return None
    node = reader.get("nodes", "", selected) if selected else None
    attempt = memory if memory and memory.uid == meta["uid"] else None
    return ClaimSnapshot(claim, storage_class, node, attempt, source_of(reader, claim, storage_class))


def _to_delete(volume: Obj) -> bool:
    return (
        (volume.get("status") or {}).get("phase") == "Released"
        and volume["spec"].get("persistentVolumeReclaimPolicy") == "Delete"
        and annotation(volume, PROVISIONED_BY) in DRIVERS
        and not is_terminating(volume)
    )


def decide(snapshot: ClaimSnapshot | UnneededProtection | Obj, now: Instant) -> Plan:
    if isinstance(snapshot, UnneededProtection):
        others = [name for name in finalizers_of(snapshot.source) if name != snapshot.finalizer]
        return Plan((_set_finalizers(snapshot.resource, snapshot.source, others),))
    if not isinstance(snapshot, ClaimSnapshot):
        return Plan((delete_object(VOLUMES, snapshot),))
    claim, attempt = snapshot.claim, snapshot.attempt
    meta = claim["metadata"]
    message = f'External provisioner is provisioning volume for claim "{meta["namespace"]}/{meta["name"]}"'
    first_actions: tuple[RecordEvent | Patch, ...] = snapshot.source.protection
    if attempt is None:
        first_actions += (_event(claim, "Normal", "Provisioning", message),)
        attempt = ProvisionAttempt(meta["uid"], 0, now)
    due = attempt.due
    if not attempt.failures:
        due += duration(claim, PROVISION_AFTER, duration(snapshot.storage_class, PROVISION_AFTER))
    if now < due:
        return Plan(first_actions, requeue_at=due, memory=attempt)
    if attempt.failures:
        first_actions += (_event(claim, "Normal", "Provisioning", message),)
    selected = annotation(claim, SELECTED_NODE)
    if selected and snapshot.node is None:
        return Plan((*first_actions, *_clear_selected_node(claim, selected)))
    if snapshot.source.external:
        if attempt.failures:
            return NOTHING
        populated = _event(claim, "Normal", "Provisioning", "Assuming an external populator will provision the volume")
        return Plan((*first_actions, populated), memory=ProvisionAttempt(attempt.uid, 1, now))
    error = snapshot.source.error
    if not error and "ProvisioningFailed" in (annotation(claim, FAULT), annotation(snapshot.storage_class, FAULT)):
        error = "rpc error: code = Internal desc = simulated fault ProvisioningFailed"
    if error:
        wait = RETRY_BACKOFF.delay(attempt.failures)
        failed = ProvisionAttempt(attempt.uid, attempt.failures + 1, now + wait)
        message = f'failed to provision volume with StorageClass "{storage_class_name(claim)}": {error}'
        return Plan(
            (*first_actions, _event(claim, "Warning", "ProvisioningFailed", message)),
            requeue_at=failed.due,
            memory=failed,
        )
    volume = new_volume(claim, snapshot.storage_class, snapshot.node)
    event = _event(claim, "Normal", "ProvisioningSucceeded", f"Successfully provisioned volume {name_of(volume)}")
    create = Create(VOLUMES, volume, ActionEvents(on_success=event, ignore=IGNORE_EXISTING.ignore))
    return Plan((*first_actions, create), memory=attempt)


def _event(claim: Obj, type: Literal["Normal", "Warning"], reason: str, message: str) -> RecordEvent:
    """Each driver has its own provisioner, which is the event source."""
    return RecordEvent(claim, type, reason, message, provisioner(driver_for(claim)))


def _clear_selected_node(claim: Obj, node: str) -> tuple[RecordEvent, Patch]:
    """The selected node was deleted: remove it from the PVC, so that the scheduler selects another one."""
    meta = claim["metadata"]
    body = {"metadata": {"annotations": {SELECTED_NODE: None}, "resourceVersion": meta["resourceVersion"]}}
    event = _event(claim, "Warning", "ProvisioningFailed", f'node "{node}" not found')
    return event, Patch(Ref.of(CLAIMS, claim), body)


def new_volume(claim: Obj, storage_class: Obj, node: Obj | None) -> Obj:
    """Return the volume of a PVC; all fields follow from the PVC, its uid, its class and the selected node."""
    meta, name, driver = claim["metadata"], storage_class_name(claim), storage_class["provisioner"]
    spec: Obj = {
        "capacity": {"storage": requested_storage(claim)},
        "csi": {"driver": driver, "volumeHandle": stable_uid(f"{driver}/{meta['uid']}")},
        "accessModes": claim["spec"].get("accessModes") or [],
        "claimRef": reference_to(claim, "v1", "PersistentVolumeClaim"),
        "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy") or "Delete",
        "storageClassName": name,
        "volumeMode": volume_mode(claim),
        **non_empty(mountOptions=storage_class.get("mountOptions"), volumeAttributesClassName=attributes_class(claim)),
    }
    if zone := _zone(claim, storage_class, node):
        term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [term]}}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": volume_name(claim), "annotations": {PROVISIONED_BY: driver}},
        "spec": spec,
    }


def _zone(claim: Obj, storage_class: Obj, node: Obj | None) -> str | None:
    """Return the zone of the selected node, else one that the class allows, else None."""
    if waits_for_consumer(storage_class):
        return labels_of(node or {}).get(ZONE)
    if not storage_class.get("allowedTopologies"):
        return None
    zones = sorted(
        value
        for term in storage_class["allowedTopologies"]
        for need in term.get("matchLabelExpressions") or ()
        if need.get("key") == ZONE
        for value in need.get("values") or ()
    )
    if not zones:
        return None
    # The PVCs of one StatefulSet are spread over the zones by their ordinal.
    ordinal = name_of(claim).rpartition("-")[2]
    return cast("str | None", zones[int(ordinal) % len(zones) if ordinal.isdigit() else 0])


def _needs_volume(claim: Obj) -> bool:
    return not claim["spec"].get("volumeName") and driver_for(claim) in DRIVERS


def class_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the unbound PVCs of a class whose annotations changed."""
    if old is None or new is None or old["metadata"].get("annotations") == new["metadata"].get("annotations"):
        return ()
    return keys_of(c for c in reader.list(CLAIMS) if storage_class_name(c) == name_of(new) and _needs_volume(c))


def detached(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the released volume once it is detached; before that its driver refuses to delete it."""
    if new is not None or old is None:
        return ()
    volume = reader.get(VOLUMES, "", volume_of(old))
    return (("", name_of(volume)),) if volume is not None and _to_delete(volume) else ()


CONTROLLER = Controller(
    name=PROVISIONER,
    watches=(
        Watch(CLAIMS, existing(_needs_volume)),
        Watch(CLAIMS, existing(_is_deleted_source)),
        Watch(CLAIMS, provisioning_ended),
        Watch(VOLUMES, existing(_to_delete)),
        Watch(STORAGE_CLASSES, class_changed),
        Watch(VOLUME_ATTACHMENTS, detached),
    ),
    indexes=(Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, by_volume),),
    views=(StoredSnapshots,),
    take_snapshot=take_snapshot,
    decide=decide,
    account="csi-provisioner",
    field_manager="csi-provisioner",
)
