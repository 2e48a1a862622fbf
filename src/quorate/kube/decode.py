"""Decodes request bodies as the API server does: to the object that Go would hold and write back as JSON.

    decoded = decode(resource, body)     -> Decoded(obj, unknown)
    DecodeError                      a value of the wrong type: the API answers 400 with its text

Unknown fields are dropped and reported. Null counts as absent. Zero values are dropped where Go omits them
(`hostNetwork: false`) and added where Go always writes them (`resources: {}`). Quantities and times get their canonical
form. Parts that do not change are returned as the same Python objects.

The steps handle only valid bodies without unknown fields. For any other body they raise FastPathError,
and `check` finds the place and the reason.

An update mostly consists of parts of the committed object (`old`), the same Python objects. They need no second decoding.
"""

import json
import re
from collections.abc import Callable, Iterator
from functools import cache, lru_cache
from operator import is_
from typing import Any, NamedTuple

from quorate.kube import Obj, quantity
from quorate.kube.api_resources import APIResource
from quorate.kube.caches import skipping_unchanged
from quorate.kube.regexes import lazy_regex
from quorate.kube.schema import Field, Type, type_named
from quorate.kube.times import micro_time_text, parse_time, time_text

# The scalars of the schema: their Python types, and functions that return a value's canonical form.

_TIME = lazy_regex(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", re.ASCII)
_MICRO_TIME = lazy_regex(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)", re.ASCII)
_BASE64 = lazy_regex(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")

MAX_INT32 = 0x7FFFFFFF


class FastPathError(Exception):
    """The fast decoder cannot handle a value: something in it has the wrong type or is unknown."""


def _int32(value: int) -> int:
    if -0x80000000 <= value <= MAX_INT32:
        return value
    raise FastPathError


def _int64(value: int) -> int:
    if -(1 << 63) <= value < 1 << 63:
        return value
    raise FastPathError


def _double(value: Any) -> Any:
    if value.__class__ is int or value.__class__ is float:
        return value
    raise FastPathError


def _quantity(value: Any) -> Any:
    if type(value) not in (str, int, float):
        raise FastPathError
    try:
        new = quantity.canonical(value)
    except ValueError:
        raise FastPathError from None
    return value if new == value else new


def _int_or_string(value: Any) -> Any:
    if value.__class__ is str:
        return value
    if value.__class__ is int:
        return _int32(value)
    raise FastPathError


def _time(text: str) -> str:
    """metav1.Time: in UTC, to the second."""
    return _rewritten(text, _TIME, time_text) or text


def _micro_time(text: str) -> str:
    """metav1.MicroTime: in UTC, with exactly six digits of a second."""
    return _rewritten(text, _MICRO_TIME, micro_time_text) or text


@lru_cache(maxsize=2048)
def _rewritten(text: str, layout: re.Pattern[str], write: Callable[[int], str]) -> str:
    """Return the canonical form of a time; "" if the text has it already."""
    if not layout.fullmatch(text):
        raise FastPathError
    try:
        new = write(parse_time(text))
    except ValueError:
        raise FastPathError from None
    return "" if new == text else new


def _bytes(value: str) -> str:
    plain = value.replace("\n", "").replace("\r", "") if "\n" in value or "\r" in value else value
    if not _BASE64.fullmatch(plain):
        raise FastPathError
    return plain


SCALARS: dict[str, tuple[Any, Callable[[Any], Any] | None]] = {
    "string": (str, None),
    "bool": (bool, None),
    "int32": (int, _int32),
    "int64": (int, _int64),
    "double": (None, _double),
    "bytes": (str, _bytes),
    "quantity": (None, _quantity),
    "int-or-string": (None, _int_or_string),
    "time": (str, _time),
    "microtime": (str, _micro_time),
}
"""By the scalar's name in the schema. A Python type of None means that the function checks the type itself."""


# Why a body cannot be decoded: unknown fields by path, and the first wrong type with the message of Go's decoder.
#
#     json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32
#
# The message names the innermost struct, the fields that lead to the value (no indexes, no map keys), and the Go type.

_BASE64_ALPHABET = lazy_regex(r"[A-Za-z0-9+/]")
_GO_KINDS = {str: "string", bool: "bool", int: "int64", float: "float64", list: "slice", dict: "map"}
_TIME_LAYOUT = ("2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05", "Z07:00")
_MICRO_LAYOUT = (*_TIME_LAYOUT[:-1], ".000000", "Z07:00")
_TIME_PARTS = {
    "2006": r"\d{4}",
    "01": r"\d\d",
    "02": r"\d\d",
    "15": r"\d\d",
    "04": r"\d\d",
    "05": r"\d\d(\.\d+)?",
    ".000000": r"\.\d{6}",
    "Z07:00": r"(Z|[+-]\d\d:\d\d)",
}


class DecodeError(ValueError):
    """A value of the wrong type. The API answers 400 BadRequest with this text.

    `restoring`: how the error reads after a strategic merge patch, which Go decodes from maps and not from JSON
    (Kubernetes: apimachinery/pkg/runtime/converter.go).
    """

    def __init__(self, message: str, restoring: str = "") -> None:
        super().__init__(message)
        self.restoring = restoring or message


def check(type: Type, value: Any) -> tuple[Any, tuple[str, ...]]:
    """(the value without unknown fields, an error for each of these). Raises DecodeError for the first wrong type."""
    checker = _Checker()
    known = checker.check(type, value, _go_type(type), "", None, ())
    return known, tuple(checker.unknown)


class _Checker:
    """One walk over a body. `struct` is the type that has the current field, `fields` are the names that lead to it."""

    def __init__(self) -> None:
        self.unknown: list[str] = []

    def check(self, type: Type, value: Any, go: str, path: str, struct: Type | None, fields: tuple[str, ...]) -> Any:
        if value is None or type.kind == "any":
            return value
        if type.kind == "scalar":
            self._scalar(type, value, go, struct, fields)
            return value
        if type.kind == "list":
            if not isinstance(value, list):
                raise _type_error(type, value, go, struct, fields)
            assert type.element is not None
            inner = go.removeprefix("[]")
            return [self.check(type.element, v, inner, f"{path}[{i}]", struct, fields) for i, v in enumerate(value)]
        if not isinstance(value, dict):
            raise _type_error(type, value, go, struct, fields)
        if type.kind == "map":
            assert type.element is not None
            inner = _element_type(type, go)
            return {k: self.check(type.element, v, inner, _join(path, k), struct, fields) for k, v in value.items()}
        return self._object(type, value, path, fields)

    def _object(self, type: Type, value: dict[str, Any], path: str, fields: tuple[str, ...]) -> dict[str, Any]:
        out = {}
        for name, item in value.items():
            field = type.fields.get(name)
            if field is None:
                self.unknown.append(f'unknown field "{_join(path, name)}"')
                continue
            go = field.go_type or _go_type(field.type)
            out[name] = self.check(field.type, item, go, _join(path, name), type, (*fields, name))
        return out

    def _scalar(self, type: Type, value: Any, go: str, struct: Type | None, fields: tuple[str, ...]) -> None:
        python, step = SCALARS[type.scalar]
        if python is not None and value.__class__ is not python:
            raise _type_error(type, value, go, struct, fields)
        try:
            if step is not None:
                step(value)
        except FastPathError:
            raise _scalar_error(type, value, go, struct, fields) from None


def _join(path: str, name: str) -> str:
    return f"{path}.{name}" if path else name


def _scalar_error(type: Type, value: Any, go: str, struct: Type | None, fields: tuple[str, ...]) -> DecodeError:
    """The error for a scalar that does not parse. Except for wrong types, these errors name no field."""
    match type.scalar:
        case "quantity":
            return DecodeError(_quantity_error(value))
        case "bytes":
            message = f"illegal base64 data at input byte {_base64_error(value)}"
            return DecodeError(message, f"error decoding from json: {message}")
        case "time":
            return DecodeError(_time_error(value, _TIME_LAYOUT))
        case "microtime":
            return DecodeError(_time_error(value, _MICRO_LAYOUT))
        case _:
            return _type_error(type, value, go, struct, fields)


def _type_error(type: Type, value: Any, go: str, struct: Type | None, fields: tuple[str, ...]) -> DecodeError:
    target = f"Go struct field {_short_name(struct)}.{'.'.join(fields)}" if struct is not None else "Go value"
    message = f"json: cannot unmarshal {_json_type(value, go)} into {target} of type {go}"
    return DecodeError(message, _restoring_error(type, value, go))


def _restoring_error(type: Type, value: Any, go: str) -> str:
    """Return the error for a value that comes from a map: it names the kinds of Go's values, but no field."""
    given = _GO_KINDS[value.__class__]
    if type.kind != "scalar" or type.scalar == "bytes":
        target = {"map": "map from", "object": "struct from:"}.get(type.kind, "slice from")
        return f"cannot restore {target} {given}"
    if type.scalar in ("time", "microtime", "int-or-string"):  # they decode themselves, from JSON
        return f"json: cannot unmarshal {_json_type(value, '')} into Go value of type {go}"
    kind = {"double": "float64"}.get(type.scalar, type.scalar)
    if given == "int64" and kind == "int32":
        return ""  # too large: Go would store another number
    # Go could convert these two, but would change their meaning.
    refused = (given == "int64" and kind == "string") or (given == "float64" and kind.startswith("int"))
    return f"cannot convert {given} to {go}" if refused else f"unrecognized type: {kind}"


def _json_type(value: Any, go: str) -> str:
    """Go's name for the type of a JSON value. For integer fields it includes the number."""
    match value:
        case bool():
            return "bool"
        case str():
            return "string"
        case list():
            return "array"
        case dict():
            return "object"
        case _:
            return f"number {value!r}" if go in ("int32", "int64") else "number"


def _short_name(type: Type) -> str:
    return type.name.rpartition(".")[2]


@cache
def _go_type(type: Type) -> str:
    """The Go type's name: "int32", "[]v1.Container", "map[string]string"."""
    match type.kind:
        case "object":
            return ".".join(type.name.split(".")[-2:])
        case "list":
            return "[]" + _go_type(_element(type))
        case "map":
            return "map[string]" + _go_type(_element(type))
        case "any":
            return "runtime.RawExtension"
        case _:
            return {
                "double": "float64",
                "bytes": "[]uint8",
                "int-or-string": "int32",
                "time": "string",
                "microtime": "string",
                "quantity": "resource.Quantity",
            }.get(type.scalar, type.scalar)


def _element(type: Type) -> Type:
    assert type.element is not None
    return type.element


def _element_type(type: Type, go: str) -> str:
    return go.removeprefix("map[string]") if go.startswith("map[string]") else _go_type(_element(type))


def _quantity_error(value: Any) -> str:
    try:
        quantity.canonical(value if isinstance(value, str | int | float) else "?")
    except ValueError as error:
        return str(error)
    return ""


def _base64_error(text: str) -> int:
    """The offset in Go's message: of the first invalid byte, or of the last group if it is incomplete."""
    raw = text.encode()
    group = 0
    digits = 0
    for i, byte in enumerate(raw):
        letter = chr(byte)
        if letter in "\r\n":
            continue
        if _BASE64_ALPHABET.fullmatch(letter):
            digits += 1
            group = i if digits % 4 == 1 else group
            continue
        if letter == "=" and digits % 4 >= 2:
            rest = raw[i:].replace(b"\n", b"").replace(b"\r", b"")
            padding = 4 - digits % 4
            if rest[:padding] != b"=" * padding:
                return len(raw) if len(rest) < padding else i + 1
            return i + padding
        return i
    return len(raw) - digits % 4


def _time_error(text: str, layout: tuple[str, ...]) -> str:
    rest = text
    start = f"parsing time {_quoted(text)}"
    expected = "".join(layout)
    for part in layout:
        pattern = _TIME_PARTS.get(part, re.escape(part))
        if part == "05" and ".000000" in layout:
            pattern = r"\d\d"
        match = re.match(pattern, rest, re.ASCII)
        if match is None:
            return f"{start} as {_quoted(expected)}: cannot parse {_quoted(rest)} as {_quoted(part)}"
        rest = rest[match.end() :]
    if rest:
        return f"{start}: extra text: {_quoted(rest)}"
    month, day = int(text[5:7]), int(text[8:10])
    word = "month" if not 1 <= month <= 12 else "day" if not 1 <= day <= 31 or int(text[11:13]) < 24 else "hour"
    return f"{start}: {word} out of range"


def _quoted(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


# A function for each type of the schema that decodes its values: it returns the same value, or a changed copy.
#
# The functions raise FastPathError for a value of the wrong type and for an unknown field. Each field is prepared when a body
# first has it, because a command meets few of the fields of the API, and because types can be recursive.

Step = Callable[..., Any]
"""step(value), or step(value, old) for structs and lists: what is identical to its place in `old` is skipped."""

STORED_AS_JSON = "io.k8s.apiextensions-apiserver."
"""Prefix of the types of CustomResourceDefinitions."""
SHARED_BY_PODS = {
    "io.k8s.api.core.v1.PodSpec": (
        "containers",
        "initContainers",
        "affinity",
        "tolerations",
        "topologySpreadConstraints",
    ),
    "io.k8s.api.core.v1.PodStatus": ("conditions",),
}
"""The large fields that many pods have in common: those of a template, those that change in the same second."""

_OMITTED: Any = object()
"""Marks an omitted value."""


class _Struct:
    """Decodes the dicts of one struct.

    zeros   the values of fields that Go always writes
    nils    those of these fields that it writes as null if they are not set
    """

    def __init__(self, struct: Type) -> None:
        self._type = struct
        self._rules: dict[str, tuple[Any, bool, bool, Step | None]] = {}
        self.zeros = {field.name: _zero_of(field.type) for field in struct.always_written()}
        self.nils = frozenset(name for name, zero in self.zeros.items() if zero is None)

    def decode(self, value: Any, old: Any = None) -> Any:
        if type(value) is not dict:
            raise FastPathError
        out, rules = value, self._rules
        for name, item in value.items():
            if old and old.get(name) is item and item is not None:
                continue
            python, drops_zero, takes_old, step = rules.get(name) or self._prepare(name)
            if type(item) is python and (item or not drops_zero):
                if step is None:
                    continue
                new = step(item, old and old.get(name)) if takes_old else step(item)
            elif type(item) is python or item is None:
                # Null counts as absent. Fields that Go always writes get their zero afterwards.
                new = None if name in self.nils else _OMITTED
            elif python is None and step is not None:
                new = step(item)
            else:
                raise FastPathError
            if new is not item:
                out = value.copy() if out is value else out
                if new is _OMITTED:
                    del out[name]
                else:
                    out[name] = new
        for name, zero in self.zeros.items():
            if name not in value or (value[name] is None and zero is not None):
                out = value.copy() if out is value else out
                out[name] = zero
        return out

    def _prepare(self, name: str) -> tuple[Any, bool, bool, Step | None]:
        """Return (Python type, whether a zero value is dropped, whether the step takes the old value, step) of a field."""
        field = self._type.field(name)
        if field is None:
            raise FastPathError
        python, step = _step(field.type)
        if step is not None and name in SHARED_BY_PODS.get(self._type.name, ()):
            step = _shared_step(step)
        rule = self._rules[name] = python, self._drops_zero(field), field.type.kind in ("object", "list"), step
        return rule

    def _drops_zero(self, field: Field) -> bool:
        if field.zero == "omitted":
            return field.type.kind not in ("object", "any")
        # Kubernetes stores most kinds as protobuf, from which an empty list comes back as null.
        is_collection = field.type.kind in ("list", "map")
        return field.zero == "always" and is_collection and not self._type.name.startswith(STORED_AS_JSON)


@cache
def object_step(struct: Type) -> Step:
    """Return the function that decodes a dict as this struct."""
    return _Struct(struct).decode


def _shared_step(step: Step) -> Step:
    """Return a step that skips the contents that it knows, unless the committed object already has parts of the value."""
    remembering = skipping_unchanged(step)

    def run(value: Any, old: Any = None) -> Any:
        if old and (type(value) is not list or any(map(is_, value, old))):
            return step(value, old)
        return remembering(value)

    return run


def _zero_of(type: Type) -> Any:
    """The zero value that Go writes: null for lists, maps and times; for structs the fields that are always written."""
    match type.kind:
        case "object":
            return object_step(type)({})
        case "scalar":
            return {
                "string": "",
                "int32": 0,
                "int64": 0,
                "bool": False,
                "double": 0,
                "quantity": "0",
                "int-or-string": 0,
            }.get(type.scalar)
        case _:
            return None


def _null_item(type: Type) -> Any:
    """The value for null in a list or a map. Null bytes come back from storage as empty bytes."""
    return "" if type.kind == "scalar" and type.scalar == "bytes" else _zero_of(type)


def _step(type: Type) -> tuple[Any, Step | None]:
    """(the expected Python type or None for any, a function for the value or None)."""
    match type.kind:
        case "object":
            return dict, object_step(type)
        case "list":
            return list, _items_step(_element(type))
        case "map":
            return dict, _items_step(_element(type))
        case "any":
            return None, _unchanged
        case _:
            return SCALARS[type.scalar]


def _unchanged(value: Any) -> Any:
    return value


@cache
def _items_step(element: Type) -> Step:
    """Return the function that decodes a list or a map of such elements."""
    python, step = _step(element)

    def run(value: Any, old: Any = None) -> Any:
        out = value
        for at, item in enumerate(value) if type(value) is list else value.items():
            if old and at < len(old) and old[at] is item and item is not None:
                continue
            if item is None:
                new = _null_item(element)
            elif type(item) is not python and python is not None:
                raise FastPathError
            else:
                new = item if step is None else step(item)
            if new is not item:
                out = value.copy() if out is value else out
                out[at] = new
        return out

    return run


__all__ = ["DecodeError", "Decoded", "decode", "decode_type", "zero_value"]


class Decoded(NamedTuple):
    """An object, and an error for each unknown field in document order: 'unknown field "spec.foo"'."""

    obj: Obj
    unknown: tuple[str, ...] = ()


def decode(resource: APIResource, body: Any, old: Obj | None = None) -> Decoded:
    """Return the body as an object of this resource, with apiVersion and kind set. Raises DecodeError.

    `old`: the committed object that an update changes; None for others.
    The body of a custom resource is returned unchanged: its CustomResourceDefinition has the schema.
    """
    if not resource.type:
        return _custom(resource, body)
    try:
        obj, unknown = decode_type(type_named(resource.type), body, old)
    except DecodeError as error:
        raise DecodeError(cannot_handle(resource) + str(error), error.restoring) from None
    if obj.get("kind") != resource.kind or obj.get("apiVersion") != resource.api_version:
        obj = {**obj, "apiVersion": resource.api_version, "kind": resource.kind}
    return Decoded(obj, unknown)


def _custom(resource: APIResource, body: Any) -> Decoded:
    if not isinstance(body, dict):
        raise DecodeError(
            f"{cannot_handle(resource)}json: cannot unmarshal into Go value of type map[string]interface {{}}"
        )
    return Decoded(body)


def cannot_handle(resource: APIResource) -> str:
    """Return the beginning of the error for a body that cannot be decoded."""
    return f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}: '


def decode_type(type: Type, body: Any, old: Obj | None = None) -> Decoded:
    """Decode a body that is not a resource, e.g. DeleteOptions. Raises DecodeError without the prefix."""
    run = object_step(type)
    try:
        return Decoded(run(body, old))
    except FastPathError:
        known, unknown = check(type, body)
        return Decoded(run(known), unknown)


def zero_value(type_name: str) -> Obj:
    """What Go writes for an empty struct, e.g. {"replicas": 0, "availableReplicas": 0} for a StatefulSetStatus."""
    found: Obj = object_step(type_named(type_name))({})
    return found


# Duplicate keys in request bodies, as strict field validation reports them.
#
# Parsers silently keep the last value, so these functions parse the body again. Only fieldValidation Strict and Warn need them.


def json_duplicates(raw: bytes) -> tuple[str, ...]:
    """Errors in document order: 'duplicate field "data.a"'. () if the body is not JSON."""
    try:
        tree = json.loads(raw, object_pairs_hook=_Pairs)
    except ValueError:
        return ()
    return tuple(f'duplicate field "{path}"' for path in _repeated(tree, ""))


def yaml_duplicates(raw: bytes) -> tuple[str, ...]:
    """One error that lists all duplicates with their lines; () if there are none."""
    from quorate.kube import go_yaml

    try:
        duplicates = go_yaml.load_document(raw).duplicates
    except go_yaml.YamlError:
        return ()
    lines = [f'  line {line}: key "{key}" already set in map' for line, key in duplicates]
    return ("\n".join(["yaml: unmarshal errors:", *lines]),) if lines else ()


class _Pairs(list[tuple[str, Any]]):
    """A JSON object as a list of pairs, which keeps duplicate keys."""


def _repeated(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, _Pairs):
        seen: set[str] = set()
        for key, item in value:
            at = f"{path}.{key}" if path else key
            if key in seen:
                yield at
            seen.add(key)
            yield from _repeated(item, at)
    elif isinstance(value, list):
        for i, item in enumerate(value):
            yield from _repeated(item, f"{path}[{i}]")
