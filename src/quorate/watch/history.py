"""The history of `quorate watch`, in SQLite: the timeline, the past states of workloads, and their outages."""

import os
import sqlite3
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import cast

import orjson

from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.system.files import try_lock
from quorate.watch.monitor import Step
from quorate.watch.state import Cluster, Entry, EntryKind, Node, Point, Update, Workload, for_json

VERSION = 1
SCHEMA = """
    create table if not exists entries (at integer not null, workload text not null, kind text not null, text text not null);
    create index if not exists entries_by_time on entries (at);
    create index if not exists entries_by_workload on entries (workload, at);
    create table if not exists states (
        workload text not null, at integer not null, state blob, primary key (workload, at)
    );
    create table if not exists outages (
        workload text not null, start integer not null, until integer not null, planned integer not null,
        primary key (workload, start)
    ) without rowid;
"""

EntryRow = tuple[Instant, str, str, str]
"""(time, workload, kind, text)."""
OutageRow = tuple[Instant, Instant, bool]
"""(start, end, whether it was planned)."""


class HistoryError(QuorateError):
    """The history cannot be opened, read or written. The message has one line."""


class History:
    """Thread-safe. Without a path it is in memory. Raises HistoryError.

    One process uses a file at a time.
    """

    def __init__(self, path: Path | None) -> None:
        self.path, self._lock, self._file_lock = path, threading.Lock(), -1
        self._connection: sqlite3.Connection | None = None
        try:
            self._open()
        except (OSError, sqlite3.Error, HistoryError) as error:
            self.close()
            reason = error.strerror if isinstance(error, OSError) else error
            raise HistoryError(f"cannot use {path}: {reason}; use another --data-dir") from None

    def _open(self) -> None:
        if self.path is not None:
            self.path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._file_lock = os.open(self.path.with_suffix(".lock"), os.O_CREAT | os.O_RDWR, 0o600)
            if not try_lock(self._file_lock):
                raise HistoryError("another quorate watch is using it")
            self.path.touch(mode=0o600)  # It quotes logs.
        self._connection = connection = sqlite3.connect(self.path or ":memory:", check_same_thread=False)
        if connection.execute("pragma user_version").fetchone()[0] > VERSION:
            raise HistoryError("it was written by a newer version of quorate")
        connection.executescript(
            f"pragma journal_mode = wal; pragma synchronous = normal; {SCHEMA} pragma user_version = {VERSION};"
        )

    def close(self) -> None:
        with self._lock:
            if self._connection is not None:
                self._connection.close()
            if self._file_lock >= 0:
                os.close(self._file_lock)
                self._file_lock = -1

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        assert self._connection is not None
        try:
            with self._lock, self._connection:
                yield self._connection
        except sqlite3.Error as error:
            raise HistoryError(f"{self.path}: {error}") from None

    def write(
        self,
        now: Instant,
        entries: Iterable[EntryRow],
        states: Mapping[str, bytes | None],
        outages: Mapping[str, tuple[Instant, Iterable[OutageRow]]],
    ) -> None:
        """`states`: JSON, or None if deleted. `outages` replace those of the workload that start at the instant or later."""
        with self._transaction() as db:
            db.executemany("insert into entries values (?, ?, ?, ?)", entries)
            db.executemany("replace into states values (?, ?, ?)", ((id, now, state) for id, state in states.items()))
            for id, (start, rows) in outages.items():
                db.execute("delete from outages where workload = ? and start >= ?", (id, start))
                db.executemany("insert into outages values (?, ?, ?, ?)", ((id, *row) for row in rows))

    def forget(self, states_before: Instant, outages_before: Instant) -> None:
        """Delete what is older, except the state in which each workload was then."""
        with self._transaction() as db:
            db.execute("delete from entries where at < ?", (states_before,))
            db.execute("delete from outages where until < ?", (outages_before,))
            db.execute(
                "delete from states where at < (select max(at) from states s where s.workload = states.workload and s.at <= ?)",
                (states_before,),
            )
            db.execute("delete from states where state is null and at < ?", (states_before,))

    def forget_after(self, now: Instant) -> None:
        """Delete everything after `now`: the clock of a simulated cluster went back."""
        with self._transaction() as db:
            for table, column in (("entries", "at"), ("states", "at"), ("outages", "start")):
                db.execute(f"delete from {table} where {column} > ?", (now,))
            db.execute("update outages set until = ? where until > ?", (now, now))

    def entries(self, before: Instant | None, workload: str, limit: int) -> list[EntryRow]:
        """Return the newest first. Those of one instant are not split."""
        where = "at < :before" + (" and workload = :workload" if workload else "")
        oldest = f"select min(at) from (select at from entries where {where} order by at desc limit :limit)"
        values = {"before": 2**62 if before is None else before, "workload": workload, "limit": limit}
        with self._transaction() as db:
            return db.execute(
                f"select * from entries where {where} and at >= ({oldest}) order by at desc, rowid desc", values
            ).fetchall()

    def first_time(self) -> Instant | None:
        with self._transaction() as db:
            first: Instant | None = db.execute("select min(at) from states").fetchone()[0]
        return first

    def states_at(self, at: Instant) -> dict[str, bytes]:
        with self._transaction() as db:
            rows = db.execute(
                "select workload, max(at), state from states where at <= ? group by workload", (at,)
            ).fetchall()
        return {id: state for id, _, state in rows if state is not None}

    def states_of(self, workload: str) -> Sequence[tuple[Instant, bytes | None]]:
        with self._transaction() as db:
            return db.execute("select at, state from states where workload = ? order by at", (workload,)).fetchall()

    def outages(self) -> dict[str, list[OutageRow]]:
        found: dict[str, list[OutageRow]] = {}
        with self._transaction() as db:
            for id, start, end, planned in db.execute("select * from outages order by workload, start"):
                found.setdefault(id, []).append((start, end, bool(planned)))
        return found


# The state of a watched cluster for the page's threads: the present in memory, the past in SQLite.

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
        return [*points, _point(cluster.now, orjson.loads(orjson.dumps(for_json(present[1]))))] if present else points


def _point(at: Instant, state: Obj) -> Point:
    left = (state.get("error_budget") or {}).get("left")
    outage = (state.get("replication") or {}).get("outage", "")
    return Point(at, state.get("ready", 0), state.get("wanted", 0), state.get("needed", 0), left, outage)


def _steady(workload: Workload) -> Workload:
    members = (replace(m, role=replace(m.role, lag=None)) if m.role else m for m in workload.members)
    return replace(workload, error_budget=None, members=tuple(members))


class StateWriter:
    """Writes steps to the history. A state in which only the error budget or lag has moved is written `every` so often."""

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
            if last is None or now - at >= self._every or _steady(last) != _steady(workload):
                self._written[workload.id], states[workload.id] = (now, workload), orjson.dumps(for_json(workload))
        outages = {
            id: (start, [(o.start, o.end, o.planned) for o in found]) for id, (start, found) in step.outages.items()
        }
        if states or outages or step.entries:
            self._history.write(now, [(e.at, e.workload, e.kind, e.text) for e in step.entries], states, outages)
