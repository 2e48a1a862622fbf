"""Shared validation of admission policies and their bindings (Kubernetes: pkg/apis/admissionregistration/validation)."""

import re
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.names import dns1035_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    path_segment_errors,
    required,
    too_many,
)
from quorate.simulator.apiserver.validation.selectors import label_selector

# Rules and conditions of webhooks and policies (Kubernetes: pkg/apis/admissionregistration/validation).

if TYPE_CHECKING:
    from quorate.kube.cel.types import Type

OPERATIONS = ("*", "CONNECT", "CREATE", "DELETE", "UPDATE")
SCOPES = ("*", "Cluster", "Namespaced")
FAILURE_POLICIES = ("Fail", "Ignore")
MATCH_POLICIES = ("Equivalent", "Exact")
MAX_CONDITIONS = 64


def rule_with_operations(rule: Obj, at: str) -> list[FieldError]:
    operations = rule.get("operations") or []
    errors: list[FieldError] = []
    if not operations:
        errors.append(required(f"{at}.operations"))
    if len(operations) > 1 and "*" in operations:
        errors.append(invalid(f"{at}.operations", operations, "if '*' is present, must not specify other operations"))
    for i, operation in enumerate(operations):
        if operation not in OPERATIONS:
            errors.append(not_supported(f"{at}.operations[{i}]", operation, OPERATIONS))
    return errors + _rule(rule, at)


def _rule(rule: Obj, at: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for field, what in (("apiGroups", "API groups"), ("apiVersions", "API versions")):
        values = rule.get(field) or []
        if not values:
            errors.append(required(f"{at}.{field}"))
        if len(values) > 1 and "*" in values:
            errors.append(invalid(f"{at}.{field}", values, f"if '*' is present, must not specify other {what}"))
    errors += [required(f"{at}.apiVersions[{i}]") for i, v in enumerate(rule.get("apiVersions") or ()) if not v]
    errors += _resources(rule.get("resources") or [], f"{at}.resources")
    scope = rule.get("scope")
    if scope is not None and scope not in SCOPES:
        errors.append(not_supported(f"{at}.scope", scope, SCOPES))
    return errors


def _resources(resources: Sequence[str], at: str) -> list[FieldError]:
    errors: list[FieldError] = [] if resources else [required(at)]
    every_part: set[str] = set()
    part_of_all: set[str] = set()
    plain = False
    for i, resource in enumerate(resources):
        if not resource:
            errors.append(required(f"{at}[{i}]"))
            continue
        name, slash, part = resource.partition("/")
        if not slash:
            plain = resource != "*"
            continue
        if name in every_part:
            errors.append(invalid(f"{at}[{i}]", resource, f"if '{name}/*' is present, must not specify {resource}"))
        if part in part_of_all:
            errors.append(invalid(f"{at}[{i}]", resource, f"if '*/{part}' is present, must not specify {resource}"))
        if part == "*":
            every_part.add(name)
        if name == "*":
            part_of_all.add(part)
    if len(resources) > 1 and "*/*" in resources:
        errors.append(invalid(at, list(resources), "if '*/*' is present, must not specify other resources"))
    if "*" in resources and plain:
        detail = "if '*' is present, must not specify other resources without subresources"
        errors.append(invalid(at, list(resources), detail))
    return errors


def match_resources(resources: Obj | None, at: str) -> list[FieldError]:
    """Validate matchConstraints of a policy or matchResources of a binding. They have their defaults."""
    if resources is None:
        return []
    errors: list[FieldError] = []
    policy = resources.get("matchPolicy")
    if policy is None:
        errors.append(required(f"{at}.matchPolicy"))
    elif policy not in MATCH_POLICIES:
        errors.append(not_supported(f"{at}.matchPolicy", policy, MATCH_POLICIES))
    for field in ("namespaceSelector", "objectSelector"):
        errors += (
            [required(f"{at}.{field}")]
            if resources.get(field) is None
            else label_selector(f"{at}.{field}", resources[field])
        )
    for field in ("resourceRules", "excludeResourceRules"):
        for i, rule in enumerate(resources.get(field) or ()):
            errors += _named_rule(rule, f"{at}.{field}[{i}]")
    return errors


def _named_rule(rule: Obj, at: str) -> list[FieldError]:
    errors: list[FieldError] = []
    names = rule.get("resourceNames") or []
    for i, name in enumerate(names):
        errors += each_invalid(f"{at}.resourceNames[{i}]", name, path_segment_errors(name))
        if name in names[:i]:
            errors.append(duplicate(f"{at}.resourceNames[{i}]", name))
    return errors + rule_with_operations(rule, at)


def match_conditions(conditions: Sequence[Obj] | None, at: str, params: bool | None) -> list[FieldError]:
    """Validate match conditions. `params`: whether a policy has params; None for a webhook."""
    conditions = conditions or ()
    errors: list[FieldError] = []
    if len(conditions) > MAX_CONDITIONS:
        errors.append(too_many(at, len(conditions), MAX_CONDITIONS))
    names: set[str] = set()
    for i, condition in enumerate(conditions):
        text, name = (condition.get("expression") or "").strip(), condition.get("name") or ""
        field = f"{at}[{i}]"
        errors += [required(f"{field}.expression")] if not text else _condition(text, f"{field}.expression", params)
        errors += meta.label_name(f"{field}.name", name) if name else [required(f"{field}.name")]
        if name and name in names:
            errors.append(duplicate(f"{field}.name", name))
        names.add(name)
    return errors


def _condition(text: str, field: str, params: bool | None) -> list[FieldError]:
    from quorate.kube.cel.types import BOOL
    from quorate.simulator.apiserver.admission.dynamic.expressions import of_policies, of_webhooks

    return expression(text, field, of_webhooks() if params is None else of_policies(params), BOOL)


def expression(
    text: str, field: str, known: "Mapping[str, Type]", *results: "Type", mutating: bool = False
) -> list[FieldError]:
    """Validate a CEL expression. It must have one of the types `results` (none: any). `mutating`: it may construct objects."""
    from quorate.simulator.apiserver.admission.dynamic.expressions import checked

    message = checked(text, known, results, mutating)
    return [invalid(field, text, message)] if message else []


if TYPE_CHECKING:
    from quorate.kube.cel.types import Type

_IDENTIFIER = re.compile(r"[_a-zA-Z][_a-zA-Z0-9]*")
_RESERVED = frozenset(
    {
        "true",
        "false",
        "null",
        "in",
        "as",
        "break",
        "const",
        "continue",
        "else",
        "for",
        "function",
        "if",
        "import",
        "let",
        "loop",
        "package",
        "namespace",
        "return",
        "var",
        "void",
        "while",
    }
)
NOT_FOUND_ACTIONS = ("Deny", "Allow")


def common_fields(spec: Obj) -> list[FieldError]:
    """Validate the fields that validating and mutating policies share."""
    errors: list[FieldError] = []
    policy = spec.get("failurePolicy")
    if policy is None:
        errors.append(required("spec.failurePolicy"))
    elif policy not in FAILURE_POLICIES:
        errors.append(not_supported("spec.failurePolicy", policy, FAILURE_POLICIES))
    if spec.get("paramKind") is not None:
        errors += _param_kind(spec["paramKind"])
    constraints = spec.get("matchConstraints")
    if constraints is None:
        errors.append(required("spec.matchConstraints"))
    else:
        errors += match_resources(constraints, "spec.matchConstraints")
        if not constraints.get("resourceRules"):
            errors.append(required("spec.matchConstraints.resourceRules"))
    has_params = spec.get("paramKind") is not None
    return errors + match_conditions(spec.get("matchConditions"), "spec.matchConditions", has_params)


def _param_kind(kind: Obj) -> list[FieldError]:
    at, errors = "spec.paramKind", list[FieldError]()
    text = kind.get("apiVersion") or ""
    if not text:
        errors.append(required(f"{at}.apiVersion"))
    elif text.count("/") > 1:
        errors.append(invalid(f"{at}.apiVersion", text, f"unexpected GroupVersion string: {text}"))
    else:
        group, _, version = text.rpartition("/")
        if group and (messages := dns1123_subdomain_errors(group)):
            errors.append(invalid(f"{at}.apiVersion", group, ",".join(messages)))
        if not version:
            errors.append(invalid(f"{at}.apiVersion", text, "version must be specified"))
        elif messages := dns1035_label_errors(version):
            errors.append(invalid(f"{at}.apiVersion", version, ",".join(messages)))
    name = kind.get("kind") or ""
    if not name:
        errors.append(required(f"{at}.kind"))
    elif messages := dns1035_label_errors(name.lower()):
        detail = f"may have mixed case, but should otherwise match: {','.join(messages)}"
        errors.append(invalid(f"{at}.kind", name, detail))
    return errors


def expression_types(spec: Obj, mutating: bool = False) -> "Mapping[str, Type]":
    """Return the CEL types of all names that the policy's expressions can use, its own variables included."""
    from quorate.simulator.apiserver.admission.dynamic.expressions import of_policies
    from quorate.simulator.apiserver.admission.dynamic.validating_policy import compile_variables

    return compile_variables(named_variables(spec), of_policies(spec.get("paramKind") is not None), mutating)[1]


def named_variables(spec: Obj) -> list[Obj]:
    return [v for v in spec.get("variables") or () if v.get("name") and v.get("expression")]


def variables(spec: Obj, mutating: bool = False) -> list[FieldError]:
    from quorate.simulator.apiserver.admission.dynamic.expressions import of_policies
    from quorate.simulator.apiserver.admission.dynamic.validating_policy import compile_variables

    errors: list[FieldError] = []
    base = of_policies(spec.get("paramKind") is not None)
    for i, variable in enumerate(spec.get("variables") or ()):
        at, name, text = f"spec.variables[{i}]", variable.get("name") or "", variable.get("expression") or ""
        if not name.strip():
            errors.append(required(f"{at}.name", "name is not specified"))
        elif not _IDENTIFIER.fullmatch(name) or name in _RESERVED:
            errors.append(invalid(f"{at}.name", name, "name is not a valid CEL identifier"))
        if not text.strip():
            errors.append(required(f"{at}.expression", "expression is not specified"))
        else:
            preceding = named_variables({"variables": (spec.get("variables") or [])[:i]})
            errors += expression(
                text, f"{at}.expression", compile_variables(preceding, base, mutating)[1], mutating=mutating
            )
    return errors


def binding(spec: Obj) -> list[FieldError]:
    """Validate the spec of a binding. Kubernetes misspells the path of matchResources."""
    name = spec.get("policyName") or ""
    errors = (
        each_invalid("spec.policyName", name, dns1123_subdomain_errors(name)) if name else [required("spec.policyName")]
    )
    return errors + _param_ref(spec.get("paramRef")) + match_resources(spec.get("matchResources"), "spec.matchResouces")


def _param_ref(ref: Obj | None) -> list[FieldError]:
    if ref is None:
        return []
    at, errors = "spec.paramRef", list[FieldError]()
    name, chosen = ref.get("name") or "", ref.get("selector")
    both = "name and selector are mutually exclusive"
    if name:
        errors += each_invalid(f"{at}.name", name, path_segment_errors(name))
        if chosen is not None:
            errors.append(forbidden(f"{at}.name", both))
    if chosen is not None:
        errors += label_selector(f"{at}.selector", chosen)
        if name:
            errors.append(forbidden(f"{at}.selector", both))
    if not name and chosen is None:
        errors.append(required(at, "one of name or selector must be specified"))
    action = ref.get("parameterNotFoundAction")
    if not action:
        errors.append(required(f"{at}.parameterNotFoundAction"))
    elif action not in NOT_FOUND_ACTIONS:
        errors.append(not_supported(f"{at}.parameterNotFoundAction", action, NOT_FOUND_ACTIONS))
    return errors
