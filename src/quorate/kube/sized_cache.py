"""A cache that is bounded by the size of its entries, not by their number."""

from collections.abc import Hashable
from typing import Generic, TypeVar

R = TypeVar("R")


class SizedCache(Generic[R]):
    """Holds the entries that were used last: about `size` bytes of them, at most twice as many.

    Threads that use it at the same time may lose entries, but never get a wrong one.
    """

    def __init__(self, size: int) -> None:
        self._size, self._used = size, 0
        self._recent: dict[Hashable, tuple[R, int]] = {}
        self._older: dict[Hashable, tuple[R, int]] = {}

    def get(self, key: Hashable) -> R | None:
        entry = self._recent.get(key)
        if entry is not None:
            return entry[0]
        entry = self._older.get(key)
        return None if entry is None else self.put(key, *entry)

    def put(self, key: Hashable, value: R, size: int) -> R:
        """Remember a value that keeps `size` bytes alive, unless that is more than the cache holds. Return it."""
        if size <= self._size:
            if self._used + size > self._size:
                self._older, self._recent, self._used = self._recent, {}, 0
            self._recent[key] = value, size
            self._used += size
        return value
