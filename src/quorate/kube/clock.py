"""Virtual time. Instants and durations are whole microseconds, so that they add and compare exactly."""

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
"""The start of virtual time: 2026-01-01T00:00:00Z, the same for every simulation so that runs are comparable."""


class Clock:
    """The virtual time of a simulation. Only the simulation loop moves it, and only forwards. `instant` is now."""

    def __init__(self, start: Instant = EPOCH) -> None:
        self.instant = start

    def now(self) -> Instant:
        return self.instant

    def move_to(self, instant: Instant) -> None:
        """Move forward to `instant`. An earlier instant is ignored: going back would reorder events."""
        if instant > self.instant:
            self.instant = instant
