"""Whether a webhook or policy matches a request: rules, scopes, selectors, equivalent versions.

(Kubernetes: apiserver/pkg/admission/plugin/webhook/predicates, apiserver/pkg/admission/plugin/policy/matching.)
"""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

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
    mapper: RESTMapper, attributes: AdmissionAttributes, rules: Iterable[Obj], policy: str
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
    return matches(spec, ((found or {}).get("metadata") or {}).get("labels"))


def selects_object(spec: Obj | None, attributes: AdmissionAttributes) -> bool:
    """Whether an objectSelector matches the new or the old object."""
    if not spec or not (spec.get("matchLabels") or spec.get("matchExpressions")):
        return True
    return any(
        o is not None and matches(spec, (o.get("metadata") or {}).get("labels"))
        for o in (attributes.obj, attributes.old)
    )
