"""Field selectors: the supported fields of each kind, and their paths in stored objects."""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import bad_request
from quorate.kube.selectors import parse_fields

FieldTerms = tuple[tuple[str, str, str], ...]
"""(path, "=" or "!=", value)."""

_NAMES = ("metadata.name", "metadata.namespace")
_OF: dict[str, tuple[str, ...]] = {
    "pods": (
        *_NAMES,
        "spec.nodeName",
        "spec.restartPolicy",
        "spec.schedulerName",
        "spec.serviceAccountName",
        "spec.hostNetwork",
        "status.phase",
        "status.podIP",
        "status.podIPs",
        "status.nominatedNodeName",
    ),
    "events": (
        *_NAMES,
        "involvedObject.kind",
        "involvedObject.namespace",
        "involvedObject.name",
        "involvedObject.uid",
        "involvedObject.apiVersion",
        "involvedObject.resourceVersion",
        "involvedObject.fieldPath",
        "reason",
        "reportingComponent",
        "source",
        "type",
    ),
    "nodes": ("metadata.name", "spec.unschedulable"),
    "namespaces": ("metadata.name", "status.phase"),
    "secrets": (*_NAMES, "type"),
    "services": (*_NAMES, "spec.clusterIP", "spec.type"),
    "replicationcontrollers": (*_NAMES, "status.replicas"),
    "jobs.batch": (*_NAMES, "status.successful"),
    "certificatesigningrequests.certificates.k8s.io": ("metadata.name", "spec.signerName"),
    "resourceslices.resource.k8s.io": ("metadata.name", "spec.nodeName", "spec.driver"),
}
_RENAMED: dict[str, dict[str, str]] = {
    "pods": {"spec.host": "spec.nodeName"},
    "events.events.k8s.io": {
        **{name: name for name in (*_NAMES, "reason", "type")},
        **{
            f"regarding.{field}": f"involvedObject.{field}"
            for field in ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")
        },
        "reportingController": "reportingComponent",
    },
}
"""Served field names that differ from the stored ones."""
_STORED_PATH = {"status.successful": "status.succeeded"}
_ZEROS = {"spec.hostNetwork": "false", "spec.unschedulable": "false", "status.succeeded": "0", "status.replicas": "0"}


def field_terms(text: str) -> FieldTerms:
    """Parse a field selector. Raises ValueError with the API's message."""
    return parse_fields(text).terms


def field_filter(resource: APIResource, terms: FieldTerms) -> "FieldFilter":
    """Return a predicate for stored objects. Raises StatusError (400) for an unsupported field."""
    return FieldFilter(
        resource.stored_resource, tuple((_stored_path(resource, path), op, value) for path, op, value in terms)
    )


def _stored_path(resource: APIResource, path: str) -> str:
    renamed, known = _RENAMED.get(resource.group_resource, {}), _OF.get(resource.group_resource)
    if path in renamed:
        return renamed[path]
    if resource.custom is not None:
        if path in _NAMES or path in resource.custom.selectable:
            return path
        raise bad_request(f"field label not supported: {path}")
    if known is None and resource.group_resource not in _RENAMED:
        if path in _NAMES:
            return path
        raise bad_request(f'"{path}" is not a known field selector: only "metadata.name", "metadata.namespace"')
    if known is None or path not in known:
        if resource.group_resource == "jobs.batch":
            raise bad_request(f'field label "{path}" not supported for Job')
        raise bad_request(f"field label not supported: {path}")
    return path


class FieldFilter:
    """`terms` have the paths of stored objects."""

    __slots__ = ("resource", "terms")

    def __init__(self, resource: str, terms: FieldTerms) -> None:
        self.resource, self.terms = resource, terms

    def __call__(self, obj: Obj) -> bool:
        return all((field_value(self.resource, obj, path) == value) == (op != "!=") for path, op, value in self.terms)


def field_value(resource: str, obj: Obj, path: str) -> str:
    """Return a field as text for comparison: "" if absent, "false" for an absent boolean."""
    if resource == "events" and path == "source":
        return (obj.get("source") or {}).get("component") or obj.get("reportingComponent") or ""
    if path == "status.podIPs":
        return ",".join(ip.get("ip", "") for ip in (obj.get("status") or {}).get("podIPs") or ())
    path = _STORED_PATH.get(path, path)
    at: object = obj
    for part in path.split("."):
        at = at.get(part) if isinstance(at, dict) else None
    if at is None:
        return _ZEROS.get(path, "")
    return str(at).lower() if isinstance(at, bool) else str(at)
