"""The nodes of a YAML or JSON text with their positions. Unlike PyYAML's nodes, they keep anchors and aliases apart."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Literal

import yaml

_Parser: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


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


def line_start(text: str, offset: int) -> int:
    return text.rfind("\n", 0, offset) + 1


def line_end(text: str, offset: int) -> int:
    """Return the offset of the line break, "\\n" or "\\r\\n", or the end of the text."""
    end = text.find("\n", offset)
    return len(text) if end < 0 else end - 1 if end > offset and text[end - 1] == "\r" else end


def column(text: str, offset: int) -> int:
    return offset - line_start(text, offset)


def begins_line(text: str, offset: int) -> bool:
    return not text[line_start(text, offset) : offset].strip()


def indentation(text: str, offset: int) -> str:
    """Return the blanks with which the line begins."""
    line = text[line_start(text, offset) : line_end(text, offset)]
    return line[: len(line) - len(line.lstrip())]


def dash_of(text: str, item: Node) -> int:
    """Return the offset of the "-" before an item of a block list. Comments may stand between them."""
    end = item.start
    while end > 0:
        start = line_start(text, end)
        before = text[start:end].partition("#")[0].rstrip()
        if before.endswith("-"):
            return start + len(before) - 1
        end = start - 1
    raise EditError("its layout is not understood: an item without a dash")
