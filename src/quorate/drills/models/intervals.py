"""The intervals of time in which a condition holds."""

from quorate.kube.clock import Duration, Instant

Interval = tuple[Instant, Instant]
"""[start, end)."""


class Intervals:
    """Records when one condition holds. Call `set` with increasing instants."""

    def __init__(self) -> None:
        self._closed: list[Interval] = []
        self._start: Instant | None = None

    @property
    def open(self) -> bool:
        """Whether the condition holds now."""
        return self._start is not None

    @property
    def ended(self) -> Instant | None:
        """When the condition last stopped to hold; None while it holds or if it never held."""
        return self._closed[-1][1] if self._start is None and self._closed else None

    def set(self, at: Instant, holds: bool) -> None:
        if holds and self._start is None:
            self._start = at
        elif not holds and self._start is not None:
            if at > self._start:
                self._closed.append((self._start, at))
            self._start = None

    def within(self, start: Instant, end: Instant) -> list[Interval]:
        """Return the intervals, cut to [start, end)."""
        intervals = [*self._closed, *([(self._start, end)] if self._start is not None else [])]
        cut = [(max(a, start), min(b, end)) for a, b in intervals]
        return [(a, b) for a, b in cut if a < b]

    def gaps(self, start: Instant, end: Instant) -> list[Interval]:
        """Return the parts of [start, end) in which the condition did not hold."""
        out, at = [], start
        for a, b in self.within(start, end):
            if at < a:
                out.append((at, a))
            at = b
        return [*out, (at, end)] if at < end else out

    def total(self, start: Instant, end: Instant) -> Duration:
        return sum(b - a for a, b in self.within(start, end))
