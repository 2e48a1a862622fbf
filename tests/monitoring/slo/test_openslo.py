"""Files in OpenSLO: what their indicators measure, by promtool, and what is refused."""

import json
from typing import Any

import pytest
from tests.monitoring.slo.evaluation import evaluate, needs_promtool, read

from quorate.errors import ConfigError
from quorate.monitoring.slo.objective import DAY
from quorate.monitoring.slo.rules import slo_groups


def source(query: str) -> dict[str, Any]:
    return {"metricSource": {"type": "Prometheus", "spec": {"query": query}}}


def ratio(counter: bool | None = True, **queries: str) -> dict[str, Any]:
    return {"ratioMetric": {"counter": counter, **{k: q if k == "rawType" else source(q) for k, q in queries.items()}}}


def document(kind: str, name: str, spec: dict[str, Any], **metadata: Any) -> dict[str, Any]:
    return {"apiVersion": "openslo/v1", "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def slo(name: str, sli: dict[str, Any], method: str = "Occurrences", **objective: Any) -> dict[str, Any]:
    return document(
        "SLO",
        name,
        {
            "service": "shop",
            "indicator": {"metadata": {"name": name}, "spec": sli},
            "budgetingMethod": method,
            "timeWindow": [{"duration": "4w", "isRolling": True}],
            "objectives": [{"target": 0.99, **objective}],
        },
    )


GOOD = ratio(good='sum(requests_total{code="200"})', total="requests_total")


@needs_promtool
def test_what_each_kind_of_indicator_measures() -> None:
    # For five of ten minutes a fifth of the requests fail. One process restarts meanwhile.
    series = {
        'requests_total{code="200", pod="a"}': "0+50x10 540+40x9",
        'requests_total{code="500", pod="a"}': "0x10 20+20x9",
        'requests_total{code="200", pod="b"}': "1000+50x10 40+40x9",
        "latency": "0.1x9 NaN 0.5x9",
        "healthy": "4x10 2x9",
        "members": "4x20",
        "success": "1x9 NaN 0.8x9",
    }
    rate = 'sum(rate(requests_total{code="%s"}[{{.window}}]))'
    alpha = {
        key: {"source": "prometheus", "queryType": "promql", "query": query}
        for key, query in (("good", rate % "200"), ("total", "sum(rate(requests_total[{{.window}}]))"))
    }
    expected = [
        (slo("good", GOOD), 0.1),
        (slo("bad", ratio(bad='requests_total{code="500"}', total="sum(requests_total)")), 0.1),
        (slo("none-good", ratio(good='requests_total{code="204"}', total="requests_total")), 1),
        (slo("gauges", ratio(False, good="healthy", total="members")), 20 / 84),
        (slo("raw", ratio(None, raw="success", rawType="success")), 0.1),
        (slo("lt", {"thresholdMetric": source("latency")}, op="lt", value=0.5), 0.5),
        (slo("lte", {"thresholdMetric": source("latency")}, op="lte", value=0.5), 0),
        (slo("gt", {"thresholdMetric": source("healthy")}, op="gt", value=2), 10 / 21),
        (slo("slices", GOOD, "Timeslices", timeSliceTarget=0.85, timeSliceWindow="1m"), 9 / 20),
        (slo("just-met", GOOD, "Timeslices", timeSliceTarget=0.8, timeSliceWindow=1), 0),
        (
            slo(
                "gauge-slices",
                ratio(False, good="healthy", total="members"),
                "Timeslices",
                timeSliceTarget=1,
                timeSliceWindow=1,
            ),
            10 / 21,
        ),
        (slo("slice-ratios", GOOD, "RatioTimeslices", timeSliceWindow="1m"), (9 * 0.2 + 0.1) / 20),
        (
            document(
                "SLO",
                "alpha",
                {
                    "budgetingMethod": "Occurrences",
                    "timeWindows": [{"count": 30, "unit": "Day"}],
                    "objectives": [{"target": 0.99, "ratioMetrics": alpha}],
                },
            )
            | {"apiVersion": "openslo/v1alpha"},
            0.1,
        ),
    ]
    groups = slo_groups(read(json.dumps([slo for slo, _ in expected])), default=None)
    measured, burn, _ = evaluate(
        groups, series, 10, "quorate:slo_error:ratio_1h", "quorate:slo_burn:rate_1h", "quorate:slo_budget_left:ratio"
    )
    assert burn == pytest.approx({name: share / 0.01 / 6 for name, share in measured.items()}, rel=0.1)
    assert measured == pytest.approx({slo["metadata"]["name"]: share for slo, share in expected}, abs=0.002)


def test_references_several_objectives_labels_and_disabled_alerts() -> None:
    referring = {"metricSource": {"metricSourceRef": "main", "spec": {"query": "success"}}}
    spec = {
        "indicatorRef": "sli",
        "budgetingMethod": "Occurrences",
        "objectives": [{"target": 0.9}, {"targetPercent": 99.9}],
        "alertPolicies": [{"alertPolicyRef": "night"}],
    }
    labels = {"cost-centre": ["x"], "team": ["a", "b"]}
    low, high = read(
        json.dumps(
            [
                document("SLO", "web", spec, labels=labels, annotations={"watch.quorate.dev/page": "false"}),
                document("SLI", "sli", {"ratioMetric": {"raw": referring, "rawType": "failure"}}),
                document("DataSource", "main", {"type": "Prometheus"}),
                document("Service", "shop", {}),
            ]
        )
    )
    assert [(o.name, o.target, o.period) for o in (low, high)] == [("web-0", 90, 30 * DAY), ("web-1", 99.9, 30 * DAY)]
    assert (low.pages, low.tickets, low.labels) == (False, True, (("cost_centre", "x"),))
    assert [warning.split()[1] for warning in low.warnings] == ["label", "alertPolicies", "raw"]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('"isRolling": true', '"isRolling": false', "spec.timeWindow[0]: calendar windows are not supported"),
        ('"isRolling": true', '"calendar": {"timeZone": "UTC"}', "calendar windows are not supported"),
        ('"4w"', '"1M"', "months and quarters have no fixed length"),
        ('"4w"', '"1d"', "use 7d to 90d"),
        ('"4w"', '"91d"', "use 7d to 90d"),
        ('"Prometheus"', '"Datadog"', "good.metricSource.type: Prometheus rules cannot query Datadog"),
        ('"type": "Prometheus"', '"metricSourceRef": "main"', "no DataSource is named main"),
        ("0.99", "99", "objectives[0].target: is a ratio: write 0.99, or targetPercent"),
        ("0.99", "0.9", 'can never fire: write 92.6 % or more, or annotate it with watch.quorate.dev/page: "false"'),
        ("0.99", '0.99, "targetPercent": 99', "write only one of target, targetPercent"),
        ("0.99", '0.99, "compositeWeight": 2', "a composite SLO"),
        ('"counter": true', '"conter": true', "ratioMetric.conter: unknown field (did you mean counter?)"),
        ('"counter": true', '"counter": null', "counter: is missing, and the query seems to read a counter"),
        ('"requests_total"', '"a_total + b_total"', "a counter must be a selector or its sum"),
        ('"requests_total"', '"sum(requests_total) by (pod)"', "so they never match"),
        (
            '"requests_total"',
            '"sum(rate(requests_total[5m]))"',
            "one query counts over a window and the other does not",
        ),
        ('"Occurrences"', '"Timeslices"', "timeSliceWindow: is missing"),
        ("openslo/v1", "openslo.com/v2alpha", "write openslo/v1 or openslo/v1alpha"),
        ('"SLO"', '"Service"', "no document of kind SLO"),
    ],
)
def test_what_is_refused(old: str, new: str, message: str) -> None:
    text = json.dumps(slo("web", GOOD))
    assert old in text
    with pytest.raises(ConfigError) as raised:
        read(text.replace(old, new))
    assert message in str(raised.value)


def test_a_slice_must_fit_the_shortest_window() -> None:
    with pytest.raises(ConfigError, match="write 1m to 5m"):
        read(json.dumps(slo("web", GOOD, "RatioTimeslices", timeSliceWindow="1h")))
