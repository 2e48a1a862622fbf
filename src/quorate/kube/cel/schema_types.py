"""The types of built-in resources as CEL types (Kubernetes: apiserver/pkg/cel/common, SchemaDeclType of the published schemas)."""

from functools import cache

from quorate.kube import schema
from quorate.kube.cel.selection import escaped
from quorate.kube.cel.types import BOOL, BYTES, DOUBLE, DYN, INT, STRING, TIMESTAMP, Type, list_of, map_of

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
            return _object(type, outer | {type.name})
        case _:
            return Type("object", name=type.name or "object")


def _object(type: schema.Type, outer: frozenset[str]) -> Type:
    fields: dict[str, Type] = {}
    raw: dict[str, str] = {}
    for name, field in type.fields.items():
        known = escaped(name)
        if known is not None:
            fields[known], raw[known] = _convert(field.type, outer), name
    return Type("object", name=type.name, fields=fields, raw=raw)
