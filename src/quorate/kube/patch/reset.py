"""Fields that a write cannot change, so that its manager does not own them (Kubernetes: each strategy's GetResetFields)."""

from functools import lru_cache

from quorate.kube.patch.fieldset import EMPTY, Node, of_path, union
from quorate.kube.patch.shape import Shape

STRIPPED: Node = {
    "f:apiVersion": {},
    "f:kind": {},
    "f:metadata": {
        ".": {},
        "f:clusterName": {},
        "f:creationTimestamp": {},
        "f:generation": {},
        "f:managedFields": {},
        "f:name": {},
        "f:namespace": {},
        "f:resourceVersion": {},
        "f:selfLink": {},
        "f:uid": {},
    },
}
"""Fields that no managedFields entry contains."""

_STATUS_RESET_FIELDS: dict[str, tuple[tuple[str, ...], ...]] = {
    "io.k8s.api.core.v1.Pod": (("spec",), ("metadata", "deletionTimestamp"), ("metadata", "ownerReferences")),
    "io.k8s.api.apps.v1.Deployment": (("spec",), ("metadata", "labels")),
    "io.k8s.api.storage.v1.VolumeAttachment": (("spec",), ("metadata",)),
    "io.k8s.api.flowcontrol.v1.FlowSchema": (("spec",), ("metadata",)),
    "io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration": (("spec",), ("metadata",)),
    "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition": (("spec",), ("metadata",)),
    "io.k8s.api.certificates.v1.CertificateSigningRequest": (("spec",),),
}
"""Fields that a write to the status subresource cannot change, for types where this is not just the spec."""


@lru_cache(maxsize=1024)
def reset_fields(shape: Shape, subresource: str) -> Node:
    """The fields that a write to the main resource ("") or to a subresource cannot change."""
    match subresource:
        case "" | "finalize" | "ephemeralcontainers" | "resize":
            return _set(("status",)) if shape.has("status") or not shape.name else EMPTY
        case "status":
            return _set(*_STATUS_RESET_FIELDS.get(shape.name, (("spec",),)))
        case _:
            return EMPTY


def _set(*paths: tuple[str, ...]) -> Node:
    out: Node = EMPTY
    for path in paths:
        out = union(out, of_path(tuple(f"f:{name}" for name in path)))
    return out
