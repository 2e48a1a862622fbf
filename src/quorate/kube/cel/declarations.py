"""Functions that expressions can call, as overloads."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube.cel.types import Type, parse_type, split


@dataclass(frozen=True, slots=True)
class Overload:
    """One signature of a function. The first argument of a member function is the value before the dot."""

    function: str
    arguments: tuple[Type, ...]
    result: Type
    run: Callable[..., Any]
    member: bool = False


Library = dict[str, list[Overload]]


def declare(rows: Sequence[tuple[str, str, Callable[..., Any]]]) -> Library:
    """Create a library from rows of (signature, result type, function). "string|find(string)" is text.find(pattern)."""
    out: Library = {}
    for signature, result, run in rows:
        head, _, rest = signature.partition("|") if "|" in signature else ("", "", signature)
        name, _, inner = rest[:-1].partition("(")
        arguments = [*([head] if head else []), *split(inner)]
        overload = Overload(name, tuple(parse_type(a) for a in arguments), parse_type(result), run, bool(head))
        out.setdefault(name, []).append(overload)
    return out


def merged(*libraries: Library) -> Library:
    out: Library = {}
    for library in libraries:
        for name, overloads in library.items():
            out.setdefault(name, []).extend(overloads)
    return out
