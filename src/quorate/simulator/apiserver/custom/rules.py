"""Evaluation of x-kubernetes-validations, the CEL rules of a schema (Kubernetes: schema/cel)."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.cel.compiler import escaped
from quorate.kube.cel.estimate import MAX_UINT64
from quorate.kube.cel.program import CelError, CompileError, Program, compile_text
from quorate.kube.cel.types import (
    BOOL,
    BYTES,
    DOUBLE,
    DURATION,
    DYN,
    INT,
    STRING,
    TIMESTAMP,
    Type,
    list_of,
    map_of,
    optional_of,
)
from quorate.kube.cel.values import (
    NONE,
    Duration,
    MapList,
    Optional,
    SetList,
    Timestamp,
    parse_duration,
    parse_timestamp,
)
from quorate.kube.objects import metadata_of
from quorate.kube.string_formats import is_base64
from quorate.simulator.apiserver.custom.value_validation import ABSENT, NIL_PATH, ItemCorrelation, json_equal
from quorate.simulator.apiserver.validation.errors import Cause, FieldError, forbidden, invalid

# Size and number of values that a schema allows in one request (Kubernetes: apiserver/pkg/cel/common/schemas.go).

MAX_REQUEST_BYTES = 3 * 1024 * 1024
"""The maximum size of a request."""
_FORMAT_LENGTHS = {"duration": 32, "date": 12, "date-time": 32}
_MIN_STRING_SIZES = {"duration": 3, "date": 12, "date-time": 21}
_MIN_SIZES = {"boolean": 4, "number": 1, "integer": 1, "array": 2}


def max_length(schema: Obj) -> int:
    """Return the maximum length of a string or int-or-string in bytes. A character counts as four bytes."""
    maximum, format = schema.get("maxLength"), schema.get("format", "")
    is_text = not schema.get("x-kubernetes-int-or-string")
    if is_text and format in _FORMAT_LENGTHS:
        return _FORMAT_LENGTHS[format]
    if maximum is not None:
        return int(max(maximum, 0) if is_text and format == "byte" else max(maximum, 0) * 4)
    if is_text and format != "byte" and schema.get("enum"):
        return max((len(v.encode()) for v in schema["enum"] if isinstance(v, str)), default=0)
    return MAX_REQUEST_BYTES - 2


def max_items(schema: Obj) -> int:
    if schema.get("maxItems") is not None:
        return int(max(schema["maxItems"], 0))
    return (MAX_REQUEST_BYTES - 2) // (min_serialized_size(schema["items"]) + 1)


def max_properties(schema: Obj) -> int:
    if schema.get("maxProperties") is not None:
        return int(max(schema["maxProperties"], 0))
    return (MAX_REQUEST_BYTES - 2) // (min_serialized_size(schema["additionalProperties"]) + 6)


def max_cardinality(schema: Obj) -> int:
    """Return how many values of this schema fit into a request."""
    return MAX_REQUEST_BYTES // (min_serialized_size(schema) + 1)


def min_serialized_size(schema: Obj) -> int:
    """Return the size of the smallest JSON value in bytes, including required fields without a default."""
    if schema.get("x-kubernetes-int-or-string"):
        return 1
    type = schema.get("type", "")
    if type == "string":
        return _MIN_STRING_SIZES.get(schema.get("format", ""), 2)
    if type != "object":
        return _MIN_SIZES.get(type, 0)
    properties = schema.get("properties") or {}
    needed = [name for name in schema.get("required") or () if name in properties]
    if isinstance(schema.get("additionalProperties"), dict):
        return 2
    return 2 + sum(
        len(name.encode()) + min_serialized_size(properties[name]) + 4
        for name in needed
        if properties[name].get("default") is None
    )


# Conversion of schemas to CEL types, and of values to CEL values (Kubernetes: schema/cel/model).

META: Obj = {"type": "object", "properties": {"name": {"type": "string"}, "generateName": {"type": "string"}}}
_TEXT: Obj = {"type": "string"}
_FORMATS = {"byte": BYTES, "duration": DURATION, "date": TIMESTAMP, "date-time": TIMESTAMP}

Convert = Callable[[Any], Any]


def with_meta(schema: Obj) -> Obj:
    """Return the schema of a whole resource. Rules see kind, apiVersion, metadata.name and metadata.generateName."""
    properties = schema.get("properties") or {}
    meta = {**META, "properties": {**META["properties"], **(metadata_of(properties).get("properties") or {})}}
    return {**schema, "properties": {**properties, "kind": _TEXT, "apiVersion": _TEXT, "metadata": meta}}


def type_of(schema: Obj, name: str = "selfType", root: bool = False) -> Type | None:
    """Return the CEL type of a schema; None if it does not describe a type, so that rules cannot see the value."""
    if schema.get("x-kubernetes-int-or-string"):
        return replace(DYN, max_size=max_length(schema))
    if root or schema.get("x-kubernetes-embedded-resource"):
        schema = with_meta(schema)
    match schema.get("type"):
        case "object":
            return _object_type(schema, name)
        case "array":
            items = schema.get("items")
            if not isinstance(items, dict):
                return None
            element = type_of(items, f"{name}.@idx")
            return None if element is None else replace(list_of(element), max_size=max_items(schema))
        case "boolean":
            return BOOL
        case "number":
            return DOUBLE
        case "integer":
            return INT
        case "string":
            return replace(_FORMATS.get(schema.get("format", ""), STRING), max_size=max_length(schema))
        case _:
            return None


def _object_type(schema: Obj, name: str) -> Type | None:
    extra = schema.get("additionalProperties")
    if isinstance(extra, dict) and not schema.get("properties"):
        value = type_of(extra, f"{name}.@elem")
        return None if value is None else replace(map_of(STRING, value), max_size=max_properties(schema))
    fields: dict[str, Type] = {}
    raw: dict[str, str] = {}
    for key, inner in (schema.get("properties") or {}).items():
        escaped_name = escaped(key)
        field_type = type_of(inner, f"{name}.{key}") if escaped_name is not None else None
        if escaped_name is not None and field_type is not None:
            fields[escaped_name] = field_type
            raw[escaped_name] = key
    return Type("object", name=name, fields=fields, raw=raw)


def converter(schema: Obj, root: bool = False) -> Convert | None:
    """Return a function from JSON to CEL values; None if they are the same."""
    if root or schema.get("x-kubernetes-embedded-resource"):
        schema = with_meta(schema)
    return _converter(orjson.dumps(schema))


@lru_cache(maxsize=4096)
def _converter(raw: bytes) -> Convert | None:
    schema: Obj = orjson.loads(raw)
    if schema.get("x-kubernetes-int-or-string"):
        return None
    match schema.get("type"):
        case "object":
            return _object_converter(schema)
        case "array":
            return _list_converter(schema)
        case "number":
            return _float
        case "string":
            return {"byte": _bytes, "duration": _duration, "date": _time, "date-time": _time}.get(
                schema.get("format", "")
            )
        case _:
            return None


def _object_converter(schema: Obj) -> Convert | None:
    properties, extra = schema.get("properties") or {}, schema.get("additionalProperties")
    steps = {name: step for name, inner in properties.items() if (step := converter(inner)) is not None}
    each = converter(extra) if isinstance(extra, dict) and not properties else None
    if not steps and each is None:
        return None

    def convert(value: Any) -> Any:
        if not isinstance(value, dict):
            return value
        if each is not None:
            return {name: each(item) for name, item in value.items()}
        changes = {name: step(value[name]) for name, step in steps.items() if value.get(name) is not None}
        return {**value, **changes} if changes else value

    return convert


def _list_converter(schema: Obj) -> Convert | None:
    items = schema.get("items")
    step = converter(items) if isinstance(items, dict) else None
    kind = schema.get("x-kubernetes-list-type")
    keys = tuple(schema.get("x-kubernetes-list-map-keys") or ())
    if step is None and kind not in ("set", "map"):
        return None

    def convert(value: Any) -> Any:
        if not isinstance(value, list):
            return value
        converted = [step(item) for item in value] if step is not None else value
        return SetList(converted) if kind == "set" else MapList(converted, keys) if kind == "map" else converted

    return convert


def _float(value: Any) -> Any:
    return float(value) if isinstance(value, int) and not isinstance(value, bool) else value


def _bytes(value: Any) -> Any:
    import base64

    return base64.b64decode(value) if isinstance(value, str) and is_base64(value) else value


def _duration(value: Any) -> Any:
    duration = parse_duration(value) if isinstance(value, str) else None
    return value if duration is None else Duration(duration)


def _time(value: Any) -> Any:
    if not isinstance(value, str):
        return value
    timestamp = parse_timestamp(value if "T" in value else f"{value}T00:00:00Z")
    return value if timestamp is None else Timestamp(timestamp)


# Simple JSON paths into a schema: ".spec.size", ".spec.labels['a.b']" (Kubernetes: schema/cel, ValidFieldPath).

_TOKENS = re.compile(r"'(?:[^'\\]|\\.)*'|[.\[\]]|[^.\[\]']+")
_ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", "'": "'", "\\": "\\"}


def normal_path(path: str, schema: Obj, arrays: bool = True) -> tuple[str, Obj | None, str]:
    """Return (path as errors print it, schema at the path, error message) for ".a.b" or ".a['b.c']"."""
    tokens = _TOKENS.findall(path)
    out = ""
    current: Obj | None = schema
    while tokens:
        try:
            name = _take_name(tokens, arrays)
        except IndexError:
            return "", None, "unexpected end of JSON path"
        except ValueError as error:
            return "", None, str(error)
        current = current or {}
        if current.get("properties"):
            current = current["properties"].get(name)
            out += f".{name}"
        elif isinstance(current.get("additionalProperties"), dict):
            current = current["additionalProperties"]
            out += f"[{name}]"
        else:
            current = None
        if current is None:
            return "", None, "does not refer to a valid field"
    return out.removeprefix("."), current, ""


def _take_name(tokens: list[str], arrays: bool) -> str:
    """Remove the first step from the tokens; return its field name. Raises ValueError, and IndexError if it is incomplete."""
    token = tokens.pop(0)
    if token == ".":
        return tokens.pop(0)
    if token != "[":
        raise ValueError(f"expected [ or . but got: {token}")
    if not arrays:
        raise ValueError("array notation is not allowed")
    quoted = tokens.pop(0)
    if len(quoted) < 2 or quoted[0] != "'" or quoted[-1] != "'":
        raise ValueError(f"expected single quoted string but got {quoted}")
    if (end := tokens.pop(0)) != "]":
        raise ValueError(f"expected ] but got {end}")
    return re.sub(r"\\(.)", lambda m: _ESCAPES.get(m[1], m[1]), quoted[1:-1])


MAX_MESSAGE_BYTES = 5 * 1024


@dataclass(frozen=True, slots=True)
class Rule:
    """A compiled rule. `error`: the reason why it did not compile, or "". `path`: the normalized fieldPath."""

    source: Obj
    program: Program | None
    message: Program | None
    error: str = ""
    message_error: str = ""
    path: str = ""

    @property
    def is_transition(self) -> bool:
        return self.program is not None and "oldSelf" in self.program.uses

    @property
    def text(self) -> str:
        """The name of the rule in errors."""
        message: str = self.source.get("message") or ""
        return (message or self.source["rule"]).strip()


@dataclass(frozen=True, slots=True)
class _SchemaNode:
    """The compiled rules of a schema and its subschemas."""

    rules: tuple[Rule, ...]
    convert: Convert | None
    type: str
    properties: "dict[str, _SchemaNode]"
    items: "_SchemaNode | None"
    additional: "_SchemaNode | None"
    schema: Obj


def compile_rule(rule: Obj, type: Type, schema: Obj) -> Rule:
    """Compile a rule. Errors are in the result, not raised."""
    old = optional_of(type) if rule.get("optionalOldSelf") else type
    variables = {"self": type, "oldSelf": old}
    path = normal_path(rule.get("fieldPath") or "", schema)[0]
    program = message = None
    error = message_error = ""
    try:
        program = compile_text(rule["rule"], variables)
        if program.type != BOOL and program.type.kind != "dyn":
            program, error = None, "cel expression must evaluate to a bool"
    except CompileError as compile_error:
        error = f"compilation failed: {compile_error}"
    message_expression = rule.get("messageExpression")
    if message_expression and not error:
        try:
            message = compile_text(message_expression, variables)
            if message.type != STRING:
                message, message_error = None, "messageExpression must evaluate to a string"
        except CompileError as compile_error:
            message_error = f"messageExpression compilation failed: {compile_error}"
    return Rule(rule, program, message, error, message_error, path)


@lru_cache(maxsize=256)
def _compiled(raw: bytes) -> _SchemaNode | None:
    return _schema_node(orjson.loads(raw), root=True)


def _schema_node(schema: Obj, root: bool = False) -> _SchemaNode | None:
    embedded = bool(schema.get("x-kubernetes-embedded-resource"))
    rules: list[Rule] = []
    sources = schema.get("x-kubernetes-validations") or ()
    if sources:
        type = type_of(schema, root=root)
        if type is not None:
            rules = [compile_rule(rule, type, schema) for rule in sources]
    properties = {
        name: node
        for name, inner in (schema.get("properties") or {}).items()
        if (node := _schema_node(inner)) is not None
    }
    items, extra = schema.get("items"), schema.get("additionalProperties")
    item_node = _schema_node(items) if isinstance(items, dict) else None
    additional_node = _schema_node(extra) if isinstance(extra, dict) else None
    if not (rules or properties or item_node or additional_node):
        return None
    convert = converter(schema, root or embedded) if rules else None
    return _SchemaNode(tuple(rules), convert, schema.get("type", ""), properties, item_node, additional_node, schema)


def validate(schema_json: bytes, obj: Obj, old: Obj | None = None) -> tuple[list[FieldError], list[str]]:
    """Return (errors, warnings). Errors of unchanged values become warnings."""
    root = _compiled(schema_json)
    if root is None:
        return [], []
    evaluation = _Evaluation()
    evaluation.at(root, obj, ABSENT if old is None else old, "", False, old is not None)
    return evaluation.errors, evaluation.warnings


class _Evaluation:
    def __init__(self) -> None:
        self.errors: list[FieldError] = []
        self.warnings: list[str] = []

    def at(self, node: _SchemaNode, value: Any, old: Any, path: str, unchanged: bool, correlated: bool) -> None:
        """Evaluate the rules for a value. `unchanged`: its parent equals the old one; `correlated`: its parent has an old value."""
        if value is None:
            return
        comparable = correlated and old is not ABSENT
        unchanged = json_equal(value, old) if comparable else unchanged
        if node.rules:
            self._rules(node, value, None if old is ABSENT else old, path, unchanged)
        if isinstance(value, dict):
            old_properties = old if isinstance(old, dict) else {}
            for name in sorted(value):
                inner = node.properties.get(name) or (node.additional if name not in node.properties else None)
                if inner is None:
                    continue
                is_property = name in node.properties
                at = (f"{path}.{name}" if path else name) if is_property else f"{path}[{name}]"
                self.at(inner, value[name], old_properties.get(name, ABSENT), at, unchanged, comparable)
        elif isinstance(value, list) and node.items is not None:
            correlate = ItemCorrelation(node.schema, old)
            for i, item in enumerate(value):
                self.at(node.items, item, correlate(item), f"{path}[{i}]", unchanged, comparable)

    def _rules(self, node: _SchemaNode, value: Any, old: Any, path: str, unchanged: bool) -> None:
        convert = node.convert
        scope = {"self": convert(value) if convert else value}
        old_value = (convert(old) if convert else old) if old is not None else None
        for rule in node.rules:
            if rule.program is None:
                self.errors.append(invalid(path or NIL_PATH, node.type, f"rule compile error: {rule.error}"))
                continue
            optional = bool(rule.source.get("optionalOldSelf"))
            if rule.is_transition and old_value is None and not optional:
                continue
            variables = dict(scope)
            if optional:
                variables["oldSelf"] = NONE if old_value is None else Optional(True, old_value)
            elif old_value is not None:
                variables["oldSelf"] = old_value
            self._rule(rule, variables, node, value, path, unchanged)

    def _rule(self, rule: Rule, scope: Obj, node: _SchemaNode, value: Any, path: str, unchanged: bool) -> None:
        assert rule.program is not None
        try:
            passed = rule.program.run(scope)
        except CelError as cel_error:
            text = f"{cel_error} evaluating rule: {rule.text}"
            if str(cel_error).startswith("no such overload"):
                text = (
                    f"'{cel_error}': call arguments did not match a supported operator, function or macro signature for "
                    f"rule: {rule.text}"
                )
            self.errors.append(invalid(path or NIL_PATH, node.type, text))
            return
        if passed is True:
            return
        error = self._failure(rule, scope, value, _child_path(path, rule.path))
        if unchanged and not rule.is_transition:
            self.warnings.append(f"{error.field}: {error.message}")
        else:
            self.errors.append(error)

    def _failure(self, rule: Rule, scope: Obj, value: Any, field: str) -> FieldError:
        detail = _message(rule, scope)
        if not detail:
            given = (rule.source.get("message") or "").strip()
            detail = given or f"failed rule: {rule.source['rule'].strip()}"
        reason: Cause = rule.source.get("reason") or "FieldValueInvalid"
        match reason:
            case "FieldValueForbidden":
                return forbidden(field, detail)
            case "FieldValueRequired":
                return FieldError(reason, field, f"Required value: {detail}")
            case "FieldValueDuplicate":
                return FieldError(reason, field, _with_value("Duplicate value", value))
            case _:
                return FieldError("FieldValueInvalid", field, f"{_with_value('Invalid value', value)}: {detail}")


def _with_value(message: str, value: Any) -> str:
    """Append the value to the message, unless it is a list or an object."""
    if isinstance(value, dict | list):
        return message
    return f"{message}: {orjson.dumps(value).decode()}"


def _message(rule: Rule, scope: Obj) -> str:
    """Return the result of messageExpression; "" if it fails, is too long or has several lines."""
    if rule.message is None:
        return ""
    try:
        text = rule.message.run(scope)
    except CelError:
        return ""
    if not isinstance(text, str):
        return ""
    text = text.strip()
    return "" if len(text.encode()) > MAX_MESSAGE_BYTES or "\n" in text else text


def _child_path(path: str, below: str) -> str:
    if not below:
        return path or NIL_PATH
    if not path:
        return below
    return path + below if below.startswith("[") else f"{path}.{below}"


# Limits for the estimated cost of CEL rules (Kubernetes: apiextensions/validation).

MAX_RULE_COST, MAX_SCHEMA_COST = 10_000_000, 100_000_000
MAX_NAMED_RULES = 4
"""Number of the most expensive rules that an error names."""
_HINT = "(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"

RuleCosts = list[tuple[str, int]]
"""(path of the expression, maximum cost)."""


def cardinality_below(schema: Obj, cardinality: int | None) -> int | None:
    """Return the cardinality of the items or properties of a schema that has `cardinality`; None for no limit."""
    if cardinality is None:
        return None
    if schema.get("type") == "object" and schema.get("additionalProperties") is not None:
        maximum = schema.get("maxProperties")
    elif schema.get("type") == "array":
        maximum = schema.get("maxItems")
    else:
        return cardinality
    return None if maximum is None else min(cardinality * max(maximum, 0), MAX_UINT64)


def total_cost(cost: int, schema: Obj, cardinality: int | None) -> int:
    """Return the cost of an expression for all values of its schema."""
    return min(cost * (max_cardinality(schema) if cardinality is None else cardinality), MAX_UINT64)


def expression_cost_errors(name: str, path: str, cost: int) -> list[FieldError]:
    """Return an error if an expression costs too much. `name`: "rule" or "messageExpression"."""
    return [forbidden(path, _exceeds(f"estimated {name} cost", cost, MAX_RULE_COST))] if cost > MAX_RULE_COST else []


def is_cost_error(error: FieldError) -> bool:
    """Whether the error is about the cost of an expression."""
    return error.cause == "FieldValueForbidden" and error.message.startswith("Forbidden: estimated ")


def schema_cost_errors(path: str, costs: RuleCosts) -> list[FieldError]:
    total = min(sum(cost for _, cost in costs), MAX_UINT64)
    if total <= MAX_SCHEMA_COST:
        return []
    heavy = sorted((c for c in costs if c[1] >= MAX_SCHEMA_COST // 100), key=lambda c: -c[1])[:MAX_NAMED_RULES]
    detail = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
    errors = [forbidden(at, detail) for at, _ in heavy]
    name = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
    return [*errors, forbidden(path, _exceeds(name, total, MAX_SCHEMA_COST))]


def unchanged_schemas(spec: Obj, old_spec: Obj) -> frozenset[str]:
    """Return the versions with unchanged schemas, whose rules may exceed the limits."""
    old_schemas = {v.get("name"): v.get("schema") for v in old_spec.get("versions") or ()}
    return frozenset(
        v["name"]
        for v in spec.get("versions") or ()
        if v.get("name") in old_schemas and v.get("schema") == old_schemas[v["name"]]
    )


def _exceeds(name: str, cost: int, limit: int) -> str:
    factor = cost / limit
    shown = "more than 100x" if factor > 100 else f"{factor:f}x" if factor < 1.5 else f"{factor:.1f}x"
    return f"{name} exceeds budget by factor of {shown} {_HINT}"
