"""What is known of rules without the engine: their drills, their recordings, their steps, their names and their samples."""

from typing import Any

import pytest

from quorate.alerts.rule_tests import reasons
from quorate.alerts.rule_tests.built_in import Names, names_for, renamed
from quorate.alerts.rule_tests.verdicts import built_in_expectations
from quorate.drills.alerts.rule import AlertRule, alert_rules, definitions_of
from quorate.drills.alerts.series import Piece, notation
from quorate.monitoring.slo.rules import all_groups


def rule_of(expr: str, *recordings: dict[str, Any], hold: str = "0s") -> AlertRule:
    group = {"name": "g", "rules": [*recordings, {"alert": "A", "expr": expr, "for": hold}]}
    return alert_rules(definitions_of([("rules.yaml", [group])]))[0]


def test_each_of_our_rules_has_a_drill_and_all_that_it_reads() -> None:
    rules = alert_rules(definitions_of([("ours", all_groups())]))
    assert sorted(rule.title for rule in rules) == sorted(built_in_expectations())
    jobs = reasons.jobs_of(rules)
    assert [rule.title for rule in rules if reasons.missing(rule, jobs) or reasons.too_long(rule)] == []


def test_a_rule_reads_only_the_recordings_with_its_labels() -> None:
    recordings = [{"record": "r", "expr": f"rate({slo}[1h])", "labels": {"slo": slo}} for slo in "ab"]
    rule = rule_of('max_over_time(r{slo="b"}[5m]) > 1', *recordings)
    assert ([s.metric for s in rule.inputs], rule.lookback) == (["b"], 3900)


@pytest.mark.parametrize(
    ("expr", "step"), [("a", 120), ("rate(a[2m])", 60), ("a offset 90s", 30), ("sum_over_time(a[1d])", 30)]
)
def test_a_long_step_does_not_change_what_a_rule_sees(expr: str, step: int) -> None:
    assert rule_of(expr, hold="24h").step() == step


@pytest.mark.parametrize(
    ("expr", "names"),
    [
        ('a{namespace=~"(prod|staging)", statefulset="pg-main"}', Names("prod", "pg-main")),
        ('a{pod=~"kafka-[0-9]+", cluster="eu"}', Names(statefulset="kafka", cluster="eu")),
        ('a{persistentvolumeclaim=~"data-es-.*"}', Names(statefulset="es")),
        ('a{namespace=~".+"} unless (b{namespace="kube-system"})', Names()),
    ],
)
def test_the_built_in_workload_takes_the_names_that_a_rule_selects(expr: str, names: Names) -> None:
    assert names_for(rule_of(expr), is_sample=True) == names


def test_renaming() -> None:
    series = 'a{namespace="shop",pod="db-0",claim="data-db-0",image="db:1"}'
    assert renamed(series, Names("prod", "pg")) == 'a{namespace="prod",pod="pg-0",claim="data-pg-0",image="db:1"}'


def test_samples_begin_with_the_healthy_state() -> None:
    series = {"a": (Piece(0, 3), Piece(60, 1), Piece(90, None)), "b": (Piece(0, None), Piece(30, 0, 1))}
    assert notation(series, 30, 60, 150) == {"a": "3x3 1 stale _x2", "b": "_x3 0+30x4"}


def test_a_long_step_shows_blips_once_they_add_up() -> None:
    blips = [piece for n in range(4) for piece in (Piece(240 * n + 60, 1), Piece(240 * n + 90, 0))]
    assert notation({"a": (Piece(0, 0), *blips)}, 120, 0, 960) == {"a": "0x6 1 0"}
