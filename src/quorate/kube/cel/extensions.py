"""The extensions of cel-go that Kubernetes enables: strings, lists, sets and comprehensions of two variables."""

import itertools
import math
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube.cel.parser import Call, Const, Expr, Ident, ListLiteral, Macro, MapLiteral
from quorate.kube.cel.standard import string_of
from quorate.kube.cel.types import BOOL, INT, Library, Type, declare, type_name
from quorate.kube.cel.values import (
    CelError,
    Duration,
    Timestamp,
    TypeValue,
    UInt,
    checked_duration,
    checked_int,
    checked_uint,
    equal,
    no_overload,
)
from quorate.kube.patch.json_patch import quoted
from quorate.kube.regexes import lazy_regex

# '%s is %d'.format([...]) (cel-go: ext/formatting.go, with its default locale, English).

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


# cel-go's strings extension, version 2: charAt, indexOf, join, format, ...


def _at(text: str, index: int) -> str:
    if not 0 <= index <= len(text):
        raise CelError(f"index out of range: {index}")
    return text[index : index + 1]


def _index_of(text: str, part: str, start: int = 0) -> int:
    if part == "":
        return start
    if not 0 <= start <= len(text):
        raise CelError(f"index out of range: {start}")
    return text.find(part, start)


def _last_index_of(text: str, part: str, end: int | None = None) -> int:
    if end is not None and not 0 <= end <= len(text):
        raise CelError(f"index out of range: {end}")
    if part == "":
        return len(text) if end is None else end
    return text.rfind(part) if end is None else text.rfind(part, 0, end + len(part))


def _substring(text: str, start: int, end: int | None = None) -> str:
    stop = len(text) if end is None else end
    if not 0 <= start <= len(text):
        raise CelError(f"index out of range: {start}")
    if not 0 <= stop <= len(text):
        raise CelError(f"index out of range: {stop}")
    if start > stop:
        raise CelError(f"invalid substring range. start: {start}, end: {stop}")
    return text[start:stop]


def _split(text: str, separator: str, limit: int = -1) -> list[str]:
    if limit == 0:
        return []
    if separator == "":
        letters = list(text)
        return letters if limit < 0 or len(letters) <= limit else [*letters[: limit - 1], text[limit - 1 :]]
    return text.split(separator) if limit < 0 else text.split(separator, limit - 1)


def _replace(text: str, old: str, new: str, limit: int = -1) -> str:
    return text.replace(old, new, limit)


def _join(parts: list[Any], separator: str = "") -> str:
    return separator.join(parts)


def _ascii(text: str, upper: bool) -> str:
    return "".join((c.upper() if upper else c.lower()) if c.isascii() else c for c in text)


def quote(text: str) -> str:
    """strings.quote: escaped and in double quotes."""
    named = {
        "\a": "\\a",
        "\b": "\\b",
        "\f": "\\f",
        "\n": "\\n",
        "\r": "\\r",
        "\t": "\\t",
        "\v": "\\v",
        "\\": "\\\\",
        '"': '\\"',
    }
    return '"' + "".join(named.get(letter, letter) for letter in text) + '"'


def string_library() -> Library:
    return declare(
        [
            ("string|charAt(int)", "string", _at),
            ("string|indexOf(string)", "int", _index_of),
            ("string|indexOf(string, int)", "int", _index_of),
            ("string|lastIndexOf(string)", "int", _last_index_of),
            ("string|lastIndexOf(string, int)", "int", _last_index_of),
            ("string|lowerAscii()", "string", lambda a: _ascii(a, False)),
            ("string|upperAscii()", "string", lambda a: _ascii(a, True)),
            ("string|replace(string, string)", "string", _replace),
            ("string|replace(string, string, int)", "string", _replace),
            ("string|split(string)", "list(string)", _split),
            ("string|split(string, int)", "list(string)", _split),
            ("string|substring(int)", "string", _substring),
            ("string|substring(int, int)", "string", _substring),
            ("string|trim()", "string", lambda a: a.strip()),
            ("string|reverse()", "string", lambda a: a[::-1]),
            ("string|format(list(dyn))", "string", format_string),
            ("strings.quote(string)", "string", quote),
            ("list(string)|join()", "string", _join),
            ("list(string)|join(string)", "string", _join),
        ]
    )


# Kubernetes' list functions and cel-go's sets.

_ORDERED = ("int", "uint", "double", "bool", "duration", "timestamp", "string", "bytes")
_SUMMED = ("int", "uint", "double", "duration")


def _is_sorted(items: list[Any]) -> bool:
    try:
        return all(not b < a for a, b in itertools.pairwise(items))
    except TypeError:
        raise no_overload() from None


def _sum(items: list[Any], zero: Any) -> Any:
    total = zero
    for item in items:
        match item:
            case Duration():
                before = total.nanoseconds if isinstance(total, Duration) else 0
                total = checked_duration(before + item.nanoseconds)
            case UInt():
                total = checked_uint(int(total) + int(item))
            case float():
                total = total + item
            case _:
                total = checked_int(total + item)
    return total


def _extreme(choose: Callable[[list[Any]], Any], items: list[Any]) -> Any:
    if not items:
        raise CelError(f"{choose.__name__} called on empty list")
    return choose(items)


def _list_index_of(items: list[Any], value: Any) -> int:
    return next((i for i, item in enumerate(items) if equal(item, value)), -1)


def _list_last_index_of(items: list[Any], value: Any) -> int:
    return next((i for i in range(len(items) - 1, -1, -1) if equal(items[i], value)), -1)


def _contains(items: list[Any], others: list[Any]) -> bool:
    return all(any(equal(item, other) for item in items) for other in others)


def _equivalent(a: list[Any], b: list[Any]) -> bool:
    return _contains(a, b) and _contains(b, a)


def _intersects(a: list[Any], b: list[Any]) -> bool:
    return any(equal(x, y) for x in a for y in b)


_ZEROS: dict[str, Any] = {"int": 0, "uint": UInt(0), "double": 0.0, "duration": Duration(0)}


def list_library() -> Library:
    return declare(
        [
            *((f"list({kind})|isSorted()", "bool", _is_sorted) for kind in _ORDERED),
            *((f"list({kind})|sum()", kind, partial(_sum, zero=_ZEROS[kind])) for kind in _SUMMED),
            *((f"list({kind})|min()", kind, partial(_extreme, min)) for kind in _ORDERED),
            *((f"list({kind})|max()", kind, partial(_extreme, max)) for kind in _ORDERED),
            ("list(list(A))|flatten()", "list(A)", lambda lists: [item for each in lists for item in each]),
            ("list(A)|indexOf(A)", "int", _list_index_of),
            ("list(A)|lastIndexOf(A)", "int", _list_last_index_of),
            ("sets.contains(list(A), list(A))", "bool", _contains),
            ("sets.equivalent(list(A), list(A))", "bool", _equivalent),
            ("sets.intersects(list(A), list(A))", "bool", _intersects),
        ]
    )


# Expands macros to comprehensions (cel-go: parser/macro.go, ext/comprehensions.go).

ACCUMULATOR = "@result"


@dataclass(slots=True)
class Comprehension:
    """A loop over `iter_range` with an accumulator (cel-spec: Expr.Comprehension).

    The accumulator starts as `accu_init`. `loop_step` computes its next value for each item, while `loop_condition` holds.
    `result` is the value of the comprehension. `types` has the types of the new expressions by id().
    """

    iter_range: Expr
    variables: tuple[str, ...]
    accu_init: Expr
    loop_condition: Expr
    loop_step: Expr
    result: Expr
    types: dict[int, Type]


class _Writer:
    def __init__(self, macro: Macro, known: Mapping[int, Type]) -> None:
        self.macro, self.known, self.types = macro, known, dict[int, Type]()

    def typed(self, expr: Expr, type: Type) -> Expr:
        self.types[id(expr)] = type
        return expr

    def result(self, type: Type) -> Expr:
        return self.typed(Ident(ACCUMULATOR, self.macro.at), type)

    def call(self, name: str, type: Type, *args: Expr) -> Expr:
        return self.typed(Call(name, None, list(args), self.macro.at), type)

    def const(self, value: bool | int) -> Expr:
        return self.typed(Const(value, self.macro.at), BOOL if isinstance(value, bool) else INT)

    def comprehension(self, start: Expr, condition: Expr, step: Expr, end: Expr) -> Comprehension:
        return Comprehension(self.macro.target, self.macro.variables, start, condition, step, end, self.types)

    def added(self, item: Expr, whole: Type) -> Expr:
        """result + [item]"""
        one = self.typed(ListLiteral([item], frozenset(), self.macro.at), whole)
        return self.call("_+_", whole, self.result(whole), one)

    def collected(self, start: Expr, step: Expr, whole: Type, test: Expr | None) -> Comprehension:
        if test is not None:
            step = self.call("_?_:_", whole, test, step, self.result(whole))
        return self.comprehension(self.typed(start, whole), self.const(True), step, self.result(whole))


def expand_macro(macro: Macro, known: Mapping[int, Type]) -> Comprehension:
    """Expand a macro other than optMap and optFlatMap. `known` has the types of the macro and its parts by id()."""
    w, body, whole = _Writer(macro, known), macro.body, known[id(macro)]
    at, last = macro.at, macro.body[-1]
    test = body[0] if len(body) == 2 else None
    match macro.name:
        case "all":
            loop_condition = w.call("@not_strictly_false", BOOL, w.result(BOOL))
            step = w.call("_&&_", BOOL, w.result(BOOL), last)
            return w.comprehension(w.const(True), loop_condition, step, w.result(BOOL))
        case "exists":
            loop_condition = w.call("@not_strictly_false", BOOL, w.call("!_", BOOL, w.result(BOOL)))
            step = w.call("_||_", BOOL, w.result(BOOL), last)
            return w.comprehension(w.const(False), loop_condition, step, w.result(BOOL))
        case "exists_one" | "existsOne":
            one_more = w.call("_+_", INT, w.result(INT), w.const(1))
            step = w.call("_?_:_", INT, last, one_more, w.result(INT))
            return w.comprehension(w.const(0), w.const(True), step, w.call("_==_", BOOL, w.result(INT), w.const(1)))
        case "filter":
            item = w.typed(Ident(macro.variables[0], at), whole.params[0])
            return w.collected(ListLiteral([], frozenset(), at), w.added(item, whole), whole, last)
        case "map" | "transformList":
            return w.collected(ListLiteral([], frozenset(), at), w.added(last, whole), whole, test)
        case "transformMap":
            key = w.typed(Ident(macro.variables[0], at), whole.params[0])
            step = w.call("cel.@mapInsert", whole, w.result(whole), key, last)
            return w.collected(MapLiteral([], at), step, whole, test)
        case _:
            step = w.call("cel.@mapInsert", whole, w.result(whole), last)
            return w.collected(MapLiteral([], at), step, whole, test)
