"""Checks literal arguments when an expression is compiled (cel-go: validator.go, ext/formatting.go)."""

from collections.abc import Callable, Mapping

from quorate.kube.cel.extensions import ACCEPTED_TYPES, parse_format, type_mismatch
from quorate.kube.cel.parser import Call, Const, Expr, ListLiteral, MapLiteral
from quorate.kube.cel.types import TYPE_NAMES, Library, Type
from quorate.kube.cel.values import CelError

Report = Callable[[int, str], object]


def check(name: str, expr: Call, types: Mapping[int, Type], library: Library, report: Report) -> None:
    """Report literal patterns, times and format strings that are invalid.

    `types` has the types of the expression's parts by id().
    """
    if name == "format":
        _format(expr, types, report)
    elif name in ("matches", "timestamp", "duration") and expr.args:
        last = expr.args[-1]
        if not isinstance(last, Const) or not isinstance(last.value, str):
            return
        overload = next(o for o in library[name] if o.arguments[-1].kind == "string")
        try:
            overload.run(*(["", last.value] if name == "matches" else [last.value]))
        except CelError:
            report(last.at, f"invalid {name} argument")


def _format(expr: Call, types: Mapping[int, Type], report: Report) -> None:
    text, args = expr.target, expr.args[0] if len(expr.args) == 1 else None
    if not isinstance(text, Const) or not isinstance(text.value, str) or not isinstance(args, ListLiteral):
        return
    used = 0
    try:
        for part in parse_format(text.value, len(args.items)):
            if isinstance(part, str):
                continue
            verb, argument = part[0], args.items[used]
            mismatch = _find_mismatch(argument, types, ACCEPTED_TYPES[verb], deep=verb == "s")
            if mismatch is not None:
                report(mismatch.at, type_mismatch(verb, _name(types[id(mismatch)])))
                return
            used += 1
    except CelError as error:
        report(expr.at, str(error))
        return
    if len(args.items) > used:
        report(expr.at, f"too many arguments supplied to string.format (expected {used}, got {len(args.items)})")


def _find_mismatch(expr: Expr, types: Mapping[int, Type], accepted: tuple[str, ...], deep: bool) -> Expr | None:
    """The first part whose type is not accepted; None if there is none. `deep` also checks the elements of literals."""
    found = types[id(expr)]
    if found.kind not in ("dyn", "param", "!error!") and _name(found) not in accepted:
        return expr
    parts: list[Expr] = []
    if deep and isinstance(expr, ListLiteral):
        parts = expr.items
    elif deep and isinstance(expr, MapLiteral):
        parts = [part for key, value, _ in expr.entries for part in (key, value)]
    return next(
        (mismatch for part in parts if (mismatch := _find_mismatch(part, types, accepted, deep)) is not None), None
    )


def _name(type: Type) -> str:
    return type.name if type.kind in ("object", "opaque") else TYPE_NAMES.get(type.kind, type.kind)
