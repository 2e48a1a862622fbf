"""CEL's own operators and functions (cel-spec: the standard definitions), with cel-go's errors."""

import math
import operator
from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from quorate.kube.cel.types import Library, declare, type_name
from quorate.kube.cel.values import (
    MAX,
    MIN,
    NONE,
    SECOND,
    CelError,
    Duration,
    Optional,
    Timestamp,
    TypeValue,
    UInt,
    checked_duration,
    checked_int,
    checked_timestamp,
    checked_uint,
    concat_lists,
    duration_text,
    equal,
    parse_duration,
    parse_timestamp,
    timestamp_text,
)
from quorate.kube.regexes import compile_regexp


def _divide(a: int, b: int) -> int:
    """Towards zero, as Go divides."""
    if b == 0:
        raise CelError("division by zero")
    quotient = abs(a) // abs(b)
    return checked_int(quotient if (a < 0) == (b < 0) else -quotient)


def _modulo(a: int, b: int) -> int:
    if b == 0:
        raise CelError("modulus by zero")
    return a - b * _divide(a, b)


def _divide_float(a: float, b: float) -> float:
    if b == 0:
        return math.nan if a == 0 or a != a else math.copysign(math.inf, a) * math.copysign(1, b)
    return a / b


def _index_list(items: list[Any], index: Any) -> Any:
    if isinstance(index, float) and not index.is_integer():
        raise CelError(f"unsupported index value '{index}' in list")
    at = int(index)
    if not 0 <= at < len(items):
        raise CelError(f"index out of bounds: {at}")
    return items[at]


def key_text(key: Any) -> str:
    """A key as errors show it."""
    return str(key).lower() if isinstance(key, bool) else str(key)


def _index_map(entries: dict[Any, Any], key: Any) -> Any:
    if key in entries and not isinstance(key, bool):
        return entries[key]
    for found, value in entries.items():
        if equal(found, key):
            return value
    raise CelError(f"no such key: {key_text(key)}")


def _optional_index(run: Callable[[Any, Any], Any], target: Any, key: Any) -> Optional:
    try:
        return Optional(True, run(target, key))
    except CelError:
        return NONE


def _optional_list(items: list[Any], index: Any) -> Optional:
    return _optional_index(_index_list, items, index)


def _optional_map(entries: dict[Any, Any], key: Any) -> Optional:
    return _optional_index(_index_map, entries, key)


def _optional_list_of(found: Optional, index: Any) -> Optional:
    return _optional_list(found.value, index) if found.present else NONE


def _optional_map_of(found: Optional, key: Any) -> Optional:
    return _optional_map(found.value, key) if found.present else NONE


def _is_in(value: Any, items: Iterable[Any]) -> bool:
    return any(equal(value, item) for item in items)


def _comparisons() -> list[tuple[str, str, Callable[..., Any]]]:
    rows = []
    kinds = ("bool", "int", "uint", "double", "string", "bytes", "timestamp", "duration")
    mixed = [(a, b) for a in ("int", "uint", "double") for b in ("int", "uint", "double") if a != b]
    for name, run in (("_<_", operator.lt), ("_<=_", operator.le), ("_>_", operator.gt), ("_>=_", operator.ge)):
        pairs = [*((k, k) for k in kinds), *mixed]
        rows += [(f"{name}({a}, {b})", "bool", run) for a, b in pairs]
    return rows


def matches(text: str, pattern: str) -> bool:
    try:
        return compile_regexp(pattern).search(text) is not None
    except ValueError as error:
        raise CelError(str(error)) from None


# -- optionals


def _optional_value(found: Optional) -> Any:
    if not found.present:
        raise CelError("optional.none() dereference")
    return found.value


def _is_zero(value: Any) -> bool:
    if value is None:
        return True
    if isinstance(value, Timestamp | Duration):
        return value.nanoseconds == 0
    return not value if isinstance(value, bool | int | float | str | bytes | list | dict) else False


def _sizes() -> list[tuple[str, str, Callable[..., Any]]]:
    kinds = ("string", "bytes", "list(A)", "map(A, B)")
    return [row for kind in kinds for row in ((f"size({kind})", "int", len), (f"{kind}|size()", "int", len))]


def library() -> Library:
    return declare(
        [
            ("!_(bool)", "bool", operator.not_),
            ("_==_(A, A)", "bool", equal),
            ("_!=_(A, A)", "bool", lambda a, b: not equal(a, b)),
            ("@in(A, list(A))", "bool", _is_in),
            ("@in(A, map(A, B))", "bool", _is_in),
            *_comparisons(),
            ("_+_(int, int)", "int", lambda a, b: checked_int(a + b)),
            ("_+_(uint, uint)", "uint", lambda a, b: checked_uint(int(a) + int(b))),
            ("_+_(double, double)", "double", lambda a, b: float(a) + float(b)),
            ("_+_(string, string)", "string", lambda a, b: a + b),
            ("_+_(bytes, bytes)", "bytes", lambda a, b: a + b),
            ("_+_(list(A), list(A))", "list(A)", concat_lists),
            ("_+_(timestamp, duration)", "timestamp", lambda a, b: checked_timestamp(a.nanoseconds + b.nanoseconds)),
            ("_+_(duration, timestamp)", "timestamp", lambda a, b: checked_timestamp(a.nanoseconds + b.nanoseconds)),
            ("_+_(duration, duration)", "duration", lambda a, b: checked_duration(a.nanoseconds + b.nanoseconds)),
            ("_-_(int, int)", "int", lambda a, b: checked_int(a - b)),
            ("_-_(uint, uint)", "uint", lambda a, b: checked_uint(int(a) - int(b))),
            ("_-_(double, double)", "double", lambda a, b: float(a) - float(b)),
            ("_-_(timestamp, timestamp)", "duration", lambda a, b: checked_duration(a.nanoseconds - b.nanoseconds)),
            ("_-_(timestamp, duration)", "timestamp", lambda a, b: checked_timestamp(a.nanoseconds - b.nanoseconds)),
            ("_-_(duration, duration)", "duration", lambda a, b: checked_duration(a.nanoseconds - b.nanoseconds)),
            ("_*_(int, int)", "int", lambda a, b: checked_int(a * b)),
            ("_*_(uint, uint)", "uint", lambda a, b: checked_uint(int(a) * int(b))),
            ("_*_(double, double)", "double", lambda a, b: float(a) * float(b)),
            ("_/_(int, int)", "int", _divide),
            ("_/_(uint, uint)", "uint", lambda a, b: checked_uint(_divide(int(a), int(b)))),
            ("_/_(double, double)", "double", lambda a, b: _divide_float(float(a), float(b))),
            ("_%_(int, int)", "int", _modulo),
            ("_%_(uint, uint)", "uint", lambda a, b: checked_uint(_modulo(int(a), int(b)))),
            ("-_(int)", "int", lambda a: checked_int(-a)),
            ("-_(double)", "double", lambda a: -float(a)),
            ("_[_](list(A), int)", "A", _index_list),
            ("_[_](map(A, B), A)", "B", _index_map),
            ("_[_](optional(list(A)), int)", "optional(A)", _optional_list_of),
            ("_[_](optional(map(A, B)), A)", "optional(B)", _optional_map_of),
            ("_[?_](list(A), int)", "optional(A)", _optional_list),
            ("_[?_](map(A, B), A)", "optional(B)", _optional_map),
            ("_[?_](optional(list(A)), int)", "optional(A)", _optional_list_of),
            ("_[?_](optional(map(A, B)), A)", "optional(B)", _optional_map_of),
            *_sizes(),
            ("string|contains(string)", "bool", lambda a, b: b in a),
            ("string|startsWith(string)", "bool", lambda a, b: a.startswith(b)),
            ("string|endsWith(string)", "bool", lambda a, b: a.endswith(b)),
            ("string|matches(string)", "bool", matches),
            ("matches(string, string)", "bool", matches),
            ("optional.of(A)", "optional(A)", lambda a: Optional(True, a)),
            ("optional.none()", "optional(A)", lambda: NONE),
            ("optional.ofNonZeroValue(A)", "optional(A)", lambda a: NONE if _is_zero(a) else Optional(True, a)),
            ("optional(A)|value()", "A", _optional_value),
            ("optional(A)|hasValue()", "bool", lambda a: a.present),
        ]
    )


# CEL's conversions between types, with the errors of Go's strconv and time.


def _parse(kind: str, text: str, convert: Callable[[str], Any]) -> Any:
    try:
        return convert(text)
    except ValueError:
        raise CelError(f'strconv.Parse{kind}: parsing "{text}": invalid syntax') from None


def _int_of_text(text: str) -> int:
    found: int = _parse("Int", text, _digits)
    if not MIN <= found <= MAX:
        raise CelError(f'strconv.ParseInt: parsing "{text}": value out of range')
    return found


def _digits(text: str) -> int:
    if not text or "_" in text or text.strip() != text:
        raise ValueError
    return int(text)


def _int_of_double(value: float) -> int:
    if value != value or math.isinf(value) or not -(2.0**63) < value < 2.0**63:
        raise CelError("integer overflow")
    return int(value)


def _uint_of_double(value: float) -> UInt:
    if value != value or math.isinf(value) or not 0 <= value < 2.0**64:
        raise CelError("unsigned integer overflow")
    return UInt(int(value))


def _uint_of_text(text: str) -> UInt:
    found: int = _parse("Uint", text, _digits)
    if found < 0:
        raise CelError(f'strconv.ParseUint: parsing "{text}": invalid syntax')
    return checked_uint(found)


def _bool_of_text(text: str) -> bool:
    if text in ("1", "t", "T", "true", "TRUE", "True"):
        return True
    if text in ("0", "f", "F", "false", "FALSE", "False"):
        return False
    raise CelError(f'strconv.ParseBool: parsing "{text}": invalid syntax')


def _double_of_text(text: str) -> float:
    found: float = _parse("Float", text, float)
    return found


def float_text(value: float) -> str:
    """As Go prints it with %g."""
    if value != value:
        return "NaN"
    if math.isinf(value):
        return "+Inf" if value > 0 else "-Inf"
    if value.is_integer() and abs(value) < 1e21:
        return str(int(value))
    text = repr(value)
    if "e" in text:
        mantissa, _, exponent = text.partition("e")
        sign, digits = exponent[0] if exponent[0] in "+-" else "+", exponent.lstrip("+-")
        return f"{mantissa.removesuffix('.0')}e{sign}{digits.zfill(2)}"
    return text


def string_of(value: Any) -> str:
    """string(x)."""
    match value:
        case bool():
            return "true" if value else "false"
        case float():
            return float_text(value)
        case bytes():
            try:
                return value.decode()
            except UnicodeDecodeError:
                raise CelError("invalid UTF-8 in bytes, cannot convert to string") from None
        case Timestamp():
            return timestamp_text(value.nanoseconds)
        case Duration():
            return duration_text(value.nanoseconds)
        case _:
            return str(value)


def _to_timestamp(text: str) -> Timestamp:
    found = parse_timestamp(text)
    if found is None:
        raise CelError(f'parsing time "{text}" as "2006-01-02T15:04:05Z07:00": cannot parse "{text}" as "2006"')
    return checked_timestamp(found)


def _to_duration(text: str) -> Duration:
    found = parse_duration(text)
    if found is None:
        raise CelError(f'time: invalid duration "{text}"')
    return checked_duration(found)


def _same(value: Any) -> Any:
    return value


KINDS = ("string", "bool", "int", "uint", "double", "bytes", "timestamp", "duration")


def conversion_library() -> Library:
    return declare(
        [
            ("bool(bool)", "bool", _same),
            ("bool(string)", "bool", _bool_of_text),
            ("int(int)", "int", _same),
            ("int(uint)", "int", lambda a: checked_int(int(a))),
            ("int(double)", "int", _int_of_double),
            ("int(string)", "int", _int_of_text),
            ("int(timestamp)", "int", lambda at: at.nanoseconds // SECOND),
            ("int(duration)", "int", lambda a: a.nanoseconds),
            ("uint(uint)", "uint", _same),
            ("uint(int)", "uint", checked_uint),
            ("uint(double)", "uint", _uint_of_double),
            ("uint(string)", "uint", _uint_of_text),
            ("double(double)", "double", float),
            ("double(int)", "double", float),
            ("double(uint)", "double", float),
            ("double(string)", "double", _double_of_text),
            *((f"string({kind})", "string", string_of) for kind in KINDS),
            ("bytes(bytes)", "bytes", _same),
            ("bytes(string)", "bytes", lambda text: text.encode()),
            ("timestamp(timestamp)", "timestamp", _same),
            ("timestamp(string)", "timestamp", _to_timestamp),
            ("timestamp(int)", "timestamp", lambda a: checked_timestamp(a * SECOND)),
            ("duration(duration)", "duration", _same),
            ("duration(string)", "duration", _to_duration),
            ("duration(int)", "duration", checked_duration),
            ("dyn(A)", "dyn", _same),
            ("type(A)", "type(A)", lambda value: TypeValue(type_name(value))),
        ]
    )


# The parts of timestamps and durations: getFullYear, getHours, ... in UTC or in a named zone.

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def _zone(name: str) -> tzinfo:
    if (name and name[0] in "+-") or (":" in name and name[0].isdigit()):
        sign = -1 if name[0] == "-" else 1
        hours, _, minutes = name.lstrip("+-").partition(":")
        offset = timedelta(hours=int(hours), minutes=int(minutes or 0)) * sign
        return timezone(offset)
    try:
        return ZoneInfo(name)
    except (KeyError, ValueError, OSError):
        raise CelError(f"unknown time zone {name}") from None


def _at(timestamp: Timestamp, zone: str = "") -> datetime:
    at = _EPOCH + timedelta(microseconds=timestamp.nanoseconds // 1000)
    return at.astimezone(_zone(zone)) if zone else at


_TIME_PARTS: dict[str, Callable[[datetime], int]] = {
    "getFullYear": lambda at: at.year,
    "getMonth": lambda at: at.month - 1,
    "getDayOfMonth": lambda at: at.day - 1,
    "getDate": lambda at: at.day,
    "getDayOfYear": lambda at: at.timetuple().tm_yday - 1,
    "getDayOfWeek": lambda at: at.isoweekday() % 7,
    "getHours": lambda at: at.hour,
    "getMinutes": lambda at: at.minute,
    "getSeconds": lambda at: at.second,
}


_DURATION_UNITS = {
    "getHours": 3600 * SECOND,
    "getMinutes": 60 * SECOND,
    "getSeconds": SECOND,
    "getMilliseconds": 1_000_000,
}


def _part(of_time: Callable[[datetime], int], timestamp: Timestamp, zone: str = "") -> int:
    return of_time(_at(timestamp, zone))


def _whole_units(unit: int, duration: Duration) -> int:
    return duration.nanoseconds // unit if duration.nanoseconds >= 0 else -(-duration.nanoseconds // unit)


def time_library() -> Library:
    parts: dict[str, Callable[..., int]] = {name: partial(_part, of_time) for name, of_time in _TIME_PARTS.items()}
    parts["getMilliseconds"] = lambda timestamp, zone="": timestamp.nanoseconds % SECOND // 1_000_000
    of_times = [(f"timestamp|{name}({zone})", "int", run) for name, run in parts.items() for zone in ("", "string")]
    return declare(
        [
            *of_times,
            *((f"duration|{name}()", "int", partial(_whole_units, unit)) for name, unit in _DURATION_UNITS.items()),
        ]
    )
