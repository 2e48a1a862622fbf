"""What a PromQL expression reads: its selectors, and how far it looks back. Prometheus' own engine evaluates it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from functools import lru_cache
from typing import Any

import promql_parser as ast

from quorate.kube.clock import HOUR, MILLISECOND, MINUTE, SECOND, Duration

_UNITS = {"ms": MILLISECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": 24 * HOUR, "w": 168 * HOUR, "y": 8760 * HOUR}
_OPERATORS = {"Equal": "=", "NotEqual": "!=", "Re": "=~", "NotRe": "!~"}

# Prometheus 3 has renamed it, but rules for Prometheus 2 are still in use.
_SMOOTHING = [ast.ValueType.Matrix, ast.ValueType.Scalar, ast.ValueType.Scalar]
ast.register_extra_functions([ast.Function("holt_winters", _SMOOTHING, ast.ValueType.Vector)])


@dataclass(frozen=True, slots=True)
class Selector:
    """A selector of series. `metric` is "" if its name is not known. A matcher is (label, operator, value)."""

    metric: str
    matchers: tuple[tuple[str, str, str], ...] = ()


@lru_cache(maxsize=1024)
def parse(expr: str) -> Any:
    """Return the syntax tree of promql-parser. Raises ValueError."""
    return ast.parse(expr)


def _tree(expr: str) -> Any:
    """An expression that the parser does not know, e.g. in another dialect, counts as one that may read any metric."""
    try:
        return parse(expr)
    except ValueError:
        return parse('{__name__=~".+"}')


def _nodes(node: Any, *, only_required: bool = False) -> Iterator[Any]:
    yield node
    children = [getattr(node, name, None) for name in ("param", "expr", "vector_selector", "lhs", "rhs")]
    if only_required and isinstance(node, ast.BinaryExpr) and str(node.op) == "unless":
        children = [node.lhs]
    for child in filter(None, [*children, *getattr(node, "args", ())]):
        yield from _nodes(child, only_required=only_required)


def is_plain_call(expr: str) -> bool:
    """Whether it is one function of one range of a selector, such as rate(a[5m]), with any parentheses."""
    nodes = [node for node in _nodes(_tree(expr)) if not isinstance(node, ast.ParenExpr)]
    return list(map(type, nodes)) == [ast.Call, ast.MatrixSelector, ast.VectorSelector] and nodes[2].at is None


def selectors(expr: str, *, only_required: bool = False) -> tuple[Selector, ...]:
    """Return the selectors in their order. `only_required`: not those on the right of `unless`, which only take series away."""
    nodes = _nodes(_tree(expr), only_required=only_required)
    return tuple(_selector(node) for node in nodes if isinstance(node, ast.VectorSelector))


def _selector(node: ast.VectorSelector) -> Selector:
    matchers = [(m.name, _OPERATORS[str(m.op).removeprefix("MatchOp.")], m.value) for m in node.matchers.matchers]
    names = [matcher for matcher in matchers if matcher[:2] == ("__name__", "=")]
    return Selector(names[0][2] if names else node.name or "", tuple(m for m in matchers if m not in names))


def functions(expr: str) -> set[str]:
    """Return the names of the functions that it calls."""
    return {node.func.name for node in _nodes(_tree(expr)) if isinstance(node, ast.Call)}


def summed_by(expr: str) -> frozenset[str] | None:
    """Return the labels of an expression that is one `sum` or `sum by`; None for any other."""
    node = _tree(expr)
    if not isinstance(node, ast.AggregateExpr) or str(node.op) != "sum":
        return None
    if node.modifier is None:
        return frozenset()
    return frozenset(node.modifier.labels) if node.modifier.type == ast.AggModifierType.By else None


def _lengths(expr: str, kind: type, attribute: str) -> list[Duration]:
    lengths = (getattr(node, attribute, None) for node in _nodes(_tree(expr)) if isinstance(node, kind))
    return [length // timedelta(microseconds=1) for length in lengths if length and length > timedelta()]


def lookback(expr: str) -> Duration:
    """Return how far the expression may look back, from its ranges, subqueries and offsets."""
    ranges, offsets = _lengths(expr, ast.MatrixSelector, "range"), _lengths(expr, ast.Expr, "offset")
    return max(ranges, default=0) + max(offsets, default=0) + sum(_lengths(expr, ast.SubqueryExpr, "range"))


def windows(expr: str) -> tuple[Duration, ...]:
    """Return the lengths of its ranges, subqueries and offsets."""
    return (*_lengths(expr, ast.Expr, "range"), *_lengths(expr, ast.Expr, "offset"))


def duration(text: str) -> Duration:
    """Read a duration as Prometheus writes it, e.g. "1h30m" or "7d"."""
    return sum(int(n) * _UNITS[unit] for n, unit in re.findall(r"(\d+)(ms|[smhdwy])", text))


def duration_text(length: Duration) -> str:
    """Write a duration of whole milliseconds in its largest unit up to days, e.g. "90m"."""
    unit = next(unit for unit in ("d", "h", "m", "s", "ms") if length % _UNITS[unit] == 0)
    return f"{length // _UNITS[unit]}{unit}"


def selector_text(selector: Selector) -> str:
    matchers = ", ".join(f'{label}{operator}"{value}"' for label, operator, value in selector.matchers)
    return f"{selector.metric}{{{matchers}}}" if matchers else selector.metric
