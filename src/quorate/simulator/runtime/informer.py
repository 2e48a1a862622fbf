"""The cache that controllers read. It receives each commit in order, with a lag if the simulated cluster has one."""

from collections import deque
from collections.abc import Callable
from heapq import heappop, heappush
from typing import Any, Protocol

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.indexer import Indexer
from quorate.simulator.loop import SimulationLoop


class Commit(Protocol):
    """One committed change, as the store reports it."""

    @property
    def revision(self) -> int: ...
    @property
    def resource(self) -> str: ...
    @property
    def type(self) -> str: ...
    @property
    def old(self) -> Obj | None: ...
    @property
    def new(self) -> Obj: ...


class RandomSource(Protocol):
    """A random.Random, from which lags are drawn."""

    def randint(self, a: int, b: int) -> int: ...


class SharedInformer:
    """One cache for all controllers of a simulated cluster (client-go: SharedInformer).

    Without lag it is the store's own indexer (`shared`), which already holds each change. With lag each change arrives up to
    `lag` later, drawn from `rng` (exactly `lag` later without one), never out of order.
    """

    def __init__(
        self, loop: SimulationLoop, shared: Indexer, lag: Duration = 0, rng: RandomSource | None = None
    ) -> None:
        self._loop, self._rng, self._shared = loop, rng, shared
        self.lag = lag
        # With a lag from the start, the controllers' indexes are only in this cache: it stays in use when the lag is set to 0.
        self._has_own_cache = bool(lag)
        self.cache = Indexer() if self._has_own_cache else shared
        self._last_delivery: Instant = 0
        self._pending: deque[tuple[Instant, Commit]] = deque()
        self._handlers: list[Callable[[str, Obj | None, Obj | None], None]] = []
        self._waiting: list[tuple[int, int, Callable[..., None], tuple[Any, ...]]] = []
        self._sequence = 0

    @property
    def revision(self) -> int:
        """The revision of the last commit in the cache."""
        return self.cache.revision

    def subscribe(self, on_change: Callable[[str, Obj | None, Obj | None], None]) -> None:
        """Register a handler: `on_change(resource, old, new)` runs once the cache holds the change."""
        self._handlers.append(on_change)

    def call_when_synced(self, revision: int, call: Callable[..., None], *args: Any) -> None:
        """Call `call(*args)` once the cache has this revision. `call` is a bound method, as for the simulation loop."""
        self._sequence += 1
        heappush(self._waiting, (revision, self._sequence, call, args))

    def set_lag(self, lag: Duration) -> None:
        """Set how late the cache may see a commit. 0 also delivers all pending changes now."""
        if lag and self.cache is self._shared:
            self.cache = self._shared.copy()
        self.lag = lag
        if not lag:
            while self._pending:
                self._deliver(self._pending.popleft()[1])
            self._last_delivery = 0
            if not self._has_own_cache:
                self.cache = self._shared

    def on_commit(self, commit: Commit) -> None:
        if self.cache is self._shared:
            for on_change in self._handlers:
                on_change(commit.resource, commit.old, None if commit.type == "DELETED" else commit.new)
            return
        wait = self._rng.randint(0, self.lag) if self._rng is not None else self.lag
        self._last_delivery = max(self._last_delivery, self._loop.now() + wait)
        self._pending.append((self._last_delivery, commit))
        self._loop.call_at(self._last_delivery, self._deliver_next)

    def _deliver_next(self) -> None:
        """Deliver the next commit, unless `set_lag` has already delivered it."""
        if self._pending and self._pending[0][0] <= self._loop.now():
            self._deliver(self._pending.popleft()[1])

    def _deliver(self, commit: Commit) -> None:
        new = None if commit.type == "DELETED" else commit.new
        self.cache.apply(commit.resource, commit.old, new, commit.revision)
        for on_change in self._handlers:
            on_change(commit.resource, commit.old, new)
        while self._waiting and self._waiting[0][0] <= commit.revision:
            _, _, call, args = heappop(self._waiting)
            self._loop.call_soon(call, *args)
