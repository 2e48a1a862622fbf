"""The custom resources that the API server serves."""

from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper, by_resource
from quorate.kube.indexer import Indexer, key_of
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import condition
from quorate.kube.schema import ANY, Field, Type, type_named
from quorate.simulator.apiserver.store import Change

# The resources that a CustomResourceDefinition serves: one for each served version.

CRDS = "customresourcedefinitions.apiextensions.k8s.io"
CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io"
"""Finalizer that keeps a definition until its objects are deleted."""
VERBS = ("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch")
"""The verbs of custom resources, in the order of Kubernetes' discovery."""


@dataclass(frozen=True)
class CustomResourceVersion:
    """One version of a CustomResourceDefinition; `APIResource.custom` holds it.

    schema                   openAPIV3Schema
    schema_json              the schema as JSON, the key of the caches of compiled rules and types
    status                   whether the version has the status subresource
    scale                    paths of the scale subresource; None without one
    columns                  additionalPrinterColumns; () for name and age
    selectable               JSON paths that field selectors may use, e.g. "spec.size"
    storage_version          name of the version in which objects are stored
    deprecation_warning      warning for clients of a deprecated version; "" if it is not deprecated
    preserve_unknown_fields  spec.preserveUnknownFields (from v1beta1): nothing is pruned
    terminating              whether the definition is being deleted
    needs_webhook            whether a webhook converts between versions
    """

    schema: Obj
    schema_json: bytes
    status: bool
    scale: Obj | None
    columns: tuple[Obj, ...]
    selectable: tuple[str, ...]
    storage_version: str
    deprecation_warning: str
    preserve_unknown_fields: bool
    terminating: bool
    needs_webhook: bool
    read_cache: dict[tuple[str, str], tuple[Obj, Obj]] = field(default_factory=dict, repr=False, compare=False)
    """(stored object, served object) of the last read, by key."""

    def __getstate__(self) -> dict[str, Any]:
        return {**self.__dict__, "read_cache": {}}


def is_true(definition: Obj, type: str) -> bool:
    found = condition(definition, type)
    return found is not None and found["status"] == "True"


def storage_version(spec: Obj) -> str:
    """Return the name of the version in which objects are stored; "" if there is none."""
    return next((v["name"] for v in spec.get("versions") or () if v.get("storage")), "")


def served_resources(definition: Obj) -> list[APIResource]:
    """Return one resource for each served version; none before the definition is established."""
    if not is_true(definition, "Established"):
        return []
    spec = definition["spec"]
    names = status_of(definition).get("acceptedNames") or spec["names"]
    return [
        _resource(definition, spec, names, version) for version in spec.get("versions") or () if version.get("served")
    ]


def storage_resource(definition: Obj) -> APIResource | None:
    """Return the resource of the storage version, served or not: its objects can be deleted even when it is not served."""
    spec = definition["spec"]
    names = status_of(definition).get("acceptedNames") or spec["names"]
    stored = (v for v in spec.get("versions") or () if v.get("storage"))
    return next((_resource(definition, spec, names, version) for version in stored if names.get("kind")), None)


def _resource(definition: Obj, spec: Obj, names: Obj, version: Obj) -> APIResource:
    sub: Obj = version.get("subresources") or {}
    status, scale = sub.get("status") is not None, sub.get("scale")
    resource = APIResource(
        spec["group"],
        version["name"],
        names["kind"],
        names["plural"],
        names.get("singular") or names["kind"].lower(),
        spec["scope"] == "Namespaced",
        "",
        tuple(names.get("shortNames") or ()),
        tuple(names.get("categories") or ()),
        (*(("status",) if status else ()), *(("scale",) if scale else ())),
        VERBS,
        names.get("listKind") or "",
    )
    schema: Any = (version.get("schema") or {}).get("openAPIV3Schema") or {
        "type": "object",
        "x-kubernetes-preserve-unknown-fields": True,
    }
    warning = ""
    if version.get("deprecated"):
        warning = version.get("deprecationWarning") or f"{resource.api_version} {resource.kind} is deprecated"
    custom = CustomResourceVersion(
        schema,
        orjson.dumps(schema),
        status,
        scale,
        tuple(version.get("additionalPrinterColumns") or ()),
        tuple(f["jsonPath"].removeprefix(".") for f in version.get("selectableFields") or ()),
        storage_version(spec),
        warning,
        bool(spec.get("preserveUnknownFields")),
        is_true(definition, "Terminating"),
        (spec.get("conversion") or {}).get("strategy") == "Webhook",
    )
    return replace(resource, custom=custom)


# Types of custom resources for server-side apply and managedFields, made from the openAPIV3Schema.
#
# (Kubernetes: structured-merge-diff's typed schemas, made from the OpenAPI that the definition publishes.)

_META = type_named("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")
_SCALARS = {"string": "string", "integer": "int64", "number": "double", "boolean": "bool"}


class Defaulted(Field):
    """A field with a default. Items of a map list that lack a key field get its default as key."""

    __slots__ = ("default",)


@lru_cache(maxsize=256)
def type_of(schema_json: bytes) -> Type:
    """Return the type of the whole object; its metadata is always ObjectMeta."""
    return _object(orjson.loads(schema_json), whole=True)


def _type(schema: Obj) -> Type:
    if schema.get("x-kubernetes-int-or-string"):
        return Type("scalar", scalar="int-or-string")
    match schema.get("type"):
        case "object":
            if schema.get("x-kubernetes-embedded-resource"):
                return _object(schema, whole=True)
            extra = schema.get("additionalProperties")
            if isinstance(extra, dict) and not schema.get("properties"):
                return Type("map", element=_type(extra), map_type=_map_type(schema))
            return _object(schema)
        case "array":
            items = schema.get("items")
            element = _type(items) if isinstance(items, dict) else ANY
            list_type: Any = schema.get("x-kubernetes-list-type") or "atomic"
            keys = tuple(schema.get("x-kubernetes-list-map-keys") or ())
            return Type("list", element=element, list_type=list_type, keys=keys)
        case str() as scalar if scalar in _SCALARS:
            return Type("scalar", scalar=_SCALARS[scalar])
        case _:
            return ANY


def _map_type(schema: Obj) -> Any:
    return "atomic" if schema.get("x-kubernetes-map-type") == "atomic" else "granular"


def _object(schema: Obj, whole: bool = False) -> Type:
    properties: Obj = schema.get("properties") or {}
    fields: dict[str, Field] = {}
    for name, inner in properties.items():
        fields[name] = _field(name, inner)
    if whole:
        text = Type("scalar", scalar="string")
        fields |= {
            "apiVersion": Field("apiVersion", text),
            "kind": Field("kind", text),
            "metadata": Field("metadata", _META),
        }
    extra = schema.get("additionalProperties")
    is_open = (
        bool(schema.get("x-kubernetes-preserve-unknown-fields")) or extra is True or (not properties and not whole)
    )
    return Type("object", fields=fields, map_type=_map_type(schema), open=is_open)


def _field(name: str, schema: Obj) -> Field:
    default = schema.get("default")
    if default is None or isinstance(default, dict | list):
        return Field(name, _type(schema))
    field = Defaulted(name, _type(schema))
    object.__setattr__(field, "default", default)
    return field


# The custom resources that the API server serves, kept up to date from the CustomResourceDefinitions in its store.


class CustomResources:
    """Contains the names of all custom resources, present and future, and that of their definitions."""

    def __contains__(self, resource: object) -> bool:
        return resource == CRDS or by_resource(str(resource)) is None


class Registry:
    def __init__(self, kinds: RESTMapper) -> None:
        self.kinds = kinds
        self._custom: dict[str, list[APIResource]] = {}
        self.storage_resources: dict[str, APIResource] = {}
        """The resource at its storage version, served or not, by "plural.group"."""

    def load(self, stored: Indexer) -> None:
        """Serve the stored definitions. Needed after a restart, which brings no changes for them."""
        for definition in stored.list(CRDS):
            self._add(definition)

    def on_change(self, change: Change) -> None:
        if change.resource != CRDS:
            if change.type == "DELETED" and change.resource in self._custom:
                for resource in self._custom[change.resource]:
                    resource.custom.read_cache.pop(key_of(change.new), None)
            return
        if change.type == "DELETED":
            self._remove(name_of(change.new))
        elif change.old is None or _served_state(change.old) != _served_state(change.new):
            self._add(change.new)

    def _add(self, definition: Obj) -> None:
        name = name_of(definition)
        self._remove(name)
        resources = self._custom[name] = served_resources(definition)
        for resource in resources:
            self.kinds.add(resource)
        stored_as = storage_resource(definition)
        if stored_as is not None:
            self.storage_resources[name] = stored_as

    def _remove(self, name: str) -> None:
        self._custom.pop(name, None)
        self.storage_resources.pop(name, None)
        self.kinds.remove(name)


def _served_state(definition: Obj) -> tuple[Any, Any]:
    """Return the fields that determine which resources are served."""
    return definition.get("spec"), definition.get("status")
