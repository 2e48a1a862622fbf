"""Validation of custom objects: unique items of set and map lists (Kubernetes: schema/listtype), type and metadata of
embedded resources (schema/objectmeta)."""

from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.names import dns1035_label_errors
from quorate.simulator.apiserver.custom.metadata import validate_embedded
from quorate.simulator.apiserver.validation.errors import FieldError, duplicate, invalid, required


def duplicate_errors(schema: Obj, value: Any, path: str = "") -> list[FieldError]:
    out: list[FieldError] = []
    if isinstance(value, dict):
        properties, extra = schema.get("properties") or {}, schema.get("additionalProperties")
        for name, item in value.items():
            if isinstance(extra, dict) and name not in properties:
                out += duplicate_errors(extra, item, f"{path}[{name}]")
            elif name in properties:
                out += duplicate_errors(properties[name], item, f"{path}.{name}" if path else name)
    elif isinstance(value, list):
        match schema.get("x-kubernetes-list-type"):
            case "set":
                out += [duplicate(f"{path}[{i}]", value[i]) for i in _repeated(value)]
            case "map":
                out += _repeated_keys(schema, value, path)
        items = schema.get("items")
        if isinstance(items, dict):
            for i, item in enumerate(value):
                out += duplicate_errors(items, item, f"{path}[{i}]")
    return out


def _repeated(items: list[Any]) -> list[int]:
    """Return the index of the second occurrence of each repeated item."""
    counts: dict[bytes, int] = {}
    out = []
    for i, item in enumerate(items):
        key = orjson.dumps(item, option=orjson.OPT_SORT_KEYS)
        counts[key] = counts.get(key, 0) + 1
        if counts[key] == 2:
            out.append(i)
    return out


def _repeated_keys(schema: Obj, value: list[Any], path: str) -> list[FieldError]:
    for i, item in enumerate(value):
        if item is not None and not isinstance(item, dict):
            return [invalid(f"{path}[{i}]", item, "must be an object for an array of list-type map")]
    names = schema.get("x-kubernetes-list-map-keys") or ()
    keys = [{k: item[k] for k in names if k in item} if item else {} for item in value]
    return [duplicate(f"{path}[{i}]", dict(sorted(keys[i].items()))) for i in _repeated(keys)]


def embedded_errors(schema: Obj, value: Any, path: str = "") -> list[FieldError]:
    """Validate apiVersion, kind and metadata of embedded resources."""
    out: list[FieldError] = []
    if isinstance(value, dict):
        if schema.get("x-kubernetes-embedded-resource"):
            out += _resource(value, path)
        properties, extra = schema.get("properties") or {}, schema.get("additionalProperties")
        for name, item in value.items():
            if name in properties:
                out += embedded_errors(properties[name], item, f"{path}.{name}" if path else name)
            elif isinstance(extra, dict):
                out += embedded_errors(extra, item, f"{path}[{name}]")
    elif isinstance(value, list) and isinstance(schema.get("items"), dict):
        for i, item in enumerate(value):
            out += embedded_errors(schema["items"], item, f"{path}[{i}]")
    return out


def _resource(value: Obj, path: str) -> list[FieldError]:
    out: list[FieldError] = []
    at = f"{path}." if path else ""
    for name in ("apiVersion", "kind"):
        text = value.get(name)
        if name not in value or text == "":
            out.append(required(at + name))
        elif not isinstance(text, str):
            out.append(invalid(at + name, text, "must be a string"))
        elif name == "apiVersion" and text.count("/") > 1:
            out.append(invalid(at + name, text, f"unexpected GroupVersion string: {text}"))
        elif name == "kind":
            errors = dns1035_label_errors(text.lower())
            if errors:
                detail = "may have mixed case, but should otherwise match: " + ",".join(errors)
                out.append(invalid(at + name, text, detail))
    meta = value.get("metadata")
    if isinstance(meta, dict):
        out += validate_embedded({**meta, "name": meta.get("name") or "fakename"}, at + "metadata")
    return out
