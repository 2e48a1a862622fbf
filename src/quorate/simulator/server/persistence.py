"""Keeps a served cluster on disk, in SQLite."""

import asyncio
import os
import sqlite3
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from operator import attrgetter
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote
from zlib import crc32

import orjson

from quorate.errors import QuorateError
from quorate.simulator.apiserver.store import Change
from quorate.system.files import move_into_place, try_lock

# The SQLite file of a cluster: created atomically, and verified without changing it.
#
# A file of another program, of another version, truncated or damaged is rejected before it is opened for writing.

APPLICATION_ID = 0x51554F52
"""SQLite's application id of quorate's files: "QUOR"."""
FORMAT = 2
MAGIC = b"SQLite format 3\0"
HEADER = 100
"""Bytes. user_version is at offset 60, application_id at 68 (SQLite: fileformat2, 1.3)."""

SCHEMA = """
CREATE TABLE versions (
    revision INTEGER PRIMARY KEY, resource TEXT NOT NULL, namespace TEXT NOT NULL, name TEXT NOT NULL,
    deleted INTEGER NOT NULL, json BLOB NOT NULL, checksum INTEGER NOT NULL
);
CREATE INDEX versions_of ON versions (resource, namespace, name, revision);
CREATE TABLE facts (name TEXT PRIMARY KEY, value INTEGER NOT NULL);
"""
INSERT = "INSERT INTO versions VALUES (?,?,?,?,?,?,?)"

Row = tuple[int, str, str, str, bool, bytes, int]


class DataError(QuorateError):
    """The data directory cannot be used. The message names it, with the reason and what to do."""


class Version(NamedTuple):
    """A version of an object. `deleted`: it is the last state of a deleted object."""

    revision: int
    resource: str
    deleted: bool
    json: bytes


def row(revision: int, resource: str, namespace: str, name: str, deleted: bool, json: bytes) -> Row:
    """Return the table row of a version, with its checksum."""
    identity = f"{revision}\0{resource}\0{namespace}\0{name}\0{int(deleted)}\0"
    return revision, resource, namespace, name, deleted, json, crc32(json, crc32(identity.encode()))


def create(path: Path) -> None:
    """Create a new file at `path` atomically. Raises OSError, sqlite3.Error."""
    temporary = path.with_name(f".{path.name}.new")
    for leftover in (temporary, Path(f"{temporary}-journal"), Path(f"{temporary}-wal"), Path(f"{temporary}-shm")):
        leftover.unlink(missing_ok=True)
    temporary.touch(mode=0o600)
    with closing(sqlite3.connect(temporary, isolation_level=None)) as database:
        database.executescript(
            f"BEGIN; PRAGMA application_id={APPLICATION_ID}; PRAGMA user_version={FORMAT}; {SCHEMA} COMMIT;"
        )
        database.execute("PRAGMA journal_mode=WAL")
    move_into_place(temporary, path)


def read(path: Path) -> tuple[tuple[Version, ...], dict[str, int]]:
    """Return all versions in order, and the facts. Raises DataError if the file is not a valid quorate cluster."""
    try:
        with path.open("rb") as file:
            header = file.read(HEADER)
    except OSError as error:
        raise DataError(f"cannot read {path}: {error.strerror}") from None
    if not header.startswith(MAGIC) or int.from_bytes(header[68:72], "big") != APPLICATION_ID:
        raise DataError(
            f"{path} is not a quorate data file; it was not changed. Choose another directory for --data-dir."
        )
    format_ = int.from_bytes(header[60:64], "big")
    if format_ != FORMAT:
        raise DataError(
            f"{path} was written by another version of quorate (format {format_}, this one reads {FORMAT}); it "
            "was not changed. Use that version, or choose another directory for --data-dir."
        )
    # Without a write-ahead log, immutable=1 keeps SQLite from creating one. With a log, mode=ro reads it without merging it.
    mode = "mode=ro" if Path(f"{path}-wal").exists() else "immutable=1"
    try:
        with closing(sqlite3.connect(f"file:{quote(str(path))}?{mode}", uri=True)) as database:
            result = database.execute("PRAGMA integrity_check(1)").fetchone()[0]
            if result != "ok":
                raise _damaged(path, result.splitlines()[-1])
            facts = dict(database.execute("SELECT name, value FROM facts"))
            versions = []
            for revision, resource, namespace, name, deleted, raw, checksum in database.execute(
                "SELECT revision, resource, namespace, name, deleted, json, checksum FROM versions ORDER BY revision"
            ):
                if row(revision, resource, namespace, name, bool(deleted), raw)[-1] != checksum:
                    raise _damaged(path, f"revision {revision} has a wrong checksum")
                versions.append(Version(revision, resource, bool(deleted), raw))
    except (sqlite3.Error, TypeError, ValueError) as error:
        raise _damaged(path, str(error)) from None
    return tuple(versions), facts


def _damaged(path: Path, reason: str) -> DataError:
    return DataError(f"{path} is corrupt ({reason}); it was not changed. Restore a backup or choose another directory.")


# Keeps a cluster on disk: every commit in one SQLite file, in WAL mode, written in groups.
#
# A client gets its response only after the commit is on disk (`Persistence.wait_until_synced`), so a crash loses no
# acknowledged write. Compaction removes versions that no watch can resume from, which bounds the file.

COMPACT_EVERY = 10_000
"""Revisions between compactions, and revisions that remain for watches to resume from."""


@dataclass(frozen=True, slots=True)
class SavedWorld:
    """The content of a data directory. `now` is the simulated time at the last write in microseconds, 0 for a new folder."""

    versions: tuple[Version, ...]
    revision: int
    compacted: int
    now: int
    starts: int


class Persistence:
    """An open data directory, locked for one process. `clock` returns the simulated time, which is saved with each group."""

    def __init__(self, folder: Path) -> None:
        self.path = folder / "world.sqlite3"
        try:
            folder.mkdir(parents=True, exist_ok=True)
            self._lock = os.open(folder / "lock", os.O_RDWR | os.O_CREAT, 0o600)
        except OSError as error:
            raise DataError(f"cannot use the data directory {folder}: {error.strerror}") from None
        if not try_lock(self._lock):
            os.close(self._lock)
            raise DataError(f"the data directory {folder} is in use by another quorate; stop it first") from None
        try:
            self._versions, self._facts, self._database = self._open(folder)
        except BaseException:
            os.close(self._lock)
            raise
        self._pool = ThreadPoolExecutor(1, thread_name_prefix="durable")
        self._pending: list[Change] = []
        self._last_revision = self._synced_revision = self._compacted_revision = 0
        self._waiting: list[tuple[int, asyncio.Future[None]]] = []
        self._has_pending = asyncio.Event()
        self.clock: Callable[[], int] = lambda: 0
        self.failed: DataError | None = None

    def _open(self, folder: Path) -> tuple[tuple[Version, ...], dict[str, int], sqlite3.Connection]:
        try:
            if not self.path.exists():
                if Path(f"{self.path}-wal").exists():
                    raise DataError(
                        f"{folder} has a write-ahead log but no {self.path.name}; it was not changed. Restore a backup."
                    )
                create(self.path)
            versions, facts = read(self.path)
            database = sqlite3.connect(self.path, isolation_level=None, check_same_thread=False)
            # Sync every commit, so that acknowledged writes survive a power loss, too.
            database.execute("PRAGMA synchronous=FULL")
            return versions, facts, database
        except OSError as error:
            raise DataError(f"cannot use the data directory {folder}: {error.strerror}") from None
        except sqlite3.Error as error:
            raise DataError(f"cannot use {self.path}: {error}; it was not changed.") from None

    def load(self) -> SavedWorld:
        """Return the saved content and count this start. Call it once. Raises DataError if the disk cannot be written."""
        facts, versions = self._facts, self._versions
        self._versions = ()
        starts = facts.get("starts", 0) + 1
        try:
            self._database.execute("INSERT OR REPLACE INTO facts VALUES ('starts', ?)", (starts,))
        except sqlite3.Error as error:
            raise self._write_error(error) from None
        self._compacted_revision = facts.get("compacted", 0)
        revision = max(facts.get("revision", 0), versions[-1].revision if versions else 0)
        self._last_revision = self._synced_revision = revision
        return SavedWorld(versions, revision, self._compacted_revision, facts.get("now", 0), starts)

    def import_versions(
        self, versions: Iterable[tuple[int, str, bool, bytes]], revision: int, now: int, starts: int
    ) -> None:
        """Import the objects of another cluster, in the form of `Store.restore` and without history. Call it before `load`.

        Raises DataError unless the folder is new.
        """
        if self._database.execute("SELECT 1 FROM versions LIMIT 1").fetchone():
            raise DataError(
                f"{self.path.parent} already holds a cluster; it was not changed. Choose another directory."
            )
        rows, imported = [], []
        for at, resource, deleted, raw in versions:
            meta = orjson.loads(raw)["metadata"]
            rows.append(row(at, resource, meta.get("namespace", ""), meta["name"], deleted, raw))
            imported.append(Version(at, resource, deleted, raw))
        facts = {"revision": revision, "now": now, "compacted": revision, "starts": starts}
        try:
            self._insert(rows, facts)
        except sqlite3.Error as error:
            raise self._write_error(error) from None
        self._versions, self._facts = tuple(sorted(imported, key=attrgetter("revision"))), facts

    def on_change(self, commit: Change) -> None:
        """Queue a commit for writing. The store calls this for each commit, in order."""
        self._pending.append(commit)
        self._last_revision = commit.revision
        self._has_pending.set()

    async def wait_until_synced(self) -> None:
        """Return when all commits so far are on disk. Raises DataError if the disk has failed."""
        if self.failed is not None:
            raise self.failed
        if self._synced_revision < self._last_revision:
            waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
            self._waiting.append((self._last_revision, waiter))
            await waiter

    async def run(self) -> None:
        """Write queued commits in groups until cancelled. Raises DataError if the disk cannot be written.

        After that every request gets an error, because memory and disk differ.
        """
        loop = asyncio.get_running_loop()
        while True:
            await self._has_pending.wait()
            self._has_pending.clear()
            group, self._pending = self._pending, []
            if not group:
                continue
            try:
                await loop.run_in_executor(self._pool, self._write, group, self.clock())
            except Exception as error:
                self.failed = self._write_error(error)
                for _, waiter in self._waiting:
                    if not waiter.done():
                        waiter.set_exception(self.failed)
                raise self.failed from None
            self._synced_revision = group[-1].revision
            remaining = []
            for revision, waiter in self._waiting:
                if revision > self._synced_revision:
                    remaining.append((revision, waiter))
                elif not waiter.done():
                    waiter.set_result(None)
            self._waiting = remaining

    def _write(self, group: Iterable[Change], now: int) -> None:
        rows = []
        for commit in group:
            meta = commit.new["metadata"]
            key = (commit.resource, meta.get("namespace", ""), meta["name"])
            rows.append(row(commit.revision, *key, commit.type == "DELETED", commit.json()))
        last = rows[-1][0]
        to = last - COMPACT_EVERY if last - self._compacted_revision > 2 * COMPACT_EVERY else 0
        self._insert(rows, {"revision": last, "now": now}, to)

    def _insert(self, rows: list[Row], facts: dict[str, int], compact_to: int = 0) -> None:
        """Write rows and facts in one transaction. Raises sqlite3.Error."""
        database = self._database
        database.execute("BEGIN IMMEDIATE")
        try:
            database.executemany(INSERT, rows)
            database.executemany("INSERT OR REPLACE INTO facts VALUES (?, ?)", facts.items())
            if compact_to:
                self._compact(compact_to)
            database.execute("COMMIT")
        except BaseException:
            if database.in_transaction:  # a full disk may have ended it already
                database.execute("ROLLBACK")
            raise
        self._compacted_revision = max(self._compacted_revision, compact_to)

    def _compact(self, to: int) -> None:
        """Delete versions up to revision `to` that were replaced by then, and deletions up to then."""
        self._database.execute(
            "DELETE FROM versions WHERE revision <= ?1 AND (deleted OR EXISTS (SELECT 1 FROM versions AS later "
            "WHERE later.resource = versions.resource AND later.namespace = versions.namespace "
            "AND later.name = versions.name AND later.revision > versions.revision AND later.revision <= ?1))",
            (to,),
        )
        self._database.execute("INSERT OR REPLACE INTO facts VALUES ('compacted', ?)", (to,))

    def _write_error(self, error: Exception) -> DataError:
        return DataError(
            f"cannot write {self.path}: {error}. All acknowledged writes are on disk; free some space and start again."
        )

    def close(self) -> None:
        """Write the remaining commits and unlock the folder. Raises DataError if they cannot be written."""
        group, self._pending = self._pending, []
        try:
            if group and self.failed is None:
                self._pool.submit(self._write, group, self.clock()).result()
        except sqlite3.Error as error:
            raise self._write_error(error) from None
        finally:
            self._pool.shutdown()
            self._database.close()
            os.close(self._lock)
