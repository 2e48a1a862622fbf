"""Evaluate generated rules with `promtool test rules`, on samples every 30 s."""

from collections.abc import Mapping, Sequence

import pytest
from tests.programs import program

from quorate.kube import Obj
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.rule_engine import EngineTask
from quorate.monitoring.slo.files import objectives_in
from quorate.monitoring.slo.objective import Objective

needs_promtool = pytest.mark.skipif(program("promtool") is None, reason="no promtool here")
Answer = dict[str, float]
"""Values by the label values of their series, in the order of the label names and joined by "/", e.g. "prod/db"."""


def evaluate(groups: Sequence[Obj], series: Mapping[str, str], minutes: float, *queries: str) -> list[Answer]:
    """Return the answers after so many minutes. The groups become one, as promtool takes them in any order."""
    merged = {"name": "all", "rules": _needed([rule for group in groups for rule in group["rules"]], " ".join(queries))}
    (result,) = Promtool()([EngineTask((merged,), series, int(minutes * 2) + 1, 30, queries)])
    assert not result.failed_rules, result.failed_rules
    answers = []
    for samples in result.answers:
        assert not isinstance(samples, str), samples
        answers.append({"/".join(v for k, v in sorted(labels.items()) if k != "__name__"): x for labels, x in samples})
        assert len(answers[-1]) == len(samples)
    return answers


def _needed(rules: list[Obj], read: str) -> list[Obj]:
    """Leave out the rules that the queries do not depend on, which would take most of the time."""
    kept = []
    for rule in reversed(rules):
        if (rule.get("record") or rule["alert"]) in read:
            kept.append(rule)
            read += rule["expr"]
    return kept[::-1]


def fired(alert: str, by: str = "statefulset", severity: str = "critical") -> str:
    """Return a query for the number of evaluations at which the alert has fired."""
    return f'sum by ({by}) (count_over_time(ALERTS{{alertname="{alert}", alertstate="firing", severity="{severity}"}}[9d]))'


def members(name: str, wanted: str, ready: str, more: str = "", namespace: str = "prod") -> dict[str, str]:
    labels = f'{{job="kube-state-metrics", namespace="{namespace}", statefulset="{name}"{more}}}'
    return {f"kube_statefulset_replicas{labels}": wanted, f"kube_statefulset_status_replicas_ready{labels}": ready}


def read(text: str) -> tuple[Objective, ...]:
    return objectives_in([("slos.yaml", text)])
