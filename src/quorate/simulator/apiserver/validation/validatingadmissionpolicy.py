"""Validation of ValidatingAdmissionPolicy (Kubernetes: pkg/apis/admissionregistration/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.admission_policies import (
    common_fields,
    expression,
    expression_types,
    variables,
)
from quorate.simulator.apiserver.validation.errors import FieldError, duplicate, invalid, not_supported, required

RESOURCE = "validatingadmissionpolicies.admissionregistration.k8s.io"
REASONS = ("Forbidden", "Invalid", "RequestEntityTooLarge")
MAX_ANNOTATIONS = 20
MAX_VALUE_BYTES = 5 * 1024
NOTHING = "validations or auditAnnotations must contain at least one item"


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = common_fields(spec) + variables(spec)
    rules, notes = spec.get("validations") or (), spec.get("auditAnnotations") or ()
    if not rules and not notes:
        return [*errors, required("spec.validations", NOTHING), required("spec.auditAnnotations", NOTHING)]
    for i, rule in enumerate(rules):
        errors += _rule(spec, rule, f"spec.validations[{i}]")
    if len(notes) > MAX_ANNOTATIONS:
        detail = f"must not have more than {MAX_ANNOTATIONS} auditAnnotations"
        errors.append(invalid("spec.auditAnnotations", list(notes), detail))
    keys: set[str] = set()
    for i, note in enumerate(notes):
        at, key = f"spec.auditAnnotations[{i}]", note.get("key") or ""
        errors += _audit_annotation(spec, obj["metadata"].get("name") or "", note, at)
        if key in keys:
            errors.append(duplicate(f"{at}.key", key))
        keys.add(key)
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return [] if (new.get("spec") or {}) == (old.get("spec") or {}) else validate(new)


def _rule(spec: Obj, rule: Obj, at: str) -> list[FieldError]:
    from quorate.kube.cel.types import BOOL, STRING
    from quorate.simulator.apiserver.admission.dynamic.expressions import without_authorizer

    text, message_expression, message = (
        rule.get("expression") or "",
        rule.get("messageExpression") or "",
        rule.get("message") or "",
    )
    errors = (
        expression(text, f"{at}.expression", expression_types(spec), BOOL)
        if text.strip()
        else [required(f"{at}.expression", "expression is not specified")]
    )
    if message_expression and not message_expression.strip():
        errors.append(invalid(f"{at}.messageExpression", message_expression, "must be non-empty if specified"))
    elif message_expression:
        errors += expression(
            message_expression, f"{at}.messageExpression", without_authorizer(expression_types(spec)), STRING
        )
    if message and not message.strip():
        errors.append(invalid(f"{at}.message", message, "message must be non-empty if specified"))
    elif "\n" in message.strip() or "\r" in message.strip():
        errors.append(invalid(f"{at}.message", message, "message must not contain line breaks"))
    reason = rule.get("reason")
    if reason is not None and reason not in REASONS:
        errors.append(not_supported(f"{at}.reason", reason, REASONS))
    return errors


def _audit_annotation(spec: Obj, name: str, note: Obj, at: str) -> list[FieldError]:
    from quorate.kube.cel.types import NULL, STRING

    key, text = note.get("key") or "", (note.get("valueExpression") or "").strip()
    errors = (
        meta.label_name(f"{at}.key", f"{name}/{key}")
        if name
        else [invalid(f"{at}.key", key, "requires metadata.name be non-empty")]
    )
    if not text:
        return [*errors, required(f"{at}.valueExpression", "valueExpression is not specified")]
    if len(text.encode()) > MAX_VALUE_BYTES:
        detail = f"must not exceed {MAX_VALUE_BYTES} bytes in length"
        return [*errors, required(f"{at}.valueExpression", detail)]
    return errors + expression(text, f"{at}.valueExpression", expression_types(spec), STRING, NULL)
