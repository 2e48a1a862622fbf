"""Adds the finalizers that protect claims and volumes in use from deletion (Kubernetes: StorageObjectInUseProtection).

The protection controllers remove them once the object is unused.
"""

from quorate.kube import Obj
from quorate.kube.claims import CLAIM_PROTECTION, VOLUME_PROTECTION
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

FINALIZERS = {
    "persistentvolumeclaims": CLAIM_PROTECTION,
    "persistentvolumes": VOLUME_PROTECTION,
    "volumeattributesclasses.storage.k8s.io": "kubernetes.io/vac-protection",
}


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    obj = attributes.obj
    if obj is None or attributes.subresource:
        return obj
    finalizer, meta = FINALIZERS[attributes.group_resource], obj["metadata"]
    finalizers: list[str] = meta.get("finalizers") or []
    if finalizer in finalizers:
        return obj
    return {**obj, "metadata": {**meta, "finalizers": [*finalizers, finalizer]}}
