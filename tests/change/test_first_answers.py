"""What a plan says about the members, and when their answers refuse a change."""

from typing import Any

import pytest
from tests.change.cluster import view
from tests.change.group import Group, fails, reports

from quorate.change.first_answers import ask_first, check_group
from quorate.change.machine import RefusedError

DENIED = dict.fromkeys(("db-0", "db-1", "db-2"), fails("denied"))


@pytest.mark.parametrize(
    ("group", "options", "queries", "note"),
    [
        ({}, {}, True, "# in container db of db-1\netcdctl move-leader ID-OF-db-0"),
        ({}, {"switchover": False}, True, "db-1 is restarted without a switchover"),
        ({}, {"queries": False}, False, "the members are not queried (--no-exec)"),
        ({"false": DENIED}, {}, False, "the members cannot be queried (db-0 refused the login)"),
        ({"false": dict.fromkeys(DENIED, fails("timeout"))}, {}, True, "member unresponsive (db-0, db-1, db-2)"),
        ({"false": DENIED}, {"is_bound": True}, True, "db-0, db-1, db-2: refused the login"),
        (
            {"image": "postgres:17", "command": ("postgres", "-c", "primary_conninfo=host=db-0")},
            {},
            True,
            "without a switchover, so writes fail until there is a leader again: quorate knows",
        ),
    ],
    ids=range(7),
)
def test_the_plan_says_what_the_change_relies_on(group: Any, options: Any, queries: bool, note: str) -> None:
    made = Group(**group)
    first = ask_first(made.reader, view(made.world), **{"queries": True, "switchover": True, **options})
    assert first.fields["queries"] == queries
    assert note in "\n".join(first.notes)


def test_a_problem_refuses_a_change_unless_a_restart_may_repair_it() -> None:
    for false in ({"db-0": reports(joined=False)}, {"db-0": reports(lag=5), "db-2": reports(lag=5)}):
        group = Group(false=false)
        check_group(view(group.world), group.read())
    group = Group(false={"db-0": reports(leads=True)})
    with pytest.raises(RefusedError, match="split brain"):
        check_group(view(group.world), group.read())
