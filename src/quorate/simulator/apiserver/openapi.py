"""OpenAPI documents: /openapi/v3, with one document per group version, and /openapi/v2, with all in one.

`kubectl apply` (query parameters of PATCH, merge keys of lists), `kubectl explain` and `kubectl diff` read them. They
are built from `kube.schema` on request; those of built-in kinds are cached.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from hashlib import sha512
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube import api_resources as built_in
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.schema import (
    Field,
    Type,
    description,
    kubernetes_version,
    list_description,
    parameter_descriptions,
    type_named,
)
from quorate.simulator.apiserver.discovery import subresource_kind
from quorate.simulator.apiserver.strategies.registry import strategy_of

# The schemas of an OpenAPI document: resources, their nested types, bodies of requests and responses.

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


# The paths of an OpenAPI document: the operations of each resource and its subresources with their query parameters.
#
# kubectl reads here which resources accept strategic merge patches: custom resources do not.

_TEXT, _FLAG, _NUMBER = "string", "boolean", "integer"
_WRITE = {"dryRun": _TEXT, "fieldManager": _TEXT, "fieldValidation": _TEXT}
_SELECT = {
    "continue": _TEXT,
    "fieldSelector": _TEXT,
    "labelSelector": _TEXT,
    "limit": _NUMBER,
    "resourceVersion": _TEXT,
    "resourceVersionMatch": _TEXT,
    "sendInitialEvents": _FLAG,
    "timeoutSeconds": _NUMBER,
}
_DELETE = {
    "dryRun": _TEXT,
    "gracePeriodSeconds": _NUMBER,
    "ignoreStoreReadErrorWithClusterBreakingPotential": _FLAG,
    "orphanDependents": _FLAG,
    "propagationPolicy": _TEXT,
}
_QUERY: dict[str, dict[str, str]] = {
    "list": {"allowWatchBookmarks": _FLAG, **_SELECT, "watch": _FLAG},
    "create": _WRITE,
    "deletecollection": _SELECT | _DELETE,
    "get": {},
    "update": _WRITE,
    "patch": {**_WRITE, "force": _FLAG},
    "delete": _DELETE,
}
_STREAMS = {"stderr": _FLAG, "stdin": _FLAG, "stdout": _FLAG, "tty": _FLAG}
_CONNECT: dict[str, dict[str, str]] = {
    "attach": {"container": _TEXT, **_STREAMS},
    "exec": {"command": _TEXT, "container": _TEXT, **_STREAMS},
    "portforward": {"ports": _NUMBER},
    "proxy": {"path": _TEXT},
}
"""Query parameters of the subresources that connect to a process instead of returning an object."""
_LOG = {
    "container": _TEXT,
    "follow": _FLAG,
    "insecureSkipTLSVerifyBackend": _FLAG,
    "limitBytes": _NUMBER,
    "previous": _FLAG,
    "sinceSeconds": _NUMBER,
    "tailLines": _NUMBER,
    "timestamps": _FLAG,
}
_METHODS = {
    "list": "get",
    "create": "post",
    "deletecollection": "delete",
    "get": "get",
    "update": "put",
    "patch": "patch",
    "delete": "delete",
}
_ACTIONS = {"create": "post", "update": "put"}
_CODES = {"create": (200, 201, 202), "update": (200, 201), "patch": (200, 201), "delete": (200, 202)}
_DESCRIPTIONS = {200: "OK", 201: "Created", 202: "Accepted"}
_PATCHES = ("application/apply-patch+yaml", "application/json-patch+json", "application/merge-patch+json")
_STRATEGIC = "application/strategic-merge-patch+json"
_JSON, _YAML, _WATCH = "application/json", "application/yaml", "application/json;stream=watch"


def paths_of(resources: Iterable[APIResource]) -> Obj:
    """Return the paths for OpenAPI 3."""
    return _Paths(3).of(resources)


def swagger_paths_of(resources: Iterable[APIResource]) -> tuple[Obj, Obj]:
    """Return the paths for Swagger 2, and the query parameters that they share."""
    paths = _Paths(2)
    return paths.of(resources), paths.shared


class _Paths:
    def __init__(self, version: int) -> None:
        self.version = version
        self.shared: Obj = {}
        """Query parameters with their descriptions, for Swagger 2. OpenAPI 3 has them in each operation, without."""

    def of(self, resources: Iterable[APIResource]) -> Obj:
        return {path: item for resource in resources for path, item in self._resource(resource).items()}

    def _resource(self, resource: APIResource) -> Obj:
        root = f"/apis/{resource.api_version}" if resource.group else f"/api/{resource.version}"
        base = (
            f"{root}/namespaces/{{namespace}}/{resource.plural}" if resource.namespaced else f"{root}/{resource.plural}"
        )
        place = ("namespace",) if resource.namespaced else ()
        gvk = (resource.group, resource.version, resource.kind)
        operations = {verb: self._operation(resource, verb, gvk) for verb in _QUERY if verb in resource.verbs}
        collection: Obj = {
            verb: operations.pop(verb) for verb in ("list", "create", "deletecollection") if verb in operations
        }
        out = {base: self._item(collection, place), f"{base}/{{name}}": self._item(operations, ("name", *place))}
        if resource.namespaced and resource.stored:
            out[f"{root}/{resource.plural}"] = self._item({"list": collection["list"]}, ())
        for subresource in resource.subresources:
            group, version, kind, verbs = subresource_kind(resource, subresource)
            # Real Kubernetes, too, names the custom kind here, although the body is a Scale.
            body_gvk = (group, version, kind) if resource.type else gvk
            item = {verb: self._operation(resource, verb, body_gvk, subresource) for verb in verbs}
            out[f"{base}/{{name}}/{subresource}"] = self._item(item, ("name", *place), subresource)
            if subresource == "proxy":
                out[f"{base}/{{name}}/proxy/{{path}}"] = self._item(item, ("name", *place, "path"), subresource)
        return {path: item for path, item in out.items() if len(item) > 1}

    def _item(self, operations: Obj, place: tuple[str, ...], subresource: str = "") -> Obj:
        """Return the operations of one path with their common parameters. `place`: the parameters in the path."""
        query = _LOG if subresource == "log" else _CONNECT.get(subresource, {})
        params = [self._param(name, _TEXT, "path") for name in place]
        params += [self._query(name, type, subresource) for name, type in query.items()]
        if subresource not in _CONNECT:
            params.append(self._query("pretty", _TEXT))
        return {**{_METHODS[verb]: operation for verb, operation in operations.items()}, "parameters": params}

    def _operation(self, resource: APIResource, verb: str, gvk: tuple[str, str, str], subresource: str = "") -> Obj:
        connects = subresource in _CONNECT
        operation: Obj = {
            "x-kubernetes-action": "connect" if connects else _ACTIONS.get(verb, verb),
            "x-kubernetes-group-version-kind": dict(zip(("group", "version", "kind"), gvk, strict=True)),
        }
        if connects or subresource == "log":
            return operation | self._responses({"type": _TEXT}, ("*/*",) if connects else ("text/plain",), (200,))
        body = SUBRESOURCE_TYPES.get(subresource, type_name(resource))
        response = list_type_name(resource) if verb == "list" else body
        if verb == "deletecollection" or (verb == "delete" and not strategy_of(resource).return_deleted_object):
            response = STATUS
        media_types = (_JSON, _YAML, _WATCH) if verb == "list" else (_JSON, _YAML)
        operation |= self._responses(self._ref(response), media_types, _CODES.get(verb, (200,)))
        operation["parameters"] = [self._query(name, type) for name, type in _QUERY[verb].items()]
        if verb in ("get", "list"):
            return operation
        request = self._ref(
            {"patch": PATCH, "delete": DELETE_OPTIONS, "deletecollection": DELETE_OPTIONS}.get(verb, body)
        )
        accepted = ("*/*",) if verb != "patch" else (*_PATCHES, _STRATEGIC) if resource.type else _PATCHES
        if self.version == 3:
            operation["requestBody"] = {"content": {media_type: {"schema": request} for media_type in accepted}}
        else:
            operation["consumes"] = list(accepted)
            operation["parameters"].append({"name": "body", "in": "body", "schema": request})
        return operation

    def _ref(self, name: str) -> Obj:
        return {"$ref": ("#/components/schemas/" if self.version == 3 else "#/definitions/") + name}

    def _responses(self, schema: Obj, media_types: tuple[str, ...], codes: tuple[int, ...]) -> Obj:
        content: Obj = (
            {"content": {each: {"schema": schema} for each in media_types}} if self.version == 3 else {"schema": schema}
        )
        responses: Obj = {str(code): {"description": _DESCRIPTIONS[code], **content} for code in codes}
        responses["401"] = {"description": "Unauthorized"}
        return {"responses": responses} | ({} if self.version == 3 else {"produces": list(media_types)})

    def _query(self, name: str, type: str, subresource: str = "") -> Obj:
        parameter = self._param(name, type, "query")
        if self.version == 3:
            return parameter
        own = parameter_descriptions(subresource)
        key, texts = (f"{name}-{subresource}", own) if subresource and name in own else (name, parameter_descriptions())
        self.shared[key] = {**parameter, "uniqueItems": True, "description": texts[name]}
        return {"$ref": f"#/parameters/{key}"}

    def _param(self, name: str, type: str, location: str) -> Obj:
        parameter: Obj = {"name": name, "in": location}
        if location == "path":
            parameter["required"] = True
        return parameter | ({"schema": {"type": type, "uniqueItems": True}} if self.version == 3 else {"type": type})


# The documents.

SchemaOf = Callable[[APIResource], Obj | None]
"""The openAPIV3Schema of a custom kind; None when it has none."""

JSON = "application/json"
PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
NO_DEFINITIONS = b"\x0a\x032.0"
"""A gnostic openapi.v2.Document with only `swagger: "2.0"`."""


def get_document(
    kinds: RESTMapper, path: str, accept: str = "", schema_of: SchemaOf | None = None
) -> tuple[bytes, str] | None:
    """Return (body, content type) for a path under /openapi; None if there is no such document.

    A client that accepts only protobuf (kubectl up to 1.27, for version 2) gets a document without definitions and then
    uses its built-in types.
    """
    path = path.rstrip("/")
    if path == "/openapi/v2":
        if "protobuf" in accept and "json" not in accept:
            return NO_DEFINITIONS, PROTOBUF
        return _version_2(kinds, schema_of), JSON
    if path == "/openapi/v3":
        return orjson.dumps(index(kinds, schema_of)), JSON
    if not path.startswith("/openapi/v3/"):
        return None
    root = path.removeprefix("/openapi/v3/")
    resources = _group_versions(kinds).get(root)
    return None if resources is None else (_version_3(resources, schema_of), JSON)


def index(kinds: RESTMapper, schema_of: SchemaOf | None = None) -> Obj:
    """Return the paths of all documents, with hashes for the client's cache."""
    paths = {
        root: {"serverRelativeURL": f"/openapi/v3/{root}?hash={_hash(root, resources, schema_of)}"}
        for root, resources in _group_versions(kinds).items()
    }
    return {"paths": paths}


def _group_versions(kinds: RESTMapper) -> dict[str, tuple[APIResource, ...]]:
    """Return the resources by "api/v1", "apis/apps/v1", ..."""
    out: dict[str, tuple[APIResource, ...]] = {}
    for resource in kinds.all():
        root = f"apis/{resource.api_version}" if resource.group else f"api/{resource.version}"
        out[root] = (*out.get(root, ()), resource)
    return out


def _hash(root: str, resources: tuple[APIResource, ...], schema_of: SchemaOf | None) -> str:
    facts = [
        kubernetes_version(),
        root,
        [repr(resource) for resource in resources],
        _custom_schemas(resources, schema_of),
    ]
    return sha512(orjson.dumps(facts)).hexdigest().upper()


def _custom_schemas(resources: Iterable[APIResource], schema_of: SchemaOf | None) -> list[Obj | None]:
    return [schema_of(resource) for resource in resources if not resource.type] if schema_of else []


def _version_3(resources: tuple[APIResource, ...], schema_of: SchemaOf | None) -> bytes:
    if all(resource.type for resource in resources):
        return _built_in_version_3(resources)
    return _document_3(resources, schema_of)


@lru_cache(maxsize=64)
def _built_in_version_3(resources: tuple[APIResource, ...]) -> bytes:
    return _document_3(resources, None)


def _document_3(resources: tuple[APIResource, ...], schema_of: SchemaOf | None) -> bytes:
    document = {
        "openapi": "3.0.0",
        "info": _info(),
        "paths": paths_of(resources),
        "components": {
            "schemas": schemas_of(resources, "#/components/schemas/", schema_of),
            "securitySchemes": {"BearerToken": _TOKEN},
        },
    }
    return orjson.dumps(document)


def _version_2(kinds: RESTMapper, schema_of: SchemaOf | None) -> bytes:
    resources = kinds.all()
    if len(resources) == len(built_in.built_in_resources()):
        return _built_in_version_2()
    return _document_2(resources, schema_of)


@lru_cache(maxsize=1)
def _built_in_version_2() -> bytes:
    return _document_2(built_in.built_in_resources(), None)


def _document_2(resources: tuple[APIResource, ...], schema_of: SchemaOf | None) -> bytes:
    paths, parameters = swagger_paths_of(resources)
    document = {
        "swagger": "2.0",
        "info": _info(),
        "paths": paths,
        "parameters": parameters,
        "definitions": schemas_of(resources, "#/definitions/", schema_of),
        "securityDefinitions": {"BearerToken": _TOKEN},
        "security": [{"BearerToken": []}],
    }
    return orjson.dumps(document)


def _info() -> Obj:
    return {"title": "Kubernetes", "version": f"v{kubernetes_version()}"}


_TOKEN = {"description": "Bearer Token authentication", "in": "header", "name": "authorization", "type": "apiKey"}
