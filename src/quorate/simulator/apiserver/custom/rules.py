"""Evaluation of x-kubernetes-validations, the CEL rules of a schema (Kubernetes: schema/cel)."""

from dataclasses import dataclass
from functools import lru_cache
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.cel.program import CelError, CompileError, Program, compile_text
from quorate.kube.cel.types import BOOL, STRING, Type, optional_of
from quorate.kube.cel.values import NONE, Optional
from quorate.simulator.apiserver.custom.paths import normal_path
from quorate.simulator.apiserver.custom.rule_types import Convert, converter, type_of
from quorate.simulator.apiserver.custom.value_validation import ABSENT, NIL_PATH, ItemCorrelation, json_equal
from quorate.simulator.apiserver.validation.errors import Cause, FieldError, invalid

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
                return FieldError(reason, field, f"Forbidden: {detail}")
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
