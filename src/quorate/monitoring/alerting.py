"""The alerting and recording rules that Quorate prints, with the label `statefulset` that joins them."""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import lru_cache
from importlib import resources
from textwrap import dedent, indent
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.clock import SECOND, Duration
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promql import duration_text

# Adds the label `statefulset` to series about pods, claims and budgets, so that alerts can be grouped and inhibited by it.
#
# Expressions write `with_set_of_pod(X)`, `with_set_of_claim(X)` or `with_set_of_budget(X)`. Each becomes plain PromQL with the
# same series and values as X. A series that belongs to no StatefulSet stays as it is.

# Five minutes bridge the time in which a member is replaced, or its set is created again: a label that changes restarts "for".
# With exported_pod, the scrape does not honor labels, and `pod` names kube-state-metrics itself.
_OWNERS = """\
max by (cluster, namespace, pod, statefulset) (label_replace(
  max_over_time(kube_pod_owner{owner_kind="StatefulSet", exported_pod="", job="kube-state-metrics"}[5m]),
  "statefulset", "$1", "owner_name", "(.*)"
))"""
_OF_POD = f"topk by (cluster, namespace, pod) (1, {_OWNERS})"
_JOINS = {
    "pod": f"(\nSERIES\n)\n* on (cluster, namespace, pod) group_left (statefulset) {_OF_POD}",
    "claim": f"""\
(
SERIES
)
* on (cluster, namespace, persistentvolumeclaim) group_left (statefulset) topk by (cluster, namespace, persistentvolumeclaim) (1,
  max by (cluster, namespace, persistentvolumeclaim, statefulset) (
    max_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info{{job="kube-state-metrics"}}[5m])
{indent(f"* on (cluster, namespace, pod) group_left (statefulset) {_OF_POD}", "    ")}
  )
)""",
    # kube-state-metrics does not tell which pods a budget selects. Charts name it as the set, some with a suffix.
    "budget": """\
label_replace(
SERIES,
  "statefulset", "$1", "poddisruptionbudget", "(.*?)(-pdb|-budget)?"
)
and on (cluster, namespace, statefulset) max_over_time(kube_statefulset_replicas{job="kube-state-metrics"}[5m])""",
}
_CALL = r"with_set_of_(pod|claim|budget)\("


def expand(expr: str) -> str:
    """Return the expression as plain PromQL."""
    call = re.search(_CALL, expr)
    if call is None:
        return expr
    end = _closing(expr, call.end())
    series = indent(dedent(expr[call.end() : end]).strip("\n").rstrip(), "  ")
    joined = f"{_JOINS[call[1]].replace('SERIES', series)}\nor ignoring (statefulset) (\n{series}\n)"
    before, after = expr[: call.start()], expr[end + 1 :]
    if not before and not after:
        return joined
    line = before.rpartition("\n")[2]
    margin = line[: len(line) - len(line.lstrip())]
    return expand(f"{before}(\n{indent(joined, margin + '  ')}\n{margin}){after}")


def _closing(expr: str, start: int) -> int:
    """Return the position of the parenthesis that closes the one before `start`. Those in strings must be balanced."""
    depth = 1
    for position in range(start, len(expr)):
        depth += {"(": 1, ")": -1}.get(expr[position], 0)
        if not depth:
            return position
    raise ValueError(f"a parenthesis is not closed: {expr}")


# Alerting rules: those of the runbook, of the kubernetes-mixin, and Quorate's own for problems that these miss.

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


# Recording rules about StatefulSets, on which objectives, alerts and dashboards build.
#
# Each aggregates by `max`, so that two kube-state-metrics at once do no harm, and keeps `cluster`, so that a healthy set does
# not hide a lost one of the same name.

INTERVAL = 30 * SECOND
SET = "cluster, namespace, statefulset"
"""The labels that identify a StatefulSet."""
WANTED, WITHOUT_QUORUM, WITHOUT_MEMBER = (
    "quorate:members_wanted:min15m",
    "quorate:without_quorum:bool",
    "quorate:without_member:bool",
)


def quoted(text: str) -> str:
    """Return a string of PromQL."""
    return json.dumps(text, ensure_ascii=False)


def of_job(metric: str, job: str, *matchers: str) -> str:
    """Return a selector for a metric of kube-state-metrics; "" is any job."""
    inside = ", ".join([*matchers, *([f"job={quoted(job)}"] if job else [])])
    return f"{metric}{{{inside}}}" if inside else metric


def group(name: str, interval: Duration, rules: list[Obj]) -> Obj:
    return {"name": name, "interval": duration_text(interval), "rules": rules}


def recording_groups(job: str = JOB, interval: Duration = INTERVAL) -> list[Obj]:
    """Return the groups, as a rule file has them under `groups`.

    The members wanted are the fewest of the last 15 minutes, and a younger set has none: a first start, a start from 0 and a
    growth are no outage.
    """
    replicas = of_job("kube_statefulset_replicas", job)
    ready = f"max by ({SET}) ({of_job('kube_statefulset_status_replicas_ready', job)})"
    owner = of_job("kube_pod_owner", job, 'owner_kind="StatefulSet"')
    rules = {
        WANTED: f"max by ({SET}) (min_over_time({replicas}[15m]))\n"
        f"  and max by ({SET}) (max_over_time({replicas}[15m] offset 15m))",
        WITHOUT_QUORUM: f"{ready}\n  < bool floor(({WANTED} > 0) / 2) + 1",
        WITHOUT_MEMBER: f"({ready} < bool 1)\n  and {WANTED} > 0",
        "quorate:pod_owner:info": "max by (cluster, namespace, pod, statefulset) (\n"
        f'  label_replace({owner}, "statefulset", "$1", "owner_name", "(.*)")\n)',
    }
    return [group("quorate-recordings", interval, [{"record": name, "expr": expr} for name, expr in rules.items()])]
