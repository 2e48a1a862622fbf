"""Validation of the schema of a custom resource: extensions, defaults, CEL rules. `structural` has the other rules.

(Kubernetes: ValidateCustomResourceDefinitionOpenAPISchema, schema/defaulting/validation.go.)
"""

from dataclasses import dataclass, field, replace
from typing import Any, Literal

import orjson

from quorate.kube import Obj
from quorate.kube.regexes import compile_regexp
from quorate.simulator.apiserver.custom import decoding, value_validation
from quorate.simulator.apiserver.custom import value_validation as lists
from quorate.simulator.apiserver.custom.internal_form import internal_rule
from quorate.simulator.apiserver.custom.rules import (
    RuleCosts,
    cardinality_below,
    expression_cost_errors,
    is_cost_error,
    normal_path,
    schema_cost_errors,
    total_cost,
)
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid, not_supported, required

TYPES = ("array", "boolean", "integer", "number", "object", "string")
REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")
META = frozenset({"metadata", "kind", "apiVersion"})
_NOT_SUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref")


@dataclass(frozen=True, slots=True)
class _Context:
    """The position of a schema.

    no_defaults   the reason why defaults are forbidden here; None if they are allowed
    inside_meta   whether the schema is below metadata, kind or apiVersion
    uncorrelated  path of the list whose items have no old value to compare with; "" for none
    structural    whether rules can be compiled here
    cardinality   maximum number of values at this position in an object; None for no limit
    """

    no_defaults: str | None = None
    inside_meta: bool = False
    uncorrelated: str = ""
    structural: bool = True
    cardinality: int | None = 1


@dataclass(slots=True)
class _Errors:
    schema: list[FieldError]
    rules: list[FieldError]
    costs: RuleCosts = field(default_factory=list)

    def merge(self, other: "_Errors") -> None:
        self.schema += other.schema
        self.rules += other.rules
        self.costs += other.costs


def validate(schema: Obj, path: str, structural: bool, unchanged: bool = False) -> list[FieldError]:
    """Validate a schema.

    `structural`: whether the schema is structural, so that its rules can be compiled. `unchanged`: the update does not
    change the schema, so only the total cost of its rules is limited.
    """
    errors = _schema(schema, path, _Context(structural=structural), True)
    rules = [e for e in errors.rules if not (unchanged and is_cost_error(e))]
    return errors.schema + rules + schema_cost_errors(path, errors.costs)


def _schema(s: Obj, path: str, context: _Context, root: bool) -> _Errors:
    out = _Errors(_basic_fields(s, path, context), [])
    child_context = replace(context, cardinality=cardinality_below(s, context.cardinality))
    extra, properties, items = s.get("additionalProperties"), s.get("properties") or {}, s.get("items")
    if s.get("uniqueItems"):
        detail = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        out.schema.append(forbidden(f"{path}.uniqueItems", detail))
    if extra is not None:
        if properties and extra is not True:
            detail = "additionalProperties and properties are mutual exclusive"
            out.schema.append(forbidden(f"{path}.additionalProperties", detail))
        if isinstance(extra, dict):
            inner = child_context
            if context.inside_meta:
                inner = replace(child_context, no_defaults="inside additionalProperties applying to object metadata")
            out.merge(_schema(extra, f"{path}.additionalProperties", inner, False))
    for name, part in properties.items():
        inner = child_context
        if (root or s.get("x-kubernetes-embedded-resource")) and name in META:
            inner = replace(inner, inside_meta=True)
            if root:
                inner = replace(inner, no_defaults=f"in top-level {name}")
        out.merge(_schema(part, f"{path}.properties[{name}]", inner, False))
    value_context = replace(context, structural=False)
    if isinstance(s.get("not"), dict):
        out.merge(_schema(s["not"], f"{path}.not", value_context, False))
    for name in ("allOf", "oneOf", "anyOf"):
        for i, part in enumerate(s.get(name) or ()):
            out.merge(_schema(part, f"{path}.{name}[{i}]", value_context, False))
    if isinstance(items, dict):
        inner = child_context
        if s.get("x-kubernetes-list-type") != "map" and not context.uncorrelated:
            inner = replace(inner, uncorrelated=path)
        out.merge(_schema(items, f"{path}.items", inner, False))
    out.schema += _extensions(s, path) + _list_keys(s, path)
    for i, rule in enumerate(s.get("x-kubernetes-validations") or ()):
        out.schema += _rule_fields(s, rule, f"{path}.x-kubernetes-validations[{i}]")
    if s.get("x-kubernetes-validations") and not out.schema and context.structural:
        out.merge(_compiled_rules(s, path, context, root))
    return out


def _basic_fields(s: Obj, path: str, context: _Context) -> list[FieldError]:
    out: list[FieldError] = []
    type = s.get("type")
    if type and type not in TYPES:
        out.append(not_supported(f"{path}.type", type, TYPES))
    if s.get("default") is not None and context.no_defaults is not None:
        out.append(forbidden(f"{path}.default", f"must not be set {context.no_defaults}"))
    for name in _NOT_SUPPORTED:
        if s.get(name):
            out.append(forbidden(f"{path}.{name}", f"{name} is not supported"))
    if type == "null":
        out.append(forbidden(f"{path}.type", "type cannot be set to null, use nullable as an alternative"))
    if isinstance(s.get("items"), list):
        out.append(forbidden(f"{path}.items", "items must be a schema object and not an array"))
    if context.inside_meta and s.get("x-kubernetes-embedded-resource"):
        out.append(forbidden(f"{path}.x-kubernetes-embedded-resource", "must not be used inside of resource meta"))
    return out


def _type_error(path: str, type: Any, expected: str, extension: str) -> FieldError:
    detail = f"must be {expected} if {extension} is specified"
    return invalid(f"{path}.type", type, detail) if type else required(f"{path}.type", detail)


def _extensions(s: Obj, path: str) -> list[FieldError]:
    out: list[FieldError] = []
    type, list_type, map_type = s.get("type"), s.get("x-kubernetes-list-type"), s.get("x-kubernetes-map-type")
    keys, items = s.get("x-kubernetes-list-map-keys") or (), s.get("items")
    if s.get("x-kubernetes-preserve-unknown-fields") is False:
        out.append(invalid(f"{path}.x-kubernetes-preserve-unknown-fields", False, "must be true or undefined"))
    if map_type is not None and type != "object":
        out.append(_type_error(path, type, "object", "x-kubernetes-map-type"))
    if map_type is not None and map_type not in ("atomic", "granular"):
        out.append(not_supported(f"{path}.x-kubernetes-map-type", map_type, ["atomic", "granular"]))
    if list_type is not None and type != "array":
        out.append(_type_error(path, type, "array", "x-kubernetes-list-type"))
    elif list_type == "set" and isinstance(items, dict):
        detail = "must be atomic as item of a list with x-kubernetes-list-type=set"
        inner = items.get("x-kubernetes-list-type")
        if items.get("type") == "array" and inner not in (None, "atomic"):
            out.append(invalid(f"{path}.items.x-kubernetes-list-type", inner, detail))
        if items.get("type") == "object" and items.get("x-kubernetes-map-type") != "atomic":
            out.append(invalid(f"{path}.items.x-kubernetes-map-type", inner, detail))
    if list_type is not None and list_type not in ("atomic", "set", "map"):
        out.append(not_supported(f"{path}.x-kubernetes-list-type", list_type, ["atomic", "set", "map"]))
    detail = "must be map if x-kubernetes-list-map-keys is non-empty"
    if keys and list_type is None:
        out.append(required(f"{path}.x-kubernetes-list-type", detail))
    elif keys and list_type != "map":
        out.append(invalid(f"{path}.x-kubernetes-list-type", list_type, detail))
    if list_type == "map":
        out += _map_list_type(s, path)
    return out


def _map_list_type(s: Obj, path: str) -> list[FieldError]:
    out: list[FieldError] = []
    keys, items = list(s.get("x-kubernetes-list-map-keys") or ()), s.get("items")
    if not keys:
        detail = "must not be empty if x-kubernetes-list-type is map"
        out.append(required(f"{path}.x-kubernetes-list-map-keys", detail))
    if items is None:
        out.append(required(f"{path}.items", "must have a schema if x-kubernetes-list-type is map"))
    if not isinstance(items, dict):
        return out
    if items.get("type") != "object":
        detail = "must be object if parent array's x-kubernetes-list-type is map"
        return [*out, invalid(f"{path}.items.type", items.get("type") or "", detail)]
    seen: set[str] = set()
    for key in keys:
        key_schema = (items.get("properties") or {}).get(key)
        if key_schema is None:
            detail = "entries must all be names of item properties"
            out.append(invalid(f"{path}.x-kubernetes-list-map-keys", keys, detail))
        elif key_schema.get("type") in ("array", "object"):
            detail = "must be a scalar type if parent array's x-kubernetes-list-type is map"
            out.append(invalid(f"{path}.items.properties[{key}].type", items["type"], detail))
        if key in seen:
            out.append(invalid(f"{path}.x-kubernetes-list-map-keys", keys, "must not contain duplicate entries"))
        seen.add(key)
    return out


def _list_keys(s: Obj, path: str) -> list[FieldError]:
    """Validate that items of sets and maps, and their keys, cannot be null or absent."""
    out: list[FieldError] = []
    list_type, items = s.get("x-kubernetes-list-type"), s.get("items")
    if list_type not in ("set", "map") or not isinstance(items, dict):
        return out
    if items.get("nullable"):
        detail = f"cannot be nullable when x-kubernetes-list-type is {list_type}"
        out.append(forbidden(f"{path}.items.nullable", detail))
    for key in (s.get("x-kubernetes-list-map-keys") or ()) if list_type == "map" else ():
        key_schema = (items.get("properties") or {}).get(key)
        if key_schema is None:
            continue
        at = f"{path}.items.properties[{key}]"
        this = "this property is in x-kubernetes-list-map-keys, so it"
        if key not in (items.get("required") or ()) and key_schema.get("default") is None:
            out.append(required(f"{at}.default", f"{this} must have a default or be a required property"))
        if key_schema.get("nullable"):
            out.append(forbidden(f"{at}.nullable", f"{this} cannot be nullable"))
    return out


def _has_newline(text: str) -> bool:
    return "\n" in text or "\r" in text


def _rule_fields(s: Obj, rule: Obj, path: str) -> list[FieldError]:
    """Validate the fields of a rule that need no compilation."""
    out: list[FieldError] = []
    text, message = rule.get("rule") or "", rule.get("message") or ""
    if not text.strip():
        out.append(required(f"{path}.rule", "rule is not specified"))
    elif message and not message.strip():
        out.append(invalid(f"{path}.message", message, "message must be non-empty if specified"))
    elif _has_newline(message.strip()):
        out.append(invalid(f"{path}.message", message, "message must not contain line breaks"))
    elif _has_newline(text.strip()) and not message.strip():
        out.append(required(f"{path}.message", "message must be specified if rule contains line breaks"))
    message_expression = rule.get("messageExpression") or ""
    if message_expression and not message_expression.strip():
        out.append(required(f"{path}.messageExpression", "messageExpression must be non-empty if specified"))
    reason, field_path = rule.get("reason"), rule.get("fieldPath") or ""
    if reason is not None and reason not in REASONS:
        out.append(not_supported(f"{path}.reason", reason, REASONS))
    if field_path and not field_path.strip():
        out.append(invalid(f"{path}.fieldPath", field_path, "fieldPath must be non-empty if specified"))
    if _has_newline(field_path):
        out.append(invalid(f"{path}.fieldPath", field_path, "fieldPath must not contain line breaks"))
    if field_path and normal_path(field_path, s)[2]:
        out.append(invalid(f"{path}.fieldPath", field_path, "fieldPath must be a valid path"))
    return out


def _compiled_rules(s: Obj, path: str, context: _Context, root: bool) -> _Errors:
    from quorate.simulator.apiserver.custom import rules
    from quorate.simulator.apiserver.custom.rules import type_of, with_meta

    errors = _Errors([], [])
    out = errors.rules
    type = type_of(s, root=root)
    if type is None:
        return errors
    resource_schema = with_meta(s) if root or s.get("x-kubernetes-embedded-resource") else s
    for i, rule in enumerate(s["x-kubernetes-validations"]):
        at = f"{path}.x-kubernetes-validations[{i}]"
        compiled = rules.compile_rule(rule, type, resource_schema)
        cost = (
            total_cost(compiled.program.max_cost(type), resource_schema, context.cardinality)
            if compiled.program is not None
            else 0
        )
        out += expression_cost_errors("rule", f"{at}.rule", cost)
        errors.costs.append((f"{at}.rule", cost))
        if compiled.error:
            out.append(invalid(f"{at}.rule", internal_rule(rule), compiled.error))
        if compiled.message_error:
            out.append(invalid(f"{at}.messageExpression", internal_rule(rule), compiled.message_error))
        elif compiled.message is not None:
            cost = compiled.message.max_cost(type)
            out += expression_cost_errors("messageExpression", f"{at}.messageExpression", cost)
            errors.costs.append((f"{at}.messageExpression", cost))
        if compiled.is_transition:
            if context.uncorrelated:
                detail = (
                    f"oldSelf cannot be used on the uncorrelatable portion of the schema within {context.uncorrelated}"
                )
                out.append(invalid(f"{at}.rule", rule["rule"], detail))
        elif compiled.program is not None and rule.get("optionalOldSelf") is not None:
            detail = "may not be set if oldSelf is not used in rule"
            out.append(invalid(f"{at}.optionalOldSelf", rule["optionalOldSelf"], detail))
    return errors


# -- defaults


def validate_defaults(s: Obj, path: str, root: bool = True, inside_meta: bool = False) -> list[FieldError]:
    """Validate defaults: their type, their rules, no unknown fields."""
    out: list[FieldError] = []
    embedded = root or bool(s.get("x-kubernetes-embedded-resource"))
    if embedded:
        inside_meta = False
    default = s.get("default")
    at = f"{path}.default"
    if default is not None and not inside_meta:
        is_resource = bool(s.get("x-kubernetes-embedded-resource"))
        if not value_validation.json_equal(decoding.prune(s, default, root=is_resource), default):
            out.append(invalid(at, default, "must not have unknown fields"))
        errors = lists.embedded_errors(s, default, at) or value_validation.validate(s, default, prefix=at)
        errors = errors or _default_rule_errors(s, default, at)
        out += errors
    elif default is not None:
        out += value_validation.validate(s, default, prefix=at)
    if isinstance(s.get("items"), dict):
        out += validate_defaults(s["items"], f"{path}.items", False, inside_meta)
    for name, inner in (s.get("properties") or {}).items():
        below = inside_meta or (embedded and name in META)
        out += validate_defaults(inner, f"{path}.properties[{name}]", False, below)
    return out


def _default_rule_errors(s: Obj, default: Any, path: str) -> list[FieldError]:
    """Evaluate the CEL rules of a schema for its default."""
    if b"x-kubernetes-validations" not in orjson.dumps(s):
        return []
    from quorate.simulator.apiserver.custom import rules

    errors, _ = rules.validate(orjson.dumps({"type": "object", "properties": {"value": s}}), {"value": default})
    return [FieldError(e.cause, path + e.field.removeprefix("value"), e.message) for e in errors]


# Validation that the schema of a custom resource is structural: every field has a type, and schemas below anyOf, allOf,
# oneOf and not only restrict values (Kubernetes: schema/validation.go, schema/complete.go).

Level = Literal["root", "item", "field"]

_INT_OR_STRING = [{"type": "integer"}, {"type": "string"}]
_EMPTY_TYPE = {
    "root": "must not be empty at the root",
    "item": "must not be empty for specified array items",
    "field": "must not be empty for specified object fields",
}
_NESTED: tuple[tuple[str, str], ...] = (
    ("default", "must be undefined to be structural"),
    ("title", "must be empty to be structural"),
    ("description", "must be empty to be structural"),
    ("nullable", "must be false to be structural"),
    ("externalDocs", "must be undefined to be structural"),
    ("x-kubernetes-preserve-unknown-fields", "must be false to be structural"),
    ("x-kubernetes-embedded-resource", "must be false to be structural"),
    ("x-kubernetes-int-or-string", "must be false to be structural"),
    ("x-kubernetes-list-map-keys", "must be empty to be structural"),
    ("x-kubernetes-list-type", "must be undefined to be structural"),
    ("x-kubernetes-map-type", "must be undefined to be structural"),
    ("x-kubernetes-validations", "must be empty to be structural"),
)
"""(field, error) for fields that a schema below anyOf, allOf, oneOf or not may not set."""
_UNSUPPORTED = ("id", "$schema", "$ref", "patternProperties", "dependencies", "additionalItems", "definitions")


def unsupported(schema: Obj) -> str:
    """Return an error message for fields that structural schemas do not support; "" if there are none."""
    for name in _UNSUPPORTED:
        if schema.get(name):
            return f"OpenAPIV3Schema '{name.removeprefix('$') if name == '$schema' else name}' is not supported"
    if isinstance(schema.get("items"), list):
        return "OpenAPIV3Schema 'items' must be a schema, but is an array"
    if schema.get("x-kubernetes-preserve-unknown-fields") is False:
        return "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined"
    return next((message for inner in subschemas(schema) if (message := unsupported(inner))), "")


def subschemas(schema: Obj) -> list[Obj]:
    """Return the direct subschemas."""
    out = [s for s in (schema.get("properties") or {}).values() if isinstance(s, dict)]
    out += [s for name in ("items", "additionalProperties", "not") if isinstance(s := schema.get(name), dict)]
    out += [s for name in ("allOf", "anyOf", "oneOf") for s in schema.get(name) or () if isinstance(s, dict)]
    return out


def validate_structural(schema: Obj, path: str) -> list[FieldError]:
    """Validate a schema. Errors are sorted by their text, as in Kubernetes."""
    errors = _invariants(schema, "root", path) + _complete(schema, path)
    return sorted(errors, key=lambda e: f"{e.field}: {e.message}")


def _invariants(s: Obj, level: Level, path: str) -> list[FieldError]:
    out: list[FieldError] = []
    type, items = s.get("type") or "", s.get("items")
    properties, extra = s.get("properties") or {}, s.get("additionalProperties")
    embedded = bool(s.get("x-kubernetes-embedded-resource"))
    preserve, int_or_string = s.get("x-kubernetes-preserve-unknown-fields"), s.get("x-kubernetes-int-or-string")
    if type == "array" and items is None:
        out.append(required(f"{path}.items", "must be specified"))
    if isinstance(items, dict):
        out += _invariants(items, "item", f"{path}.items")
    for name, inner in properties.items():
        out += _invariants(inner, "field", f"{path}.properties[{name}]")
    if extra is not None:
        if level == "root":
            out.append(forbidden(f"{path}.additionalProperties", "must not be used at the root"))
        if isinstance(extra, dict):
            out += _invariants(extra, "field", f"{path}.additionalProperties")
    for name, value in (
        ("x-kubernetes-preserve-unknown-fields", preserve),
        ("x-kubernetes-embedded-resource", embedded),
    ):
        if int_or_string and value:
            out.append(invalid(f"{path}.{name}", True, "must be false if x-kubernetes-int-or-string is true"))
    out += _values(s, path, s.get("anyOf") == _INT_OR_STRING, _is_int_or_string_all_of(s))
    detail = "must be object if x-kubernetes-embedded-resource is true"
    if embedded and type != "object":
        out.append(invalid(f"{path}.type", type, detail) if type else required(f"{path}.type", detail))
    elif not type and not int_or_string and not preserve:
        out.append(required(f"{path}.type", _EMPTY_TYPE[level]))
    if embedded and extra is not None:
        detail = "must not be used if x-kubernetes-embedded-resource is set"
        out.append(forbidden(f"{path}.additionalProperties", detail))
    if level == "root" and type and type != "object":
        out.append(invalid(f"{path}.type", type, "must be object at the root"))
    if level == "root" or embedded:
        for name in ("kind", "apiVersion"):
            if name in properties and properties[name].get("type") != "string":
                at = f"{path}.properties[{name}].type"
                out.append(invalid(at, properties[name].get("type") or "", "must be string"))
    if "metadata" in properties:
        out += _metadata(properties["metadata"], level, embedded, f"{path}.properties[metadata]")
    if embedded and not preserve and not properties:
        detail = (
            "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
        )
        out.append(required(f"{path}.properties", detail))
    return out


def _is_int_or_string_all_of(s: Obj) -> bool:
    parts = s.get("allOf") or []
    return bool(parts) and parts[0].get("anyOf") == _INT_OR_STRING


def _metadata(s: Obj, level: Level, embedded: bool, path: str) -> list[FieldError]:
    out: list[FieldError] = []
    if (level == "root" or embedded) and s.get("type") != "object":
        out.append(invalid(f"{path}.type", s.get("type") or "", "must be object"))
    if level == "root":
        other_fields = {
            k: v for k, v in s.items() if k not in ("type", "default") and v not in (None, "", {}, [], False)
        }
        if set(other_fields.get("properties") or ()) <= {"name", "generateName"}:
            other_fields.pop("properties", None)
        if other_fields:
            detail = "must not specify anything other than name and generateName, but metadata is implicitly specified"
            out.append(forbidden(path, detail))
    return out


def _values(v: Obj, path: str, skip_any: bool = False, skip_first_all: bool = False) -> list[FieldError]:
    out: list[FieldError] = []
    if not skip_any:
        for i, part in enumerate(v.get("anyOf") or ()):
            out += _nested(part, f"{path}.anyOf[{i}]")
    for i, part in enumerate(v.get("allOf") or ()):
        out += _nested(part, f"{path}.allOf[{i}]", skip_any=skip_first_all and i == 0)
    for i, part in enumerate(v.get("oneOf") or ()):
        out += _nested(part, f"{path}.oneOf[{i}]")
    if isinstance(v.get("not"), dict):
        out += _nested(v["not"], f"{path}.not")
    pattern = v.get("pattern")
    if pattern:
        try:
            compile_regexp(pattern)
        except ValueError as error:
            detail = f"must be a valid regular expression, but isn't: {error}"
            out.append(invalid(f"{path}.pattern", pattern, detail))
    return out


def _nested(v: Obj, path: str, skip_any: bool = False) -> list[FieldError]:
    out = _values(v, path, skip_any)
    if isinstance(v.get("items"), dict):
        out += _nested(v["items"], f"{path}.items")
    for name, inner in (v.get("properties") or {}).items():
        out += _nested(inner, f"{path}.properties[{name}]")
    if v.get("type"):
        out.append(forbidden(f"{path}.type", "must be empty to be structural"))
    if v.get("additionalProperties") is not None:
        out.append(forbidden(f"{path}.additionalProperties", "must be undefined to be structural"))
    for name, detail in _NESTED:
        if v.get(name) not in (None, "", False, []):
            out.append(forbidden(f"{path}.{name}", detail))
    if "metadata" in (v.get("properties") or {}):
        out.append(forbidden(f"{path}.properties[metadata]", "must not be specified in a nested context"))
    return out


def _complete(s: Obj, path: str) -> list[FieldError]:
    """Validate that fields below anyOf, allOf, oneOf and not are declared outside of them as well."""
    out = _complete_values(s, s, path, path)
    if isinstance(s.get("items"), dict):
        out += _complete(s["items"], f"{path}.items")
    for name, inner in (s.get("properties") or {}).items():
        out += _complete(inner, f"{path}.properties[{name}]")
    if isinstance(s.get("additionalProperties"), dict):
        out += _complete(s["additionalProperties"], f"{path}.additionalProperties")
    return out


def _complete_values(s: Obj | None, v: Obj, s_path: str, v_path: str) -> list[FieldError]:
    out: list[FieldError] = []
    if s is None:
        return [required(s_path, f"because it is defined in {v_path}")]
    parts: list[tuple[Any, str]] = [(v.get("not"), f"{v_path}.not")]
    for name in ("allOf", "anyOf", "oneOf"):
        parts += [(part, f"{v_path}.{name}[{i}]") for i, part in enumerate(v.get(name) or ())]
    for part, at in parts:
        if isinstance(part, dict):
            out += _complete_nested(s, part, s_path, at)
    return out


def _complete_nested(s: Obj, v: Obj, s_path: str, v_path: str) -> list[FieldError]:
    out = _complete_values(s, v, s_path, v_path)
    if isinstance(v.get("items"), dict):
        items = s.get("items")
        if not isinstance(items, dict):
            out.append(required(f"{s_path}.items", f"because it is defined in {v_path}.items"))
        else:
            out += _complete_nested(items, v["items"], f"{s_path}.items", f"{v_path}.items")
    for name, inner in (v.get("properties") or {}).items():
        property_schema = (s.get("properties") or {}).get(name)
        at, v_at = f"{s_path}.properties[{name}]", f"{v_path}.properties[{name}]"
        if property_schema is None:
            out.append(required(at, f"because it is defined in {v_at}"))
        else:
            out += _complete_nested(property_schema, inner, at, v_at)
    return out
