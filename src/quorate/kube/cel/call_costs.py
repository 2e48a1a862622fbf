"""Estimates the cost of calls and the size of their results (cel-go: checker/cost.go; Kubernetes: cel/library/cost.go)."""

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from quorate.kube.cel.declarations import Overload
from quorate.kube.cel.sizes import LIST, MAX_UINT64, MESSAGE, ONE, PATTERN, TRAVERSAL, Range
from quorate.kube.cel.types import Type

CHECK = Range(350_000, 350_000)
"""A call of the authorizer. Two of them reach the cost limit of an expression."""
NAMED_FORMAT_LENGTH = 128
"""The assumed length of a named format's regular expression."""
_PER_REQUIREMENT = LIST + MESSAGE
_NOMINAL = frozenset(
    {
        "serviceAccount",
        "path",
        "group",
        "resource",
        "subresource",
        "namespace",
        "name",
        "allowed",
        "reason",
        "error",
        "errored",
        "masked",
        "prefixLength",
        "family",
        "isUnspecified",
        "isLoopback",
        "isLinkLocalMulticast",
        "isLinkLocalUnicast",
        "isGlobalUnicast",
        "format.named",
        "sign",
        "asInteger",
        "isInteger",
        "asApproximateFloat",
        "isGreaterThan",
        "isLessThan",
        "compareTo",
        "add",
        "sub",
        "major",
        "minor",
        "patch",
        "getScheme",
        "getHostname",
        "getHost",
        "getPort",
        "getEscapedPath",
        "getQuery",
    }
)


@dataclass(frozen=True, slots=True)
class Argument:
    """An argument of a call: its type, its size, the size of its items if it is a list, and its value if it is a literal."""

    type: Type
    size: Range
    items: Range
    literal: object = None


@dataclass(frozen=True, slots=True)
class CallCost:
    """The cost of a call without its arguments. `size` is the size of its result, None if the rule does not set it."""

    cost: Range
    size: Range | None = None


Rule = Callable[[Argument | None, Sequence[Argument], Overload], CallCost | None]


def call_cost(function: str, overload: Overload, target: Argument | None, args: Sequence[Argument]) -> CallCost:
    if function in _NOMINAL:
        return CallCost(ONE)
    rule = _RULES.get(function)
    found = rule(target, args, overload) if rule is not None else None
    return CallCost(ONE) if found is None else found


def _list_call(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    """sum, min, indexOf, ... of a list or a string."""
    if target is None:
        return None
    if target.type.kind != "list":
        return CallCost(target.size.scale(TRAVERSAL))
    each = ONE
    if target.type.params[0].kind in ("string", "bytes"):
        each = each.add(target.items.scale(TRAVERSAL))
    return CallCost(target.size.multiply(each))


def _parse_call(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    """url(text) and similar functions."""
    return CallCost(args[0].size.scale(TRAVERSAL), args[0].size) if target is None and len(args) == 1 else None


def _same_size(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    return None if target is None else CallCost(target.size.scale(TRAVERSAL), target.size)


def _replace(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if target is None:
        return None
    text, old, new = target.size, args[0].size, args[1].size
    longest = _replaced_size(text.max, old.min, new.max, new.max <= old.min)
    shortest = _replaced_size(text.min, old.max, new.min, old.max <= new.min)
    return CallCost(text.scale(2 * TRAVERSAL), Range(min(shortest, MAX_UINT64), min(longest, MAX_UINT64)))


def _replaced_size(text: int, old: int, new: int, kept: bool) -> int:
    if old == 0:
        return (text + 1) * new + text
    return text if kept else math.ceil(float(text) / float(old)) * new


def _split(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if target is None:
        return None
    max_parts = target.size.max
    if len(args) > 1 and isinstance(args[1].literal, int):
        max_parts = args[1].literal % 2**64
    return CallCost(target.size.scale(2 * TRAVERSAL), Range(0, max_parts))


def _join(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if target is None:
        return None
    size = target.size.multiply(target.items)
    if args:
        size = size.add(args[0].size.multiply(Range(max(target.size.min - 1, 0), max(target.size.max - 1, 0))))
    return CallCost(size.scale(TRAVERSAL), size)


def _matches(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    """text.matches(pattern)."""
    if target is None:
        return None
    return CallCost(target.size.add(ONE).scale(TRAVERSAL).multiply(args[0].size.scale(PATTERN)))


def _find(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    matched = _matches(target, args, overload)
    return None if matched is None or target is None else CallCost(matched.cost, Range(0, target.size.max))


def _contains_network(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    """containsIP and containsCIDR compare four to sixteen bytes on each side."""
    size = Range(4, 16)
    cost = size.add(size).scale(TRAVERSAL)
    if overload.function == "containsCIDR":
        cost = cost.add(size.scale(TRAVERSAL)).add(ONE)
    if overload.arguments[-1].kind == "string":
        cost = cost.add(args[0].size.scale(TRAVERSAL))
    return CallCost(cost)


def _validate(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    return CallCost(args[0].size.scale(TRAVERSAL).scale(NAMED_FORMAT_LENGTH * PATTERN))


def _selector(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    size = args[0].size
    return CallCost(Range(LIST, LIST).add(size.scale(TRAVERSAL)).add(size.scale(0.5).scale(_PER_REQUIREMENT)))


def _set_call(factor: int) -> Rule:
    def cost(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
        return CallCost(args[0].size.multiply(args[1].size).multiply(Range(factor, factor)).add(ONE))

    return cost


def _format(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    return None if target is None else CallCost(target.size.scale(TRAVERSAL))


def _bytes(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if overload.arguments[0].kind != "string":
        return None
    size = args[0].size
    return CallCost(size.scale(TRAVERSAL), Range(size.min, size.max * 4 % 2**64))


def _string(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if overload.arguments[0].kind != "bytes":
        return None
    return CallCost(args[0].size.scale(TRAVERSAL), Range(args[0].size.min // 4, args[0].size.max))


def _quote(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    size = args[0].size
    return CallCost(size.scale(TRAVERSAL), Range(size.min + 2, (size.max * 2 + 2) % 2**64))


def _starts_with(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    return CallCost(args[0].size.scale(TRAVERSAL))


def _contains(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if target is None or target.type.kind not in ("string", "dyn"):
        return None
    return CallCost(target.size.scale(TRAVERSAL).multiply(args[0].size.scale(TRAVERSAL)))


def _in(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    return CallCost(args[1].size.scale(1)) if overload.arguments[1].kind == "list" else None


def _add(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    kind = overload.arguments[0].kind
    if kind not in ("string", "bytes", "list"):
        return None
    size = args[0].size.add(args[1].size)
    return CallCost(ONE if kind == "list" else size.scale(TRAVERSAL), size)


def _compare(target: Argument | None, args: Sequence[Argument], overload: Overload) -> CallCost | None:
    if overload.arguments[0].kind not in ("string", "bytes", "param"):
        return None
    same = args[0].type if args[0].type == args[1].type and overload.function == "_==_" else None
    if same is not None and same.kind == "opaque":
        if same.name == "kubernetes.NamedFormat":
            return CallCost(Range(1, 64).scale(TRAVERSAL))
        if same.name == "kubernetes.URL":
            return CallCost(Range(1, args[1].size.max).scale(TRAVERSAL))
        return CallCost(ONE)
    smaller = min(args[0].size.max, args[1].size.max)
    return CallCost(Range(1 if smaller > 0 else 0, smaller).scale(TRAVERSAL))


_RULES: dict[str, Rule] = {
    "check": lambda target, args, overload: CallCost(CHECK),
    "fieldSelector": _selector,
    "labelSelector": _selector,
    **dict.fromkeys(("isSorted", "sum", "max", "min", "indexOf", "lastIndexOf"), _list_call),
    "url": _parse_call,
    "jsonpatch.escapeKey": _parse_call,
    **dict.fromkeys(("lowerAscii", "upperAscii", "substring", "trim"), _same_size),
    "replace": _replace,
    "split": _split,
    "join": _join,
    "find": _find,
    "findAll": _find,
    "containsIP": _contains_network,
    "containsCIDR": _contains_network,
    "validate": _validate,
    "sets.contains": _set_call(1),
    "sets.intersects": _set_call(1),
    "sets.equivalent": _set_call(2),
    "format": _format,
    "bytes": _bytes,
    "string": _string,
    "strings.quote": _quote,
    "startsWith": _starts_with,
    "endsWith": _starts_with,
    "matches": _matches,
    "contains": _contains,
    "@in": _in,
    "_+_": _add,
    **dict.fromkeys(("_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_"), _compare),
}
