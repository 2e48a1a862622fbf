"""Validation of IPAddress (Kubernetes: pkg/apis/networking/validation)."""

from quorate.kube import Obj
from quorate.kube.names import dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    immutable,
    path_segment_errors,
    required,
)

RESOURCE = "ipaddresses.networking.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    """The name is the address; `meta` validates it."""
    parent = (obj.get("spec") or {}).get("parentRef")
    at = "spec.parentRef"
    if parent is None:
        return [required(at)]
    group = parent.get("group") or ""
    errors = each_invalid(f"{at}.group", group, dns1123_subdomain_errors(group)) if group else []
    for field in ("resource", "name"):
        value = parent.get(field) or ""
        if not value:
            errors.append(required(f"{at}.{field}"))
        errors += each_invalid(f"{at}.{field}", value, path_segment_errors(value))
    namespace = parent.get("namespace") or ""
    return errors + each_invalid(f"{at}.namespace", namespace, path_segment_errors(namespace))


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    parent = (new.get("spec") or {}).get("parentRef")
    return (
        []
        if parent == (old.get("spec") or {}).get("parentRef")
        else [immutable("spec.parentRef", _internal_parent(parent))]
    )


def _internal_parent(parent: Obj | None) -> Obj | None:
    """Return the reference as Kubernetes prints its internal struct."""
    if parent is None:
        return None
    return {field.title(): parent.get(field) or "" for field in ("group", "resource", "namespace", "name")}
