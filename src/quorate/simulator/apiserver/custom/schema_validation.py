"""Validation of the schema of a custom resource: extensions, CEL rules, defaults, and that it is structural.

(Kubernetes: ValidateCustomResourceDefinitionOpenAPISchema, schema/defaulting/validation.go.)
"""

from dataclasses import dataclass, replace
from typing import Any, Literal

import orjson

from quorate.kube import Obj
from quorate.kube.regexes import compile_regexp
from quorate.simulator.apiserver.custom import decoding, rules, value_validation
from quorate.simulator.apiserver.custom.decoding import META
from quorate.simulator.apiserver.custom.internal_form import internal_rule
from quorate.simulator.apiserver.custom.rules import RuleCosts, normal_path
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.fields import Fields, errors_of
from quorate.simulator.apiserver.validation.formats import has_line_break, message_errors

TYPES = ("array", "boolean", "integer", "number", "object", "string")
REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")
_NOT_SUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref")
LIST_TYPE, MAP_KEYS, MAP_TYPE = "x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"
EMBEDDED, PRESERVE = "x-kubernetes-embedded-resource", "x-kubernetes-preserve-unknown-fields"
INT_OR_STRING, VALIDATIONS = "x-kubernetes-int-or-string", "x-kubernetes-validations"


@dataclass(frozen=True, slots=True)
class _Context:
    """The position of a schema, and what the CEL rules of the whole schema have given so far.

    no_defaults   the reason why defaults are forbidden here; None if they are allowed
    inside_meta   whether the schema is below metadata, kind or apiVersion
    uncorrelated  path of the list whose items have no old value to compare with; "" for none
    structural    whether rules can be compiled here
    cardinality   maximum number of values at this position in an object; None for no limit
    """

    rule_errors: list[FieldError]
    costs: RuleCosts
    structural: bool
    no_defaults: str | None = None
    inside_meta: bool = False
    uncorrelated: str = ""
    cardinality: int | None = 1


def _properties(s: Fields) -> list[tuple[str, Fields]]:
    return [(name, s.child(f"properties[{name}]", inner)) for name, inner in (s.get("properties") or {}).items()]


def _parts(s: Fields, *names: str) -> list[Fields]:
    """Return the subschemas in these fields, e.g. "not"; none for a field with a boolean or a list."""
    return [s.child(name) for name in names if isinstance(s.get(name), dict)]


def _alternatives(s: Fields) -> list[Fields]:
    return [*_parts(s, "not"), *s.each("allOf"), *s.each("oneOf"), *s.each("anyOf")]


def _wrong(s: Fields, name: str, detail: str) -> None:
    """Record that a field is missing, or has the wrong value."""
    if s.require(name, detail=detail):
        s.invalid(name, detail)


def validate(schema: Fields, structural: bool, unchanged: bool) -> None:
    """Validate a schema.

    `structural`: whether the schema is structural, so that its rules can be compiled. `unchanged`: the update does not
    change the schema, so only the total cost of its rules is limited.
    """
    context = _Context([], [], structural)
    _schema(schema, context, root=True)
    schema.errors += [error for error in context.rule_errors if not (unchanged and rules.is_cost_error(error))]
    schema.errors += rules.schema_cost_errors(schema.path, context.costs)


def _schema(s: Fields, context: _Context, root: bool = False) -> None:
    count = len(s.errors)
    _basic_fields(s, context)
    below = replace(context, cardinality=rules.cardinality_below(s, context.cardinality))
    for extra in _parts(s, "additionalProperties"):
        reason = "inside additionalProperties applying to object metadata"
        _schema(extra, replace(below, no_defaults=reason) if context.inside_meta else below)
    for name, part in _properties(s):
        if root and name in META:
            _schema(part, replace(below, inside_meta=True, no_defaults=f"in top-level {name}"))
        else:
            _schema(part, replace(below, inside_meta=True) if s.get(EMBEDDED) and name in META else below)
    for part in _alternatives(s):
        _schema(part, replace(context, structural=False))
    for items in _parts(s, "items"):
        _schema(
            items, below if s.get(LIST_TYPE) == "map" or context.uncorrelated else replace(below, uncorrelated=s.path)
        )
    _extensions(s)
    _list_keys(s)
    for rule in s.each(VALIDATIONS):
        _rule_fields(s, rule)
    if s.get(VALIDATIONS) and len(s.errors) == count and context.structural:
        _compiled_rules(Fields(s, s.path, context.rule_errors), context, root)


def _basic_fields(s: Fields, context: _Context) -> None:
    if s.get("type"):
        s.one_of("type", TYPES)
    if context.no_defaults is not None:
        s.forbid("default", detail=f"must not be set {context.no_defaults}")
    for name in filter(s.get, _NOT_SUPPORTED):
        s.forbidden(name, f"{name} is not supported")
    if s.get("type") == "null":
        s.forbidden("type", "type cannot be set to null, use nullable as an alternative")
    if isinstance(s.get("items"), list):
        s.forbidden("items", "items must be a schema object and not an array")
    if context.inside_meta and s.get(EMBEDDED):
        s.forbidden(EMBEDDED, "must not be used inside of resource meta")
    if s.get("uniqueItems"):
        s.forbidden("uniqueItems", "uniqueItems cannot be set to true since the runtime complexity becomes quadratic")
    if s.get("properties") and s.get("additionalProperties") is not True:
        s.forbid("additionalProperties", detail="additionalProperties and properties are mutual exclusive")


def _extensions(s: Fields) -> None:
    if s.get(PRESERVE) is False:
        s.invalid(PRESERVE, "must be true or undefined")
    if s.has(MAP_TYPE) and s.get("type") != "object":
        _wrong(s, "type", f"must be object if {MAP_TYPE} is specified")
    s.one_of_if_set(MAP_TYPE, ("atomic", "granular"))
    if s.has(LIST_TYPE) and s.get("type") != "array":
        _wrong(s, "type", f"must be array if {LIST_TYPE} is specified")
    elif s.get(LIST_TYPE) == "set":
        detail = f"must be atomic as item of a list with {LIST_TYPE}=set"
        for items in _parts(s, "items"):
            if items.get("type") == "array" and items.get(LIST_TYPE) not in (None, "atomic"):
                items.invalid(LIST_TYPE, detail)
            if items.get("type") == "object" and items.get(MAP_TYPE) != "atomic":
                items.invalid(MAP_TYPE, detail, items.get(LIST_TYPE))
    s.one_of_if_set(LIST_TYPE, ("atomic", "set", "map"))
    detail = f"must be map if {MAP_KEYS} is non-empty"
    if s.get(LIST_TYPE) == "map":
        _map_list_type(s)
    elif s.get(MAP_KEYS) and s.require_set(LIST_TYPE, detail):
        s.invalid(LIST_TYPE, detail)


def _map_list_type(s: Fields) -> None:
    s.require(MAP_KEYS, detail=f"must not be empty if {LIST_TYPE} is map")
    s.require_set("items", f"must have a schema if {LIST_TYPE} is map")
    if not isinstance(s.get("items"), dict):
        return
    items, keys = s.child("items"), s.get(MAP_KEYS) or []
    if items.get("type") != "object":
        items.invalid("type", f"must be object if parent array's {LIST_TYPE} is map")
        return
    properties = dict(_properties(items))
    for i, key in enumerate(keys):
        if key not in properties:
            s.invalid(MAP_KEYS, "entries must all be names of item properties")
        elif properties[key].get("type") in ("array", "object"):
            properties[key].invalid("type", f"must be a scalar type if parent array's {LIST_TYPE} is map", "object")
        if key in keys[:i]:
            s.invalid(MAP_KEYS, "must not contain duplicate entries")


def _list_keys(s: Fields) -> None:
    """Validate that items of sets and maps, and their keys, cannot be null or absent."""
    if s.get(LIST_TYPE) not in ("set", "map") or not isinstance(s.get("items"), dict):
        return
    items = s.child("items")
    if items.get("nullable"):
        items.forbidden("nullable", f"cannot be nullable when {LIST_TYPE} is {s[LIST_TYPE]}")
    properties, this = dict(_properties(items)), f"this property is in {MAP_KEYS}, so it"
    for key in (s.get(MAP_KEYS) or ()) if s[LIST_TYPE] == "map" else ():
        if key in properties and key not in (items.get("required") or ()):
            properties[key].require_set("default", f"{this} must have a default or be a required property")
        if key in properties and properties[key].get("nullable"):
            properties[key].forbidden("nullable", f"{this} cannot be nullable")


def _rule_fields(s: Obj, rule: Fields) -> None:
    """Validate the fields of a rule that need no compilation."""
    text, field_path = rule.text("rule").strip(), rule.text("fieldPath")
    if not text:
        rule.required("rule", "rule is not specified")
    elif rule.check("message", message_errors) and has_line_break(text):
        rule.require("message", detail="message must be specified if rule contains line breaks")
    if rule.text("messageExpression").isspace():
        rule.required("messageExpression", "messageExpression must be non-empty if specified")
    rule.one_of_if_set("reason", REASONS)
    if field_path.isspace():
        rule.invalid("fieldPath", "fieldPath must be non-empty if specified")
    if has_line_break(field_path):
        rule.invalid("fieldPath", "fieldPath must not contain line breaks")
    if field_path and normal_path(field_path, s)[2]:
        rule.invalid("fieldPath", "fieldPath must be a valid path")


def _compiled_rules(s: Fields, context: _Context, root: bool) -> None:
    type = rules.type_of(s, root=root)
    if type is None:
        return
    resource_schema = rules.with_meta(s) if root or s.get(EMBEDDED) else s

    def add_cost(rule: Fields, name: str, cost: int) -> None:
        rule.errors += rules.expression_cost_errors(name, rule.at(name), cost)
        context.costs.append((rule.at(name), cost))

    for rule in s.each(VALIDATIONS):
        compiled = rules.compile_rule(rule, type, resource_schema)
        cost = 0 if compiled.program is None else compiled.program.max_cost(type)
        add_cost(rule, "rule", cost and rules.total_cost(cost, resource_schema, context.cardinality))
        if compiled.error:
            rule.invalid("rule", compiled.error, internal_rule(rule))
        if compiled.message_error:
            rule.invalid("messageExpression", compiled.message_error, internal_rule(rule))
        elif compiled.message is not None:
            add_cost(rule, "messageExpression", compiled.message.max_cost(type))
        if compiled.is_transition:
            if context.uncorrelated:
                rule.invalid(
                    "rule",
                    f"oldSelf cannot be used on the uncorrelatable portion of the schema within {context.uncorrelated}",
                )
        elif compiled.program is not None and rule.has("optionalOldSelf"):
            rule.invalid("optionalOldSelf", "may not be set if oldSelf is not used in rule")


def _defaults(s: Fields, root: bool = True, inside_meta: bool = False) -> None:
    """Validate defaults: their type, their rules, no unknown fields."""
    embedded = bool(s.get(EMBEDDED))
    inside_meta = inside_meta and not embedded
    default, at = s.get("default"), s.at("default")
    if default is not None and inside_meta:
        s.errors += value_validation.validate(s, default, prefix=at)
    elif default is not None:
        if not value_validation.json_equal(decoding.prune(s, default, root=embedded), default):
            s.invalid("default", "must not have unknown fields")
        errors = value_validation.embedded_errors(s, default, at) or value_validation.validate(s, default, prefix=at)
        s.errors += errors or _default_rule_errors(s, default, at)
    for items in _parts(s, "items"):
        _defaults(items, False, inside_meta)
    for name, inner in _properties(s):
        _defaults(inner, False, inside_meta or ((root or embedded) and name in META))


def _default_rule_errors(s: Obj, default: Any, path: str) -> list[FieldError]:
    """Evaluate the CEL rules of a schema for its default."""
    if VALIDATIONS.encode() not in orjson.dumps(s):
        return []
    errors, _ = rules.validate(orjson.dumps({"type": "object", "properties": {"value": s}}), {"value": default})
    return [FieldError(e.cause, path + e.field.removeprefix("value"), e.message) for e in errors]


# Validation that the schema of a custom resource is structural: every field has a type, and schemas below anyOf, allOf,
# oneOf and not only restrict values (Kubernetes: schema/validation.go, schema/complete.go).

Level = Literal["root", "item", "field"]
_INTEGER_OR_STRING = [{"type": "integer"}, {"type": "string"}]
_EMPTY_TYPE = {
    "root": "must not be empty at the root",
    "item": "must not be empty for specified array items",
    "field": "must not be empty for specified object fields",
}
_NOT_IN_ALTERNATIVES = {
    "empty": ("type", "title", "description", MAP_KEYS, VALIDATIONS),
    "undefined": ("default", "externalDocs", LIST_TYPE, MAP_TYPE),
    "false": ("nullable", PRESERVE, EMBEDDED, INT_OR_STRING),
}
"""Fields that a schema below anyOf, allOf, oneOf or not may not set, by what the error says they must be."""
_UNSUPPORTED = ("id", "$schema", "$ref", "patternProperties", "dependencies", "additionalItems", "definitions")


def unsupported(schema: Obj) -> str:
    """Return an error message for fields that structural schemas do not support; "" if there are none."""
    for name in filter(schema.get, _UNSUPPORTED):
        return f"OpenAPIV3Schema '{'schema' if name == '$schema' else name}' is not supported"
    if isinstance(schema.get("items"), list):
        return "OpenAPIV3Schema 'items' must be a schema, but is an array"
    if schema.get(PRESERVE) is False:
        return f"internal error: '{PRESERVE}' must be true or undefined"
    parts = [*(schema.get("properties") or {}).values(), *map(schema.get, ("items", "additionalProperties", "not"))]
    parts += [part for name in ("allOf", "anyOf", "oneOf") for part in schema.get(name) or ()]
    return next((message for part in parts if isinstance(part, dict) and (message := unsupported(part))), "")


def is_structural(schema: Fields) -> bool:
    """Validate that a schema is structural, and then its defaults. The first errors are sorted by their text, as in Kubernetes."""
    errors = sorted(errors_of(_structural, schema, schema.path, "root"), key=lambda e: f"{e.field}: {e.message}")
    errors = errors or errors_of(_defaults, schema, schema.path)
    schema.errors += errors
    return not errors


def _structural(s: Fields, level: Level) -> None:
    if s.get("type") == "array":
        s.require_set("items", "must be specified")
    for items in _parts(s, "items"):
        _structural(items, "item")
    for inner in (*dict(_properties(s)).values(), *_parts(s, "additionalProperties")):
        _structural(inner, "field")
    for name in filter(s.get, (PRESERVE, EMBEDDED)) if s.get(INT_OR_STRING) else ():
        s.invalid(name, f"must be false if {INT_OR_STRING} is true")
    _restrictions(s, s.get("anyOf") == _INTEGER_OR_STRING, is_outermost=True)
    for alternative in _alternatives(s):
        _declared(s, alternative)
    if s.get(EMBEDDED):
        _embedded_resource(s)
    elif not s.get(INT_OR_STRING) and not s.get(PRESERVE):
        s.require("type", detail=_EMPTY_TYPE[level])
    if level == "root":
        _root(s)
    for name, inner in _properties(s) if level == "root" or s.get(EMBEDDED) else ():
        expected = "object" if name == "metadata" else "string"
        if name in META and inner.get("type") != expected:
            inner.invalid("type", f"must be {expected}")


def _embedded_resource(s: Fields) -> None:
    if s.get("type") != "object":
        _wrong(s, "type", f"must be object if {EMBEDDED} is true")
    s.forbid("additionalProperties", detail=f"must not be used if {EMBEDDED} is set")
    if not s.get(PRESERVE):
        s.require("properties", detail=f"must not be empty if {EMBEDDED} is true without {PRESERVE}")


def _root(s: Fields) -> None:
    s.forbid("additionalProperties", detail="must not be used at the root")
    if s.text("type") not in ("", "object"):
        s.invalid("type", "must be object at the root")
    metadata = s.child("properties").child("metadata")
    has_other_fields = any(value for name, value in metadata.items() if name not in ("type", "default", "properties"))
    if has_other_fields or not metadata.child("properties").keys() <= {"name", "generateName"}:
        detail = "must not specify anything other than name and generateName, but metadata is implicitly specified"
        s.forbidden("properties[metadata]", detail)


def _restrictions(s: Fields, skip_any_of: bool, is_outermost: bool = False) -> None:
    """Validate the alternatives and the pattern. An IntOrString may have types in anyOf, also within its first allOf."""
    for part in (*_parts(s, "not"), *s.each("oneOf"), *(() if skip_any_of else s.each("anyOf"))):
        _nested(part)
    for i, part in enumerate(s.each("allOf")):
        _nested(part, is_outermost and i == 0 and part.get("anyOf") == _INTEGER_OR_STRING)
    if s.get("pattern"):
        try:
            compile_regexp(s["pattern"])
        except ValueError as error:
            s.invalid("pattern", f"must be a valid regular expression, but isn't: {error}")


def _nested(s: Fields, skip_any_of: bool = False) -> None:
    _restrictions(s, skip_any_of)
    for inner in (*_parts(s, "items"), *dict(_properties(s)).values()):
        _nested(inner)
    s.forbid("additionalProperties", detail="must be undefined to be structural")
    for state, names in _NOT_IN_ALTERNATIVES.items():
        for name in names:
            if s.get(name) not in (None, "", False, []):
                s.forbidden(name, f"must be {state} to be structural")
    if "metadata" in s.child("properties"):
        s.forbidden("properties[metadata]", "must not be specified in a nested context")


def _declared(s: Fields, nested: Fields) -> None:
    """Validate that fields below anyOf, allOf, oneOf and not are declared outside of them as well."""
    for alternative in _alternatives(nested):
        _declared(s, alternative)
    pairs = [("items", s.get("items"), items) for items in _parts(nested, "items")]
    pairs += [(f"properties[{name}]", s.child("properties").get(name), inner) for name, inner in _properties(nested)]
    for at, outer, inner in pairs:
        if isinstance(outer, dict):
            _declared(s.child(at, outer), inner)
        else:
            s.required(at, f"because it is defined in {inner.path}")
