"""Why a body cannot be decoded: unknown fields by path, and the first wrong type with the message of Go's decoder.

    json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32

The message names the innermost struct, the fields that lead to the value (no indexes, no map keys), and the Go type.
"""

import re
from functools import cache
from typing import Any

from quorate.kube import quantity
from quorate.kube.decode_scalars import SCALARS, FastPathError
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.schema import Type

_BASE64 = lazy_regex(r"[A-Za-z0-9+/]")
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
        if _BASE64.fullmatch(letter):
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
