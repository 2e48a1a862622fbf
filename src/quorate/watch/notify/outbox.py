"""What notifications keep in SQLite: received alerts, the state of incidents, and the messages that are not yet delivered."""

import contextlib
import os
import sqlite3
import threading
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Literal

Table = Literal["notify_alerts", "notify_incidents"]
SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
CREATE TABLE IF NOT EXISTS notify_alerts (key TEXT PRIMARY KEY, body BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS notify_incidents (key TEXT PRIMARY KEY, body BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS notify_outbox (
    position INTEGER PRIMARY KEY, destination TEXT NOT NULL, id TEXT NOT NULL, body BLOB NOT NULL, UNIQUE (destination, id)
);
"""


class Outbox:
    """Every thread may call it. A call returns when its change is on the disk. All raise OSError."""

    def __init__(self, path: Path) -> None:
        self._path, self._lock = path, threading.Lock()
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        # Messages quote logs. The file must not be opened if it exists: closing it would release SQLite's locks.
        with contextlib.suppress(FileExistsError):
            os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
        try:
            self._db = sqlite3.connect(path, check_same_thread=False)
        except sqlite3.Error as error:
            raise OSError(f"{path}: {error}") from None
        try:
            with self._transaction() as db:
                db.executescript(SCHEMA)
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        with self._lock:
            self._db.close()

    def read(self, table: Table) -> dict[str, bytes]:
        with self._transaction() as db:
            return dict(db.execute(f"SELECT key, body FROM {table}"))

    def write(
        self, table: Table, rows: Mapping[str, bytes | None], messages: Iterable[tuple[str, str, bytes]] = ()
    ) -> None:
        """Store rows, or delete them for None, and add messages (destination, id, body): all or nothing."""
        with self._transaction() as db:
            db.executemany(f"DELETE FROM {table} WHERE key = ?", ((key,) for key, body in rows.items() if body is None))
            db.executemany(f"REPLACE INTO {table} VALUES (?, ?)", (row for row in rows.items() if row[1] is not None))
            db.executemany("INSERT OR IGNORE INTO notify_outbox (destination, id, body) VALUES (?, ?, ?)", messages)

    def waiting(self, destination: str) -> list[bytes]:
        """Return the messages for a destination, the oldest first."""
        with self._transaction() as db:
            rows = db.execute("SELECT body FROM notify_outbox WHERE destination = ? ORDER BY position", (destination,))
            return [body for (body,) in rows]

    def remove(self, destination: str, ids: Iterable[str]) -> None:
        with self._transaction() as db:
            db.executemany(
                "DELETE FROM notify_outbox WHERE destination = ? AND id = ?", ((destination, id) for id in ids)
            )

    def keep_only(self, destinations: Sequence[str]) -> int:
        """Delete the messages for all other destinations, and return how many there were."""
        with self._transaction() as db:
            marks = ", ".join("?" * len(destinations))
            return db.execute(f"DELETE FROM notify_outbox WHERE destination NOT IN ({marks})", destinations).rowcount

    @contextlib.contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        try:
            with self._lock, self._db:
                yield self._db
        except sqlite3.Error as error:
            raise OSError(f"{self._path}: {error}") from None
