"""The result of checking an expression."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate.kube.cel.types import Type
from quorate.kube.cel.values import CelError

Scope = dict[str, Any]
Run = Callable[[Scope], Any]


@dataclass(frozen=True, slots=True)
class CheckedExpr:
    """A checked expression: its type, and a function that evaluates it."""

    type: Type
    run: Run
    at: int


def fail(_: Scope) -> Any:
    """The function of an expression with errors. It is never called."""
    raise CelError("expression was not compiled")
