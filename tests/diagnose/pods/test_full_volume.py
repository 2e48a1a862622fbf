"""Commands and remedies expand only the PVC that is known to be full."""

import pytest
from tests.diagnose.databases import Database
from tests.diagnose.small_cluster import runs

from quorate.diagnose.engine import diagnose
from quorate.model.fix import Patch
from quorate.model.measurements import VolumeStats

SERVER = runs(
    "postgres:17",
    pod={"volumes": [{"name": "scratch", "emptyDir": {}}, {"name": "sorts", "emptyDir": {}}]},
    volumeMounts=[{"name": "scratch", "mountPath": "/scratch"}, {"name": "sorts", "mountPath": "/data/base/pgsql_tmp"}],
)
FULL = VolumeStats(used=100, available=0, capacity=100)
EMPTY = VolumeStats(used=10, available=90, capacity=100)
NO_INODES = VolumeStats(used=10, available=90, capacity=100, inode_share=1)


def expanded(error: str, volumes: tuple[str, ...], **stats: VolumeStats) -> set[str]:
    database = Database(SERVER, 1, volumes)
    database.crash(database.pods[0], f"{error}: No space left on device")
    evidence = database.evidence(volume_stats={("shop", f"{name}-db-0"): one for name, one in stats.items()})
    advice = [finding.advice for finding in diagnose(evidence, evidence.list("statefulsets.apps")[0]).findings]
    assert advice[0].title
    labels = {action.ref.label for one in advice for action in one.actions if isinstance(action, Patch)}
    labels |= {remedy.target for one in advice for remedy in one.remedies}
    return {label.removeprefix("PersistentVolumeClaim/").removesuffix("-db-0") for label in labels}


@pytest.mark.parametrize(
    ("error", "volumes", "expected"),
    [
        ("write failed", ("data",), {"data"}),
        ("POST /api/orders failed", ("data",), {"data"}),
        ("write failed", ("data", "logs"), set()),
        ("write /logs/today", ("data", "logs"), {"logs"}),
        ("write /scratch/sort", ("data",), set()),
        ("write /tmp/sort", ("data",), set()),
        ("write /dev/shm/segment", ("data",), set()),
        ('could not resize shared memory segment "/PostgreSQL.1" to 8 bytes', ("data",), set()),
        ("FATAL:  could not create semaphores", ("data",), set()),
        ('PANIC:  could not write to file "pg_wal/xlogtemp.66"', ("data", "wal"), {"wal"}),
        ('PANIC:  could not write to file "pg_wal/xlogtemp.66"', ("data",), {"data"}),
        ('ERROR:  could not extend file "base/1/2"', ("wal", "data"), {"data"}),
        ('ERROR:  could not write to file "base/pgsql_tmp/pgsql_tmp412.0"', ("data",), set()),
        ("cp: error writing '/backup/wal/5'", ("data",), set()),
        ("tar: /backup/all.tar", ("data",), set()),
        ("POST /api/orders", ("data",), {"data"}),
        ("ERROR Unable to write to stream /opt/server.log for appender\njava.io.IOException", ("data",), set()),
        ("ERROR Error while appending in dir /logs/a\njava.io.IOException", ("data", "logs"), {"logs"}),
        ("a.LogException: Error writing /opt/a.log\n\tat a.B.c(B.java:1)\nCaused by: a.IOException", ("data",), set()),
        ("INFO Reading file /etc/server.conf\njava.io.IOException", ("data",), {"data"}),
    ],
)
def test_the_message_and_the_mounts_choose_the_volume(error: str, volumes: tuple[str, ...], expected: set[str]) -> None:
    assert expanded(error, volumes) == expected


def test_measured_usage_decides() -> None:
    assert expanded("write failed", ("data", "logs"), data=EMPTY, logs=FULL) == {"logs"}
    assert expanded("write failed", ("data",), data=EMPTY) == set()
    assert expanded("write /data/file", ("data",), data=NO_INODES) == set()
