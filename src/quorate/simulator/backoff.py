"""Delays between retries."""

from dataclasses import dataclass

from quorate.kube.clock import MILLISECOND, SECOND, Duration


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
        return min(self.first * self.factor ** min(failures, 40), self.max)

    def next_delay(self, delay: Duration) -> Duration:
        """Return the delay that follows `delay`. 0 means none so far."""
        return min(max(self.factor * delay, self.first), self.max)
