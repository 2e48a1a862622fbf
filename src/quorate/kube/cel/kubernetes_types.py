"""The types of Kubernetes' objects and admission requests in expressions."""

from collections.abc import Mapping
from functools import cache

from quorate.kube import schema
from quorate.kube.cel.compiler import escaped
from quorate.kube.cel.types import BOOL, BYTES, DOUBLE, DYN, INT, STRING, TIMESTAMP, Type, list_of, map_of

# Types of the variables `request` and `namespaceObject` (Kubernetes: apiserver/pkg/admission/plugin/cel/compile.go).


def _object(name: str, fields: Mapping[str, Type]) -> Type:
    return Type("object", name=name, fields=dict(fields))


@cache
def request_type() -> Type:
    kind = _object("kubernetes.GroupVersionKind", {"group": STRING, "version": STRING, "kind": STRING})
    resource = _object("kubernetes.GroupVersionResource", {"group": STRING, "version": STRING, "resource": STRING})
    user = _object(
        "kubernetes.UserInfo",
        {"username": STRING, "uid": STRING, "groups": list_of(STRING), "extra": map_of(STRING, list_of(STRING))},
    )
    return _object(
        "kubernetes.AdmissionRequest",
        {
            "kind": kind,
            "resource": resource,
            "subResource": STRING,
            "requestKind": kind,
            "requestResource": resource,
            "requestSubResource": STRING,
            "name": STRING,
            "namespace": STRING,
            "operation": STRING,
            "userInfo": user,
            "dryRun": BOOL,
            "options": DYN,
        },
    )


@cache
def namespace_type() -> Type:
    texts = map_of(STRING, STRING)
    meta = _object(
        "kubernetes.NamespaceMetadata",
        {
            "name": STRING,
            "generateName": STRING,
            "namespace": STRING,
            "labels": texts,
            "annotations": texts,
            "UID": STRING,
            "creationTimestamp": STRING,
            "deletionGracePeriodSeconds": INT,
            "deletionTimestamp": STRING,
            "generation": INT,
            "resourceVersion": STRING,
            "finalizers": list_of(STRING),
        },
    )
    spec = _object("kubernetes.NamespaceSpec", {"finalizers": list_of(STRING)})
    status = _object("kubernetes.NamespaceStatus", {"phase": STRING})
    return _object("kubernetes.Namespace", {"metadata": meta, "status": status, "spec": spec})


# The types of built-in resources as CEL types (Kubernetes: apiserver/pkg/cel/common, SchemaDeclType of the published schemas).

_SCALARS = {
    "string": STRING,
    "int32": INT,
    "int64": INT,
    "bool": BOOL,
    "double": DOUBLE,
    "bytes": BYTES,
    "quantity": STRING,
    "int-or-string": DYN,
    "time": TIMESTAMP,
    "microtime": TIMESTAMP,
}


@cache
def type_of(name: str) -> Type:
    """The type of a schema, e.g. "io.k8s.api.apps.v1.Deployment". Where a type recurs inside itself, it has no fields."""
    return _convert(schema.type_named(name), frozenset())


def _convert(type: schema.Type, outer: frozenset[str]) -> Type:
    match type.kind:
        case "scalar":
            return _SCALARS[type.scalar]
        case "list" if type.element is not None:
            return list_of(_convert(type.element, outer))
        case "map" if type.element is not None:
            return map_of(STRING, _convert(type.element, outer))
        case "object" if type.name not in outer:
            return _schema_object(type, outer | {type.name})
        case _:
            return Type("object", name=type.name or "object")


def _schema_object(type: schema.Type, outer: frozenset[str]) -> Type:
    fields: dict[str, Type] = {}
    raw: dict[str, str] = {}
    for name, field in type.fields.items():
        known = escaped(name)
        if known is not None:
            fields[known], raw[known] = _convert(field.type, outer), name
    return Type("object", name=type.name, fields=fields, raw=raw)
