"""Denies the expansion of a claim unless its StorageClass allows it (Kubernetes: PersistentVolumeClaimResize)."""

from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden

CLASSES = "storageclasses.storage.k8s.io"
_NOT_RESIZABLE = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raises StatusError (403)."""
    new, old = attributes.obj, attributes.old
    if attributes.subresource or new is None or old is None or new["spec"] is old["spec"]:
        return
    if compare(requested_storage(new), requested_storage(old)) <= 0:
        return
    if (old.get("status") or {}).get("phase") != "Bound":
        raise new_forbidden(attributes, "Only bound persistent volume claims can be expanded")
    name = storage_class_name(new)
    storage_class = reader.get(CLASSES, "", name) if name and name == storage_class_name(old) else None
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        raise new_forbidden(attributes, _NOT_RESIZABLE)
