"""Parses request bodies and finds duplicate keys for strict field validation."""

import re
from dataclasses import dataclass, field
from typing import Any

import orjson

from quorate.kube.api_resources import APIResource
from quorate.kube.duplicates import json_duplicates, yaml_duplicates
from quorate.kube.errors import StatusError, bad_request
from quorate.kube.schema import type_of
from quorate.simulator.apiserver.json_errors import syntax_error, too_deep
from quorate.simulator.apiserver.negotiate import JSON, PROTOBUF, YAML, unsupported_media_type
from quorate.simulator.apiserver.request import FieldValidation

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
