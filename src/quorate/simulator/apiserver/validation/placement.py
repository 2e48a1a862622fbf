"""Validation of tolerations, affinity and topology spread constraints.

(Kubernetes: core/validation, ValidateTolerations, validateAffinity and validateTopologySpreadConstraints.)
"""

from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, label_value_errors, qualified_name_errors
from quorate.kube.selectors import PREFERRED, REQUIRED
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import invalid
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import joined
from quorate.simulator.apiserver.validation.internal_form import internal_struct

TAINT_EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"]
_IN_BOTH = "exists in both matchLabelKeys and "
_WEIGHT = "must be in the range 1-100"

taint_value_errors = joined(label_value_errors, ";")


def tolerations(owner: Fields) -> None:
    for toleration in owner.each("tolerations"):
        key, operator = toleration.text("key"), toleration.text("operator")
        effect, value = toleration.text("effect"), toleration.text("value")
        if key:
            toleration.check("key", qualified_name_errors)
        elif operator != "Exists":
            detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
            toleration.invalid("operator", detail)
        if effect != "NoExecute" and toleration.has("tolerationSeconds"):
            toleration.invalid("effect", "effect must be 'NoExecute' when `tolerationSeconds` is set")
        if operator in ("Equal", ""):
            toleration.check("operator", taint_value_errors, value)
        elif toleration.one_of("operator", ("Equal", "Exists")) and value:
            shown = internal_struct(toleration, key="", operator="", value="", effect="", tolerationSeconds=None)
            toleration.invalid("operator", "value must be empty when `operator` is 'Exists'", shown)
        if effect:
            toleration.one_of("effect", TAINT_EFFECTS)


def affinity(affinity: Fields) -> None:
    nodes = affinity.child("nodeAffinity")
    if nodes.has(REQUIRED):
        node_selector(nodes.child(REQUIRED))
    for weighted in nodes.each(PREFERRED):
        weighted.within("weight", 1, 100, _WEIGHT)
        _node_term(weighted.child("preference"), any_value=True)
    for name in ("podAffinity", "podAntiAffinity"):
        pods = affinity.child(name)
        for term in pods.each(REQUIRED):
            _pod_term(term)
        for weighted in pods.each(PREFERRED):
            weighted.within("weight", 1, 100, _WEIGHT)
            _pod_term(weighted.child("podAffinityTerm"))


def node_selector(selector: Fields) -> None:
    """Validate a NodeSelector, which needs at least one term."""
    selector.require("nodeSelectorTerms", detail="must have at least one node selector term")
    for term in selector.each("nodeSelectorTerms"):
        _node_term(term)


def _node_term(term: Fields, any_value: bool = False) -> None:
    """Validate a term. `any_value`: allow values that no label can have, as for preferences."""
    for expression in term.each("matchExpressions"):
        meta.requirement(expression, of_nodes=True)
        if not any_value:
            expression.check_each("values", label_value_errors)
    for expression in term.each("matchFields"):
        if expression.get("operator") not in ("In", "NotIn"):
            expression.invalid("operator", "not a valid selector operator")
        elif len(expression.get("values") or ()) != 1:
            expression.required(
                "values", "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
            )
        if expression.get("key") == "metadata.name":
            expression.check_each("values", dns1123_subdomain_errors)
        else:
            expression.invalid("key", "not a valid field selector key")


def _pod_term(term: Fields) -> None:
    meta.label_selector(term, "labelSelector")
    meta.label_selector(term, "namespaceSelector")
    for name in term.get("namespaces") or ():
        term.check("namespace", dns1123_label_errors, name)
    if "matchLabelKeys" in term or "mismatchLabelKeys" in term:
        _label_keys(term)
    term.require("topologyKey", detail="can not be empty")
    term.check("topologyKey", qualified_name_errors)


def _label_keys(term: Fields) -> None:
    """Validate matchLabelKeys and mismatchLabelKeys. Their values come from the pod, so the selector may not use the same keys."""
    for name in ("matchLabelKeys", "mismatchLabelKeys"):
        if term.has("labelSelector"):
            term.check_each(name, qualified_name_errors)
        elif term.get(name):
            term.forbidden(name, "must not be specified when labelSelector is not set")
    keys, selector = term.get("matchLabelKeys") or [], term.child("labelSelector")
    seen = set(selector.get("matchLabels") or ())
    for expression in selector.each("matchExpressions"):
        # The API server has added one expression for each key; a second one is the client's.
        key = expression.text("key")
        if key in keys and key in seen:
            term.errors.append(invalid(f"{term.path}[{keys.index(key)}]", key, f"{_IN_BOTH}labelSelector"))
        seen.add(key)
    for at, key in term.entries("matchLabelKeys"):
        if key in (term.get("mismatchLabelKeys") or ()):
            term.invalid(at, f"{_IN_BOTH}mismatchLabelKeys", key)


def spread_constraints(spec: Fields) -> None:
    constraints = spec.each("topologySpreadConstraints")
    for i, constraint in enumerate(constraints):
        key, action = constraint.text("topologyKey"), constraint.text("whenUnsatisfiable")
        constraint.positive("maxSkew")
        constraint.require("topologyKey", detail="can not be empty")
        constraint.one_of("whenUnsatisfiable", ("DoNotSchedule", "ScheduleAnyway"))
        if (key, action) in ((c.text("topologyKey"), c.text("whenUnsatisfiable")) for c in constraints[i + 1 :]):
            constraint.duplicate("{topologyKey, whenUnsatisfiable}", f"{{{key}, {action}}}")
        if constraint.has("minDomains"):
            constraint.positive("minDomains")
            if action != "DoNotSchedule":
                constraint.invalid(
                    "minDomains", f"can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"
                )
        for name in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
            constraint.one_of_if_set(name, ("Honor", "Ignore"))
        if constraint.get("matchLabelKeys"):
            _label_keys(constraint)
        meta.label_selector(constraint, "labelSelector")
