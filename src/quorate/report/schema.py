"""The JSON Schema (draft 7) of `-o json`, assembled from schemas/: definitions.yaml, and KIND.yaml for each kind.

A kind's file has a `description` and its own `properties`; the envelope is added here. Three abbreviations are allowed:
a schema with `properties` is an object and one with `items` an array; a property is required unless it has
`optional: true`; `ref: NAME` refers to a shared definition or to one under the file's `definitions`, and with
`nullable: true` a schema also allows null.
"""

from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import without

FOLDER = Path(__file__).with_name("schemas")


def kinds() -> list[str]:
    return sorted(file.stem for file in FOLDER.glob("[A-Z]*.yaml"))


def schema(*only: str, strict: bool = False) -> Obj:
    """Return the schema of these kinds, by default of all. `strict`: fields that it does not describe are invalid.

    The published schema is not strict, because a later version may add fields.
    """
    definitions, names = _read("definitions"), only or kinds()
    envelope = definitions.pop("envelope")
    for kind in names:
        own = _read(kind)
        for name, definition in own.pop("definitions", {}).items():
            if definitions.setdefault(name, definition) != definition:
                raise ValueError(f"{kind}.yaml: another file defines {name} too")
        definitions[kind] = {**own, "properties": envelope["properties"] | own["properties"]}
    envelope["properties"]["kind"]["enum"] = list(names)
    cases = [
        {"if": {"properties": {"kind": {"const": kind}}}, "then": _expanded({"ref": kind}, strict)} for kind in names
    ]
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        **_expanded(envelope, False),
        "allOf": cases,
        "definitions": {name: _expanded(definition, strict) for name, definition in definitions.items()},
    }


def _read(name: str) -> Any:
    return go_yaml.load((FOLDER / f"{name}.yaml").read_bytes())


def _expanded(short: Obj, strict: bool) -> Obj:
    full = without(short, "optional", "nullable", "ref")
    for key in ("items", "additionalProperties"):
        if isinstance(short.get(key), dict):
            full |= {"type": "array" if key == "items" else "object", key: _expanded(short[key], strict)}
    if properties := short.get("properties"):
        full = {"type": "object", **({"additionalProperties": False} if strict else {}), **full}
        full["properties"] = {name: _expanded(value, strict) for name, value in properties.items()}
        full["required"] = [name for name, value in properties.items() if not value.get("optional")]
    if "ref" in short:  # Draft 7 ignores what stands beside a $ref.
        full["anyOf"] = [{"$ref": f"#/definitions/{short['ref']}"}, *[{"type": "null"}] * short.get("nullable", False)]
    elif short.get("nullable"):
        full |= {"enum": [*full["enum"], None]} if "enum" in full else {"type": [full["type"], "null"]}
    return full
