import pytest

from quorate.software.entry import catalogue
from quorate.watch.needs import members_needed, needs_of


@pytest.mark.parametrize(
    ("software", "wanted", "needed"),
    [
        ("etcd", 3, 2),
        ("etcd", 4, 3),
        ("unknown", 2, 2),
        ("patroni", 3, 1),
        ("kafka", 3, 2),
        ("kafka", 2, 1),
        ("etcd", 0, 0),
    ],
)
def test_members_that_do_not_vote_need_no_majority(software: str, wanted: int, needed: int) -> None:
    assert members_needed(needs_of(catalogue()[software], wanted), wanted) == needed
