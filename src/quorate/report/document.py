"""A report as a tree of blocks. A command describes it once; terminal.py, markdown.py and html.py render it.

All text is plain and untrusted: the renderers sanitize and escape it.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal, TypeAlias

from quorate.model.redaction import sanitize, sanitize_code
from quorate.system.program import as_called

Style = Literal["", "strong", "dim", "code", "good", "warning", "bad", "info"]
Fold = Literal["", "open", "closed"]

STATUS_STYLES: Mapping[str, Style] = {
    **dict.fromkeys(("pass", "passed", "healthy", "ready", "done", "correlated"), "good"),
    **dict.fromkeys(("degraded", "warning", "unknown", "check manually", "not judged", "no evidence"), "warning"),
    **dict.fromkeys(("fail", "failed", "error", "found", "problem", "down", "split brain", "not done"), "bad"),
    **dict.fromkeys(("note", "accepted", "progressing", "changing", "ready, members not asked"), "info"),
}
"""The verdicts, severities and states of all commands. Others are dim."""


@dataclass(frozen=True, slots=True)
class Span:
    """Text of one style. `link`: the id of a Section. `is_status`: it gets a badge or a sign where the format has them."""

    text: str
    style: Style = ""
    link: str = ""
    is_status: bool = False


Text: TypeAlias = str | Span | Sequence[str | Span]
"""A string by itself is prose, whose spaces are collapsed. Parts keep theirs."""


@dataclass(frozen=True, slots=True)
class Paragraph:
    """`style` applies to the parts that have none. `hang`: columns by which a terminal indents wrapped lines.

    `limit`: the columns at which it is wrapped also in a log, where other lines are not; 0 for none.
    """

    text: Text
    style: Style = ""
    hang: int = 0
    limit: int = 0


@dataclass(frozen=True, slots=True)
class Item:
    """An item of a list; adjacent ones form the list. A terminal shows `mark`, and indents `blocks` by its width."""

    text: Text
    blocks: Sequence["Block"] = ()
    mark: str | Span = "- "


@dataclass(frozen=True, slots=True)
class Code:
    """Commands or YAML to be pasted. A terminal indents them by `indent` columns, and breaks only commands, with backslashes."""

    text: str
    language: str = "sh"
    indent: int = 2

    @property
    def lines(self) -> list[str]:
        return sanitize_code(as_called(self.text.rstrip("\n")), is_command=self.language == "sh").split("\n")


@dataclass(frozen=True, slots=True)
class Row:
    """`notes` stand below the row in a terminal, and in its last cell elsewhere."""

    cells: Sequence[Text]
    notes: Sequence[Text] = ()


@dataclass(frozen=True, slots=True)
class Table:
    """`headings` may be empty. The other fields say how a terminal lays it out:

    right    the columns that are aligned to the right
    prose    the last column is wrapped if it has at least this many columns beside the others, and else moves below them
    keys     columns that do not fit go to a further table, which repeats this many first columns
    narrower the same content in fewer columns, for a terminal in which the prose does not fit beside the others
    """

    headings: Sequence[str]
    rows: Sequence[Row]
    right: Sequence[int] = ()
    prose: int = 0
    keys: int = 0
    narrower: "Table | None" = None


@dataclass(frozen=True, slots=True)
class Section:
    """Blocks under a title. A terminal puts an empty line before it.

    fold     in Markdown and HTML the reader can open and close it; how it starts
    mark     as of an Item, e.g. "1. "
    indent   columns by which a terminal indents the blocks, besides the mark
    """

    title: Text
    blocks: Sequence["Block"] = ()
    fold: Fold = ""
    id: str = ""
    mark: str = ""
    indent: int = 0


@dataclass(frozen=True, slots=True)
class Figure:
    """A picture, which only HTML shows: a file of report/templates, and its variables as plain data."""

    template: str
    variables: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Gap:
    """An empty line in a terminal. It ends a list in the other formats."""


Block: TypeAlias = Paragraph | Item | Code | Table | Section | Figure | Gap


@dataclass(frozen=True, slots=True)
class Document:
    """`status`: the verdict of the whole report, which Markdown and HTML show beside the title."""

    title: str
    blocks: Sequence[Block]
    status: str = ""


def status(word: str) -> Span:
    """Return a verdict, severity or state in its colour."""
    return Span(word, STATUS_STYLES.get(word, "dim"), is_status=True)


def table(headings: Sequence[str], rows: Iterable[Sequence[Text]], **layout: Any) -> Table:
    """Return a table whose rows have no notes."""
    return Table(headings, [Row(cells) for cells in rows], **layout)


def labelled(label: str, text: str, style: Style = "strong") -> list[Block]:
    """Return a paragraph such as "Risk: ..."; nothing if there is no text."""
    return [Paragraph((Span(f"{label}:", style), f" {text}"), hang=2)] if text else []


def code(lines: Iterable[object], language: str = "sh", indent: int = 2) -> list[Block]:
    """Return commands as one block; nothing if there are none."""
    text = "\n".join(map(str, lines))
    return [Code(text, language, indent)] if text else []


def with_code(text: str) -> Text:
    """Return the text with what stands between backquotes as code."""
    parts = re.split(r"`([^`]+)`", sanitize(text))
    return [Span(part, "code" if number % 2 else "") for number, part in enumerate(parts)]


def optional(title: Text, blocks: Iterable[Block], **options: Any) -> list[Block]:
    """Return a Section; nothing if there are no blocks."""
    found = list(blocks)
    return [Section(title, found, **options)] if found else []


def spans(text: Text, style: Style = "") -> list[Span]:
    """Return the sanitized parts of a text, on one line. Renderers read text only through this."""
    parts = [" ".join(sanitize(text).split())] if isinstance(text, str) else [text] if isinstance(text, Span) else text
    found = (Span(part) if isinstance(part, str) else part for part in parts)
    return [Span(_one_line(s.text), s.style or style, sanitize(s.link), s.is_status) for s in found if s.text]


def plain(text: Text) -> str:
    """Return the sanitized text without its styles."""
    return "".join(span.text for span in spans(text))


def _one_line(text: str) -> str:
    """A line break could forge a line of the report."""
    lines = as_called(sanitize(text)).replace("\t", " ").split("\n")
    return lines[0] if len(lines) == 1 else " ".join(filter(None, map(str.strip, lines)))


def with_lists(blocks: Sequence[Block]) -> Iterator[Block | list[Item]]:
    """Yield the blocks, adjacent items as one list."""
    items: list[Item] = []
    for block in (*blocks, Gap()):
        if isinstance(block, Item):
            items.append(block)
            continue
        if items:
            yield items
            items = []
        yield block
