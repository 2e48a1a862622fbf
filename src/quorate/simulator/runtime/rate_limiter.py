"""How often the keys of one controller are synced, and when a failed one is retried."""

from quorate.kube.clock import SECOND, Instant
from quorate.simulator.backoff import Backoff
from quorate.simulator.runtime.plan import Key

MAX_SYNCS, RATE_WINDOW = 1_000, 50 * SECOND
"""A key is synced at most this often in each window, i.e. 20 times a second, as client-go limits its requests; then it waits
for the next window. Otherwise two controllers that undo each other's work at once would stop the virtual clock.
"""


class RateLimiter:
    """`failures`: how often each failing key has failed in a row."""

    def __init__(self, backoff: Backoff) -> None:
        self._backoff = backoff
        self.failures: dict[Key, int] = {}
        self._window_end: Instant = 0
        self._syncs: dict[Key, int] = {}

    def count_sync(self, key: Key, now: Instant) -> Instant | None:
        """Count one more sync of the key. Return None, or until when it has to wait because there were too many."""
        if now >= self._window_end:
            self._window_end = (now // RATE_WINDOW + 1) * RATE_WINDOW
            self._syncs.clear()
        syncs = self._syncs[key] = self._syncs.get(key, 0) + 1
        return self._window_end if syncs > MAX_SYNCS else None

    def next_retry(self, key: Key, now: Instant) -> Instant:
        """Return when to retry a key that has just failed."""
        failures = self.failures.get(key, 0)
        self.failures[key] = failures + 1
        return now + self._backoff.delay(failures)

    def forget(self, key: Key) -> None:
        """The key no longer fails: its next failure is a first one."""
        self.failures.pop(key, None)

    def forget_all(self) -> None:
        self.failures.clear()
