"""A CronJob leads to the cause in the pod of its run."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import EARLIER, Cluster, runs, waits


@pytest.mark.parametrize(
    ("has_failed", "cause"), [(True, "crash-out-of-memory"), (False, "image-not-found")], ids=["failed", "waits"]
)
def test_the_last_run_of_a_daily_backup(has_failed: bool, cause: str, tmp_path: Path) -> None:
    cluster, spec = Cluster(), runs(pod={"restartPolicy": "Never"})
    template = {"template": {"spec": spec}}
    wish = {"schedule": "20 11 * * *", "jobTemplate": {"spec": template}}
    cron_job = cluster.add("CronJob", "backup", wish, {"lastScheduleTime": EARLIER})
    failed = {"conditions": [{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]}
    job = cluster.add("Job", "backup-1", template, failed if has_failed else {"active": 1}, owner=cron_job)
    cron_job["apiVersion"] = job["apiVersion"] = "batch/v1"
    pod = cluster.pod("backup-1-x", spec, job, {})
    if has_failed:
        cluster.fail(pod, {"terminated": {"exitCode": 137, "reason": "OOMKilled"}})
    else:
        cluster.fail(pod, waits("ErrImagePull", "manifest unknown"))
    pod["status"]["phase"] = "Failed" if has_failed else "Pending"
    found = cluster.first(tmp_path, "cronjob/backup")
    assert found is not None and found.cause == cause
