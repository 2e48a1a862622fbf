"""Find which value a chart's templates write under which YAML key, and on which conditions.

Nothing is rendered here. Both branches of each `if` are followed, with the paths of values in place of the values, through
`with`, `range`, variables and named templates. The result is a good guess, which helm has to confirm.
"""

import re
from collections import ChainMap
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from quorate.kube.regexes import lazy_regex

ANY = "*"
"""A key that the template computes, as in `range`."""
MAX_STEPS = 1_000_000
"""For one template: about two seconds."""
STRING = r'"(?:\\.|[^"\\])*"|`[^`]*`'
ACTION = lazy_regex(rf'\{{\{{-?\s*(?:/\*.*?\*/\s*|((?:{STRING}|[^"`])*?))-?\}}\}}', re.DOTALL)
TOKEN = lazy_regex(rf'{STRING}|\)[\w.]*|:=|[(|=]|[^\s()|,:="`]+')
KEY = lazy_regex(r"^( *(?:- +)?)([\w./-]*):(?: +|$)")
FLOW_KEY = lazy_regex(r"[{,] *([\w./-]+): *([\w.-]*)")
PASSING = lazy_regex(
    r"(must)?(to|from)(yaml|json|string)\w*|n?indent|s?quote|int(64)?|default|coalesce|required|(must)?merge\w*|(must)?deepcopy"
    r"|omit|pick|concat|append|uniq|compact|trim\w*|lower|upper|print|add1?"
)
"""Functions whose result is treated as their arguments."""
LOGIC = ("and", "or", "not", "empty", "eq", "ne")


class Path(NamedTuple):
    """The keys that lead to something from the root of a template: ("Values", "pdb", "enabled")."""

    keys: tuple[str, ...]


class Logic(NamedTuple):
    """The call of a function of LOGIC."""

    function: str
    arguments: tuple["Value", ...]


class Output(NamedTuple):
    """Something that a template may write, or that an expression may stand for.

    term         a Path, Logic, literal text (also of a number or boolean; "" after a bare key), or None: unknown
    keys         the YAML keys above it, from the indentation
    conditions   (expression, whether it is true), the outermost first
    """

    term: Path | Logic | str | None
    keys: tuple[str, ...] = ()
    conditions: tuple[tuple["Value", bool], ...] = ()


Value = list[Output]
"""All possible values of an expression, the most specific first. The entries of a dict have keys."""
Conditions = tuple[tuple[Value, bool], ...]


@dataclass(slots=True)
class _Block:
    """`if`, `with`, `range` or `define`; without a keyword an action that has no end. Its nodes are blocks and texts."""

    keyword: str
    tokens: list[str]
    body: list[Any] = field(default_factory=list)
    otherwise: list[Any] = field(default_factory=list)


def _parse(text: str) -> list[Any]:
    root: list[Any] = []
    nodes = root
    opened: list[tuple[_Block, list[Any]]] = []  # each with the nodes that continue after its end
    for number, part in enumerate(ACTION.split("\n" + text)):
        keyword, *tokens = (TOKEN.findall(part or "") if number % 2 else None) or [""]
        if number % 2 == 0:
            nodes.append(part)
        elif keyword == "end" and opened:
            nodes = opened.pop()[1]
        elif keyword == "else" and opened:
            nodes = opened[-1][0].otherwise
            if tokens:
                nodes.append(block := _Block(tokens[0], tokens[1:]))
                opened[-1], nodes = (block, opened[-1][1]), block.body
        elif keyword in ("if", "with", "range", "define", "block"):
            nodes.append(block := _Block(keyword, tokens))
            opened.append((block, nodes))
            nodes = block.body
        elif keyword:
            nodes.append(_Block("", [keyword, *tokens]))
    return root


class Templates:
    """The templates of a chart and its subcharts, which share their named templates."""

    def __init__(self, texts: Iterable[str]) -> None:
        self._texts = {name: text for text in texts for name in re.findall(r'\bdefine\s+"([^"]+)"', text)}
        self._named: dict[str, list[Any]] = {}

    def named(self, name: str) -> list[Any]:
        if name not in self._named and name in self._texts:
            blocks = (n for n in _parse(self._texts[name]) if isinstance(n, _Block) and n.keyword == "define")
            self._named |= {block.tokens[0][1:-1]: block.body for block in blocks if block.tokens}
        return self._named.setdefault(name, [])

    def read(self, text: str) -> tuple[Value, set[tuple[str, ...]]]:
        """Return what a template may write, and the paths below .Values that it mentions."""
        reading = _Reading(self)
        try:
            outputs = _Frame(reading, [Output(Path(()))]).run(_parse(text))
        except RecursionError:
            outputs = []
        return outputs, {path[1:] for path in reading.mentioned if path[0] == "Values"}


@dataclass(slots=True)
class _Reading:
    templates: Templates
    mentioned: set[tuple[str, ...]] = field(default_factory=set)
    results: dict[object, Value] = field(default_factory=dict)
    calling: set[str] = field(default_factory=set)
    steps: int = 0

    def call(self, name: str, dot: Value) -> Value:
        """Return what a named template writes. Recursion is not followed."""
        if name in self.calling:
            return [Output(None)]
        key = name, frozenset((o.term, o.keys) for o in dot if isinstance(o.term, Path | str))
        if key not in self.results:
            self.calling.add(name)
            outputs = _Frame(self, dot).run(self.templates.named(name))
            # A library writes the same keys for each kind of workload, on other conditions.
            self.results[key] = outputs if any(o.keys == ("kind",) for o in outputs) else _distinct(outputs)
            self.calling.remove(name)
        return list(self.results[key])

    def get(self, value: Value, keys: Iterable[str]) -> Value:
        """Return the value under these keys."""
        for key in keys:
            self.steps += len(value)
            inner = [o._replace(keys=o.keys[1:]) for o in value if o.keys and (o.keys[0] == key or key == ANY)]
            paths = {o.term.keys: o for o in reversed(value) if not o.keys and isinstance(o.term, Path)}
            self.mentioned.update((*path, key) for path in paths)
            value = inner + [o._replace(term=Path((*path, key))) for path, o in reversed(paths.items())]
        return value


def _literal(value: Value) -> str:
    return next((o.term for o in value if isinstance(o.term, str) and not o.keys), ANY) if len(value) == 1 else ANY


def _distinct(value: Value) -> Value:
    """Deduplicate outputs, keeping the first. Otherwise complex charts would multiply a variable's possible values."""
    found: dict[object, Output] = {}
    for output in value:
        is_text = isinstance(output.term, str) and output.keys  # only its conditions matter
        found.setdefault(id(output) if is_text or isinstance(output.term, Logic) else output[:2], output)
    return list(found.values())


def _under(keys: tuple[str, ...], value: Value, conditions: Conditions = ()) -> Value:
    return [Output(o.term, keys + o.keys, conditions + o.conditions) for o in value]


class _Frame:
    """One call of a template. It follows the indentation of the text to know the keys above each action."""

    def __init__(self, reading: _Reading, dot: Value) -> None:
        self.reading = reading
        self.variables: ChainMap[str, Value] = ChainMap({"$": dot, "": dot})
        self.conditions: Conditions = ()
        self.outputs: Value = []
        self.above: list[tuple[int, str, bool]] = []
        """(column, key, whether nothing follows it on its line)."""
        self.column: int | None = 0
        """Of the next action; None if it continues a line."""
        self.flow_key: tuple[str, ...] = ()

    def run(self, nodes: Sequence[Any]) -> Value:
        for node in nodes:
            if self.reading.steps > MAX_STEPS:
                break
            self.reading.steps += 1
            if isinstance(node, str):
                self._text(node)
            elif node.keyword in ("if", "with", "range"):
                self._branches(node)
            elif not node.keyword:
                self._action(node.tokens)
        return self.outputs

    def _write(self, keys: Iterable[str], value: Value) -> None:
        self.reading.steps += len(value)
        self.outputs += _under(tuple(keys), value, self.conditions)

    def _text(self, text: str) -> None:
        if text.strip() == "true":  # how a named template returns a boolean
            self._write((), [Output("true")])
        for number, line in enumerate(text.split("\n")):
            if number:
                self.column, self.flow_key = 0, ()
            start = self.column
            self.column = None if start is None or line.strip(" -") else start + len(line)
            if start is not None and (key := KEY.match(line)):
                column, rest = start + len(key[1]), line[key.end() :].partition(" #")[0].strip()
                self.above = [*(a for a in self.above if a[0] < column), (column, key[2] or ANY, not rest)]
                self._write((a[1] for a in self.above), [Output(rest.strip("\"'"))])
            for name, literal in FLOW_KEY.findall(line):
                self.flow_key = (name,)
                self._write((*(a[1] for a in self.above), name), [Output(literal)])

    def _branches(self, block: _Block) -> None:
        variables, conditions = self.variables, self.conditions
        names, tokens = _declared(block.tokens)
        value = self._pipeline(iter(tokens))
        own = self.reading.get(value, [ANY]) if block.keyword == "range" else value
        bound = {name: [Output(None)] for name in names} | dict.fromkeys(names[-1:], own)
        for nodes, is_true in ((block.body, True), (block.otherwise, False)):
            self.variables = variables.new_child(bound | ({"": own} if is_true and block.keyword != "if" else {}))
            self.conditions = conditions if block.keyword == "range" else (*conditions, (value, is_true))
            self.run(nodes)
        self.variables, self.conditions = variables, conditions

    def _action(self, tokens: list[str]) -> None:
        names, rest = _declared(tokens)
        value = self._pipeline(iter(rest))
        if names and tokens[1] == ":=":
            self.variables[names[0]] = _distinct(value)
        elif names:
            scope = next((scope for scope in self.variables.maps if names[0] in scope), self.variables.maps[0])
            scope[names[0]] = _distinct(_under((), value, self.conditions) + scope.get(names[0], []))
        else:
            indent = re.search(r"indent (\d+)", " ".join(tokens))
            column = int(indent[1]) if indent and self.column is not None else self.column
            # A list may be indented like its key.
            above = [a for a in self.above if column is None or a[0] < column + (a[2] and a is self.above[-1])]
            self._write((*(a[1] for a in above), *self.flow_key), value)
            self.above = [(at, key, is_bare and self.column is not None) for at, key, is_bare in self.above]

    def _pipeline(self, tokens: Iterator[str]) -> Value:
        """Evaluate tokens up to their end or a closing parenthesis."""
        function, arguments, piped = "", list[Value](), list[Value]()
        for token in tokens:
            if token[0] == ")":
                return self.reading.get(self._call(function, arguments + piped), token.split(".")[1:])
            if token == "|":
                function, arguments, piped = "", [], [self._call(function, arguments + piped)]
            elif token == "(":
                arguments.append(self._pipeline(tokens))
            elif token[0] in "$.":
                variable, *keys = token.split(".")
                arguments.append(self.reading.get(self.variables.get(variable, []), filter(None, keys)))
            elif token[0] in '"`' or token in ("true", "false") or token.isdigit():
                arguments.append([Output(token.strip('"`'))])
            elif function or arguments:
                arguments.append([])  # nil, or a function without arguments
            else:
                function = token
        return self._call(function, arguments + piped)

    def _call(self, function: str, arguments: list[Value]) -> Value:
        self.reading.steps += sum(map(len, arguments))
        if not arguments or self.reading.steps > MAX_STEPS:
            return []
        first, *others = arguments
        if not function or function == "tpl":
            return first
        if function in LOGIC:
            return [Output(Logic(function, tuple(arguments)))]
        if function in ("include", "template"):
            return self.reading.call(_literal(first), others[0] if others else [])
        if function == "ternary" or PASSING.fullmatch(function.lower()):
            passed = arguments[:2] if function == "ternary" else arguments[:: -1 if function == "default" else 1]
            return [o for value in passed for o in value if o.keys or not isinstance(o.term, str)] or arguments[-1]
        return self._collection(function, first, others)

    def _collection(self, function: str, first: Value, others: list[Value]) -> Value:
        arguments = [first, *others]
        if function in ("index", "get"):
            return self.reading.get(first, map(_literal, others))
        if function == "dig":
            return self.reading.get(arguments[-1], map(_literal, arguments[:-2]))
        if function == "list":
            return [o for value in arguments for o in _under((ANY,), value)]
        if function == "dict":
            pairs: Iterable[tuple[Value, Value]] = zip(arguments[::2], arguments[1::2], strict=False)
            return [o for key, value in pairs for o in _under((_literal(key),), value)]
        if function == "set" and len(others) == 2:
            # In place, as the function does. Texts such as computed names would only crowd out the paths.
            paths = [o for o in others[1] if isinstance(o.term, Path)]
            first[:] = _distinct(first + _under((_literal(others[0]),), paths, self.conditions))
            return first
        return [Output(None)]


def _declared(tokens: list[str]) -> tuple[list[str], list[str]]:
    """Return (the variables that are assigned, the rest)."""
    position = next((i for i, token in enumerate(tokens[:3]) if token in (":=", "=")), -1)
    return tokens[: max(position, 0)], tokens[position + 1 :]
