"""Sets of fields in the format of FieldsV1, so that the entries of managedFields need no conversion.

A set is a tree of dicts. A key is a path element: `f:NAME` a field, `k:{"name":"main"}` a list item by its keys,
`v:"x"` a set's value, `i:0` an index. A node is in the set when it is empty or has the key `.`; `{}` at the root is the
empty set. Nodes are shared and immutable. An operation returns its first operand itself if the result is equal to it.
(Kubernetes: structured-merge-diff, fieldpath.Set.)
"""

from collections.abc import Container, Iterator
from functools import lru_cache
from typing import Any, Literal

import orjson

from quorate.kube import schema
from quorate.kube.patch.json_patch import escape_html, quoted
from quorate.kube.schema import Field, Type

# The types of the schema as patches need them, quick to walk. Shapes are created on first use.
#
# Kubernetes compares Go structs. Some of their fields exist even when empty, so they do not count as new when they get a
# value: see `Shape.zero`.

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
        self.kind, self.name, self.element = kind, name, element
        self.atomic, self.scalar, self.zero = atomic, scalar, zero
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


Node = dict[str, Any]
Path = tuple[str, ...]

LEAF: Node = {}
EMPTY: Node = {}
SELF = "."


def is_member(node: Node) -> bool:
    return not node or SELF in node


def union(a: Node, b: Node) -> Node:
    """The fields in either set."""
    if not a:
        return b
    return _union(a, b) if b else a


def _union(a: Node, b: Node) -> Node:
    if a is b or not (a or b):
        return a
    if not a:
        return b if SELF in b else {SELF: LEAF, **b}
    if not b:
        return a if SELF in a else {SELF: LEAF, **a}
    changes: Node = {}
    grown = False
    for key, node in b.items():
        child = a.get(key)
        if child is None:
            changes[key] = node
            grown = True
        else:
            both = _union(child, node)
            if both is not child:
                changes[key] = both
    if not changes:
        return a
    out = {**a, **changes}
    return ordered(out) if grown else out


def difference(a: Node, b: Node) -> Node:
    """The fields in `a` but not in `b`. A field in `b` does not remove the fields below it."""
    if not a or not b:
        return a
    return _difference(a, b) or EMPTY


def _difference(a: Node, b: Node) -> Node | None:
    if not a:
        return None if is_member(b) else a
    if not b:
        return _replace_children(a, {SELF: None}) if SELF in a else a
    changes: dict[str, Node | None] = {}
    for key, node in b.items():
        child = a.get(key)
        if child is None:
            continue
        left = None if key == SELF else _difference(child, node)
        if left is not child:
            changes[key] = left
    return _replace_children(a, changes) if changes else a


def recursive_difference(a: Node, b: Node) -> Node:
    """The fields in `a` that are neither in `b` nor below a field in `b`."""
    if not a or not b:
        return a
    return _recursive_difference(a, b) or EMPTY


def _recursive_difference(a: Node, b: Node) -> Node | None:
    changes: dict[str, Node | None] = {}
    for key, node in b.items():
        child = a.get(key)
        if child is None or key == SELF:
            continue
        left = None if is_member(node) else _recursive_difference(child, node) if child else child
        if left is not child:
            changes[key] = left
    return _replace_children(a, changes) if changes else a


def _replace_children(a: Node, changes: dict[str, Node | None]) -> Node | None:
    """Replace children of `a`, or remove them if None. Returns None if nothing is left."""
    out = {key: node for key, old in a.items() if (node := changes.get(key, old)) is not None}
    if not out:
        return None
    return LEAF if len(out) == 1 and SELF in out else out


def intersection(a: Node, b: Node) -> Node:
    """The fields in both sets."""
    if not a or not b:
        return EMPTY
    return _intersection(a, b) or EMPTY


def _intersection(a: Node, b: Node) -> Node | None:
    if a is b:
        return a
    out = {}
    for key, node in a.items():
        other = b.get(key)
        if other is not None and key != SELF:
            shared = _intersection(node, other)
            if shared is not None:
                out[key] = shared
    if is_member(a) and is_member(b):
        return {SELF: LEAF, **out} if out else LEAF
    return out or None


def contains(fields: Node, path: Path) -> bool:
    """Whether the field at the path is in the set itself."""
    node = fields
    for key in path:
        if key not in node:
            return False
        node = node[key]
    return bool(path) and is_member(node)


def of_path(path: Path) -> Node:
    """The set of one field."""
    node = LEAF
    for key in reversed(path):
        node = {key: node}
    return node


def paths(fields: Node, prefix: Path = ()) -> Iterator[Path]:
    """All fields of the set in Kubernetes' order: at each level first the members, then the fields below them."""
    keys = sorted((key for key in fields if key != SELF), key=order)
    for key in keys:
        if is_member(fields[key]):
            yield (*prefix, key)
    for key in keys:
        if fields[key]:
            yield from paths(fields[key], (*prefix, key))


def with_named_fields(fields: Node, shape: Shape) -> Node:
    """Add all declared fields on the way to a member (structured-merge-diff: EnsureNamedFieldsAreMembers)."""
    out = {}
    for key, node in fields.items():
        if not node or key == SELF:
            out[key] = node
            continue
        name = key[2:]
        if key.startswith("f:"):
            inner = with_named_fields(node, shape.field(name))
            named = shape.kind == "object" and shape.has(name)
        else:
            inner = with_named_fields(node, shape.element) if key.startswith("k:") and shape.element else node
            named = False
        out[key] = {SELF: LEAF, **inner} if named and SELF not in inner else inner
    return out


def ordered(node: Node) -> Node:
    """The node with its direct keys in Kubernetes' order."""
    return {key: node[key] for key in sorted(node, key=order)}


def ordered_through(node: Node) -> Node:
    """The node and all below it in Kubernetes' order."""
    if not node:
        return node
    out = {}
    for key in sorted(node, key=order) if len(node) > 1 else node:
        child = node[key]
        out[key] = ordered_through(child) if child else child
    return out


@lru_cache(maxsize=16384)
def order(key: str) -> tuple[Any, ...]:
    """The sort key of a path element: itself, fields, keyed items (by their values), values, indexes."""
    kind, _, rest = key.partition(":")
    match kind:
        case "f":
            return 1, rest
        case "k":
            return 2, tuple((name, *_value_order(value)) for name, value in sorted(orjson.loads(rest).items()))
        case "v":
            return 3, _value_order(orjson.loads(rest))
        case "i":
            return 4, int(rest)
        case _:
            return 0, key


def _value_order(value: Any) -> tuple[int, Any]:
    """Numbers before strings before booleans, as structured-merge-diff compares values."""
    if isinstance(value, bool):
        return 2, value
    return (0, value) if isinstance(value, int | float) else (1, str(value))


@lru_cache(maxsize=4096)
def path_text(path: Path) -> str:
    """.spec.template.spec.containers[name="main"].image"""
    return "".join(map(element_text, path))


def element_text(key: str) -> str:
    rest = key[2:]
    match key[0]:
        case "f":
            return f".{rest}"
        case "k":
            return (
                "["
                + ",".join(f"{name}={_value_text(value)}" for name, value in sorted(orjson.loads(rest).items()))
                + "]"
            )
        case "v":
            return f"[={_value_text(orjson.loads(rest))}]"
        case _:
            return f"[{rest}]"


def _value_text(value: Any) -> str:
    return quoted(value) if isinstance(value, str) else orjson.dumps(value).decode()


def item_key(shape: Shape, item: Any) -> str:
    """The path element of a list item. Raises ValueError with structured-merge-diff's message if it has none."""
    if not shape.keys:
        return _value_key(item)
    if not isinstance(item, dict):
        what = "a null element" if item is None else "non-map elements"
        raise ValueError(f"associative list with keys may not have {what}")
    known = {
        name: item[name] if name in item else shape.defaults[name]
        for name in shape.keys
        if name in item or name in shape.defaults
    }
    names, values = tuple(known), tuple(known.values())
    if not names:
        keys = " ".join(map(quoted, shape.keys))
        raise ValueError(
            f"associative list with keys has an element that omits all key fields [{keys}] "
            "(and doesn't have default values for any key fields)"
        )
    try:
        return _keyed(names, values)
    except TypeError:  # a list or map instead of a scalar; validation rejects it later
        return _keyed.__wrapped__(names, values)


@lru_cache(maxsize=16384, typed=True)
def _keyed(names: Path, values: tuple[Any, ...]) -> str:
    return "k:" + _json(dict(zip(names, values, strict=True)))


def _value_key(item: Any) -> str:
    if isinstance(item, dict):
        raise ValueError("associative list without keys has an element that's a map type")
    if isinstance(item, list):
        raise ValueError("not supported: associative list with lists as elements")
    if item is None:
        raise ValueError("associative list without keys has an element that's an explicit null")
    return _keyed_value(item)


@lru_cache(maxsize=4096, typed=True)
def _keyed_value(item: Any) -> str:
    return "v:" + _json(item)


def _json(value: Any) -> str:
    return escape_html(orjson.dumps(value).decode())
