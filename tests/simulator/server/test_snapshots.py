"""Snapshots restore a world, and damaged files are refused."""

import gzip
from pathlib import Path

import orjson
import pytest

from quorate import __version__
from quorate.kube.clock import HOUR, MINUTE
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.server.persistence import DataError, Persistence
from quorate.simulator.server.snapshots import (
    SnapshotError,
    WorldSnapshot,
    pack,
    read_snapshot,
    restore_world,
    take_snapshot,
    unpack,
    write_snapshot,
)
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

# Snapshot files: a restored world equals the saved one, and invalid files are rejected.


def raw(name: str, revision: int) -> bytes:
    return orjson.dumps(
        {"kind": "ConfigMap", "metadata": {"namespace": "default", "name": name, "resourceVersion": str(revision)}}
    )


SMALL = WorldSnapshot(9, 1_767_225_600_000_000, 5, (("configmaps", raw("b", 7)), ("configmaps", raw("a\n", 3))))


def test_a_snapshot_is_read_as_written(tmp_path: Path) -> None:
    path = tmp_path / "world.snap"
    write_snapshot(path, pack(SMALL))
    assert read_snapshot(path) == SMALL
    assert path.stat().st_mode & 0o777 == 0o600
    assert list(tmp_path.iterdir()) == [path]
    assert [(at, gone) for at, _, gone, _ in SMALL.versions()] == [(3, False), (7, False)]
    assert pack(SMALL) == pack(SMALL)  # the same world, the same bytes


def test_the_first_line_is_readable() -> None:
    mark, _, packed = pack(SMALL).partition(b"\n")
    assert mark == b"quorate-snapshot 1"
    assert orjson.loads(gzip.decompress(packed).split(b"\n")[0])["quorate"] == __version__


def made(head: dict, *lines: bytes) -> bytes:
    return b"quorate-snapshot 1\n" + gzip.compress(b"\n".join((orjson.dumps(head), *lines)))


HEAD = {"quorate": "0.1.0", "revision": 9, "now": 0, "seed": 0, "objects": 1}


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "is not a quorate snapshot"),
        (b"apiVersion: v1\n", "is not a quorate snapshot"),
        (gzip.compress(b"x"), "is not a quorate snapshot"),
        (pack(SMALL).replace(b"snapshot 1", b"snapshot 2", 1), "was written by another version of quorate"),
        (pack(SMALL)[:-9], "is damaged"),
        (pack(SMALL)[:60], "is damaged"),
        (pack(SMALL)[:70] + b"\xff" + pack(SMALL)[71:], "is damaged"),
        (made({}), "is damaged"),
        (made({**HEAD, "revision": "9"}, b'["configmaps",' + raw("a", 1) + b"]"), "revision is not a number"),
        (made({**HEAD, "objects": 2}, b'["configmaps",' + raw("a", 1) + b"]"), "2 objects were written, 1 are there"),
        (made(HEAD, b'["configmaps",' + raw("a", 10) + b"]"), "contradict"),
        (made({**HEAD, "objects": 2}, *[b'["configmaps",' + raw(n, 1) + b"]" for n in "ab"]), "contradict"),
        (made(HEAD, b'["configmaps",{"metadata":{"name":1,"resourceVersion":"1"}}]'), "an object has no name"),
        (made(HEAD, b'{"metadata":{}}'), "is damaged"),
        (made(HEAD, b"[]"), "is damaged"),
    ],
    ids=lambda v: "bytes" if isinstance(v, bytes) else str(v),
)
def test_invalid_snapshots_are_rejected(content: bytes, message: str) -> None:
    with pytest.raises(SnapshotError, match=message) as error:
        unpack(content, "it.snap")
    assert str(error.value).startswith("it.snap ") and "\n" not in str(error.value)


def test_a_file_that_cannot_be_read_or_written_is_named(tmp_path: Path) -> None:
    with pytest.raises(SnapshotError, match=r"cannot read .*absent.snap: No such file"):
        read_snapshot(tmp_path / "absent.snap")
    with pytest.raises(SnapshotError, match=r"cannot write .*x.snap: No such file"):
        write_snapshot(tmp_path / "nowhere" / "x.snap", b"")


def test_a_snapshot_needs_an_empty_data_folder(tmp_path: Path) -> None:
    durable = Persistence(tmp_path)
    durable.import_versions(SMALL.versions(), SMALL.revision, SMALL.now, 1)
    durable.close()
    durable = Persistence(tmp_path)
    kept = durable.load()
    assert (kept.revision, kept.compacted, kept.now, kept.starts) == (9, 9, SMALL.now, 2)
    assert [v.json for v in kept.versions] == [raw("a\n", 3), raw("b", 7)]
    with pytest.raises(DataError, match="already holds a cluster"):
        durable.import_versions(SMALL.versions(), SMALL.revision, SMALL.now, 1)
    durable.close()


# A world continues after a snapshot and a restore.

SHAPE = WorldConfig(nodes=2, watch_cache_size=1000, managed_fields=True)
TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "nginx"}]}}


def web(client: LocalClient) -> None:
    client.create(
        "statefulsets.apps",
        {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": {"name": "web", "namespace": "default"},
            "spec": {
                "replicas": 2,
                "serviceName": "web",
                "selector": {"matchLabels": {"app": "web"}},
                "template": TEMPLATE,
                "volumeClaimTemplates": [
                    {
                        "metadata": {"name": "data"},
                        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
                    }
                ],
            },
        },
    )


def objects(made: World) -> dict:
    return {
        (r, o["metadata"].get("namespace"), o["metadata"]["name"]): o
        for r in made.reader.resources()
        for o in made.reader.list(r)
    }


def test_a_restored_world_continues() -> None:
    first = create_world(3, SHAPE)
    web(first.client())
    first.run_for(10 * MINUTE)
    kept = unpack(pack(take_snapshot(first)), "it")

    second = restore_world(kept, WorldConfig(nodes=7, watch_cache_size=1000, managed_fields=True))
    assert second.now - first.now < MINUTE
    before, after = objects(first), objects(second)
    assert before.keys() <= after.keys()
    assert {k for k in after if k[0] == "nodes"} == {("nodes", None, "node-0"), ("nodes", None, "node-1")}
    for key in before:
        if key[0] in ("pods", "persistentvolumes", "statefulsets.apps", "services", "secrets", "namespaces"):
            assert after[key] == before[key], key

    # The restored world runs on: all nodes stay ready, no pod is replaced, and the set can be scaled.
    second.run_for(HOUR)
    assert all(
        c["status"] == "True"
        for o in second.reader.list("nodes")
        for c in o["status"]["conditions"]
        if c["type"] == "Ready"
    )
    assert [p["metadata"]["uid"] for p in second.reader.list("pods")] == [
        p["metadata"]["uid"] for p in first.reader.list("pods")
    ]
    second.client().patch("statefulsets.apps", "default", "web", {"spec": {"replicas": 3}})
    second.run_for(MINUTE)
    made = second.get("pods", "default", "web-2")
    assert made is not None and made["status"]["phase"] == "Running"
    assert made["metadata"]["uid"] not in {o["metadata"]["uid"] for o in before.values()}
    assert second.store.revision > first.store.revision


def test_a_snapshot_always_continues_in_the_same_way() -> None:
    first = create_world(3, SHAPE)
    kept = take_snapshot(first)
    lives = []
    for _ in range(2):
        made = restore_world(kept, SHAPE)
        web(made.client())
        made.run_for(MINUTE)
        lives.append(objects(made))
    assert lives[0] == lives[1]
    again = restore_world(take_snapshot(restore_world(kept, SHAPE)), SHAPE)
    web(again.client())
    assert again.get("statefulsets.apps", "default", "web")["metadata"]["uid"] not in {
        o["metadata"]["uid"] for o in lives[0].values()
    }


def test_a_snapshot_does_not_change_the_world() -> None:
    first = create_world(3, SHAPE)
    one = take_snapshot(first)
    web(first.client())
    first.run_for(MINUTE)
    assert take_snapshot(first).revision > one.revision
    assert not any(resource == "statefulsets.apps" for resource, _ in one.objects)
