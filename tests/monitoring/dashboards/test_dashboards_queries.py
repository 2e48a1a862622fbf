"""Prometheus' own engine evaluates every query of the dashboards, with the rules of `quorate alerts rules`."""

import re
from collections.abc import Callable
from typing import Any

import pytest
from tests.monitoring.dashboards import incident
from tests.monitoring.dashboards.expected import IN_THE_WORLD, NEED_AN_EXPORTER
from tests.monitoring.dashboards.incident import END, STUCK
from tests.monitoring.dashboards.reading import Query, interpolated, queries, queries_of, series_name
from tests.programs import program

from quorate.drills.sampling import known_metrics
from quorate.monitoring.alerting import select_rules
from quorate.monitoring.dashboards import LAG, dashboard
from quorate.monitoring.group_metrics import FAMILIES
from quorate.monitoring.metrics import ATTACH, DELETED, JOINED, ROLLOUTS
from quorate.monitoring.promql import selectors
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.rule_engine import EngineTask
from quorate.monitoring.slo.rules import all_groups

needs_promtool = pytest.mark.skipif(program("promtool") is None, reason="no promtool")
ANY_TIME = -1
Shown = Callable[[str, str, str, int], dict[str, Any]]

USER_LAG = next(
    query._replace(title="--lag-query")
    for query in queries_of(
        "on-call", dashboard("on-call", queries={LAG: "pg_replication_lag_seconds # of the replica"})
    )
    if query.title == LAG
)
QUERIES = [*queries(), USER_LAG]
CASES = [(*panel, minute, series) for panel, moments in IN_THE_WORLD.items() for minute, series in moments.items()]


@pytest.fixture(scope="module")
def shown() -> Shown:
    """What a panel shows at a minute. "plain": the world alone, without the label cluster. "crowded": with that label, the
    made-up exporters, and a second kube-state-metrics that is one scrape late."""
    groups = all_groups(
        alerts=[r for r in select_rules() if r.alert in ("QuorateQuorumLost", "QuorateMemberOnLostNode")]
    )
    exprs = [
        *(interpolated(query, "") for query in QUERIES),
        *(rule["expr"] for group in groups for rule in group["rules"]),
    ]
    samples = incident.simulate(known_metrics() & {selector.metric for expr in exprs for selector in selectors(expr)})
    plain = incident.scraped(samples)
    second = incident.scraped(samples, late=1, instance="second")
    series = {"plain": plain, "crowded": incident.in_cluster(plain | second | incident.MADE_UP)}
    requested = [(q, minute) for q in QUERIES for minute in (ANY_TIME, *IN_THE_WORLD.get(q[:2], [END]))]
    requested += [
        (q, STUCK) for q in QUERIES if q.title in ("Volumes attached", "Revision by ordinal", "Slowest restore")
    ]
    tasks = [
        EngineTask(tuple(groups), values, incident.SCRAPES, 30, tuple(_at(q, minute, setup) for q, minute in requested))
        for setup, values in series.items()
    ]
    answers = {}
    for setup, result in zip(series, Promtool()(tasks), strict=True):
        assert not result.failed_rules
        answers[setup] = list(zip(requested, result.answers, strict=True))

    def show(setup: str, name: str, title: str, minute: int) -> dict[str, Any]:
        found: dict[str, Any] = {}
        for (query, when), answer in answers[setup]:
            if (query.dashboard, query.title, when) == (name, title, minute):
                assert not isinstance(answer, str), f"{answer}\n{query.expr}"
                for labels, value in answer:
                    legend = series_name(
                        query.legend, labels | {"revision": "REVISION"} if "revision" in labels else labels
                    )
                    assert legend not in found or minute == ANY_TIME, f"two series are called {legend}"
                    found[legend] = _mapped(name, title, value)
        return found

    return show


def _at(query: Query, minute: int, setup: str) -> str:
    expr = interpolated(query, "eu" if setup == "crowded" else "")
    return (
        f"count_over_time(({expr})[{END}m:30s])"
        if minute == ANY_TIME
        else f"last_over_time(({expr})[1s:30s] @ {60 * minute})"
    )


MAPPINGS = {
    (name, panel["title"]): panel["fieldConfig"]["defaults"]["mappings"][0]["options"]
    for name in {query.dashboard for query in QUERIES}
    for panel in dashboard(name)["panels"]
    if panel["type"] == "state-timeline"
}


def _mapped(name: str, title: str, value: float) -> Any:
    return MAPPINGS.get((name, title), {}).get(f"{value:g}", {}).get("text", round(value, 3))


def test_each_panel_annotation_and_variable_has_an_expectation() -> None:
    assert sorted({query[:2] for query in QUERIES}) == sorted([*IN_THE_WORLD, *NEED_AN_EXPORTER])


@needs_promtool
def test_what_the_panels_show_of_the_world(shown: Shown) -> None:
    wrong = [
        f"{name}: {title}, minute {minute}, {setup}: {found} is not {expected}"
        for setup in ("plain", "crowded")
        for name, title, minute, expected in CASES
        if (setup, title) != ("crowded", "Exporters") and (found := shown(setup, name, title, minute)) != expected
    ]
    assert not wrong, "\n".join(wrong)
    assert set(shown("crowded", "debug", "Exporters", END).values()) == {"present"}


@needs_promtool
def test_panels_of_other_exporters_are_empty_without_them(shown: Shown) -> None:
    for (name, title), expected in NEED_AN_EXPORTER.items():
        assert shown("plain", name, title, ANY_TIME) == {}, title
        assert shown("crowded", name, title, END) == expected, title


@needs_promtool
def test_no_join_breaks_while_two_exporters_disagree(shown: Shown) -> None:
    assert all(shown("crowded", *query[:2], ANY_TIME) for query in QUERIES)


@needs_promtool
def test_the_variable_cluster_is_empty_without_that_label(shown: Shown) -> None:
    assert list(shown("plain", "on-call", "$cluster", ANY_TIME)) == [""]


@needs_promtool
def test_stuck_members_and_a_failed_drill(shown: Shown) -> None:
    volumes = list(shown("crowded", "on-call", "Volumes attached", STUCK).values())
    assert volumes == [*["attached"] * 3, "not attached", "attached elsewhere", "not bound"]
    assert shown("crowded", "on-call", "Revision by ordinal", STUCK)["etcd-7"] == "old"
    assert shown("crowded", "executive", "Slowest restore", STUCK) == {"": -1}


@needs_promtool
def test_members_are_sorted_by_ordinal(shown: Shown) -> None:
    assert list(shown("crowded", "on-call", "Leader", END)) == ["etcd-0", "etcd-1", "etcd-2", "etcd-10"]


def test_each_selector_keeps_to_the_chosen_cluster() -> None:
    for query in queries():
        for selector in selectors(interpolated(query, "eu")) if query.title != "$cluster" else ():
            matcher = ("cluster", "=~", ".*") if query.dashboard == "executive" else ("cluster", "=", "eu")
            assert matcher in selector.matchers, (query.title, selector)


def test_metrics_of_kube_state_metrics_and_quorate_exist() -> None:
    named = {selector.metric for query in QUERIES for selector in selectors(interpolated(query, ""))}
    exported = known_metrics() | {ROLLOUTS, DELETED, ATTACH, *FAMILIES} | {name for name, *_ in JOINED}
    assert {metric for metric in named if re.match("kube_|quorate_", metric)} <= exported
