"""Whether a webhook or policy matches a request: rules, scopes, selectors, equivalent versions.

(Kubernetes: apiserver/pkg/admission/plugin/webhook/predicates, apiserver/pkg/admission/plugin/policy/matching.)
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.cel.program import CelError, Program
from quorate.kube.cel.types import BOOL, Type
from quorate.kube.objects import labels_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic.expressions import compiled
from quorate.simulator.apiserver.validation.errors import aggregate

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
