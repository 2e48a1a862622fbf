"""Denies writes to missing namespaces, creations in terminating ones, and deletions of system namespaces.

(Kubernetes: NamespaceLifecycle.)
"""

from quorate.kube import Obj
from quorate.kube.errors import StatusError, not_found
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden, new_forbidden_early

IMMORTAL = frozenset({"default", "kube-system", "kube-public"})


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Raise StatusError: 404 for a missing namespace, 403 for a new object in a terminating one."""
    if not attributes.resource.namespaced:
        return attributes.obj
    namespace = reader.get("namespaces", "", attributes.namespace)
    if namespace is None:
        raise not_found("namespaces", "", attributes.namespace)
    if attributes.operation == "CREATE" and (namespace.get("status") or {}).get("phase") == "Terminating":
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


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) for the deletion of a system namespace."""
    if attributes.name in IMMORTAL:
        raise new_forbidden(attributes, "this namespace may not be deleted")
