"""A probe is blamed only if it does not fit its container, and for a restart only if it caused it."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, Obj, runs

from quorate.diagnose.hypothesis import Hypothesis
from quorate.model.kubectl import shell_lines

HTTP = {"httpGet": {"path": "/health", "port": 8080}}
RECOVERS = (
    "LOG:  database system was not properly shut down; automatic recovery in progress\nLOG:  redo starts at 0/1500\n"
)


def ran(seconds: int, code: int) -> Obj:
    return {"exitCode": code, "startedAt": "2026-03-01T11:58:00Z", "finishedAt": f"2026-03-01T11:58:{seconds:02}Z"}


def first(cluster: Cluster, folder: Path) -> Hypothesis:
    found = cluster.first(folder, "sts/db")
    assert found is not None
    return found


def killed(log: str, result: str, code: int, image: str = "shop:1") -> Cluster:
    cluster = Cluster()
    (pod,) = cluster.members("db", runs(image, livenessProbe=HTTP))
    cluster.crash(pod, log, **ran(30, code))
    cluster.event(pod, "Unhealthy", f"Liveness probe failed: {result}")
    cluster.event(pod, "Killing", "Container main failed liveness probe, will be restarted")
    return cluster


@pytest.mark.parametrize("code", [0, 1, 137])
def test_a_recovery_that_a_probe_ends_is_no_crash_of_its_own(code: int, tmp_path: Path) -> None:
    log = f"{RECOVERS}FATAL:  the database system is starting up\nLOG:  received fast shutdown request\n"
    found = first(killed(log, "dial tcp 10.1.0.4:8080: connect: connection refused", code, "postgres:16"), tmp_path)
    assert found.cause == "slow-start" and any("startupProbe" in line for line in shell_lines(found.advice.steps))


@pytest.mark.parametrize("result", ["HTTP probe failed with statuscode: 500", "context deadline exceeded"])
def test_a_probe_that_tells_the_truth_is_not_loosened(result: str, tmp_path: Path) -> None:
    found = first(killed("listening on port 8080\n", result, 143), tmp_path)
    assert found.grade == "cause unknown" and not any("patch" in line for line in shell_lines(found.advice.steps))


def test_a_crash_before_the_probe_could_kill_is_its_own(tmp_path: Path) -> None:
    cluster = Cluster()
    (pod,) = cluster.members("db", runs(startupProbe=HTTP))
    cluster.crash(pod, "the timetable has two entries for 18:30\n", **ran(4, 1))
    cluster.event(pod, "Unhealthy", "Startup probe failed: dial tcp 10.1.0.4:8080: connect: connection refused")
    assert first(cluster, tmp_path).cause == "crash-application"


@pytest.mark.parametrize(
    ("output", "is_blamed"),
    [("sh: 1: curl: not found", True), ("cat: can't open '/tmp/ready': No such file or directory", False)],
)
def test_a_command_that_runs_and_fails_is_not_missing(output: str, is_blamed: bool, tmp_path: Path) -> None:
    cluster = Cluster()
    (pod,) = cluster.members("db", runs(readinessProbe={"exec": {"command": ["sh", "-c", "check"]}}))
    cluster.fail(pod)
    cluster.event(pod, "Unhealthy", f"Readiness probe failed: {output}")
    assert (first(cluster, tmp_path).cause == "readiness-probe-wrong") is is_blamed


@pytest.mark.parametrize(("members", "is_blamed"), [(1, True), (2, False)])
def test_a_probe_that_a_peer_passes_fits(members: int, is_blamed: bool, tmp_path: Path) -> None:
    cluster = Cluster()
    pod = cluster.members("db", runs(readinessProbe=HTTP), members)[-1]
    cluster.fail(pod)
    cluster.event(pod, "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 404")
    assert (first(cluster, tmp_path).cause == "readiness-probe-wrong") is is_blamed
