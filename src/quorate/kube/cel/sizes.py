"""Ranges for the sizes and costs of values, with saturating arithmetic (cel-go: checker/cost.go)."""

import math
from dataclasses import dataclass

MAX_UINT64 = 2**64 - 1
TRAVERSAL = 0.1
"""The cost of reading one character."""
PATTERN = 0.25
"""The cost of one character of a regular expression."""
LIST, MAP, MESSAGE = 10, 30, 40
"""The cost of creating one."""


@dataclass(frozen=True, slots=True)
class Range:
    """The minimum and maximum of a number of characters, bytes, items, or units of cost."""

    min: int
    max: int

    def add(self, other: "Range") -> "Range":
        return Range(_cut(self.min + other.min), _cut(self.max + other.max))

    def multiply(self, other: "Range") -> "Range":
        return Range(_cut(self.min * other.min), _cut(self.max * other.max))

    def scale(self, factor: float) -> "Range":
        """Multiply by a factor and round up."""
        return Range(scaled(self.min, factor), scaled(self.max, factor))

    def union(self, other: "Range") -> "Range":
        """The smallest range that contains both."""
        return Range(min(self.min, other.min), max(self.max, other.max))


def exactly(count: int) -> Range:
    return Range(count, count)


UNKNOWN = Range(0, MAX_UINT64)
NOTHING, ONE = exactly(0), exactly(1)


def _cut(value: int) -> int:
    return min(value, MAX_UINT64)


def scaled(count: int, factor: float) -> int:
    return _cut(math.ceil(float(count) * factor))
