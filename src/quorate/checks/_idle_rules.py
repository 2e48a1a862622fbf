"""Rules that are meant to keep members apart, but select no pod."""

from collections.abc import Iterator
from difflib import SequenceMatcher

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.spread_rules import SpreadRule, rules_of
from quorate.audit.resources import DEPLOYMENTS, PODS, SETS
from quorate.audit.scope import Scope
from quorate.kube import Obj
from quorate.kube.selectors import matches
from quorate.model.workload import pod_labels

SIMILAR = 0.75
"""From this ratio of difflib on, one word is taken for a misspelling of the other."""


def idle_rules(workload: AuditedWorkload) -> list[SpreadRule]:
    """Return the rules that select no pod, unless another one does their work, or they name another application."""
    rules = [r for r in rules_of(workload.pod_spec) if r.looks_at(workload)]
    working = [r for r in rules if r.selects(workload)]
    suspects = (
        r
        for r in rules
        if not any(w.key == r.key and w.is_required >= r.is_required for w in working)
        and (r.is_constraint or _resembles(r.term.get("labelSelector"), workload.pod_labels))
    )
    return [r for r in suspects if not _is_for_others(r, workload.scope)]


def _is_for_others(rule: SpreadRule, scope: Scope) -> bool:
    if rule.term.get("namespaceSelector") is not None or len(rule.term.get("namespaces") or ()) > 1:
        return True
    return any(matches(rule.term.get("labelSelector"), labels) for labels in _labels_in(scope))


def _labels_in(scope: Scope) -> Iterator[dict[str, str]]:
    for resource in (SETS, DEPLOYMENTS, "daemonsets.apps", "replicasets.apps", "jobs.batch"):
        yield from map(pod_labels, scope.list(resource))
    yield from (p["metadata"].get("labels") or {} for p in scope.list(PODS))


def _resembles(selector: Obj | None, labels: dict[str, str]) -> bool:
    """Whether the selector is absent, or each value that it asks for is nearly that of one of the labels."""
    if selector is None:
        return True
    wanted = [[v] for v in (selector.get("matchLabels") or {}).values()]
    wanted += [e["values"] for e in selector.get("matchExpressions") or () if e["operator"] == "In"]
    return bool(wanted) and all(
        any(_is_similar(value, own) for value in values for own in labels.values()) for values in wanted
    )


def _is_similar(one: str, other: str) -> bool:
    short, long = sorted((one.lower(), other.lower()), key=len)
    return f"-{short}-" in f"-{long}-" or SequenceMatcher(None, short, long).ratio() >= SIMILAR
