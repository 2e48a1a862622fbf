"""Outages from the times of acknowledged writes."""

from quorate.kube.clock import SECOND
from quorate.rehearse.live.observer import outages


def writes(writer: str, shard: str, *spans: tuple[int, int]) -> list[tuple[int, str, str]]:
    return [(at, writer, shard) for a, b in spans for at in range(a * SECOND, b * SECOND + 1, SECOND // 10)]


def test_the_group_is_down_only_while_no_writer_succeeds():
    both = [*writes("client", "", (-1, 2), (9, 10)), *writes("db-1", "", (4, 10))]
    assert outages(both, 0, 10 * SECOND) == [(2 * SECOND, 4 * SECOND)]
    assert outages(both, 0, 10 * SECOND, "client") == [(2 * SECOND, 9 * SECOND)]


def test_the_worst_shard_counts_although_the_others_go_on():
    shards = [*writes("db-0", "a", (-1, 10)), *writes("db-1", "b", (-1, 3), (8, 10))]
    assert outages(shards, 0, 10 * SECOND) == [(3 * SECOND, 8 * SECOND)]


def test_an_outage_that_has_not_ended_lasts_until_the_end():
    assert outages(writes("db-0", "", (-2, -1)), 0, 10 * SECOND) == [(0, 10 * SECOND)]
    assert outages([], 0, 10 * SECOND) == [(0, 10 * SECOND)]
