"""The work queue of one controller: which keys wait for a sync, and in what order (client-go: util/workqueue)."""

from collections.abc import Callable, Iterable
from heapq import heappop, heappush
from typing import Any

from quorate.kube.clock import Duration, Instant
from quorate.simulator.loop import SimulationLoop, TimerHandle
from quorate.simulator.runtime.plan import Key


class WorkQueue:
    """Keys that wait for a sync, each at most once. The simulation loop calls `process(key)` for each.

    delay      from when a key is queued until it is processed
    priority   returns the sort key of a key when it is queued: the smallest is processed first, equal ones in order of
               arrival; None: all in order of arrival

    keys          those that are queued
    by_priority   a heap of (sort key, arrival, key). When any key is due, its first one is processed.
    timers        of the keys that are to be queued later
    """

    def __init__(
        self, loop: SimulationLoop, process: Callable[[Key], None], priority: Callable[[Key], Any] | None = None
    ) -> None:
        self.delay: Duration = 0
        self._loop, self._process, self._priority = loop, process, priority
        self.keys: set[Key] = set()
        self.by_priority: list[tuple[Any, int, Key]] = []
        self._arrivals = 0
        self.timers: dict[Key, TimerHandle] = {}

    def add(self, key: Key) -> None:
        """Queue a key, unless it is queued already."""
        self.add_all((key,))

    def add_all(self, keys: Iterable[Key]) -> None:
        for key in keys:
            if key in self.keys:
                continue
            self.keys.add(key)
            if self._priority is not None:
                self._arrivals += 1
                heappush(self.by_priority, (self._priority(key), self._arrivals, key))
            if self.delay:
                self._loop.call_later(self.delay, self._process, key)
            else:
                self._loop.call_soon(self._process, key)

    def add_at(self, key: Key, instant: Instant | None) -> None:
        """Queue a key at this instant, instead of at the one set before. None: never."""
        if key in self.timers:
            self.timers.pop(key).cancel()
        if instant is not None:
            self.timers[key] = self._loop.call_at(instant, self._add_due, key)

    def _add_due(self, key: Key) -> None:
        self.timers.pop(key, None)
        self.add_all((key,))

    def remove(self, key: Key) -> None:
        """Remove a key: with priorities, the first one."""
        if self.by_priority:
            heappop(self.by_priority)
        self.keys.discard(key)

    def process_all(self) -> None:
        """Process all queued keys now, whatever the delay."""
        for key in sorted(self.keys):
            self._loop.call_soon(self._process, key)

    def cancel_timers(self) -> None:
        for timer in self.timers.values():
            timer.cancel()
        self.timers.clear()
