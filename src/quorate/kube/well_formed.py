"""Repair objects that no API server returned: edited by hand, cut, or converted by other tools.

Values of the wrong type are dropped, as are list items that lack a required field.
"""

from collections.abc import Callable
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
    """Return the value without its wrong parts; _WRONG if it is wrong itself. Null counts as absent."""
    kind, element = shape.kind, shape.element
    types = SCALARS.get(shape.scalar, (str,)) if kind == "scalar" else ()
    if kind == "any" or (isinstance(value, types) and (bool in types or not isinstance(value, bool))):
        return value
    if kind == "list" and isinstance(value, list) and element is not None:
        items = (_checked(element, item, f"{path}[{i}]", note) for i, item in enumerate(value) if item is not None)
        return [item for item in items if item is not _WRONG and not _lacks(element, item)]
    if kind not in ("map", "object") or not isinstance(value, dict):
        note(path)
        return _WRONG
    out, prefix = (
        {key: item for key, item in value.items() if element is None and key not in shape.fields},
        path and f"{path}.",
    )
    for key, item in value.items():
        if item is not None and key not in out:
            found = _checked(element or shape.fields[key].type, item, f"{prefix}{key}", note)
            if found is not _WRONG:
                out[key] = found
    return out


def _lacks(shape: Type, value: Any) -> bool:
    """Whether an item of a list has no name or another field that it must have."""
    if shape.kind != "object":
        return False
    nameless = "metadata" in shape.fields and "name" not in value.get("metadata", {})
    return nameless or any(f.required and f.name not in value for f in shape.fields.values())
