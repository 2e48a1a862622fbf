"""The state of a watched cluster for the page's threads: the present in memory, the past in SQLite."""

import threading
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import cast

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.watch.history import History
from quorate.watch.monitor import Step
from quorate.watch.overview import Cluster, Entry, EntryKind, Node, Point, Update
from quorate.watch.workload import Workload

MAX_REMOVED = 1000
"""A reader that has missed more deletions gets everything again."""


class LiveOverview:
    """An `Overview`. `cluster` is called at each update, so that a watcher that hangs shows as such."""

    def __init__(self, history: History, cluster: Callable[[], Cluster]) -> None:
        self._history, self._cluster = history, cluster
        self._changed = threading.Condition()
        self._version, self._complete_from = 1, 1
        self._workloads: dict[str, tuple[int, Workload]] = {}
        """With the version of their last change, in that order."""
        self._removed: dict[str, int] = {}
        self._nodes: tuple[int, tuple[Node, ...]] = (0, ())

    def publish(self, step: Step) -> None:
        if not (step.changed or step.removed or step.entries or step.nodes is not None):
            return
        with self._changed:
            self._version += 1
            for id in step.removed:
                self._workloads.pop(id, None)
                self._removed[id] = self._version
            for workload in step.changed:
                self._workloads.pop(workload.id, None)
                self._removed.pop(workload.id, None)
                self._workloads[workload.id] = self._version, workload
            if len(self._removed) > MAX_REMOVED:
                self._removed, self._complete_from = {}, self._version
            if step.nodes is not None:
                self._nodes = self._version, step.nodes
            self._changed.notify_all()

    def workloads(self) -> list[Workload]:
        with self._changed:
            return [workload for _, workload in self._workloads.values()]

    def update(self, after: int, timeout: float) -> Update:
        with self._changed:
            self._changed.wait_for(lambda: self._version != after, timeout)
            complete = not self._complete_from <= after <= self._version
            after = 0 if complete else after
            changed = []
            for version, workload in reversed(self._workloads.values()):
                if version <= after:
                    break
                changed.append(workload)
            removed = () if complete else tuple(id for id, version in self._removed.items() if version > after)
            version, nodes = self._version, self._nodes[1] if complete or self._nodes[0] > after else None
        return Update(version, complete, self._cluster(), tuple(reversed(changed)), removed, nodes)

    def timeline(self, before: Instant | None, workload: str, limit: int) -> Sequence[Entry]:
        rows = self._history.entries(before, workload, limit)
        return [Entry(at, id, cast(EntryKind, kind), text) for at, id, kind, text in rows]

    def workloads_at(self, at: Instant) -> Sequence[Obj]:
        return [orjson.loads(state) for state in self._history.states_at(at).values()]

    def points(self, workload: str) -> Sequence[Point]:
        cluster = self._cluster()
        points = [
            _point(max(at, cluster.kept_since), orjson.loads(state or b"{}"))
            for at, state in self._history.states_of(workload)
        ]
        with self._changed:
            present = self._workloads.get(workload)
        return [*points, _point(cluster.now, orjson.loads(orjson.dumps(present[1])))] if present else points


def _point(at: Instant, state: Obj) -> Point:
    left = (state.get("error_budget") or {}).get("left")
    return Point(at, state.get("ready", 0), state.get("wanted", 0), state.get("needed", 0), left)


class StateWriter:
    """Writes steps to the history. A state in which only the error budget has moved is written `every` so often."""

    def __init__(self, history: History, now: Instant, every: Duration) -> None:
        self._history, self._every = history, every
        self._written: dict[str, tuple[Instant, Workload]] = {}
        self._of_last_run = set(history.states_at(now))

    def write(self, step: Step, now: Instant) -> None:
        """Raises HistoryError."""
        states: dict[str, bytes | None] = dict.fromkeys((*self._of_last_run, *step.removed))
        self._of_last_run = set()
        for id in step.removed:
            self._written.pop(id, None)
        for workload in step.changed:
            at, last = self._written.get(workload.id, (0, None))
            if last is None or now - at >= self._every or replace(last, error_budget=workload.error_budget) != workload:
                self._written[workload.id], states[workload.id] = (now, workload), orjson.dumps(workload)
        outages = {
            id: (start, [(o.start, o.end, o.planned) for o in found]) for id, (start, found) in step.outages.items()
        }
        if states or outages or step.entries:
            self._history.write(now, [(e.at, e.workload, e.kind, e.text) for e in step.entries], states, outages)
