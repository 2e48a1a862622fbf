"""The alerting rules of an audit, and which of them would tell that a workload is in trouble."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

from quorate.checks.alerts.routing import Delivery, delivery, matcher_holds
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.drills.alerts.report import QUIET_SEVERITIES
from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.model.finding import Finding, undecided
from quorate.model.fix import Fix, ObjectRef
from quorate.monitoring.promql import Selector, selectors
from quorate.software.entry import catalogue

RULES = "prometheusrules.monitoring.coreos.com"
HEALTH = lazy_regex(
    r"kube_(?:statefulset|deployment)_status_(?:replicas_(?:ready|available|unavailable)|condition)"
    r"|kube_pod_(?:status_(?:ready|phase)|container_status_(?:ready|running))"
)
"""Metrics of kube-state-metrics that change whenever a member does not serve."""
USAGE = lazy_regex(r"kube_pod_container_resource_|kube_node_status_(?:capacity|allocatable)|container_")
"""Metrics of alerts about capacity, which read the state of pods only to count those that run."""
PLATFORM = lazy_regex(r"(?:kube|kubelet|node|container|apiserver|machine|quorate)_")
"""Metrics that the cluster has about itself."""
TARGET_LABELS = ("job", "service", "pod", "app", "instance", "container", "statefulset", "release", "cluster")
"""Labels by which a rule says whose metrics it means."""
RUNBOOK = lazy_regex(r"(?i)run_?book|play_?book|doc|wiki|remed|action|resolution|troubleshoot|sop")
"""In the key of an annotation that says what to do."""
AGGREGATION = lazy_regex(r"(?i)\b(?:sum|min|max|avg|count|group|absent|vector)\b")
KEEPS_NAMESPACE = lazy_regex(r"(?i)\bby\s*\([^)]*\bnamespace\b")


@dataclass(frozen=True, slots=True)
class AlertRule:
    """An alerting rule. `source`: its PrometheusRule, or its group in Prometheus. `reads`: also through recording rules."""

    rule: Obj
    source: ObjectRef
    source_labels: Mapping[str, str]
    reads: tuple[Selector, ...]

    @property
    def name(self) -> str:
        return str(self.rule["alert"])

    @property
    def runbook(self) -> str:
        """The link or the text that says what to do; "" if there is none."""
        notes = {key: str(value) for key, value in (self.rule.get("annotations") or {}).items() if value}
        named = (value for key, value in notes.items() if RUNBOOK.search(key))
        linked = (m[0] for key in ("description", "message") if (m := re.search(r"https?://\S+", notes.get(key, ""))))
        return next(named, "") or next(linked, "")

    def delivery(self, configuration: Obj, namespace: str) -> Delivery:
        """Return where Alertmanager sends it if it fires for a workload of this namespace."""
        expr, own = str(self.rule["expr"]), self.rule.get("labels") or {}
        kept = {"namespace": namespace} if KEEPS_NAMESPACE.search(expr) or not AGGREGATION.search(expr) else {}
        labels = {**kept, **{key: str(value) for key, value in own.items()}, "alertname": self.name}
        return delivery(configuration, {key: value for key, value in labels.items() if "{{" not in value})


@dataclass(frozen=True, slots=True)
class LoadedRules:
    """All rules that an audit knows.

    alerts    those that are meant to reach a person
    where     "loaded in Prometheus", "of the PrometheusRules"
    unknown   why there may be others; "" if there are none
    """

    groups: tuple[Obj, ...]
    alerts: tuple[AlertRule, ...]
    where: str
    unknown: str


def loaded_rules(scope: Scope) -> LoadedRules:
    """Return the rules of Prometheus if it has answered, else those of all PrometheusRules. Those of manifests always count."""
    return scope.cached("alerting rules", lambda: _load_rules(scope))


def _load_rules(scope: Scope) -> LoadedRules:
    loaded = scope.evidence.monitoring.groups
    sources: list[tuple[ObjectRef, Mapping[str, str], Obj]]
    sources = [(ObjectRef("RuleGroup", "", group["name"]), {}, group) for group in loaded or ()]
    for obj in scope.evidence.list(RULES) if loaded is None or not scope.is_live else ():
        groups = spec_of(obj).get("groups") or ()
        sources += [(ObjectRef.of(obj), labels_of(obj), group) for group in groups]
    rules = [(ref, labels, rule) for ref, labels, group in sources for rule in group.get("rules") or ()]
    recorded: dict[str, list[Obj]] = {}
    for _, _, rule in rules:
        recorded.setdefault(rule.get("record") or "", []).append(rule)
    alerts = tuple(
        AlertRule(rule, ref, labels, tuple(_reads(rule, recorded, set())))
        for ref, labels, rule in rules
        if rule.get("alert") and (rule.get("labels") or {}).get("severity") not in QUIET_SEVERITIES
    )
    where = "of the PrometheusRules" if loaded is None else "loaded in Prometheus"
    return LoadedRules(tuple(group for _, _, group in sources), alerts, where, _unknown(scope))


def _unknown(scope: Scope) -> str:
    monitoring, evidence = scope.evidence.monitoring, scope.evidence
    if monitoring.groups is not None or monitoring.rules_error:
        return monitoring.rules_error
    if not scope.is_live:
        return "manifests do not show which alerting rules are loaded"
    if message := evidence.why_unread(RULES):
        return f"{RULES}: {message}"
    return "" if evidence.list(RULES) else "no PrometheusRule was found, and no Prometheus was asked for its rules"


def unread_rules(scope: Scope) -> Iterator[Finding]:
    """Yield that the rules are not known, the same for all namespaces; for manifests only if Prometheus was asked."""
    reason, was_asked = loaded_rules(scope).unknown, bool(scope.evidence.monitoring.rules_error)
    if reason and (scope.is_live or was_asked):
        yield undecided("", reason, Fix("" if was_asked else "add --prometheus URL"))


def _reads(rule: Obj, recorded: Mapping[str, Sequence[Obj]], seen: set[str]) -> Iterator[Selector]:
    """A matcher on a recorded series holds for the series of which it is made, too."""
    with suppress(IndexError, ValueError):  # Prometheus would not load it
        for selector in selectors(str(rule.get("expr") or "")):
            if not selector.metric or selector.metric not in recorded:
                yield selector
            elif selector.metric not in seen:
                seen.add(selector.metric)
                inner = (s for recording in recorded[selector.metric] for s in _reads(recording, recorded, seen))
                yield from (Selector(s.metric, (*s.matchers, *selector.matchers)) for s in inner)


def covering_alerts(workload: AuditedWorkload) -> list[AlertRule]:
    """Return the alerts that read the state of the application's members, or its own metrics."""
    subjects = [_Subject(peer) for peer in workload.peers]
    alerts = (a for a in loaded_rules(workload.scope).alerts if not any(USAGE.match(s.metric) for s in a.reads))
    return [a for a in alerts if any(s.is_read_by(selector, a) for s in subjects for selector in a.reads)]


class _Subject:
    """A workload as metrics name it."""

    def __init__(self, workload: AuditedWorkload) -> None:
        ref, application = workload.ref, workload.application
        self.workload, self.kind = workload, "" if workload.is_equivalent else ref.kind.lower()
        made_up = f"{ref.name}-0" if ref.kind == "StatefulSet" else f"{ref.name}-5d8f7c9b6d-x2x7q"
        pods = [name_of(p) for p in workload.pods[:3]] or [made_up]
        self.labels = {"namespace": [ref.namespace], "pod": pods, "statefulset": [ref.name], "deployment": [ref.name]}
        names = [ref.name, *(name_of(s) for s in workload.services)]
        self.names = {*names, *pods, *(f"{ref.namespace}/{name}" for name in names)}
        images = application.recognised.configuration.images if application is not None else ()
        software = application.software.id if application is not None and application.is_known else ""
        self.words = {w for text in (*images[:1], software) for w in re.split(r"[-_.]", text) if len(w) > 2}

    def is_read_by(self, selector: Selector, alert: AlertRule) -> bool:
        metric = selector.metric
        if PLATFORM.match(metric):
            is_of_its_kind = metric.startswith(("kube_pod_", f"kube_{self.kind}_"))
            return is_of_its_kind and bool(HEALTH.fullmatch(metric)) and self._fits(selector, self.labels)
        if not self._fits(selector, {"namespace": self.labels["namespace"]}):
            return False
        targets = [(op, value) for label, op, value in selector.matchers if label in TARGET_LABELS and op[0] == "="]
        if any(self._is_named(op, value) for op, value in targets):
            return True
        word = metric.partition("_")[0]
        prefix = next((name for e in catalogue().values() if word in e.server.metrics for name in e.server.names), word)
        is_of_its_software = len(prefix) > 3 and any(w.startswith(prefix) or prefix.startswith(w) for w in self.words)
        return is_of_its_software or self._is_shipped_with(alert)

    def _fits(self, selector: Selector, labels: Mapping[str, Sequence[str]]) -> bool:
        return all(
            any(matcher_holds(actual, operator, value) is not False for actual in labels[label])
            for label, operator, value in selector.matchers
            if label in labels
        )

    def _is_named(self, operator: str, value: str) -> bool:
        """A pattern that fits any name names nothing. Jobs are often called like the workload, with a suffix."""
        if operator == "=":
            return any(value == name or value.startswith(f"{name}-") for name in self.names)
        return not matcher_holds("?", operator, value) and any(matcher_holds(n, operator, value) for n in self.names)

    def _is_shipped_with(self, alert: AlertRule) -> bool:
        """Whether its PrometheusRule has the labels that name the workload's application."""
        own = self.workload.pod_labels
        keys = [k for k in ("app", "app.kubernetes.io/name", "app.kubernetes.io/instance") if k in alert.source_labels]
        is_beside = alert.source.namespace == self.workload.namespace
        return is_beside and bool(keys) and all(own.get(key) == alert.source_labels[key] for key in keys)
