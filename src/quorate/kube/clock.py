"""Clocks. Instants and durations are whole microseconds, so that they add and compare exactly."""

import time
from collections.abc import Callable

Instant = int
"""Microseconds since the Unix epoch."""
Duration = int
"""Microseconds."""

MILLISECOND: Duration = 1_000
SECOND: Duration = 1_000_000
MINUTE: Duration = 60 * SECOND
HOUR: Duration = 60 * MINUTE
DAY: Duration = 24 * HOUR

EPOCH: Instant = 1_767_225_600 * SECOND
"""The start of virtual time: 2026-01-01T00:00:00Z, the same for every world so that runs compare."""


def wall_microseconds() -> Instant:
    """Return the time of the machine's clock."""
    return time.time_ns() // 1_000


def monotonic_microseconds() -> Instant:
    return time.monotonic_ns() // 1_000


class Clock:
    """The virtual time of a world. Only the simulation loop moves it, and only forwards. `instant` is now."""

    def __init__(self, start: Instant = EPOCH) -> None:
        self.instant = start

    def now(self) -> Instant:
        return self.instant

    def move_to(self, instant: Instant) -> None:
        """Move forward to `instant`. An earlier instant is ignored: going back would reorder events."""
        if instant > self.instant:
            self.instant = instant


class WallClock:
    """The virtual time that a world in real time should have reached: elapsed time times `speed`, plus `advance` calls.

    `read` returns monotonic microseconds.
    """

    def __init__(
        self, start: Instant, speed: float = 1.0, read: Callable[[], Instant] = monotonic_microseconds
    ) -> None:
        if speed <= 0:
            raise ValueError(f"speed must be above 0, not {speed}")
        self._start, self.speed, self._read = start, speed, read
        self._started_at = read()

    def target(self) -> Instant:
        """Return the instant that the world should have reached by now."""
        return self._start + int((self._read() - self._started_at) * self.speed)

    def advance(self, by: Duration) -> None:
        if by < 0:
            raise ValueError("a clock cannot go back")
        self._start += by

    def seconds_until(self, due: Instant) -> float:
        """Return the real seconds until the world should reach `due`; 0 if `due` has passed."""
        return max(0.0, (due - self.target()) / self.speed / SECOND)
