"""Objects that expressions of mutating policies create: Object{...}, Object.spec{...}, JSONPatch{...}.

(Kubernetes: apiserver/pkg/cel/mutation.) They are dicts with a type name; `to_json` converts them to JSON.
"""

from typing import TYPE_CHECKING, Any

from quorate.kube.cel.declarations import Library, declare
from quorate.kube.cel.selection import unescaped
from quorate.kube.cel.syntax import MessageLiteral
from quorate.kube.cel.typed import CheckedExpr, Run, Scope
from quorate.kube.cel.types import DYN, STRING, Type, fits
from quorate.kube.cel.values import CelError, Optional

if TYPE_CHECKING:
    from quorate.kube.cel.compiler import Compiler

OBJECT, PATCH = "Object", "JSONPatch"
PATCH_FIELDS = {"op": STRING, "path": STRING, "from": STRING, "value": DYN}


class MessageValue(dict[str, Any]):
    """An object that an expression has created. `type_name` is e.g. "Object.spec"."""

    def __init__(self, type_name: str, fields: dict[str, Any]) -> None:
        super().__init__(fields)
        self.type_name = type_name


class TypeMismatchError(Exception):
    """An object has the wrong type for its field."""


def type_of(name: str) -> Type:
    return Type("object", name=name)


def compile_message(compiler: "Compiler", expr: MessageLiteral) -> CheckedExpr:
    name = expr.name
    root = name.partition(".")[0]
    if root not in compiler.messages or (root == PATCH and name != PATCH):
        return compiler.report(expr.at, f"undeclared reference to '{name}' (in container '')")
    rows: list[tuple[str, Run, bool]] = []
    for field, value, optional in expr.fields:
        checked = compiler.visit(value)
        if name == PATCH:
            expected = PATCH_FIELDS.get(field)
            if expected is None:
                compiler.report(expr.at, f"undefined field '{field}'")
            elif not fits(expected, checked.type, {}) and checked.type.kind not in ("!error!", "optional"):
                text = f"expected type of field '{field}' is '{expected}' but provided type is '{checked.type}'"
                compiler.report(checked.at, text)
        rows.append((field if name == PATCH else unescaped(field), checked.run, optional))
    return CheckedExpr(type_of(name), _run(name, rows), expr.at)


def _run(name: str, rows: list[tuple[str, Run, bool]]) -> Run:
    def make(scope: Scope) -> MessageValue:
        out: dict[str, Any] = {}
        for field, run, optional in rows:
            value = run(scope)
            if optional:
                if not isinstance(value, Optional):
                    raise CelError("no such overload")
                if not value.present:
                    continue
                value = value.value
            out[field] = value
        return MessageValue(name, out)

    return make


def to_json(value: Any, path: str = "") -> Any:
    """Convert created objects to JSON. With `path`, raises TypeMismatchError if an object has the wrong type for its field."""
    if isinstance(value, MessageValue):
        if path and value.type_name != path:
            raise TypeMismatchError(
                f'type mismatch: unexpected type name "{value.type_name}", expected "{path}", which matches field name path '
                f"from root {OBJECT} type"
            )
        start = value.type_name
        return {field: to_json(inner, f"{start}.{field}") for field, inner in value.items()}
    if isinstance(value, dict):
        return {str(key): to_json(inner, path) for key, inner in value.items()}
    if isinstance(value, list):
        return [to_json(inner, path) for inner in value]
    return value


def _escaped(key: str) -> str:
    return key.replace("~", "~0").replace("/", "~1")


def library() -> Library:
    return declare([("jsonpatch.escapeKey(string)", "string", _escaped)])
