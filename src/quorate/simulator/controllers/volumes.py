"""PersistentVolumeClaims and PersistentVolumes, apart from their binding: protection, expansion, ephemeral claims."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.claims import CLAIM_PROTECTION, VOLUME_PROTECTION, requested_storage
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import (
    controller_reference,
    finalizers_of,
    metadata_of,
    name_of,
    owners_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import claim_names, is_finished, is_terminating
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.simulator.controllers import volume_binding as binding
from quorate.simulator.controllers.volume_binding import phase
from quorate.simulator.runtime.controller import NOTHING, Controller, Create, Key, Plan, RecordEvent, Update, Watch

# Keep deleted claims and volumes while they are in use (Kubernetes: pkg/controller/volume/{pvc,pv}protection).


@dataclass(frozen=True, slots=True)
class Protected:
    """The snapshot of a claim, volume or class, with its protection finalizer."""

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
    new_meta = {**meta, "finalizers": new} if new else {k: v for k, v in meta.items() if k != "finalizers"}
    return Plan((Update(snapshot.resource, {**snapshot.obj, "metadata": new_meta}),))


def _needs_update(obj: Obj, finalizer: str) -> bool:
    meta = obj["metadata"]
    has_finalizer = finalizer in (meta.get("finalizers") or ())
    return has_finalizer if meta.get("deletionTimestamp") else not has_finalizer


# -- claims


def claim_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (key_of(new),) if new is not None and _needs_update(new, CLAIM_PROTECTION) else ()


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The claims of a pod that is deleted, finished or without a node: only such a pod may have released a claim."""
    pod = new if new is not None else old
    assert pod is not None
    if new is not None and pod["spec"].get("nodeName") and not is_finished(pod):
        return ()
    namespace, keys = pod["metadata"]["namespace"], []
    for name in claim_names(pod):
        claim = reader.get("persistentvolumeclaims", namespace, name)
        if claim is not None and _needs_update(claim, CLAIM_PROTECTION):
            keys.append((namespace, name))
    return keys


def take_claim_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    claim = reader.get("persistentvolumeclaims", *key)
    if claim is None:
        return None
    in_use = any(_uses_claim(pod, claim) for pod in reader.indexed("pods", "claim", f"{key[0]}/{key[1]}"))
    return Protected("persistentvolumeclaims", CLAIM_PROTECTION, claim, in_use)


def _uses_claim(pod: Obj, claim: Obj) -> bool:
    """Whether a pod uses a claim. Any scheduled pod does, even a finished one: its volumes may still be mounted.

    An ephemeral claim is released as soon as the kubelet has shut its pod down.
    """
    if not pod["spec"].get("nodeName"):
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
    watches=(Watch("persistentvolumeclaims", claim_changed), Watch("pods", pod_changed)),
    take_snapshot=take_claim_snapshot,
    decide=decide_protection,
    user="system:serviceaccount:kube-system:pvc-protection-controller",
)


# -- volumes


def volume_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or not _needs_update(new, VOLUME_PROTECTION):
        return ()
    return (("", name_of(new)),)


def take_pv_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    volume = reader.get("persistentvolumes", *key)
    if volume is None:
        return None
    bound = status_of(volume).get("phase") == "Bound"
    return Protected("persistentvolumes", VOLUME_PROTECTION, volume, bound)


VOLUME_PROTECTION_CONTROLLER = Controller(
    name="pv-protection-controller",
    watches=(Watch("persistentvolumes", volume_changed),),
    take_snapshot=take_pv_snapshot,
    decide=decide_protection,
    user="system:serviceaccount:kube-system:pv-protection-controller",
)


# Keep a deleted VolumeAttributesClass while claims or volumes refer to it (Kubernetes: pkg/controller/volume/vacprotection).

CLASSES = "volumeattributesclasses.storage.k8s.io"
CLASS_PROTECTION = "kubernetes.io/vac-protection"


def class_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None:
        return ()
    has_finalizer = CLASS_PROTECTION in finalizers_of(new)
    return (("", name_of(new)),) if has_finalizer == is_terminating(new) else ()


def user_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The terminating classes that a claim or volume no longer refers to."""
    for name in referenced_classes(old) - referenced_classes(new):
        attributes_class = reader.get(CLASSES, "", name)
        if attributes_class is not None and is_terminating(attributes_class):
            yield "", name


def referenced_classes(obj: Obj | None) -> set[str]:
    """Return the requested, current and target class of a claim or volume."""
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
        kinds = ("persistentvolumeclaims", "persistentvolumes")
        in_use = any(key[1] in referenced_classes(obj) for kind in kinds for obj in reader.list(kind))
    return Protected(CLASSES, CLASS_PROTECTION, attributes_class, in_use)


CLASS_PROTECTION_CONTROLLER = Controller(
    name="volumeattributesclass-protection-controller",
    watches=(
        Watch(CLASSES, class_changed),
        Watch("persistentvolumeclaims", user_changed),
        Watch("persistentvolumes", user_changed),
    ),
    take_snapshot=take_class_snapshot,
    decide=decide_protection,
    user="system:serviceaccount:kube-system:volumeattributesclass-protection-controller",
)


# Report that a resized claim waits for the CSI driver's resizer (Kubernetes: pkg/controller/volume/expand).


def claim_grown(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or (old is not None and old["spec"].get("resources") is new["spec"].get("resources")):
        return ()
    if old is not None and compare(requested_storage(new), requested_storage(old)) <= 0:
        return ()
    return (key_of(new),)


def take_expansion_snapshot(reader: Reader, key: Key, _: Any) -> Obj | None:
    claim = reader.get("persistentvolumeclaims", *key)
    return claim if claim is not None and phase(claim) == "Bound" else None


def decide_expansion(claim: Obj, _: Instant) -> Plan:
    status = status_of(claim)
    capacity = (status.get("capacity") or {}).get("storage")
    if status.get("phase") != "Bound" or capacity is None or compare(requested_storage(claim), capacity) <= 0:
        return NOTHING
    message = "waiting for an external controller to expand this PVC"
    return Plan((RecordEvent(claim, "Normal", "ExternalExpanding", message, component="volume_expand"),))


EXPANSION_CONTROLLER = Controller(
    name="persistentvolume-expander-controller",
    watches=(Watch("persistentvolumeclaims", claim_grown),),
    take_snapshot=take_expansion_snapshot,
    decide=decide_expansion,
    user="system:serviceaccount:kube-system:expand-controller",
)


# Create the claims of generic ephemeral volumes, owned by their pod (Kubernetes: pkg/controller/volume/ephemeral).


@dataclass(frozen=True, slots=True)
class EphemeralSnapshot:
    """`missing`: ephemeral volumes of the pod without a claim."""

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
    """The pods with ephemeral volumes that use a deleted claim, to create it again."""
    if new is not None or old is None:
        return ()
    namespace, name = key_of(old)
    pods = reader.indexed("pods", "claim", f"{namespace}/{name}")
    return [(namespace, name_of(pod)) for pod in pods if _ephemeral_volumes(pod)]


def take_ephemeral_snapshot(reader: Reader, key: Key, _: Any) -> EphemeralSnapshot | None:
    pod = reader.get("pods", *key)
    if pod is None or is_terminating(pod):
        return None
    missing = [
        v for v in _ephemeral_volumes(pod) if reader.get("persistentvolumeclaims", key[0], claim_name(pod, v)) is None
    ]
    return EphemeralSnapshot(pod, tuple(missing)) if missing else None


def decide_ephemeral(snapshot: EphemeralSnapshot, _: Instant) -> Plan:
    actions = []
    for volume in snapshot.missing:
        template = volume["ephemeral"].get("volumeClaimTemplate") or {}
        template_meta = metadata_of(template)
        meta: Obj = {field: template_meta[field] for field in ("labels", "annotations") if template_meta.get(field)}
        meta |= {
            "name": claim_name(snapshot.pod, volume),
            "namespace": snapshot.pod["metadata"]["namespace"],
            "ownerReferences": [controller_reference(snapshot.pod)],
        }
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec_of(template)}
        actions.append(Create("persistentvolumeclaims", claim))
    return Plan(tuple(actions))


EPHEMERAL_CONTROLLER = Controller(
    name="ephemeral-volume-controller",
    watches=(Watch("pods", ephemeral_pod_created), Watch("persistentvolumeclaims", claim_deleted)),
    take_snapshot=take_ephemeral_snapshot,
    decide=decide_ephemeral,
)


# PersistentVolumeClaims and PersistentVolumes: binding, reclaim, protection, expansion.

CONTROLLERS: tuple[Controller, ...] = (
    binding.CONTROLLER,
    CLAIM_PROTECTION_CONTROLLER,
    VOLUME_PROTECTION_CONTROLLER,
    CLASS_PROTECTION_CONTROLLER,
    EXPANSION_CONTROLLER,
    EPHEMERAL_CONTROLLER,
)
