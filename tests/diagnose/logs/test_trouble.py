"""A ready pod is judged by the course of its log, in words that no phrase knows."""

import json
from collections.abc import Sequence
from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, runs

from quorate.diagnose.case import Case
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.logs.trouble import lasting_errors
from quorate.diagnose.target import workloads
from quorate.kube.times import parse_time
from quorate.sources.dump.reader import Dump

CASES = Path(__file__).parents[1] / "cases"
HEALTHY = sorted((*CASES.glob("ok-lab-*.json"), *CASES.glob("ok-real-*.json")))
GOOD, BAD = "INFO parcel {} sorted", "ERROR parcel {} is stranded at gate Q"
REFUSED = "ERROR parcel {}: dial tcp 10.9.9.9:5432: connect: connection refused"


def cause_of(folder: Path, lines: Sequence[str]) -> str:
    """The lines are five seconds apart, and end now."""
    cluster = Cluster()
    cluster.members("sorter", runs())
    times = range(3600 - 5 * len(lines), 3600, 5)
    cluster.logs["sorter-0", "main"] = "".join(
        f"2026-03-01T11:{at // 60:02}:{at % 60:02}Z {line.format(at)}\n" for at, line in zip(times, lines, strict=True)
    )
    first = cluster.first(folder, "sts/sorter")
    return first.cause if first else ""


@pytest.mark.parametrize(
    ("lines", "cause"),
    [
        ([GOOD] * 20 + [BAD] * 8, "requests-fail"),
        ([GOOD] * 40 + [GOOD, GOOD, BAD] * 6, "requests-fail"),
        ([GOOD] * 20 + ["parcel {} dropped, no gate is open"] * 8, "requests-fail"),
        ([GOOD] * 20 + [REFUSED] * 8, "logged-error"),
        ([GOOD] * 20 + [REFUSED, *["DEBUG tick {}"] * 40] * 8, "logged-error"),
        ([*[GOOD] * 11, "ERROR KeyError: {}"] * 10, ""),
        ([GOOD] * 20 + [BAD] * 8 + [GOOD] * 6, ""),
        ([GOOD] * 20 + [REFUSED] * 8 + [GOOD] * 6, ""),
        ([GOOD] * 20 + [BAD] + [GOOD], ""),
        ([GOOD, GOOD, GOOD, BAD] * 10, ""),
        ([GOOD] * 40 + [GOOD, GOOD, "ERROR parcel {} fails validation"] * 6, ""),
        ([GOOD] * 20 + ["INFO no parcels, waiting"] * 8, ""),
    ],
    ids=[
        "instead of work",
        "new beside work",
        "without a level",
        "known",
        "below debug lines",
        "a rare exception",
        "over",
        "known and over",
        "once",
        "always there",
        "of single requests",
        "idle",
    ],
)
def test_an_error_counts_while_it_goes_on(tmp_path: Path, lines: list[str], cause: str) -> None:
    assert cause_of(tmp_path, lines) == cause


@pytest.mark.parametrize(
    "line", ["INFO sorted in {} ms", '{{{{"msg": "sorted", "duration_ms": {}}}}}', "msg=sorted latency={}ms"]
)
@pytest.mark.parametrize(
    ("times", "cause"),
    [
        ([12] * 10 + [3000] * 5, "service-degraded"),
        ([12] * 10 + [3000, 12] * 3, ""),
        ([3000] * 15, ""),
        ([2] * 10 + [90] * 5, ""),
    ],
)
def test_requests_are_slow_compared_with_earlier_ones(tmp_path: Path, line: str, times: list[int], cause: str) -> None:
    assert cause_of(tmp_path, [line.format(took) for took in times]) == cause


@pytest.mark.parametrize("path", HEALTHY, ids=lambda path: path.stem)
def test_no_line_of_a_healthy_database_is_blamed(path: Path) -> None:
    """These were recorded under real kubelets, with failovers, restarts and the mistakes of clients in their logs."""
    evidence = Dump([path.with_suffix(".tar.xz")], parse_time(json.loads(path.read_text())["now"])).evidence()
    cases = [Case(evidence, workload) for workload in workloads(evidence)]
    assert any(case.log_of(pod, c["name"]) for case in cases for pod in case.pods for c in pod.containers)
    assert not [found.text for case in cases for found in logged_problems(case)]
    assert not [error.text for case in cases for error in lasting_errors(case) if error.stops_work]


def test_stack_frames_in_records_of_their_own_do_not_drown_an_error(tmp_path: Path) -> None:
    frames = ['{{"level": "info", "msg": "    at shop.Sorter.sort(Sorter.java:{})"}}'] * 30
    assert cause_of(tmp_path, [REFUSED, *frames] * 8) == "logged-error"


def test_a_password_of_a_secret_that_stands_alone_in_a_log_is_masked(tmp_path: Path) -> None:
    cluster = Cluster()
    cluster.add("Secret", "login", {})["stringData"] = {"API_TOKEN": "Zebra88xx", "URL": "amqp://ann:Otter77yy@mq"}
    cluster.crash(cluster.members("sorter", runs())[0], "FATAL neither Zebra88xx nor Otter77yy opens the gate")
    assert (
        "neither *** nor *** opens" in (found := repr(cluster.first(tmp_path, "sts/sorter"))) and "Zebra" not in found
    )


def test_a_routine_error_counts_when_it_has_taken_the_place_of_all_work(tmp_path: Path) -> None:
    routine = "ERROR POST /login failed for parcel {}"
    assert cause_of(tmp_path, [GOOD] * 20 + [routine] * 8) == "requests-fail"
    assert cause_of(tmp_path, [GOOD] * 20 + [GOOD, routine] * 8) == ""
