"""Which sets count as without a quorum, and that the series survive what happens to the exporter."""

import pytest
from tests.monitoring.slo.evaluation import evaluate, fired, members, needs_promtool

from quorate.monitoring.alerting import WITHOUT_MEMBER, WITHOUT_QUORUM, recording_groups
from quorate.monitoring.slo.rules import exporter_alerts

pytestmark = needs_promtool
EXPORTER = [{"rules": exporter_alerts("kube-state-metrics", "")}]


def test_a_start_and_a_growth_count_only_after_a_quarter_of_an_hour() -> None:
    series = {
        **members("lost", "3x80", "3x39 1x40"),
        **members("asleep", "0x80", "0x80"),
        **members("wakes", "0x39 3x40", "0x80"),
        **members("new", "_x40 3x40", "_x40 0x40"),
        **members("grows", "3x39 7x40", "3x80"),
        **members("pair", "2x80", "1x80"),
    }
    early, late, empty = evaluate(
        recording_groups(), series, 39, f"{WITHOUT_QUORUM} offset 14m", WITHOUT_QUORUM, f"{WITHOUT_MEMBER} == 1"
    )
    assert early == {"prod/lost": 1, "prod/grows": 0, "prod/pair": 1}
    assert late == {"prod/lost": 1, "prod/grows": 1, "prod/pair": 1, "prod/wakes": 1, "prod/new": 1}
    assert empty == {"prod/wakes": 1, "prod/new": 1}


def test_two_exporters_two_clusters_and_a_gap() -> None:
    owner = 'kube_pod_owner{job="kube-state-metrics", namespace="prod",pod="db-0",owner_kind="%s",owner_name="%s",instance="%s"}'
    series = {
        **members("moved", "3x39 stale", "3x39 stale", ', instance="old"'),
        **members("moved", "_x38 3x60", "_x38 3x2 1x60", ', instance="new"'),
        **members("db", "3x99", "3x99", ', cluster="east"'),
        **members("db", "3x99", "1x99", ', cluster="west"'),
        **members("gap", "3x39 stale _x19 3x60", "3x39 stale _x19 1x60"),
        owner % ("StatefulSet", "db", "old"): "1x99",
        owner % ("StatefulSet", "db", "new"): "1x99",
        owner % ("Job", "backup", "new"): "1x99",
    }
    now, after_gap, joined = evaluate(
        recording_groups(),
        series,
        45,
        WITHOUT_QUORUM,
        f'sum_over_time({WITHOUT_QUORUM}{{statefulset="gap"}}[1h])',
        "max by (namespace, pod) (kube_pod_owner) * on (cluster, namespace, pod) group_left (statefulset) quorate:pod_owner:info",
    )
    assert now == {"prod/moved": 1, "east/prod/db": 0, "west/prod/db": 1, "prod/gap": 1}
    assert after_gap == {"prod/gap": 31}, "from the first sample after the gap"
    assert joined == {"prod/db-0/db": 1}


def test_only_the_job_counts() -> None:
    series = members("db", "3x40", "1x40")
    answers = [evaluate(recording_groups(job), series, 16, WITHOUT_QUORUM) for job in ("other", "")]
    assert answers == [[{}], [{"prod/db": 1}]]


@pytest.mark.parametrize(
    ("series", "clusters"),
    [
        ({}, {""}),
        (members("db", "3x5 stale", "3x5 stale"), {""}),
        (members("db", "0x40", "0x40"), set()),
        (
            members("db", "3x40", "3x40", ', cluster="a"') | members("db", "3x5 stale", "3x5 stale", ', cluster="b"'),
            {"b"},
        ),
    ],
    ids=["never scraped", "exporter gone", "scaled to 0", "one cluster gone"],
)
def test_missing_metrics_open_a_ticket(series: dict[str, str], clusters: set[str]) -> None:
    (answer,) = evaluate(EXPORTER, series, 15, fired("QuorateMetricsMissing", "cluster", "warning"))
    assert set(answer) == clusters


def test_a_scrape_without_honor_labels_opens_a_ticket() -> None:
    series = members("db", "3x40", "3x40", ', cluster="a", exported_namespace="shop"', "monitoring")
    series |= members("db", "3x40", "3x40", ', cluster="b"')
    (answer,) = evaluate(EXPORTER, series, 15, fired("QuorateMetricsMislabeled", "cluster", "warning"))
    assert set(answer) == {"a"}
