"""Results are remembered for the very same object, and only for so many."""

import weakref

from quorate.kube.caches import IdentityCache, by_identity


def test_an_equal_object_is_another_one() -> None:
    calls: list[dict] = []
    remembered = by_identity(calls.append)
    one, other = {"a": 1}, {"a": 1}
    for obj in (one, other, one, other):
        assert remembered(obj) is None
    assert len(calls) == 2


def test_the_id_of_a_dropped_object_gives_no_wrong_result() -> None:
    first = by_identity(lambda items: items[0], size=3)
    assert [first([i]) for i in range(100)] == list(range(100))


def test_what_is_used_stays_and_the_rest_is_released() -> None:
    cache, used, unused = IdentityCache[int](size=2), {1}, {2}
    cache.put(used, 1)
    cache.put(unused, 2)
    reference = weakref.ref(unused)
    del unused
    for i in range(10):
        cache.put([], i)
        assert cache.get(used) == 1
    assert reference() is None
