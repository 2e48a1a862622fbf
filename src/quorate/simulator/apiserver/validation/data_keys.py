"""Validation of the keys, size and immutability of ConfigMaps and Secrets."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, config_key_errors, each_invalid, forbidden

MAX_BYTES = 1024 * 1024


def keys(field: str, data: Obj | None) -> list[FieldError]:
    if not data or not any(map(config_key_errors, data)):
        return []
    return [e for key in data for e in each_invalid(f"{field}[{key}]", key, config_key_errors(key))]


def text_bytes(data: Obj | None) -> int:
    size = 0
    for value in data.values() if data else ():
        size += len(value) if value.isascii() else len(value.encode())
    return size


def encoded_bytes(data: Obj | None) -> int:
    """Return the size of the decoded base64 values."""
    return sum(len(value) * 3 // 4 - value[-2:].count("=") for value in data.values()) if data else 0


def immutable_errors(new: Obj, old: Obj, *fields: str) -> list[FieldError]:
    """Return errors for changed fields if the old object is immutable."""
    if not old.get("immutable"):
        return []
    detail = "field is immutable when `immutable` is set"
    errors = [] if new.get("immutable") else [forbidden("immutable", detail)]
    return errors + [forbidden(field, detail) for field in fields if (new.get(field) or {}) != (old.get(field) or {})]
