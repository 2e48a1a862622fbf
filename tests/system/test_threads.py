"""Functions that run at the same time."""

import threading

import pytest

from quorate.system.threads import MAX_THREADS, map_in_threads


def test_they_run_together_and_keep_their_order():
    together = threading.Barrier(5, timeout=300)
    assert map_in_threads(lambda n: (together.wait(), n)[1], range(5)) == [0, 1, 2, 3, 4]
    assert map_in_threads(abs, range(MAX_THREADS + 5)) == [*range(MAX_THREADS + 5)]


def test_an_error_reaches_the_caller():
    with pytest.raises(ZeroDivisionError):
        map_in_threads(lambda n: 1 / n, [1, 0, 2])
