"""Validation of Pod updates (core/validation, ValidatePodUpdate)."""

from collections.abc import Sequence
from typing import Any

from quorate.kube import Obj
from quorate.simulator.apiserver.copy_field import copy_field
from quorate.simulator.apiserver.validation.diff import diff_text
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid, required
from quorate.simulator.apiserver.validation.placement import REQUIRED, tolerations
from quorate.simulator.apiserver.validation.pod_annotations import MIRROR
from quorate.simulator.apiserver.validation.texts import MAX_INT32, between

MUTABLE_FIELDS = (
    "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only "
    "additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was "
    "previously negative)"
)
_TERMS = f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms"


def spec_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate the change from the old to the new spec. `pod_spec` validates the new one itself."""
    errors: list[FieldError] = []
    for field in ("containers", "initContainers"):
        containers, old_containers = new.get(field) or (), old.get(field) or ()
        if len(containers) != len(old_containers):
            return [*errors, forbidden(f"spec.{field}", "pod updates may not add or remove containers")]
        errors += _images(f"spec.{field}", containers)
    deadline, old_deadline = new.get("activeDeadlineSeconds"), old.get("activeDeadlineSeconds")
    field = "spec.activeDeadlineSeconds"
    if deadline is not None:
        if not 0 <= deadline <= MAX_INT32:
            return [*errors, invalid(field, deadline, between(0, MAX_INT32))]
        if old_deadline is not None and old_deadline < deadline:
            return [*errors, invalid(field, deadline, "must be less than or equal to previous value")]
    elif old_deadline is not None:
        errors.append(invalid(field, None, "must not update from a positive integer to nil value"))
    errors += _tolerations(new.get("tolerations") or (), old.get("tolerations") or ())
    errors += _gates(new.get("schedulingGates") or (), old.get("schedulingGates") or ())
    if semantic_equal(new, old):
        return errors
    allowed = _without_allowed_changes(new, old)
    if old.get("schedulingGates"):
        errors += _gated_changes(allowed, old)
        allowed = _without_gated_changes(allowed, old)
    if not semantic_equal(allowed, old):
        detail = f"pod updates may not change fields other than {MUTABLE_FIELDS}\n{diff_text(old, allowed)}"
        errors.append(forbidden("spec", detail))
    return errors


def semantic_equal(a: Any, b: Any) -> bool:
    """Whether two values are semantically equal: empty lists and maps equal absent ones (Kubernetes: equality.Semantic)."""
    return a is b or a == b or _without_empty(a) == _without_empty(b)


def _without_empty(value: Any) -> Any:
    if isinstance(value, dict):
        fields = {k: _without_empty(v) for k, v in value.items()}
        return {k: v for k, v in fields.items() if v is not None and v != []}
    return [_without_empty(item) for item in value] if isinstance(value, list) else value


def _images(field: str, containers: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, container in enumerate(containers):
        image = container.get("image", "")
        if not image:
            errors.append(required(f"{field}[{i}].image"))
        if image != image.strip():
            errors.append(invalid(f"{field}[{i}].image", image, "must not have leading or trailing whitespace"))
    return errors


def _tolerations(new: Sequence[Obj], old: Sequence[Obj]) -> list[FieldError]:
    if new == old:
        return []

    def timeless(toleration: Obj) -> Obj:
        return {k: v for k, v in toleration.items() if k != "tolerationSeconds"}

    timeless_new = [timeless(toleration) for toleration in new]
    if any(timeless(toleration) not in timeless_new for toleration in old):
        detail = "existing toleration can not be modified except its tolerationSeconds"
        return [forbidden("spec.tolerations", detail)]
    return tolerations("spec.tolerations", new)


def _gates(new: Sequence[Obj], old: Sequence[Obj]) -> list[FieldError]:
    old_names = {gate.get("name") for gate in old}
    return [
        forbidden(
            f"spec.schedulingGates[{i}].name",
            f"only deletion is allowed, but found new scheduling gate '{gate.get('name', '')}'",
        )
        for i, gate in enumerate(new)
        if gate.get("name") not in old_names
    ]


def _without_allowed_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with the old values of all mutable fields."""
    out = {**new}
    for field in ("containers", "initContainers"):
        if out.get(field):
            pairs = zip(out[field], old[field], strict=True)
            out[field] = [{**container, "image": old_container.get("image", "")} for container, old_container in pairs]
    for field in ("activeDeadlineSeconds", "schedulingGates", "tolerations"):
        copy_field(out, field, old)
    if (old.get("terminationGracePeriodSeconds") or 0) < 0 and new.get("terminationGracePeriodSeconds") == 1:
        copy_field(out, "terminationGracePeriodSeconds", old)
    return out


def _gated_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate node selector and node affinity of a pod with scheduling gates: they may only become narrower."""
    errors: list[FieldError] = []
    selector, old_selector = new.get("nodeSelector") or {}, old.get("nodeSelector") or {}
    if any(selector.get(key) != value for key, value in old_selector.items()):
        detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)"
        errors.append(invalid("spec.nodeSelector", dict(sorted(selector.items())) or None, detail))
    old_terms, terms = _terms(old), _terms(new)
    if not old_terms:
        return errors
    if len(old_terms) != len(terms):
        detail = "no additions/deletions to non-empty NodeSelectorTerms list are allowed"
        return [*errors, invalid(_TERMS, [_internal_term(term) for term in terms] or None, detail)]
    for i, (term, old_term) in enumerate(zip(terms, old_terms, strict=True)):
        if not _is_narrower(term, old_term):
            detail = "only additions are allowed (no mutations or deletions)"
            errors.append(invalid(f"{_TERMS}[{i}]", _internal_term(term), detail))
    return errors


def _terms(spec: Obj) -> list[Obj]:
    nodes = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    return (nodes.get(REQUIRED) or {}).get("nodeSelectorTerms") or []


def _is_narrower(term: Obj, old_term: Obj) -> bool:
    empty = not old_term.get("matchExpressions") and not old_term.get("matchFields")
    if empty and (term.get("matchExpressions") or term.get("matchFields")):
        return False
    for field in ("matchExpressions", "matchFields"):
        old_expressions = old_term.get(field) or []
        if (term.get(field) or [])[: len(old_expressions)] != old_expressions:
            return False
    return True


def _internal_term(term: Obj) -> Obj:
    def expressions(field: str) -> list[Obj] | None:
        terms = term.get(field)
        return terms and [
            {"Key": e.get("key", ""), "Operator": e.get("operator", ""), "Values": e.get("values")} for e in terms
        ]

    return {"MatchExpressions": expressions("matchExpressions"), "MatchFields": expressions("matchFields")}


def _without_gated_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with the old node selector and node affinity, which a gated pod may narrow."""
    out = {**new}
    copy_field(out, "nodeSelector", old)
    affinity, old_affinity = {**(new.get("affinity") or {})}, (old.get("affinity") or {}).get("nodeAffinity")
    affinity.pop("nodeAffinity", None)
    if old_affinity is not None:
        affinity["nodeAffinity"] = old_affinity
    out.pop("affinity", None)
    if affinity or old.get("affinity") is not None:
        out["affinity"] = affinity
    return out


def ephemeral_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate a write to the ephemeralcontainers subresource: containers may be added, never changed or removed."""
    if MIRROR in (old["metadata"].get("annotations") or {}):
        return [forbidden("", "static pods do not support ephemeral containers")]
    field = "spec.ephemeralContainers"
    new_containers = {container.get("name"): container for container in new["spec"].get("ephemeralContainers") or ()}
    errors: list[FieldError] = []
    for container in old["spec"].get("ephemeralContainers") or ():
        name = container.get("name", "")
        new_container = new_containers.get(name)
        if new_container is None:
            errors.append(forbidden(field, f'existing ephemeral containers "{name}" may not be removed\n'))
        elif not semantic_equal(new_container, container):
            detail = f'existing ephemeral containers "{name}" may not be changed\n{diff_text(container, new_container)}'
            errors.append(forbidden(field, detail))
    return errors
