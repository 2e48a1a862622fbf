"""The schemas of an OpenAPI document: resources, their nested types, bodies of requests and responses."""

from collections.abc import Callable, Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.schema import Field, Type, description, list_description, type_named
from quorate.simulator.apiserver.discovery import subresource_kind

_META = "io.k8s.apimachinery.pkg.apis.meta.v1."
_OBJECT_META, _LIST_META = _META + "ObjectMeta", _META + "ListMeta"
PATCH, STATUS, DELETE_OPTIONS = _META + "Patch", _META + "Status", _META + "DeleteOptions"
SUBRESOURCE_TYPES = {
    "binding": "io.k8s.api.core.v1.Binding",
    "eviction": "io.k8s.api.policy.v1.Eviction",
    "scale": "io.k8s.api.autoscaling.v1.Scale",
    "token": "io.k8s.api.authentication.v1.TokenRequest",
}
"""Types of the subresources whose objects differ from those of their resource."""
_NAMED: dict[str, tuple[str, Obj]] = {
    "quantity": ("io.k8s.apimachinery.pkg.api.resource.Quantity", {"oneOf": [{"type": "string"}, {"type": "number"}]}),
    "int-or-string": (
        "io.k8s.apimachinery.pkg.util.intstr.IntOrString",
        {"format": "int-or-string", "oneOf": [{"type": "integer"}, {"type": "string"}]},
    ),
    "time": (_META + "Time", {"type": "string", "format": "date-time"}),
    "microtime": (_META + "MicroTime", {"type": "string", "format": "date-time"}),
}
"""Scalars with a named type: (name, schema)."""
_PLAIN: dict[str, Obj] = {
    "string": {"type": "string"},
    "int32": {"type": "integer", "format": "int32"},
    "int64": {"type": "integer", "format": "int64"},
    "bool": {"type": "boolean"},
    "double": {"type": "number", "format": "double"},
    "bytes": {"type": "string", "format": "byte"},
}


def type_name(resource: APIResource) -> str:
    """Return the name of a resource's type: "io.k8s.api.apps.v1.StatefulSet", "com.example.v1.Widget"."""
    if resource.type:
        return resource.type
    return ".".join([*reversed(resource.group.split(".")), resource.version, resource.kind])


def list_type_name(resource: APIResource) -> str:
    return type_name(resource).removesuffix(resource.kind) + resource.list_name


def schemas_of(
    resources: Iterable[APIResource], prefix: str, schema_of: Callable[[APIResource], Obj | None] | None = None
) -> Obj:
    """Return the schemas by type name. `prefix`: the path of types in the document, e.g. "#/components/schemas/"."""
    schemas = _Schemas(prefix)
    for resource in resources:
        schemas.add_resource(resource, schema_of(resource) if schema_of and not resource.type else None)
    return dict(sorted(schemas.out.items()))


class _Schemas:
    def __init__(self, prefix: str) -> None:
        self.prefix = prefix
        self.out: Obj = {PATCH: {"type": "object", "description": _PATCH}}
        for name in (STATUS, DELETE_OPTIONS):
            self._add(type_named(name))

    def add_resource(self, resource: APIResource, custom: Obj | None) -> None:
        name = type_name(resource)
        if resource.type:
            self._add(type_named(name))
        else:
            self._add(type_named(_OBJECT_META))
            self.out[name] = _custom_schema(custom, self._ref(_OBJECT_META))
        _add_gvk(self.out[name], resource.group, resource.version, resource.kind)
        # Clients look for DeleteOptions in the group of the resource.
        _add_gvk(self.out[DELETE_OPTIONS], resource.group, resource.version, "DeleteOptions")
        if resource.stored:
            self._add_list(resource, name)
        for subresource in SUBRESOURCE_TYPES.keys() & resource.subresources:
            body = SUBRESOURCE_TYPES[subresource]
            self._add(type_named(body))
            _add_gvk(self.out[body], *subresource_kind(resource, subresource)[:3])

    def _add_list(self, resource: APIResource, item: str) -> None:
        self._add(type_named(_LIST_META))
        name = list_type_name(resource)
        text = {"type": "string"}
        of_list, of_items = list_description(name)
        self.out[name] = {
            "description": of_list or f"{resource.list_name} is a list of {resource.kind}",
            "type": "object",
            "required": ["items"],
            "properties": {
                "apiVersion": {
                    **text,
                    "description": description(_OBJECT_META.replace("ObjectMeta", "Status"), "apiVersion"),
                },
                "items": {
                    "type": "array",
                    "items": self._with_default(self._ref(item)),
                    **({"description": of_items} if of_items else {}),
                },
                "kind": {**text, "description": description(_OBJECT_META.replace("ObjectMeta", "Status"), "kind")},
                "metadata": self._with_default(self._ref(_LIST_META)),
            },
        }
        _add_gvk(self.out[name], resource.group, resource.version, resource.list_name)

    def _ref(self, name: str) -> Obj:
        return {"$ref": self.prefix + name}

    def _with_default(self, ref: Obj) -> Obj:
        """Return a reference with default {}: OpenAPI 3 needs an allOf for that; in Swagger 2 it stays without default."""
        return {"allOf": [ref], "default": {}} if "components" in self.prefix else ref

    def _add(self, type: Type) -> None:
        if type.name in self.out:
            return
        schema: Obj = {"type": "object"}
        self.out[type.name] = schema
        text = description(type.name)
        if text:
            schema["description"] = text
        required = [name for name, field in type.fields.items() if field.required]
        if required:
            schema["required"] = required
        if type.fields:
            schema["properties"] = {name: self._field(type.name, field) for name, field in type.fields.items()}
        if type.map_type == "atomic":
            schema["x-kubernetes-map-type"] = "atomic"

    def _field(self, owner: str, field: Field) -> Obj:
        schema = self._type(field.type)
        if "$ref" in schema:
            schema = self._with_default(schema)
            if field.zero != "always":
                schema.pop("default", None)
        else:
            schema = dict(schema)
        text = description(owner, field.name)
        if text:
            schema["description"] = text
        return schema | _extensions(field)

    def _type(self, type: Type) -> Obj:
        match type.kind:
            case "object":
                self._add(type_named(type.name))
                return self._ref(type.name)
            case "list":
                assert type.element is not None
                return {"type": "array", "items": self._element(type.element)}
            case "map":
                assert type.element is not None
                return {"type": "object", "additionalProperties": self._element(type.element)}
            case "any":
                return {"x-kubernetes-preserve-unknown-fields": True}
            case _:
                return self._scalar(type.scalar)

    def _element(self, type: Type) -> Obj:
        schema = self._type(type)
        return self._with_default(schema) if "$ref" in schema and type.kind == "object" else schema

    def _scalar(self, scalar: str) -> Obj:
        if scalar in _PLAIN:
            return _PLAIN[scalar]
        name, body = _NAMED[scalar]
        if "components" not in self.prefix:
            # Swagger 2 has no oneOf.
            body = {"type": "string"} | {key: value for key, value in body.items() if key != "oneOf"}
        self.out.setdefault(name, body)
        return self._ref(name)


def _extensions(field: Field) -> Obj:
    type = field.type
    out: Obj = {}
    if type.kind == "list":
        out["x-kubernetes-list-type"] = type.list_type
        if type.keys:
            out["x-kubernetes-list-map-keys"] = list(type.keys)
    if type.kind == "map" and type.map_type == "atomic":
        out["x-kubernetes-map-type"] = "atomic"
    if field.merge_key:
        out["x-kubernetes-patch-merge-key"] = field.merge_key
    if field.patch_strategy:
        out["x-kubernetes-patch-strategy"] = ",".join(field.patch_strategy)
    return out


def _custom_schema(schema: Obj | None, metadata: Obj) -> Obj:
    """Return the schema of a custom resource, with apiVersion, kind and metadata."""
    new: Obj = dict(schema) if schema else {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    text: Obj = {"type": "string"}
    first: dict[str, Any] = {"apiVersion": text, "kind": text, "metadata": metadata}
    return new | {"properties": {**(new.get("properties") or {}), **first}}


def _add_gvk(schema: Obj, group: str, version: str, kind: str) -> None:
    marks = schema.setdefault("x-kubernetes-group-version-kind", [])
    mark = {"group": group, "version": version, "kind": kind}
    if mark not in marks:
        marks.append(mark)


_PATCH = "Patch is provided to give a concrete name and type to the Kubernetes PATCH request body."
