"""Results remembered by the identity of an object that never changes, such as a committed API object or a part of one.

An entry holds its object, so that no other object can get the same `id`. Caches belong to modules, never to a world: a world
is pickled, and ids mean nothing afterwards.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any, Generic, TypeVar

T = TypeVar("T")
R = TypeVar("R")

SIZE = 2048


class IdentityCache(Generic[R]):
    """Holds the entries that were used last: at least `size`, at most twice as many.

    Where a call is too much, `recent.get(id(obj))` gives (obj, result) of most entries, else None.
    """

    __slots__ = ("_older", "_size", "recent")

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
