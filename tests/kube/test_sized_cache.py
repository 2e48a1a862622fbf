"""The cache keeps what was used last, up to a size."""

from quorate.kube.sized_cache import SizedCache


def test_what_is_used_stays_and_the_rest_is_bounded() -> None:
    cache: SizedCache[str] = SizedCache(100)
    cache.put("used", "value", 10)
    for number in range(100):
        cache.put(number, "other", 10)
        assert cache.get("used") == "value"
    assert cache.get(99) == "other"
    assert all(cache.get(number) is None for number in range(80))


def test_an_entry_larger_than_the_cache_is_not_kept() -> None:
    cache: SizedCache[str] = SizedCache(100)
    assert cache.put("large", "value", 101) == "value"
    assert cache.get("large") is None
