"""Decoding of nested schemas where a CustomResourceDefinition allows a schema or another type (a boolean, a list).

(Kubernetes: apiextensions/v1/marshal.go: JSONSchemaPropsOrBool, -OrArray, -OrStringArray.) Unknown fields are dropped
without a warning; a wrong type raises DecodeError.
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.decode import DecodeError, decode_type
from quorate.kube.patch.golang import json_kind
from quorate.kube.schema import type_named

SCHEMA = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps"
_LISTS, _MAPS = ("allOf", "oneOf", "anyOf"), ("properties", "patternProperties", "definitions")


def decode_schemas(obj: Obj) -> Obj:
    """Return the definition with all its nested schemas decoded. Raises DecodeError."""
    versions = [_version(version) for version in (obj.get("spec") or {}).get("versions") or ()]
    return {**obj, "spec": {**obj["spec"], "versions": versions}} if versions else obj


def _version(version: Any) -> Any:
    schema = ((version or {}).get("schema") or {}).get("openAPIV3Schema")
    return {**version, "schema": {**version["schema"], "openAPIV3Schema": _within(schema)}} if schema else version


def _within(schema: Obj) -> Obj:
    out: Obj = {}
    for key, value in schema.items():
        if value is None:
            out[key] = value
        elif key == "items":
            if isinstance(value, dict | list):
                out[key] = _schema(value) if isinstance(value, dict) else [_element(item) for item in value]
        elif key in ("additionalProperties", "additionalItems"):
            if not isinstance(value, dict | bool):
                raise DecodeError("boolean or JSON schema expected")
            out[key] = _schema(value) if isinstance(value, dict) else value
        elif key == "dependencies":
            out[key] = {name: _schema(item) if isinstance(item, dict) else item for name, item in value.items()}
        elif key == "not":
            out[key] = _within(value)
        elif key in _LISTS:
            out[key] = [_within(item) for item in value]
        elif key in _MAPS:
            out[key] = {name: _within(item) for name, item in value.items()}
        else:
            out[key] = value
    return out


def _element(value: Any) -> Obj:
    if value is not None and not isinstance(value, dict):
        raise DecodeError(f"json: cannot unmarshal {json_kind(value)} into Go value of type v1.JSONSchemaProps")
    return _schema(value or {})


def _schema(value: Obj) -> Obj:
    return _within(decode_type(type_named(SCHEMA), value).obj)
