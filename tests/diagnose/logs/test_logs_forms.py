"""A known message is understood in whatever form a pod carries it, and only as long as it holds."""

from pathlib import Path
from typing import Any

import pytest
from tests.diagnose.small_cluster import EARLIER, LONG_AGO, RUNS, Cluster, Obj, runs

from quorate.kube.times import parse_time

FULL = 'FATAL:  could not write to file "pg_wal/xlogtemp.31": No space left on device'
LOGIN = 'FATAL:  password authentication failed for user "monitor"'
REFUSED = "dial tcp ledger:7000: connect: connection refused"
UNRESOLVED = "dial tcp: lookup ledger on 10.96.0.10:53: no such host"


def _at(time: str) -> str:
    return f"2026-03-01T{time}Z"


def _server(**container: Any) -> tuple[Cluster, Obj]:
    cluster = Cluster()
    cluster.claim("files")
    return cluster, cluster.members("db", runs("postgres:17", claim="files", **container))[0]


def _cause(cluster: Cluster, folder: Path, ask: str = "sts/db") -> str:
    found = cluster.first(folder, ask)
    return found.cause if found is not None else ""


@pytest.mark.parametrize(("code", "cause"), [(134, "logged-error"), (139, "crash-signal")])
def test_who_aborts_has_said_why_but_who_is_hit_by_a_signal_has_not(code: int, cause: str, tmp_path: Path) -> None:
    cluster = Cluster()
    cluster.crash(cluster.members("db", runs())[0], "accept: too many open files", exitCode=code)
    assert _cause(cluster, tmp_path) == cause


def test_the_present_log_counts_long_after_a_restart(tmp_path: Path) -> None:
    cluster, pod = _server()
    cluster.fail(pod, log=FULL, ended={"exitCode": 255, "startedAt": LONG_AGO, "finishedAt": EARLIER})
    cluster.logs["db-0", "main-previous"] = "LOG:  checkpoint complete"
    assert _cause(cluster, tmp_path) == "volume-full"


def test_each_container_that_is_not_ready_is_read(tmp_path: Path) -> None:
    cluster, pod = _server()
    cluster.fail(pod, log=FULL)
    pod["spec"]["containers"].append({"name": "agent", "image": "agent:1"})
    pod["status"]["containerStatuses"].insert(0, {"name": "agent", "ready": False, "state": RUNS})
    assert _cause(cluster, tmp_path) == "volume-full"


@pytest.mark.parametrize("log", [LOGIN, "FATAL:  connection requires a valid client certificate"])
def test_a_server_that_is_not_ready_is_quoted_on_whom_it_refuses(log: str, tmp_path: Path) -> None:
    cluster, pod = _server(readinessProbe={"exec": {"command": ["check"]}})
    cluster.fail(pod, log=f"{log}\n{log}")
    first = cluster.first(tmp_path, "")
    assert first is not None and first.cause == "not-ready" and log in first.sentence


@pytest.mark.parametrize(("last", "is_own"), [("releasing resources", True), ("FATAL: the moon is too low", False)])
def test_a_server_ends_for_a_refusal_unless_it_says_something_worse(last: str, is_own: bool, tmp_path: Path) -> None:
    cluster, pod = _server()
    cluster.crash(pod, f"{LOGIN}\n{last}")
    assert _cause(cluster, tmp_path) == ("login-refused" if is_own else "crash-application")


def _client(server_ready: str = EARLIER) -> tuple[Cluster, Obj]:
    cluster = Cluster()
    (server,) = cluster.members("ledger", runs(ports=[{"containerPort": 7000}]))
    server["status"]["conditions"][0]["lastTransitionTime"] = server_ready
    return cluster, cluster.members("web", runs())[0]


def _restarted(pod: Obj, crashed: tuple[str, str], started: str) -> None:
    ended = {"exitCode": 1, "startedAt": _at(crashed[0]), "finishedAt": _at(crashed[1])}
    status = {"restartCount": 6, "state": {"running": {"startedAt": _at(started)}}, "lastState": {"terminated": ended}}
    pod["status"]["containerStatuses"][0] |= status
    pod["status"]["conditions"][0]["lastTransitionTime"] = _at(started)


@pytest.mark.parametrize(
    ("crashed", "started", "server_ready", "loops"),
    [
        (("11:54:00", "11:54:02"), "11:59:20", EARLIER, False),
        (("11:54:00", "11:54:02"), "11:59:50", EARLIER, True),
        (("11:53:00", "11:54:00"), "11:59:20", EARLIER, True),
        (("11:53:00", "11:54:00"), "11:59:20", _at("11:57:00"), False),
    ],
)
def test_a_crash_loop_is_over_when_it_runs_on_or_its_server_is_back(
    crashed: tuple[str, str], started: str, server_ready: str, loops: bool, tmp_path: Path
) -> None:
    cluster, pod = _client(server_ready)
    _restarted(pod, crashed, started)
    cluster.logs |= {("web-0", "main-previous"): REFUSED, ("web-0", "main"): "starting"}
    assert bool(_cause(cluster, tmp_path, "sts/web")) == loops


@pytest.mark.parametrize(
    ("server_ready", "restarts", "cause"),
    [("11:58:00", 0, ""), ("11:58:00", 8, "logged-error"), ("11:50:00", 0, "logged-error")],
)
def test_who_has_not_started_since_its_server_is_back_only_waits(
    server_ready: str, restarts: int, cause: str, tmp_path: Path
) -> None:
    cluster, pod = _client(_at(server_ready))
    next(o for o in cluster.objects if o["kind"] == "Pod")["status"]["containerStatuses"][0]["restartCount"] = restarts
    cluster.crash(pod, REFUSED, startedAt=_at("11:56:58"), finishedAt=_at("11:57:00"))
    assert _cause(cluster, tmp_path, "sts/web") == cause


def _complains(cluster: Cluster, text: str, *minutes: int) -> None:
    cluster.logs["web-0", "main"] = "\n".join(f"{_at(f'11:{m}:00')} {text}" for m in minutes)


@pytest.mark.parametrize(
    ("last", "server_ready", "lasts"), [(57, "11:57:30", False), (59, "11:57:30", True), (57, "11:30:00", True)]
)
def test_complaints_end_when_the_server_is_back(last: int, server_ready: str, lasts: bool, tmp_path: Path) -> None:
    cluster, _ = _client(_at(server_ready))
    _complains(cluster, REFUSED, *range(50, last + 1))
    found = cluster.first(tmp_path, "sts/web")
    assert (found and found.since) == (parse_time(_at("11:50:00")) if lasts else None)


@pytest.mark.parametrize(("made", "lasts"), [(_at("11:59:30"), False), (LONG_AGO, True)])
def test_a_name_is_no_longer_missed_once_its_service_exists(made: str, lasts: bool, tmp_path: Path) -> None:
    cluster, _ = _client()
    next(o for o in cluster.objects if o["kind"] == "Service")["metadata"]["creationTimestamp"] = made
    _complains(cluster, UNRESOLVED, 57, 58, 59)
    assert _cause(cluster, tmp_path, "sts/web") == ("name-unresolved" if lasts else "")
