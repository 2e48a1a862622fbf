"""'%s is %d'.format([...]) (cel-go: ext/formatting.go, with its default locale, English)."""

import math
import re
from collections.abc import Iterator
from typing import Any

from quorate.kube.cel.conversions import string_of
from quorate.kube.cel.types import type_name
from quorate.kube.cel.values import CelError, Duration, Timestamp, TypeValue, UInt
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.patch.golang import quoted

Clause = tuple[str, int]
"""(verb, precision)."""

_VERB = lazy_regex(r"%(?:\.(\d+))?(.)", re.DOTALL)
_DEFAULT_PRECISION = 6
_DOUBLES = ("double", "string")
"""Strings are accepted for "NaN" and "Infinity"."""
_INTEGERS = ("int", "uint")
_SHOWABLE = "strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps"
_SPECIAL_NUMBERS = ("NaN", "Infinity", "-Infinity")
_SUPERSCRIPTS = str.maketrans("0123456789-", "⁰¹²³⁴⁵⁶⁷⁸⁹⁻")

ACCEPTED_TYPES = {
    "s": (
        "list",
        "map",
        "int",
        "uint",
        "double",
        "bool",
        "string",
        "google.protobuf.Timestamp",
        "bytes",
        "google.protobuf.Duration",
        "type",
        "null_type",
    ),
    "d": _INTEGERS,
    "f": _DOUBLES,
    "e": _DOUBLES,
    "b": (*_INTEGERS, "bool"),
    "x": (*_INTEGERS, "string", "bytes"),
    "X": (*_INTEGERS, "string", "bytes"),
    "o": _INTEGERS,
}
"""The names of the types that each verb accepts."""
_TYPE_ERRORS = {
    "s": f"string clause can only be used on {_SHOWABLE}",
    "d": "decimal clause can only be used on integers",
    "f": "fixed-point clause can only be used on doubles",
    "e": "scientific clause can only be used on doubles",
    "b": "only integers and bools can be formatted as binary",
    "x": "only integers, byte buffers, and strings can be formatted as hex",
    "X": "only integers, byte buffers, and strings can be formatted as hex",
    "o": "octal clause can only be used on integers",
}


def type_mismatch(verb: str, given: str) -> str:
    """The error for an argument whose type the verb does not accept."""
    return f"error during formatting: {_TYPE_ERRORS[verb]}, was given {given}"


def parse_format(text: str, supplied: int) -> Iterator[str | Clause]:
    """Split a format string into text and clauses. Raises CelError if a clause is invalid or has no argument."""
    at = used = 0
    while (found := text.find("%", at)) >= 0:
        yield text[at:found]
        if text.startswith("%%", found):
            yield "%"
            at = found + 2
            continue
        if used >= supplied:
            raise CelError(f"index {used} out of range")
        match = _VERB.match(text, found)
        if match is None:
            raise CelError("unexpected end of string")
        if match[2] not in ACCEPTED_TYPES:
            raise CelError(f'could not parse formatting clause: unrecognized formatting clause "{match[2]}"')
        yield match[2], _DEFAULT_PRECISION if match[1] is None else int(match[1])
        used += 1
        at = match.end()
    yield text[at:]


def format_string(text: str, args: list[Any]) -> str:
    """Format the arguments. Raises CelError if a verb has no argument or does not accept its type."""
    given = iter(args)
    return "".join(
        part if isinstance(part, str) else _clause(part[0], part[1], next(given))
        for part in parse_format(text, len(args))
    )


def _clause(verb: str, digits: int, value: Any) -> str:
    kind = type_name(value)
    if kind not in ACCEPTED_TYPES[verb] or (verb in "fe" and kind == "string" and value not in _SPECIAL_NUMBERS):
        raise CelError(type_mismatch(verb, kind))
    match verb:
        case "s":
            return format_value(value)
        case "d":
            return str(int(value))
        case "f":
            return _special_number(float(value)) or f"{float(value):,.{digits}f}"
        case "e":
            # cel-go uses the precision as a width here, so there are always six digits.
            return _special_number(float(value)) or _scientific(float(value))
        case "b" | "o":
            return f"{int(value):{verb}}"
        case _:
            return _hexadecimal(value, verb)


def _hexadecimal(value: Any, verb: str) -> str:
    if isinstance(value, str):
        value = value.encode()
    text = value.hex() if isinstance(value, bytes) else f"{int(value):x}"
    return text.upper() if verb == "X" else text


def _scientific(value: float) -> str:
    digits, _, power = f"{value:.6e}".partition("e")
    return f"{digits}\u202f×\u202f10{power.removeprefix('+').translate(_SUPERSCRIPTS)}"


def _special_number(value: float) -> str:
    """The text for NaN and infinity; "" for other numbers."""
    if math.isnan(value):
        return "NaN"
    return "" if math.isfinite(value) else "∞" if value > 0 else "-∞"


def format_value(value: Any, inside: bool = False) -> str:
    """%s of a value. `inside` lists and maps it is written as in an expression."""
    match value:
        case str():
            return quoted(value) if inside else value
        case None:
            return "null"
        case bool():
            return "true" if value else "false"
        case float() if inside:
            return f"{value:.6f}" if math.isfinite(value) else f'"{string_of(value)}"'
        case UInt():
            return str(int(value))
        case Timestamp() | Duration():
            kind = "timestamp" if isinstance(value, Timestamp) else "duration"
            return f'{kind}("{string_of(value)}")' if inside else string_of(value)
        case bytes():
            text = value.decode(errors="replace")
            return f"b{quoted(text)}" if inside else text
        case TypeValue():
            return value.name
        case list():
            return "[" + ", ".join(format_value(item, True) for item in value) + "]"
        case dict():
            rows = sorted((format_value(k, True), format_value(v, True)) for k, v in value.items())
            return "{" + ", ".join(f"{k}:{v}" for k, v in rows) + "}"
        case int() | float():
            return string_of(value)
        case _:
            raise CelError(f"error during formatting: no formatting function for {type_name(value)}")
