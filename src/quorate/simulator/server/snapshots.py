"""Snapshots of simulated clusters: how they are taken and restored, and their file format."""

import gzip
import zlib
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import orjson

from quorate.errors import QuorateError
from quorate.simulator.apiserver.store import Store
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig
from quorate.system.files import replace_file
from quorate.version import __version__

# The file format of a cluster snapshot: a line with the format's version, then gzipped JSON lines: a header and every object.
#
#     quorate-snapshot 1
#     {"quorate": "0.1.0", "revision": 412, "now": 1767225600000000, "seed": 0, "objects": 2}
#     ["namespaces", {...}]
#     ["pods", {...}]
#
# It holds data, no pickle, so that reading an untrusted file runs no code. It has no history: a watch that resumes from before
# it gets 410 Gone and lists again. Active faults are not saved, only their effects on objects.

MARK = b"quorate-snapshot "
FORMAT = 1
MEDIA = "application/x-quorate-snapshot"
LEVEL = 3
"""gzip level. Higher levels take longer and save little."""


class SnapshotError(QuorateError):
    """The file cannot be written or read as a snapshot. The message names it and gives the reason."""


@dataclass(frozen=True, slots=True)
class WorldSnapshot:
    """The state of a cluster.

    now       the simulated time, microseconds since the epoch
    objects   (resource, JSON bytes of the committed object)
    """

    revision: int
    now: int
    seed: int
    objects: tuple[tuple[str, bytes], ...]

    def versions(self) -> Iterable[tuple[int, str, bool, bytes]]:
        """Return (revision, resource, deleted, bytes) in order of revision, as `Store.restore` takes them."""
        objects = [
            (int(orjson.loads(raw)["metadata"]["resourceVersion"]), resource, raw) for resource, raw in self.objects
        ]
        for revision, resource, raw in sorted(objects):
            yield revision, resource, False, raw


def pack(snapshot: WorldSnapshot) -> bytes:
    header = {
        "quorate": __version__,
        "revision": snapshot.revision,
        "now": snapshot.now,
        "seed": snapshot.seed,
        "objects": len(snapshot.objects),
    }
    lines = [orjson.dumps(header)]
    lines += [b'["%s",%s]' % (resource.encode(), raw) for resource, raw in snapshot.objects]
    lines.append(b"")
    return MARK + b"%d\n" % FORMAT + gzip.compress(b"\n".join(lines), LEVEL, mtime=0)


def unpack(raw: bytes, source: str) -> WorldSnapshot:
    """Decode a snapshot. `source` names it in errors. Raises SnapshotError."""
    mark, _, packed = raw.partition(b"\n")
    if not mark.startswith(MARK):
        raise SnapshotError(f"{source} is not a quorate snapshot")
    if mark != MARK + b"%d" % FORMAT:
        raise SnapshotError(f"{source} was written by another version of quorate: {mark.decode('ascii', 'replace')!r}")
    try:
        header, *lines = gzip.decompress(packed).splitlines()
        header = orjson.loads(header)
        snapshot = WorldSnapshot(
            _number(header, "revision"),
            _number(header, "now"),
            _number(header, "seed"),
            tuple(_object(line) for line in lines),
        )
        if len(lines) != header["objects"]:
            raise ValueError(f"{header['objects']} objects were written, {len(lines)} are there")
        _check(snapshot)
    except (OSError, EOFError, zlib.error, ValueError, KeyError, TypeError) as error:
        raise SnapshotError(f"{source} is damaged: {error}") from None
    return snapshot


def _number(header: Any, name: str) -> int:
    value = header[name]
    if not isinstance(value, int) or isinstance(value, bool):
        raise ValueError(f"{name} is not a number")
    return value


def _object(line: bytes) -> tuple[str, bytes]:
    resource, obj = orjson.loads(line)
    if not isinstance(resource, str) or not isinstance(obj["metadata"]["name"], str):
        raise ValueError("an object has no name")
    return resource, orjson.dumps(obj)


def _check(snapshot: WorldSnapshot) -> None:
    revisions = [revision for revision, *_ in snapshot.versions()]
    if len(set(revisions)) != len(revisions) or (revisions and revisions[-1] > snapshot.revision):
        raise ValueError("its revisions contradict each other")


def write_snapshot(path: Path, raw: bytes) -> None:
    """Write the file atomically. Raises SnapshotError."""
    try:
        replace_file(path, raw)
    except OSError as error:
        raise SnapshotError(f"cannot write {path}: {error.strerror or error}") from None


def read_snapshot(path: Path) -> WorldSnapshot:
    """Read a snapshot file. Raises SnapshotError."""
    try:
        raw = path.read_bytes()
    except OSError as error:
        raise SnapshotError(f"cannot read {path}: {error.strerror or error}") from None
    return unpack(raw, str(path))


# Take snapshots of clusters, and restore them.


def take_snapshot(world: World) -> WorldSnapshot:
    """Return a snapshot of the cluster. Objects are never changed in place, so it does not copy them."""
    store = world.store
    objects = tuple((r, store.json(r, obj)) for r in store.objects.resources() for obj in store.objects.list(r))
    return WorldSnapshot(store.revision, world.now, world.seed, objects)


def restore_world(snapshot: WorldSnapshot, config: WorldConfig) -> World:
    """Create a cluster from a snapshot: objects, nodes and time are the snapshot's, everything else is as in `config`.

    A snapshot always continues in the same way. Its seed changes, so that random uids do not repeat earlier ones.
    """
    store = Store(config.watch_cache_size)
    store.restore(snapshot.versions(), snapshot.revision, snapshot.revision)
    return create_world(snapshot.seed + (1 << 32), replace(config, start=snapshot.now), store, bootstrapped=True)
