"""Checks the types of an expression and compiles it to a Python function, in one walk (cel-go: checker, interpreter)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from quorate.kube.cel import literals
from quorate.kube.cel.parser import (
    RESERVED,
    Call,
    CompileError,
    Const,
    Expr,
    Ident,
    ListLiteral,
    LocatedError,
    Macro,
    MapLiteral,
    MessageLiteral,
    Select,
)
from quorate.kube.cel.types import (
    BOOL,
    BYTES,
    DOUBLE,
    DYN,
    ERROR,
    INT,
    NAMES,
    NULL,
    STRING,
    UINT,
    Binding,
    Library,
    Overload,
    Type,
    bound,
    declare,
    fits,
    has_dyn,
    is_value_of,
    list_of,
    map_of,
    optional_of,
)
from quorate.kube.cel.values import NONE, CelError, Optional, TypeValue, UInt, no_overload
from quorate.kube.regexes import lazy_regex

# The result of checking an expression.

Scope = dict[str, Any]
Run = Callable[[Scope], Any]


class CheckedExpr(NamedTuple):
    """A checked expression: its type, and a function that evaluates it."""

    type: Type
    run: Run
    at: int


def fail(_: Scope) -> Any:
    """The function of an expression with errors. It is never called."""
    raise CelError("expression was not compiled")


# Calls that do not evaluate all their arguments: logic, conditions, comprehensions, optionals with alternatives.

LAZY = frozenset({"_&&_", "_||_", "_?_:_", "or", "orValue"})


def lazy(name: str, parts: list[CheckedExpr], at: int, member: bool) -> CheckedExpr | None:
    """Compile a call that evaluates its arguments lazily. None for other functions or wrong argument types."""
    types, runs = [p.type for p in parts], [p.run for p in parts]
    if name in ("_&&_", "_||_") and len(parts) == 2 and all(fits(BOOL, t, {}) for t in types):
        return CheckedExpr(BOOL, _logic(runs[0], runs[1], name == "_||_"), at)
    if name == "_?_:_" and len(parts) == 3 and fits(BOOL, types[0], {}):
        binding: dict[str, Type] = {}
        either = Type("param", name="A")
        if fits(either, types[1], binding) and fits(either, types[2], binding):
            return CheckedExpr(bound(either, binding), _condition(*runs), at)
    if member and name in ("or", "orValue") and len(parts) == 2 and types[0].kind in ("optional", "dyn"):
        inner = types[0].params[0] if types[0].kind == "optional" else DYN
        expected = optional_of(inner) if name == "or" else inner
        if fits(expected, types[1], {}):
            result = types[1] if types[0].kind == "dyn" or inner.kind == "param" else expected
            return CheckedExpr(result, _alternative(runs[0], runs[1], name == "orValue"), at)
    return None


def _logic(left: Run, right: Run, decides: bool) -> Run:
    """&& and || have a value if one side decides it, even if the other side fails."""

    def run(scope: Scope) -> bool:
        return _any_decides(((left, scope), (right, scope)), decides)

    return run


def _any_decides(calls: Iterable[tuple[Run, Scope]], decides: bool) -> bool:
    """Return `decides` if one of the calls does, even if others fail. Else raise the first error, if there is one."""
    first_error: CelError | None = None
    for run, scope in calls:
        try:
            value = run(scope)
        except CelError as error:
            first_error = first_error or error
            continue
        if value is decides:
            return bool(decides)
        if not isinstance(value, bool):
            first_error = first_error or no_overload()
    if first_error is not None:
        raise first_error
    return not decides


def _condition(test: Run, yes: Run, no: Run) -> Run:
    def run(scope: Scope) -> Any:
        value = test(scope)
        if not isinstance(value, bool):
            raise no_overload()
        return yes(scope) if value else no(scope)

    return run


def _alternative(first: Run, second: Run, unwrap: bool) -> Run:
    def run(scope: Scope) -> Any:
        found = first(scope)
        if not isinstance(found, Optional):
            raise no_overload()
        if found.present:
            return found.value if unwrap else found
        return second(scope)

    return run


def bound_variable(compiler: Compiler, expr: Call) -> CheckedExpr:
    """cel.bind(name, value, expression)."""
    name = expr.args[0]
    if not isinstance(name, Ident):
        return compiler.report(name.at, "cel.bind() variable names must be simple identifiers")
    value = compiler.visit(expr.args[1])
    body = _visit_with(compiler, {name.name: value.type}, lambda: compiler.visit(expr.args[2]))
    variable, value_run, body_run = name.name, value.run, body.run
    return CheckedExpr(body.type, lambda scope: body_run({**scope, variable: value_run(scope)}), expr.at)


def _visit_with(compiler: Compiler, variables: dict[str, Type], visit: Callable[[], CheckedExpr]) -> CheckedExpr:
    """Visit with these variables declared. They shadow others of the same names, and do not count as used."""
    outer, uses = compiler.variables, set(compiler.uses)
    compiler.variables = {**outer, **variables}
    checked = visit()
    compiler.variables = outer
    compiler.uses = {name for name in compiler.uses if name not in variables or name in uses}
    return checked


def compile_macro(compiler: Compiler, expr: Macro) -> CheckedExpr:
    target = compiler.visit(expr.target)
    if target.type.kind == "!error!":
        return target
    if expr.name in ("optMap", "optFlatMap"):
        return _optional_macro(compiler, expr, target)
    ranged = _range(target.type, len(expr.variables))
    if ranged is None:
        text = f"expression of type '{target.type}' cannot be range of a comprehension (must be list, map, or dynamic)"
        return compiler.report(target.at, text)
    declared = dict(zip(expr.variables, ranged, strict=True))
    bodies = [_visit_with(compiler, declared, lambda part=part: compiler.visit(part)) for part in expr.body]  # type: ignore[misc]
    if any(body.type.kind == "!error!" for body in bodies):
        return CheckedExpr(ERROR, fail, expr.at)
    tests = bodies if expr.name in ("all", "exists", "exists_one", "existsOne", "filter") else bodies[:-1]
    for test in tests:
        if not fits(BOOL, test.type, {}):
            return compiler.report(expr.at, _condition_error(expr.name, test.type, target.type))
    result = _result(expr.name, target.type, ranged, bodies)
    return CheckedExpr(result, _comprehension(expr.name, target.run, expr.variables, [b.run for b in bodies]), expr.at)


def _condition_error(name: str, found: Type, over: Type) -> str:
    if name in ("all", "exists"):
        operator = "_&&_" if name == "all" else "_||_"
        return f"found no matching overload for '{operator}' applied to '(bool, {found})'"
    result = "int" if name in ("exists_one", "existsOne") else str(over)
    return f"found no matching overload for '_?_:_' applied to '({found}, {result}, {result})'"


def _range(type: Type, variables: int) -> tuple[Type, ...] | None:
    match type.kind:
        case "list":
            return (type.params[0],) if variables == 1 else (INT, type.params[0])
        case "map":
            return (type.params[0],) if variables == 1 else (type.params[0], type.params[1])
        case "dyn" | "param":
            return (DYN,) * variables
        case _:
            return None


def _result(name: str, over: Type, ranged: tuple[Type, ...], bodies: list[CheckedExpr]) -> Type:
    last = bodies[-1].type
    match name:
        case "filter":
            return list_of(ranged[0])
        case "map" | "transformList":
            return list_of(last)
        case "transformMap":
            return map_of(ranged[0], last)
        case "transformMapEntry":
            return last if last.kind == "map" else map_of(DYN, DYN)
        case _:
            return BOOL


def _iterations(value: Any, variables: tuple[str, ...]) -> Iterator[dict[str, Any]]:
    """The values of the variables in each iteration."""
    if len(variables) == 1:
        name = variables[0]
        if not isinstance(value, list | dict):
            raise no_overload()
        for item in value:
            yield {name: item}
        return
    first, second = variables
    if not isinstance(value, list | dict):
        raise no_overload()
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        yield {first: key, second: item}


def _comprehension(name: str, over: Run, variables: tuple[str, ...], bodies: list[Run]) -> Run:
    def rows(scope: Scope) -> Iterator[Scope]:
        inner = dict(scope)
        for row in _iterations(over(scope), variables):
            inner.update(row)
            yield inner

    body, test = bodies[-1], bodies[0] if len(bodies) == 2 else None

    def quantified(scope: Scope) -> bool:
        return _any_decides(((body, inner) for inner in rows(scope)), name == "exists")

    def once(scope: Scope) -> bool:
        return sum(_truth(body(inner)) for inner in rows(scope)) == 1

    def filtered(scope: Scope) -> list[Any]:
        return [inner[variables[0]] for inner in rows(scope) if _truth(body(inner))]

    def mapped(scope: Scope) -> list[Any]:
        return [body(inner) for inner in rows(scope) if test is None or _truth(test(inner))]

    def mapped_values(scope: Scope) -> dict[Any, Any]:
        return {inner[variables[0]]: body(inner) for inner in rows(scope) if test is None or _truth(test(inner))}

    def mapped_entries(scope: Scope) -> dict[Any, Any]:
        out: dict[Any, Any] = {}
        for inner in rows(scope):
            if test is not None and not _truth(test(inner)):
                continue
            entries = body(inner)
            for key, value in entries.items():
                if key in out:
                    raise CelError(f"insert failed: key {key} already exists")
                out[key] = value
        return out

    makers: dict[str, Run] = {
        "all": quantified,
        "exists": quantified,
        "exists_one": once,
        "existsOne": once,
        "filter": filtered,
        "map": mapped,
        "transformList": mapped,
        "transformMap": mapped_values,
        "transformMapEntry": mapped_entries,
    }
    return makers[name]


def _truth(value: Any) -> bool:
    if not isinstance(value, bool):
        raise no_overload()
    return value


def _optional_macro(compiler: Compiler, expr: Macro, target: CheckedExpr) -> CheckedExpr:
    if target.type.kind not in ("optional", "dyn"):
        text = f"found no matching overload for 'hasValue' applied to '{target.type}.()'"
        return compiler.report(expr.at, text)
    inner = target.type.params[0] if target.type.kind == "optional" else DYN
    variable = expr.variables[0]
    body = _visit_with(compiler, {variable: inner}, lambda: compiler.visit(expr.body[0]))
    flat, over, body_run = expr.name == "optFlatMap", target.run, body.run

    def run(scope: Scope) -> Any:
        found = over(scope)
        if not isinstance(found, Optional):
            raise no_overload()
        if not found.present:
            return NONE
        value = body_run({**scope, variable: found.value})
        return value if flat else Optional(True, value)

    return CheckedExpr(body.type if flat else optional_of(body.type), run, expr.at)


# Fields of objects and maps, and the names under which expressions know them.

_NAMEABLE = lazy_regex(r"[a-zA-Z_./-][a-zA-Z0-9_./-]*")


KEYWORDS = RESERVED - {"var", "void", "while"} | {"true", "false", "null", "in"}


_WORDS = {"underscores": "__", "dot": ".", "dash": "-", "slash": "/"}
_ESCAPED = lazy_regex(r"__(underscores|dot|dash|slash)__")

RunSelection = Callable[[dict[str, Any]], Any]


def escaped(name: str) -> str | None:
    """The name of a property in expressions; None if expressions cannot use it."""
    if name in KEYWORDS:
        return f"__{name}__"
    if not _NAMEABLE.fullmatch(name):
        return None
    out = name.replace("__", "__underscores__")
    return out.replace(".", "__dot__").replace("-", "__dash__").replace("/", "__slash__")


def unescaped(name: str) -> str:
    """The property for a name in an expression."""
    if name.startswith("__") and name.endswith("__") and name[2:-2] in KEYWORDS:
        return name[2:-2]
    return _ESCAPED.sub(lambda found: _WORDS[found[1]], name)


def field_run(operand: RunSelection, name: str, raw: str, declared: bool, optional: bool) -> RunSelection:
    """`declared` fields that are null count as absent."""

    def run(scope: dict[str, Any]) -> Any:
        value = operand(scope)
        if value.__class__ is not dict:
            if isinstance(value, Optional):
                if not value.present:
                    return NONE
                return _optional(value.value, name, raw, declared)
            if not isinstance(value, dict):
                raise no_overload()
        if optional:
            return _optional(value, name, raw, declared)
        found = value.get(name if name in value else raw)
        if found is None and (declared or (name not in value and raw not in value)):
            raise CelError(f"no such key: {name}")
        return found

    return run


def _optional(value: Any, name: str, raw: str, declared: bool) -> Optional:
    if not isinstance(value, dict):
        raise no_overload()
    key = name if name in value else raw
    if key not in value or (declared and value[key] is None):
        return NONE
    return Optional(True, value[key])


def has_run(operand: RunSelection, name: str, raw: str, declared: bool) -> RunSelection:
    def run(scope: dict[str, Any]) -> bool:
        value = operand(scope)
        if isinstance(value, Optional):
            if not value.present:
                return False
            value = value.value
        if not isinstance(value, dict):
            raise no_overload()
        key = name if name in value else raw
        return key in value and not (declared and value[key] is None)

    return run


# Objects that expressions of mutating policies create: Object{...}, Object.spec{...}, JSONPatch{...}.
#
# (Kubernetes: apiserver/pkg/cel/mutation.) They are dicts with a type name; `to_json` converts them to JSON.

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


def compile_message(compiler: Compiler, expr: MessageLiteral) -> CheckedExpr:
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


class Compiler:
    """`uses` collects the variables of the expression. `messages` are the types of objects that it can create."""

    def __init__(self, variables: Mapping[str, Type], library: Library, messages: frozenset[str] = frozenset()) -> None:
        self.messages = messages
        self.variables = dict(variables)
        self.library = library
        self.problems: list[LocatedError] = []
        self.uses: set[str] = set()
        self.types: dict[int, Type] = {}
        self.calls: dict[int, tuple[str, Sequence[Overload]]] = {}

    def compile(self, source: str, expr: Expr) -> CheckedExpr:
        checked = self.visit(expr)
        if self.problems:
            raise CompileError(source, self.problems)
        return checked

    def report(self, at: int, text: str) -> CheckedExpr:
        self.problems.append(LocatedError(at, text))
        return CheckedExpr(ERROR, fail, at)

    def visit(self, expr: Expr) -> CheckedExpr:
        checked = self._check(expr)
        self.types[id(expr)] = checked.type
        return checked

    def _check(self, expr: Expr) -> CheckedExpr:
        match expr:
            case Const():
                return _const(expr)
            case Ident():
                return self._ident(expr)
            case Select():
                return self._select(expr)
            case Call():
                return self._call(expr)
            case ListLiteral():
                return self._items(expr)
            case MapLiteral():
                return self._entries(expr)
            case Macro():
                return compile_macro(self, expr)
            case MessageLiteral():
                return compile_message(self, expr)

    def _ident(self, expr: Ident) -> CheckedExpr:
        name = expr.name
        found = self.variables.get(name)
        if found is not None:
            self.uses.add(name)
            return CheckedExpr(found, _variable(name), expr.at)
        named = NAMES.get(name)
        if named is not None:
            value = TypeValue(name)
            return CheckedExpr(Type("type", (named,)), lambda _: value, expr.at)
        return self.report(expr.at, f"undeclared reference to '{name}' (in container '')")

    def _select(self, expr: Select) -> CheckedExpr:
        name = dotted(expr)
        if name in self.variables and not expr.test:
            self.uses.add(name)
            return CheckedExpr(self.variables[name], _variable(name), expr.at)
        if name in NAMES and not expr.test:
            value = TypeValue(name)
            return CheckedExpr(Type("type", (NAMES[name],)), lambda _: value, expr.at)
        operand = self.visit(expr.operand)
        if operand.type.kind == "!error!":
            return operand
        inner, wrapped = operand.type, False
        if inner.kind == "optional":
            inner, wrapped = inner.params[0], True
        result = self._field_type(inner, expr)
        if result.kind == "!error!":
            return CheckedExpr(ERROR, fail, expr.at)
        raw = inner.raw.get(expr.field, expr.field)
        if inner.kind == "dyn":
            raw = unescaped(expr.field)
        declared = inner.kind == "object" and not inner.nullable
        if expr.test:
            return CheckedExpr(BOOL, has_run(operand.run, expr.field, raw, declared), expr.at)
        optional = expr.optional or wrapped
        run = field_run(operand.run, expr.field, raw, declared, optional)
        return CheckedExpr(optional_of(result) if optional else result, run, expr.at)

    def _field_type(self, inner: Type, expr: Select) -> Type:
        match inner.kind:
            case "object":
                found = inner.fields.get(expr.field)
                if found is None:
                    return self.report(expr.at, f"undefined field '{expr.field}'").type
                return found
            case "map":
                return inner.params[1]
            case "dyn" | "param":
                return DYN
            case _:
                return self.report(expr.at, f"type '{inner}' does not support field selection").type

    def _items(self, expr: ListLiteral) -> CheckedExpr:
        parts = [self.visit(item) for item in expr.items]
        element = DYN
        for i, part in enumerate(parts):
            kind = part.type
            if i in expr.optional:
                kind = kind.params[0] if kind.kind == "optional" else kind
            element = kind if i == 0 else self._common_type(element, kind, part.at)
        runs, optional = [part.run for part in parts], expr.optional
        return CheckedExpr(list_of(element), _list_run(runs, optional), expr.at)

    def _common_type(self, first: Type, other: Type, at: int) -> Type:
        """The type of both elements of a literal. Reports an error if they differ and neither is dynamic."""
        if fits(first, other, {}) or fits(other, first, {}):
            return other if first.kind == "null" else first
        self.report(at, f"expected type '{first}' but found '{other}'")
        return first

    def _entries(self, expr: MapLiteral) -> CheckedExpr:
        key, value = DYN, DYN
        rows: list[tuple[Run, Run, bool]] = []
        for i, (k, v, optional) in enumerate(expr.entries):
            left, right = self.visit(k), self.visit(v)
            kind = right.type
            if optional:
                kind = kind.params[0] if kind.kind == "optional" else kind
            key = left.type if i == 0 else self._common_type(key, left.type, left.at)
            value = kind if i == 0 else self._common_type(value, kind, right.at)
            rows.append((left.run, right.run, optional))
        return CheckedExpr(map_of(key, value), _map_run(rows), expr.at)

    # -- calls

    def _call(self, expr: Call) -> CheckedExpr:
        name, target = expr.function, expr.target
        if target is not None:
            path = dotted(target)
            if path and path.split(".")[0] not in self.variables:
                qualified = f"{path}.{name}"
                if qualified == "cel.bind" and len(expr.args) == 3:
                    return bound_variable(self, expr)
                if qualified in self.library:
                    name, target = qualified, None
        parts = [self.visit(arg) for arg in ([target] if target is not None else []) + expr.args]
        if any(part.type.kind == "!error!" for part in parts):
            return CheckedExpr(ERROR, fail, expr.at)
        return self._apply(name, parts, expr, member=target is not None)

    def _apply(self, name: str, parts: list[CheckedExpr], expr: Call, *, member: bool = False) -> CheckedExpr:
        """Compile a call of a function with checked arguments."""
        at = expr.at
        self.calls[id(expr)] = name, ()
        types = [part.type for part in parts]
        special = lazy(name, parts, at, member)
        if special is not None:
            return special
        overloads = self.library.get(name)
        if overloads is None and name not in LAZY:
            return self.report(at, f"undeclared reference to '{name}' (in container '')")
        found, results = _candidates(overloads or [], types, member)
        if not found:
            shown = ", ".join(map(str, types[1:] if member else types))
            signature = f"{types[0]}.({shown})" if member else f"({shown})"
            return self.report(at, f"found no matching overload for '{name}' applied to '{signature}'")
        self.calls[id(expr)] = name, found
        literals.check(name, expr, self.types, self.library, self.report)
        result = results[0] if all(r == results[0] for r in results) else DYN
        runs = [part.run for part in parts]
        if len(found) == 1 and not any(has_dyn(t) for t in types):
            return CheckedExpr(result, _direct(found[0].run, runs), at)
        return CheckedExpr(result, _dispatched(found, runs), at)


def dotted(expr: Expr) -> str:
    """ "a.b" of a chain of plain names, else ""."""
    if isinstance(expr, Ident):
        return expr.name
    if isinstance(expr, Select) and not expr.test and not expr.optional:
        head = dotted(expr.operand)
        return f"{head}.{expr.field}" if head else ""
    return ""


def _candidates(overloads: list[Overload], types: list[Type], member: bool) -> tuple[list[Overload], list[Type]]:
    found: list[Overload] = []
    results: list[Type] = []
    for overload in overloads:
        if overload.member != member or len(overload.arguments) != len(types):
            continue
        binding: Binding = {}
        if all(fits(f, a, binding) for f, a in zip(overload.arguments, types, strict=True)):
            found.append(overload)
            results.append(bound(overload.result, binding))
    return found, results


def _const(expr: Const) -> CheckedExpr:
    value = expr.value
    kinds: dict[type, Type] = {
        bool: BOOL,
        int: INT,
        UInt: UINT,
        float: DOUBLE,
        str: STRING,
        bytes: BYTES,
        type(None): NULL,
    }
    return CheckedExpr(kinds[type(value)], lambda _: value, expr.at)


def _variable(name: str) -> Run:
    def run(scope: Scope) -> Any:
        try:
            found = scope[name]
        except KeyError:
            raise CelError(f"no such attribute(s): {name}") from None
        return found.value() if isinstance(found, Lazy) else found

    return run


class Lazy:
    """A variable whose value is computed on first use. An error is kept, too."""

    def __init__(self, run: Callable[[], Any]) -> None:
        self._run: Callable[[], Any] | None = run
        self._value: Any = None
        self._error: CelError | None = None

    def value(self) -> Any:
        if self._run is not None:
            run, self._run = self._run, None
            try:
                self._value = run()
            except CelError as error:
                self._error = error
        if self._error is not None:
            raise self._error
        return self._value


def _list_run(runs: list[Run], optional: frozenset[int]) -> Run:
    if not optional:
        return lambda scope: [run(scope) for run in runs]

    def build(scope: Scope) -> list[Any]:
        out = []
        for i, run in enumerate(runs):
            value = run(scope)
            if i not in optional:
                out.append(value)
            elif isinstance(value, Optional) and value.present:
                out.append(value.value)
        return out

    return build


def _map_run(rows: list[tuple[Run, Run, bool]]) -> Run:
    def build(scope: Scope) -> dict[Any, Any]:
        out: dict[Any, Any] = {}
        for left, right, optional in rows:
            key, value = left(scope), right(scope)
            if optional:
                if not (isinstance(value, Optional) and value.present):
                    continue
                value = value.value
            if key in out:
                raise CelError(f"Failed with repeated key: {key}")
            out[key] = value
        return out

    return build


def _direct(function: Callable[..., Any], runs: list[Run]) -> Run:
    if len(runs) == 1:
        only = runs[0]
        return lambda scope: function(only(scope))
    if len(runs) == 2:
        left, right = runs
        return lambda scope: function(left(scope), right(scope))
    return lambda scope: function(*[run(scope) for run in runs])


def _dispatched(overloads: list[Overload], runs: list[Run]) -> Run:
    """Choose the overload at run time, because the argument types are dynamic."""

    def call(scope: Scope) -> Any:
        values = [run(scope) for run in runs]
        for overload in overloads:
            if all(is_value_of(t, v) for t, v in zip(overload.arguments, values, strict=True)):
                return overload.run(*values)
        raise no_overload()

    return call
