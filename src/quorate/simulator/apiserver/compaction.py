"""How long old revisions can be listed (Kubernetes: apiserver/pkg/storage/etcd3/compact.go)."""

from collections import deque

from quorate.kube.clock import MINUTE
from quorate.simulator.apiserver.store.store import Change, Store
from quorate.simulator.loop import SimulationLoop

INTERVAL = 5 * MINUTE
"""kube-apiserver's --etcd-compaction-interval."""


class Compaction:
    """Forgets old revisions with time: every five minutes those that were old five minutes before.

    So a revision can be listed for five to ten minutes, also if little changes. Watches resume from the store's log.
    """

    def __init__(self, store: Store, loop: SimulationLoop) -> None:
        self.store, self.loop, self._start = store, loop, loop.now()
        self._ends: deque[tuple[int, int]] = deque()
        self._next_interval = self._start
        store.subscribe(self.on_change)

    def _interval(self) -> int:
        """Return the number of whole intervals since the start."""
        return (self.loop.now() - self._start) // INTERVAL

    def on_change(self, change: Change) -> None:
        if self.loop.clock.instant >= self._next_interval:
            interval = self._interval()
            self._ends.append((interval, change.revision - 1))
            self._next_interval = self._start + (interval + 1) * INTERVAL

    def catch_up(self) -> None:
        """Forget what is too old now. Called before each list, so that a quiet world needs no timer."""
        last = self._interval() - 1
        if last < 1:
            return
        while self._ends and self._ends[0][0] < last:
            self._ends.popleft()
        self.store.history_start = self._ends[0][1] if self._ends else self.store.revision
