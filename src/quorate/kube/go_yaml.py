"""Read and write YAML as kubectl and the API server do: YAML 1.1 with the rules of Go's sigs.k8s.io/yaml.

Everything that Quorate reads as YAML is read here; `yaml_documents` reads whole files. The values are those of JSON, and all
keys are text. 22:30, = and 2026-01-01 are text; 08, 010 and 0x8 are 8; 1_000 and 1e3 are 1000; y, no and On are booleans.
"""

import base64
import codecs
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from math import isinf
from typing import Any

import yaml
from yaml.composer import Composer, ComposerError
from yaml.nodes import MappingNode, ScalarNode, SequenceNode

from quorate.kube.regexes import lazy_regex

_Parser: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_Emitter: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
_TAG = "tag:yaml.org,2002:"
_TEXT, _BINARY, _FLOAT, _MERGE = _TAG + "str", _TAG + "binary", _TAG + "float", _TAG + "merge"
_PLAIN = "plain"
"""Tag of a scalar without quotes that may be something else than text."""


class YamlError(ValueError):
    """A text is not YAML. The message is the problem, `line` its line from 1 (0: unknown), `go_message` what Go would say."""

    def __init__(self, problem: str, line: int = 0, go_line: int = 0) -> None:
        super().__init__(problem)
        self.line = line
        self.go_message = f"line {go_line}: {problem}" if go_line else problem


@dataclass(frozen=True, slots=True)
class Document:
    """One document.

    line        where it begins, from 1
    duplicates  (line, key) of each key that is written again; the last one counts
    text        its source, if it was separated from a file
    """

    value: Any
    line: int = 1
    duplicates: tuple[tuple[int, str], ...] = ()
    text: str = field(default="", compare=False)


def load(text: str | bytes) -> Any:
    """Return the value of the first document, None if there is none. Raises YamlError."""
    return load_document(text).value


def load_document(text: str | bytes) -> Document:
    """Return the first document. Raises YamlError."""
    node = compose(text)
    if node is None:
        return Document(None)
    builder = _Builder()
    try:
        value = builder.value(node)
        if builder.has_aliases and _is_excessive(value):
            raise YamlError("document contains excessive aliasing")
    except RecursionError:
        raise YamlError("exceeded max depth") from None
    return Document(value, node.start_mark.line + 1, tuple(builder.duplicates))


def compose(text: str | bytes) -> Any:
    """Return the node of the first document, for readers that need lines; None if there is none. Raises YamlError."""
    loader = None
    try:
        loader = _Loader(text)
        try:
            return loader.get_node() if loader.check_node() else None
        except ComposerError:
            return _Redefining(_Loader(text)).first_node()
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark else 0
        # Go names no first line, and its lines are one too low in errors of the parser (goyaml.v2, parser.fail).
        go_line = line if isinstance(error, yaml.scanner.ScannerError) and line > 1 else line - 1
        raise YamlError(error.problem or error.context or "not YAML", line, go_line) from None
    except yaml.reader.ReaderError as error:
        raise YamlError(str(error.reason)) from None
    except RecursionError:
        raise YamlError("exceeded max depth") from None
    finally:
        if loader is not None:
            loader.dispose()


class _Loader(_Parser):  # type: ignore[misc]  # the base depends on whether PyYAML has libyaml
    """Composes nodes. Explicit tags stay; other scalars are text, or _PLAIN if _plain must decide."""

    def resolve(self, kind: Any, value: Any, implicit: Any) -> str:
        if kind is not ScalarNode:
            return ""
        return _PLAIN if implicit[0] and value[:1] in _FIRST else _TEXT

    def descend_resolver(self, current_node: Any, current_index: Any) -> None:
        """Nothing depends on the path."""

    def ascend_resolver(self) -> None:
        """Nothing depends on the path."""


class _Redefining(Composer):
    """Lets an anchor be defined again, as YAML does and libyaml's fast composer does not."""

    def __init__(self, loader: _Loader) -> None:
        super().__init__()
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def first_node(self) -> Any:
        return self.get_node() if self.check_node() else None

    def compose_node(self, parent: Any, index: Any) -> Any:
        if not isinstance(event := self.peek_event(), yaml.AliasEvent):
            self.anchors.pop(event.anchor, None)
        return super().compose_node(parent, index)


class _Builder:
    """Turns nodes into values."""

    def __init__(self) -> None:
        self.duplicates: list[tuple[int, str]] = []
        self.has_aliases = False
        self._built: dict[int, Any] = {}

    def value(self, node: Any) -> Any:
        if node.__class__ is ScalarNode:
            return node.value if node.tag == _TEXT else _scalar(node)
        known = self._built.get(id(node), self)
        if known is not self:
            self.has_aliases = True
            if known is None:
                raise YamlError("anchor value contains itself", node.start_mark.line + 1)
            return known
        self._built[id(node)] = None
        built = self._map(node) if node.__class__ is MappingNode else [self.value(item) for item in node.value]
        self._built[id(node)] = built
        return built

    def _map(self, node: Any) -> dict[str, Any]:
        out: dict[str, Any] = {}
        merged: set[str] = set()
        for key_node, value_node in node.value:
            if key_node.tag == _TEXT:
                key = key_node.value
            elif key_node.tag in (_PLAIN, _MERGE) and key_node.value == "<<":
                before = set(out)
                self._merge(value_node, out)
                merged |= out.keys() - before
                continue
            else:
                key = _key(key_node)
            if key in out and key not in merged:
                self.duplicates.append((key_node.start_mark.line + 1, key))
            merged.discard(key)
            out[key] = self.value(value_node)
        return out

    def _merge(self, node: Any, out: dict[str, Any]) -> None:
        """Add the keys of a map, or of several with the first one winning. Like Go, replace keys that come before "<<"."""
        nodes = reversed(node.value) if node.__class__ is SequenceNode else (node,)
        for part in nodes:
            if part.__class__ is not MappingNode:
                line = node.start_mark.line + 1
                raise YamlError("map merge requires map or sequence of maps as the value", line)
            out.update(self.value(part))


_NAMED: dict[str, Any] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL")),
    **{
        spelling: value
        for words, value in ((("y", "yes", "true", "on"), True), (("n", "no", "false", "off"), False))
        for word in words
        for spelling in (word, word.capitalize(), word.upper())
    },
    **{sign + word: float(sign + "inf") for sign in ("", "+", "-") for word in (".inf", ".Inf", ".INF")},
    **dict.fromkeys((".nan", ".NaN", ".NAN"), float("nan")),
}
_FIRST = frozenset(("", *"yYnNtTfFoO~+-.0123456789<"))
_INTEGER = lazy_regex(r"([-+]?)(?:0[bB]([01]+)|0[xX]([0-9a-fA-F]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))")
_UNDERSCORE = lazy_regex(r"(?<=[0-9])_(?=[0-9])")
_DECIMAL = lazy_regex(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")


@lru_cache(maxsize=4096)
def _plain(text: str) -> Any:
    """Return the value of a scalar without quotes (goyaml.v2, resolve)."""
    if text in _NAMED:
        return _NAMED[text]
    if text[0] not in "+-.0123456789":
        return text
    digits = _UNDERSCORE.sub("", text) if text[0] == "." else text.replace("_", "")
    integer = _INTEGER.fullmatch(digits)
    if integer is not None:
        sign, binary, hexadecimal, octal, decimal = integer.groups()
        base = 2 if binary else 16 if hexadecimal else 8 if octal else 10
        number = int(binary or hexadecimal or octal or decimal, base)
        number = -number if sign == "-" else number
        if -(1 << 63) <= number < (1 << 63 if sign else 1 << 64):
            return number
    if _DECIMAL.fullmatch(digits) is None or isinf(float(digits)):
        return text
    return float(digits)


def _scalar(node: Any) -> Any:
    """Return the JSON value of a scalar with this tag. JSON does not distinguish 3.0 from 3."""
    value = _tagged(node)
    if value.__class__ is float:
        if not abs(value) < float("inf"):
            text = {"inf": "+Inf", "-inf": "-Inf"}.get(str(value), "NaN")
            raise YamlError(f"json: unsupported value: {text}", node.start_mark.line + 1)
        return int(value) if value.is_integer() and abs(value) < 1 << 63 else value
    return value


def _tagged(node: Any) -> Any:
    tag, text = node.tag, node.value
    if tag == _PLAIN:
        return _plain(text)
    if tag == _BINARY:
        try:
            return base64.b64decode(text, validate=False).decode("utf-8", "replace")
        except ValueError:
            raise YamlError("!!binary value contains invalid base64 data", node.start_mark.line + 1) from None
    wanted = _TYPES.get(tag)
    if wanted is None:
        return text
    value = _plain(text)
    if tag == _FLOAT and value.__class__ is int:
        return float(value)
    if value.__class__ is not wanted:
        found = next((t for t, type in _TYPES.items() if type is value.__class__), _TEXT)
        short = [f"!!{t.removeprefix(_TAG)}" for t in (found, tag)]
        raise YamlError(f"cannot decode {short[0]} `{text}` as a {short[1]}", node.start_mark.line + 1)
    return value


_TYPES: dict[str, type] = {_TAG + "bool": bool, _TAG + "int": int, _FLOAT: float, _TAG + "null": type(None)}


def _key(node: Any) -> str:
    """Return a key as text: 1 and true are different keys, but equal in Python."""
    if node.__class__ is not ScalarNode:
        raise YamlError("invalid map key: a map or a list", node.start_mark.line + 1)
    match _tagged(node):
        case str(text):
            return text
        case bool(value):
            return "true" if value else "false"
        case int(number):
            return str(number)
        case float(number):
            return f"{number:g}"
        case _:
            raise YamlError("unsupported map key of type: null", node.start_mark.line + 1)


def _is_excessive(value: Any) -> bool:
    """Whether too many of the values come from aliases. Big documents may have fewer (goyaml.v2, allowedAliasRatio)."""
    total, written = _size(value, {}, expand=True), _size(value, {}, expand=False)
    allowed = 0.99 - 0.89 * min(1, max(0, (total - 400_000) / 3_600_000))
    return total > 1000 and total - written > 100 and (total - written) / total > allowed


def _size(value: Any, known: dict[int, int], *, expand: bool) -> int:
    """Return the number of values, either after expanding aliases or as written. `known` has the size of shared values."""
    if not isinstance(value, dict | list):
        return 1
    size = known.get(id(value))
    if size is not None:
        return size if expand else 0
    inner = value.values() if isinstance(value, dict) else value
    size = known[id(value)] = 1 + sum(_size(item, known, expand=expand) for item in inner)
    return size


# -- writing


class _Dumper(_Emitter):  # type: ignore[misc]  # the base depends on whether PyYAML has libyaml
    """Quotes text that Go, YAML 1.1 or YAML 1.2 would read as something else. Writes no anchors."""

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def resolve(self, kind: Any, value: Any, implicit: Any) -> Any:
        tag = super().resolve(kind, value, implicit)
        is_other = kind is ScalarNode and implicit[0] and tag == _TEXT and value[:1] in _FIRST
        return _PLAIN if is_other and not isinstance(_plain(value), str) else tag


def _text_node(dumper: Any, text: str) -> Any:
    return dumper.represent_scalar(_TEXT, text, style="|" if "\n" in text else None)


_Dumper.add_representer(str, _text_node)


def dump(value: Any, *, sort_keys: bool = False, short: bool = False, width: int = 120) -> str:
    """Return the value as YAML that every reader understands alike. `short`: maps and lists in others on one line."""
    values = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    flow = None if short and any(isinstance(v, dict | list) for v in values) else False
    text: str = yaml.dump(
        value, Dumper=_Dumper, sort_keys=sort_keys, default_flow_style=flow, width=width, allow_unicode=True
    )
    return text


# Separate the documents of a file as kubectl does: YAML, and JSON objects one after the other.


def decode(raw: bytes) -> str:
    """Return the text of a file: UTF-8, or UTF-16 with a byte-order mark. Like kubectl, replace invalid bytes by U+FFFD."""
    for mark, encoding in (
        (codecs.BOM_UTF8, "utf-8"),
        (codecs.BOM_UTF16_LE, "utf-16-le"),
        (codecs.BOM_UTF16_BE, "utf-16-be"),
    ):
        if raw.startswith(mark):
            return raw[len(mark) :].decode(encoding, "replace")
    return raw.decode("utf-8", "replace")


def documents(text: str) -> Iterator[Document]:
    """Yield the documents of a file as kubectl separates them: by lines "---", or JSON objects one after the other.

    Empty documents are left out. Raises YamlError.
    """
    start, line = 0, 1
    if text.lstrip()[:1] == "{":
        for document, end in _json_documents(text):
            yield document
            start, line = end, line + text.count("\n", start, end)
    while start < len(text):
        end = start if text.startswith("---", start) else text.find("\n---", start) + 1 or len(text)
        yield from _part(text[start:end], line)
        line += text.count("\n", start, end) + 1
        start = text.find("\n", end) + 1 or len(text)
        after = text[end + 3 : start].strip()
        if after and not after.startswith("#"):
            raise YamlError(f"invalid document separator: write a line break between --- and {after[:40]}", line - 1)


def _part(text: str, line: int) -> Iterator[Document]:
    if not text or text.isspace():
        return
    if text.startswith("{") and (value := _plain_json(text)):
        yield Document(value, line, text=text)
        return
    try:
        document = load_document(text)
    except YamlError as error:
        raise YamlError(str(error), error.line and error.line + line - 1) from None
    if document.value is not None:
        duplicates = tuple((at + line - 1, key) for at, key in document.duplicates)
        yield Document(document.value, document.line + line - 1, duplicates, text)


def _plain_json(text: str) -> Any:
    """Return JSON that YAML reads alike, ten times as fast; None if it is none, or has escapes, fractions or a key twice."""

    def mapping(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        if len(value := dict(pairs)) < len(pairs):
            raise ValueError
        return value

    with suppress(ValueError, RecursionError):
        if "\\" not in text and text.isascii():
            return json.loads(text, object_pairs_hook=mapping, parse_float=int, parse_constant=int)
    return None


def _json_documents(text: str) -> Iterator[tuple[Document, int]]:
    """Yield (document, its end) as long as JSON objects follow each other. What follows is YAML."""
    decoder, end, line = json.JSONDecoder(), 0, 1
    while True:
        start = end
        while start < len(text) and text[start].isspace():
            start += 1
        line += text.count("\n", end, start)
        if text[start : start + 1] != "{":
            return
        try:
            value, end = decoder.raw_decode(text, start)
        except (json.JSONDecodeError, RecursionError):
            return
        yield Document(value, line, text=text[start:end]), end
        line += text.count("\n", start, end)
