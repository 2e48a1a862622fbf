"""The time of the evidence, if the clock of the server or the date of the dump does not match the objects."""

import pytest

from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.times import parse_time
from quorate.model.evidence_time import dump_time, latest_time, time_of_cluster

NEWEST = parse_time("2026-03-01T12:00:00Z")
OBJECTS = [{"kind": "Pod", "metadata": {"creationTimestamp": "2026-03-01T12:00:00Z"}}]


@pytest.mark.parametrize(
    ("server_time", "expected"),
    [(NEWEST + MINUTE, NEWEST + MINUTE), (NEWEST + 2 * HOUR, NEWEST), (NEWEST - HOUR, NEWEST)],
    ids=["the server's", "a world whose clock is behind", "a world whose clock is ahead"],
)
def test_cluster_time(server_time: int, expected: int) -> None:
    assert time_of_cluster(server_time, latest_time(OBJECTS)) == expected
    assert time_of_cluster(server_time, latest_time([])) == server_time


def test_dump_time() -> None:
    assert dump_time(NEWEST, NEWEST + MINUTE, has_heartbeats=False) == (NEWEST + MINUTE, "")
    assert dump_time(NEWEST, NEWEST + 9 * HOUR, has_heartbeats=True) == (NEWEST, "")
    time, remark = dump_time(NEWEST, NEWEST + 9 * HOUR, has_heartbeats=False)
    assert time == NEWEST + 10 * MINUTE and "--now" in remark
