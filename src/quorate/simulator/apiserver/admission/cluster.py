"""Plugins for namespaces, nodes and ingresses."""

from quorate.kube import Obj
from quorate.kube.errors import StatusError, not_found
from quorate.kube.objects import annotations_of, name_of, spec_of, status_of
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden, new_forbidden_early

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
