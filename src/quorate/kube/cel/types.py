"""CEL's types, and which types are assignable to which (cel-go: checker/types.go)."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from types import NoneType
from typing import Any

from quorate.kube.cel.values import Duration, Opaque, Optional, Timestamp, TypeValue, UInt


@dataclass(frozen=True)
class Type:
    """`kind` is a scalar's name, or "list", "map", "optional", "type", "object", "opaque", "param".

    An object has `fields` by their names in expressions; `raw` has their names in the value. A field that is null counts as
    absent, unless the object is `nullable`. `max_size` is the maximum number of items, entries, characters or bytes of a
    value according to its schema. Only cost estimates use it.
    """

    kind: str
    params: "tuple[Type, ...]" = ()
    name: str = ""
    fields: "Mapping[str, Type]" = field(default_factory=dict, compare=False, hash=False)
    raw: Mapping[str, str] = field(default_factory=dict, compare=False, hash=False)
    nullable: bool = False
    max_size: int = field(default=0, compare=False, hash=False)

    def __str__(self) -> str:
        match self.kind:
            case "list" | "map" | "type":
                inner = ", ".join(map(str, self.params))
                return f"{self.kind}({inner})" if inner else self.kind
            case "optional":
                return f"optional_type({self.params[0]})"
            case "object" | "opaque" | "param":
                return self.name
            case _:
                return self.kind


DYN, BOOL, INT, UINT, DOUBLE = Type("dyn"), Type("bool"), Type("int"), Type("uint"), Type("double")
STRING, BYTES, NULL = Type("string"), Type("bytes"), Type("null")
TIMESTAMP, DURATION, ERROR = Type("timestamp"), Type("duration"), Type("!error!")
SCALARS = {t.kind: t for t in (DYN, BOOL, INT, UINT, DOUBLE, STRING, BYTES, NULL, TIMESTAMP, DURATION)}
NAMES = {
    "bool": BOOL,
    "int": INT,
    "uint": UINT,
    "double": DOUBLE,
    "string": STRING,
    "bytes": BYTES,
    "null_type": NULL,
    "google.protobuf.Timestamp": TIMESTAMP,
    "google.protobuf.Duration": DURATION,
    "list": Type("list", (DYN,)),
    "map": Type("map", (DYN, DYN)),
    "dyn": DYN,
    "type": Type("type", (DYN,)),
    "net.IP": Type("opaque", name="net.IP"),
    "net.CIDR": Type("opaque", name="net.CIDR"),
}
"""Types that an expression can name."""


def list_of(element: Type) -> Type:
    return Type("list", (element,))


def map_of(key: Type, value: Type) -> Type:
    return Type("map", (key, value))


def optional_of(inner: Type) -> Type:
    return Type("optional", (inner,))


def opaque(name: str) -> Type:
    return Type("opaque", name=name)


@lru_cache(maxsize=512)
def parse_type(text: str) -> Type:
    """A type as declarations write it: "int", "list(A)", "map(string, dyn)", "kubernetes.URL". Capitals are parameters."""
    text = text.strip()
    if text in SCALARS:
        return SCALARS[text]
    if len(text) == 1 and text.isupper():
        return Type("param", name=text)
    if text.endswith(")"):
        head, _, rest = text[:-1].partition("(")
        return Type(head, tuple(parse_type(part) for part in split(rest)))
    return opaque(text)


def split(text: str) -> list[str]:
    """Split at commas outside of parentheses."""
    out, depth, start = [], 0, 0
    for i, letter in enumerate(text):
        depth += (letter == "(") - (letter == ")")
        if letter == "," and depth == 0:
            out.append(text[start:i].strip())
            start = i + 1
    last = text[start:].strip()
    return [*out, last] if last else out


Binding = dict[str, Type]


def fits(formal: Type, actual: Type, binding: Binding) -> bool:
    """Whether `actual` is assignable to `formal`. Adds type parameters to `binding`."""
    if formal.kind == "param":
        bound = binding.get(formal.name)
        if bound is None:
            binding[formal.name] = actual
            return True
        if fits(bound, actual, binding):
            binding[formal.name] = _more_general(bound, actual)
            return True
        if fits(actual, bound, binding):
            binding[formal.name] = actual
            return True
        return False
    if actual.kind == "param":
        return True
    if "dyn" in (formal.kind, actual.kind) or "!error!" in (formal.kind, actual.kind):
        return True
    if formal.kind == "null":
        return actual.kind in ("null", "object", "opaque", "optional", "timestamp", "duration")
    if actual.kind == "null":
        return formal.kind in ("object", "opaque", "optional", "timestamp", "duration")
    if formal.kind != actual.kind:
        return False
    if formal.kind in ("object", "opaque"):
        return formal.name == actual.name
    if formal.kind == "type":
        return True
    return len(formal.params) == len(actual.params) and all(
        fits(f, a, binding) for f, a in zip(formal.params, actual.params, strict=True)
    )


def _more_general(a: Type, b: Type) -> Type:
    if "dyn" in (a.kind, b.kind):
        return DYN
    if a.kind == "null":
        return b
    if a.params and b.params and a.kind == b.kind:
        return Type(a.kind, tuple(_more_general(x, y) for x, y in zip(a.params, b.params, strict=True)))
    return a


def bound(type: Type, binding: Binding) -> Type:
    """Replace type parameters by their bound types, unbound ones by dyn."""
    if type.kind == "param":
        found = binding.get(type.name)
        return DYN if found is None or found.kind == "param" else found
    if not type.params:
        return type
    return Type(type.kind, tuple(bound(p, binding) for p in type.params), type.name)


def has_dyn(type: Type) -> bool:
    """Whether the type of the value is known only at run time."""
    return type.kind in ("dyn", "param", "!error!") or type.kind == "null"


_CLASSES: dict[str, Any] = {
    "bool": bool,
    "uint": UInt,
    "int": int,
    "double": float,
    "string": str,
    "bytes": bytes,
    "null": NoneType,
    "timestamp": Timestamp,
    "duration": Duration,
    "list": list,
    "map": dict,
    "object": dict,
    "optional": Optional,
    "type": TypeValue,
}
"""The Python class of each kind; subclasses come before their bases."""


TYPE_NAMES = {
    "null": "null_type",
    "timestamp": "google.protobuf.Timestamp",
    "duration": "google.protobuf.Duration",
    "optional": "optional_type",
}
"""The names of types that differ from their kinds."""


def is_value_of(type: Type, value: Any) -> bool:
    """Whether a value is of this type. Checks only what distinguishes overloads."""
    if type.kind in ("dyn", "param"):
        return True
    if type.kind == "int":
        return value.__class__ is int
    if type.kind in _CLASSES:
        return isinstance(value, _CLASSES[type.kind])
    return isinstance(value, Opaque) and value.kind == type.name


def type_name(value: Any) -> str:
    """The name that type(value) has."""
    if isinstance(value, Opaque):
        return value.kind
    kind = next((kind for kind, python in _CLASSES.items() if isinstance(value, python)), "null")
    return TYPE_NAMES.get(kind, kind)


# Functions that expressions can call, as overloads.


@dataclass(frozen=True, slots=True)
class Overload:
    """One signature of a function. The first argument of a member function is the value before the dot."""

    function: str
    arguments: tuple[Type, ...]
    result: Type
    run: Callable[..., Any]
    member: bool = False


Library = dict[str, list[Overload]]


def declare(rows: Sequence[tuple[str, str, Callable[..., Any]]]) -> Library:
    """Create a library from rows of (signature, result type, function). "string|find(string)" is text.find(pattern)."""
    out: Library = {}
    for signature, result, run in rows:
        head, _, rest = signature.partition("|") if "|" in signature else ("", "", signature)
        name, _, inner = rest[:-1].partition("(")
        arguments = [*([head] if head else []), *split(inner)]
        overload = Overload(name, tuple(parse_type(a) for a in arguments), parse_type(result), run, bool(head))
        out.setdefault(name, []).append(overload)
    return out


def merged(*libraries: Library) -> Library:
    out: Library = {}
    for library in libraries:
        for name, overloads in library.items():
            out.setdefault(name, []).extend(overloads)
    return out
