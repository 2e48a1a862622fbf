"""Errors of admission plugins (Kubernetes: apiserver/pkg/admission/errors.go)."""

from quorate.kube.errors import StatusError, forbidden
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.prepare import has_generated_name


def new_forbidden(attributes: AdmissionAttributes, why: str) -> StatusError:
    """Return the 403 of a plugin (NewForbidden)."""
    return forbidden(attributes.resource.plural, attributes.resource.group, _name(attributes), why)


def new_forbidden_early(attributes: AdmissionAttributes, why: str) -> StatusError:
    """Return the 403 of a mutating plugin.

    Kubernetes generates names only after mutation, so the error has the generateName of the object.
    """
    name, obj = _name(attributes), attributes.obj or {}
    if attributes.operation == "CREATE" and has_generated_name(obj, name):
        name = obj["metadata"]["generateName"]
    return forbidden(attributes.resource.plural, attributes.resource.group, name, why)


def _name(attributes: AdmissionAttributes) -> str:
    meta = (attributes.obj or attributes.old or {}).get("metadata") or {}
    return attributes.name or meta.get("name") or meta.get("generateName") or "Unknown"
