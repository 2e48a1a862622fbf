"""Which rules a simulated cluster can judge, and what they need."""

from typing import Any

import pytest

from quorate.drills.alerts.evaluation import sort_rules
from quorate.monitoring.alerting import rule_groups, rules


def group(*exprs: str, **recorded: str) -> dict[str, Any]:
    records = [{"record": name, "expr": expr} for name, expr in recorded.items()]
    return {"name": "g", "rules": [*records, *({"alert": f"A{i}", "expr": expr} for i, expr in enumerate(exprs))]}


def test_our_rules_can_be_judged_unless_they_need_other_exporters() -> None:
    sorted_ = sort_rules(rule_groups(rules())["groups"])
    assert set(sorted_.unjudged) == {"QuorateLeaderChurn", "QuorateBackupOld", "QuorateVolumeFillsUp"}
    assert len(sorted_.alerts) == len(rules()) - 3
    (waiting,) = (rule for rule in sorted_.alerts if rule.name == "KubeContainerWaiting")
    assert (waiting.hold, waiting.lookback) == (3600, 300)


@pytest.mark.parametrize(
    ("expr", "why"),
    [
        ("etcd_server_has_leader == 0", "the simulated cluster has no etcd_server_has_leader"),
        ('absent(up{job="kube-scheduler"})', 'the simulated cluster has no up{job="kube-scheduler"}'),
        ("avg_over_time(up[3d]) < 1", "it looks back 72 hours"),
        ("lost > 0", "the simulated cluster has no redis_up"),
        ('ALERTS{alertstate="firing"}', "the simulated cluster has no ALERTS"),
        ("absent(up)", ""),
        ("ready < 2", ""),
    ],
)
def test_why_a_rule_cannot_be_judged(expr: str, why: str) -> None:
    sorted_ = sort_rules([group(expr, lost="redis_up == 0", ready="kube_statefulset_status_replicas_ready")])
    assert sorted_.unjudged == ({"A0": why} if why else {})


def test_the_job_label_is_the_one_that_the_rules_select_by() -> None:
    ours = sort_rules(rule_groups(rules())["groups"]).scrape
    assert ours.job == "kube-state-metrics"
    sorted_ = sort_rules(
        [group('kube_pod_info{job=~"ksm|state"}', 'kube_pod_info{job="ksm"}', 'kube_pod_info{job="x"}')]
    )
    assert sorted_.scrape.job == "ksm"
    assert sorted_.unjudged == {"A2": 'the simulated cluster has no kube_pod_info{job="x"}'}


def test_an_alert_brings_its_recording_rules() -> None:
    sorted_ = sort_rules([group("b > 0", "up", a="avg_over_time(up[1h])", b="avg_over_time(a[30m])", c="up")])
    assert [[d.body["record"] for d in rule.recordings] for rule in sorted_.alerts] == [["a", "b"], []]
    assert [rule.lookback for rule in sorted_.alerts] == [90 * 60, 0]
