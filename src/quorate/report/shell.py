"""Break shell commands into lines that fit a terminal, so that they still do the same when they are pasted."""

import json
import re
import textwrap
from collections.abc import Iterator, Sequence
from itertools import pairwise

from quorate.kube.regexes import lazy_regex

_QUOTED = r"""\$'(?:[^'\\]|\\.)*'|'[^']*'|"(?:[^"\\]|\\.)*"|\\."""
_WORD = lazy_regex(rf"""(?:{_QUOTED}|<\w[\w :@.-]*>|[^\s'"\\])+""", re.S)
_STATEMENT = lazy_regex(
    rf"""[ \t]*#[^\n]*|[^\n]*<<-?['"]?(\w+)['"]?[^\n]*\n.*?\n\1$|(?:{_QUOTED}|[^\n])+|(?<![^\n])(?=\n)""", re.S | re.M
)
"""A comment, a here-document, a line with the line breaks within its quotes, or an empty line."""
_AT_END = lazy_regex(
    r"(?:^|(?<=: )|(?<=output of ))(?:export \w+=|(?:kubectl|helm|quorate|velero|promtool) (?=(?:[^\s:]+ )*?(?:--?\w|\w+/\w)))"
)
_PROSE = lazy_regex(r"[,;:.](?: |$)|[()'\"]")
HANG = "  "


def wrap(code: str, indent: int, width: int) -> Iterator[str]:
    """Yield the lines of shell code with their indentation. Comments are wrapped; lines within quotes are not."""
    margin = " " * indent
    for statement in (found[0] for found in _STATEMENT.finditer(code)):
        first, *rest = statement.split("\n")
        words = _WORD.findall(statement)
        if indent + len(first) <= width:
            yield from (margin + line for line in (first, *rest))
        elif first.lstrip().startswith("#"):
            yield from _comment(first.lstrip("# "), margin, width)
        elif "<<" in first or _WORD.sub("", statement).strip(" "):  # a here-document, or a quote that is not closed
            yield from (margin + line for line in (first, *rest))
        else:
            end = next((number for number, word in enumerate(words) if word.startswith("#")), len(words))
            yield from _comment(" ".join(words[end:]).lstrip("# "), margin, width)
            yield from _command(words[:end], margin, width)


def command_start(sentence: str) -> int | None:
    """Return where a command begins that ends the sentence, as in "to continue: quorate resize resume sts/db"."""
    starts = (found.start() for found in _AT_END.finditer(sentence))
    return next(
        (at for at in starts if not _PROSE.search(re.sub(_QUOTED, "x", sentence[at:].replace(" . ", " ")))), None
    )


def _comment(text: str, margin: str, width: int) -> Iterator[str]:
    """A command that is commented out still works after the marks are removed."""
    if command_start(text) == 0:
        lines = list(wrap(text, 0, width - len(margin) - 2))
    else:
        lines = textwrap.wrap(text, width - len(margin) - 2, break_long_words=False, break_on_hyphens=False)
    return (f"{margin}# {line}" for line in lines)


def _command(words: Sequence[str], margin: str, width: int) -> Iterator[str]:
    line, hang = margin + words[0], margin + HANG
    for number, word in enumerate(words[1:], 1):
        # A short option stays with its value and a pipe with its program, if a line has room for both.
        pair = " ".join(words[number : number + 2]) if re.fullmatch(r"-\w|\||&&|>", word) else word
        (first, *rest), needed = word.split("\n"), len(pair.partition("\n")[0])
        room = width - (2 if number + 1 < len(words) and not rest else 0)
        if len(line) + 1 + (needed if len(hang) + needed + 2 <= width else len(first)) <= room:
            line += f" {first}"
        else:
            yield f"{line} \\"
            *full, line = _pieces(first, words[number - 1], hang, room) if not rest else [hang + first]
            yield from full
        for further in rest:  # as the lines of a command that fits are indented
            yield line
            line = margin + further
    yield line


def _pieces(word: str, option: str, hang: str, width: int) -> list[str]:
    """Return the lines of an argument. One that is too long is broken only within quotes, and else starts further left."""
    if len(hang + word) <= width:
        return [hang + word]
    if (
        option == "-p" and word[0] == word[-1] == "'" and _is_json(word[1:-1])
    ):  # JSON may have breaks between its values
        parts, end, start = re.findall(r'(?:"(?:[^"\\]|\\.)*"|[^,:"])+[,:]?', word), "", hang + HANG
    else:  # The quotes are closed and opened again. An indentation would end the argument.
        quotes = (found for found in re.finditer(_QUOTED, word) if found[0].startswith("'"))
        cuts = [quote.start() + found.end() for quote in quotes for found in re.finditer(r"[ ,{]+", quote[0])]
        parts, end, start = [word[a:b] for a, b in pairwise((0, *cuts, len(word)))], "'\\", "'"
    lines = [hang[: max(0, width - len(parts[0]))] + parts[0]]
    for part in parts[1:]:
        if len(lines[-1] + part + end) > width:
            lines[-1:] = [lines[-1] + end, start[: max(1, width - len(part))]]
        lines[-1] += part
    return lines


def _is_json(text: str) -> bool:
    try:
        return isinstance(json.loads(text), dict | list)
    except (ValueError, RecursionError):
        return False
