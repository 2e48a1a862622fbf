"""Validation of custom objects (Kubernetes: apiextensions-apiserver's registry/customresource)."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.simulator.apiserver.custom import decoding, value_validation
from quorate.simulator.apiserver.custom.version import CustomResourceVersion
from quorate.simulator.apiserver.validation.errors import FieldError, invalid

MAX_REPLICAS = 2**31 - 1
BLOCKING_CAUSES = frozenset(
    {"FieldValueNotSupported", "FieldValueRequired", "FieldValueTooLong", "FieldValueTooMany", "FieldValueTypeInvalid"}
)
"""Errors after which CEL rules do not run: a value might not have the type that they expect."""
RULES_NOT_CHECKED = (
    "some validation rules were not checked because the object was invalid; correct the existing errors to complete "
    "validation"
)
ValidationResult = tuple[list[FieldError], list[str]]
"""(errors, warnings)."""


def validate(
    resource: APIResource, version: CustomResourceVersion, new: Obj, old: Obj | None = None
) -> ValidationResult:
    errors = _type_meta(resource, new)
    if errors:
        return errors, []
    if old is None:
        errors = decoding.validate(new["metadata"]) + value_validation.validate(version.schema, new)
    else:
        errors = decoding.validate_update(new["metadata"], old["metadata"])
        errors += value_validation.validate(version.schema, new, old)
    errors += _scale_spec(version, new) + _scale_status(version, new)
    errors += value_validation.embedded_errors(version.schema, new)
    return _with_duplicates_and_rules(version, new, old, errors)


def validate_status_update(version: CustomResourceVersion, new: Obj, old: Obj) -> ValidationResult:
    """Validate a write to the status subresource, which changes only the status."""
    errors = decoding.validate_update(new["metadata"], old["metadata"])
    schema = (version.schema.get("properties") or {}).get("status")
    if schema is not None and "status" in new:
        errors += value_validation.validate(schema, new["status"], old.get("status", value_validation.ABSENT), "status")
    errors += _scale_status(version, new)

    return _with_duplicates_and_rules(version, new, old, errors)


def _with_duplicates_and_rules(
    version: CustomResourceVersion, new: Obj, old: Obj | None, errors: list[FieldError]
) -> ValidationResult:
    duplicates = value_validation.duplicate_errors(version.schema, new)
    if duplicates and (old is None or not value_validation.duplicate_errors(version.schema, old)):
        errors += duplicates
    if b"x-kubernetes-validations" not in version.schema_json:
        return errors, []
    if any(error.cause in BLOCKING_CAUSES for error in errors):
        return [*errors, invalid(value_validation.NIL_PATH, None, RULES_NOT_CHECKED)], []
    # Imported here: most simulated clusters have no CEL rules.
    from quorate.simulator.apiserver.custom import rules

    rule_errors, warnings = rules.validate(version.schema_json, new, old)
    return errors + rule_errors, warnings


def _type_meta(resource: APIResource, obj: Obj) -> list[FieldError]:
    out = []
    for field, expected in (("kind", resource.kind), ("apiVersion", resource.api_version)):
        if obj.get(field) != expected:
            out.append(invalid(field, obj.get(field, ""), f"must be {expected}"))
    return out


# -- scale


def nested_field(obj: Obj, path: str) -> Any:
    """Return the value at a path like ".spec.replicas"; None if absent. Raises ValueError if a parent is not an object."""
    value: Any = obj
    walked = ""
    for name in path.removeprefix(".").split("."):
        if not isinstance(value, dict):
            shown = value if isinstance(value, str | int | float) else "[...]"
            raise ValueError(
                f"{walked} accessor error: {shown} is of the type {_go(value)}, expected map[string]interface {{}}"
            )
        if name not in value:
            return None
        value = value[name]
        walked = f"{walked}.{name}"
    return value


def _go(value: Any) -> str:
    names = {str: "string", bool: "bool", int: "int64", float: "float64", list: "[]interface {}", type(None): "<nil>"}
    return names.get(type(value), "map[string]interface {}")


def nested_int(obj: Obj, path: str) -> int | None:
    """Return the integer at a path; None if absent. Raises ValueError for other types."""
    value = nested_field(obj, path)
    if value is None:
        return None
    if isinstance(value, bool) or not isinstance(value, int):
        raise ValueError(f"{path} accessor error: {value} is of the type {_go(value)}, expected int64")
    return value


def _replicas(obj: Obj, path: str) -> list[FieldError]:
    try:
        count = nested_int(obj, path) or 0
    except ValueError as error:
        return [invalid(path, 0, str(error))]
    if count < 0:
        return [invalid(path, count, "should be a non-negative integer")]
    if count > MAX_REPLICAS:
        return [invalid(path, count, f"should be less than or equal to {MAX_REPLICAS}")]
    return []


def _scale_spec(version: CustomResourceVersion, obj: Obj) -> list[FieldError]:
    return _replicas(obj, version.scale["specReplicasPath"]) if version.scale else []


def _scale_status(version: CustomResourceVersion, obj: Obj) -> list[FieldError]:
    if not version.scale:
        return []
    errors = _replicas(obj, version.scale["statusReplicasPath"])
    path = version.scale.get("labelSelectorPath")
    if path:
        try:
            selector = nested_field(obj, path)
            if selector is not None and not isinstance(selector, str):
                raise ValueError(f"{path} accessor error: {selector} is of the type {_go(selector)}, expected string")
        except ValueError as error:
            errors.append(invalid(path, "", str(error)))
    return errors
