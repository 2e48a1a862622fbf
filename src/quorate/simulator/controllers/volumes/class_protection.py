"""Keep a deleted VolumeAttributesClass while claims or volumes refer to it (Kubernetes: pkg/controller/volume/vacprotection)."""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.controllers.volumes.protection import Protected, decide
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Key

CLASSES = "volumeattributesclasses.storage.k8s.io"
FINALIZER = "kubernetes.io/vac-protection"


def class_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None:
        return ()
    has_finalizer = FINALIZER in (new["metadata"].get("finalizers") or ())
    return (("", new["metadata"]["name"]),) if has_finalizer == bool(new["metadata"].get("deletionTimestamp")) else ()


def user_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The terminating classes that a claim or volume no longer refers to."""
    for name in referenced_classes(old) - referenced_classes(new):
        attributes_class = reader.get(CLASSES, "", name)
        if attributes_class is not None and attributes_class["metadata"].get("deletionTimestamp"):
            yield "", name


def referenced_classes(obj: Obj | None) -> set[str]:
    """Return the requested, current and target class of a claim or volume."""
    if obj is None:
        return set()
    status = obj.get("status") or {}
    names = (
        (obj.get("spec") or {}).get("volumeAttributesClassName"),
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
    if attributes_class["metadata"].get("deletionTimestamp"):
        kinds = ("persistentvolumeclaims", "persistentvolumes")
        in_use = any(key[1] in referenced_classes(obj) for kind in kinds for obj in reader.list(kind))
    return Protected(CLASSES, FINALIZER, attributes_class, in_use)


CONTROLLER = Controller(
    name="volumeattributesclass-protection-controller",
    watches=(
        Watch(CLASSES, class_changed),
        Watch("persistentvolumeclaims", user_changed),
        Watch("persistentvolumes", user_changed),
    ),
    take_snapshot=take_class_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:volumeattributesclass-protection-controller",
)
