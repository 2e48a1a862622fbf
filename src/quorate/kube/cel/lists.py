"""Kubernetes' list functions and cel-go's sets."""

import itertools
from typing import Any

from quorate.kube.cel.declarations import Library, declare
from quorate.kube.cel.limits import checked_duration, checked_int, checked_uint
from quorate.kube.cel.values import CelError, Duration, UInt, equal, no_overload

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


def _min(items: list[Any]) -> Any:
    if not items:
        raise CelError("min called on empty list")
    return min(items)


def _max(items: list[Any]) -> Any:
    if not items:
        raise CelError("max called on empty list")
    return max(items)


def _index_of(items: list[Any], value: Any) -> int:
    return next((i for i, item in enumerate(items) if equal(item, value)), -1)


def _last_index_of(items: list[Any], value: Any) -> int:
    return next((i for i in range(len(items) - 1, -1, -1) if equal(items[i], value)), -1)


def _contains(items: list[Any], others: list[Any]) -> bool:
    return all(any(equal(item, other) for item in items) for other in others)


def _equivalent(a: list[Any], b: list[Any]) -> bool:
    return _contains(a, b) and _contains(b, a)


def _intersects(a: list[Any], b: list[Any]) -> bool:
    return any(equal(x, y) for x in a for y in b)


_ZEROS: dict[str, Any] = {"int": 0, "uint": UInt(0), "double": 0.0, "duration": Duration(0)}


def library() -> Library:
    return declare(
        [
            *((f"list({kind})|isSorted()", "bool", _is_sorted) for kind in _ORDERED),
            *((f"list({kind})|sum()", kind, _summing(_ZEROS[kind])) for kind in _SUMMED),
            *((f"list({kind})|min()", kind, _min) for kind in _ORDERED),
            *((f"list({kind})|max()", kind, _max) for kind in _ORDERED),
            ("list(A)|indexOf(A)", "int", _index_of),
            ("list(A)|lastIndexOf(A)", "int", _last_index_of),
            ("sets.contains(list(A), list(A))", "bool", _contains),
            ("sets.equivalent(list(A), list(A))", "bool", _equivalent),
            ("sets.intersects(list(A), list(A))", "bool", _intersects),
        ]
    )


def _summing(zero: Any) -> Any:
    return lambda items: _sum(items, zero)
