"""Validation of tolerations and affinity (core/validation, ValidateTolerations and validateAffinity)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, label_value_errors, qualified_name_errors
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    required,
)
from quorate.simulator.apiserver.validation.selectors import label_selector, operator_and_values

EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"]
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_NODE_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt")
_IN_BOTH = "exists in both matchLabelKeys and "


def tolerations(field: str, tolerations: Sequence[Obj] | None) -> list[FieldError]:
    if not tolerations:
        return []
    errors: list[FieldError] = []
    for i, toleration in enumerate(tolerations):
        key, operator = toleration.get("key"), toleration.get("operator", "")
        effect, value = toleration.get("effect", ""), toleration.get("value", "")
        if key:
            messages = qualified_name_errors(key)
            if messages:
                errors += each_invalid(f"{field}[{i}].key", key, messages)
        elif operator != "Exists":
            detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
            errors.append(invalid(f"{field}[{i}].operator", operator, detail))
        if effect != "NoExecute" and toleration.get("tolerationSeconds") is not None:
            detail = "effect must be 'NoExecute' when `tolerationSeconds` is set"
            errors.append(invalid(f"{field}[{i}].effect", effect, detail))
        if operator in ("Equal", ""):
            messages = label_value_errors(value)
            if messages:
                errors.append(invalid(f"{field}[{i}].operator", value, ";".join(messages)))
        elif operator != "Exists":
            errors.append(not_supported(f"{field}[{i}].operator", operator, ["Equal", "Exists"]))
        elif value:
            detail = "value must be empty when `operator` is 'Exists'"
            # As Kubernetes prints its internal struct.
            shown = {
                "Key": key or "",
                "Operator": operator,
                "Value": value,
                "Effect": effect,
                "TolerationSeconds": toleration.get("tolerationSeconds"),
            }
            errors.append(invalid(f"{field}[{i}].operator", shown, detail))
        if effect and effect not in EFFECTS:
            errors.append(not_supported(f"{field}[{i}].effect", effect, EFFECTS))
    return errors


def affinity(field: str, affinity: Obj | None) -> list[FieldError]:
    if not affinity:
        return []
    errors: list[FieldError] = []
    if affinity.get("nodeAffinity"):
        errors += _node_affinity(f"{field}.nodeAffinity", affinity["nodeAffinity"])
    for name in ("podAffinity", "podAntiAffinity"):
        if affinity.get(name):
            errors += _pod_affinity(f"{field}.{name}", affinity[name])
    return errors


def _weight(field: str, weight: int) -> list[FieldError]:
    return [] if 1 <= weight <= 100 else [invalid(f"{field}.weight", weight, "must be in the range 1-100")]


def _node_affinity(field: str, node_affinity: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    if node_affinity.get(REQUIRED) is not None:
        errors += node_selector(f"{field}.{REQUIRED}", node_affinity[REQUIRED])
    for i, term in enumerate(node_affinity.get(PREFERRED) or ()):
        at = f"{field}.{PREFERRED}[{i}]"
        errors += _weight(at, term.get("weight", 0))
        errors += node_term(f"{at}.preference", term.get("preference") or {}, any_value=True)
    return errors


def node_selector(field: str, selector: Obj) -> list[FieldError]:
    """Validate a NodeSelector, which needs at least one term."""
    terms = selector.get("nodeSelectorTerms")
    if not terms:
        return [required(f"{field}.nodeSelectorTerms", "must have at least one node selector term")]
    errors: list[FieldError] = []
    for i, term in enumerate(terms):
        errors += node_term(f"{field}.nodeSelectorTerms[{i}]", term)
    return errors


def node_term(field: str, term: Obj, any_value: bool = False) -> list[FieldError]:
    """Validate a term. `any_value`: allow values that no label can have, as for preferences."""
    errors: list[FieldError] = []
    for i, expression in enumerate(term.get("matchExpressions") or ()):
        errors += _expression(f"{field}.matchExpressions[{i}]", expression, any_value)
    for i, expression in enumerate(term.get("matchFields") or ()):
        errors += _field_expression(f"{field}.matchFields[{i}]", expression)
    return errors


def _expression(field: str, expression: Obj, any_value: bool) -> list[FieldError]:
    operator, values = expression.get("operator", ""), expression.get("values") or ()
    errors = operator_and_values(field, operator, len(values))
    if operator not in _NODE_OPERATORS:
        errors.append(invalid(f"{field}.operator", operator, "not a valid selector operator"))
    elif operator in ("Gt", "Lt") and len(values) != 1:
        detail = "must be specified single value when `operator` is 'Lt' or 'Gt'"
        errors.append(required(f"{field}.values", detail))
    errors += meta.label_name(f"{field}.key", expression.get("key", ""))
    if not any_value:
        for i, value in enumerate(values):
            errors += each_invalid(f"{field}.values[{i}]", value, label_value_errors(value))
    return errors


def _field_expression(field: str, expression: Obj) -> list[FieldError]:
    """Validate a matchFields expression: only metadata.name is supported."""
    operator, values, key = expression.get("operator", ""), expression.get("values") or (), expression.get("key", "")
    errors: list[FieldError] = []
    if operator not in ("In", "NotIn"):
        errors.append(invalid(f"{field}.operator", operator, "not a valid selector operator"))
    elif len(values) != 1:
        detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
        errors.append(required(f"{field}.values", detail))
    if key != "metadata.name":
        return [*errors, invalid(f"{field}.key", key, "not a valid field selector key")]
    for i, value in enumerate(values):
        errors += each_invalid(f"{field}.values[{i}]", value, dns1123_subdomain_errors(value))
    return errors


def _pod_affinity(field: str, pod_affinity: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, term in enumerate(pod_affinity.get(REQUIRED) or ()):
        errors += _pod_term(f"{field}.{REQUIRED}[{i}]", term)
    for i, weighted in enumerate(pod_affinity.get(PREFERRED) or ()):
        at = f"{field}.{PREFERRED}[{i}]"
        errors += _weight(at, weighted.get("weight", 0))
        errors += _pod_term(f"{at}.podAffinityTerm", weighted.get("podAffinityTerm") or {})
    return errors


def _pod_term(field: str, term: Obj) -> list[FieldError]:
    errors = label_selector(f"{field}.labelSelector", term.get("labelSelector"))
    errors += label_selector(f"{field}.namespaceSelector", term.get("namespaceSelector"))
    for name in term.get("namespaces") or ():
        errors += each_invalid(f"{field}.namespace", name, dns1123_label_errors(name))
    if "matchLabelKeys" in term or "mismatchLabelKeys" in term:
        errors += label_keys(field, term)
    key = term.get("topologyKey", "")
    if not key:
        errors.append(required(f"{field}.topologyKey", "can not be empty"))
    return errors + each_invalid(f"{field}.topologyKey", key, qualified_name_errors(key))


def label_keys(field: str, term: Obj) -> list[FieldError]:
    """Validate matchLabelKeys and mismatchLabelKeys. Their values come from the pod, so the selector may not use the same keys."""
    keys, others = term.get("matchLabelKeys") or [], term.get("mismatchLabelKeys") or []
    selector = term.get("labelSelector")
    errors: list[FieldError] = []
    for name, names in (("matchLabelKeys", keys), ("mismatchLabelKeys", others)):
        if names and selector is None:
            errors.append(forbidden(f"{field}.{name}", "must not be specified when labelSelector is not set"))
        elif names:
            errors += [e for i, key in enumerate(names) for e in meta.label_name(f"{field}.{name}[{i}]", key)]
    seen = set((selector or {}).get("matchLabels") or ())
    for expression in (selector or {}).get("matchExpressions") or ():
        # The API server has added one expression for each key; a second one is the client's.
        key = expression.get("key", "")
        if key in keys and key in seen:
            errors.append(invalid(f"{field}[{keys.index(key)}]", key, f"{_IN_BOTH}labelSelector"))
        seen.add(key)
    return errors + [
        invalid(f"{field}.matchLabelKeys[{i}]", key, f"{_IN_BOTH}mismatchLabelKeys")
        for i, key in enumerate(keys)
        if key in others
    ]


# Validation of topology spread constraints (core/validation, validateTopologySpreadConstraints).

ACTIONS = ["DoNotSchedule", "ScheduleAnyway"]
_POLICIES = ["Honor", "Ignore"]
_POSITIVE = "must be greater than zero"


def spread_constraints(field: str, constraints: Sequence[Obj] | None) -> list[FieldError]:
    if not constraints:
        return []
    errors: list[FieldError] = []
    for i, constraint in enumerate(constraints):
        at = f"{field}[{i}]"
        skew, action = constraint.get("maxSkew", 0), constraint.get("whenUnsatisfiable", "")
        key = constraint.get("topologyKey", "")
        if skew <= 0:
            errors.append(invalid(f"{at}.maxSkew", skew, _POSITIVE))
        if not key:
            errors.append(required(f"{at}.topologyKey", "can not be empty"))
        if action not in ACTIONS:
            errors.append(not_supported(f"{at}.whenUnsatisfiable", action, ACTIONS))
        later = ((c.get("topologyKey", ""), c.get("whenUnsatisfiable", "")) for c in constraints[i + 1 :])
        if (key, action) in later:
            errors.append(duplicate(f"{at}.{{topologyKey, whenUnsatisfiable}}", f"{{{key}, {action}}}"))
        domains = constraint.get("minDomains")
        if domains is not None:
            errors += _domains(f"{at}.minDomains", domains, action)
        for name in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
            if constraint.get(name) is not None and constraint[name] not in _POLICIES:
                errors.append(not_supported(f"{at}.{name}", constraint[name], _POLICIES))
        if constraint.get("matchLabelKeys"):
            errors += label_keys(at, constraint)
        errors += label_selector(f"{at}.labelSelector", constraint.get("labelSelector"))
    return errors


def _domains(field: str, minimum: int, action: str) -> list[FieldError]:
    errors = [] if minimum > 0 else [invalid(field, minimum, _POSITIVE)]
    if action != "DoNotSchedule":
        detail = f"can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"
        errors.append(invalid(field, minimum, detail))
    return errors
