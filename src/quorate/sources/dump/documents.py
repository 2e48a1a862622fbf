"""The documents in the files of a dump, and the objects in them: single ones, lists, and lists without a header."""

import base64
import binascii
import json
import mmap
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import pairwise
from typing import Any

import msgspec
import orjson

from quorate.kube import Obj, api_resources, go_yaml
from quorate.kube.go_yaml import YamlError
from quorate.kube.regexes import lazy_regex
from quorate.model.command import without_placeholders
from quorate.model.redaction import SecretValues
from quorate.model.unknown_fields import LINE_BREAK
from quorate.sources.dump.files import DumpFile, Logs

RESOURCE_ALIASES = {
    "pvcs": "persistentvolumeclaims",
    "pvs": "persistentvolumes",
    "resourcequota": "resourcequotas",
    "limitrange": "limitranges",
    "poddisruptionbudget": "poddisruptionbudgets",
    "storageclass": "storageclasses",
    "auth-cani-list": "",
}


class ParseError(Exception):
    """A file cannot be parsed. The message gives the problem and the line."""

    is_cut_off = False
    """Whether a list is truncated. A partial dump must not look complete."""


LARGE = 32 << 20


def large_json(file: DumpFile) -> list[Any]:
    """Return the document of a large JSON file on disk; none if it is anything else, or has an error.

    Parsing it in place takes half the time and memory of reading it first.
    """
    if file.on_disk is None or file.size < LARGE:
        return []
    with (
        suppress(OSError, ValueError, RecursionError, msgspec.DecodeError),
        file.on_disk.open("rb") as stream,
        mmap.mmap(stream.fileno(), 0, access=mmap.ACCESS_READ) as data,
    ):
        return [msgspec.json.decode(data)]
    return []


def parse_documents(data: bytes, logs: Logs) -> Iterator[Any]:
    """Yield the documents of a JSON or YAML file. Raises ParseError."""
    first = data[:1024].lstrip(b"\xef\xbb\xbf \t\r\n")[:1]
    return _parse_json(data, logs) if first in (b"{", b"[") else _parse_yaml(data)


def _parse_json(data: bytes, logs: Logs) -> Iterator[Any]:
    """Return all documents. The output of `kubectl cluster-info dump` has logs between them. Raises ParseError."""
    try:
        yield orjson.loads(data)
        return
    except json.JSONDecodeError as error:
        first = error
    text = without_placeholders(data.decode("utf-8", "replace"))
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
        out = ParseError(f"unexpected end of JSON at line {error.lineno}: the file is cut off")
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
            logs.add_text((log[2], log[3], log[1], False), log[4])
            at = log.end()
        else:
            line = text.find("\n", at)
            if line < 0:
                return -1
            at = line + 1


def _parse_yaml(data: bytes) -> Iterator[Any]:
    """Return all documents. Raises ParseError."""
    text = go_yaml.decode(data)
    for start, end in pairwise((0, *_starts_of_outputs(text), len(text))):
        try:
            yield from _by_items(text[start:end]) or (document.value for document in go_yaml.documents(text[start:end]))
        except YamlError as error:
            before = text.count("\n", 0, start)
            at = f" at line {before + error.line}" if error.line else ""
            raise ParseError(f"not YAML{at}: {error}") from None


_LIST = lazy_regex(r"^items:\n(?=- )", re.M)
_ITEM, _AFTER_ITEMS = lazy_regex(r"^(?=- )", re.M), lazy_regex(r"^[^\s#-]|\Z", re.M)


def _by_items(text: str) -> list[Obj]:
    """Return the only document, if it is a list as kubectl prints it; else none.

    It is parsed item by item: the parser's tree of a whole document takes forty times the size of its text.
    """
    start = _LIST.search(text)
    end = start and _AFTER_ITEMS.search(text, start.end())
    if start is None or end is None or "\n---" in text:
        return []
    try:
        frame = go_yaml.load(text[: start.start()] + text[end.start() :]) or {}
        items = [item for part in _ITEM.split(text[start.end() : end.start()])[1:] for item in go_yaml.load(part)]
        return [{**frame, "items": items}]
    except (YamlError, TypeError):  # an anchor in another item, or an error whose line needs the whole text
        return []


def _starts_of_outputs(text: str) -> Iterator[int]:
    """Yield where an output of kubectl follows another without "---". As one document, only the last would remain."""
    marks = re.finditer(r"^(?:---|apiVersion:)", text, re.MULTILINE)
    return (mark.start() for last, mark in pairwise(marks) if last[0] == mark[0] == "apiVersion:")


def kind_from_path(path: str) -> api_resources.APIResource | None:
    """Return the kind that a file or its folder is named after: "cluster-resources/pods/prod.json" -> pods."""
    for part in reversed(path.removesuffix(".json").removesuffix(".yaml").removesuffix(".yml").split("/")[-2:]):
        word = part.lower()
        if found := _kind_called(RESOURCE_ALIASES.get(word, word).replace("-", "")):
            return found
    return None


@lru_cache(maxsize=512)
def _kind_called(word: str) -> api_resources.APIResource | None:
    stored = (found for found in api_resources.built_in_resources() if found.stored)
    return next((found for found in stored if word and word in (found.plural, found.singular)), None)


def unfold(
    document: Any, hint: api_resources.APIResource | None, values: SecretValues | None = None
) -> Iterator[tuple[Obj | None, str]]:
    """Yield the objects of a document, each with its resource, and None with that of a list.

    `hint` is the kind of objects that do not name theirs. Secrets come without their values, which are added to `values`.
    """
    if isinstance(document, list):
        if hint is not None:
            yield None, hint.stored_resource
        for item in document:
            yield from unfold(item, hint, values)
        return
    if not isinstance(document, dict):
        return
    kind, version = document.get("kind"), document.get("apiVersion")
    items = document.get("items")
    if isinstance(items, list) and (kind is None or str(kind).endswith("List")):
        item_kind = api_resources.by_kind(str(version or ""), str(kind)[:-4]) if kind and kind != "List" else None
        item_kind = item_kind or (hint if kind in (None, "List") else None)
        if item_kind is not None:
            yield None, item_kind.stored_resource
        for item in items:
            if not isinstance(item, dict):
                continue
            if not item.get("kind") and kind not in (None, "List"):
                item["kind"], item["apiVersion"] = str(kind)[:-4], version
            yield from unfold(item, item_kind, values)
        return
    if not kind and hint is not None and isinstance(document.get("metadata"), dict):
        document["kind"], document["apiVersion"] = hint.kind, hint.api_version
    if not isinstance(document.get("kind"), str) or not isinstance(document.get("metadata"), dict):
        return
    known = api_resources.by_kind(str(document.get("apiVersion") or ""), document["kind"])
    if document["kind"] == "Secret" and values is not None:
        values.add(document)
    yield (_redact(document) if document["kind"] == "Secret" else document, known.stored_resource if known else "")


def _redact(obj: Obj) -> Obj:
    """Drop a Secret's values and keep its keys, and whether a value ends with a line break: reports are shared."""
    data = obj.get("data")
    keys = {key: _without_value(value) for key, value in data.items()} if isinstance(data, dict) else {}
    keys |= dict.fromkeys(obj.get("stringData") or {}, "")
    meta = {k: v for k, v in obj["metadata"].items() if k not in ("annotations", "managedFields")}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": meta, "type": obj.get("type"), "data": keys}


def _without_value(encoded: object) -> str:
    """Return the redacted form of a Secret value."""
    try:
        value = base64.b64decode(str(encoded), validate=True)
    except (binascii.Error, ValueError):
        return ""
    return LINE_BREAK if value.endswith(b"\n") and value.count(b"\n") == 1 else ""
