"""The clock of the machine, and a simulated one that keeps pace with it."""

import time
from collections.abc import Callable

from quorate.kube.clock import SECOND, Duration, Instant


def wall_microseconds() -> Instant:
    """Return the time of the machine's clock."""
    return time.time_ns() // 1_000


def monotonic_microseconds() -> Instant:
    return time.monotonic_ns() // 1_000


class WallClock:
    """The virtual time that a real-time simulation should have reached: elapsed time times `speed`, plus `advance` calls.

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
        """Return the instant that the simulation should have reached by now."""
        return self._start + int((self._read() - self._started_at) * self.speed)

    def advance(self, by: Duration) -> None:
        if by < 0:
            raise ValueError("a clock cannot go back")
        self._start += by

    def seconds_until(self, due: Instant) -> float:
        """Return the real seconds until the simulation should reach `due`; 0 if `due` has passed."""
        return max(0.0, (due - self.target()) / self.speed / SECOND)
