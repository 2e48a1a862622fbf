"""Types and compilation of CEL expressions in webhooks and policies (Kubernetes: apiserver/pkg/admission/plugin/cel/compile.go)."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.cel import compiler as messages
from quorate.kube.cel import kubernetes as authorization
from quorate.kube.cel.kubernetes import AccessCheck
from quorate.kube.cel.kubernetes_types import namespace_type, request_type
from quorate.kube.cel.program import CompileError, Program, compile_text
from quorate.kube.cel.types import DYN, NULL, Type, list_of
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.access.user import User, service_account_username, user_named
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

VARIABLES = "variables"
MADE = frozenset({messages.OBJECT, messages.PATCH})
"""Message types that expressions of mutating policies can create."""
APPLY_RESULT, PATCH_RESULT = messages.type_of(messages.OBJECT), list_of(messages.type_of(messages.PATCH))


@cache
def of_webhooks() -> Mapping[str, Type]:
    return {"object": DYN, "oldObject": DYN, "request": request_type(), **authorization.VARIABLES}


@cache
def of_policies(params: bool) -> Mapping[str, Type]:
    """Return the variables of policies. `params`: whether the policy has a paramKind."""
    variables = {**of_webhooks(), "namespaceObject": namespace_type()}
    return {**variables, "params": DYN} if params else variables


def without_authorizer(known: Mapping[str, Type]) -> Mapping[str, Type]:
    """Return the variables without the authorizer, which a messageExpression cannot use."""
    return {name: type for name, type in known.items() if name not in authorization.VARIABLES}


def with_variables(known: Mapping[str, Type], declared: Mapping[str, Type]) -> Mapping[str, Type]:
    """Add a policy's own variables, by name."""
    return {**known, VARIABLES: Type("object", name="kubernetes.variables", fields=dict(declared), nullable=True)}


def compiled(source: str, known: Mapping[str, Type], result: Type | None, mutating: bool = False) -> Program | str:
    """Compile an expression; return an error message if that fails.

    result     the type that the expression must have; None for any
    mutating   whether it can create objects
    """
    try:
        program = compile_text(source, known, *((messages.library(), MADE) if mutating else ()))
    except CompileError as error:
        return f"compilation failed: {error}"
    if result == PATCH_RESULT and program.type == list_of(DYN):
        return program  # a list that may be empty
    if result is not None and program.type != result:
        return f"must evaluate to {result} but got {program.type}"
    return program


def checked(source: str, known: Mapping[str, Type], results: Sequence[Type], mutating: bool = False) -> str:
    """Return Kubernetes' error message for an expression that must have one of these types; "" if it is valid."""
    program = compiled(source, known, results[0] if len(results) == 1 else None, mutating)
    if isinstance(program, str):
        return program
    if len(results) > 1 and program.type not in results:
        return f"must evaluate to one of [{' '.join('null_type' if r == NULL else str(r) for r in results)}]"
    return ""


class Values(dict[str, Any]):
    """A policy's variables. Each is evaluated at its first use."""

    def __init__(self, work: Mapping[str, Callable[[], Any]]) -> None:
        super().__init__()
        self._work = work

    def __missing__(self, name: str) -> Any:
        found = self[name] = self._work[name]()
        return found

    def get(self, name: str, default: Any = None) -> Any:
        return self[name] if name in self._work else default

    def __contains__(self, name: object) -> bool:
        return name in self._work

    def __iter__(self) -> Iterator[str]:
        return iter(self._work)

    def __len__(self) -> int:
        return len(self._work)


# The `authorizer` variable of CEL expressions: permission checks with the API server's own authorizer.


def _decide(authorizer: Authorizer, user: User, question: AccessCheck) -> tuple[bool, str]:
    """Check a permission of the requesting user or of a service account."""
    if question.service_account is not None:
        user = user_named(service_account_username(*question.service_account))
    if question.path:
        return authorizer.decide(user, Attributes(question.verb, question.path))
    target = question.resource, question.subresource, question.name, question.namespace
    return authorizer.decide(user, Attributes(question.verb, "", question.group, "*", *target))


def request_variables(attributes: AdmissionAttributes, request: Obj) -> dict[str, Any]:
    """Return the values of `of_webhooks` from an AdmissionRequest; those of the authorizer only if there is one."""
    variables = {"object": request.pop("object"), "oldObject": request.pop("oldObject"), "request": request}
    if attributes.authorizer is None:
        return variables
    resource = attributes.request_kind or attributes.resource
    answer = partial(_decide, attributes.authorizer, attributes.user)
    return variables | authorization.scope(
        answer, resource.group, resource.plural, attributes.subresource, attributes.namespace, attributes.name
    )
