"""The layout of help, as far as it needs no typer."""

import re
import textwrap

MAX_WIDTH = 120
"""Columns that the help fills at most."""


def epilog_text(epilog: str, width: int) -> str:
    """Lay out examples, which are indented, and paragraphs, which are not."""
    lines = ("", *re.sub(r"^(\S.*)\n(?=\S)", r"\1 ", epilog, flags=re.M).splitlines())
    return "".join(textwrap.indent("\n".join(_wrap(line, width - 2)), "  ") + "\n" for line in lines)


def _wrap(line: str, width: int) -> list[str]:
    """Wrap a paragraph, or the comment beside a command. The command stays whole, so that it can be pasted."""
    columns = re.match(r"\s+\S.*\s{2,}|\s{10,}", line)
    if len(line) <= width or (columns is None and line[0] == " "):
        return [line]
    before, command = columns[0] if columns is not None else "", []
    if len(before) > width / 2:  # too little space beside it
        before, command = " " * 6, [before.rstrip()] if before.strip() else []
    comment = line[columns.end() if columns is not None else 0 :]
    return command + textwrap.wrap(comment, width, initial_indent=before, subsequent_indent=" " * len(before))
