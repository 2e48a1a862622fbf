"""Which backup of a workload is the newest, and when that is not known."""

import pytest
from tests.audit.auditing import cluster, manifests
from tests.audit.backup_objects import NOW, cron_job, database, obj, velero_backup, velero_schedule, volume_snapshot

from quorate.checks.backup_status import BackupStatus, newest_backup
from quorate.checks.scope import Scope
from quorate.kube import Obj
from quorate.kube.clock import DAY, HOUR
from quorate.model.evidence import Evidence, UnreadResource, collect


def status(given: Evidence) -> BackupStatus:
    return newest_backup(Scope(given, "shop").workloads[0])


CASES = {
    "nothing": ([], "none"),
    "a VolumeSnapshot": ([volume_snapshot(3 * HOUR)], "fresh"),
    "an old one": ([volume_snapshot(9 * DAY)], "stale"),
    "one that is not ready": ([volume_snapshot(HOUR, ready=False)], "none"),
    "one of another claim": ([volume_snapshot(HOUR, "data-other-0")], "none"),
    "a dump": ([cron_job(succeeded=DAY)], "fresh"),
    "a dump that has missed two turns": ([cron_job(succeeded=3 * DAY)], "stale"),
    "a monthly dump": ([cron_job(succeeded=20 * DAY, schedule="@monthly")], "fresh"),
    "a dump that never worked": ([cron_job()], "none"),
    "a dump of an unnamed host": ([cron_job("pg_dump $URL", succeeded=HOUR)], "unknown"),
    "a dump of another database": ([cron_job("pg_dump -h db-b", succeeded=HOUR), database(name="db-b")], "none"),
    "a job that is no backup": ([cron_job("vacuumdb -h db", succeeded=HOUR)], "none"),
    "a job that removes backups": ([cron_job("rm /backup/db", succeeded=HOUR, name="prune")], "none"),
    "Velero": ([velero_backup(HOUR)], "fresh"),
    "Velero, failed": ([velero_backup(HOUR, phase="PartiallyFailed")], "none"),
    "Velero without volumes": ([velero_backup(HOUR, volumes=0)], "none"),
    "Velero with files": ([velero_backup(HOUR, volumes=0, defaultVolumesToFsBackup=True)], "fresh"),
    "Velero elsewhere": ([velero_backup(HOUR, includedNamespaces=["web"])], "none"),
    "Velero for other labels": ([velero_backup(HOUR, labelSelector={"matchLabels": {"app": "web"}})], "none"),
    "a new Schedule": ([velero_schedule(HOUR)], "scheduled"),
    "a Schedule without backups": ([velero_schedule()], "none"),
    "another tool": ([obj("apps/v1", "Deployment", "catalog-svc", "kasten-io")], "unknown"),
}


@pytest.mark.parametrize(("objects", "state"), CASES.values(), ids=CASES)
def test_the_state_of_backups(objects: list[Obj], state: str) -> None:
    assert status(cluster([database(), *objects], NOW)).state == state


def test_the_newest_of_all_kinds_is_named_with_its_age() -> None:
    objects = [database(), volume_snapshot(5 * HOUR), velero_backup(4 * HOUR), cron_job(succeeded=DAY)]
    assert status(cluster(objects, NOW)).text == "backup.velero.io/daily-1, 4h old"


def test_sharded_data_needs_volume_snapshots_of_all_members() -> None:
    some = [database("elasticsearch:8", 3), *(volume_snapshot(HOUR, f"data-db-{i}") for i in range(2))]
    assert status(cluster(some, NOW)).state == "none"
    assert status(cluster([*some, volume_snapshot(DAY, "data-db-2")], NOW)).age == DAY
    assert status(cluster([database("etcd:3", 3), some[1]], NOW)).state == "fresh"


def test_a_sidecar_and_an_operator_may_take_backups_that_are_not_seen() -> None:
    with_sidecar, owned = database(), database()
    with_sidecar["spec"]["template"]["spec"]["containers"].append({"name": "wal-g", "image": "wal-g:3"})
    assert status(cluster([with_sidecar], NOW)).reason == "container wal-g may take backups"
    owner = {"apiVersion": "example.org/v1", "kind": "Cluster", "name": "main", "uid": "1", "controller": True}
    owned["metadata"]["ownerReferences"] = [owner]
    assert status(cluster([owned], NOW)).state == "unknown"
    fields = {"spec": {"cluster": {"name": "main"}}, "status": {"phase": "completed"}}
    assert status(cluster([owned, obj("example.org/v1", "Backup", "b", age=HOUR, **fields)], NOW)).state == "fresh"


def test_what_is_not_read_is_not_known() -> None:
    evidence = Evidence(collect([database()]), NOW, unread=[UnreadResource("backups.velero.io", "", "forbidden")])
    assert status(evidence).text == "unknown: backups.velero.io: forbidden"
    assert status(manifests([database()])).state == "unknown"
    assert status(manifests([database(), cron_job()])).text == "scheduled by cronjob/nightly"
