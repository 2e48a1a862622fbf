"""Runs a watcher with its page, its notifications and its silences."""

import threading
import time
import traceback
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from dataclasses import dataclass

from quorate.rehearse.api import WhatIfProcess
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.silences import Silencer
from quorate.watch.history import HistoryError
from quorate.watch.monitor import Step
from quorate.watch.notify.destinations import Destination
from quorate.watch.notify.notifying import Notifier
from quorate.watch.page_routes import PageServer
from quorate.watch.state import Entry
from quorate.watch.tracker import BLIND_AFTER, PlannedSilences, blind_cluster
from quorate.watch.watching import INTERVAL, Watcher

FIRST_DIAGNOSES = 10.0
"""Seconds for which the first notifications wait: standbys look like missing members until they are diagnosed."""


@dataclass(frozen=True, slots=True)
class ServingOptions:
    """`page_url` is the address in notifications; "" for that at which it listens."""

    token: str
    listen: str = "127.0.0.1"
    port: int = 0
    page_url: str = ""
    destinations: Sequence[Destination] = ()
    alertmanager: Alertmanager | None = None
    cluster_label: str = ""


class WatchService:
    """Listens from construction; `run` works until `stop`; then call `close`. Raises ListenError, HistoryError."""

    def __init__(self, watcher: Watcher, options: ServingOptions, log: Callable[[str], None]) -> None:
        self._watcher, self._stop = watcher, threading.Event()
        self._notifier: Notifier | None = None
        self._blind_since: float | None = None
        self._is_blind, self._log, self._failure = False, log, ""
        watcher.more_warnings.append(lambda: [self._failure])
        with ExitStack() as stack:
            what_if = stack.enter_context(closing(WhatIfProcess(watcher.objects, watcher.namespace)))
            self.page = PageServer(
                watcher.overview,
                options.listen,
                options.port,
                options.token,
                what_if=what_if,
                receive=self._receive if options.destinations else None,
                metrics=watcher.metrics,
                public_url=options.page_url,
            )
            stack.callback(self.page.stop)
            if options.destinations:
                try:
                    self._notifier = Notifier(
                        options.destinations,
                        watcher.diagnoser.diagnose,
                        watcher.data_dir / "notifications.db",
                        watcher.name,
                        options.page_url or self.page.url,
                        log,
                        options.cluster_label,
                        watcher.context,
                    )
                except OSError as error:
                    raise HistoryError(f"{error}; move the file away, or use another --data-dir") from None
                self._notifier.start()
                stack.callback(self._notifier.close)
                watcher.more_warnings.append(self._notifier.warnings)
            self._first = watcher.first_step(FIRST_DIAGNOSES)
            self.page.start()
            if options.alertmanager is not None:
                silencing = threading.Thread(
                    target=self._silence,
                    args=(Silencer(options.alertmanager, log, options.cluster_label or None),),
                    daemon=True,
                )
                silencing.start()
                stack.callback(silencing.join, 5)
            stack.callback(self.stop)
            self._stack = stack.pop_all()

    def run(self, show: Callable[[Entry], None]) -> None:
        """`show` gets each line of the timeline."""
        step = self._first
        while True:
            self._notify(step)
            for entry in step.entries:
                show(entry)
            if self._stop.wait(INTERVAL):
                return
            step = self._next_step()

    def _next_step(self) -> Step:
        """Survive an internal error. If it persists, QuorateWatchBlind pages."""
        try:
            step, self._failure = self._watcher.step(), ""
        except Exception as error:
            if not self._failure:
                self._log(traceback.format_exc())
            step, self._failure = Step(), f"quorate watch failed: {error!r}"
        return step

    def stop(self) -> None:
        self._stop.set()

    def close(self) -> None:
        self._stack.close()

    def _receive(self, body: bytes) -> None:
        assert self._notifier is not None
        self._notifier.receive(body)

    def _notify(self, step: Step) -> None:
        if self._notifier is None:
            return
        watcher, changed = self._watcher, step.changed
        problem = watcher.problem() or self._failure
        self._blind_since = (self._blind_since or time.monotonic()) if problem else None
        is_blind = self._blind_since is not None and time.monotonic() - self._blind_since >= BLIND_AFTER
        if is_blind != self._is_blind:
            changed, self._is_blind = [*changed, blind_cluster(watcher.name, problem, watcher.now)], is_blind
        self._notifier.update(changed, step.removed, watcher.now)
        watcher.monitor.take_alerts(self._notifier.received())

    def _silence(self, silencer: Silencer) -> None:
        """In a thread of its own, as a slow Alertmanager must not block the page."""
        self._watcher.more_warnings.append(lambda: [silencer.failure])
        silences = PlannedSilences()
        with closing(silencer):
            while not self._stop.wait(INTERVAL * 5):
                # What was planned when the cluster last responded may have gone wrong since.
                workloads = [] if self._watcher.problem() else self._watcher.overview.workloads()
                silencer.keep(silences.wanted(workloads, self._watcher.now))
