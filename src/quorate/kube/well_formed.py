"""Repair objects that no API server returned: edited by hand, cut, or converted by other tools.

Values of a type that the API does not have at their place are left out, as are items of lists that lack what they require.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from quorate.kube import Obj, api_resources
from quorate.kube.schema import ANY, Field, Type, type_named, type_of

Note = Callable[[str], None]

META = "io.k8s.apimachinery.pkg.apis.meta.v1"
SCALARS: dict[str, tuple[type, ...]] = {
    "int32": (int,),
    "int64": (int,),
    "bool": (bool,),
    "double": (int, float),
    "quantity": (str, int, float),
    "int-or-string": (str, int),
}
"""The JSON types of scalars; of all others it is a string."""
CUSTOM = Type(
    "object",
    fields={
        "metadata": Field("metadata", type_named(f"{META}.ObjectMeta")),
        "spec": Field("spec", Type("map", element=ANY)),
        "status": Field(
            "status",
            Type(
                "object",
                fields={"conditions": Field("conditions", Type("list", element=type_named(f"{META}.Condition")))},
            ),
        ),
    },
)
"""What all custom resources have in common, if they have it."""
_WRONG = object()


def well_formed(obj: Obj, note: Note) -> Obj:
    """Return the object with only values of the right types. `note` receives the path of each that is left out.

    Unknown fields stay.
    """
    resource = api_resources.by_kind(str(obj.get("apiVersion") or ""), str(obj.get("kind") or ""))
    found: Obj = _checked((type_of(resource) if resource is not None else None) or CUSTOM, obj, "", note)
    return found


def _checked(shape: Type, value: Any, path: str, note: Note) -> Any:
    """Return the value without its wrong parts; _WRONG if it is wrong itself."""
    match shape.kind:
        case "any":
            return value
        case "scalar":
            types = SCALARS.get(shape.scalar, (str,))
            return value if isinstance(value, types) and (bool in types or not isinstance(value, bool)) else _WRONG
        case "list" if isinstance(value, list) and shape.element is not None:
            parts = ((f"{path}[{i}]", shape.element, v) for i, v in enumerate(value))
            return [v for _, v in _right(parts, note) if not _lacks(shape.element, v)]
        case "map" if isinstance(value, dict) and shape.element is not None:
            element = shape.element
            return {
                p[len(path) + 1 :]: v for p, v in _right(((f"{path}.{k}", element, v) for k, v in value.items()), note)
            }
        case "object" if isinstance(value, dict):
            out = {k: v for k, v in value.items() if k not in shape.fields}
            prefix = f"{path}." if path else ""
            known = ((prefix + k, shape.fields[k].type, v) for k, v in value.items() if k in shape.fields)
            return out | {p[len(prefix) :]: v for p, v in _right(known, note)}
    return _WRONG


def _right(parts: Iterable[tuple[str, Type, Any]], note: Note) -> Iterator[tuple[str, Any]]:
    """Yield the path and the checked value of each part that is right. Null counts as absent."""
    for path, shape, value in parts:
        if value is None:
            continue
        found = _checked(shape, value, path, note)
        if found is _WRONG:
            note(path)
        else:
            yield path, found


def _lacks(shape: Type, value: Any) -> bool:
    """Whether an item of a list has no name or another field that it must have."""
    if shape.kind != "object":
        return False
    nameless = "metadata" in shape.fields and "name" not in value.get("metadata", {})
    return nameless or any(f.required and f.name not in value for f in shape.fields.values())
