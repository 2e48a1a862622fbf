"""The world on disk: synced commits survive a kill, and invalid files are not changed."""

import asyncio
import os
import signal
import sqlite3
import subprocess
import sys
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from random import Random

import orjson
import pytest

from quorate.simulator.apiserver.store import Store
from quorate.simulator.server.persistence import COMPACT_EVERY, DataError, Persistence, Version, read

FILE = "world.sqlite3"


def config_map(name: str, value: str) -> dict:
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"namespace": "default", "name": name, "uid": f"uid-{name}"},
        "data": {"k": value},
    }


def opened(folder: Path) -> tuple[Persistence, Store]:
    persistence = Persistence(folder)
    kept = persistence.load()
    store = Store()
    store.restore(((v.revision, v.resource, v.deleted, v.json) for v in kept.versions), kept.revision, kept.compacted)
    store.subscribe(persistence.on_change)
    return persistence, store


async def write_all(persistence: Persistence) -> None:
    writing = asyncio.create_task(persistence.run())
    await persistence.wait_until_synced()
    writing.cancel()


def test_synced_commits_survive_a_restart(tmp_path: Path) -> None:
    persistence, store = opened(tmp_path)
    store.put("configmaps", config_map("a", "1"))
    store.put("configmaps", config_map("b", "1"))
    store.put("configmaps", config_map("a", "2"))
    store.remove("configmaps", "default", "b")
    asyncio.run(write_all(persistence))
    persistence.close()

    persistence, again = opened(tmp_path)
    assert again.revision == store.revision == 4
    assert [o["data"]["k"] for o in again.objects.list("configmaps")] == ["2"]
    assert [(c.type, c.revision) for c in again.since(1, "configmaps")] == [
        ("ADDED", 2),
        ("MODIFIED", 3),
        ("DELETED", 4),
    ]
    persistence.close()


def test_time_and_number_of_starts_are_saved(tmp_path: Path) -> None:
    persistence, store = opened(tmp_path)
    persistence.clock = lambda: 12345
    store.put("configmaps", config_map("a", "1"))
    asyncio.run(write_all(persistence))
    persistence.close()
    persistence = Persistence(tmp_path)
    kept = persistence.load()
    assert (kept.now, kept.starts) == (12345, 2)
    persistence.close()


def test_compaction_bounds_the_file_and_keeps_every_object(tmp_path: Path) -> None:
    persistence, store = opened(tmp_path)
    store.put("configmaps", config_map("still", "here"))
    for i in range(2 * COMPACT_EVERY + 10):
        store.put("configmaps", config_map("busy", str(i)))
    asyncio.run(write_all(persistence))
    persistence.close()
    with sqlite3.connect(tmp_path / "world.sqlite3") as base:
        assert base.execute("SELECT count(*) FROM versions").fetchone()[0] < COMPACT_EVERY + 20
    persistence, again = opened(tmp_path)
    assert {o["metadata"]["name"] for o in again.objects.list("configmaps")} == {"still", "busy"}
    assert again.compacted > 0
    persistence.close()


def test_the_file_stays_bounded_under_churn(tmp_path: Path) -> None:
    """The size of the file does not depend on the number of writes."""
    persistence, store = opened(tmp_path)
    sizes = []
    for turn in range(7):
        for i in range(COMPACT_EVERY):
            store.put("configmaps", config_map(f"busy-{i % 10}", f"{turn}-{i}"))
        asyncio.run(write_all(persistence))
        sizes.append(sum(f.stat().st_size for f in tmp_path.iterdir()))
    persistence.close()
    # Between two compactions up to twice as many versions are kept, and the log holds one group more.
    assert sizes[-1] <= 1.1 * max(sizes[:5])


def written(folder: Path) -> bytes:
    """A world of twenty objects, closed."""
    persistence, store = opened(folder)
    for i in range(20):
        store.put("configmaps", config_map(f"c-{i}", "x" * 300))
    asyncio.run(write_all(persistence))
    persistence.close()
    return (folder / FILE).read_bytes()


def foreign(folder: Path) -> bytes:
    with closing(sqlite3.connect(folder / FILE)) as base:
        base.execute("CREATE TABLE notes (x)")
    return (folder / FILE).read_bytes()


def of_another_version(folder: Path) -> bytes:
    written(folder)
    with closing(sqlite3.connect(folder / FILE)) as base:
        base.execute("PRAGMA user_version=99")
    return (folder / FILE).read_bytes()


def without_its_tables(folder: Path) -> bytes:
    written(folder)
    with closing(sqlite3.connect(folder / FILE)) as base:
        base.execute("DROP TABLE facts")
    return (folder / FILE).read_bytes()


def with_another_value(folder: Path) -> bytes:
    """A valid database with a changed value."""
    written(folder)
    with closing(sqlite3.connect(folder / FILE)) as base:
        base.execute("UPDATE versions SET json = CAST(replace(json, 'xxx', 'yyy') AS BLOB) WHERE revision = 7")
        base.commit()
    return (folder / FILE).read_bytes()


SPOILED: dict[str, tuple[Callable[[Path], bytes], str]] = {
    "a text": (
        lambda folder: b"somebody else's notes, long enough to be no database header" * 9,
        "not a quorate data file",
    ),
    "nothing": (lambda folder: b"", "not a quorate data file"),
    "a database of others": (foreign, "not a quorate data file"),
    "a header cut off": (lambda folder: written(folder)[:50], "not a quorate data file"),
    "another version": (of_another_version, "another version of quorate"),
    "only its first page": (lambda folder: written(folder)[:4096], "corrupt"),
    "half of it": (lambda folder: written(folder)[: len(written(folder)) // 2], "corrupt"),
    "zeroes from the middle on": (
        lambda folder: (whole := written(folder))[:8192] + bytes(len(whole) - 8192),
        "corrupt",
    ),
    "a missing table": (without_its_tables, "corrupt"),
    "a changed value": (with_another_value, "corrupt .revision 7 has a wrong checksum"),
}


@pytest.mark.parametrize("what", SPOILED)
def test_an_invalid_file_is_rejected_and_not_changed(what: str, tmp_path: Path) -> None:
    make, message = SPOILED[what]
    content = make(tmp_path)
    (tmp_path / FILE).write_bytes(content)
    for _ in range(2):
        with pytest.raises(DataError, match=f"{FILE} .*{message}.*was not changed"):
            Persistence(tmp_path)
        assert (tmp_path / FILE).read_bytes() == content
    assert sorted(f.name for f in tmp_path.iterdir()) == ["lock", FILE]


def test_flipped_bytes_are_detected(tmp_path: Path) -> None:
    """If one byte is changed, the file is rejected, or its content is still correct."""
    whole = written(tmp_path / "sound")
    sound = load(tmp_path / "sound")
    rng = Random(11)
    refused = 0
    for _ in range(120):
        at = rng.randrange(len(whole))
        content = whole[:at] + bytes([whole[at] ^ (1 << rng.randrange(8))]) + whole[at + 1 :]
        (tmp_path / FILE).write_bytes(content)
        try:
            versions, _ = read(tmp_path / FILE)
        except DataError:
            refused += 1
            assert (tmp_path / FILE).read_bytes() == content
        else:
            assert versions == sound, at
    assert refused > 20


def load(folder: Path) -> tuple[Version, ...]:
    return read(folder / FILE)[0]


def test_a_damaged_file_with_a_write_ahead_log_is_not_changed(tmp_path: Path) -> None:
    """A kill leaves the write-ahead log; reading must not merge it into a damaged file."""
    persistence, store = opened(tmp_path / "from")
    for i in range(400):
        store.put("configmaps", config_map(f"c-{i}", "x" * 3000))
        if i == 300:
            asyncio.run(write_all(persistence))
            persistence._database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    asyncio.run(write_all(persistence))
    for name in (FILE, f"{FILE}-wal"):
        (tmp_path / name).write_bytes((tmp_path / "from" / name).read_bytes())
    persistence.close()
    whole = (tmp_path / FILE).read_bytes()
    assert len(load(tmp_path)) == 400
    (tmp_path / FILE).write_bytes(whole[: len(whole) // 2])
    before = {name: (tmp_path / name).read_bytes() for name in (FILE, f"{FILE}-wal")}
    with pytest.raises(DataError, match="corrupt"):
        Persistence(tmp_path)
    assert {name: (tmp_path / name).read_bytes() for name in before} == before
    (tmp_path / FILE).unlink()
    with pytest.raises(DataError, match=r"has a write-ahead log but no world.sqlite3"):
        Persistence(tmp_path)


def test_an_interrupted_first_start_is_repeated(tmp_path: Path) -> None:
    for name in (f".{FILE}.new", f".{FILE}.new-journal", f".{FILE}.new-wal"):
        (tmp_path / name).write_bytes(b"half of it")
    written(tmp_path)
    assert len(load(tmp_path)) == 20
    assert sorted(f.name for f in tmp_path.iterdir()) == ["lock", FILE]
    assert (tmp_path / FILE).stat().st_mode & 0o777 == 0o600


def test_a_full_disk(tmp_path: Path) -> None:
    """Waiting requests get an error, nothing of the group is written, and no later write is acknowledged."""
    persistence, store = opened(tmp_path)
    store.put("configmaps", config_map("before", "1"))
    asyncio.run(write_all(persistence))
    pages = persistence._database.execute("PRAGMA page_count").fetchone()[0]
    persistence._database.execute(f"PRAGMA max_page_count={pages}")

    async def fill() -> None:
        writing = asyncio.create_task(persistence.run())
        for i in range(50):
            store.put("configmaps", config_map(f"c-{i}", "x" * 1000))
        for _ in range(2):
            with pytest.raises(DataError, match=r"database or disk is full\. All acknowledged writes are on disk"):
                await persistence.wait_until_synced()
        with pytest.raises(DataError):
            await writing

    asyncio.run(fill())
    persistence.close()
    assert [v.revision for v in load(tmp_path)] == [1]


def test_a_folder_serves_one_process_at_a_time(tmp_path: Path) -> None:
    persistence = Persistence(tmp_path)
    with pytest.raises(DataError, match="in use by another quorate"):
        Persistence(tmp_path)
    persistence.close()
    Persistence(tmp_path).close()


WRITER = """
import asyncio, sys
from pathlib import Path
sys.path.insert(0, {tests!r})
from test_persistence import config_map, opened

async def main():
    persistence, store = opened(Path({folder!r}))
    writing = asyncio.create_task(persistence.run())
    i = 0
    while True:
        done = store.put("configmaps", config_map(f"c-{{i}}", "x"))
        await persistence.wait_until_synced()
        print(done["metadata"]["resourceVersion"], flush=True)
        i += 1

asyncio.run(main())
"""


def test_a_kill_loses_no_acknowledged_write(tmp_path: Path) -> None:
    code = WRITER.format(tests=str(Path(__file__).parent), folder=str(tmp_path))
    acknowledged: list[int] = []
    for _ in range(3):
        writer = subprocess.Popen([sys.executable, "-c", code], stdout=subprocess.PIPE)
        assert writer.stdout is not None
        for _ in range(20):
            acknowledged.append(int(writer.stdout.readline()))
        os.kill(writer.pid, signal.SIGKILL)
        rest, _ = writer.communicate()
        acknowledged += [int(line) for line in rest.split()]
        (tmp_path / "acknowledged").write_bytes(orjson.dumps(acknowledged))
    assert acknowledged == sorted(set(acknowledged))
    persistence, store = opened(tmp_path)
    with sqlite3.connect(tmp_path / "world.sqlite3") as base:
        stored = {r for (r,) in base.execute("SELECT revision FROM versions")}
    persistence.close()
    assert set(acknowledged) <= stored
    assert store.revision >= acknowledged[-1]
