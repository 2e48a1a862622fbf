"""Parse the files of a dump: YAML, and JSON with several documents and logs between them."""

import json
import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.dump import json_text
from quorate.sources.dump.files import Logs


class ParseError(Exception):
    """A file cannot be parsed. The message gives the problem and the line."""

    is_cut_off = False
    """Whether the end of a list is missing. Half of a dump must not look like a whole one."""


def parse_json(data: bytes, logs: Logs) -> Iterator[Any]:
    """Return all documents. The output of `kubectl cluster-info dump` has logs between them. Raises ParseError."""
    try:
        yield json_text.loads(data)
        return
    except json.JSONDecodeError as error:
        first = error
    text = data.decode("utf-8", "replace")
    decoder, at, found = json.JSONDecoder(), 0, False
    while True:
        at = _next_document(text, at, logs)
        if at < 0:
            break
        try:
            document, at = decoder.raw_decode(text, at)
        except json.JSONDecodeError as error:
            raise _json_error(error, text) from None
        except RecursionError:
            raise ParseError("the JSON is nested too deeply") from None
        found = True
        yield document
    if not found:
        raise _json_error(first, text)


def _json_error(error: json.JSONDecodeError, text: str) -> ParseError:
    message = error.msg
    if (
        error.pos >= len(text.rstrip()) - 1
        or "unexpected end" in message
        or "EOF" in message
        or "Unterminated" in message
    ):
        out = ParseError(f"the JSON ends in the middle, at line {error.lineno}: the file is cut off")
        out.is_cut_off = '"items"' in text[:4096]
        return out
    return ParseError(f"not JSON at line {error.lineno}, column {error.colno}: {message}")


_LOG = lazy_regex(
    r"==== START logs for container (\S+) of pod (\S+?)/(\S+) ====\n(.*?)(?:==== END logs[^\n]*|\Z)", re.S
)
_NEXT = lazy_regex(r"\S")


def _next_document(text: str, at: int, logs: Logs) -> int:
    """Return where the next JSON document begins, -1 at the end. Logs before it are added to `logs`."""
    while True:
        start = _NEXT.search(text, at)
        if start is None:
            return -1
        at = start.start()
        if text[at] in "{[":
            return at
        log = _LOG.match(text, at)
        if log is not None:
            logs.put(log[2], log[3], log[1], log[4])
            at = log.end()
        else:
            line = text.find("\n", at)
            if line < 0:
                return -1
            at = line + 1


def parse_yaml(data: bytes) -> Iterator[Any]:
    """Return all documents. Raises ParseError."""
    from quorate.kube import yaml_documents
    from quorate.kube.go_yaml import YamlError

    text = yaml_documents.decode(data)
    for start, end in pairwise((0, *_starts_of_outputs(text), len(text))):
        try:
            for document in yaml_documents.documents(text[start:end]):
                yield document.value
        except YamlError as error:
            before = text.count("\n", 0, start)
            at = f" at line {before + error.line}" if error.line else ""
            raise ParseError(f"not YAML{at}: {error}") from None


def _starts_of_outputs(text: str) -> Iterator[int]:
    """Yield where an output of kubectl follows another without "---". As one document, only the last would remain."""
    marks = re.finditer(r"^(?:---|apiVersion:)", text, re.MULTILINE)
    return (mark.start() for last, mark in pairwise(marks) if last[0] == mark[0] == "apiVersion:")
