"""Deletes events one hour after their last write (kube-apiserver's --event-ttl)."""

from collections import deque

from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.simulator.apiserver.store import Change, Store
from quorate.simulator.loop import SimulationLoop, TimerHandle

TTL = HOUR


class EventTTL:
    """Removes expired events from the store, in simulated time."""

    def __init__(self, store: Store, loop: SimulationLoop) -> None:
        self.store, self.loop = store, loop
        self._written: deque[tuple[Instant, list[Obj]]] = deque()
        """For each instant with writes, the metadata that they committed."""
        self._reaper: TimerHandle | None = None
        store.subscribe(self.on_change, ("events",))

    def on_change(self, change: Change) -> None:
        if change.type != "DELETED":
            self.remember(change.new)

    def remember(self, event: Obj) -> None:
        """Start the TTL of a committed event."""
        now, written = self.loop.clock.instant, self._written
        if written and written[-1][0] == now:
            written[-1][1].append(event["metadata"])
            return
        written.append((now, [event["metadata"]]))
        if self._reaper is None:
            self._reaper = self.loop.call_at(now + TTL, self._forget)

    def adopt(self) -> None:
        """After a restart: start the TTL of every stored event."""
        for event in self.store.objects.list("events"):
            self.remember(event)

    def _forget(self) -> None:
        written = self._written
        while written and written[0][0] + TTL <= self.loop.now():
            for meta in written.popleft()[1]:
                event = self.store.get("events", meta["namespace"], meta["name"])
                if event is not None and event["metadata"]["resourceVersion"] == meta["resourceVersion"]:
                    self.store.remove("events", meta["namespace"], meta["name"])
        self._reaper = self.loop.call_at(written[0][0] + TTL, self._forget) if written else None
