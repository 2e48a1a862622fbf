"""The scalars of the schema: their Python types, and functions that return a value's canonical form."""

import re
from collections.abc import Callable
from typing import Any

from quorate.kube import quantity
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import micro_time_text, parse_time, time_text

_TIME = lazy_regex(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", re.ASCII)
_MICRO_TIME = lazy_regex(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)", re.ASCII)
_FRACTION = lazy_regex(r"\.[0-9]{6}Z")
_BASE64 = lazy_regex(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")

MAX_INT32 = 0x7FFFFFFF
MAX_TEXTS = 2048
CANONICAL_TIMES: set[str] = set()
"""Recent texts of a metav1.Time that need no change."""
CANONICAL_QUANTITIES: set[str] = set()
"""Recent texts of a Quantity that need no change."""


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
    if type(value) is not str and type(value) is not int and type(value) is not float:
        raise FastPathError
    try:
        new = quantity.canonical(value)
    except ValueError:
        raise FastPathError from None
    if new != value:
        return new
    _remember(CANONICAL_QUANTITIES, new)
    return value


def _int_or_string(value: Any) -> Any:
    if value.__class__ is str:
        return value
    if value.__class__ is int:
        return _int32(value)
    raise FastPathError


def _time(text: str) -> str:
    """metav1.Time: in UTC, to the second."""
    if text in CANONICAL_TIMES:
        return text
    new = _rewritten(text, _TIME, time_text)
    if new != text:
        return new
    _remember(CANONICAL_TIMES, text)
    return text


def _micro_time(text: str) -> str:
    """metav1.MicroTime: in UTC, with exactly six digits of a second."""
    if f"{text[:19]}Z" in CANONICAL_TIMES and _FRACTION.fullmatch(text, 19):
        return text
    new = _rewritten(text, _MICRO_TIME, micro_time_text)
    if new != text:
        return new
    _remember(CANONICAL_TIMES, f"{text[:19]}Z")
    return text


def _remember(texts: set[str], text: str) -> None:
    if len(texts) >= MAX_TEXTS:
        texts.clear()
    texts.add(text)


def _rewritten(text: str, layout: re.Pattern[str], write: Callable[[int], str]) -> str:
    if not layout.fullmatch(text):
        raise FastPathError
    try:
        return write(parse_time(text))
    except ValueError:
        raise FastPathError from None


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
