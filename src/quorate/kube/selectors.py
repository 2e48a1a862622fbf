"""Label selectors, field selectors and node selectors: parsed, compiled once, and indexed."""

import json
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from operator import itemgetter

from quorate.kube import Obj, names
from quorate.kube.errors import aggregate
from quorate.kube.objects import field_at, labels_of

# The grammar of labelSelector texts (apimachinery/pkg/labels): `a=b, c!=d, e in (f,g), h notin (i), !k, l>1`.

_SPECIAL = "=!(),<>"
_SYMBOLS = frozenset({")", ",", "!", "==", "=", "!=", "(", ">", "<"})
_WORDS = frozenset({"in", "notin"})
_TEXT_OPERATORS = {"=": "=", "==": "=", "!=": "!=", "in": "in", "notin": "notin", ">": "gt", "<": "lt"}
_END = ""

Token = tuple[str, str]
"""(kind, literal): the kind is "word", "error", the end "", or the symbol or keyword itself."""


def requirements_of(text: str) -> list[tuple[str, str, tuple[str, ...]]]:
    """[(key, operator, sorted values)]. Raises ValueError with the API server's message."""
    return _Parser(_tokens(text)).parse()


def _tokens(text: str) -> list[Token]:
    out: list[Token] = []
    i, end = 0, len(text)
    while True:
        while i < end and text[i] in " \t\r\n":
            i += 1
        if i == end:
            return [*out, (_END, "")]
        start = i
        if text[i] not in _SPECIAL:
            while i < end and text[i] not in _SPECIAL and text[i] not in " \t\r\n":
                i += 1
            word = text[start:i]
            out.append((word if word in _WORDS else "word", word))
            continue
        # The longest run of special characters that is a symbol, e.g. "!=" but not "=(".
        longest = ""
        while i < end and text[i] in _SPECIAL:
            if text[start : i + 1] in _SYMBOLS:
                longest = text[start : i + 1]
            elif longest:
                break
            i += 1
        out.append((longest, longest) if longest else ("error", f"error expected: keyword found '{text[start:i]}'"))


class _Parser:
    def __init__(self, tokens: list[Token]) -> None:
        self._tokens = tokens
        self._at = 0

    def _peek(self) -> Token:
        """The next token where a value is expected: "in" and "notin" are ordinary words there."""
        kind, literal = self._tokens[self._at]
        return ("word" if kind in _WORDS else kind), literal

    def _take(self) -> Token:
        found = self._peek()
        self._at = min(self._at + 1, len(self._tokens) - 1)
        return found

    def _take_operator(self) -> Token:
        found = self._tokens[self._at]
        self._take()
        return found

    def parse(self) -> list[tuple[str, str, tuple[str, ...]]]:
        found: list[tuple[str, str, tuple[str, ...]]] = []
        while True:
            kind, literal = self._peek()
            if kind == _END:
                return found
            if kind not in ("word", "!"):
                raise ValueError(f"found '{literal}', expected: !, identifier, or 'end of string'")
            try:
                found.append(self._requirement())
            except ValueError as error:
                raise ValueError(f"unable to parse requirement: {error}") from None
            kind, literal = self._take()
            if kind == _END:
                return found
            if kind != ",":
                raise ValueError(f"found '{literal}', expected: ',' or 'end of string'")
            kind, literal = self._peek()
            if kind not in ("word", "!"):
                raise ValueError(f"found '{literal}', expected: identifier after ','")

    def _requirement(self) -> tuple[str, str, tuple[str, ...]]:
        kind, key = self._take()
        absent = kind == "!"
        if absent:
            kind, key = self._take()
        if kind != "word":
            raise ValueError(f"found '{key}', expected: identifier")
        _check_key(key)
        if absent:
            return key, "!", ()
        if self._peek()[0] in (_END, ","):
            return key, "exists", ()
        kind, literal = self._take_operator()
        if kind not in _TEXT_OPERATORS:
            raise ValueError(f"found '{literal}', expected: in, notin, =, ==, !=, gt, lt")
        values = self._values() if kind in _WORDS else self._exact_value()
        return key, _TEXT_OPERATORS[kind], _checked(key, _TEXT_OPERATORS[kind], values)

    def _exact_value(self) -> set[str]:
        if self._peek()[0] in (_END, ","):
            return {""}
        kind, literal = self._take()
        if kind != "word":
            raise ValueError(f"found '{literal}', expected: identifier")
        return {literal}

    def _values(self) -> set[str]:
        kind, literal = self._take()
        if kind != "(":
            raise ValueError(f"found '{literal}' expected: '('")
        kind, literal = self._peek()
        if kind == ")":
            self._take()
            return {""}
        if kind not in ("word", ","):
            raise ValueError(f"found '{literal}', expected: ',', ')' or identifier")
        values = self._identifiers()
        self._take()
        return values

    def _identifiers(self) -> set[str]:
        """The values up to the closing parenthesis. Nothing between two commas is the empty value."""
        found: set[str] = set()
        while True:
            kind, literal = self._take()
            if kind == "word":
                found.add(literal)
                kind, literal = self._peek()
                if kind == ")":
                    return found
                if kind != ",":
                    raise ValueError(f"found '{literal}', expected: ',' or ')'")
            elif kind == ",":
                if not found:
                    found.add("")
                kind = self._peek()[0]
                if kind == ")":
                    return found | {""}
                if kind == ",":
                    self._take()
                    found.add("")
            else:
                raise ValueError(f"found '{literal}', expected: ',', or identifier")


def _check_key(key: str) -> None:
    errors = names.qualified_name_errors(key)
    if errors:
        raise ValueError(f"<nil>: Invalid value: {json.dumps(key, ensure_ascii=False)}: {'; '.join(errors)}")


def _checked(key: str, operator: str, values: Iterable[str]) -> tuple[str, ...]:
    ordered = tuple(sorted(values))
    errors = []
    for i, value in enumerate(ordered):
        if operator in ("gt", "lt") and names.whole_number(value) is None:
            message = "for 'Gt', 'Lt' operators, the value must be an integer"
            errors.append(f"values[{i}]: Invalid value: {json.dumps(value, ensure_ascii=False)}: {message}")
    for i, value in enumerate(ordered):
        value_errors = names.label_value_errors(value)
        if value_errors:
            quoted = json.dumps(value, ensure_ascii=False)
            errors.append(f"values[{i}][{key}]: Invalid value: {quoted}: {'; '.join(value_errors)}")
    if errors:
        raise ValueError(aggregate(errors))
    return ordered


# Label selectors, field selectors and node selectors: compiled once, matched often.
#
# Selectors come as JSON (`matches`, metav1.LabelSelector), as text (`parse`, the labelSelector query parameter), as text
# over fields (`parse_fields`), and as the node selectors of pods and volumes (`node_selector_matches`).


@dataclass(frozen=True, slots=True)
class Requirement:
    """One term: `operator` is "=", "!=", "in", "notin", "exists", "!", "gt" or "lt"; values are sorted and unique."""

    key: str
    operator: str
    values: tuple[str, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        value = labels.get(self.key)
        match self.operator:
            case "=" | "in":
                return value is not None and value in self.values
            case "!=" | "notin":
                return value is None or value not in self.values
            case "exists":
                return value is not None
            case "!":
                return value is None
            case _:
                return value is not None and _satisfies_bound(value, self.operator, self.values[0])

    def text(self) -> str:
        match self.operator:
            case "in" | "notin":
                return f"{self.key} {self.operator} ({','.join(self.values)})"
            case "exists":
                return self.key
            case "!":
                return f"!{self.key}"
            case "gt":
                return f"{self.key}>{self.values[0]}"
            case "lt":
                return f"{self.key}<{self.values[0]}"
            case _:
                return f"{self.key}{self.operator}{self.values[0]}"


def _satisfies_bound(value: str, operator: str, bound: str) -> bool:
    """Whether a label is greater ("gt") or less ("lt") than the bound. Labels that are not integers are neither."""
    left, right = names.whole_number(value), names.whole_number(bound)
    if left is None or right is None:
        return False
    return left > right if operator == "gt" else left < right


@dataclass(frozen=True, slots=True)
class Selector:
    """Requirements that must all hold; `nothing` is the selector that no labels match."""

    requirements: tuple[Requirement, ...]
    nothing: bool = False

    def matches(self, labels: Mapping[str, str] | None) -> bool:
        if self.nothing:
            return False
        labels = labels or {}
        for requirement in self.requirements:
            if requirement.operator == "=":
                if labels.get(requirement.key) not in requirement.values:
                    return False
            elif not requirement.matches(labels):
                return False
        return True

    @property
    def empty(self) -> bool:
        """Whether it matches everything."""
        return not self.requirements and not self.nothing

    def text(self) -> str:
        return ",".join(r.text() for r in self.requirements)


EVERYTHING = Selector(())
NOTHING = Selector((), nothing=True)

_OPERATORS = {"In": "in", "NotIn": "notin", "Exists": "exists", "DoesNotExist": "!", "Gt": "gt", "Lt": "lt"}


REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


@lru_cache(maxsize=4096)
def parse(text: str) -> Selector:
    """The labelSelector query parameter. Raises ValueError with the API's message."""
    return _sorted([Requirement(*found) for found in requirements_of(text)])


def selector(spec: Obj | None) -> Selector:
    """A metav1.LabelSelector: None matches nothing, {} everything, an unknown operator nothing."""
    if spec is None:
        return NOTHING
    labels, expressions = spec.get("matchLabels"), spec.get("matchExpressions")
    return _compiled(tuple(labels.items()) if labels else (), _frozen(expressions) if expressions else ())


def of_labels(labels: Mapping[str, str] | None) -> Selector:
    """A plain map of labels, as in a Service's or ReplicationController's selector: an empty one matches nothing."""
    return _compiled(tuple(labels.items()), ()) if labels else NOTHING


def matches(spec: Obj | None, labels: Mapping[str, str] | None) -> bool:
    """Whether a metav1.LabelSelector matches these labels."""
    return selector(spec).matches(labels)


def text(spec: Obj | None) -> str:
    """The selector as a string, as in status.selector of a Scale: "app=web,tier in (a,b)"."""
    return selector(spec).text()


def go_text(spec: Obj | None) -> str:
    """The selector as Go prints a *metav1.LabelSelector."""
    if spec is None:
        return "nil"
    labels = "".join(f"{k}: {v}," for k, v in sorted((spec.get("matchLabels") or {}).items()))
    expressions = "".join(
        f"LabelSelectorRequirement{{Key:{e['key']},Operator:{e['operator']},Values:[{' '.join(e.get('values') or ())}],}},"
        for e in spec.get("matchExpressions") or ()
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{labels}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )


def _frozen(expressions: Sequence[Obj]) -> tuple[tuple[str, str, tuple[str, ...]], ...]:
    return tuple((e["key"], e["operator"], tuple(e.get("values") or ())) for e in expressions)


@lru_cache(maxsize=4096)
def _compiled(
    labels: tuple[tuple[str, str], ...], expressions: tuple[tuple[str, str, tuple[str, ...]], ...]
) -> Selector:
    found = [Requirement(key, "=", (value,)) for key, value in labels]
    for key, operator, values in expressions:
        known = _OPERATORS.get(operator)
        if known is None:
            return NOTHING
        found.append(Requirement(key, known, tuple(sorted(set(values)))))
    return _sorted(found)


def _sorted(requirements: list[Requirement]) -> Selector:
    """Kubernetes keeps the requirements of a selector in order of their keys."""
    return Selector(tuple(sorted(requirements, key=lambda r: r.key)))


def node_selector_matches(node_selector: Obj | None, node: Obj) -> bool:
    """Whether a core/v1 NodeSelector matches: one term is enough. A term without requirements matches no node."""
    if node_selector is None:
        return True
    return any(node_term_matches(term, node) for term in node_selector.get("nodeSelectorTerms") or ())


def node_term_matches(term: Obj, node: Obj) -> bool:
    """Whether a NodeSelectorTerm matches. Preferred scheduling terms contain them too."""
    expressions, fields = term.get("matchExpressions"), term.get("matchFields")
    if not expressions and not fields:
        return False
    metadata = node["metadata"]
    return (not expressions or _compiled((), _frozen(expressions)).matches(metadata.get("labels"))) and (
        not fields or _compiled((), _frozen(fields)).matches({"metadata.name": metadata["name"]})
    )


@dataclass(frozen=True, slots=True)
class FieldSelector:
    """Terms (path, operator, value) that must all hold; the operator is "=" or "!=" ("==" is read as "=")."""

    terms: tuple[tuple[str, str, str], ...]

    def matches(self, fields: Mapping[str, str]) -> bool:
        """Whether an object matches. `fields` has the text of each path; a missing path is empty."""
        return all((fields.get(path, "") == value) is (op == "=") for path, op, value in self.terms)


@lru_cache(maxsize=4096)
def parse_fields(text: str) -> FieldSelector:
    """The fieldSelector query parameter. Raises ValueError with the API's message."""
    terms = []
    for part in _split_terms(text):
        if not part:
            continue
        found = _split_term(part)
        if found is None:
            raise ValueError(f"invalid selector: '{text}'; can't understand '{part}'")
        path, operator, value = found
        terms.append((path, "!=" if operator == "!=" else "=", _unescaped(value)))
    return FieldSelector(tuple(terms))


def _split_terms(text: str) -> list[str]:
    """Split at commas that are not escaped with a backslash."""
    parts, start, escaped = [], 0, False
    for i, letter in enumerate(text):
        if escaped:
            escaped = False
        elif letter == "\\":
            escaped = True
        elif letter == ",":
            parts.append(text[start:i])
            start = i + 1
    return [*parts, text[start:]]


def _split_term(term: str) -> tuple[str, str, str] | None:
    for i in range(len(term)):
        for operator in ("!=", "==", "="):
            if term.startswith(operator, i):
                return term[:i], operator, term[i + len(operator) :]
    return None


def _unescaped(value: str) -> str:
    out, escaped = [], False
    for letter in value:
        if escaped:
            if letter not in "\\,=":
                raise ValueError(f"invalid field selector: invalid escape sequence: \\{letter}")
            out.append(letter)
            escaped = False
        elif letter == "\\":
            escaped = True
        elif letter in ",=":
            raise ValueError(f"invalid field selector: unescaped character in value: {ord(letter)}")
        else:
            out.append(letter)
    if escaped:
        raise ValueError("invalid field selector: invalid escape sequence: \\")
    return "".join(out)


# Finds which of many selectors match certain labels, without trying each: those of a namespace's Services or policies.

Pair = tuple[str, str]


class SelectorIndex:
    def __init__(self, objects: Iterable[tuple[Selector, Obj]]) -> None:
        """Index objects by a label that their selectors require."""
        self._by_pair: dict[Pair | None, list[tuple[int, Selector, Obj]]] = {}
        entries = [(selector, obj) for selector, obj in objects if not selector.nothing]
        counts = Counter(pair for selector, _ in entries for pair in _required(selector))
        for number, (selector, obj) in enumerate(entries):
            # Many selectors require a label such as that of the release: the rarest is the most selective.
            pair = min(_required(selector), key=counts.__getitem__, default=None)
            self._by_pair.setdefault(pair, []).append((number, selector, obj))

    def matching(self, labels: Mapping[str, str]) -> list[Obj]:
        """Return the objects whose selectors match, in the order in which they were given."""
        candidates = (e for pair in (None, *labels.items()) for e in self._by_pair.get(pair, ()))
        found = [entry for entry in candidates if entry[1].matches(labels)]
        return [obj for _, _, obj in sorted(found, key=itemgetter(0))]


def _required(selector: Selector) -> list[Pair]:
    return [(r.key, r.values[0]) for r in selector.requirements if r.operator in ("=", "in") and len(r.values) == 1]


def matches_selector(pod: Obj, node: Obj) -> bool:
    """Whether a node has the labels of the nodeSelector of a pod."""
    labels = labels_of(node)
    return all(labels.get(k) == v for k, v in (pod["spec"].get("nodeSelector") or {}).items())


def required_affinity(pod: Obj) -> Obj | None:
    """Return the node selector of its required node affinity."""
    found = field_at(pod, "spec", "affinity", "nodeAffinity").get(REQUIRED)
    return found if isinstance(found, dict) else None


def matches_affinity(pod: Obj, node: Obj) -> bool:
    return node_selector_matches(required_affinity(pod), node)


def fits_node(pod: Obj, node: Obj) -> bool:
    """Whether a node matches both the nodeSelector and the required node affinity of a pod."""
    return matches_selector(pod, node) and matches_affinity(pod, node)
