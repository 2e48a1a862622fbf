"""Kubernetes quantities: "100m", "1.5Gi", "1e3" (apimachinery/pkg/api/resource).

Amounts are exact, in whole billionths: the API rounds finer amounts up. Each quantity also has a format (decimal, binary
or exponent), which sums keep. JSON numbers are accepted as well as strings.
"""

from fractions import Fraction
from functools import lru_cache
from typing import Literal

from quorate.kube.regexes import lazy_regex

Quantity = str | int | float
Format = Literal["decimal", "binary", "exponent"]

NANO = 1_000_000_000
_SYNTAX_ERROR = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
_NUMERIC_ERROR = "unable to parse numeric part of quantity"
_SUFFIX_ERROR = "unable to parse quantity's suffix"
_SHAPE = lazy_regex(r"([+-]?)([0-9]*)(?:\.([0-9]*))?([eEinumkKMGTP]*[-+]?[0-9]*)")
_EXPONENT = lazy_regex(r"[eE]([+-]?[0-9]+)")
_DECIMAL = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_BINARY = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}
_DECIMAL_SUFFIX = {power: suffix for suffix, power in _DECIMAL.items()}
_MAX_NANOS = ((1 << 63) - 1) * NANO
_MAX_EXPONENT = 10_000
"""No real amount needs a larger power of ten, and it would cost much memory."""


@lru_cache(maxsize=8192)
def _parse(text: str) -> tuple[int, Format]:
    """(billionths, format). Raises ValueError with Kubernetes' message."""
    match = _SHAPE.fullmatch(text)
    if match is None or not text:
        raise ValueError(_SYNTAX_ERROR)
    sign, whole, rest, suffix = match.groups()
    rest = rest or ""
    power, twos, format = _suffix(suffix)
    if not whole and not rest and suffix:
        raise ValueError(_NUMERIC_ERROR)
    digits = int(whole + rest or "0")
    power += 9 - len(rest)
    if abs(power) > _MAX_EXPONENT:
        raise ValueError(_NUMERIC_ERROR)
    amount = digits << twos
    nanos = amount * 10**power if power >= 0 else -(-amount // 10**-power)
    if format == "binary":
        nanos = min(nanos, _MAX_NANOS)
        if nanos < NANO:
            format = "decimal"
    return (-nanos if sign == "-" else nanos), format


def _suffix(suffix: str) -> tuple[int, int, Format]:
    """(power of ten, power of two, format)."""
    if suffix in _DECIMAL:
        return _DECIMAL[suffix], 0, "decimal"
    if suffix in _BINARY:
        return 0, _BINARY[suffix], "binary"
    match = _EXPONENT.fullmatch(suffix)
    if match is None:
        raise ValueError(_SUFFIX_ERROR)
    return int(match[1]), 0, "exponent"


def _text(q: Quantity) -> str:
    """The text of a quantity without surrounding space, which Kubernetes ignores."""
    if isinstance(q, str):
        return q.strip()
    if isinstance(q, bool):
        raise ValueError(_SYNTAX_ERROR)
    return repr(q)


def parse(q: Quantity) -> Fraction:
    """The exact amount. Raises ValueError with Kubernetes' message."""
    return Fraction(_parse(_text(q))[0], NANO)


def milli(q: Quantity) -> int:
    """Thousandths, rounded up: 1000 for one CPU."""
    return -(-_parse(_text(q))[0] // 1_000_000)


def value(q: Quantity) -> int:
    """Whole units, rounded up: bytes, pods."""
    return -(-_parse(_text(q))[0] // NANO)


def compare(a: Quantity, b: Quantity) -> int:
    """-1, 0 or 1."""
    left, right = _parse(_text(a))[0], _parse(_text(b))[0]
    return (left > right) - (left < right)


def is_zero(q: Quantity) -> bool:
    return _parse(_text(q))[0] == 0


def canonical(q: Quantity) -> str:
    """As the API writes it back: "1000m" -> "1", "0.5" -> "500m", "1024Mi" -> "1Gi", "1e3" -> "1e3"."""
    return _canonical(q if isinstance(q, str) else _text(q))


@lru_cache(maxsize=8192)
def _canonical(text: str) -> str:
    return _write(*_parse(text.strip()))


def add(a: Quantity, b: Quantity) -> str:
    """a + b, in the format of `a` (of `b` if `a` is zero)."""
    left, format = _parse(_text(a))
    right, other_format = _parse(_text(b))
    return _write(left + right, format if left else other_format)


def subtract(a: Quantity, b: Quantity) -> str:
    """a - b, in the format of `a` (of `b` if `a` is zero)."""
    left, format = _parse(_text(a))
    right, other_format = _parse(_text(b))
    return _write(left - right, format if left else other_format)


def from_milli(thousandths: int) -> str:
    return _write(thousandths * 1_000_000, "decimal")


def from_value(units: int, format: Format = "decimal") -> str:
    """from_value(5368709120, "binary") -> "5Gi"."""
    return _write(units * NANO, format)


def _write(nanos: int, format: Format) -> str:
    if nanos == 0:
        return "0"
    if format == "binary":
        units, rest = divmod(nanos, NANO)
        # Small and fractional amounts are written as decimals, which is exact too.
        if rest == 0 and abs(units) >= 1024:
            return _write_binary(units)
        format = "decimal"
    digits, power = nanos, -9
    while digits % 10 == 0:
        digits, power = digits // 10, power + 1
    digits, power = digits * 10 ** (power % 3), power - power % 3
    if format == "exponent":
        return f"{digits}e{power}" if power else str(digits)
    if power > 18:
        digits, power = digits * 10 ** (power - 18), 18
    return f"{digits}{_DECIMAL_SUFFIX[power]}"


def _write_binary(units: int) -> str:
    times = 0
    while units % 1024 == 0 and times < 6:
        units, times = units // 1024, times + 1
    return f"{units}{('', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei')[times]}"


# Numbers of pods that are given as a number or a percentage (Kubernetes: apimachinery's util/intstr).


def scaled_value(value: int | str, total: int, *, round_up: bool) -> int:
    """Return the number, or the percentage of `total` (GetScaledValueFromIntOrPercent). Raises ValueError for other text."""
    if isinstance(value, int):
        return value
    digits = value.removesuffix("%")
    if digits == value or not digits.isascii() or not digits.isdigit():
        raise ValueError("invalid value for IntOrString: invalid type: string is not a percentage")
    share = int(digits) * total
    return -(-share // 100) if round_up else share // 100
