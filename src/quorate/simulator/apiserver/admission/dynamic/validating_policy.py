"""Compiled ValidatingAdmissionPolicies (Kubernetes: apiserver/pkg/admission/plugin/policy/validating)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.cel.program import CelError
from quorate.kube.cel.types import BOOL, DYN, STRING, Type
from quorate.kube.objects import field_at, name_of
from quorate.simulator.apiserver.admission.dynamic.expressions import (
    APPLY_RESULT,
    PATCH_RESULT,
    Values,
    compiled,
    of_policies,
    with_variables,
    without_authorizer,
)
from quorate.simulator.apiserver.admission.dynamic.matching import (
    Expression,
    MatchConditionError,
    all_true,
    compile_conditions,
)

MAX_MESSAGE_BYTES = 5 * 1024


@dataclass(frozen=True, slots=True)
class Validation:
    """One of a policy's validations. `message` is its messageExpression, if there is one."""

    spec: Obj
    expression: Expression
    message: Expression | None


@dataclass(frozen=True, slots=True)
class PolicyDenial:
    """A validation that failed. `reason` is "" if it could not be evaluated."""

    message: str
    reason: str = ""


@dataclass(frozen=True, slots=True, eq=False)
class Policy:
    """A compiled validating or mutating policy and its bindings.

    fails       whether failurePolicy is Fail
    mutations   (whether it is a JSON patch, its expression), in order
    """

    name: str
    spec: Obj
    fails: bool
    conditions: tuple[Expression, ...]
    variables: tuple[tuple[str, Expression], ...]
    validations: tuple[Validation, ...]
    mutations: tuple[tuple[bool, Expression], ...]
    bindings: tuple[Obj, ...]

    def with_own_variables(self, variables: dict[str, Any]) -> dict[str, Any]:
        scope = dict(variables)
        scope["variables"] = Values({name: partial(expression.value, scope) for name, expression in self.variables})
        return scope


def compile_policy(policy: Obj, bindings: Sequence[Obj], mutating: bool) -> Policy:
    """Compile a policy. An expression with an error raises only when it is evaluated."""
    spec = policy["spec"]
    known = of_policies(bool(spec.get("paramKind")))
    variables, all_variables = compile_variables(spec.get("variables"), known, mutating)
    validations = tuple(
        Validation(
            validation,
            Expression(validation["expression"], compiled(validation["expression"], all_variables, BOOL)),
            Expression(message_source, compiled(message_source, without_authorizer(all_variables), STRING))
            if (message_source := validation.get("messageExpression"))
            else None,
        )
        for validation in spec.get("validations") or ()
    )
    mutations = []
    for mutation in spec.get("mutations") or ():
        is_patch = mutation.get("patchType") == "JSONPatch"
        source = field_at(mutation, "jsonPatch" if is_patch else "applyConfiguration").get("expression") or ""
        result = PATCH_RESULT if is_patch else APPLY_RESULT
        mutations.append((is_patch, Expression(source, compiled(source, all_variables, result, mutating=True))))
    conditions = compile_conditions(spec.get("matchConditions"), known)
    fails = spec.get("failurePolicy") != "Ignore"
    return Policy(name_of(policy), spec, fails, conditions, variables, validations, tuple(mutations), tuple(bindings))


def compile_variables(
    variables: Sequence[Obj] | None, known: Mapping[str, Type], mutating: bool = False
) -> tuple[tuple[tuple[str, Expression], ...], Mapping[str, Type]]:
    """Return (the variables, the types with them added). Each variable can use those before it."""
    types: dict[str, Type] = {}
    expressions: list[tuple[str, Expression]] = []
    for variable in variables or ():
        name, source = variable["name"], variable["expression"]
        program = compiled(source, with_variables(known, types), None, mutating)
        expressions.append((name, Expression(source, program)))
        types[name] = DYN if isinstance(program, str) else program.type
    return tuple(expressions), with_variables(known, types)


def evaluate(policy: Policy, variables: dict[str, Any]) -> list[PolicyDenial]:
    """Return the validations that deny the request. `variables` has a value for each name in `of_policies`."""
    try:
        if not all_true(policy.conditions, variables, policy.fails):
            return []
    except MatchConditionError as error:
        return [PolicyDenial(str(error))]
    all_variables = policy.with_own_variables(variables)
    out: list[PolicyDenial] = []
    for validation in policy.validations:
        try:
            passed = validation.expression.value(all_variables)
        except CelError as error:
            if policy.fails:
                out.append(PolicyDenial(str(error)))
            continue
        if passed is not True:
            out.append(PolicyDenial(_message(validation, all_variables), validation.spec.get("reason") or "Invalid"))
    return out


def _message(validation: Validation, variables: dict[str, Any]) -> str:
    """Return the value of messageExpression, else the message, else the expression itself."""
    if validation.message is not None:
        try:
            text = validation.message.value(variables)
        except CelError:
            text = None
        if isinstance(text, str):
            text = text.strip()
            if text and len(text.encode()) <= MAX_MESSAGE_BYTES and "\n" not in text:
                return text
    given = (validation.spec.get("message") or "").strip()
    return given or f"failed expression: {validation.spec['expression'].strip()}"
