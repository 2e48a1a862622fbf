"""A document as lines for a terminal, a pipe or the log of a CI server.

rich colours the lines (output.py), but does not lay them out: its tables pad lines with spaces and cut names and commands.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import assert_never

from quorate.report import shell
from quorate.report.document import (
    Block,
    Code,
    Document,
    Figure,
    Gap,
    Item,
    Paragraph,
    Row,
    Section,
    Span,
    Table,
    spans,
)

Line = list[Span]

STYLES = {
    "strong": "bold",
    "dim": "dim",
    "code": "cyan",
    "good": "green",
    "warning": "yellow",
    "bad": "bold red",
    "info": "cyan",
}
"""The style of rich for each one of a document."""
GAP = "  "
MIN_WIDTH, UNLIMITED = 40, 1_000_000
MAX_COLUMN = 44
"""In a table with prose, a longer cell moves the rest of its own row, not of all."""
MIN_PROSE = 20
"""Columns that the last cell needs beside the others, in a table that does not say."""
SHORT_COLUMN = 8
"""Lines below a row begin under its second column, if the first is no wider than this."""


def render(document: Document, width: int | None = None) -> str:
    """Return the text without colours. `width` None: no line is wrapped, so that grep works."""
    return text_of(lines(document, width))


def text_of(lines: Iterable[Line]) -> str:
    return "".join(f"{_plain(line)}\n" for line in lines)


def lines(document: Document, width: int | None) -> list[Line]:
    """Return the lines, without trailing spaces, and never two empty ones in a row."""
    blocks = [Paragraph(document.title, "strong"), *document.blocks]
    found: list[Line] = []
    for line in _blocks(blocks, 0, max(MIN_WIDTH, width or UNLIMITED)):
        line = _stripped(line)
        if line or (found and found[-1]):
            found.append(line)
    return found if not found or found[-1] else found[:-1]


def wrap(text: str, width: int | None) -> str:
    """Wrap each line of a text. A further line is indented two columns more than the first."""
    found = []
    for line in text.split("\n"):
        margin = len(line) - len(line.lstrip(" "))
        parts = _wrapped([Span(line[:margin])], [Span(line[margin:])], margin + 2, max(MIN_WIDTH, width or UNLIMITED))
        found += list(map(_plain, parts)) or [line]
    return "\n".join(found)


def _blocks(blocks: Iterable[Block], indent: int, width: int) -> Iterator[Line]:
    margin = Span(" " * indent)
    for block in blocks:
        match block:
            case Paragraph():
                limit = min(width, block.limit or width)
                yield from _wrapped([margin], spans(block.text, block.style), indent + block.hang, limit)
            case Item():
                head = [margin, *spans([block.mark])]
                yield from _wrapped(head, spans(block.text), _length(head), width)
                yield from _blocks(block.blocks, _length(head), width)
            case Section():
                head = [margin, Span(block.mark, "strong")]
                yield []
                yield from _wrapped(head, spans(block.title, "strong"), _length(head), width)
                yield from _blocks(block.blocks, _length(head) + block.indent, width)
            case Code():
                yield from ([Span(line, "code")] for line in _code(block, indent + block.indent, width))
            case Table():
                yield from ([margin, *line] for line in _table(block, width - indent))
            case Gap():
                yield []
            case Figure():
                pass
            case _:
                assert_never(block)


def _code(code: Code, indent: int, width: int) -> Iterable[str]:
    if code.language == "sh" and width < UNLIMITED:
        return shell.wrap("\n".join(code.lines), indent, width)
    return (" " * indent + line for line in code.lines)


def _wrapped(head: Line, text: Line, indent: int, width: int) -> Iterator[Line]:
    """Yield the text after `head`, further lines indented. Words stay whole, so that names can be copied.

    A command at its end gets lines of its own, so that it can be pasted. A long word is indented less, so that it fits.
    """
    whole, start, end = _plain(text), 0, 0
    if _length(head) + len(whole) > width:
        if (at := shell.command_start(whole)) is not None:
            yield from _wrapped(head, _stripped(_slice(text, 0, at)), indent, width)
            first, *rest = shell.wrap(whole[at:], indent if at else _length(head), width)
            yield [Span(first)] if at else [*head, Span(first.lstrip())]
            yield from ([Span(line)] for line in rest)
            return
        for word in re.finditer("[^ ]+", whole):
            if _length(head) + word.end() - start > width:
                if line := _stripped(head) if end <= start else head + _slice(text, start, end):
                    yield line
                head, start = [Span(" " * min(indent, width - len(word[0])))], word.start()
            end = word.end()
    if whole:
        yield head + _slice(text, start, len(whole))


def _plain(line: Line) -> str:
    return "".join(span.text for span in line)


def _length(line: Line) -> int:
    return sum(len(span.text) for span in line)


def _stripped(line: Line) -> Line:
    return _slice(line, 0, len(_plain(line).rstrip()))


def _slice(line: Line, start: int, end: int) -> Line:
    found, offset = [], 0
    for span in line:
        if text := span.text[max(0, start - offset) : max(0, end - offset)]:
            found.append(span if text == span.text else replace(span, text=text))
        offset += len(span.text)
    return found


# -- tables


def _table(table: Table, width: int) -> Iterator[Line]:
    heading = [Row([Span(text.upper(), "strong") for text in table.headings])] if table.headings else []
    rows = [*heading, *table.rows] if table.rows else []
    cells = [[spans(cell) for cell in row.cells] for row in rows]
    if not rows:
        return
    widths = _widths(cells, UNLIMITED)
    room = _room(widths, width)
    if table.narrower is not None and room < min(table.prose, widths[-1]):
        yield from _table(table.narrower, width)
    elif table.prose or (room < widths[-1] and not table.keys):
        yield from _prose_table(table, rows, cells, width)
    else:
        for number, columns in enumerate(_column_groups(widths, table.keys, width)):
            yield from [[]] if number else ()
            for row, own in zip(rows, cells, strict=True):
                yield from _wrapped([], _stripped(_padded(own, widths, columns, table.right)), len(GAP), width)
                indent = widths[0] + len(GAP)
                for note in row.notes:
                    yield from _wrapped([Span(" " * indent)], spans(note), indent, width)


def _widths(cells: Sequence[Sequence[Line]], limit: int) -> list[int]:
    return [max((n for n in map(_length, column) if n <= limit), default=0) for column in zip(*cells, strict=True)]


def _room(widths: Sequence[int], width: int) -> int:
    """Return the columns that remain for the last cell."""
    return width - sum(n + len(GAP) for n in widths[:-1] if n)


def _prose_table(table: Table, rows: Sequence[Row], cells: Sequence[Sequence[Line]], width: int) -> Iterator[Line]:
    """The last cell is wrapped beside the others or moves below them, as do other cells for which there is no room."""
    widths = _widths(cells, MAX_COLUMN)[:-1]
    while len(widths) > 1 and _room([*widths, 0], width) < -len(GAP):
        widths.pop()
    room, moved = _room([*widths, 0], width), range(len(widths), len(cells[0]) - 1)
    longest = max(_length(own[-1]) for own in cells)
    is_beside = room >= min(table.prose or MIN_PROSE, longest) and not moved
    indent = width - room if is_beside else len(GAP) + (widths[0] if widths and widths[0] <= SHORT_COLUMN else 0)
    for number, (row, own) in enumerate(zip(rows, cells, strict=True)):
        head, below = _padded(own, widths, range(len(widths)), table.right), [spans(note) for note in row.notes]
        is_short = (
            table.right and not moved and _length(head) + _length(own[-1]) <= width
        )  # it stays beside its figures
        has_room = is_beside and _length(head) + max(map(len, _plain(own[-1]).split(" "))) <= width
        if own[-1] and (is_short or has_room):
            yield from _wrapped(head, own[-1], indent, width)
        else:
            yield from _wrapped([], _stripped(head), len(GAP), width)
            labels = [f"{heading}: " for heading in table.headings] or [""] * len(own)
            others = [[Span(labels[column], "dim"), *own[column]] for column in moved if own[column]]
            below = [*others, own[-1], *below] if number or not table.headings else below
        for text in below:
            yield from _wrapped([Span(" " * indent)], text, indent, width)


def _column_groups(widths: Sequence[int], keys: int, width: int) -> list[list[int]]:
    groups: list[list[int]] = []
    for column in range(keys, len(widths)):
        if not groups or (keys and sum(widths[c] + len(GAP) for c in groups[-1]) + widths[column] > width):
            groups.append(list(range(keys)))
        groups[-1].append(column)
    return groups


def _padded(cells: Sequence[Line], widths: Sequence[int], columns: Iterable[int], right: Sequence[int]) -> Line:
    """Return these columns of a row, each followed by the gap. An empty column takes no room."""
    line: Line = []
    for column in (c for c in columns if widths[c] or cells[c]):
        padding = Span(" " * (widths[column] - _length(cells[column])))
        line += [padding, *cells[column], Span(GAP)] if column in right else [*cells[column], padding, Span(GAP)]
    return line
