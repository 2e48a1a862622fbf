"""The smallest edits that give one YAML or JSON document another value. All other characters stay as they are."""

import json
import re
from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import Any

from quorate.audit.fixing.yaml_nodes import (
    EditError,
    Node,
    begins_line,
    column,
    dash_of,
    indentation,
    line_end,
    line_start,
)
from quorate.audit.fixing.yaml_style import Style
from quorate.model.fix import item_name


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
        """A comment behind a value of one line stays on that line."""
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
        # Comments that are indented further belong to what stands above them.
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
        """Remove an entry or item that is not the only one, with the comment behind it."""
        text = self.text
        start, end = spans[position]
        following = spans[position + 1][0] if position + 1 < len(spans) else None
        if not node.is_block:
            start, end = (start, following) if following is not None else (spans[position - 1][1], end)
        elif begins_line(text, start) and line_start(text, start):
            start, end = len(text[: line_start(text, start) - 1].removesuffix("\r")), line_end(text, end)
        else:  # the first entry of an item, behind its dash
            end = line_end(text, end)
            end = following if following is not None and not text[end:following].strip() else end
        self._edits.append((start, end, ""))
