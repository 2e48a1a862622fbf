"""Expands macros to comprehensions (cel-go: parser/macro.go, ext/comprehensions.go)."""

from collections.abc import Mapping
from dataclasses import dataclass

from quorate.kube.cel.syntax import Call, Const, Expr, Ident, ListLiteral, Macro, MapLiteral
from quorate.kube.cel.types import BOOL, INT, Type

ACCUMULATOR = "@result"


@dataclass(slots=True)
class Comprehension:
    """A loop over `iter_range` with an accumulator (cel-spec: Expr.Comprehension).

    The accumulator starts as `accu_init`. `loop_step` computes its next value for each item, while `loop_condition` holds.
    `result` is the value of the comprehension. `types` has the types of the new expressions by id().
    """

    iter_range: Expr
    variables: tuple[str, ...]
    accu_init: Expr
    loop_condition: Expr
    loop_step: Expr
    result: Expr
    types: dict[int, Type]


class _Writer:
    def __init__(self, macro: Macro, known: Mapping[int, Type]) -> None:
        self.macro, self.known, self.types = macro, known, dict[int, Type]()

    def typed(self, expr: Expr, type: Type) -> Expr:
        self.types[id(expr)] = type
        return expr

    def result(self, type: Type) -> Expr:
        return self.typed(Ident(ACCUMULATOR, self.macro.at), type)

    def call(self, name: str, type: Type, *args: Expr) -> Expr:
        return self.typed(Call(name, None, list(args), self.macro.at), type)

    def const(self, value: bool | int) -> Expr:
        return self.typed(Const(value, self.macro.at), BOOL if isinstance(value, bool) else INT)

    def comprehension(self, start: Expr, condition: Expr, step: Expr, end: Expr) -> Comprehension:
        return Comprehension(self.macro.target, self.macro.variables, start, condition, step, end, self.types)

    def added(self, item: Expr, whole: Type) -> Expr:
        """result + [item]"""
        one = self.typed(ListLiteral([item], frozenset(), self.macro.at), whole)
        return self.call("_+_", whole, self.result(whole), one)

    def collected(self, start: Expr, step: Expr, whole: Type, test: Expr | None) -> Comprehension:
        if test is not None:
            step = self.call("_?_:_", whole, test, step, self.result(whole))
        return self.comprehension(self.typed(start, whole), self.const(True), step, self.result(whole))


def expand_macro(macro: Macro, known: Mapping[int, Type]) -> Comprehension:
    """Expand a macro other than optMap and optFlatMap. `known` has the types of the macro and its parts by id()."""
    w, body, whole = _Writer(macro, known), macro.body, known[id(macro)]
    at, last = macro.at, macro.body[-1]
    test = body[0] if len(body) == 2 else None
    match macro.name:
        case "all":
            loop_condition = w.call("@not_strictly_false", BOOL, w.result(BOOL))
            step = w.call("_&&_", BOOL, w.result(BOOL), last)
            return w.comprehension(w.const(True), loop_condition, step, w.result(BOOL))
        case "exists":
            loop_condition = w.call("@not_strictly_false", BOOL, w.call("!_", BOOL, w.result(BOOL)))
            step = w.call("_||_", BOOL, w.result(BOOL), last)
            return w.comprehension(w.const(False), loop_condition, step, w.result(BOOL))
        case "exists_one" | "existsOne":
            one_more = w.call("_+_", INT, w.result(INT), w.const(1))
            step = w.call("_?_:_", INT, last, one_more, w.result(INT))
            return w.comprehension(w.const(0), w.const(True), step, w.call("_==_", BOOL, w.result(INT), w.const(1)))
        case "filter":
            item = w.typed(Ident(macro.variables[0], at), whole.params[0])
            return w.collected(ListLiteral([], frozenset(), at), w.added(item, whole), whole, last)
        case "map" | "transformList":
            return w.collected(ListLiteral([], frozenset(), at), w.added(last, whole), whole, test)
        case "transformMap":
            key = w.typed(Ident(macro.variables[0], at), whole.params[0])
            step = w.call("cel.@mapInsert", whole, w.result(whole), key, last)
            return w.collected(MapLiteral([], at), step, whole, test)
        case _:
            step = w.call("cel.@mapInsert", whole, w.result(whole), last)
            return w.collected(MapLiteral([], at), step, whole, test)
