"""PersistentVolumeClaims and PersistentVolumes, apart from their binding: protection, expansion, ephemeral claims."""

from collections.abc import Iterable
from functools import partial
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import CLAIM_PROTECTION, CLAIMS, VOLUME_PROTECTION, VOLUMES, claims_of, requested_storage
from quorate.kube.clock import Instant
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
    without,
)
from quorate.kube.pod import is_finished, node_name_of, phase
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.simulator.controllers import volume_binding as binding
from quorate.simulator.runtime.controller import (
    NOTHING,
    Controller,
    Create,
    Key,
    Plan,
    Update,
    Watch,
    existing,
    keys_of,
    normal,
)

# Keep deleted claims and volumes while they are in use (Kubernetes: pkg/controller/volume/{pvc,pv}protection).


class Protected(NamedTuple):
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
    new_meta = {**meta, "finalizers": new} if new else without(meta, "finalizers")
    return Plan((Update(snapshot.resource, {**snapshot.obj, "metadata": new_meta}),))


def _needs_update(obj: Obj, finalizer: str) -> bool:
    return (finalizer in finalizers_of(obj)) == is_terminating(obj)


# -- claims


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The claims of a pod that is deleted, finished or without a node: only such a pod may have released a claim."""
    pod = new or old or {}
    if new is not None and node_name_of(pod) and not is_finished(pod):
        return ()
    return keys_of(claim for claim in claims_of(reader, pod) if _needs_update(claim, CLAIM_PROTECTION))


def take_claim_snapshot(reader: Reader, key: Key, _: Any) -> Protected | None:
    claim = reader.get(CLAIMS, *key)
    if claim is None:
        return None
    in_use = any(_uses_claim(pod, claim) for pod in reader.indexed("pods", "claim", f"{key[0]}/{key[1]}"))
    return Protected(CLAIMS, CLAIM_PROTECTION, claim, in_use)


def _uses_claim(pod: Obj, claim: Obj) -> bool:
    """Whether a pod uses a claim. Any scheduled pod does, even a finished one: its volumes may still be mounted.

    An ephemeral claim is released as soon as the kubelet has shut its pod down.
    """
    if not node_name_of(pod):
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


# Keep a deleted VolumeAttributesClass while claims or volumes refer to it (Kubernetes: pkg/controller/volume/vacprotection).

CLASSES = "volumeattributesclasses.storage.k8s.io"
CLASS_PROTECTION = "kubernetes.io/vac-protection"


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


# Report that a resized claim waits for the CSI driver's resizer (Kubernetes: pkg/controller/volume/expand).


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


# Create the claims of generic ephemeral volumes, owned by their pod (Kubernetes: pkg/controller/volume/ephemeral).


class EphemeralSnapshot(NamedTuple):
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
    binding.CONTROLLER,
    CLAIM_PROTECTION_CONTROLLER,
    VOLUME_PROTECTION_CONTROLLER,
    CLASS_PROTECTION_CONTROLLER,
    EXPANSION_CONTROLLER,
    EPHEMERAL_CONTROLLER,
)
