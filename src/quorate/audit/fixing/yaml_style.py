"""The layout of a file, and new values in that layout."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.audit.fixing.yaml_nodes import Node, column, dash_of, indentation
from quorate.kube import go_yaml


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
    """Return the style that is the most frequent in a document."""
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
