"""Estimates the cost of an expression without evaluating it (cel-go: checker/cost.go).

Sizes are known for literals and for fields below the root, whose types have a `max_size`. Any other value can have any size.
"""

import math
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from quorate.kube.cel.extensions import ACCUMULATOR, Comprehension, expand_macro
from quorate.kube.cel.parser import Call, Const, Expr, Ident, ListLiteral, Macro, MapLiteral, MessageLiteral, Select
from quorate.kube.cel.types import BOOL, DYN, STRING, Overload, Type

# Ranges for the sizes and costs of values, with saturating arithmetic (cel-go: checker/cost.go).

MAX_UINT64 = 2**64 - 1
TRAVERSAL = 0.1
"""The cost of reading one character."""
PATTERN = 0.25
"""The cost of one character of a regular expression."""
LIST, MAP, MESSAGE = 10, 30, 40
"""The cost of creating one."""


class Range(NamedTuple):
    """The minimum and maximum of a number of characters, bytes, items, or units of cost."""

    min: int
    max: int

    def add(self, other: "Range") -> "Range":
        return Range(_cut(self.min + other.min), _cut(self.max + other.max))

    def multiply(self, other: "Range") -> "Range":
        return Range(_cut(self.min * other.min), _cut(self.max * other.max))

    def scale(self, factor: float) -> "Range":
        """Multiply by a factor and round up."""
        return Range(scaled(self.min, factor), scaled(self.max, factor))

    def union(self, other: "Range") -> "Range":
        """The smallest range that contains both."""
        return Range(min(self.min, other.min), max(self.max, other.max))


def exactly(count: int) -> Range:
    return Range(count, count)


UNKNOWN = Range(0, MAX_UINT64)
NOTHING, ONE = exactly(0), exactly(1)


def _cut(value: int) -> int:
    return min(value, MAX_UINT64)


def scaled(count: int, factor: float) -> int:
    return _cut(math.ceil(float(count) * factor))


# Estimates the cost of calls and the size of their results (cel-go: checker/cost.go; Kubernetes: cel/library/cost.go).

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


class Argument(NamedTuple):
    """An argument of a call: its type, its size, the size of its items if it is a list, and its value if it is a literal."""

    type: Type
    size: Range
    items: Range
    literal: object = None


class CallCost(NamedTuple):
    """The cost of a call without its arguments. `size` is the size of its result, None if the rule does not set it."""

    cost: Range
    size: Range | None = None


class CallSite(NamedTuple):
    target: Argument | None
    args: Sequence[Argument]
    overload: Overload


Rule = Callable[[CallSite], CallCost | None]


def call_cost(function: str, overload: Overload, target: Argument | None, args: Sequence[Argument]) -> CallCost:
    if function in _NOMINAL:
        return CallCost(ONE)
    rule = _RULES.get(function)
    found = rule(CallSite(target, args, overload)) if rule is not None else None
    return CallCost(ONE) if found is None else found


def _list_call(call: CallSite) -> CallCost | None:
    """sum, min, indexOf, ... of a list or a string."""
    if call.target is None:
        return None
    if call.target.type.kind != "list":
        return CallCost(call.target.size.scale(TRAVERSAL))
    each = ONE
    if call.target.type.params[0].kind in ("string", "bytes"):
        each = each.add(call.target.items.scale(TRAVERSAL))
    return CallCost(call.target.size.multiply(each))


def _parse_call(call: CallSite) -> CallCost | None:
    """url(text) and similar functions."""
    return (
        CallCost(call.args[0].size.scale(TRAVERSAL), call.args[0].size)
        if call.target is None and len(call.args) == 1
        else None
    )


def _same_size(call: CallSite) -> CallCost | None:
    return None if call.target is None else CallCost(call.target.size.scale(TRAVERSAL), call.target.size)


def _replace(call: CallSite) -> CallCost | None:
    if call.target is None:
        return None
    text, old, new = call.target.size, call.args[0].size, call.args[1].size
    longest = _replaced_size(text.max, old.min, new.max, new.max <= old.min)
    shortest = _replaced_size(text.min, old.max, new.min, old.max <= new.min)
    return CallCost(text.scale(2 * TRAVERSAL), Range(min(shortest, MAX_UINT64), min(longest, MAX_UINT64)))


def _replaced_size(text: int, old: int, new: int, kept: bool) -> int:
    if old == 0:
        return (text + 1) * new + text
    return text if kept else math.ceil(float(text) / float(old)) * new


def _split(call: CallSite) -> CallCost | None:
    if call.target is None:
        return None
    max_parts = call.target.size.max
    if len(call.args) > 1 and isinstance(call.args[1].literal, int):
        max_parts = call.args[1].literal % 2**64
    return CallCost(call.target.size.scale(2 * TRAVERSAL), Range(0, max_parts))


def _join(call: CallSite) -> CallCost | None:
    if call.target is None:
        return None
    size = call.target.size.multiply(call.target.items)
    if call.args:
        size = size.add(
            call.args[0].size.multiply(Range(max(call.target.size.min - 1, 0), max(call.target.size.max - 1, 0)))
        )
    return CallCost(size.scale(TRAVERSAL), size)


def _matches(call: CallSite) -> CallCost | None:
    """text.matches(pattern)."""
    if call.target is None:
        return None
    return CallCost(call.target.size.add(ONE).scale(TRAVERSAL).multiply(call.args[0].size.scale(PATTERN)))


def _find(call: CallSite) -> CallCost | None:
    matched = _matches(call)
    return None if matched is None or call.target is None else CallCost(matched.cost, Range(0, call.target.size.max))


def _contains_network(call: CallSite) -> CallCost | None:
    """containsIP and containsCIDR compare four to sixteen bytes on each side."""
    size = Range(4, 16)
    cost = size.add(size).scale(TRAVERSAL)
    if call.overload.function == "containsCIDR":
        cost = cost.add(size.scale(TRAVERSAL)).add(ONE)
    if call.overload.arguments[-1].kind == "string":
        cost = cost.add(call.args[0].size.scale(TRAVERSAL))
    return CallCost(cost)


def _validate(call: CallSite) -> CallCost | None:
    return CallCost(call.args[0].size.scale(TRAVERSAL).scale(NAMED_FORMAT_LENGTH * PATTERN))


def _selector(call: CallSite) -> CallCost | None:
    size = call.args[0].size
    return CallCost(Range(LIST, LIST).add(size.scale(TRAVERSAL)).add(size.scale(0.5).scale(_PER_REQUIREMENT)))


def _set_call(factor: int) -> Rule:
    def cost(call: CallSite) -> CallCost | None:
        return CallCost(call.args[0].size.multiply(call.args[1].size).multiply(Range(factor, factor)).add(ONE))

    return cost


def _format(call: CallSite) -> CallCost | None:
    return None if call.target is None else CallCost(call.target.size.scale(TRAVERSAL))


def _bytes(call: CallSite) -> CallCost | None:
    if call.overload.arguments[0].kind != "string":
        return None
    size = call.args[0].size
    return CallCost(size.scale(TRAVERSAL), Range(size.min, size.max * 4 % 2**64))


def _string(call: CallSite) -> CallCost | None:
    if call.overload.arguments[0].kind != "bytes":
        return None
    return CallCost(call.args[0].size.scale(TRAVERSAL), Range(call.args[0].size.min // 4, call.args[0].size.max))


def _quote(call: CallSite) -> CallCost | None:
    size = call.args[0].size
    return CallCost(size.scale(TRAVERSAL), Range(size.min + 2, (size.max * 2 + 2) % 2**64))


def _starts_with(call: CallSite) -> CallCost | None:
    return CallCost(call.args[0].size.scale(TRAVERSAL))


def _contains(call: CallSite) -> CallCost | None:
    if call.target is None or call.target.type.kind not in ("string", "dyn"):
        return None
    return CallCost(call.target.size.scale(TRAVERSAL).multiply(call.args[0].size.scale(TRAVERSAL)))


def _in(call: CallSite) -> CallCost | None:
    return CallCost(call.args[1].size.scale(1)) if call.overload.arguments[1].kind == "list" else None


def _add(call: CallSite) -> CallCost | None:
    kind = call.overload.arguments[0].kind
    if kind not in ("string", "bytes", "list"):
        return None
    size = call.args[0].size.add(call.args[1].size)
    return CallCost(ONE if kind == "list" else size.scale(TRAVERSAL), size)


def _compare(call: CallSite) -> CallCost | None:
    if call.overload.arguments[0].kind not in ("string", "bytes", "param"):
        return None
    same = call.args[0].type if call.args[0].type == call.args[1].type and call.overload.function == "_==_" else None
    if same is not None and same.kind == "opaque":
        if same.name == "kubernetes.NamedFormat":
            return CallCost(Range(1, 64).scale(TRAVERSAL))
        if same.name == "kubernetes.URL":
            return CallCost(Range(1, call.args[1].size.max).scale(TRAVERSAL))
        return CallCost(ONE)
    smaller = min(call.args[0].size.max, call.args[1].size.max)
    return CallCost(Range(1 if smaller > 0 else 0, smaller).scale(TRAVERSAL))


_RULES: dict[str, Rule] = {
    "check": lambda _: CallCost(CHECK),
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


Path = tuple[str, ...]
_SCALARS = frozenset({"bool", "double", "duration", "int", "timestamp", "uint"})


@dataclass(slots=True)
class CheckedAst:
    """A checked expression, with the types of its parts and the functions of its calls. Both are by id() of the part."""

    tree: Expr
    types: dict[int, Type] = field(default_factory=dict)
    calls: dict[int, tuple[str, Sequence[Overload]]] = field(default_factory=dict)


class _ElementSizes(NamedTuple):
    """The sizes of a container's keys and values."""

    kind: str
    key: Range
    value: Range


class _Variable(NamedTuple):
    path: Path
    size: Range | None
    elements: _ElementSizes | None = None


def estimate(checked: CheckedAst, root: Type) -> Range:
    """Estimate the cost. `root` is the type of the variable `self`."""
    return _Estimator(checked, root).cost(checked.tree)


class _Estimator:
    def __init__(self, checked: CheckedAst, root: Type) -> None:
        self.checked, self.root = checked, root
        self.types = dict(checked.types)
        self.paths: dict[int, Path] = {}
        self.sizes: dict[int, Range] = {}
        self.known_elements: dict[int, _ElementSizes] = {}
        self.variables: dict[str, list[_Variable]] = {}
        self.comprehensions: list[Comprehension] = []  # kept alive, so that no id() is reused

    # -- costs

    def cost(self, e: Expr) -> Range:
        match e:
            case Const():
                return NOTHING
            case Ident():
                known = self._variable(e)
                self.paths[id(e)] = known.path if known else (e.name,)
                return ONE
            case Select():
                return self._select(e)
            case Call():
                return self._bind(e) if self._is_bind(e) else self._call(e)
            case ListLiteral():
                return self._items(e)
            case MapLiteral():
                return self._entries(e)
            case MessageLiteral():
                return self._sum(value for _, value, _ in e.fields).add(exactly(MESSAGE))
            case Macro():
                if e.name in ("optMap", "optFlatMap"):
                    return self._optional(e)
                loop = expand_macro(e, self.types)
                self.comprehensions.append(loop)
                self.types.update(loop.types)
                return self._comprehension(e, loop)

    def _sum(self, parts: Iterable[Expr]) -> Range:
        total = NOTHING
        for part in parts:
            total = total.add(self.cost(part))
        return total

    def _select(self, e: Select) -> Range:
        total = self.cost(e.operand)
        if e.test:
            return total
        if e.optional:
            return total.add(ONE)
        if self.types[id(e.operand)].kind in ("map", "object", "param"):
            total = total.add(ONE)
        self.paths[id(e)] = (*self._path(e.operand), e.field)
        return total

    def _items(self, e: ListLiteral) -> Range:
        total, each = exactly(LIST), Range(MAX_UINT64 if e.items else 0, 0)
        for item in e.items:
            total = total.add(self.cost(item))
            each = each.union(self._size(item))
        self.known_elements[id(e)] = _ElementSizes("list", ONE, each)
        return total

    def _entries(self, e: MapLiteral) -> Range:
        total = exactly(MAP)
        keys = values = Range(MAX_UINT64 if e.entries else 0, 0)
        for key, value, _ in e.entries:
            total = total.add(self.cost(key)).add(self.cost(value))
            keys, values = keys.union(self._size(key)), values.union(self._size(value))
        self.known_elements[id(e)] = _ElementSizes("map", keys, values)
        return total

    def _is_bind(self, e: Call) -> bool:
        return (
            isinstance(e.target, Ident)
            and (e.target.name, e.function) == ("cel", "bind")
            and id(e) not in self.checked.calls
        )

    def _bind(self, e: Call) -> Range:
        name, value, body = e.args
        assert isinstance(name, Ident)
        total = exactly(LIST).add(self.cost(value))
        self._push(name.name, _Variable(self._path(value), self._known_size(value), self._elements_of(value)))
        total = total.add(self.cost(body))
        self.variables[name.name].pop()
        self._copy(e, body)
        return total

    def _optional(self, e: Macro) -> Range:
        """target.hasValue() ? optional.of(the body with the variable bound to target.value()) : optional.none()"""
        test = self.cost(e.target).add(ONE)
        bound = exactly(LIST).add(self.cost(e.target)).add(ONE)
        self._push(e.variables[0], _Variable((), None))
        bound = bound.add(self.cost(e.body[0]))
        self.variables[e.variables[0]].pop()
        if e.name == "optMap":
            bound = bound.add(ONE)
        return test.add(bound.union(ONE))

    def _comprehension(self, e: Macro, loop: Comprehension) -> Range:
        total = self.cost(loop.iter_range).add(self.cost(loop.accu_init))
        self._push(ACCUMULATOR, _Variable((), self._known_size(loop.accu_init), self._elements_of(loop.accu_init)))
        for name, variable in zip(loop.variables, self._iteration_variables(loop), strict=True):
            self._push(name, variable)
        step = self.cost(loop.loop_condition).add(self.cost(loop.loop_step))
        for name in loop.variables:
            self.variables[name].pop()
        total = total.add(self.cost(loop.result))
        self.variables[ACCUMULATOR].pop()
        count = self._size(loop.iter_range)
        if isinstance(loop.accu_init, Const):
            self._set_size(e, self._known_size(loop.accu_init))
        else:
            self._set_size(e, count)
            elements = self._elements_of(loop.loop_step)
            if elements is not None:
                self.known_elements[id(e)] = elements
        return total.add(count.multiply(step))

    def _iteration_variables(self, loop: Comprehension) -> tuple[_Variable, ...]:
        elements, path = self._elements_of(loop.iter_range), self._path(loop.iter_range)
        kind = elements.kind if elements else self.types[id(loop.iter_range)].kind
        keys = elements.key if elements else None
        values = elements.value if elements else None
        if len(loop.variables) == 2:
            names = ("@indices", "@items") if kind == "list" else ("@keys", "@values")
            return _Variable((*path, names[0]), keys), _Variable((*path, names[1]), values)
        if kind == "list":
            return (_Variable((*path, "@items"), values),)
        return (_Variable((*path, "@keys"), keys),)

    def _call(self, e: Call) -> Range:
        function, overloads = self.checked.calls.get(id(e), (e.function, ()))
        if function == "dyn":
            total = self.cost(e.args[0]).add(ONE)
            self._copy(e, e.args[0])
            return total
        costs = [self.cost(arg) for arg in e.args]
        if function in ("_&&_", "_||_"):
            return Range(costs[0].min, costs[0].add(costs[1]).max)
        if function == "_?_:_":
            return self._condition(e, costs)
        target = None
        total = NOTHING
        if e.target is not None and not _is_name(function, e):
            total = self.cost(e.target)
            target = self._argument(e.target)
        args = [self._argument(arg) for arg in e.args]
        call, size = self._overload_cost(e, function, overloads or (_macro_overload(function, args),), target, args)
        self._set_size(e, size)
        for cost in costs:
            total = total.add(cost)
        return total.add(call)

    def _overload_cost(
        self, e: Call, function: str, overloads: Sequence[Overload], target: Argument | None, args: Sequence[Argument]
    ) -> tuple[Range, Range | None]:
        """(the range of costs of all overloads, the size of the result)."""
        total, size = Range(MAX_UINT64, 0), None
        for overload in overloads:
            estimated = call_cost(function, overload, target, args)
            total = total.union(estimated.cost)
            if estimated.size is not None:
                size = estimated.size if size is None else size.union(estimated.size)
            if function == "_[_]" and overload.arguments[0].kind in ("list", "map"):
                elements = self._elements_of(e.args[0])
                size = elements.value if elements else None
                below = "@items" if overload.arguments[0].kind == "list" else "@values"
                self.paths[id(e)] = (*self._path(e.args[0]), below)
            if size is None:
                size = self._known_size(e)
        if function == "_+_" and len(args) == 2:
            left, right = self._elements_of(e.args[0]), self._elements_of(e.args[1])
            if left and right:
                self.known_elements[id(e)] = _union(left, right)
        return total, size

    def _condition(self, e: Call, costs: list[Range]) -> Range:
        _, yes, no = e.args
        left, right = self._elements_of(yes), self._elements_of(no)
        if left and right:
            self.known_elements[id(e)] = _union(left, right)
        self._set_size(e, self._size(yes).union(self._size(no)))
        return costs[0].add(costs[1].union(costs[2]))

    # -- sizes

    def _argument(self, e: Expr) -> Argument:
        type = self.types[id(e)]
        items = UNKNOWN
        if type.kind == "list":
            path = self._path(e)
            items = (self._at((*path, "@items")) if path else None) or UNKNOWN
        return Argument(type, self._size(e), items, e.value if isinstance(e, Const) else None)

    def _size(self, e: Expr) -> Range:
        found = self._known_size(e)
        return UNKNOWN if found is None else found

    def _known_size(self, e: Expr) -> Range | None:
        found = self.sizes.get(id(e))
        if found is None:
            found = _literal_size(e)
        if found is None:
            found = self._at(self._path(e))
            if found is not None:
                self.sizes[id(e)] = found
        if found is None and _is_scalar(self.types[id(e)]):
            found = ONE
        if found is None and isinstance(e, Ident) and (known := self._variable(e)) is not None:
            found = known.size
        return found

    def _at(self, path: Path) -> Range | None:
        """The size of the value at a path. Every path starts at the root, whatever its first name is."""
        if not path:
            return None
        type = self.root
        for name in path[1:]:
            inner = _below(type, name)
            if inner is None:
                return None
            type = inner
        return Range(0, type.max_size)

    def _set_size(self, e: Expr, size: Range | None) -> None:
        if size is not None:
            self.sizes[id(e)] = size

    def _copy(self, to: Expr, of: Expr) -> None:
        self._set_size(to, self._known_size(of))
        elements = self._elements_of(of)
        if elements is not None:
            self.known_elements[id(to)] = elements

    def _elements_of(self, e: Expr) -> _ElementSizes | None:
        found = self.known_elements.get(id(e))
        if found is None and isinstance(e, Ident) and (known := self._variable(e)) is not None:
            found = known.elements
        return found

    def _path(self, e: Expr) -> Path:
        if isinstance(e, Ident) and (known := self._variable(e)) is not None:
            return known.path
        return self.paths.get(id(e), ())

    def _variable(self, e: Ident) -> _Variable | None:
        stack = self.variables.get(e.name)
        return stack[-1] if stack else None

    def _push(self, name: str, variable: _Variable) -> None:
        self.variables.setdefault(name, []).append(variable)


def _below(type: Type, name: str) -> Type | None:
    match name:
        case "@items":
            return type.params[0] if type.kind == "list" else type.params[1] if type.kind == "map" else None
        case "@values":
            return type.params[-1] if type.kind in ("list", "map") else None
        case "@keys":
            return STRING if type.kind == "map" else None
        case _:
            return type.fields.get(name)


def _union(a: _ElementSizes, b: _ElementSizes) -> _ElementSizes:
    return _ElementSizes(a.kind, a.key.union(b.key), a.value.union(b.value))


def _literal_size(e: Expr) -> Range | None:
    match e:
        case Const(value=str() | bytes() as value):
            return exactly(len(value))
        case Const():
            return ONE
        case ListLiteral():
            return exactly(len(e.items))
        case MapLiteral():
            return exactly(len(e.entries))
        case _:
            return None


def _is_scalar(type: Type) -> bool:
    return type.kind in _SCALARS or (type.kind == "optional" and _is_scalar(type.params[0]))


def _is_name(function: str, e: Call) -> bool:
    """Whether the part before the dot belongs to the function's name: sets.contains(a, b)."""
    return function != e.function


def _macro_overload(function: str, args: Sequence[Argument]) -> Overload:
    """An overload for calls in expanded macros."""
    return Overload(function, tuple(arg.type if arg.type != DYN else BOOL for arg in args), BOOL, lambda *_: None)
