"""Plugins for namespaces, nodes, ingresses, storage and certificates."""

from quorate.kube import Obj
from quorate.kube.caches import by_identity
from quorate.kube.certificate_request import RESOURCE, request_of
from quorate.kube.claims import (
    CLAIM_PROTECTION,
    STORAGE_CLASSES,
    VOLUME_PROTECTION,
    default_class,
    has_class,
    requested_storage,
    storage_class_name,
)
from quorate.kube.errors import StatusError, not_found
from quorate.kube.objects import annotations_of, name_of, spec_of, status_of
from quorate.kube.ports import Reader
from quorate.kube.quantity import compare
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.user import MASTERS
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden, new_forbidden_early

# Plugins for namespaces, nodes and ingresses.

# Denies writes to missing namespaces, creations in terminating ones, and deletions of system namespaces.
#
# (Kubernetes: NamespaceLifecycle.)

IMMORTAL = frozenset({"default", "kube-system", "kube-public"})


def require_namespace(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Raise StatusError: 404 for a missing namespace, 403 for a new object in a terminating one."""
    if not attributes.resource.namespaced:
        return attributes.obj
    namespace = reader.get("namespaces", "", attributes.namespace)
    if namespace is None:
        raise not_found("namespaces", "", attributes.namespace)
    if attributes.operation == "CREATE" and status_of(namespace).get("phase") == "Terminating":
        raise _terminating(attributes)
    return attributes.obj


def _terminating(attributes: AdmissionAttributes) -> StatusError:
    name = attributes.namespace
    message = f"unable to create new content in namespace {name} because it is being terminated"
    forbidden = new_forbidden_early(attributes, message)
    cause = {
        "reason": "NamespaceTerminating",
        "message": f"namespace {name} is being terminated",
        "field": "metadata.namespace",
    }
    return StatusError(forbidden.reason, forbidden.message, {**(forbidden.details or {}), "causes": [cause]})


def check_namespace_deletion(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) for the deletion of a system namespace."""
    if attributes.name in IMMORTAL:
        raise new_forbidden(attributes, "this namespace may not be deleted")


# Taints new nodes as not ready, so that they get no pods yet (Kubernetes: TaintNodesByCondition).

NOT_READY = "node.kubernetes.io/not-ready"


def taint_new_node(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    node = attributes.obj
    if node is None or attributes.subresource:
        return node
    spec = spec_of(node)
    taints: list[Obj] = spec.get("taints") or []
    if any(t.get("key") == NOT_READY and t.get("effect") == "NoSchedule" for t in taints):
        return node
    return {**node, "spec": {**spec, "taints": [*taints, {"key": NOT_READY, "effect": "NoSchedule"}]}}


# Sets the newest default class on an Ingress without a class (Kubernetes: DefaultIngressClass).

INGRESS_CLASSES = "ingressclasses.networking.k8s.io"
IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class"
CLASS_ANNOTATION = "kubernetes.io/ingress.class"


def set_ingress_class(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    ingress = attributes.obj
    if ingress is None or attributes.subresource or not ingress.get("spec"):
        return ingress
    annotations = annotations_of(ingress)
    if ingress["spec"].get("ingressClassName") is not None or CLASS_ANNOTATION in annotations:
        return ingress
    defaults = [c for c in reader.list(INGRESS_CLASSES) if annotations_of(c).get(IS_DEFAULT) == "true"]
    if not defaults:
        return ingress
    newest = min(defaults, key=_newest_first)
    return {**ingress, "spec": {**ingress["spec"], "ingressClassName": name_of(newest)}}


def _newest_first(ingress_class: Obj) -> tuple[int, str]:
    meta = ingress_class["metadata"]
    return -parse_time(meta["creationTimestamp"]), meta["name"]


# Plugins for PVCs and volumes: default class, protection from deletion, expansion.

# Sets the default StorageClass on a PVC without a class (Kubernetes: DefaultStorageClass).


# The store returns the same list until a class changes.
_default_class = by_identity(default_class, size=16)


def set_default_class(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    claim = attributes.obj
    if claim is None or attributes.subresource or not claim.get("spec") or has_class(claim):
        return claim
    storage_class = _default_class(reader.list(STORAGE_CLASSES))
    if storage_class is None:
        return claim
    return {**claim, "spec": {**claim["spec"], "storageClassName": name_of(storage_class)}}


# Adds the finalizers that protect PVCs and volumes in use from deletion (Kubernetes: StorageObjectInUseProtection).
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


# Denies the expansion of a PVC unless its StorageClass allows it (Kubernetes: PersistentVolumeClaimResize).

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
    storage_class = reader.get(STORAGE_CLASSES, "", name) if name and name == storage_class_name(old) else None
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        raise new_forbidden(attributes, _NOT_RESIZABLE)


# Who may approve and sign CertificateSigningRequests, and for which users.
#
# (Kubernetes: CertificateApproval, CertificateSigning, CertificateSubjectRestriction, pkg/certauthorization.)

CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client"
RESOURCES = frozenset({RESOURCE})


def check_approval(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) if the user may not approve or deny requests for the signer."""
    if attributes.subresource == "approval":
        _require_permission(attributes, "approve")


def check_signing(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) if the user may not sign for the signer, that is set the certificate or a condition."""
    old, new = ((obj or {}).get("status") or {} for obj in (attributes.old, attributes.obj))
    if attributes.subresource == "status" and any(
        (old.get(field) or None) != (new.get(field) or None) for field in ("certificate", "conditions")
    ):
        _require_permission(attributes, "sign")


def check_subject(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) for a request for a client certificate of system:masters, whom no rule restricts."""
    obj = attributes.obj
    if obj is None or attributes.subresource or obj["spec"].get("signerName") != CLIENT_SIGNER:
        return
    try:
        groups = request_of(obj).organizations
    except ValueError as error:
        raise new_forbidden(attributes, f"failed to parse CSR: {error}") from None
    if MASTERS in groups:
        raise new_forbidden(attributes, f"use of {CLIENT_SIGNER} signer with {MASTERS} group is not allowed")


def _require_permission(attributes: AdmissionAttributes, verb: str) -> None:
    """Require the verb on the signer, or on all signers of its domain ("example.com/*")."""
    assert attributes.old is not None and attributes.authorizer is not None
    if attributes.options is not None and attributes.options.internal:
        return  # the signers are part of this process
    # A request cannot change its signer, but it could name another one here.
    signer = attributes.old["spec"]["signerName"]
    for name in (signer, signer.partition("/")[0] + "/*"):
        permission = Attributes(verb, group="certificates.k8s.io", version="*", resource="signers", name=name)
        if attributes.authorizer.decide(attributes.user, permission)[0]:
            return
    raise new_forbidden(attributes, f'user not permitted to {verb} requests with signerName "{signer}"')
