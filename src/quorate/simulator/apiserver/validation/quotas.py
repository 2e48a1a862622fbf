"""Validation of ResourceQuota and LimitRange (Kubernetes: pkg/apis/core/validation)."""

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.kube.quantity import canonical, compare, parse
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.resources import (
    HUGE_PAGES,
    container_resource_errors,
    is_extended,
    is_quota_name,
    quota_name_errors,
    resource_amount,
    resource_name_errors,
)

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
_NOT_APPLICABLE = "unsupported scope applied to resource"


def _quota(obj: Fields) -> None:
    _quota_spec(obj.child("spec"))
    _quota_status(obj)


def _quota_update(new: Fields, old: Obj) -> None:
    spec = new.child("spec")
    _quota_spec(spec)
    if set(spec.get("scopes") or ()) != set((old.get("spec") or {}).get("scopes") or ()):
        spec.immutable("scopes", spec.get("scopes"))


def _quota_status(new: Fields, old: Obj | None = None) -> None:
    _amounts(new.child("status"), "hard")
    _amounts(new.child("status"), "used")


def _amounts(owner: Fields, field: str) -> None:
    for name, amount in (owner.get(field) or {}).items():
        owner.check(f"{field}[{name}]", quota_name_errors, name)
        resource_amount(owner, f"{field}[{name}]", name, amount)


def _quota_spec(spec: Fields) -> None:
    _amounts(spec, "hard")
    for scope in spec.get("scopes") or ():
        if scope not in SCOPES:
            spec.invalid("scopes", "unsupported scope")
        for _ in _unsupported_resources(scope, spec):
            spec.invalid("scopes", _NOT_APPLICABLE)
    _conflicts(spec, "scopes", set(spec.get("scopes") or ()))
    at = "scopeSelector.matchExpressions"
    expressions = [spec.child(at, item) for item in spec.child("scopeSelector").get("matchExpressions") or ()]
    for expression in expressions:
        _scope_expression(expression, spec)
    _conflicts(spec, at, {expression.text("scopeName") for expression in expressions})


def _unsupported_resources(scope: str, spec: Obj) -> list[str]:
    return [name for name in spec.get("hard") or () if is_quota_name(name) and name not in SCOPES.get(scope, ())]


def _conflicts(spec: Fields, at: str, scopes: set[str]) -> None:
    for pair in _OPPOSITES:
        if pair <= scopes:
            spec.invalid(at, "conflicting scopes", spec.get("scopes") or None)


def _scope_expression(expression: Fields, spec: Obj) -> None:
    scope, operator = expression.text("scopeName"), expression.text("operator")
    if scope not in SCOPES:
        expression.invalid("scopeName", "unsupported scope")
    for _ in _unsupported_resources(scope, spec):
        expression.invalid("", _NOT_APPLICABLE, spec["scopeSelector"])
    if scope in _ONLY_EXISTS and operator != "Exists":
        detail = (
            "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
            "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or "
            "ResourceQuotaScopeCrossNamespacePodAffinity"
        )
        expression.invalid("operator", detail)
    if operator in ("In", "NotIn"):
        expression.require(
            "values", detail="must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
        )
    elif operator not in ("Exists", "DoesNotExist"):
        expression.invalid("operator", "not a valid selector operator")
    elif expression.get("values"):
        expression.invalid("values", "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector")


# LimitRange (ValidateLimitRange).

_REQUEST = "defaultRequest"
_ORDER = (
    ("min", "max", "min", "min", "min value {} is greater than max value {}"),
    ("min", _REQUEST, _REQUEST, _REQUEST, "min value {} is greater than default request value {}"),
    (_REQUEST, "max", _REQUEST, _REQUEST, "default request value {} is greater than max value {}"),
    (_REQUEST, "default", _REQUEST, _REQUEST, "default request value {} is greater than default limit value {}"),
    ("min", "default", "default", "min", "min value {} is greater than default value {}"),
    ("default", "max", "default", "max", "default value {} is greater than max value {}"),
)
"""(smaller field, larger field, field of the error, field of the printed value, message)."""


def _limit_range(obj: Fields) -> None:
    types: set[str] = set()
    for item in obj.child("spec").each("limits"):
        kind = item.text("type")
        is_known = "/" in kind or kind in ("Pod", "Container", "PersistentVolumeClaim")
        if item.check("type", qualified_name_errors) and not is_known:
            item.invalid("type", "must be a standard limit type or fully qualified")
        item.unique("type", types)
        _limits(item, kind)


def _limits(item: Fields, kind: str) -> None:
    name_rule = container_resource_errors if kind in ("Pod", "Container") else resource_name_errors
    by_resource: dict[str, dict[str, str]] = {}
    for field in ("max", "min", "default", _REQUEST, "maxLimitRequestRatio"):
        if kind == "Pod" and field.startswith("default") and item.get(field):
            item.forbidden(field, "may not be specified when `type` is 'Pod'")
            continue
        for name, amount in item.child(field).items():
            item.check(f"{field}[{name}]", name_rule, name)
            by_resource.setdefault(name, {})[field] = canonical(amount)
        if (
            field == _REQUEST
            and kind == "PersistentVolumeClaim"
            and not {"min", "max"} & set(by_resource.get("storage", ()))
        ):
            item.required("limits", "either minimum or maximum storage value is required, but neither was provided")
    for name, amounts in sorted(by_resource.items()):
        _ordered_amounts(item, name, amounts)


def _ordered_amounts(item: Fields, name: str, amounts: dict[str, str]) -> None:
    """Validate the amounts of one resource: min <= defaultRequest <= default <= max."""
    for small, large, error_field, value_field, message in _ORDER:
        if small in amounts and large in amounts and compare(amounts[small], amounts[large]) > 0:
            item.invalid(f"{error_field}[{name}]", message.format(amounts[small], amounts[large]), amounts[value_field])
    ratio, at = amounts.get("maxLimitRequestRatio"), f"maxLimitRequestRatio[{name}]"
    if ratio is not None and compare(ratio, "1") < 0:
        item.invalid(at, f"ratio {ratio} is less than 1", ratio)
    if ratio is not None and "min" in amounts and "max" in amounts and parse(amounts["min"]):
        maximum = parse(amounts["max"]) / parse(amounts["min"])
        if parse(ratio) > maximum:
            item.invalid(at, f"ratio {ratio} is greater than max/min = {float(maximum):f}", ratio)
    limit, request = amounts.get("default"), amounts.get(_REQUEST)
    if (is_extended(name) or name.startswith(HUGE_PAGES)) and limit and request and compare(limit, request):
        item.invalid(
            f"{_REQUEST}[{name}]",
            f"default value {limit} must equal to defaultRequest value {request} in {name}",
            request,
        )


RULES = {"resourcequotas": Rules(_quota, _quota_update, _quota_status), "limitranges": Rules(_limit_range)}
