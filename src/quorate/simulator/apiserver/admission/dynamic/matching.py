"""The CEL expressions of webhooks and policies, and whether one of these matches a request."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.cel import compiler as messages
from quorate.kube.cel import kubernetes as authorization
from quorate.kube.cel.kubernetes import AccessCheck
from quorate.kube.cel.kubernetes_types import namespace_type, request_type
from quorate.kube.cel.program import CelError, CompileError, Program, compile_text
from quorate.kube.cel.types import BOOL, DYN, NULL, Type, list_of
from quorate.kube.objects import labels_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.access.user import User, service_account_username, user_named
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.validation.errors import aggregate

# Types and compilation of CEL expressions in webhooks and policies (Kubernetes: apiserver/pkg/admission/plugin/cel/compile.go).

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


# Whether a webhook or policy matches a request: rules, scopes, selectors, equivalent versions.
#
# (Kubernetes: apiserver/pkg/admission/plugin/webhook/predicates, apiserver/pkg/admission/plugin/policy/matching.)

GROUP = "admissionregistration.k8s.io"
EXEMPT = frozenset(
    {
        "validatingwebhookconfigurations",
        "mutatingwebhookconfigurations",
        "validatingadmissionpolicies",
        "validatingadmissionpolicybindings",
        "mutatingadmissionpolicies",
        "mutatingadmissionpolicybindings",
    }
)
"""Resources that no webhook or policy applies to. Otherwise a broken configuration could block its own repair."""
SEVERAL = frozenset({"events", "horizontalpodautoscalers"})
"""Built-in resources that are served at more than one version or group."""


def is_exempt(attributes: AdmissionAttributes) -> bool:
    return attributes.resource.group == GROUP and attributes.resource.plural in EXEMPT


def matching_kind(
    mapper: RESTMapper, attributes: AdmissionAttributes, rules: Iterable[Obj], policy: str | None
) -> APIResource | None:
    """Return the kind by which a rule matches this request, or None.

    That is the requested kind, or with matchPolicy Equivalent another version of it.
    """
    rules = tuple(rules)
    requested = attributes.request_kind or attributes.resource
    if any(_rule_matches(rule, attributes, requested) for rule in rules):
        return requested
    if policy == "Exact":
        return None
    for other in _equivalents(mapper, requested):
        if any(_rule_matches(rule, attributes, other) for rule in rules):
            return other
    return None


def _equivalents(mapper: RESTMapper, resource: APIResource) -> list[APIResource]:
    if resource.custom is not None:
        return [
            k for k in mapper.in_group(resource.group) if k.plural == resource.plural and k.version != resource.version
        ]
    if resource.plural not in SEVERAL:
        return []
    return [k for k in mapper.all() if k.stored_resource == resource.stored_resource and k is not resource]


def _rule_matches(rule: Obj, attributes: AdmissionAttributes, resource: APIResource) -> bool:
    return (
        _is_in_scope(rule.get("scope") or "*", attributes)
        and _names(rule.get("operations"), attributes.operation)
        and _names(rule.get("apiGroups"), resource.group)
        and _names(rule.get("apiVersions"), resource.version)
        and any(_is_resource(r, resource.plural, attributes.subresource) for r in rule.get("resources") or ())
        and (not rule.get("resourceNames") or attributes.name in rule["resourceNames"])
    )


def _names(values: Any, value: str) -> bool:
    return "*" in (values or ()) or value in (values or ())


def _is_resource(values: str, plural: str, subresource: str) -> bool:
    resource, _, part = values.partition("/")
    return resource in ("*", plural) and part in ("*", subresource)


def _is_in_scope(scope: str, attributes: AdmissionAttributes) -> bool:
    """Whether the scope of a rule matches. A Namespace is cluster-scoped."""
    if scope == "*":
        return True
    return (scope == "Namespaced") == bool(attributes.namespace)


def selects_namespace(spec: Obj | None, attributes: AdmissionAttributes, reader: Reader) -> bool:
    """Whether a namespaceSelector matches. It matches every cluster-scoped object, but a Namespace by its own labels."""
    if not spec or not (spec.get("matchLabels") or spec.get("matchExpressions")):
        return True
    if attributes.resource.group_resource == "namespaces":
        found = attributes.obj if attributes.obj is not None and not attributes.subresource else attributes.old
    elif not attributes.namespace:
        return True
    else:
        found = reader.get("namespaces", "", attributes.namespace)
    return matches(spec, labels_of(found or {}))


def is_selected(spec: Obj, attributes: AdmissionAttributes, reader: Reader) -> bool:
    """Whether both selectors of a webhook or of match constraints match."""
    in_namespace = selects_namespace(spec.get("namespaceSelector"), attributes, reader)
    return in_namespace and selects_object(spec.get("objectSelector"), attributes)


def selects_object(spec: Obj | None, attributes: AdmissionAttributes) -> bool:
    """Whether an objectSelector matches the new or the old object."""
    if not spec or not (spec.get("matchLabels") or spec.get("matchExpressions")):
        return True
    return any(o is not None and matches(spec, labels_of(o)) for o in (attributes.obj, attributes.old))


# matchConditions: CEL expressions that decide whether a webhook or policy applies to a request.
#
# (Kubernetes: apiserver/pkg/admission/plugin/webhook/matchconditions.)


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
        raise MatchConditionError(aggregate(errors))
    return not errors
