"""Validation of LimitRange (Kubernetes: pkg/apis/core/validation, ValidateLimitRange)."""

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.kube.quantity import canonical, compare, parse
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    required,
)
from quorate.simulator.apiserver.validation.quantities import is_extended
from quorate.simulator.apiserver.validation.resources import container_resource_name, resource_name

RESOURCE = "limitranges"
TYPES = frozenset({"Pod", "Container", "PersistentVolumeClaim"})


def validate(obj: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, item in enumerate((obj.get("spec") or {}).get("limits") or ()):
        at, kind = f"spec.limits[{i}]", item.get("type") or ""
        errors += _type(f"{at}.type", kind)
        if kind in seen:
            errors.append(duplicate(f"{at}.type", kind))
        seen.add(kind)
        errors += _names(item, at, kind) + _values(item, at)
    return errors


def _type(field: str, kind: str) -> list[FieldError]:
    errors = each_invalid(field, kind, qualified_name_errors(kind))
    if not errors and "/" not in kind and kind not in TYPES:
        return [invalid(field, kind, "must be a standard limit type or fully qualified")]
    return errors


def _names(item: Obj, at: str, kind: str) -> list[FieldError]:
    rule = container_resource_name if kind in ("Pod", "Container") else resource_name
    errors: list[FieldError] = []
    for field in ("max", "min", "default", "defaultRequest"):
        if kind == "Pod" and field.startswith("default"):
            if item.get(field):
                errors.append(forbidden(f"{at}.{field}", "may not be specified when `type` is 'Pod'"))
            continue
        errors += [e for name in item.get(field) or () for e in rule(f"{at}.{field}[{name}]", name)]
    if kind == "PersistentVolumeClaim" and not any("storage" in (item.get(f) or {}) for f in ("min", "max")):
        detail = "either minimum or maximum storage value is required, but neither was provided"
        errors.append(required(f"{at}.limits", detail))
    field = "maxLimitRequestRatio"
    return errors + [e for name in item.get(field) or () for e in rule(f"{at}.{field}[{name}]", name)]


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


def _values(item: Obj, at: str) -> list[FieldError]:
    """Validate the order of the amounts of one resource: min <= defaultRequest <= default <= max."""
    item_fields = {f: item.get(f) or {} for f in ("max", "min", "default", "defaultRequest", "maxLimitRequestRatio")}
    if item.get("type") == "Pod":
        item_fields["default"] = item_fields["defaultRequest"] = {}
    errors: list[FieldError] = []
    for name in sorted({name for amounts in item_fields.values() for name in amounts}):
        values = {field: canonical(amounts[name]) for field, amounts in item_fields.items() if name in amounts}
        for small, large, error_field, value_field, message in _ORDER:
            if small in values and large in values and compare(values[small], values[large]) > 0:
                detail = message.format(values[small], values[large])
                errors.append(invalid(f"{at}.{error_field}[{name}]", values[value_field], detail))
        errors += _ratio(values, f"{at}.maxLimitRequestRatio[{name}]")
        errors += _not_overcommitted(values, f"{at}.defaultRequest[{name}]", name)
    return errors


def _ratio(amounts: dict[str, str], field: str) -> list[FieldError]:
    ratio = amounts.get("maxLimitRequestRatio")
    if ratio is None:
        return []
    errors: list[FieldError] = []
    if compare(ratio, "1") < 0:
        errors.append(invalid(field, ratio, f"ratio {ratio} is less than 1"))
    if "min" in amounts and "max" in amounts and parse(amounts["min"]):
        maximum = parse(amounts["max"]) / parse(amounts["min"])
        if parse(ratio) > maximum:
            errors.append(invalid(field, ratio, f"ratio {ratio} is greater than max/min = {float(maximum):f}"))
    return errors


def _not_overcommitted(amounts: dict[str, str], field: str, name: str) -> list[FieldError]:
    if not is_extended(name) and not name.startswith("hugepages-"):
        return []
    limit, request = amounts.get("default"), amounts.get("defaultRequest")
    if limit is None or request is None or not compare(limit, request):
        return []
    return [invalid(field, request, f"default value {limit} must equal to defaultRequest value {request} in {name}")]
