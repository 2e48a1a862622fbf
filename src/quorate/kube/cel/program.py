"""Compiled expressions.

    program = compile_text("self.min <= self.max", {"self": some_type})      raises CompileError
    program.run({"self": {"min": 1, "max": 3}})                              raises CelError

Programs are functions and are kept in caches, never in a World's state.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from quorate.kube.cel.compiler import Compiler
from quorate.kube.cel.estimate import CheckedAst, estimate
from quorate.kube.cel.parser import CompileError, parse
from quorate.kube.cel.types import Library, Type, merged
from quorate.kube.cel.values import CelError

__all__ = ["CelError", "CompileError", "Program", "compile_text", "library"]


@dataclass(frozen=True, slots=True)
class Program:
    """A compiled expression: the type of its value, the variables that it uses, and a function that evaluates it."""

    type: Type
    uses: frozenset[str]
    run: Callable[[dict[str, Any]], Any]
    checked: CheckedAst

    def max_cost(self, root: Type) -> int:
        """The maximum cost of evaluating it. `root` is the type of the variable `self`."""
        return estimate(self.checked, root).max


@cache
def library() -> Library:
    """All functions of Kubernetes 1.36."""
    from quorate.kube.cel import extensions, kubernetes, standard

    return merged(
        standard.library(),
        standard.conversion_library(),
        standard.time_library(),
        extensions.string_library(),
        extensions.list_library(),
        kubernetes.library(),
        kubernetes.authorizer_library(),
    )


def compile_text(
    source: str, variables: Mapping[str, Type], extra: Library | None = None, messages: frozenset[str] = frozenset()
) -> Program:
    """Compile an expression. Raises CompileError with Kubernetes' message.

    `extra` are additional functions, `messages` the types of objects that it can create (cel.messages).
    """
    compiler = Compiler(variables, merged(library(), extra) if extra else library(), messages)
    tree = parse(source)
    checked = compiler.compile(source, tree)
    return Program(
        checked.type, frozenset(compiler.uses), checked.run, CheckedAst(tree, compiler.types, compiler.calls)
    )
