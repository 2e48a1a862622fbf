"""YAML and JSON as people paste them: with parts left out, cut off at the end, or with a line too many."""

import re
from collections.abc import Iterator
from typing import Any

import orjson

from quorate.kube import yaml_documents
from quorate.kube.go_yaml import YamlError
from quorate.kube.lazy_regex import lazy_regex

_OMITTED = lazy_regex(
    r"\s*(?:- *)?(?:#.*|\.{3,}|…|[\[(<{]\s*(?:\.{3}|…|snip\w*|omitted|truncated|redacted|cut).{0,40}"
    r"|-{2,}\s*(?:snip|omitted|cut|8<).*|\.{3}\s*.{0,60}\s*\.{3})\s*$",
    re.I,
)
"""A line in place of what was left out."""
MAX_REPAIRS = 12
"""Lines that may be dropped before the rest of a document is given up."""
MAX_REPAIRED_BYTES = 1 << 20


def parse_manifest(text: str) -> tuple[list[Any], bool]:
    """Return the documents of a text that can be read, and whether something was left out or had to be."""
    lines = [line for line in text.split("\n") if not _OMITTED.match(line)]
    cut = any(_OMITTED.match(line) and not line.lstrip().startswith("#") for line in text.split("\n"))
    kept = "\n".join(lines)
    if kept.lstrip()[:1] == '"':
        kept = f"{{{kept.strip().rstrip(',')}}}"  # fields without the braces of their object
    if kept.lstrip()[:1] in ("{", "["):
        return _json(kept.lstrip(), cut=cut)
    out: list[Any] = []
    for part in re.split(r"^---.*$", kept, flags=re.M):
        documents, part_cut = _yaml(part)
        out += documents
        cut = cut or part_cut
    return out, cut


def _json(text: str, *, cut: bool) -> tuple[list[Any], bool]:
    end = max(text.rfind("}"), text.rfind("]")) + 1
    try:
        return [orjson.loads(text[:end])], cut
    except orjson.JSONDecodeError:
        pass
    documents, _ = _yaml(text[:end])  # which allows the commas that a left-out part leaves behind
    if documents:
        return documents, cut
    closed = _closed(text)
    return ([closed], True) if closed is not None else ([], True)


def _closed(text: str) -> Any:
    """Parse JSON that ends in the middle, up to its last complete value."""
    if len(text) > MAX_REPAIRED_BYTES:
        return None
    open_: list[str] = []
    ends: list[tuple[int, str]] = []
    in_string = escaped = False
    for at, char in enumerate(text):
        if in_string:
            in_string = escaped or char != '"'
            escaped = char == "\\" and not escaped
        elif char == '"':
            in_string = True
        elif char in "{[":
            open_.append("}" if char == "{" else "]")
            ends.append((at + 1, "".join(reversed(open_))))
        elif char in "}]":
            if not open_:
                break
            open_.pop()
            ends.append((at + 1, "".join(reversed(open_))))
        elif char == ",":
            ends.append((at, "".join(reversed(open_))))
    for end, closing in ends[: -MAX_REPAIRS - 1 : -1]:
        try:
            return orjson.loads(text[:end] + closing)
        except orjson.JSONDecodeError:
            continue
    return None


def _yaml(text: str) -> tuple[list[Any], bool]:
    if not text.strip():
        return [], False
    lines = text.split("\n")
    for repair in range(MAX_REPAIRS):
        try:
            return [document.value for document in yaml_documents.documents("\n".join(lines))], repair > 0
        except YamlError as error:
            if len(text) > MAX_REPAIRED_BYTES:
                break
            lines = _without(lines, error.line)
        except (RecursionError, ValueError):
            break
    return [], True


def _without(lines: list[str], number: int) -> list[str]:
    """Leave out the line of an error. Near the end, the text was cut off there."""
    at = min(max(number, 1), len(lines)) - 1
    if at >= len(lines) - 3:
        while len(lines) > 1 and not lines[-1].strip():
            lines = lines[:-1]
        return lines[:-1]
    return lines[:at] + lines[at + 1 :]


def objects_in(document: Any) -> Iterator[dict[str, Any]]:
    """Yield the mappings of a document: itself, or the items of a list without a head."""
    if isinstance(document, dict):
        yield document
    elif isinstance(document, list):
        for item in document:
            yield from objects_in(item)
