"""Sets the default StorageClass on a claim without a class (Kubernetes: DefaultStorageClass)."""

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.claims import default_class, has_class
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

CLASSES = "storageclasses.storage.k8s.io"

# The store returns the same list until a class changes.
_default_class = by_identity(default_class, size=16)


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    claim = attributes.obj
    if claim is None or attributes.subresource or not claim.get("spec") or has_class(claim):
        return claim
    storage_class = _default_class(reader.list(CLASSES))
    if storage_class is None:
        return claim
    return {**claim, "spec": {**claim["spec"], "storageClassName": storage_class["metadata"]["name"]}}
