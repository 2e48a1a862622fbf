"""Caches of results that are computed from objects which never change."""

from collections.abc import Callable
from functools import wraps
from typing import Any, Generic, ParamSpec, TypeVar

import orjson

# Results remembered by the identity of an object that never changes, such as a committed API object or a part of one.
# An entry holds its object, so that no other object can get the same `id`. Caches belong to modules, never to a World:
# that is pickled, and ids mean nothing afterwards.

T = TypeVar("T")
R = TypeVar("R")

SIZE = 2048


class IdentityCache(Generic[R]):
    """Holds the entries that were used last: at least `size`, at most twice as many.

    Where a call is too slow, `recent.get(id(obj))` gives (obj, result) of most entries, else None.
    """

    def __init__(self, size: int = SIZE) -> None:
        self._size = size
        self.recent: dict[int, tuple[Any, R]] = {}
        self._older: dict[int, tuple[Any, R]] = {}

    def get(self, obj: Any) -> R | None:
        """Return the result for this very object; None if there is none."""
        entry = self.entry(obj)
        return None if entry is None else entry[1]

    def entry(self, obj: Any) -> tuple[Any, R] | None:
        """Return (obj, result); None if there is none."""
        entry = self.recent.get(id(obj))
        if entry is None:
            entry = self._older.get(id(obj))
            if entry is not None:
                self.put(obj, entry[1])
        return entry

    def put(self, obj: Any, result: R) -> R:
        """Remember the result for this object, and return it."""
        recent = self.recent
        if len(recent) >= self._size:
            self._older = recent.copy()
            recent.clear()
        recent[id(obj)] = obj, result
        return result


def by_identity(function: Callable[[T], R], size: int = SIZE) -> Callable[[T], R]:
    """Decorate a pure function of one object that never changes. Callers share the result and must not change it."""
    cache: IdentityCache[R] = IdentityCache(size)
    recent = cache.recent

    @wraps(function)
    def remembered(obj: T) -> R:
        entry = recent.get(id(obj)) or cache.entry(obj)
        return cache.put(obj, function(obj)) if entry is None else entry[1]

    return remembered


# JSON that is kept for long: in a cache, or as a key of one.


def trimmed(json: bytes) -> bytes:
    """Return a copy that takes no more memory than its length. What orjson returns holds on to its whole buffer, 4 kB or more."""
    return memoryview(json).tobytes()


# Remembers which contents have passed a check, so that what the pods of a template share is checked once. The key is
# the value's JSON, which takes a tenth of the time of a walk. Unlike object identity, it stays valid if a client
# changes the object later, and is the same in every fork of a World and in every HTTP body.

P = ParamSpec("P")

MAX_BYTES = 256 * 1024
"""Bytes of JSON that one cache holds."""
_PLAIN = orjson.OPT_PASSTHROUGH_SUBCLASS | orjson.OPT_PASSTHROUGH_DATETIME | orjson.OPT_PASSTHROUGH_DATACLASS


class _Contents:
    """Entries by JSON text. A full cache is emptied."""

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
        # The comparison distinguishes values with the same JSON, such as a tuple and a list.
        if text in copies and copies.get(text) == value:
            return value
        new = change(value)
        if new is value and len(text) <= MAX_BYTES and (copy := orjson.loads(text)) == value:
            unchanged.add(text, copy)
        return new

    return run
