"""Parts of a CustomResourceDefinition as error messages print them: Kubernetes' internal structs as JSON."""

from functools import cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.decode import DecodeError, decode_type
from quorate.kube.objects import spec_of
from quorate.kube.patch.json_patch import json_kind
from quorate.kube.schema import type_named

_SCHEMA = {
    "id": "",
    "$schema": "",
    "$ref": None,
    "description": "",
    "type": "",
    "nullable": False,
    "format": "",
    "title": "",
    "default": None,
    "maximum": None,
    "exclusiveMaximum": False,
    "minimum": None,
    "exclusiveMinimum": False,
    "maxLength": None,
    "minLength": None,
    "pattern": "",
    "maxItems": None,
    "minItems": None,
    "uniqueItems": False,
    "multipleOf": None,
    "enum": None,
    "maxProperties": None,
    "minProperties": None,
    "required": None,
    "items": None,
    "allOf": None,
    "oneOf": None,
    "anyOf": None,
    "not": None,
    "properties": None,
    "additionalProperties": None,
    "patternProperties": None,
    "dependencies": None,
    "additionalItems": None,
    "definitions": None,
    "externalDocs": None,
    "example": None,
    "x-kubernetes-preserve-unknown-fields": None,
    "x-kubernetes-embedded-resource": False,
    "x-kubernetes-int-or-string": False,
    "x-kubernetes-list-map-keys": None,
    "x-kubernetes-list-type": None,
    "x-kubernetes-map-type": None,
    "x-kubernetes-validations": None,
}
"""The JSON fields with their zero values, in the struct's order."""


def internal_schema(schema: Any) -> Obj | None:
    """Return the internal form of a schema; None for any other value, which Go's decoder skips."""
    if not isinstance(schema, dict):
        return None
    return {_go_field(key): _part(key, schema.get(key, zero)) for key, zero in _SCHEMA.items()}


@cache
def _go_field(key: str) -> str:
    """Return the struct's name of a JSON field: "XListType" for "x-kubernetes-list-type"."""
    words = key.removeprefix("$").replace("kubernetes-", "").split("-")
    return "ID" if key == "id" else "".join(word[0].upper() + word[1:] for word in words)


def _part(key: str, value: Any) -> Any:
    if value is None:
        return None
    match key:
        case "items":
            many = isinstance(value, list)
            return {
                "Schema": None if many else internal_schema(value),
                "JSONSchemas": [internal_schema(v) for v in value] if many else None,
            }
        case "allOf" | "oneOf" | "anyOf":
            return [internal_schema(v) for v in value]
        case "not":
            return internal_schema(value)
        case "properties" | "patternProperties" | "definitions":
            return {name: internal_schema(value[name]) for name in sorted(value)}
        case "additionalProperties" | "additionalItems":
            is_schema = isinstance(value, dict)
            return {"Allows": is_schema or bool(value), "Schema": internal_schema(value) if is_schema else None}
        case "x-kubernetes-validations":
            return [internal_rule(rule) for rule in value]
        case _:
            return value


def internal_rule(rule: Obj) -> Obj:
    return {
        "Rule": rule.get("rule") or "",
        "Message": rule.get("message") or "",
        "MessageExpression": rule.get("messageExpression") or "",
        "Reason": rule.get("reason"),
        "FieldPath": rule.get("fieldPath") or "",
        "OptionalOldSelf": rule.get("optionalOldSelf"),
    }


def internal_version(version: Obj) -> Obj:
    schema, sub = version.get("schema"), version.get("subresources")
    scale = (sub or {}).get("scale")
    return {
        "Name": version.get("name") or "",
        "Served": bool(version.get("served")),
        "Storage": bool(version.get("storage")),
        "Deprecated": bool(version.get("deprecated")),
        "DeprecationWarning": version.get("deprecationWarning"),
        "Schema": None if schema is None else {"OpenAPIV3Schema": internal_schema(schema.get("openAPIV3Schema"))},
        "Subresources": None
        if sub is None
        else {
            "Status": sub.get("status"),
            "Scale": None
            if scale is None
            else {
                "SpecReplicasPath": scale.get("specReplicasPath") or "",
                "StatusReplicasPath": scale.get("statusReplicasPath") or "",
                "LabelSelectorPath": scale.get("labelSelectorPath"),
            },
        },
        "AdditionalPrinterColumns": [
            {
                "Name": c.get("name") or "",
                "Type": c.get("type") or "",
                "Format": c.get("format") or "",
                "Description": c.get("description") or "",
                "Priority": c.get("priority") or 0,
                "JSONPath": c.get("jsonPath") or "",
            }
            for c in version["additionalPrinterColumns"]
        ]
        if version.get("additionalPrinterColumns")
        else None,
        "SelectableFields": [{"JSONPath": f.get("jsonPath") or ""} for f in version["selectableFields"]]
        if version.get("selectableFields")
        else None,
    }


# Decoding of nested schemas where a CustomResourceDefinition allows a schema or another type (a boolean, a list).
#
# (Kubernetes: apiextensions/v1/marshal.go: JSONSchemaPropsOrBool, -OrArray, -OrStringArray.) Unknown fields are dropped
# without a warning; a wrong type raises DecodeError.

SCHEMA = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps"
_LISTS, _MAPS = ("allOf", "oneOf", "anyOf"), ("properties", "patternProperties", "definitions")


def decode_schemas(obj: Obj) -> Obj:
    """Return the definition with all its nested schemas decoded. Raises DecodeError."""
    versions = [_version(version) for version in spec_of(obj).get("versions") or ()]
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
