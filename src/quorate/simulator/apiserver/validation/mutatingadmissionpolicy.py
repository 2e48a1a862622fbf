"""Validation of MutatingAdmissionPolicy (Kubernetes: pkg/apis/admissionregistration/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.admission_policies import (
    common_fields,
    expression,
    expression_types,
    variables,
)
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, not_supported, required

RESOURCE = "mutatingadmissionpolicies.admissionregistration.k8s.io"
TYPES = {"ApplyConfiguration": "applyConfiguration", "JSONPatch": "jsonPatch"}
REINVOCATION = ("IfNeeded", "Never")


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = common_fields(spec) + variables(spec, mutating=True)
    mutations = spec.get("mutations") or ()
    if not mutations:
        errors.append(required("spec.mutations", "mutations must contain at least one item"))
    for i, mutation in enumerate(mutations):
        errors += _mutation(spec, mutation, f"spec.mutations[{i}]")
    reinvocation_policy = spec.get("reinvocationPolicy") or ""
    if not reinvocation_policy:
        errors.append(required("spec.reinvocationPolicy"))
    elif reinvocation_policy not in REINVOCATION:
        errors.append(not_supported("spec.reinvocationPolicy", reinvocation_policy, REINVOCATION))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return [] if (new.get("spec") or {}) == (old.get("spec") or {}) else validate(new)


def _mutation(spec: Obj, mutation: Obj, at: str) -> list[FieldError]:
    type = mutation.get("patchType") or ""
    if not type:
        return [required(f"{at}.patchType")]
    if type not in TYPES:
        return [not_supported(f"{at}.patchType", type, tuple(TYPES))]
    errors: list[FieldError] = []
    for name, field in TYPES.items():
        body = mutation.get(field)
        if name != type and body is not None:
            errors.append(invalid(f"{at}.{field}", f"{{{field}}}", f"must not be specified when patchType is {type}"))
        elif name == type and body is None:
            errors.append(required(f"{at}.{field}", f"must be specified when patchType is {type}"))
        elif body is not None:
            errors += _expression(spec, body.get("expression") or "", type, f"{at}.{field}.expression")
    return errors


def _expression(spec: Obj, text: str, type: str, field: str) -> list[FieldError]:
    from quorate.simulator.apiserver.admission.dynamic.expressions import APPLY_RESULT, PATCH_RESULT

    if not text.strip():
        return [required(field, "expression is not specified")]
    result = PATCH_RESULT if type == "JSONPatch" else APPLY_RESULT
    return expression(text, field, expression_types(spec, mutating=True), result, mutating=True)
