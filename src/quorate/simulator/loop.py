"""The simulation loop, and the delays and random numbers of what runs in it."""

import hashlib
import random
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from heapq import heapify, heappop, heappush
from typing import Any, cast

from quorate.kube.clock import MILLISECOND, SECOND, Clock, Duration, Instant

# The simulation loop: one queue of calls, ordered by (due, sequence). Everything in a simulated cluster runs from it.
#
# Calls are bound methods or module functions with plain arguments, never closures, so that a simulated cluster can be pickled.
# A rehearsal forks its simulated cluster that way.


class TimerHandle:
    """A scheduled call (asyncio: TimerHandle)."""

    __slots__ = ("args", "call", "due")

    def __init__(self, due: Instant, call: Callable[..., None], args: tuple[Any, ...]) -> None:
        self.due, self.call, self.args = due, call, args

    def cancel(self) -> None:
        self.call, self.args = _nothing, ()

    @property
    def cancelled(self) -> bool:
        return self.call is _nothing


def _nothing() -> None:
    pass


class SimulationLoop:
    """Runs scheduled calls in order and moves the clock to each (method names as in asyncio).

    Most calls are for now. They are in order by themselves, so they wait beside the heap of timers.
    """

    def __init__(self, clock: Clock) -> None:
        self.clock = clock
        self._timers: list[tuple[Any, ...]] = []
        """A heap of (due, sequence, TimerHandle)."""
        self._soon: deque[tuple[Any, ...]] = deque()
        """(due, sequence, call, arguments)."""
        self._sequence = 0

    def __getstate__(self) -> dict[str, Any]:
        """A copy needs no cancelled timers."""
        timers = [entry for entry in self._timers if not entry[2].cancelled]
        heapify(timers)
        return {**vars(self), "_timers": timers}

    def now(self) -> Instant:
        return self.clock.instant

    def call_at(self, due: Instant, call: Callable[..., None], *args: Any) -> TimerHandle:
        """Schedule `call(*args)` for `due`. A past `due` means now, after the calls already scheduled for now."""
        if due < self.clock.instant:
            due = self.clock.instant
        timer = TimerHandle(due, call, args)
        self._sequence += 1
        heappush(self._timers, (due, self._sequence, timer))
        return timer

    def call_later(self, delay: Duration, call: Callable[..., None], *args: Any) -> TimerHandle:
        return self.call_at(self.clock.instant + delay, call, *args)

    def call_soon(self, call: Callable[..., None], *args: Any) -> None:
        """Schedule `call(*args)` for now, after the calls already scheduled for now. It cannot be cancelled."""
        self._sequence += 1
        self._soon.append((self.clock.instant, self._sequence, call, args))

    def next_due(self) -> Instant | None:
        """Return when the next call is due; None if none is scheduled."""
        timers, soon = self._timers, self._soon
        while timers and not (soon and soon[0] < timers[0]):
            if timers[0][2].call is not _nothing:
                return cast("Instant | None", timers[0][0])
            heappop(timers)
        return soon[0][0] if soon else None

    def step(self) -> bool:
        """Move the clock to the next call and run it. Return False if none is scheduled."""
        if self.next_due() is None:
            return False
        self._run_first()
        return True

    def _run_first(self) -> None:
        timers, soon = self._timers, self._soon
        if soon and not (timers and timers[0] < soon[0]):
            _, _, call, args = soon.popleft()
            call(*args)
        else:
            due, _, timer = heappop(timers)
            self.clock.move_to(due)
            timer.call(*timer.args)

    def run(self, until: Instant, max_calls: int | None = None) -> bool:
        """Run every call due up to `until`, then move the clock there. Stop early after `max_calls` calls.

        Return whether `until` was reached.
        """
        timers, soon = self._timers, self._soon
        calls_left = -1 if max_calls is None else max(max_calls, 0)
        while (soon and soon[0][0] <= until) or (timers and timers[0][0] <= until):
            if not calls_left:
                return False
            calls_left -= 1
            self._run_first()
        self.clock.move_to(until)
        return True

    def run_until(self, condition: Callable[[], bool], deadline: Instant) -> bool:
        """Run calls until `condition()` is true. Return False if it is not true by `deadline`; the clock is then there.

        `condition` is evaluated after every call, so keep it cheap.
        """
        while not condition():
            due = self.next_due()
            if due is None or due > deadline:
                self.clock.move_to(deadline)
                return False
            self._run_first()
        return True


# Delays between retries.


@dataclass(frozen=True, slots=True)
class Backoff:
    """The delay before a retry: `first`, then `factor` times as long after each further failure in a row, at most `max`.

    The default is that of client-go's work queues (DefaultTypedControllerRateLimiter).
    """

    first: Duration = 5 * MILLISECOND
    max: Duration = 1000 * SECOND
    factor: int = 2

    def delay(self, failures: int) -> Duration:
        """Return the delay after a failure that followed `failures` others in a row."""
        return int(min(self.first * self.factor ** min(failures, 40), self.max))

    def next_delay(self, delay: Duration) -> Duration:
        """Return the delay that follows `delay`. 0 means none so far."""
        return min(max(self.factor * delay, self.first), self.max)


# Seeded random numbers. Each purpose draws from its own stream, so a new use never shifts the others.

ALPHANUMERIC = "bcdfghjklmnpqrstvwxz2456789"
"""The characters of generated names. Kubernetes leaves out vowels and similar characters, so that no words appear."""

_UUID_RANDOM = (1 << 128) - 1 & ~(0xF << 76 | 0x3 << 62)
_UUID_VERSION = 4 << 76 | 2 << 62
"""The bits of a UUID that are random, and the others: its version and variant."""


class RandomStreams:
    """Named streams of random numbers, all derived from one seed."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self._streams: dict[str, random.Random] = {}

    def restart(self) -> "RandomStreams":
        """Return new streams of the same seed, at their beginning."""
        return RandomStreams(self.seed)

    def stream(self, name: str) -> random.Random:
        """Return the stream of this name. The same seed and name give the same numbers in every process."""
        found = self._streams.get(name)
        if found is None:
            digest = hashlib.sha256(f"{self.seed}:{name}".encode()).digest()
            found = self._streams[name] = random.Random(int.from_bytes(digest[:16], "big"))
        return found

    def uid(self, stream: str = "uid") -> str:
        """Draw a version-4 UUID from this stream."""
        source = self._streams.get(stream) or self.stream(stream)
        text = (source.getrandbits(128) & _UUID_RANDOM | _UUID_VERSION).to_bytes(16, "big").hex()
        return f"{text[:8]}-{text[8:12]}-{text[12:16]}-{text[16:20]}-{text[20:]}"

    def suffix(self, length: int = 5) -> str:
        """Draw a suffix as generateName appends it."""
        return "".join(self.stream("suffix").choices(ALPHANUMERIC, k=length))
