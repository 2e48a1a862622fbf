"""Nested schemas in fields that also allow other types."""

import sys
from pathlib import Path
from typing import Any

import pytest

sys.path.insert(0, str(Path(__file__).parent))
from conftest import CRDS, WIDGETS, Api, spec_of

PREFIX = 'CustomResourceDefinition in version "v1" cannot be handled as a CustomResourceDefinition: '
LIST = {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}


@pytest.mark.parametrize(
    ("inner", "detail"),
    [
        (
            {"type": "array", "items": {"required": 1.5}},
            "json: cannot unmarshal number into Go struct field JSONSchemaProps.required of type []string",
        ),
        (
            {"type": "array", "items": {"properties": "x"}},
            "json: cannot unmarshal string into Go struct field JSONSchemaProps.properties of type map[string]v1.JSONSchemaProps",
        ),
        ({"type": "array", "items": ["x"]}, "json: cannot unmarshal string into Go value of type v1.JSONSchemaProps"),
        ({"type": "object", "additionalProperties": "x"}, "boolean or JSON schema expected"),
        ({"type": "object", "additionalProperties": {"additionalProperties": 1}}, "boolean or JSON schema expected"),
    ],
)
def test_wrong_types_in_nested_schemas(api: Api, inner: Any, detail: str) -> None:
    response = api.declare(spec_of({"a": inner}))
    assert (response["_code"], response["message"]) == (400, PREFIX + detail)


@pytest.mark.parametrize("items", ["x", {"properties": {"a": None}}])
def test_other_values_than_schemas_are_ignored(api: Api, items: Any) -> None:
    assert api.declare(spec_of({"a": {"type": "array", "items": items}}))["_code"] == 422


def test_unknown_fields_in_nested_schemas_are_dropped(api: Api) -> None:
    made = api.declare(spec_of({"a": {"type": "array", "items": {"type": "string", "nonsense": 1}}}))
    schema = made["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
    assert schema["properties"]["spec"]["properties"]["a"]["items"] == {"type": "string"}


def test_stored_objects_may_not_match_a_later_schema(api: Api) -> None:
    """Server-side apply then fails."""
    items = {"type": "object", "properties": {"name": {"type": "string"}}}
    assert api.declare(spec_of({"a": {"type": "array", "items": items}}))["_code"] == 201
    assert api.make({"a": [{}]})["_code"] == 201
    now = api("GET", f"{CRDS}/widgets.ex.io")
    keyed = spec_of({"a": {**LIST, "items": {**items, "required": ["name"]}}})
    now["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = keyed
    assert api("PUT", f"{CRDS}/widgets.ex.io", now)["_code"] == 200
    body = {"apiVersion": "ex.io/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"a": [{"name": "n"}]}}
    response = api("PATCH", f"{WIDGETS}/a", body, "application/apply-patch+yaml", fieldManager="m")
    assert response["_code"] == 500
    assert response["message"].startswith("failed to create typed live object (default/a; ex.io/v1, Kind=Widget): ")
