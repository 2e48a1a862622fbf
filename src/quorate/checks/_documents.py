"""The manifests as they were written, and the typos in them that can be corrected without a guess."""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Any

from quorate.audit.scope import Scope
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.schema import Type, type_of
from quorate.model.fix import ObjectRef
from quorate.model.manifests import name_of


def documents(scope: Scope) -> Iterator[tuple[ObjectRef, Obj]]:
    """Yield each document with the name under which the audit knows it; only in the scope of the cluster, so once."""
    if scope.namespace:
        return
    refs = {(ref.kind, ref.name, place): ref for ref, place in scope.evidence.places.items()}
    for manifest in scope.evidence.manifests:
        kind, name, namespace = manifest.obj["kind"], name_of(manifest.obj), manifest.obj["metadata"].get("namespace")
        written = ObjectRef(kind, str(namespace or ""), name)
        is_known = written in scope.evidence.places
        yield written if is_known else refs.get((kind, name, manifest.source), written), manifest.obj


def corrected(obj: Obj) -> tuple[Obj, dict[str, str]]:
    """Return (the object with misspelt fields renamed and wrong quotes removed, the path of each -> what to write there)."""
    resource = by_kind(obj["apiVersion"], obj["kind"])
    shape = type_of(resource) if resource is not None else None
    corrections: dict[str, str] = {}
    return (_corrected(shape, obj, "", corrections) if shape is not None else obj), corrections


def _corrected(shape: Type, value: Any, path: str, corrections: dict[str, str]) -> Any:
    if shape.kind == "scalar":
        return _scalar(shape.scalar, value, path, corrections)
    if shape.kind == "list" and isinstance(value, list) and shape.element is not None:
        return [_corrected(shape.element, v, f"{path}[{_name(v, i)}]", corrections) for i, v in enumerate(value)]
    if shape.kind == "map" and isinstance(value, dict) and shape.element is not None:
        return {k: _corrected(shape.element, v, f"{path}.{k}", corrections) for k, v in value.items()}
    if shape.kind != "object" or not isinstance(value, dict):
        return value
    out = {}
    for key, item in value.items():
        name = (
            key if key in shape.fields else _meant_field(str(key), [f for f in shape.fields if f not in value]) or key
        )
        place = f"{path}.{key}".removeprefix(".")
        if name != key:
            corrections[place] = f"{name} in place of {key}"
        out[name] = _corrected(shape.fields[name].type, item, place, corrections) if name in shape.fields else item
    return out


def _meant_field(written: str, unused: list[str]) -> str:
    """Return the only field with nearly this name; "" if there is none. With other words it is another field, in a wrong place."""
    by_lower = {name.lower(): name for name in unused if abs(len(name) - len(written)) <= 2}
    similar = get_close_matches(written.lower(), by_lower, cutoff=0.85)
    return by_lower[similar[0]] if len(similar) == 1 else ""


def _scalar(scalar: str, value: Any, path: str, corrections: dict[str, str]) -> Any:
    """Quotes are only removed. What was written without them is not known any more: 0022 has been read as 18, 1.10 as 1.1."""
    key = path.rpartition(".")[2]
    if scalar in ("int32", "int64") and isinstance(value, str) and re.fullmatch(r"0|[1-9][0-9]*", value):
        corrections[path] = f"{key}: {value}, without quotes"
        return int(value)
    if scalar == "bool" and value in ("true", "false"):
        corrections[path] = f"{key}: {value}, without quotes"
        return value == "true"
    return value


def _name(item: Any, position: int) -> str:
    return str(item.get("name", position) if isinstance(item, dict) else position)


def with_names(obj: Obj, path: str) -> str:
    """Return a path of the API server with names in place of positions: "containers[db].image"."""
    value: Any = obj
    out = ""
    for key, position in re.findall(r"\.?([^.\[]+)|\[(\w*)\]", path):
        if key:
            value, out = value.get(key) if isinstance(value, dict) else None, f"{out}.{key}"
        elif isinstance(value, list) and position.isdecimal() and int(position) < len(value):
            value, out = value[int(position)], f"{out}[{_name(value[int(position)], int(position))}]"
        else:
            return path
    return out.removeprefix(".")
