"""Separate the documents of a file as kubectl does: YAML, and JSON objects one after the other."""

import codecs
import json
from collections.abc import Iterator

from quorate.kube.go_yaml import Document, YamlError, load_document


def decode(raw: bytes) -> str:
    """Return the text of a file: UTF-8, or UTF-16 with a byte-order mark. Like kubectl, replace invalid bytes by U+FFFD."""
    for mark, encoding in (
        (codecs.BOM_UTF8, "utf-8"),
        (codecs.BOM_UTF16_LE, "utf-16-le"),
        (codecs.BOM_UTF16_BE, "utf-16-be"),
    ):
        if raw.startswith(mark):
            return raw[len(mark) :].decode(encoding, "replace")
    return raw.decode("utf-8", "replace")


def documents(text: str) -> Iterator[Document]:
    """Yield the documents of a file as kubectl separates them: by lines "---", or JSON objects one after the other.

    Empty documents are left out. Raises YamlError.
    """
    start, line = 0, 1
    if text.lstrip()[:1] == "{":
        for document, end in _json_documents(text):
            yield document
            start, line = end, line + text.count("\n", start, end)
    while start < len(text):
        end = start if text.startswith("---", start) else text.find("\n---", start) + 1 or len(text)
        yield from _part(text[start:end], line)
        line += text.count("\n", start, end) + 1
        start = text.find("\n", end) + 1 or len(text)
        after = text[end + 3 : start].strip()
        if after and not after.startswith("#"):
            raise YamlError(f"invalid document separator: write a line break between --- and {after[:40]}", line - 1)


def _part(text: str, line: int) -> Iterator[Document]:
    if not text or text.isspace():
        return
    try:
        document = load_document(text)
    except YamlError as error:
        raise YamlError(str(error), error.line and error.line + line - 1) from None
    if document.value is not None:
        duplicates = tuple((at + line - 1, key) for at, key in document.duplicates)
        yield Document(document.value, document.line + line - 1, duplicates, text)


def _json_documents(text: str) -> Iterator[tuple[Document, int]]:
    """Yield (document, its end) as long as JSON objects follow each other. What follows is YAML."""
    decoder, end, line = json.JSONDecoder(), 0, 1
    while True:
        start = end
        while start < len(text) and text[start].isspace():
            start += 1
        line += text.count("\n", end, start)
        if text[start : start + 1] != "{":
            return
        try:
            value, end = decoder.raw_decode(text, start)
        except (json.JSONDecodeError, RecursionError):
            return
        yield Document(value, line, text=text[start:end]), end
        line += text.count("\n", start, end)
