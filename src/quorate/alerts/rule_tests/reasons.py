"""Why a rule cannot be tested, and why it may fire in no drill."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches

from quorate.alerts.rule_tests import synthetic
from quorate.drills.alerts.evaluation import has_job
from quorate.drills.alerts.rule import AlertRule
from quorate.drills.alerts.series import accepts, series_labels
from quorate.drills.sampling import JOB, KUBELET_JOB, UP, known_metrics
from quorate.monitoring.promql import Selector, selector_text
from quorate.software.entry import catalogue

MAX_LOOKBACK_DAYS = 8
EXPORTERS = {
    "kube_": JOB,
    "kubelet_": KUBELET_JOB,
    "etcd_": "etcd",
    "velero_": "velero",
    "quorate_": "quorate watch",
    "node_": "node-exporter",
    "container_": "cAdvisor",
    "machine_": "cAdvisor",
    "apiserver_": "kube-apiserver",
    "aggregator_": "kube-apiserver",
    "scheduler_": "kube-scheduler",
    "workqueue_": "kube-controller-manager",
    "rest_client_": "the control plane",
    "storage_operation_": "the control plane",
    "kubernetes_": "the control plane",
    "csi_": "the CSI sidecars",
    "prometheus_operator_": "the Prometheus operator",
    "prometheus_": "Prometheus",
    "alertmanager_": "Alertmanager",
    "grafana_": "Grafana",
    "probe_": "blackbox-exporter",
    "ALERTS": "other alerts",
}
"""Prefix of a metric -> where it is from. The longest prefix counts."""


def available() -> frozenset[str]:
    """Return the metrics that drills have."""
    return known_metrics() | synthetic.METRICS


def exporter_of(metric: str) -> str:
    if ":" in metric:
        return "a recording rule that was not given"
    exporters = {f"{word}_": who for e in catalogue().values() for word, who in e.server.metrics.items()} | EXPORTERS
    prefix = max((p for p in exporters if metric.startswith(p)), key=len, default=None)
    return exporters[prefix] if prefix else "another exporter"


def jobs_of(rules: Iterable[AlertRule]) -> dict[str, str]:
    """Return for each exporter whose job label varies the one that most rules select."""
    votes: dict[str, Counter[str]] = {exporter: Counter() for exporter in (JOB, "etcd", "velero")}
    for selector in (s for rule in rules for s in rule.inputs if s.metric in available()):
        exporter = JOB if selector.metric.startswith("quorate_") else exporter_of(selector.metric)
        for label, operator, wanted in selector.matchers:
            if label == "job" and operator in ("=", "=~") and exporter in votes:
                job = re.sub(r"\.[*+]|[()^$]", "", wanted.partition("|")[0])
                job = exporter if accepts(operator, wanted, exporter) else job
                votes[exporter][job] += re.fullmatch(r"[\w/.-]+", job) is not None
    return {exporter: jobs.most_common(1)[0][0] if jobs.total() else exporter for exporter, jobs in votes.items()}


def missing(rule: AlertRule, jobs: Mapping[str, str]) -> dict[str, str]:
    """Return what the rule reads and no drill has, each with where it is from."""
    out = {}
    for selector in rule.inputs:
        if re.fullmatch(r"kube_\w+_(labels|annotations)", selector.metric) and selector not in rule.required:
            continue  # an exemption by a label, which no object here has
        if selector.metric == "ALERTS" and ("alertname", "=", rule.name) in selector.matchers:
            continue  # its own, with which it keeps firing
        if not selector.metric:
            out[selector_text(selector)] = "a pattern for metrics"
        elif selector.metric not in available():
            out[selector.metric] = exporter_of(selector.metric)
        elif selector.metric == UP and not any(has_job(selector, job) for job in (jobs[JOB], KUBELET_JOB)):
            out[selector_text(selector)] = "another job"
    return out


def misspelling(metrics: Iterable[str], recorded: Iterable[str]) -> str:
    """Return a sentence about the first metric that is a letter or two from one that exists; "" if none is."""
    for metric in metrics:
        for similar in get_close_matches(metric, [*available(), *recorded], n=1, cutoff=0.94):
            if re.sub(r"\d+[a-z]?", "", similar) != re.sub(r"\d+[a-z]?", "", metric):  # not another window
                return f"unknown metric {metric}: did you mean {similar}?"
    return ""


def too_long(rule: AlertRule) -> str:
    days = max(rule.history(rule.step()), rule.hold) / 86400
    return f"it needs {days:.0f} days of samples; the limit is {MAX_LOOKBACK_DAYS}" if days > MAX_LOOKBACK_DAYS else ""


def unmatched(selector: Selector, series: Sequence[str]) -> str:
    """Return why the selector finds none of these series of its metric; "" if it finds one."""
    if not series:
        return f"no drill has a series of {selector.metric}"
    left = [series_labels(name) for name in series]
    for label, operator, wanted in selector.matchers:
        found = [labels for labels in left if accepts(operator, wanted, labels.get(label, ""))]
        if not found:
            values = sorted({labels[label] for labels in left if label in labels})
            if not values:
                names = sorted({name for labels in left for name in labels} - {"job", "instance"})
                return f"{selector.metric} has no label {label} here ({_choice(label, names)})"
            return f'no series of {selector.metric} has {label}{operator}"{wanted}" ({_choice(wanted, values)})'
        left = found
    return ""


def _choice(wanted: str, known: list[str]) -> str:
    similar = [name for name in known if name.lower() == wanted.lower()] or get_close_matches(wanted, known, 1, 0.8)
    return f"did you mean {similar[0]}?" if similar else f"found: {', '.join(known[:6])}{', ...' * (len(known) > 6)}"
