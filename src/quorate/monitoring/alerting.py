"""Alerting rules: those of the runbook, of the kubernetes-mixin, and Quorate's own for problems that these miss."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import lru_cache
from importlib import resources
from typing import Any

from quorate.kube import go_yaml
from quorate.kube.lazy_regex import lazy_regex
from quorate.monitoring.set_label import expand

SETS = ("source", "mixin", "quorate")
"""The files in `rules/`, in the order of the output."""
JOB = "kube-state-metrics"
"""The job label in the selectors of the mixin's rules."""
PAGES = "docs/alerts"
"""Folder of the alerts' runbook pages in this repository."""

_JOB = lazy_regex(r'(, )?job="kube-state-metrics"')


@dataclass(frozen=True, slots=True)
class Rule:
    """One alerting rule.

    set             name of its file in `rules/`
    for_            Prometheus' "for", e.g. "15m"
    needs_quorate   whether it uses metrics that only Quorate exports
    """

    set: str
    group: str
    alert: str
    expr: str
    for_: str
    severity: str
    summary: str
    description: str
    needs_quorate: bool


@lru_cache(maxsize=1)
def rules() -> tuple[Rule, ...]:
    out = []
    for name in SETS:
        text = resources.files("quorate.monitoring.rules").joinpath(f"{name}.yaml").read_text(encoding="utf-8")
        document = go_yaml.load(text)
        for rule in document["rules"]:
            out.append(
                Rule(
                    name,
                    document["group"],
                    rule["alert"],
                    expand(rule["expr"].rstrip()),
                    rule["for"],
                    rule["severity"],
                    rule["summary"],
                    rule["description"],
                    rule.get("needs") == "quorate",
                )
            )
    return tuple(out)


def select_rules(
    sets: Iterable[str] = SETS, only: Iterable[str] = (), *, plain: bool = False, job: str = JOB
) -> tuple[Rule, ...]:
    """Return the rules of these sets.

    only    patterns for alert names, e.g. "Kube*"; empty: all rules
    plain   omit rules that need metrics which kube-state-metrics does not have
    job     the job label in the selectors; "": select any job

    Raises ValueError if no rule remains, or if a pattern matches no rule.
    """
    candidates = [rule for rule in rules() if rule.set in set(sets) and not (plain and rule.needs_quorate)]
    patterns = list(only)
    for pattern in patterns:
        if not any(fnmatchcase(rule.alert, pattern) for rule in candidates):
            raise ValueError(f"no rule is named {pattern}")
    selected = [rule for rule in candidates if not patterns or any(fnmatchcase(rule.alert, p) for p in patterns)]
    if not selected:
        raise ValueError("no rule remains")
    return tuple(replace(rule, expr=with_job(rule.expr, job)) for rule in selected)


def with_job(expr: str, job: str) -> str:
    if job == JOB:
        return expr
    quoted = job.replace("\\", "\\\\").replace('"', '\\"')
    return _JOB.sub(lambda match: f'{match[1] or ""}job="{quoted}"' if job else "", expr)


def rule_groups(rules: Iterable[Rule], runbooks: str = "") -> dict[str, Any]:
    """Return the contents of a Prometheus rule file, which are also the spec of a PrometheusRule.

    `runbooks` is the URL that serves the pages of docs/alerts. Without it the rules have the annotation `runbook` with the path of
    the page instead of `runbook_url`.
    """
    groups: dict[str, list[dict[str, Any]]] = {}
    for rule in rules:
        groups.setdefault(rule.group, []).append(
            {
                "alert": rule.alert,
                "expr": rule.expr,
                "for": rule.for_,
                "labels": {"severity": rule.severity},
                "annotations": {
                    "summary": rule.summary,
                    "description": rule.description,
                    **runbook_annotation(rule.alert, runbooks),
                },
            }
        )
    return {"groups": [{"name": name, "rules": entries} for name, entries in groups.items()]}


def runbook_annotation(alert: str, runbooks: str) -> dict[str, str]:
    page = f"{alert}.md"
    return {"runbook_url": f"{runbooks.rstrip('/')}/{page}"} if runbooks else {"runbook": f"{PAGES}/{page}"}


def prometheus_rule(
    rules: Iterable[Rule], name: str, namespace: str = "", labels: dict[str, str] | None = None, runbooks: str = ""
) -> dict[str, Any]:
    """Return a PrometheusRule, the custom resource of the Prometheus operator."""
    meta: dict[str, Any] = {"name": name}
    if namespace:
        meta["namespace"] = namespace
    if labels:
        meta["labels"] = labels
    return {
        "apiVersion": "monitoring.coreos.com/v1",
        "kind": "PrometheusRule",
        "metadata": meta,
        "spec": rule_groups(rules, runbooks),
    }


def to_yaml(document: dict[str, Any]) -> str:
    return go_yaml.dump(document)
