"""Which changes of a setting can be the reason for what the application says since."""

import pytest

from quorate.diagnose.causes.configuration import is_raised_limit
from quorate.diagnose.rollouts import TemplateChange


@pytest.mark.parametrize(
    ("kind", "old", "new", "is_raised"),
    [
        ("pool-empty", "20", "50", True),
        ("pool-empty", "20", "2", False),
        ("too-slow", "5s", "30s", True),
        ("too-slow", "5s", "500ms", False),
        ("out-of-memory", "2", "16", False),
        ("pool-empty", "auto", "2", False),
    ],
)
def test_a_raised_limit_is_not_the_reason_that_it_is_reached(kind: str, old: str, new: str, is_raised: bool) -> None:
    assert is_raised_limit(kind, TemplateChange("variable POOL_SIZE", old, new)) is is_raised
