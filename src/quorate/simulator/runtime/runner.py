"""Syncs the keys of one controller: snapshot, decision, execution; memory between syncs, expectations, retries."""

import warnings
from collections.abc import Hashable
from functools import partial
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.indexer import key_of
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.runtime.controller import Controller, Keys
from quorate.simulator.runtime.executor import PlanExecutor
from quorate.simulator.runtime.informer import SharedInformer
from quorate.simulator.runtime.plan import NOTHING, Key
from quorate.simulator.runtime.rate_limiter import RateLimiter
from quorate.simulator.runtime.work_queue import WorkQueue


class ControllerWarning(RuntimeWarning):
    """A controller failed with an exception on one object. This is a defect of Quorate; everything else goes on.

    Python shows each such warning once. Tests turn warnings into errors, so that there the world stops.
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
        self.queue.add(key)

    def enqueue_for(self, resource: str, old: Obj | None, new: Obj | None, keys: Keys) -> None:
        """Enqueue the keys that a watch returns for this change."""
        try:
            self.queue.add_all(keys(self.informer.cache, old, new))
        except Exception as error:
            self.warn_of_watch(resource, new or old or {}, error)

    def warn_of_watch(self, resource: str, obj: Obj, error: Exception) -> None:
        """Report that a watch has failed on a change of this object."""
        _warn(f"{self.controller.name} ignores a change of {resource}/{_name(key_of(obj))}", error)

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
        self._limiter.forget_all()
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
        if self._expected_revisions or self._expected_revision:
            expected = self._expected(key)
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

    def _expected(self, key: Key) -> int:
        """Return the revision that the cache must have before this key is synced: that of the controller's own last write."""
        if self.controller.expectations == "controller":
            return self._expected_revision
        return self._expected_revisions.get(key, 0)

    def _sync(self, key: Key, now: Instant) -> None:
        controller, informer = self.controller, self.informer
        snapshot = controller.take_snapshot(informer.cache, key, self._memory.get(key))
        plan = NOTHING if snapshot is None else controller.decide(snapshot, now)
        if self._expected_revisions:
            self._expected_revisions.pop(key, None)
        error, requeue_at = None, plan.requeue_at
        if plan.actions or plan.status or plan.batches:
            written, error = self.executor.execute(plan, now)
            if written > informer.cache.revision:
                self._expected_revisions[key] = self._expected_revision = written
        if error is not None and isinstance(error, WebhookPending):
            # The plan was not executed to its end: its memory does not apply.
            error.on_answer(partial(self.enqueue, key))
            self.queue.add_at(key, requeue_at)
            return
        if plan.memory is not None:
            self._memory[key] = plan.memory
        elif self._memory:
            self._memory.pop(key, None)
        if error is not None or plan.retry:
            retry_at = self._limiter.next_retry(key, now)
            requeue_at = retry_at if requeue_at is None else min(retry_at, requeue_at)
        elif self._limiter.failures:
            self._limiter.forget(key)
        if requeue_at is not None or self.queue.timers:
            self.queue.add_at(key, requeue_at)


def _name(key: Key) -> str:
    return "/".join(filter(None, key))


def _warn(message: str, error: Exception) -> None:
    from traceback import extract_tb

    frame = extract_tb(error.__traceback__)[-1]
    where = f"{type(error).__name__}: {error} ({Path(frame.filename).name}:{frame.lineno})"
    warnings.warn(
        f"{message}: {where}. Other objects are not affected. This is a defect of Quorate: please report it with the manifest.",
        ControllerWarning,
        stacklevel=2,
    )
