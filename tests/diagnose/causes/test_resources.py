"""Kills for memory count while they repeat, whether or not the pod is ready."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, runs


@pytest.mark.parametrize(
    ("restarts", "ended", "is_fault"), [(2, "11:57", True), (1, "11:57", False), (2, "11:20", False)]
)
def test_kills_of_a_pod_that_is_ready_again(restarts: int, ended: str, is_fault: bool, tmp_path: Path) -> None:
    cluster, at = Cluster(), f"2026-03-01T{ended}:00Z"
    (pod,) = cluster.members("db", runs(resources={"limits": {"memory": "64Mi"}}))
    last = {"exitCode": 137, "reason": "OOMKilled", "startedAt": "2026-03-01T11:15:00Z", "finishedAt": at}
    status = pod["status"]["containerStatuses"][0]
    status.update(restartCount=restarts, lastState={"terminated": last}, state={"running": {"startedAt": at}})
    found = cluster.first(tmp_path, "sts/db")
    assert (found.cause if found else "") == ("crash-out-of-memory" if is_fault else "")
