"""OpenAPI documents: /openapi/v3, with one document per group version, and /openapi/v2, with all in one.

`kubectl apply` (query parameters of PATCH, merge keys of lists), `kubectl explain` and `kubectl diff` read them. They are
built from `objects.schema` on request; those of built-in kinds are cached.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from hashlib import sha512

import orjson

from quorate.kube import Obj
from quorate.kube import api_resources as built_in
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.schema import kubernetes_version
from quorate.simulator.apiserver.openapi.paths import paths_of, swagger_paths_of
from quorate.simulator.apiserver.openapi.schemas import schemas_of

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
