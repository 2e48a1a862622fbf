"""The media types of requests and responses, and the parsing of bodies with Go's errors."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import accumulate
from typing import Any

import orjson

from quorate.kube.api_resources import APIResource
from quorate.kube.decode import json_duplicates, yaml_duplicates
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.schema import type_of
from quorate.simulator.apiserver.request import FieldValidation

# Content negotiation by the Accept header.
#
# (Kubernetes: apiserver/pkg/endpoints/handlers/negotiation.) Responses are JSON or YAML, and can be
# Tables or metadata only. Protobuf responses are not supported: clients that accept it also accept JSON.

JSON, YAML, PROTOBUF = "application/json", "application/yaml", "application/vnd.kubernetes.protobuf"
SERVED = (JSON, YAML)
_SHAPES = ("Table", "PartialObjectMetadata", "PartialObjectMetadataList")


@dataclass(frozen=True, slots=True)
class MediaTypeOptions:
    """The negotiated form of a response.

    media     JSON or YAML
    shape     "" for the object itself, or one of Table, PartialObjectMetadata, PartialObjectMetadataList
    version   the version of meta.k8s.io for the shape
    pretty    whether to indent JSON
    """

    media: str = JSON
    shape: str = ""
    version: str = "v1"
    pretty: bool = False


DEFAULT = MediaTypeOptions()


def negotiate_media_type(headers: dict[str, str], query: dict[str, str]) -> MediaTypeOptions:
    """Return the form of the response. Raises StatusError (406)."""
    return _media_type(headers.get("accept", ""), headers.get("user-agent", ""), query.get("pretty"))


@lru_cache(maxsize=128)
def _media_type(accept: str, user_agent: str, pretty: str | None) -> MediaTypeOptions:
    options = _negotiate(accept)
    if options is None:
        raise not_acceptable()
    if _is_pretty(user_agent, pretty):
        return MediaTypeOptions(options.media, options.shape, options.version, True)
    return options


def negotiate_error_media_type(headers: dict[str, str], query: dict[str, str]) -> MediaTypeOptions:
    """Return the form of an error response: JSON if the client accepts nothing that is served."""
    options = _negotiate(headers.get("accept", ""))
    return MediaTypeOptions(
        JSON if options is None else options.media,
        pretty=_is_pretty(headers.get("user-agent", ""), query.get("pretty")),
    )


def _is_pretty(user_agent: str, pretty: str | None) -> bool:
    """Whether to indent: as the query says, by default for curl, wget and browsers."""
    if pretty:
        return pretty in ("1", "t", "T", "true", "TRUE", "True")
    return user_agent.startswith(("curl", "Wget", "Mozilla/5.0"))


@lru_cache(maxsize=512)
def _negotiate(accept: str) -> MediaTypeOptions | None:
    """Return the form for the client's first acceptable choice; None if there is none."""
    if not accept:
        return DEFAULT
    for main, sub, params in _choices(accept):
        for media in SERVED:
            if main == "*" or (main == "application" and sub in ("*", media.removeprefix("application/"))):
                options = _accept(media, params)
                if options is not None:
                    return options
    return None


def _accept(media: str, params: dict[str, str]) -> MediaTypeOptions | None:
    if params.get("stream", "watch") not in ("", "watch"):
        return None
    if not params.keys() & {"as", "g", "v"}:
        return MediaTypeOptions(media, pretty=params.get("pretty") == "1")
    shape, version = params.get("as", ""), params.get("v", "")
    if params.get("g") != "meta.k8s.io" or version not in ("v1", "v1beta1") or shape not in _SHAPES:
        return None
    return MediaTypeOptions(media, shape, version, params.get("pretty") == "1")


def _choices(accept: str) -> list[tuple[str, str, dict[str, str]]]:
    """Return (type, subtype, parameters), sorted by quality, then by how specific they are."""
    options = []
    for part in accept.split(","):
        media, *given = part.split(";")
        params = {}
        for param in given:
            name, _, value = param.partition("=")
            params[name.strip()] = value.strip().strip('"')
        main, _, sub = media.strip().lower().partition("/")
        if not main:
            continue
        options.append((-_quality(params.pop("q", "1")), main == "*", sub == "*", main, sub, params))
    options.sort(key=lambda choice: choice[:3])
    return [(main, sub, params) for _, _, _, main, sub, params in options]


def _quality(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return 1.0


def not_acceptable() -> StatusError:
    return StatusError("NotAcceptable", f"only the following media types are accepted: {JSON}, {YAML}, {PROTOBUF}")


def unsupported_media_type(known: Iterable[str]) -> StatusError:
    what = "the body of the request was in an unknown format - accepted media types include"
    return StatusError("UnsupportedMediaType", f"{what}: {', '.join(known)}")


# Finds JSON syntax errors with the messages of Go's decoder, which clients see for a malformed body.


_SPACE = r"[ \t\r\n]*"
_NOT_BRACKETS = re.compile(rb'(?>"(?>[^"\\]++|\\.)*+"?|[^"{}\[\]]++)++', re.DOTALL)
MAX_DEPTH = 200
"""Maximum nesting depth of a body. (Go's decoder allows 10,000; no API object comes near either.)"""


class _SyntaxError(Exception):
    """The first syntax error, with Go's message."""


def syntax_error(text: str) -> str:
    """Return Go's message, e.g. "unexpected end of JSON input"; "" for valid JSON."""
    scanner = _Scanner(text)
    try:
        scanner.value(0)
        scanner.take(_SPACE)
        scanner.expect(r"\Z", "after top-level value")
    except _SyntaxError as error:
        return str(error)
    return ""


def too_deep(raw: bytes) -> bool:
    """Whether a body exceeds MAX_DEPTH. Fast for bodies with few brackets."""
    if raw.count(b"{") + raw.count(b"[") <= MAX_DEPTH:
        return False
    brackets = _NOT_BRACKETS.sub(b"", raw)
    return any(depth > MAX_DEPTH for depth in accumulate(1 if byte in b"{[" else -1 for byte in brackets))


class _Scanner:
    def __init__(self, text: str) -> None:
        self.text, self.position = text, 0

    def take(self, pattern: str) -> bool:
        """Whether the text continues with the pattern, which is then skipped."""
        match = re.compile(pattern).match(self.text, self.position)
        if match:
            self.position = match.end()
        return match is not None

    def expect(self, pattern: str, where: str) -> None:
        if self.take(pattern):
            return
        if self.position >= len(self.text):
            raise _SyntaxError("unexpected end of JSON input")
        raise _SyntaxError(f"invalid character {_quoted(self.text[self.position])} {where}")

    def value(self, depth: int) -> None:
        if depth > MAX_DEPTH:
            raise _SyntaxError("exceeded max depth")
        self.take(_SPACE)
        first = self.text[self.position : self.position + 1]
        if self.take("{"):
            self.items(depth, "}", "after object key:value pair")
        elif self.take(r"\["):
            self.items(depth, "]", "after array element")
        elif self.take('"'):
            self.string()
        elif word := {"t": "true", "f": "false", "n": "null"}.get(first):
            for letter in word:
                self.expect(letter, f"in literal {word} (expecting {_quoted(letter)})")
        else:
            self.number()

    def items(self, depth: int, end: str, where: str) -> None:
        """Read the rest of an object or array."""
        while not self.take(_SPACE + end):
            self.item(depth, end)
            while self.take(_SPACE) and self.take(","):
                self.item(depth, end)
            self.expect(f"(?={end})", where)

    def item(self, depth: int, end: str) -> None:
        if end == "}":
            self.take(_SPACE)
            self.expect('"', "looking for beginning of object key string")
            self.string()
            self.take(_SPACE)
            self.expect(":", "after object key")
        self.value(depth + 1)

    def string(self) -> None:
        while not self.take('"'):
            if self.take(r"\\u"):
                for _ in range(4):
                    self.expect("[0-9a-fA-F]", "in \\u hexadecimal character escape")
            elif self.take(r"\\"):
                self.expect(r'["\\/bfnrt]', "in string escape code")
            else:
                self.expect(r'[^"\\\x00-\x1f]+', "in string literal")

    def number(self) -> None:
        self.expect("0|[0-9]+", "in numeric literal" if self.take("-") else "looking for beginning of value")
        if self.take(r"\."):
            self.expect("[0-9]+", "after decimal point in numeric literal")
        if self.take("[eE][+-]?"):
            self.expect("[0-9]+", "in exponent of numeric literal")


def _quoted(letter: str) -> str:
    """Quote a character like Go's quoteChar."""
    special = {"'": "'\\''", '"': "'\"'", "\n": "'\\n'", "\t": "'\\t'", "\r": "'\\r'", "\\": "'\\\\'"}
    if letter in special:
        return special[letter]
    return f"'{letter}'" if letter.isprintable() else f"'\\x{ord(letter):02x}'"


# Parses request bodies and finds duplicate keys for strict field validation.

_SUMMARY = 30
"""Bytes of an invalid body that the error quotes."""


@dataclass(slots=True)
class Body:
    """A parsed body.

    tree         the JSON value
    duplicates   messages about duplicate keys
    raw          the original bytes, for error messages
    """

    tree: Any
    duplicates: tuple[str, ...] = ()
    raw: bytes = field(default=b"", repr=False)


def object_body(raw: bytes, content_type: str, resource: APIResource, validation: FieldValidation) -> Body:
    """Parse the body of a create or update of this kind. Raises StatusError (400, 415)."""
    media = JSON if content_type == JSON else media_type(content_type)
    if media == JSON:
        try:
            tree = parse_json(raw)
        except ValueError as error:
            raise unrecognized(resource.kind, f"couldn't get version/kind; json parse error: {error}", raw) from None
        return Body(tree, _json_duplicates(raw, tree, validation), raw)
    if media == YAML:
        try:
            tree = parse_yaml(raw)
        except StatusError as error:
            raise unrecognized(resource.kind, f"yaml: {error.message}", raw) from None
        return Body(tree, () if validation == "Ignore" else yaml_duplicates(raw), raw)
    if media == PROTOBUF:
        return _from_protobuf(raw, resource)
    raise unsupported_media_type((JSON, YAML, PROTOBUF))


def _from_protobuf(raw: bytes, resource: APIResource) -> Body:
    """Parse a protobuf body, as Go clients send. A body of another kind is not parsed, because decoding rejects it."""
    from quorate.kube.protobuf import ProtobufError, can_read, envelope, read_message

    type = type_of(resource)
    if type is None or not can_read(type):
        raise unsupported_media_type((JSON, YAML))
    try:
        message = envelope(raw)
        is_same_kind = (message.api_version or resource.api_version, message.kind or resource.kind) == (
            resource.api_version,
            resource.kind,
        )
        tree = read_message(type, message.raw) if is_same_kind else {}
    except ProtobufError as error:
        raise unrecognized(resource.kind, str(error), raw) from None
    return Body({"kind": message.kind, "apiVersion": message.api_version, **tree}, (), raw)


def patch_body(raw: bytes, type: str, validation: FieldValidation) -> Body:
    """Parse the body of a patch. Raises StatusError (400)."""
    if type == "apply":
        try:
            tree = parse_json(raw)  # fast path: most clients send JSON with the YAML media type
            may_have_duplicates = _may_have_duplicates(raw, tree)
        except ValueError:
            may_have_duplicates = True
            try:
                tree = parse_yaml(raw)
            except StatusError as error:
                raise bad_request(f"error decoding YAML: {error.message}") from None
        return Body(tree, yaml_duplicates(raw) if may_have_duplicates and validation != "Ignore" else (), raw)
    try:
        tree = parse_json(raw)
    except ValueError as error:
        prefix = "" if type == "strategic" else "error decoding patch: "
        raise bad_request(f"{prefix}{error}") from None
    duplicates = _json_duplicates(raw, tree, validation)
    if type == "json":
        duplicates = tuple(f"json patch {duplicate}" for duplicate in duplicates)
    return Body(tree, duplicates)


def parse_json(raw: bytes) -> Any:
    """Parse JSON. Raises ValueError with the message of Go's decoder."""
    if too_deep(raw):
        raise ValueError("exceeded max depth")
    try:
        return orjson.loads(raw)
    except orjson.JSONDecodeError:
        text = raw.decode("utf-8", "replace")
        error = syntax_error(text)
        if error:
            raise ValueError(error) from None
        # Go accepts lone surrogates and replaces them with U+FFFD.
        try:
            return orjson.loads(re.sub(r"\\u[dD][89a-fA-F][0-9a-fA-F]{2}", "\ufffd", text))
        except orjson.JSONDecodeError as error:
            raise ValueError(str(error)) from None


def parse_yaml(raw: bytes) -> Any:
    """Return the first document as a JSON value. Raises StatusError (400) with the message of Go's decoder."""
    from quorate.kube import go_yaml

    try:
        return go_yaml.load(raw)
    except go_yaml.YamlError as error:
        raise bad_request(f"error converting YAML to JSON: yaml: {error.go_message}") from None


def media_type(content_type: str) -> str:
    """Return the media type without parameters; by default JSON."""
    return content_type.partition(";")[0].strip().lower() or JSON


def unrecognized(kind: str, message: str, raw: bytes) -> StatusError:
    """Return the 400 for a body whose kind cannot be read."""
    return bad_request(f"the object provided is unrecognized (must be of type {kind}): {message} ({_summary(raw)})")


def _summary(raw: bytes) -> str:
    if not raw:
        return "<empty>"
    text = raw[:_SUMMARY].decode("utf-8", "replace") if raw[:1] == b"{" else raw[:_SUMMARY].hex()
    return f"{text} ..." if len(raw) > _SUMMARY else text


def _json_duplicates(raw: bytes, tree: Any, validation: FieldValidation) -> tuple[str, ...]:
    return json_duplicates(raw) if validation != "Ignore" and _may_have_duplicates(raw, tree) else ()


def _may_have_duplicates(raw: bytes, tree: Any) -> bool:
    """Whether there may be duplicate keys: parsing drops them, so fewer colons remain. (Escapes can hide a colon.)"""
    return raw.count(b":") != orjson.dumps(tree).count(b":") or b"\\u00" in raw
