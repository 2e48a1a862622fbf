"""Deletes events one hour after their last write (kube-apiserver's --event-ttl)."""

from collections import deque

from quorate.apiserver.store.store import Change, Store
from quorate.contract.plan import Obj
from quorate.kernel.clock import HOUR, Instant
from quorate.kernel.loop import SimulationLoop, TimerHandle

TTL = HOUR


class EventTTL:
    """Removes expired events from the store, in simulated time."""

    def __init__(self, store: Store, loop: SimulationLoop) -> None:
        self.store, self.loop = store, loop
        # For each write, when it expires and the metadata that it committed. Two queues need no object for each entry.
        self._expiries: deque[Instant] = deque()
        self._written: deque[Obj] = deque()
        self._reaper: TimerHandle | None = None
        store.subscribe(self.on_change, ("events",))

    def on_change(self, change: Change) -> None:
        if change.type != "DELETED":
            self.remember(change.new)

    def remember(self, event: Obj) -> None:
        """Start the TTL of a committed event."""
        self._expiries.append(self.loop.clock.instant + TTL)
        self._written.append(event["metadata"])
        if self._reaper is None:
            self._reaper = self.loop.call_at(self._expiries[0], self._forget)

    def adopt(self) -> None:
        """After a restart: start the TTL of every stored event."""
        for event in self.store.objects.list("events"):
            self.remember(event)

    def _forget(self) -> None:
        now = self.loop.now()
        while self._expiries and self._expiries[0] <= now:
            self._expiries.popleft()
            meta = self._written.popleft()
            event = self.store.get("events", meta["namespace"], meta["name"])
            if event is not None and event["metadata"]["resourceVersion"] == meta["resourceVersion"]:
                self.store.remove("events", meta["namespace"], meta["name"])
        self._reaper = self.loop.call_at(self._expiries[0], self._forget) if self._expiries else None
