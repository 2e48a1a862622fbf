"""Validation of ResourceQuota (Kubernetes: pkg/apis/core/validation, ValidateResourceQuota)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, immutable, invalid, required
from quorate.simulator.apiserver.validation.quantities import resource_amount
from quorate.simulator.apiserver.validation.resources import is_quota_name, quota_name

RESOURCE = "resourcequotas"
_COMPUTE = frozenset({"cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"})
_POD_RESOURCES = _COMPUTE | {"pods"}
SCOPES = {
    "Terminating": _POD_RESOURCES,
    "NotTerminating": _POD_RESOURCES,
    "NotBestEffort": _POD_RESOURCES,
    "PriorityClass": _POD_RESOURCES,
    "CrossNamespacePodAffinity": _POD_RESOURCES,
    "BestEffort": frozenset({"pods"}),
    "VolumeAttributesClass": frozenset({"persistentvolumeclaims", "requests.storage"}),
}
"""The resources that each scope supports."""
_ONLY_EXISTS = frozenset({"BestEffort", "NotBestEffort", "Terminating", "NotTerminating", "CrossNamespacePodAffinity"})
_OPPOSITES = ({"BestEffort", "NotBestEffort"}, {"Terminating", "NotTerminating"})


def validate(obj: Obj) -> list[FieldError]:
    return _spec(obj.get("spec") or {}) + _status(obj.get("status") or {})


def _amounts(at: str, amounts: Obj | None) -> list[FieldError]:
    errors: list[FieldError] = []
    for name, amount in (amounts or {}).items():
        errors += quota_name(f"{at}[{name}]", name)
        errors += resource_amount(f"{at}[{name}]", name, amount)
    return errors


def _status(status: Obj) -> list[FieldError]:
    return _amounts("status.hard", status.get("hard")) + _amounts("status.used", status.get("used"))


def _spec(spec: Obj) -> list[FieldError]:
    errors = _amounts("spec.hard", spec.get("hard"))
    scopes: list[str] = spec.get("scopes") or []
    at = "spec.scopes"
    for scope in scopes:
        errors += [invalid(at, scopes, detail) for detail in _scope_errors(scope, spec)]
    errors += [invalid(at, scopes, "conflicting scopes") for pair in _OPPOSITES if pair <= set(scopes)]
    if spec.get("scopeSelector") is not None:
        errors += _selector(spec, spec["scopeSelector"].get("matchExpressions") or [])
    return errors


def _scope_errors(scope: str, spec: Obj) -> list[str]:
    errors = [] if scope in SCOPES else ["unsupported scope"]
    fits = SCOPES.get(scope, frozenset())
    return errors + [
        "unsupported scope applied to resource"
        for name in sorted(spec.get("hard") or ())
        if is_quota_name(name) and name not in fits
    ]


def _selector(spec: Obj, expressions: list[Obj]) -> list[FieldError]:
    at = "spec.scopeSelector.matchExpressions"
    errors: list[FieldError] = []
    for expression in expressions:
        scope, operator = expression.get("scopeName") or "", expression.get("operator") or ""
        values = expression.get("values") or []
        for detail in _scope_errors(scope, spec):
            if detail == "unsupported scope":
                errors.append(invalid(f"{at}.scopeName", scope, detail))
            else:
                errors.append(invalid(at, spec["scopeSelector"], detail))
        if scope in _ONLY_EXISTS and operator != "Exists":
            detail = (
                "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
                "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or "
                "ResourceQuotaScopeCrossNamespacePodAffinity"
            )
            errors.append(invalid(f"{at}.operator", operator, detail))
        if operator in ("In", "NotIn"):
            if not values:
                detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
                errors.append(required(f"{at}.values", detail))
        elif operator in ("Exists", "DoesNotExist"):
            if values:
                detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
                errors.append(invalid(f"{at}.values", values, detail))
        else:
            errors.append(invalid(f"{at}.operator", operator, "not a valid selector operator"))
    named = {expression.get("scopeName") for expression in expressions}
    return errors + [
        invalid(at, spec.get("scopes") or None, "conflicting scopes") for pair in _OPPOSITES if pair <= named
    ]


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new.get("spec") or {}, old.get("spec") or {}
    errors = _spec(spec)
    if set(spec.get("scopes") or ()) != set(old_spec.get("scopes") or ()):
        errors.append(immutable("spec.scopes", spec.get("scopes")))
    return errors


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return _status(new.get("status") or {})
