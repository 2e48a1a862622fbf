"""The types of the schema as patches need them, quick to walk. Shapes are created on first use.

Kubernetes compares Go structs. Some of their fields exist even when empty, so they do not count as new when they get a
value: see `Shape.zero`.
"""

from collections.abc import Container
from functools import lru_cache
from typing import Any, Literal

from quorate.kube import schema
from quorate.kube.schema import Field, Type

ShapeKind = Literal["object", "map", "list", "scalar", "any"]

ABSENT: Any = object()
"""The `zero` of a field that does not exist when it is empty."""

_ZEROS: dict[str, Any] = {
    "string": "",
    "int32": 0,
    "int64": 0,
    "bool": False,
    "double": 0,
    "quantity": "0",
    "int-or-string": 0,
    "time": None,
    "microtime": None,
}


class Shape:
    """The type of one field of an object.

    kind       object (named fields), map (any keys), list, scalar, any (any JSON)
    atomic     whether it is owned and replaced as a whole
    names      the fields that the type declares
    element    the items of a list or map, or the undeclared fields of an open object
    keys       the fields that identify an item of a list; () for a set of scalars
    defaults   the values of keys that an item omits
    zero       the value that an absent field is equal to (a struct's is {}), or ABSENT
    merge_key, merges, replaces     for the strategic merge patch
    """

    __slots__ = (
        "atomic",
        "defaults",
        "element",
        "fields",
        "keys",
        "kind",
        "merge_key",
        "merges",
        "name",
        "names",
        "replaces",
        "scalar",
        "zero",
    )

    def __init__(
        self,
        kind: ShapeKind,
        name: str = "",
        *,
        fields: "dict[str, Shape] | None" = None,
        names: Container[str] | None = None,
        element: "Shape | None" = None,
        atomic: bool = False,
        keys: tuple[str, ...] = (),
        defaults: dict[str, Any] | None = None,
        merge_key: str = "",
        strategy: tuple[str, ...] = (),
        scalar: str = "",
        zero: Any = ABSENT,
    ) -> None:
        self.kind, self.name, self.element, self.atomic, self.scalar, self.zero = (
            kind,
            name,
            element,
            atomic,
            scalar,
            zero,
        )
        self.fields = {} if fields is None else fields
        self.names: Container[str] = self.fields if names is None else names
        self.keys, self.defaults = tuple(sorted(keys)), defaults or {}
        self.merge_key, self.merges, self.replaces = merge_key, "merge" in strategy, "replace" in strategy

    def has(self, name: str) -> bool:
        """Whether the type declares this field."""
        return name in self.names

    def field(self, name: str) -> "Shape":
        """The shape of the field with this name, else of the elements, else RAW."""
        try:
            return self.fields[name]
        except KeyError:
            return self.element or RAW


RAW = Shape("any", atomic=True)
"""A value without a schema in a built-in type (RawExtension). It is owned as a whole."""
FREE = Shape("any")
"""A value without a schema in a custom resource. Its maps are granular."""


class _Fields(dict[str, Shape]):
    """Shapes of an object's fields, created on first use because types can be recursive."""

    def __init__(self, source: Type, custom: bool) -> None:
        self.source, self.custom = source, custom

    def __missing__(self, name: str) -> Shape:
        field = self.source.fields.get(name)
        if field is None:
            raise KeyError(name)
        shape = self[name] = _build(field.type, field, self.custom)
        return shape


@lru_cache(maxsize=4096)
def shape_of(type: Type | Shape | str) -> Shape:
    """The shape of a schema type or of its name; "" is a custom resource without a schema."""
    if isinstance(type, Shape):
        return type
    if isinstance(type, Type):
        return _build(type, None, not type.name)
    return _build(schema.type_named(type), None, False) if type else _custom()


def _custom() -> Shape:
    meta = schema.type_named("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")
    text = Shape("scalar", scalar="string")
    return Shape(
        "object", fields={"apiVersion": text, "kind": text, "metadata": _build(meta, None, False)}, element=FREE
    )


@lru_cache(maxsize=4096)
def _fields(type: Type, custom: bool) -> _Fields:
    return _Fields(type, custom)


def _build(type: Type, field: Field | None, custom: bool) -> Shape:
    custom = custom and not type.name
    strategy = (field.patch_strategy if field else ()) or type.patch_strategy
    merge_key = (field.merge_key if field else "") or type.merge_key
    zero = ABSENT if custom else _zero(type, field)
    match type.kind:
        case "object":
            return Shape(
                "object",
                type.name,
                fields=_fields(type, custom),
                names=type.fields,
                atomic=type.map_type == "atomic",
                strategy=strategy,
                zero=zero,
                element=FREE if type.open else None,
            )
        case "map":
            return Shape(
                "map", element=_element(type, custom), atomic=type.map_type == "atomic", strategy=strategy, zero=zero
            )
        case "list":
            return Shape(
                "list",
                element=_element(type, custom),
                atomic=type.list_type == "atomic",
                keys=type.keys,
                defaults=_key_defaults(type, custom),
                merge_key=merge_key,
                strategy=strategy,
                zero=zero,
            )
        case "scalar":
            return Shape("scalar", scalar=type.scalar, zero=zero)
        case _:
            return FREE if custom else RAW


def _element(type: Type, custom: bool) -> Shape:
    assert type.element is not None
    return _build(type.element, None, custom)


def _zero(type: Type, field: Field | None) -> Any:
    """The zero value of a field. Structs always exist; required lists, maps and pointers exist as null."""
    if field is None or not (field.zero == "always" or (field.required and type.kind not in ("scalar", "any"))):
        return ABSENT
    if type.kind == "scalar":
        return _ZEROS.get(type.scalar, ABSENT)
    return [] if type.kind == "list" else {}


def _key_defaults(type: Type, custom: bool) -> dict[str, Any]:
    """The values of omitted keys: in built-in types the default or zero, in custom ones only a declared default."""
    out: dict[str, Any] = {}
    for key in type.keys:
        field = type.element.fields.get(key) if type.element else None
        default = getattr(field, "default", None)
        if default is not None:
            out[key] = default
        elif field is not None and not custom:
            out[key] = "TCP" if key == "protocol" else _ZEROS.get(field.type.scalar, "")
    return out
