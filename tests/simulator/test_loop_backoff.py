"""Delays between retries."""

from quorate.simulator.loop import Backoff


def test_delays_grow_up_to_the_maximum() -> None:
    backoff = Backoff(10, 300)
    assert [backoff.delay(failures) for failures in (0, 1, 2, 5, 1000)] == [10, 20, 40, 300, 300]
    assert Backoff(2, 100, factor=3).delay(2) == 18


def test_the_next_delay_follows_from_the_last_one() -> None:
    backoff, delay, delays = Backoff(10, 300), 0, []
    for _ in range(7):
        delays.append(delay := backoff.next_delay(delay))
    assert delays == [backoff.delay(failures) for failures in range(7)]
