"""A document as GitHub-flavoured Markdown: for the summary of a CI run, a comment on a pull request, an incident report."""

import html
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import assert_never

from quorate.report import document as doc
from quorate.report.document import Block, Document, Item, Span, Text, plain, spans, status, with_lists

SIGNS = {"good": "✅", "warning": "⚠️", "bad": "❌", "info": "💡", "dim": "➖"}


def render(document: Document) -> str:
    sign = f"{SIGNS[status(document.status).style]} " if document.status else ""
    title = [f"## {sign}{escape(document.title)}"] if document.title else []
    return "\n\n".join((*title, *_blocks(document.blocks, 3))) + "\n"


def escape(text: Text) -> str:
    """Return sanitized text that cannot become markup: tables, HTML, emphasis, links and mentions."""
    return _escape(plain(text))


def _escape(text: str) -> str:
    text = text.replace("&", "&amp;").replace("<", "&lt;").replace("@", "@\u200b")
    return re.sub(r"([\\`*_\[\]|~])", r"\\\1", text)


def _blocks(blocks: Sequence[Block], level: int) -> Iterator[str]:
    """Yield the parts that an empty line separates. `level`: that of headings."""
    for block in with_lists(blocks):
        match block:
            case list():
                yield "\n".join(_item(item, level) for item in block)
            case doc.Paragraph():
                yield from filter(None, [_inline(spans(block.text, block.style))])
            case doc.Code():
                code = "\n".join(block.lines)
                fence = "`" * max(3, *(len(run) + 1 for run in re.findall("`+", code) or [""]))
                yield f"{fence}{block.language}\n{code}\n{fence}"
            case doc.Table():
                yield from ["\n".join(_table(block))] if block.rows else ()
            case doc.Section(fold=""):
                title = _inline(spans(block.title))
                yield from [f"{'#' * min(level, 6)} {block.mark}{title}"] if title else ()
                yield from _blocks(block.blocks, level + 1)
            case doc.Section():
                title = html.escape(plain(block.title), quote=False).replace("@", "@\u200b")
                yield f"<details{' open' if block.fold == 'open' else ''}><summary>{block.mark}{title}</summary>"
                yield from (*_blocks(block.blocks, level + 1), "</details>")
            case doc.Figure() | doc.Gap() | Item():
                pass
            case _:
                assert_never(block)


def _item(item: Item, level: int) -> str:
    """A mark that says something, such as "[x]" or "+", stays."""
    mark = plain(item.mark).strip()
    bullet = f"{mark} " if mark[:-1].isdigit() else "- "
    kept = "" if not mark or item.mark == bullet else f"{mark} " if mark.startswith("[") else f"({mark}) "
    blocks = [Item(b.text) if isinstance(b, doc.Paragraph) else b for b in item.blocks if b != doc.Paragraph("")]
    below = [line for part in _blocks(blocks, level) for line in part.split("\n")]
    return "\n".join((bullet + kept + _inline(spans(item.text)), *(" " * len(bullet) + line for line in below)))


def _table(table: doc.Table) -> Iterator[str]:
    columns = range(len(table.rows[0].cells))
    yield _row([escape(heading) for heading in table.headings] or ["" for _ in columns])
    yield _row("---:" if column in table.right else "---" for column in columns)
    for row in table.rows:
        *cells, last = (_inline(spans(cell)) for cell in row.cells)
        yield _row((*cells, "<br>".join(filter(None, (last, *map(escape, row.notes))))))


def _row(cells: Iterable[str]) -> str:
    return f"| {' | '.join(cells)} |"


def _inline(text: Sequence[Span]) -> str:
    line = "".join(map(_span, text)).strip()
    return re.sub(r"^(?=[#>]|[-+=](?:[-=]| ))", r"\\", line)  # else it would begin a heading, a quotation or a list


def _span(span: Span) -> str:
    if span.is_status or span.style == "bad":
        return f"{SIGNS[span.style]} {_escape(span.text)}"
    if span.style == "code" and not set(span.text) & set("`|<"):
        return f"`{span.text}`"
    text = _escape(span.text)
    return text.replace(text.strip(), f"**{text.strip()}**", 1) if span.style == "strong" and text.strip() else text
