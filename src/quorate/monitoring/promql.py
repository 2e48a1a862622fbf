"""What a PromQL expression reads: its selectors, and how far it looks back. Prometheus' own engine does everything else."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.kube.clock import HOUR, MILLISECOND, MINUTE, SECOND, Duration
from quorate.kube.lazy_regex import lazy_regex

_TOKEN = lazy_regex(
    r"""
        (?P<comment>\#[^\n]*)
      | (?P<string>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)
      | (?P<range>\[[^]]*])
      | (?P<name>[A-Za-z_:][\w:]*)
      | (?P<number>[\d.][\w.]*)
      | (?P<sign>=~|!~|[!=<>]=|\S)
    """,
    re.X,
)
_LABEL_LISTS = {"by", "without", "on", "ignoring", "group_left", "group_right"}
_WORDS = {*_LABEL_LISTS, "and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"}
_UNITS = {"ms": MILLISECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": 24 * HOUR, "w": 168 * HOUR, "y": 8760 * HOUR}

Token = tuple[str, str]
"""(kind, text)."""


@dataclass(frozen=True, slots=True)
class Selector:
    """A selector of series. `metric` is "" if it selects metrics by a pattern. A matcher is (label, operator, value)."""

    metric: str
    matchers: tuple[tuple[str, str, str], ...] = ()


def selectors(expr: str) -> tuple[Selector, ...]:
    """Return the selectors of a valid expression, in its order."""
    return tuple(_selectors(_tokens(expr)))


def required_selectors(expr: str) -> tuple[Selector, ...]:
    """Return its selectors without those on the right of `unless`, which only take series away."""
    kept, depth, skipped_from = [], 0, None
    for kind, text in _tokens(expr):
        depth += (text == "(") - (text == ")")
        if skipped_from is not None and (depth < skipped_from or (depth == skipped_from and text in ("or", "and"))):
            skipped_from = None
        if skipped_from is None and text == "unless":
            skipped_from = depth
        if skipped_from is None:
            kept.append((kind, text))
    return tuple(_selectors(kept))


def _tokens(expr: str) -> list[Token]:
    return [(kind, m[kind]) for m in _TOKEN.finditer(expr) if (kind := m.lastgroup or "") != "comment"]


def _selectors(tokens: list[Token]) -> Iterator[Selector]:
    i = 0
    while i < len(tokens):
        kind, text = tokens[i]
        following = tokens[i + 1] if i + 1 < len(tokens) else ("", "")
        i += 1
        if kind == "name" and text.lower() in _LABEL_LISTS and following[1] == "(":
            i = tokens.index(("sign", ")"), i) + 1
        elif text == "{" or (kind == "name" and following[1] == "{"):
            end = tokens.index(("sign", "}"), i)
            yield _selector("" if text == "{" else text, [t for t in tokens[i:end] if t[1] != "{"])
            i = end + 1
        elif kind == "name" and text.lower() not in _WORDS and not _is_function(following):
            yield Selector(text)


def _is_function(following: Token) -> bool:
    """Whether a name before this token is a function, or an aggregation such as `sum by (pod) (...)`."""
    return following[1] == "(" or (following[0] == "name" and following[1].lower() in ("by", "without"))


def _selector(metric: str, tokens: list[Token]) -> Selector:
    matchers = []
    parts = [t for t in tokens if t[1] != ","]
    while parts:
        name = _unquoted(parts.pop(0)[1])
        if not parts or parts[0][0] != "sign":  # {"metric"}, since Prometheus 3
            metric = name
            continue
        operator, value = parts.pop(0)[1], _unquoted(parts.pop(0)[1])
        if (name, operator) == ("__name__", "="):
            metric = value
        else:
            matchers.append((name, operator, value))
    return Selector(metric, tuple(matchers))


def _unquoted(text: str) -> str:
    return text[1:-1] if text[0] == "`" else re.sub(r"\\(.)", r"\1", text[1:-1]) if text[0] in "\"'" else text


def lookback(expr: str) -> Duration:
    """Return how far the expression may look back, from its ranges, subqueries and offsets."""
    ranges = [text.strip("[] ") for kind, text in _tokens(expr) if kind == "range"]
    offsets = re.findall(r"\boffset\s+(\w+)", expr, re.I)
    longest = (max(map(duration, texts), default=0) for texts in ([r for r in ranges if ":" not in r], offsets))
    return sum(longest) + sum(duration(r.partition(":")[0]) for r in ranges if ":" in r)


def windows(expr: str) -> tuple[Duration, ...]:
    """Return the lengths of its ranges, subqueries and offsets."""
    ranges = [text.strip("[] ").partition(":")[0] for kind, text in _tokens(expr) if kind == "range"]
    return tuple(map(duration, (*ranges, *re.findall(r"\boffset\s+(\w+)", expr, re.I))))


def duration(text: str) -> Duration:
    """Read a duration as Prometheus writes it, e.g. "1h30m" or "7d"."""
    return sum(int(n) * _UNITS[unit] for n, unit in re.findall(r"(\d+)(ms|[smhdwy])", text))


def duration_text(length: Duration) -> str:
    """Write a duration of whole milliseconds in its largest unit up to days, e.g. "90m"."""
    unit = next(unit for unit in ("d", "h", "m", "s", "ms") if length % _UNITS[unit] == 0)
    return f"{length // _UNITS[unit]}{unit}"


def words(expr: str) -> list[str]:
    """Return the tokens of an expression, without spaces and comments."""
    return [text for _, text in _tokens(expr)]
