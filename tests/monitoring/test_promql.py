"""What PromQL expressions read, and how far they look back."""

import re

import pytest

from quorate.kube.clock import HOUR, MINUTE
from quorate.monitoring.alerting import Rule, rules
from quorate.monitoring.promql import Selector, lookback, selectors


@pytest.mark.parametrize(
    ("expr", "found"),
    [
        ("up", [Selector("up")]),
        (
            'up{job="a}", node=~"n\\\\.1|x"} == 0 # up{',
            [Selector("up", (("job", "=", "a}"), ("node", "=~", r"n\.1|x")))],
        ),
        ("sum by (up) (rate(a:b[5m])) / on (x) group_left c", [Selector("a:b"), Selector("c")]),
        ("count without(x) (y) > bool 1e3 * -Inf", [Selector("y")]),
        ("topk(3, a) unless on() absent(b offset 5m)", [Selector("a"), Selector("b")]),
        ("max_over_time((a > 1)[1h:5m]) and c", [Selector("a"), Selector("c")]),
        (
            '{__name__="a", b!="c"} + {"d.e"} + {__name__=~"f.*"}',
            [Selector("a", (("b", "!=", "c"),)), Selector("d.e"), Selector("", (("__name__", "=~", "f.*"),))],
        ),
        ("vector(1)", []),
        ("holt_winters(a[1h], 0.3, 0.3)", [Selector("a")]),
        ("range_median(a)", [Selector("", (("__name__", "=~", ".+"),))]),  # MetricsQL
    ],
)
def test_the_selectors_of_an_expression(expr: str, found: list[Selector]) -> None:
    assert list(selectors(expr)) == found


@pytest.mark.parametrize("rule", rules(), ids=lambda rule: rule.alert)
def test_the_selectors_of_our_rules(rule: Rule) -> None:
    metrics = set(re.findall(r"\b(?:kube|quorate|kubelet|etcd|velero)_\w+|ALERTS", re.sub(r'"[^"]*"', "", rule.expr)))
    assert {selector.metric for selector in selectors(rule.expr)} == metrics


@pytest.mark.parametrize(
    ("expr", "back"),
    [
        ("a", 0),
        ("rate(a[5m]) > rate(a[1h30m])", 90 * MINUTE),
        ("max_over_time(a[15m] offset 15m)", 30 * MINUTE),
        ("max_over_time(rate(a[1h])[1d:5m])", 25 * HOUR),
    ],
)
def test_how_far_an_expression_looks_back(expr: str, back: int) -> None:
    assert lookback(expr) == back
