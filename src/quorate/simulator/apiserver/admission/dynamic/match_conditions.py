"""matchConditions: CEL expressions that decide whether a webhook or policy applies to a request.

(Kubernetes: apiserver/pkg/admission/plugin/webhook/matchconditions.)
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.cel.program import CelError, Program
from quorate.kube.cel.types import BOOL, Type
from quorate.simulator.apiserver.admission.dynamic.expressions import compiled


class MatchConditionError(Exception):
    """The conditions could not be evaluated, and the failurePolicy is Fail."""


@dataclass(frozen=True, slots=True)
class Expression:
    """A CEL expression. `program` is the error message if it did not compile."""

    source: str
    program: Program | str

    def value(self, scope: dict[str, Any]) -> Any:
        """Evaluate the expression. Raises CelError with the message of Kubernetes."""
        if isinstance(self.program, str):
            raise CelError(f"compilation error: {self.program}")
        try:
            return self.program.run(scope)
        except CelError as error:
            raise CelError(f"expression '{self.source}' resulted in error: {error}") from None


def compile_conditions(specs: Sequence[Obj] | None, types: Mapping[str, Type]) -> tuple[Expression, ...]:
    return tuple(Expression(c["expression"], compiled(c["expression"], types, BOOL)) for c in specs or ())


def all_true(conditions: Sequence[Expression], scope: dict[str, Any], fails: bool) -> bool:
    """Whether all conditions are true. A false one wins over errors.

    `fails`: raise MatchConditionError on errors instead of returning False.
    """
    errors: list[str] = []
    for condition in conditions:
        try:
            if condition.value(scope) is not True:
                return False
        except CelError as error:
            errors.append(str(error))
    if errors and fails:
        errors = list(dict.fromkeys(errors))
        raise MatchConditionError(errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]")
    return not errors
