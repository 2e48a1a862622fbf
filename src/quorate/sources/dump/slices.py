"""Split a big list into its items without parsing it: most items of a big dump do not concern the diagnosed workload.

The layout shows where items begin: lines of an indented list (kubectl's JSON and YAML), braces of a compact one.
A file with another layout is parsed as a whole, and so is a file that was split wrongly.
"""

import json
import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import IO, Any, Literal, NamedTuple

from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.dump import json_text
from quorate.sources.dump.text import ParseError, parse_yaml

BLOCK = 1 << 17
"""Bytes read at a time. A block of this size stays in the processor's cache while it is split."""
MAX_ITEM_BYTES = 4 << 20
"""Bytes of an item of a compact list. A longer one means that the list was split wrongly."""
MIN_FILE_BYTES = {"json": 1 << 20, "yaml": 1 << 15}
"""Bytes. Smaller files are parsed as a whole."""
Form = Literal["json", "yaml"]
Needless = Callable[[bytes, Callable[[], list[bytes]]], bool]
"""Takes the text of several items, and a function that finds the kinds that they name."""


class SplitError(Exception):
    """The file cannot be split: parse it as a whole."""


class Piece(NamedTuple):
    """The text of a list item (JSON without its braces), or of the list around the items (`frame`)."""

    form: Form
    text: bytes
    frame: bool = False
    joined: bool = False
    """Whether the text may hold several items."""

    def documents(self) -> list[Any]:
        """Parse the text. Raises SplitError if the list was split wrongly."""
        if self.frame:
            found: list[Any] = [json_text.loads(self.text)] if self.form == "json" else list(parse_yaml(self.text))
            return found
        try:
            items: list[Any] = (
                json_text.loads(b"[{" + self.text + b"}]")
                if self.form == "json"
                else next(iter(parse_yaml(b"- " + self.text)))
            )
        except (json.JSONDecodeError, StopIteration, ParseError):  # a YAML anchor may be in another item
            raise SplitError from None
        return items


INDENTED_ITEMS = lazy_regex(rb'"items"\s*:\s*\[\s*\n([ \t]+)\{\s*\n')
_END_OF_DOCUMENT = lazy_regex(rb"\n\}\n")
"""Among much white space a regular expression finds it twice as fast as bytes.find."""
_COMPACT_ITEMS = lazy_regex(rb'"items"\s*:\s*\[\s?\{(?=")')
_ITEM_SEPARATOR = lazy_regex(rb'\},\s?\{(?="(?:apiVersion|kind|metadata)")')
_YAML_ITEMS = lazy_regex(rb"(?:\A|\n)items:[ \t]*\n([ ]*)- ")
_END_OF_LIST = lazy_regex(rb"\n(?=[A-Za-z.])")


def pieces(
    stream: IO[bytes], size: int, form: Form, is_needless: Needless = lambda text, kinds: False
) -> Iterator[Piece]:
    """Return the pieces of a file, the frame (with the list's kind) last. Raises SplitError, possibly after some pieces.

    Items of JSON are left out by the block if `is_needless` says so.
    """
    if size < MIN_FILE_BYTES[form]:
        raise SplitError
    first = stream.read(BLOCK)
    if form == "yaml":
        yield from _split_yaml(stream, first)
        return
    pretty = INDENTED_ITEMS.search(first, 0, 1 << 16)
    if pretty is not None:
        yield from _split_indented(stream, first, pretty, is_needless)
        return
    compact = _COMPACT_ITEMS.search(first, 0, 1 << 16)
    if compact is None:
        raise SplitError
    yield from _split_compact(stream, first, compact, is_needless)


def _split_indented(stream: IO[bytes], first: bytes, start: re.Match[bytes], is_needless: Needless) -> Iterator[Piece]:
    """Split indented JSON. Strings contain no line breaks, so a line at the items' indentation separates two items."""
    indent = start[1]
    between = b"\n" + indent + b"},\n" + indent + b"{\n"
    separator = re.compile(re.escape(between))
    # Fields of items are indented by one step more than the items, which are two steps within the list.
    kind = re.compile(rb'"kind": (?<=\n' + indent + indent[: len(indent) // 2] + rb'"kind": )"(\w+)"')
    head, rest = first[: start.end()], first[start.end() :]
    while True:
        close = _END_OF_DOCUMENT.search(rest)
        if close is not None and rest[close.end() :].strip():
            raise SplitError  # another document begins
        if (last := rest.rfind(between)) >= 0:
            items, rest = rest[:last], rest[last + len(between) :]
            if not is_needless(items, partial(kind.findall, items)):
                for text in separator.split(items):
                    yield Piece("json", text)
        block = stream.read(BLOCK)
        if not block:
            break
        rest += block
    end = rest.find(b"\n" + indent + b"}\n")
    if end < 0:
        raise SplitError
    yield Piece("json", rest[:end])
    yield _json_frame(head[: head.rindex(b"[") + 1] + rest[end + len(indent) + 3 :])


def _split_compact(stream: IO[bytes], first: bytes, start: re.Match[bytes], is_needless: Needless) -> Iterator[Piece]:
    head, rest, open_ = first[: start.end()], first[start.end() :], b""
    is_typed = re.search(rb'"kind":"\w+List"', head) is not None
    while True:
        last = _ITEM_SEPARATOR.search(rest, max(0, len(rest) - BLOCK // 8)) if is_typed and not open_ else None
        items = rest[: last.start()] if last is not None else b""
        if last is not None and is_needless(items, list) and items.count(b"{") == items.count(b"}"):
            rest = rest[last.end() :]
        found = _ITEM_SEPARATOR.split(rest)
        rest = found.pop()
        for text in found:
            open_ = open_ + b"},{" + text if open_ else text
            # A split within an item leaves braces open. Braces in strings only join more items than necessary.
            if open_.count(b"{") == open_.count(b"}"):
                yield Piece("json", open_, joined=open_ is not text)
                open_ = b""
            elif len(open_) > MAX_ITEM_BYTES:
                raise SplitError
        block = stream.read(BLOCK)
        if not block:
            break
        rest += block
    text = open_ + b"},{" + rest if open_ else rest
    end = text.rfind(b"}]")
    if end < 0:
        raise SplitError
    yield Piece("json", text[:end], joined=True)
    yield _json_frame(head[: head.rindex(b"[") + 1] + text[end + 1 :])


def _json_frame(text: bytes) -> Piece:
    try:
        json_text.loads(text)
    except json.JSONDecodeError:
        raise SplitError from None
    return Piece("json", text, frame=True)


def _split_yaml(stream: IO[bytes], first: bytes) -> Iterator[Piece]:
    """Split YAML. A dash at the list's indentation begins an item, because its content is indented deeper."""
    if b"\r" in first[:4096]:
        raise SplitError
    first = first.removeprefix(b"---\n")
    start = _YAML_ITEMS.search(first, 0, 1 << 12)
    if start is None:
        raise SplitError
    separator = b"\n" + start[1] + b"- "
    head, rest = first[: start.end()], first[start.end() :]
    while True:
        found = rest.split(separator)
        rest = found.pop()
        for text in found:
            if b"\n---" in text or b"\napiVersion:" in text:
                raise SplitError
            yield Piece("yaml", text)
        block = stream.read(BLOCK)
        if not block:
            break
        rest += block
    if b"\n---" in rest or b"\napiVersion:" in rest:
        raise SplitError
    after = _END_OF_LIST.search(rest)
    yield Piece("yaml", rest[: after.start()] if after else rest)
    frame = head[: head.index(b"items:")] + b"items: []\n" + (rest[after.end() :] if after else b"")
    yield Piece("yaml", frame, frame=True)


_JSON_KIND = lazy_regex(
    rb'\s*"(?:apiVersion"\s*:\s*"([^"]*)"\s*,\s*"kind"\s*:\s*"(\w+)"|kind"\s*:\s*"(\w+)"\s*,\s*"apiVersion"\s*:\s*"([^"]*)")'
)
_YAML_KIND = lazy_regex(
    rb"(?:apiVersion: ['\"]?([\w./-]+)['\"]?\n +kind: (\w+)\n|kind: (\w+)\n +apiVersion: ['\"]?([\w./-]+)['\"]?\n)"
)


_JSON_VERSION = lazy_regex(rb'(?:[ \t]+"a[cd]\w+": "\w*",\n)?([ \t]+)"apiVersion": "([^"]*)",\n')
_YAML_VERSION = lazy_regex(rb"(?:a[cd]\w+: \w+\n +)?apiVersion: ([\w./-]+)\n( +)\w")
"""Only the action of an Event and the addressType of an EndpointSlice are sorted before it."""


def kind_of(piece: Piece) -> tuple[bytes, bytes]:
    """Return (apiVersion, kind) if an item begins with them, or is laid out as by kubectl; else two empty texts."""
    text, is_json = piece.text, piece.form == "json"
    if found := (_JSON_KIND if is_json else _YAML_KIND).match(text):
        return found[1] or found[4], found[2] or found[3]
    # kubectl sorts the fields by name, so that others stand between the two in Events and ConfigMaps.
    if is_json and (found := _JSON_VERSION.match(text)):
        return found[2], _between(text, b"\n" + found[1] + b'"kind": "', b'"')
    if not is_json and (found := _YAML_VERSION.match(text)):
        return found[1], _between(text, b"\n" + found[2] + b"kind: ", b"\n")
    return b"", b""


def _between(text: bytes, before: bytes, after: bytes) -> bytes:
    at = text.find(before)
    return text[at + len(before) : text.find(after, at + len(before))] if at >= 0 else b""


_SINGLE = lazy_regex(rb"\A(?:---\n)?apiVersion: ['\"]?([\w./-]+)['\"]?\nkind: (\w+)\n")


def kind_of_single(text: bytes) -> tuple[bytes, bytes]:
    """Return (apiVersion, kind) if the text is one YAML object in the usual layout, else two empty texts."""
    found = _SINGLE.match(text)
    if found is None or found[2].endswith(b"List") or text.find(b"\n---", 4) >= 0:
        return b"", b""
    return found[1], found[2]
