"""Which names are taken for others."""

import pytest

from quorate.kube.suggestions import is_respelt


@pytest.mark.parametrize(
    ("key", "other", "same"),
    [
        ("BALANCE_API_ADDR", "BALANCES_API_ADDR", True),
        ("flour_url", "flour-url", True),
        ("cache.url", "CACHE_URL", True),
        ("DATABASE_URL", "DATABASE_URI", True),
        ("DB_HOST", "DB_PORT", False),
        ("KEY_1", "KEY_2", False),
        ("READ_DATABASE_URL", "DATABASE_URL", False),
        ("SAME", "SAME", False),
    ],
)
def test_keys_that_are_spelt_otherwise(key: str, other: str, same: bool) -> None:
    assert is_respelt(key, other) is same
