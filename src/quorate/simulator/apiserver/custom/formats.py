"""Warnings about unknown formats in the schemas of a CustomResourceDefinition (Kubernetes: its strategy's warnings)."""

from collections.abc import Iterator
from typing import Any

from quorate.kube import Obj

_NAMED = ("properties", "patternProperties", "definitions", "dependencies")
_LISTED = ("allOf", "anyOf", "oneOf")
_ONE = ("items", "additionalProperties", "additionalItems", "not")


def format_warnings(definition: Obj, old: Obj | None) -> list[str]:
    """Return a warning for each unknown string format; for an update only for formats that the old object lacks."""
    old_formats = set(_unknown(old)) if old is not None else set()
    return [f'unrecognized format "{name}"' for name in _unknown(definition) if name not in old_formats]


def _unknown(definition: Obj) -> Iterator[str]:
    for version in (definition.get("spec") or {}).get("versions") or ():
        yield from _within((version.get("schema") or {}).get("openAPIV3Schema"))


def _within(schema: Any) -> Iterator[str]:
    from quorate.kube.string_formats import is_known

    if isinstance(schema, list):
        for part in schema:
            yield from _within(part)
    if not isinstance(schema, dict):
        return
    name = schema.get("format")
    if name and schema.get("type") == "string" and not is_known("string", name):
        yield name
    for key in _NAMED:
        for part in (schema.get(key) or {}).values():
            yield from _within(part)
    for key in (*_LISTED, *_ONE):
        yield from _within(schema.get(key))
