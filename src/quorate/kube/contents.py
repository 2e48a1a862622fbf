"""Remembers which contents have passed a check, so that what the pods of a template share is checked once.

The key is the JSON of a value, which takes a tenth of the time that a walk through it takes. Unlike the identity of an object,
it stays true if a client changes the object later, and it is the same in every fork of a world and in every HTTP body.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any, ParamSpec, TypeVar

import orjson

from quorate.kube.json_bytes import trimmed

P = ParamSpec("P")
T = TypeVar("T")

MAX_BYTES = 256 * 1024
"""Bytes of JSON that one cache holds."""
_PLAIN = orjson.OPT_PASSTHROUGH_SUBCLASS | orjson.OPT_PASSTHROUGH_DATETIME | orjson.OPT_PASSTHROUGH_DATACLASS


class _Contents:
    """Entries by JSON text. A full cache is emptied."""

    __slots__ = ("_bytes", "entries")

    def __init__(self) -> None:
        self.entries: dict[bytes, Any] = {}
        self._bytes = 0

    def add(self, text: bytes, entry: Any) -> None:
        self._bytes += len(text)
        if self._bytes > MAX_BYTES:
            self.entries.clear()
            self._bytes = len(text)
        self.entries[trimmed(text)] = entry


def skipping_valid(validate: Callable[P, list[T]]) -> Callable[P, list[T]]:
    """Wrap a pure validation of decoded values: arguments in which it once found no errors are skipped."""
    valid = _Contents()

    @wraps(validate)
    def run(*arguments: P.args, **named: P.kwargs) -> list[T]:
        try:
            text = orjson.dumps((arguments, named), option=_PLAIN)
        except TypeError:
            return validate(*arguments, **named)
        if text in valid.entries:
            return []
        errors = validate(*arguments, **named)
        if not errors and len(text) <= MAX_BYTES:
            valid.add(text, None)
        return errors

    return run


def skipping_unchanged(change: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a pure function that returns its argument or a changed copy: a content that it once left as it was is skipped."""
    unchanged = _Contents()
    copies = unchanged.entries

    def run(value: Any) -> Any:
        try:
            text = orjson.dumps(value, option=_PLAIN)
        except TypeError:
            return change(value)
        # The comparison tells apart what has the same JSON, such as a tuple and a list.
        if text in copies and copies.get(text) == value:
            return value
        new = change(value)
        if new is value and len(text) <= MAX_BYTES and (copy := orjson.loads(text)) == value:
            unchanged.add(text, copy)
        return new

    return run
