"""A document as lines for a terminal, a pipe or the log of a CI server.

rich colours the lines (output.py), but does not lay them out: its tables pad lines with spaces and cut names and commands.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import assert_never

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
MIN_COLUMN = 12
MIN_PATH, SHORT_PATH = 18, 22
"""Columns for the end of a path: with fewer it says too little; up to the latter it goes before the last column."""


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
        line = _slice(line, 0, len(_plain(line).rstrip()))
        if line or (found and found[-1]):
            found.append(line)
    return found if not found or found[-1] else found[:-1]


def fitted(line: Line, width: int, *, pad: bool = False) -> Line:
    """Return the line cut at this width with an ellipsis; `pad`: and filled up to it."""
    if _length(line) > width:
        return [*_slice(line, 0, width - 1), Span("…")]
    return [*line, Span(" " * (width - _length(line)))] if pad else line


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
                yield from ([Span(" " * (indent + block.indent)), Span(line, "code")] for line in block.lines)
            case Table():
                yield from ([margin, *line] for line in _table(block, width - indent))
            case Gap():
                yield []
            case Figure():
                pass
            case _:
                assert_never(block)


def _wrapped(head: Line, text: Line, indent: int, width: int) -> Iterator[Line]:
    """Yield the text after `head`, further lines indented. Words stay whole, so that names can be copied."""
    whole, start, end = _plain(text), 0, 0
    if _length(head) + len(whole) > width:
        for word in re.finditer("[^ ]+", whole):
            if end > start and _length(head) + word.end() - start > width:
                yield head + _slice(text, start, end)
                head, start = [Span(" " * indent)], word.start()
            end = word.end()
    if whole:
        yield head + _slice(text, start, len(whole))


def _plain(line: Line) -> str:
    return "".join(span.text for span in line)


def _length(line: Line) -> int:
    return sum(len(span.text) for span in line)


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
    widths = _widths(cells, MAX_COLUMN if table.prose else UNLIMITED)
    if table.spare is not None and rows:
        yield from _line_for_each_row(cells, table.spare, table.prose, width)
        return
    if table.prose and rows:
        yield from _prose_table(table, rows, cells, widths[:-1], width)
        return
    for number, columns in enumerate(_column_groups(widths, table.keys, width)):
        yield from [[]] if number else ()
        for row, own in zip(rows, cells, strict=True):
            yield _padded(own, widths, columns, table.right)
            indent = widths[0] + len(GAP)
            for note in row.notes:
                yield from _wrapped([Span(" " * indent)], spans(note), indent, width)


def _line_for_each_row(cells: Sequence[Sequence[Line]], spare: int, prose: int, width: int) -> Iterator[Line]:
    """What does not fit is cut: first the spare column, which is a path, then all but the first in proportion."""
    full = _widths(cells, UNLIMITED)
    widths, longest = list(full), min(2 * prose, full[-1])
    if spare < len(widths):
        shared = full[spare] + _room(full, width)
        room = min(full[spare], shared - min(prose, longest), max(shared - longest, SHORT_PATH))
        widths[spare] = room if room >= min(MIN_PATH, full[spare]) else 0
        cells = [[*own[:spare], _end_of(own[spare], widths[spare]), *own[spare + 1 :]] for own in cells]
    while _room(widths, width) < min(prose, longest, width // 4):
        if not (wide := [column for column in range(1, len(widths) - 1) if widths[column] > MIN_COLUMN]):
            break
        widths[max(wide, key=lambda column: widths[column] / full[column])] -= 1
    for own in cells:
        head = _padded(list(map(_shortened, own, widths)), widths, range(len(widths) - 1), ())
        yield fitted(head + own[-1], width) if own[-1] else head


def _shortened(cell: Line, width: int) -> Line:
    """A long name keeps its end, in which those of one release differ."""
    length, end = _length(cell), width // 4 * (width > SHORT_PATH)
    return cell if length <= width else fitted(cell, width - end) + _slice(cell, length - end, length)


def _end_of(path: Line, width: int) -> Line:
    """Return the last folders that fit, after an ellipsis."""
    text = _plain(path)
    if len(text) <= width or not width:
        return path if width else []
    start = max(cut := len(text) - width + 1, text.find("/", cut))
    return [Span("…", "dim"), *_slice(path, start, len(text))]


def _widths(cells: Sequence[Sequence[Line]], limit: int) -> list[int]:
    return [max((n for n in map(_length, column) if n <= limit), default=0) for column in zip(*cells, strict=True)]


def _room(widths: Sequence[int], width: int) -> int:
    """Return the columns that remain for the last cell."""
    return width - sum(n + len(GAP) for n in widths[:-1] if n)


def _prose_table(
    table: Table, rows: Sequence[Row], cells: Sequence[Sequence[Line]], widths: Sequence[int], width: int
) -> Iterator[Line]:
    start = sum(n + len(GAP) for n in widths if n)
    is_beside = width - start >= table.prose
    indent = start if is_beside else len(GAP)
    if start - len(GAP) > width:  # not even the columns fit: only figures stay aligned
        widths = [n if column in table.right or column < 2 else 1 for column, n in enumerate(widths)]
    for number, (row, own) in enumerate(zip(rows, cells, strict=True)):
        head, below = _padded(own, widths, range(len(widths)), table.right), [spans(note) for note in row.notes]
        first = _plain(own[-1]).partition(" ")[0] if is_beside else _plain(own[-1])  # a short text stays in its row
        if own[-1] and _length(head) + len(first) <= width:
            yield from _wrapped(head, own[-1], indent, width)
        else:
            yield head
            below = [own[-1], *below] if number or not table.headings else below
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
