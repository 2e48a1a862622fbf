"""Plugins for claims and volumes: default class, protection from deletion, expansion."""

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.claims import (
    CLAIM_PROTECTION,
    VOLUME_PROTECTION,
    default_class,
    has_class,
    requested_storage,
    storage_class_name,
)
from quorate.kube.objects import name_of, status_of
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden

# Sets the default StorageClass on a claim without a class (Kubernetes: DefaultStorageClass).

CLASSES = "storageclasses.storage.k8s.io"

# The store returns the same list until a class changes.
_default_class = by_identity(default_class, size=16)


def set_default_class(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    claim = attributes.obj
    if claim is None or attributes.subresource or not claim.get("spec") or has_class(claim):
        return claim
    storage_class = _default_class(reader.list(CLASSES))
    if storage_class is None:
        return claim
    return {**claim, "spec": {**claim["spec"], "storageClassName": name_of(storage_class)}}


# Adds the finalizers that protect claims and volumes in use from deletion (Kubernetes: StorageObjectInUseProtection).
#
# The protection controllers remove them once the object is unused.

FINALIZERS = {
    "persistentvolumeclaims": CLAIM_PROTECTION,
    "persistentvolumes": VOLUME_PROTECTION,
    "volumeattributesclasses.storage.k8s.io": "kubernetes.io/vac-protection",
}


def add_protection(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    obj = attributes.obj
    if obj is None or attributes.subresource:
        return obj
    finalizer, meta = FINALIZERS[attributes.group_resource], obj["metadata"]
    finalizers: list[str] = meta.get("finalizers") or []
    if finalizer in finalizers:
        return obj
    return {**obj, "metadata": {**meta, "finalizers": [*finalizers, finalizer]}}


# Denies the expansion of a claim unless its StorageClass allows it (Kubernetes: PersistentVolumeClaimResize).

_NOT_RESIZABLE = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


def check_resize(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raises StatusError (403)."""
    new, old = attributes.obj, attributes.old
    if attributes.subresource or new is None or old is None or new["spec"] is old["spec"]:
        return
    if compare(requested_storage(new), requested_storage(old)) <= 0:
        return
    if status_of(old).get("phase") != "Bound":
        raise new_forbidden(attributes, "Only bound persistent volume claims can be expanded")
    name = storage_class_name(new)
    storage_class = reader.get(CLASSES, "", name) if name and name == storage_class_name(old) else None
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        raise new_forbidden(attributes, _NOT_RESIZABLE)
