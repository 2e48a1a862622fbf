"""CEL values in Python: bool, int, float, str, bytes, None, list and dict are themselves; the others are here."""

import re
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any, ClassVar

from quorate.kube.regexes import lazy_regex


class CelError(Exception):
    """An evaluation error with CEL's message: "no such key: min", "division by zero"."""


def no_overload() -> CelError:
    return CelError("no such overload")


class UInt(int):
    """An unsigned integer."""

    __slots__ = ()


@dataclass(frozen=True, slots=True, order=True)
class Timestamp:
    """Nanoseconds since the Unix epoch."""

    nanoseconds: int


@dataclass(frozen=True, slots=True, order=True)
class Duration:
    nanoseconds: int


@dataclass(frozen=True, slots=True)
class Optional:
    """optional.of(value), or optional.none() if not `present`."""

    present: bool
    value: Any = None


NONE = Optional(False)


@dataclass(frozen=True, slots=True)
class TypeValue:
    """The result of type(x)."""

    name: str


@dataclass(frozen=True, slots=True)
class Opaque:
    """A value of one of Kubernetes' own types; `kind` is its type's name, `value` its Python value."""

    kind: str
    value: Any


class SetList(list[Any]):
    """A list of x-kubernetes-list-type "set": order does not matter when compared, + is a union."""

    kind: ClassVar[str] = "set"


class MapList(list[Any]):
    """A list of x-kubernetes-list-type "map": compared by its keys, + merges."""

    def __init__(self, items: list[Any], keys: tuple[str, ...]) -> None:
        super().__init__(items)
        self.keys = keys

    def key_of(self, item: Any) -> tuple[Any, ...]:
        return tuple(item.get(k) if isinstance(item, dict) else None for k in self.keys)


def equal(a: Any, b: Any) -> bool:
    """CEL's ==, across numeric types; values of different types are not equal."""
    if a is b:
        return not (isinstance(a, float) and a != a)
    if isinstance(a, bool) or isinstance(b, bool):
        return isinstance(a, bool) and isinstance(b, bool) and a == b
    if isinstance(a, list) and isinstance(b, list):
        return _equal_lists(a, b)
    if isinstance(a, dict) and isinstance(b, dict):
        return len(a) == len(b) and all(k in b and equal(v, b[k]) for k, v in a.items())
    if isinstance(a, Optional) and isinstance(b, Optional):
        return a.present == b.present and (not a.present or equal(a.value, b.value))
    if isinstance(a, int | float) and isinstance(b, int | float):
        return a == b
    return type(a) is type(b) and bool(a == b)


def _equal_lists(a: list[Any], b: list[Any]) -> bool:
    if len(a) != len(b):
        return False
    if isinstance(a, MapList) or isinstance(b, MapList):
        keyed = a if isinstance(a, MapList) else b
        assert isinstance(keyed, MapList)
        others = [(keyed.key_of(item), item) for item in b]
        return all(any(key == keyed.key_of(x) and equal(x, item) for key, item in others) for x in a)
    if isinstance(a, SetList) or isinstance(b, SetList):
        return all(any(equal(x, y) for y in b) for x in a)
    return all(equal(x, y) for x, y in zip(a, b, strict=True))


def concat_lists(a: list[Any], b: list[Any]) -> list[Any]:
    """CEL's + on lists."""
    if isinstance(a, SetList):
        out = SetList(a)
        out.extend(y for y in b if not any(equal(x, y) for x in a))
        return out
    if isinstance(a, MapList):
        later = {a.key_of(item): item for item in b}
        merged = [later.pop(a.key_of(item), item) for item in a]
        return MapList([*merged, *(item for item in b if a.key_of(item) in later)], a.keys)
    return [*a, *b]


# Range checks for CEL's numbers and times. They raise CelError.

SECOND = 1_000_000_000
MIN, MAX, UMAX = -(2**63), 2**63 - 1, 2**64 - 1


def checked_int(value: int) -> int:
    if not MIN <= value <= MAX:
        raise CelError("integer overflow")
    return value


def checked_uint(value: int) -> UInt:
    if not 0 <= value <= UMAX:
        raise CelError("unsigned integer overflow")
    return UInt(value)


def checked_timestamp(nanoseconds: int) -> Timestamp:
    if not -62135596800 * SECOND <= nanoseconds < 253402300800 * SECOND:
        raise CelError("timestamp overflow")
    return Timestamp(nanoseconds)


def checked_duration(nanoseconds: int) -> Duration:
    if not MIN <= nanoseconds <= MAX:
        raise CelError("duration overflow")
    return Duration(nanoseconds)


# Timestamps and durations as CEL reads and writes them, in nanoseconds.

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_STAMP = lazy_regex(r"(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?\d*(Z|[+-]\d\d:\d\d)", re.ASCII)
_UNITS = {
    "ns": 1,
    "us": 1_000,
    "µs": 1_000,
    "μs": 1_000,
    "ms": 1_000_000,
    "s": SECOND,
    "m": 60 * SECOND,
    "h": 3600 * SECOND,
}
_PART = lazy_regex(r"(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h)")


def parse_timestamp(text: str) -> int | None:
    """Nanoseconds since the Unix epoch of an RFC 3339 time; None for other texts."""
    match = _STAMP.fullmatch(text)
    if match is None:
        return None
    year, month, day, hour, minute, second = (int(match[i]) for i in range(1, 7))
    try:
        at = datetime(year, month, day, hour, minute, second, tzinfo=UTC)
    except ValueError:
        return None
    whole = (at - _EPOCH) // timedelta(seconds=1)
    if match[8] != "Z":
        hours, minutes = int(match[8][1:3]), int(match[8][4:6])
        offset = hours * 3600 + minutes * 60
        whole -= offset if match[8][0] == "+" else -offset
    return whole * SECOND + int((match[7] or "").ljust(9, "0"))


def timestamp_text(nanoseconds: int) -> str:
    seconds, rest = divmod(nanoseconds, SECOND)
    at = _EPOCH + timedelta(seconds=seconds)
    fraction = f".{rest:09d}".rstrip("0") if rest else ""
    return f"{at.year:04d}-{at:%m-%dT%H:%M:%S}{fraction}Z"


def parse_duration(text: str) -> int | None:
    """Nanoseconds of a duration in Go's notation, also with a sign: "-1h30m", "0". None for other texts."""
    body = text[1:] if text[:1] in ("+", "-") else text
    if body == "0":
        return 0
    total, at = 0.0, 0
    exact = 0
    for match in _PART.finditer(body):
        if match.start() != at:
            return None
        number, unit = match[1], _UNITS[match[2]]
        if "." in number:
            total += float(number) * unit
        else:
            exact += int(number) * unit
        at = match.end()
    if not body or at != len(body):
        return None
    out = exact + round(total)
    return -out if text.startswith("-") else out


def duration_text(nanoseconds: int) -> str:
    """Seconds, as CEL writes durations: "5400s", "0.5s"."""
    sign = "-" if nanoseconds < 0 else ""
    seconds, rest = divmod(abs(nanoseconds), SECOND)
    fraction = f".{rest:09d}".rstrip("0") if rest else ""
    return f"{sign}{seconds}{fraction}s"
