"""The SQLite file of a world: created atomically, and verified without changing it.

A file of another program, of another version, truncated or damaged is rejected before it is opened for writing.
"""

import sqlite3
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote
from zlib import crc32

from quorate.errors import QuorateError
from quorate.system.atomic_file import move_into_place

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
    """The data folder cannot be used. The message names it, with the reason and what to do."""


@dataclass(frozen=True, slots=True)
class Version:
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
    """Return all versions in order, and the facts. Raises DataError if the file is not a valid quorate world."""
    try:
        with path.open("rb") as file:
            header = file.read(HEADER)
    except OSError as error:
        raise DataError(f"cannot read {path}: {error.strerror}") from None
    if not header.startswith(MAGIC) or int.from_bytes(header[68:72], "big") != APPLICATION_ID:
        raise DataError(f"{path} is not a quorate world; it is left as it is. Choose another folder for --data-dir.")
    format_ = int.from_bytes(header[60:64], "big")
    if format_ != FORMAT:
        raise DataError(
            f"{path} was written by another version of quorate (format {format_}, this one reads {FORMAT}); it is left "
            "as it is. Use that version, or choose another folder for --data-dir."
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
                    raise _damaged(path, f"revision {revision} is not what was written")
                versions.append(Version(revision, resource, bool(deleted), raw))
    except (sqlite3.Error, TypeError, ValueError) as error:
        raise _damaged(path, str(error)) from None
    return tuple(versions), facts


def _damaged(path: Path, reason: str) -> DataError:
    return DataError(f"{path} is damaged ({reason}); it is left as it is. Restore a copy or choose another folder.")
