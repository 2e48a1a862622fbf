"""Runs the controllers of a simulated cluster: work queues, syncs, memory between them, expectations, retries."""

import warnings
from collections.abc import Callable, Hashable, Iterable
from functools import partial
from heapq import heappop, heappush
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import key_of
from quorate.kube.ports import Writer
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.loop import Backoff, SimulationLoop, TimerHandle
from quorate.simulator.runtime.controller import NOTHING, Controller, Key, Keys, earliest
from quorate.simulator.runtime.executor import EventRecorder, PlanExecutor
from quorate.simulator.runtime.informer import SharedInformer

# Syncs the keys of one controller: snapshot, decision, execution; memory between syncs, expectations, retries.

# The work queue of one controller: which keys wait for a sync, and in what order (client-go: util/workqueue).


class WorkQueue:
    """Keys that wait for a sync, each at most once. The simulation loop calls `process(key)` for each.

    delay      from when a key is queued until it is processed
    priority   returns the sort key of a key when it is queued: the smallest is processed first, equal ones in order of
               arrival; None: all in order of arrival

    keys          those that are queued
    by_priority   a heap of (sort key, arrival, key). When any key is due, its first one is processed.
    timers        of the keys that are to be queued later
    """

    def __init__(
        self, loop: SimulationLoop, process: Callable[[Key], None], priority: Callable[[Key], Any] | None = None
    ) -> None:
        self.delay: Duration = 0
        self._loop, self._process, self._priority = loop, process, priority
        self.keys: set[Key] = set()
        self.by_priority: list[tuple[Any, int, Key]] = []
        self._arrivals = 0
        self.timers: dict[Key, TimerHandle] = {}

    def add_all(self, keys: Iterable[Key]) -> None:
        for key in keys:
            if key in self.keys:
                continue
            self.keys.add(key)
            if self._priority is not None:
                self._arrivals += 1
                heappush(self.by_priority, (self._priority(key), self._arrivals, key))
            if self.delay:
                self._loop.call_later(self.delay, self._process, key)
            else:
                self._loop.call_soon(self._process, key)

    def add_at(self, key: Key, instant: Instant | None) -> None:
        """Queue a key at this instant, instead of at the one set before. None: never."""
        if key in self.timers:
            self.timers.pop(key).cancel()
        if instant is not None:
            self.timers[key] = self._loop.call_at(instant, self._add_due, key)

    def _add_due(self, key: Key) -> None:
        self.timers.pop(key, None)
        self.add_all((key,))

    def remove(self, key: Key) -> None:
        """Remove a key: with priorities, the first one."""
        if self.by_priority:
            heappop(self.by_priority)
        self.keys.discard(key)

    def process_all(self) -> None:
        """Process all queued keys now, whatever the delay."""
        for key in sorted(self.keys):
            self._loop.call_soon(self._process, key)

    def cancel_timers(self) -> None:
        for timer in self.timers.values():
            timer.cancel()
        self.timers.clear()


# How often the keys of one controller are synced, and when a failed one is retried.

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


class ControllerWarning(RuntimeWarning):
    """A controller failed with an exception on one object. This is a bug in Quorate; everything else continues.

    Python shows each such warning once. Tests turn warnings into errors, so that there the simulated cluster stops.
    """


class Runner:
    """Syncs the keys of one controller (controller-runtime: Controller)."""

    def __init__(
        self, controller: Controller, loop: SimulationLoop, informer: SharedInformer, executor: PlanExecutor
    ) -> None:
        self.controller, self.loop, self.informer, self.executor = controller, loop, informer, executor
        self.queue = WorkQueue(loop, self.process_next, None if controller.priority is None else self._priority)
        self._limiter = RateLimiter(controller.backoff)
        self._pause_reasons: set[str] = set()
        self._memory: dict[Key, Hashable] = {}
        self._expected_revisions: dict[Key, int] = {}
        self._expected_revision = 0

    def _priority(self, key: Key) -> Any:
        assert self.controller.priority is not None
        return self.controller.priority(self.informer.cache, key)

    @property
    def is_idle(self) -> bool:
        """Whether no key is queued."""
        return not self.queue.keys

    def enqueue(self, key: Key) -> None:
        """Queue a key for a sync; a key that is already queued is not queued twice."""
        self.queue.add_all((key,))

    def enqueue_for(self, resource: str, old: Obj | None, new: Obj | None, keys: Keys) -> None:
        """Enqueue the keys that a watch returns for this change."""
        try:
            if found := keys(self.informer.cache, old, new):
                self.queue.add_all(found)
        except Exception as error:
            _warn(f"{self.controller.name} ignores a change of {resource}/{_name(key_of(new or old or {}))}", error)

    # -- switches

    @property
    def is_paused(self) -> bool:
        return bool(self._pause_reasons)

    def pause(self, reason: str = "stopped") -> None:
        """Pause the controller: it receives changes but syncs nothing until every `reason` is removed."""
        self._pause_reasons.add(reason)

    def resume(self, reason: str = "stopped") -> None:
        """Remove one reason to pause."""
        self._pause_reasons.discard(reason)
        self._process_queued()

    def set_delay(self, delay: Duration) -> None:
        """Delay each sync by this much from now on. 0 also processes all queued keys now."""
        self.queue.delay = delay
        if not delay:
            self._process_queued()

    def memory_of(self, key: Key) -> Hashable | None:
        """Return what the controller remembers of a key (`Plan.memory`)."""
        return self._memory.get(key)

    def restart(self) -> None:
        """Start as a new process does: without memory, and with all existing objects queued."""
        self.queue.cancel_timers()
        self._limiter.failures.clear()
        self._memory.clear()
        self._expected_revisions.clear()
        self._expected_revision = 0
        cache = self.informer.cache
        for watch in self.controller.watches:
            for resource in sorted(cache.resources()) if watch.resource == "*" else (watch.resource,):
                for obj in tuple(cache.list(resource)):
                    self.enqueue_for(resource, None, obj, watch.keys)
        self._process_queued()

    def _process_queued(self) -> None:
        if not self._pause_reasons:
            self.queue.process_all()

    # -- one sync

    def process_next(self, key: Key) -> None:
        """Sync this key or, if the controller has priorities, the first of the queued keys."""
        queue = self.queue
        if queue.by_priority:
            key = queue.by_priority[0][2]
        if self._pause_reasons or key not in queue.keys:
            return
        # The cache must have the controller's own last write.
        of_any_key = self.controller.expectations == "controller"
        expected = self._expected_revision if of_any_key else self._expected_revisions.get(key, 0)
        if expected > self.informer.revision:
            self.informer.call_when_synced(expected, self.process_next, key)
            return
        queue.remove(key)
        now = self.loop.clock.instant
        wait_until = self._limiter.count_sync(key, now)
        if wait_until is not None:
            self.loop.call_at(wait_until, self.enqueue, key)
            return
        try:
            self._sync(key, now)
        except Exception as error:
            queue.add_at(key, self._limiter.next_retry(key, now))
            _warn(f"{self.controller.name} cannot sync {_name(key)} and retries with back-off", error)

    def _sync(self, key: Key, now: Instant) -> None:
        controller, informer = self.controller, self.informer
        snapshot = controller.take_snapshot(informer.cache, key, self._memory.get(key))
        plan = NOTHING if snapshot is None else controller.decide(snapshot, now)
        self._expected_revisions.pop(key, None)
        error, requeue_at = None, plan.requeue_at
        if plan.actions or plan.status or plan.batches:
            written, error = self.executor.execute(plan, now)
            if written > informer.cache.revision:
                self._expected_revisions[key] = self._expected_revision = written
        if isinstance(error, WebhookPending):
            # The plan was not executed to its end: its memory does not apply.
            error.on_answer(partial(self.enqueue, key))
            self.queue.add_at(key, requeue_at)
            return
        if plan.memory is not None:
            self._memory[key] = plan.memory
        else:
            self._memory.pop(key, None)
        if error is not None or plan.retry:
            requeue_at = earliest(self._limiter.next_retry(key, now), requeue_at)
        else:
            self._limiter.failures.pop(key, None)
        self.queue.add_at(key, requeue_at)


def _name(key: Key) -> str:
    return "/".join(filter(None, key))


def _warn(message: str, error: Exception) -> None:
    from traceback import extract_tb

    frame = extract_tb(error.__traceback__)[-1]
    where = f"{type(error).__name__}: {error} ({Path(frame.filename).name}:{frame.lineno})"
    warnings.warn(
        f"{message}: {where}. Other objects are not affected. This is a bug in Quorate: please report it with the manifest.",
        ControllerWarning,
        stacklevel=2,
    )


# Runs all controllers of a simulated cluster on one simulation loop: each change enqueues keys of the controllers that watch it.


class Manager:
    """The controllers of a simulated cluster (controller-runtime: manager.Manager)."""

    def __init__(
        self,
        loop: SimulationLoop,
        informer: SharedInformer,
        controllers: tuple[Controller, ...],
        writer_for: Callable[[Controller], Writer],
        recorder: EventRecorder,
    ) -> None:
        self.loop, self.informer = loop, informer
        self.runners: dict[str, Runner] = {}
        self._watches: dict[str, list[tuple[Runner, Keys]]] = {}
        for controller in controllers:
            if controller.name in self.runners:
                raise ValueError(f"two controllers are named {controller.name!r}")
            executor = PlanExecutor(controller.name, writer_for(controller), recorder)
            runner = self.runners[controller.name] = Runner(controller, loop, informer, executor)
            for index in controller.indexes:
                informer.cache.add_index(index.resource, index.name, index.values)
            for view in controller.views:
                informer.cache.add_view(view)
            for watch in controller.watches:
                self._watches.setdefault(watch.resource, []).append((runner, watch.keys))
        informer.subscribe(self._on_change)

    def start(self) -> None:
        """Enqueue keys for all existing objects."""
        cache = self.informer.cache
        for resource in sorted(cache.resources()):
            for obj in cache.list(resource):
                self._on_change(resource, None, obj)

    def _on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        for runner, keys in (*self._watches.get(resource, ()), *self._watches.get("*", ())):
            runner.enqueue_for(resource, old, new, keys)

    @property
    def is_idle(self) -> bool:
        return all(runner.is_idle for runner in self.runners.values())
