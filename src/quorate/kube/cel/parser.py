"""Tokens to expressions (cel-spec: the grammar), macros included."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate.kube.cel.values import UInt
from quorate.kube.regexes import lazy_regex

# The syntax tree of expressions. `at` is the position that Kubernetes' CEL reports: the operator of a binary operation, the
# dot of a selection, the parenthesis of a call.


@dataclass(slots=True)
class Const:
    value: Any
    at: int


@dataclass(slots=True)
class Ident:
    name: str
    at: int


@dataclass(slots=True)
class Select:
    """operand.field; `test` for has(operand.field), `optional` for operand.?field."""

    operand: "Expr"
    field: str
    at: int
    test: bool = False
    optional: bool = False


@dataclass(slots=True)
class Call:
    """function(args) or target.function(args). Operators are functions: "_+_", "_[_]", "_?_:_", "!_"."""

    function: str
    target: "Expr | None"
    args: "list[Expr]"
    at: int


@dataclass(slots=True)
class ListLiteral:
    """A list literal; `optional` are the indexes of elements written ?e."""

    items: "list[Expr]"
    optional: frozenset[int]
    at: int


@dataclass(slots=True)
class MapLiteral:
    """A map literal: (key, value, whether it is written ?key: value)."""

    entries: "list[tuple[Expr, Expr, bool]]"
    at: int


@dataclass(slots=True)
class MessageLiteral:
    """A message literal: name{field: value}."""

    name: str
    fields: "list[tuple[str, Expr, bool]]"
    at: int


@dataclass(slots=True)
class Macro:
    """A comprehension: target.name(variables..., body...)."""

    name: str
    target: "Expr"
    variables: tuple[str, ...]
    body: "list[Expr]"
    at: int


Expr = Const | Ident | Select | Call | ListLiteral | MapLiteral | MessageLiteral | Macro


class LocatedError(Exception):
    """An error at one position of the source."""

    def __init__(self, at: int, text: str) -> None:
        super().__init__(text)
        self.at, self.text = at, text


class CompileError(ValueError):
    """All errors of an expression, formatted as CEL does."""

    def __init__(self, source: str, problems: list[LocatedError]) -> None:
        super().__init__("\n".join(_format_error(source, p) for p in sorted(problems, key=lambda p: p.at)))


def _format_error(source: str, problem: LocatedError) -> str:
    before = source[: problem.at]
    line = before.count("\n") + 1
    column = problem.at - (before.rfind("\n") + 1)
    lines = source.split("\n")
    text = lines[line - 1].replace("\t", " ") if line <= len(lines) else ""
    return f"ERROR: <input>:{line}:{column + 1}: {problem.text}\n | {text}\n | {'.' * column}^"


# Text to tokens (cel-spec: the lexis of the language).

_TOKEN = lazy_regex(
    r"""(?P<space>[ \t\r\n\f]+|//[^\n]*)"""
    r"""|(?P<text>(?:[rR][bB]?|[bB][rR]?)?(?:\"\"\"|'''|"|'))"""
    r"""|(?P<float>\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?)"""
    r"""|(?P<uint>(?:0x[0-9a-fA-F]+|\d+)[uU])"""
    r"""|(?P<int>0x[0-9a-fA-F]+|\d+)"""
    r"""|(?P<ident>[A-Za-z_][A-Za-z0-9_]*)"""
    r"""|(?P<quoted>`[A-Za-z0-9_./ -]+`)"""
    r"""|(?P<op>==|!=|<=|>=|&&|\|\||\[\?|\.\?|[\[\]{}().,?:<>+\-*/%!])"""
)
_ESCAPES = {
    "a": "\a",
    "b": "\b",
    "f": "\f",
    "n": "\n",
    "r": "\r",
    "t": "\t",
    "v": "\v",
    "\\": "\\",
    "?": "?",
    '"': '"',
    "'": "'",
    "`": "`",
}
_INT_LIMIT, _UINT_LIMIT = 2**63, 2**64


@dataclass(frozen=True, slots=True)
class Token:
    """`kind` is "const", "ident", "op" or "end"; `text` is as written."""

    kind: str
    text: str
    at: int
    value: Any = None


def tokens(source: str) -> list[Token]:
    """Split an expression into tokens. Raises LocatedError."""
    out: list[Token] = []
    at = 0
    while at < len(source):
        match = _TOKEN.match(source, at)
        if match is None:
            raise LocatedError(at, f"Syntax error: token recognition error at: '{source[at]}'")
        kind, text = match.lastgroup, match.group()
        end = match.end()
        match kind:
            case "space":
                pass
            case "text":
                value, end = _string(source, at, text, end)
                out.append(Token("const", source[at:end], at, value))
            case "float":
                out.append(Token("const", text, at, float(text)))
            case "int":
                number = int(text, 0) if text.lower().startswith("0x") else int(text)
                # 2**63 itself is allowed, because it may be negated.
                if number > _INT_LIMIT:
                    raise LocatedError(at, "invalid int literal")
                out.append(Token("const", text, at, number))
            case "uint":
                number = int(text[:-1], 0) if text.lower().startswith("0x") else int(text[:-1])
                if number >= _UINT_LIMIT:
                    raise LocatedError(at, "invalid uint literal")
                out.append(Token("const", text, at, UInt(number)))
            case "quoted":
                out.append(Token("quoted", text[1:-1], at))
            case _:
                out.append(Token(str(kind), text, at))
        at = end
    out.append(Token("end", "<EOF>", len(source)))
    return out


def _string(source: str, at: int, opening: str, begin: int) -> tuple[str | bytes, int]:
    quote = opening.lstrip("rRbB")
    flags = opening[: -len(quote)].lower()
    out: list[str] = []
    raw = bytearray()
    is_bytes, is_raw = "b" in flags, "r" in flags
    i = begin
    while True:
        if i >= len(source) or (len(quote) == 1 and source[i] in "\r\n"):
            raise LocatedError(at, f"Syntax error: token recognition error at: '{source[at:i]}'")
        if source.startswith(quote, i):
            break
        if source[i] == "\\" and not is_raw:
            code, is_octet, i = _escape(source, i)
            if is_bytes:
                raw += bytes([code]) if is_octet else chr(code).encode()
            else:
                out.append(chr(code))
            continue
        if source[i] == "\\" and i + 1 < len(source):
            out.append(source[i])
            raw += source[i].encode()
            i += 1
        out.append(source[i])
        raw += source[i].encode()
        i += 1
    return (bytes(raw) if is_bytes else "".join(out)), i + len(quote)


def _escape(source: str, i: int) -> tuple[int, bool, int]:
    """(character code, whether it is one byte, the position after it)."""
    letter = source[i + 1] if i + 1 < len(source) else ""
    if letter in _ESCAPES and letter:
        return ord(_ESCAPES[letter]), False, i + 2
    for letters, digits, base in (("xX", 2, 16), ("u", 4, 16), ("U", 8, 16), ("0123", 3, 8)):
        if letter and letter in letters:
            start = i + 1 if base == 8 else i + 2
            text = source[start : start + digits]
            try:
                code = int(text, base)
            except ValueError:
                break
            if len(text) == digits and code <= 0x10FFFF:
                return code, digits in (2, 3), start + digits
    raise LocatedError(i, f"Syntax error: token recognition error at: '{source[i : i + 2]}'")


RESERVED = frozenset(
    {
        "as",
        "break",
        "const",
        "continue",
        "else",
        "for",
        "function",
        "if",
        "import",
        "let",
        "loop",
        "package",
        "namespace",
        "return",
        "var",
        "void",
        "while",
    }
)
_ONE_VARIABLE = frozenset({"all", "exists", "exists_one", "existsOne", "filter"})
_TWO_VARIABLES = frozenset({"all", "exists", "existsOne", "transformList", "transformMap", "transformMapEntry"})
_EXPRESSION_START = (
    "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
)
_SIGNED_LIMIT = 2**63
_LEVELS: tuple[dict[str, str], ...] = (
    {"||": "_||_"},
    {"&&": "_&&_"},
    {"<": "_<_", "<=": "_<=_", ">": "_>_", ">=": "_>=_", "==": "_==_", "!=": "_!=_", "in": "@in"},
    {"+": "_+_", "-": "_-_"},
    {"*": "_*_", "/": "_/_", "%": "_%_"},
)
"""Binary operators from the loosest to the tightest."""
MAX_DEPTH = 250


def parse(source: str) -> Expr:
    """Parse an expression. Raises CompileError."""
    try:
        return _Parser(tokens(source)).whole()
    except LocatedError as error:
        raise CompileError(source, [error]) from None


class _Parser:
    def __init__(self, tokens: list[Token]) -> None:
        self.tokens, self.i, self.depth = tokens, 0, 0

    @property
    def current(self) -> Token:
        return self.tokens[self.i]

    def whole(self) -> Expr:
        out = self.expression()
        if self.current.kind != "end":
            raise self._unexpected("<EOF>")
        return out

    def _unexpected(self, expected: str) -> LocatedError:
        shown = self.current.text
        if expected == "<EOF>":
            return LocatedError(self.current.at, f"Syntax error: extraneous input '{shown}' expecting <EOF>")
        return LocatedError(self.current.at, f"Syntax error: mismatched input '{shown}' expecting {expected}")

    def _take(self) -> Token:
        token = self.current
        self.i += 1
        return token

    def _is(self, text: str) -> bool:
        return self.current.kind == "op" and self.current.text == text

    def _skip(self, text: str) -> bool:
        if self._is(text):
            self.i += 1
            return True
        return False

    def _expect(self, text: str) -> Token:
        if not self._is(text):
            raise self._unexpected(f"'{text}'")
        return self._take()

    def expression(self) -> Expr:
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise LocatedError(self.current.at, f"expression recursion limit exceeded: {MAX_DEPTH}")
        left = self._binary(0)
        if self._is("?"):
            at = self._take().at
            yes = self._binary(0)
            self._expect(":")
            left = Call("_?_:_", None, [left, yes, self.expression()], at)
        self.depth -= 1
        return left

    def _binary(self, level: int) -> Expr:
        if level == len(_LEVELS):
            return self._unary()
        left = self._binary(level + 1)
        operators = _LEVELS[level]
        while self.current.text in operators and self.current.kind in ("op", "ident"):
            token = self._take()
            left = Call(operators[token.text], None, [left, self._binary(level + 1)], token.at)
        return left

    def _unary(self) -> Expr:
        for sign, function in (("!", "!_"), ("-", "-_")):
            if self._is(sign):
                at, count = self.current.at, 0
                while self._skip(sign):
                    count += 1
                if sign == "-" and count == 1 and self.current.kind == "const" and _is_number(self.current.value):
                    # A negative literal, not a negation: the smallest int has no positive counterpart.
                    token = self._take()
                    return self._members(Const(-token.value, at))
                operand = self._members(self._primary())
                for _ in range(count % 2 if count > 1 else count):
                    operand = Call(function, None, [operand], at)
                return operand
        return self._members(self._primary())

    def _members(self, left: Expr) -> Expr:
        while True:
            if self._is(".") or self._is(".?"):
                token = self._take()
                optional = token.text == ".?"
                if self.current.kind not in ("ident", "quoted"):
                    raise self._unexpected("IDENTIFIER")
                name = self._take().text
                if self._is("(") and not optional:
                    left = self._method(left, name)
                else:
                    left = Select(left, name, token.at, optional=optional)
            elif self._is("[") or self._is("[?"):
                token = self._take()
                index = self.expression()
                self._expect("]")
                left = Call("_[_]" if token.text == "[" else "_[?_]", None, [left, index], token.at)
            elif self._is("{") and isinstance(left, Ident | Select):
                left = self._message(left)
            else:
                return left

    def _message(self, left: Expr) -> Expr:
        name, at = _dotted(left), self._take().at
        fields: list[tuple[str, Expr, bool]] = []
        while not self._is("}"):
            optional = self._skip("?")
            if self.current.kind not in ("ident", "quoted"):
                raise self._unexpected("IDENTIFIER")
            field = self._take().text
            self._expect(":")
            fields.append((field, self.expression(), optional))
            if not self._skip(","):
                break
        self._expect("}")
        return MessageLiteral(name, fields, at)

    def _arguments(self) -> tuple[list[Expr], int]:
        at = self._expect("(").at
        args: list[Expr] = []
        while not self._is(")"):
            args.append(self.expression())
            if not self._skip(","):
                break
        self._expect(")")
        return args, at

    def _method(self, target: Expr, name: str) -> Expr:
        args, at = self._arguments()
        macro = _macro(name, target, args, at)
        return macro if macro is not None else Call(name, target, args, at)

    def _primary(self) -> Expr:
        token = self.current
        if token.kind == "const":
            self._take()
            if type(token.value) is int and token.value >= _SIGNED_LIMIT:
                raise LocatedError(token.at, "invalid int literal")
            return Const(token.value, token.at)
        if token.kind == "ident":
            return self._name()
        openers: dict[str, Callable[[], Expr]] = {
            "(": self._group,
            "[": self._list,
            "[?": self._list,
            "{": self._map,
            ".": self._rooted,
        }
        if token.kind == "op" and token.text in openers:
            return openers[token.text]()
        raise self._unexpected(_EXPRESSION_START)

    def _rooted(self) -> Expr:
        self._take()
        if self.current.kind != "ident":
            raise self._unexpected("IDENTIFIER")
        return self._name()

    def _name(self) -> Expr:
        token = self._take()
        words = {"true": True, "false": False, "null": None}
        if token.text in words:
            return Const(words[token.text], token.at)
        if token.text in RESERVED:
            raise LocatedError(token.at, f"reserved identifier: {token.text}")
        if token.text == "in":
            raise LocatedError(token.at, f"Syntax error: mismatched input 'in' expecting {_EXPRESSION_START}")
        if not self._is("("):
            return Ident(token.text, token.at)
        args, at = self._arguments()
        if token.text == "has" and len(args) == 1:
            target = args[0]
            if not isinstance(target, Select):
                raise LocatedError(target.at, "invalid argument to has() macro")
            return Select(target.operand, target.field, at, test=True)
        return Call(token.text, None, args, at)

    def _group(self) -> Expr:
        self._take()
        out = self.expression()
        self._expect(")")
        return out

    def _list(self) -> Expr:
        opening = self._take()
        items: list[Expr] = []
        optional: set[int] = {0} if opening.text == "[?" else set()
        while not self._is("]"):
            if self._skip("?"):
                optional.add(len(items))
            items.append(self.expression())
            if not self._skip(","):
                break
        self._expect("]")
        return ListLiteral(items, frozenset(optional), opening.at)

    def _map(self) -> Expr:
        at = self._take().at
        entries: list[tuple[Expr, Expr, bool]] = []
        while not self._is("}"):
            optional = self._skip("?")
            key = self.expression()
            self._expect(":")
            entries.append((key, self.expression(), optional))
            if not self._skip(","):
                break
        self._expect("}")
        return MapLiteral(entries, at)


def _is_number(value: object) -> bool:
    return type(value) in (int, float)


def _dotted(expr: Expr) -> str:
    if isinstance(expr, Ident):
        return expr.name
    if isinstance(expr, Select):
        return f"{_dotted(expr.operand)}.{expr.field}"
    raise LocatedError(expr.at, "Syntax error: mismatched input '{' expecting <EOF>")


def _macro(name: str, target: Expr, args: list[Expr], at: int) -> Expr | None:
    """The macro for a method call; None if the call is not a macro."""
    if name in _ONE_VARIABLE and len(args) == 2:
        return Macro(name, target, (_variable(args[0]),), args[1:], at)
    if name == "map" and len(args) in (2, 3):
        return Macro(name, target, (_variable(args[0]),), args[1:], at)
    if name in ("optMap", "optFlatMap") and len(args) == 2:
        return Macro(name, target, (_variable(args[0]),), args[1:], at)
    if name in _TWO_VARIABLES and (len(args) == 3 or (name.startswith("transform") and len(args) == 4)):
        return Macro(name, target, (_variable(args[0]), _variable(args[1])), args[2:], at)
    return None


def _variable(expr: Expr) -> str:
    if not isinstance(expr, Ident):
        raise LocatedError(expr.at, "argument must be a simple name")
    return expr.name
