"""The smallest edits that give one YAML or JSON document another value. All other characters stay as they are."""

import json
import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import lru_cache
from operator import itemgetter
from typing import Any, Literal

import yaml

from quorate.kube import go_yaml
from quorate.kube.go_yaml import documents
from quorate.model.fix import item_name, value_at

# The nodes of a YAML or JSON text with their positions. Unlike PyYAML's nodes, they keep anchors and aliases apart.

_Parser: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)

MAX_PASSES = 100
DIFFERS = "kubectl would not read the edited file as intended"


class EditError(Exception):
    """A text cannot be edited safely. The message says why."""


@dataclass(frozen=True, slots=True)
class Node:
    """A value as it is written.

    start, end   its offsets in the text, with its anchor and tag, without the comments and empty lines after it
    children     the items of a list; the keys and values of a map, in turn
    text         of a scalar, without quotes
    style        of a scalar: "", a quote, "|" or ">"; of a map or list: "" or "flow"
    anchor       the name that it defines; for an alias, the one that it uses
    """

    kind: Literal["scalar", "map", "list", "alias"]
    start: int
    end: int
    children: tuple["Node", ...] = ()
    text: str = ""
    style: str = ""
    anchor: str = ""

    @property
    def entries(self) -> list[tuple["Node", "Node"]]:
        """The (key, value) pairs of a map."""
        return list(zip(self.children[::2], self.children[1::2], strict=True)) if self.kind == "map" else []

    @property
    def is_block(self) -> bool:
        """Whether it is a map or list that is written by indentation."""
        return self.kind in ("map", "list") and self.style != "flow"

    def walk(self) -> Iterator["Node"]:
        yield self
        for child in self.children:
            yield from child.walk()


def parse(text: str) -> Node:
    """Return the root of a document that is not empty. Raises EditError."""
    # JSON may escape surrogates, and YAML may not. The replacement has the same length.
    events = yaml.parse(re.sub(r"\\u[dD][89a-fA-F]", r"\\u00", text), Loader=_Parser)
    try:
        return _node(next(e for e in events if isinstance(e, yaml.NodeEvent)), events, text)
    except yaml.YAMLError as error:
        raise EditError(f"its layout is not understood: {getattr(error, 'problem', error)}") from None


def _node(event: Any, events: Iterator[Any], text: str) -> Node:
    start, end, anchor = event.start_mark.index, event.end_mark.index, event.anchor or ""
    if isinstance(event, yaml.AliasEvent):
        return Node("alias", start, end, anchor=anchor)
    if isinstance(event, yaml.ScalarEvent):
        if event.style in ("|", ">"):
            end = start + len(text[start:end].rstrip()) if event.value[-2:] != "\n\n" else _before_break(text, end)
        return Node("scalar", start, end, text=event.value, style=event.style or "", anchor=anchor)
    children = []
    while not isinstance(inner := next(events), yaml.CollectionEndEvent):
        children.append(_node(inner, events, text))
    closing: Any = inner
    return Node(
        "map" if isinstance(event, yaml.MappingStartEvent) else "list",
        start,
        closing.end_mark.index if event.flow_style else children[-1].end,
        tuple(children),
        style="flow" if event.flow_style else "",
        anchor=anchor,
    )


def _before_break(text: str, offset: int) -> int:
    return len(text[:offset].removesuffix("\n").removesuffix("\r"))


def document_spans(text: str) -> Iterator[tuple[int, int, bool]]:
    """Yield (start, end, whether it is JSON) for the parts that `yaml_documents.documents` reads, also for empty ones."""
    start, decoder = 0, json.JSONDecoder()
    while (rest := text[start:].lstrip()).startswith("{"):
        try:
            _, end = decoder.raw_decode(text, len(text) - len(rest))
        except json.JSONDecodeError:
            break
        yield len(text) - len(rest), end, True
        start = end
    for separator in re.compile(r"^---.*\n?", re.MULTILINE).finditer(text, start):
        yield start, separator.start(), False
        start = separator.end()
    yield start, len(text), False


Key = str | int
"""A key of a map; the position or the name of an item of a list."""


@lru_cache(maxsize=8)
def _document_at(text: str, line: int) -> tuple[Node, str, int] | None:
    """Return the document that has this line or follows it: (its root, its text, the line on which that begins)."""
    parts = _documents(text)
    position = bisect_left(parts, line, key=itemgetter(0))
    return (parse(parts[position][1]), *parts[position][1:]) if position < len(parts) else None


@lru_cache(maxsize=8)
def _documents(text: str) -> list[tuple[int, str, int]]:
    """Return (last line, text, first line) of those that are not empty. A file may have hundreds, each with a finding."""
    parts, first, done = [], 1, 0
    for start, end, _ in document_spans(text):
        first, done, part = first + text.count("\n", done, start), start, text[start:end]
        if re.search(r"(?m)^[ \t]*[^\s#]", part):
            parts.append((first + part.rstrip().count("\n"), part, first))
    return parts


def _child(node: Node, key: Key) -> tuple[Node, Node] | None:
    """Return (what begins the entry or item, its value)."""
    for number, item in enumerate(node.children if node.kind == "list" else ()):
        named = (_child(item, "metadata") or (item, item))[1]
        if key == number or ((name := _child(named, "name")) and name[1].text == key):
            return item, item
    return next((entry for entry in reversed(node.entries) if entry[0].text == key), None)


def line_of(text: str, line: int, path: Sequence[Key]) -> tuple[int, int]:
    """Follow a path in the document at a line, also into a text of YAML. Return (how many keys exist, the last one's line).

    Raises EditError.
    """
    if (document := _document_at(text, line)) is None:
        return 0, line
    node, part, first = document
    for depth, key in enumerate(path):
        if node.style == "|":
            more, inner = line_of(node.text, 1, path[depth:])
            return depth + more, line + inner if more else line
        if (child := _child(node, key)) is None:
            return depth, line
        node, line = child[1], first + part.count("\n", 0, child[0].start)
    return len(path), line


def value_in(text: str, line: int, path: Sequence[Key]) -> Any:
    """Return the value at a path in the document at a line; None if there is none. Text counts as YAML. Raises YamlError."""
    value = go_yaml.load(document[1]) if (document := _document_at(text, line)) else None
    for key in path:
        value = go_yaml.load(part) if isinstance(part := value_at(value, [key]), str) else part
    return value


def line_start(text: str, offset: int) -> int:
    return text.rfind("\n", 0, offset) + 1


def line_end(text: str, offset: int) -> int:
    """Return the offset of the line break, "\\n" or "\\r\\n", or of the end of the text."""
    end = text.find("\n", offset)
    return len(text) if end < 0 else end - 1 if end > offset and text[end - 1] == "\r" else end


def column(text: str, offset: int) -> int:
    return offset - line_start(text, offset)


def begins_line(text: str, offset: int) -> bool:
    return not text[line_start(text, offset) : offset].strip()


def indentation(text: str, offset: int) -> str:
    """Return the line's leading whitespace."""
    line = text[line_start(text, offset) : line_end(text, offset)]
    return line[: len(line) - len(line.lstrip())]


def dash_of(text: str, item: Node) -> int:
    """Return the offset of the "-" before an item of a block list. Comments may be between them."""
    end = item.start
    while end > 0:
        start = line_start(text, end)
        before = text[start:end].partition("#")[0].rstrip()
        if before.endswith("-"):
            return start + len(before) - 1
        end = start - 1
    raise EditError("its layout is not understood: an item without a dash")


# The layout of a file, and new values in that layout.


@dataclass(frozen=True, slots=True)
class Style:
    """How a document is written.

    indent        columns by which a map is indented under its key
    list_indent   columns by which the dashes of a list are
    item_indent   columns from a dash to its item
    quote         for text that needs quotes
    json_indent   the blanks of one level of JSON; "" if it stands on one line; None for YAML
    """

    newline: str = "\n"
    indent: int = 2
    list_indent: int = 0
    item_indent: int = 2
    quote: str = '"'
    json_indent: str | None = None

    def scalar(self, value: Any, quote: str = "", *, in_flow: bool = False) -> str:
        """Return a value on one line. Text gets this quote, or else quotes only if it needs them."""
        if not isinstance(value, str) or self.json_indent is not None or not value.isprintable():
            return json.dumps(value, ensure_ascii=False)
        is_plain = go_yaml.dump([value], width=1 << 30) == f"- {value}\n"
        if is_plain and not quote and not (in_flow and re.search(r"[][{},?:]", value)):
            return value
        if (quote or self.quote) == "'":
            return "'" + value.replace("'", "''") + "'"
        return json.dumps(value, ensure_ascii=False)

    def flow(self, value: Any, margin: str | None = None) -> str:
        """Return a value in braces and brackets. JSON takes several lines if a `margin` is given, with which they begin."""
        if self.json_indent and margin is not None:
            return json.dumps(value, ensure_ascii=False, indent=self.json_indent).replace("\n", self.newline + margin)
        if isinstance(value, dict):
            return "{" + ", ".join(f"{self.flow(k)}: {self.flow(v)}" for k, v in value.items()) + "}"
        if isinstance(value, list):
            return "[" + ", ".join(map(self.flow, value)) + "]"
        return self.scalar(value, in_flow=True)

    def block(self, value: dict[str, Any] | list[Any]) -> list[str]:
        """Return the lines of a map or list that is not empty."""
        lines = []
        if isinstance(value, dict):
            for key, inner in value.items():
                head, below = self.under_key(inner)
                lines += [f"{self.scalar(key)}: {head}".rstrip(), *below]
            return lines
        for item in value:
            head, *below = self.item(item)
            lines += ["-".ljust(self.item_indent) + head, *indented(below, self.item_indent)]
        return lines

    def item(self, value: Any) -> list[str]:
        """Return the lines of an item of a list, without its dash."""
        if isinstance(value, dict | list) and value:
            return self.block(value)
        return _literal(value) or [self.scalar(value)]

    def under_key(self, value: Any) -> tuple[str, list[str]]:
        """Return (what follows the colon, the lines below it, indented from the key)."""
        if isinstance(value, dict | list) and value:
            return "", indented(self.block(value), self.indent if isinstance(value, dict) else self.list_indent)
        head, *below = self.item(value)
        return head, indented(below, self.indent)

    def below(self, lines: Sequence[str], columns: int) -> str:
        """Return the text that adds these lines at the end of a line."""
        return "".join(self.newline + line for line in indented(lines, columns))


def indented(lines: Sequence[str], columns: int) -> list[str]:
    return [" " * columns + line if line else "" for line in lines]


def _literal(value: Any) -> list[str]:
    """Return text of several lines as "|" and its lines; nothing if that would need further indicators."""
    if not isinstance(value, str) or "\n" not in value or value[0].isspace() or value.endswith("\n\n"):
        return []
    lines = value.removesuffix("\n").split("\n")
    if not all(line.replace("\t", "").isprintable() for line in lines) or not lines[-1].strip():
        return []
    return ["|" if value.endswith("\n") else "|-", *lines]


def style_of(text: str, root: Node, newline: str, is_json: bool) -> Style:
    """Return the most frequent style in a document."""
    if is_json:
        return Style(newline, json_indent=indentation(text, root.children[0].start) if root.children else "")
    nodes = list(root.walk())
    under = [(column(text, k.start), v) for n in nodes if n.is_block for k, v in n.entries if v.is_block]
    items = [n.children[0] for n in nodes if n.is_block and n.kind == "list"]
    return Style(
        newline,
        _usual((column(text, v.children[0].start) - at for at, v in under if v.kind == "map"), 2),
        _usual((column(text, dash_of(text, v.children[0])) - at for at, v in under if v.kind == "list"), 0),
        _usual((n for i in items if (n := column(text, i.start) - column(text, dash_of(text, i))) > 1), 2),
        _usual((n.style for n in nodes if n.style in ("'", '"')), '"'),
    )


def _usual(values: Iterable[Any], default: Any) -> Any:
    return next((value for value, _ in Counter(values).most_common(1)), default)


def canonical(value: Any) -> str:
    """Return a text by which values are compared. In Python, true equals 1."""
    return json.dumps(value, sort_keys=True)


class Editor:
    """One pass over a document. It adds to or removes from each map and list in one place, so that no edits overlap."""

    def __init__(self, text: str, style: Style) -> None:
        self.text, self.style = text, style
        self._edits: list[tuple[int, int, str]] = []
        self._changed_anchors: dict[str, Any] = {}

    def edited(self, root: Node, old: Any, new: Any) -> str:
        """Return the text with a value that is nearer to `new`. Raises EditError."""
        self._change(root, old, new, None, None)
        parts, done = [], 0
        for start, end, replacement in sorted(self._edits, key=lambda edit: edit[:2]):
            parts += [self.text[done:start], replacement]
            done = end
        return "".join((*parts, self.text[done:]))

    def _change(self, node: Node, old: Any, new: Any, parent: Node | None, key: Node | None) -> None:
        if canonical(old) == canonical(new):
            return self._check_aliases(node)
        if node.kind == "alias" and canonical(self._changed_anchors.get(node.anchor, old)) == canonical(new):
            return None
        if node.kind != "alias" and node.anchor:
            self._changed_anchors[node.anchor] = new
        if node.kind == "map" and isinstance(new, dict) and old and new:
            return self._change_map(node, old, new)
        if node.kind == "list" and isinstance(new, list) and old and new:
            return self._change_list(node, old, new)
        assert parent is not None, "a document stays a map"
        return self._replace(node, new, parent, key)

    def _check_aliases(self, node: Node) -> None:
        for inner in node.walk() if self._changed_anchors else ():
            if inner.kind == "alias" and inner.anchor in self._changed_anchors:
                raise EditError(
                    f"the edit is inside the anchor &{inner.anchor}, so it would change *{inner.anchor}, too"
                )

    def _change_map(self, node: Node, old: dict[str, Any], new: dict[str, Any]) -> None:
        entries = node.entries
        own: dict[str, int] = {}
        for position, (key, value) in enumerate(entries):
            own[key.text] = position  # the last one counts
            if key.text == "<<":
                self._check_aliases(value)
        for name in (n for n in own if n in old and n in new):
            key, value = entries[own[name]]
            self._change(value, old[name], new[name], node, key)
        # A key that "<<" has merged is overridden by one of its own.
        added = {k: v for k, v in new.items() if k not in old or (k not in own and canonical(old[k]) != canonical(v))}
        removed = next((name for name in old if name not in new), None)
        spans = [(key.start, value.end) for key, value in entries]
        if added:
            self._insert(node, spans, len(spans), added)
        elif removed in own:
            self._remove(node, spans, own[removed])
        elif removed is not None:
            raise EditError(f"{removed} has to go, but comes from another place by <<")

    def _change_list(self, node: Node, old: list[Any], new: list[Any]) -> None:
        spans = [(dash_of(self.text, i) if node.is_block else i.start, i.end) for i in node.children]
        before, after = ([item_name(item) or canonical(item) for item in items] for items in (old, new))
        is_resized = False
        for _, first, end, new_first, new_end in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
            paired = min(end - first, new_end - new_first)
            for i in range(paired):
                self._change(node.children[first + i], old[first + i], new[new_first + i], node, None)
            if not is_resized and new_end - new_first > paired:
                self._insert(node, spans, first + paired, new[new_first + paired : new_end])
            elif not is_resized and end - first > paired:
                self._remove(node, spans, first + paired)
            is_resized |= end - first != new_end - new_first

    def _replace(self, node: Node, new: Any, parent: Node, key: Node | None) -> None:
        text, style = self.text, self.style
        anchor = f"&{node.anchor} " if node.anchor and node.kind != "alias" else ""
        space = " " if node.start == node.end else ""  # nothing was written after the colon
        is_line = not isinstance(new, dict | list) and not (isinstance(new, str) and "\n" in new)
        if is_line and not node.is_block and node.style not in ("|", ">"):
            written = style.scalar(new, node.style if node.style in ("'", '"') else "", in_flow=not parent.is_block)
            self._edits.append((node.start, node.end, space + anchor + written))
        elif not parent.is_block:
            self._edits.append(
                (node.start, node.end, space + anchor + style.flow(new, self._margin((key or node).start)))
            )
        elif key is None:
            head, *below = style.item(new)
            self._replace_lines(node.start, node, space + head, below, column(text, node.start) + len(space))
        else:
            head, below = style.under_key(new)
            start = text.index(":", key.end) + 1
            self._replace_lines(start, node, f" {anchor}{head}".rstrip(), below, column(text, key.start))

    def _replace_lines(self, start: int, node: Node, head: str, below: Sequence[str], columns: int) -> None:
        """A trailing comment on a one-line value stays on that line."""
        end = line_end(self.text, node.end)
        comment = self.text[node.end : end] if "\n" not in self.text[start : node.end] else ""
        self._edits.append((start, end, head + comment + self.style.below(below, columns)))

    def _margin(self, offset: int) -> str | None:
        return indentation(self.text, offset) if begins_line(self.text, offset) else None

    def _insert(self, node: Node, spans: Sequence[tuple[int, int]], position: int, added: Any) -> None:
        """Add the entries of a map, or the items of a list, before this position."""
        text, style = self.text, self.style
        start, end = spans[max(position - 1, 0)]
        if not node.is_block:
            return self._insert_in_flow(start, end, position == 0, added)
        columns, lines = column(text, start), style.block(added)
        if position == 0:
            inserted = style.below(lines, columns).lstrip() + style.newline + " " * columns
            return self._edits.append((start, start, inserted))
        end = line_end(text, end)
        # Comments that are indented further belong to the node above them.
        comments = re.compile(rf"(\r?\n {{{columns + 1},}}#[^\r\n]*)*").match(text, end)
        end = comments.end() if comments else end
        return self._edits.append((end, end, style.below(lines, columns)))

    def _insert_in_flow(self, start: int, end: int, is_first: bool, added: Any) -> None:
        style, margin = self.style, self._margin(start)
        if isinstance(added, dict):
            written = [f"{style.flow(key)}: {style.flow(value, margin)}" for key, value in added.items()]
        else:
            written = [style.flow(item, margin) for item in added]
        gap = " " if margin is None else style.newline + margin
        rest = self.text[end : line_end(self.text, end)]
        if is_first:
            self._edits.append((start, start, "".join(f"{one},{gap}" for one in written)))
        elif margin is not None and re.fullmatch(r"\s*,?\s+#.*", rest):
            has_comma = rest.lstrip().startswith(",")
            inserted = gap + f",{gap}".join(written)
            self._edits.append((end, end + len(rest), f"{rest}{inserted}," if has_comma else f",{rest}{inserted}"))
        else:
            self._edits.append((end, end, "".join(f",{gap}{one}" for one in written)))

    def _remove(self, node: Node, spans: Sequence[tuple[int, int]], position: int) -> None:
        """Remove an entry or item that is not the only one, with its trailing comment."""
        text = self.text
        start, end = spans[position]
        following = spans[position + 1][0] if position + 1 < len(spans) else None
        if not node.is_block:
            start, end = (start, following) if following is not None else (spans[position - 1][1], end)
        elif begins_line(text, start) and line_start(text, start):
            start, end = len(text[: line_start(text, start) - 1].removesuffix("\r")), line_end(text, end)
        else:  # the first entry of an item, after its dash
            end = line_end(text, end)
            end = following if following is not None and not text[end:following].strip() else end
        self._edits.append((start, end, ""))


def edited_document(text: str, new: Any, style: Style) -> str:
    """Return the text of one document with another value. Raises EditError and YamlError."""
    for _ in range(MAX_PASSES):
        old = document_value(text)
        if canonical(old) == canonical(new):
            return text
        before, text = text, Editor(text, style).edited(parse(text), old, new)
        if text == before:
            break
    raise EditError(DIFFERS)


def document_value(text: str) -> Any:
    return next((document.value for document in documents(text)), None)
