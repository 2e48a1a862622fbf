"""What a plan says about the members, and when their answers refuse a change."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest
from tests.change.cluster import view
from tests.change.group import Group, fails, reports

from quorate.engine.first_answers import MemberOptions, Recorded, ask_first, check_group
from quorate.engine.restarts import Restarts
from quorate.engine.steps import RefusedError
from quorate.errors import UsageError

DENIED = dict.fromkeys(("db-0", "db-1", "db-2"), fails("denied"))


@pytest.mark.parametrize(
    ("group", "options", "queries", "note"),
    [
        ({}, {}, True, "# in container db of db-1\netcdctl move-leader ID-OF-db-0"),
        ({}, {"no_switchover": True}, True, "db-1 is restarted without a switchover"),
        ({}, {"exec": False}, False, "the members are not queried (--no-exec)"),
        ({"image": "example.com/app:1"}, {}, False, "the members cannot be queried (no query for"),
        ({"false": dict.fromkeys(DENIED, fails("timeout"))}, {}, True, "member unresponsive (db-0, db-1, db-2)"),
        ({"false": DENIED}, {"exec": True}, True, "db-0, db-1, db-2: refused the login"),
        (
            {"image": "postgres:17", "command": ("postgres", "-c", "primary_conninfo=host=db-0")},
            {},
            True,
            "without a switchover, so writes fail until there is a leader again: quorate knows",
        ),
        ({"false": dict.fromkeys(DENIED, reports(promotable=False))}, {}, True, "no replica may take over from db-1"),
    ],
    ids=range(8),
)
def test_the_plan_says_what_the_change_relies_on(group: Any, options: Any, queries: bool, note: str) -> None:
    made = Group(**group)
    first = ask_first(made.reader, view(made.world), MemberOptions(**options))
    assert first.fields["queries"] == queries
    assert note in "\n".join(first.notes)


def test_a_problem_refuses_a_change_unless_a_restart_may_repair_it() -> None:
    for false in ({"db-0": reports(joined=False)}, {"db-0": reports(lag=5), "db-2": reports(lag=5)}):
        group = Group(false=false)
        check_group(view(group.world), group.read())
    group = Group(false={"db-0": reports(leads=True)})
    with pytest.raises(RefusedError, match="split brain"):
        check_group(view(group.world), group.read())


def test_a_change_in_progress_keeps_its_source_of_answers() -> None:
    group = Group(false=DENIED)
    seen, default = view(group.world), MemberOptions()
    assert ask_first(group.reader, seen, default, Recorded(True, False)).fields == {
        "queries": True,
        "switchover": False,
    }
    assert "--exec queries them" in ask_first(group.reader, seen, default, Recorded(False, True)).notes[0]
    assert not ask_first(group.reader, replace(seen, obj=None), default, Recorded(True, True)).fields


def test_a_statefulset_without_replicas_is_not_queried() -> None:
    group = Group()
    group.world.client().patch("statefulsets.apps", "shop", "db", {"spec": {"replicas": 0}})
    assert not ask_first(group.reader, view(group.world), MemberOptions()).fields


@pytest.mark.parametrize(
    ("false", "remediation"),
    [
        (reports(can_lose=0), "add --ignore-problem no-failure-tolerance$"),
        (reports(can_lose=0, symptoms={"no-failover": ""}), "no-failover --ignore-problem no-failure-tolerance$"),
        (
            reports(symptoms={"no-failover": "", "under-replicated": ""}),
            "run: quorate diagnose statefulset/db -n shop$",
        ),
        (fails("denied"), "if you know that all members are in sync, add --no-exec"),
    ],
    ids=range(4),
)
def test_a_refusal_names_the_option_that_gives_up_least(false: Any, remediation: str) -> None:
    group = Group(false={"db-1": false})
    with pytest.raises(RefusedError, match=remediation):
        check_group(view(group.world), group.read())


@pytest.mark.parametrize("outcome", ["timeout", "cut", "down"])
def test_readiness_is_no_way_around_a_member_that_fails(outcome: str) -> None:
    group = Group(false={"db-1": fails(outcome)})
    wait = Restarts(view(group.world), group.read(), within=0).before_restart("db-2")
    assert "quorate diagnose" in wait.hint
    assert "--no-exec" not in wait.hint


def test_a_problem_that_costs_data_cannot_be_ignored() -> None:
    group = Group()
    with pytest.raises(UsageError, match="expected one of quota-full"):
        ask_first(group.reader, view(group.world), MemberOptions(ignore_problem=["split-brain"]))


class WithCheck(MemberOptions):
    has_checks = True


@pytest.mark.parametrize("image", ["etcd:v3.6.5", "apache/kafka:4.1.0", "cassandra:5.0", "opensearch:3.6.0"])
def test_replicated_software_that_cannot_be_asked_needs_no_exec_or_a_check(image: str) -> None:
    group = Group(image=image, false=DENIED)
    ask = partial(ask_first, group.reader, view(group.world))
    with pytest.raises(RefusedError, match="add --no-exec"):
        ask(MemberOptions())
    assert not ask(MemberOptions(exec=False)).fields["queries"]
    assert ask(WithCheck()).fields["needs_checks"]
    assert "only with --no-exec" in ask(MemberOptions(), is_live=False).notes[0]
    begun_with_check = Recorded(queries=False, switchover=True, needs_checks=True)
    with pytest.raises(RefusedError):
        ask(MemberOptions(), begun_with_check)
    assert not ask(MemberOptions(exec=False), begun_with_check).fields["needs_checks"]


@pytest.mark.parametrize(("image", "replicas"), [("apache/kafka:4.1.0", 1), ("nginx:1.29", 3), ("memcached:1.6", 3)])
def test_single_servers_and_stateless_pods_need_neither(image: str, replicas: int) -> None:
    group = Group(image=image, replicas=replicas, false=DENIED)
    assert not ask_first(group.reader, view(group.world), MemberOptions()).fields["queries"]


def test_a_change_that_cannot_begin_with_the_broken_member_is_refused() -> None:
    group = Group(false={"db-2": fails("timeout")})
    check_group(view(group.world), group.read())
    with pytest.raises(RefusedError, match="db-0 cannot be restarted safely"):
        check_group(view(group.world), group.read(), first="db-0")
