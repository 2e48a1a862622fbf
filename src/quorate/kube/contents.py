"""Remembers which contents have passed a check, so that what the pods of a template share is checked once.

The key is the JSON of a value, which takes a tenth of the time that a walk through it takes. Unlike the identity of an object,
it stays true if a client changes the object later, and it is the same in every fork of a world and in every HTTP body.
"""

from collections.abc import Callable
from typing import Any, TypeVar

import orjson

from quorate.kube.json_bytes import trimmed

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


class ValidContents(_Contents):
    """The decoded values in which one validation has found no errors."""

    __slots__ = ()

    def errors(self, content: Any, validate: Callable[..., list[T]], *arguments: Any) -> list[T]:
        """Return `validate(*arguments)`. `content` holds everything that decides whether there are errors."""
        try:
            text = orjson.dumps(content, option=_PLAIN)
        except TypeError:
            return validate(*arguments)
        if text in self.entries:
            return []
        errors = validate(*arguments)
        if not errors and len(text) <= MAX_BYTES:
            self.add(text, None)
        return errors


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
