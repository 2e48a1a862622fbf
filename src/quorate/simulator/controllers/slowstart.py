"""Slow start: create pods in batches that double after each success (Kubernetes: slowStartBatch).

So if all fail for the same reason, such as a quota, only few requests and events are made.
"""

from collections.abc import Iterable
from typing import TypeVar

T = TypeVar("T")

IGNORE_NAMESPACE_TERMINATING = frozenset({"NamespaceTerminating"})
"""Creating objects in a terminating namespace always fails with this cause, which is no failure of the controller."""


def batches(items: Iterable[T], max_size: int = 1 << 62) -> tuple[tuple[T, ...], ...]:
    """Return the items in batches of 1, 2, 4, ... up to `max_size`. For `Plan.batches` an item is the chain of one pod."""
    items, result, start, size = tuple(items), [], 0, 1
    while start < len(items):
        result.append(items[start : start + size])
        start, size = start + size, min(2 * size, max_size)
    return tuple(result)
