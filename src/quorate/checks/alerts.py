"""Checks that an outage fires an alert, and that the alert has a runbook."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Literal

from quorate.checks.check import check
from quorate.checks.scope import AuditedWorkload, Scope, command_for
from quorate.checks.trial import Trial, built_in_drill
from quorate.drills.alerts.alert import QUIET_SEVERITIES, Alert
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import TO_FILE, Command, Syntax, get, kubectl, quorate
from quorate.model.finding import Finding, Observed, Proof, Simulated, refuted, undecided
from quorate.model.fix import Fix, Manual, ObjectRef
from quorate.model.wording import short_duration
from quorate.monitoring.alerting import rule_groups, rules
from quorate.monitoring.promql import Selector, selectors
from quorate.software.entry import catalogue

# Alertmanager's routing tree: which receivers get an alert.

MATCHER = lazy_regex(r'"?([^\s{},=!~"]+)"?\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^,}]*))')
"""One of Alertmanager's matchers: severity=~"critical|warning", or without the quotes."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """Where an alert is routed. `sends` is "perhaps" if that depends on labels that only the firing alert has."""

    sends: Literal["yes", "no", "perhaps"]
    receivers: tuple[str, ...]


def delivery(configuration: Obj, labels: Mapping[str, str]) -> Delivery:
    """Route an alert as Alertmanager does (dispatch/route.go). A label that is not given may have any value, or none."""
    sending = {
        receiver.get("name")
        for receiver in configuration.get("receivers") or ()
        if any(key.endswith("_configs") and value for key, value in receiver.items())
    }
    possible = _ends(configuration.get("route") or {}, labels, "")
    reached = [not sending.isdisjoint(receivers) for receivers in possible]
    names = {name for receivers in possible for name in receivers}
    sends: Literal["yes", "no", "perhaps"] = "yes" if all(reached) else "perhaps" if any(reached) else "no"
    return Delivery(sends, tuple(sorted(names & sending if sends == "yes" else names)))


def _ends(route: Obj, labels: Mapping[str, str], inherited: str) -> set[frozenset[str]]:
    """Return each possible set of receivers of an alert that matches this route."""
    receiver = str(route.get("receiver") or inherited)
    ended: set[frozenset[str]] = set()
    continuing: set[frozenset[str]] = {frozenset()}
    for child in route.get("routes") or ():
        results = [_holds(labels.get(name), operator, value) for name, operator, value in _matchers(child)]
        if False in results:
            continue
        below = _ends(child, labels, receiver)
        matched = {before | own for before in continuing for own in below}
        unmatched = continuing if None in results else set()
        ended |= set() if child.get("continue") else matched
        continuing = _fewer(unmatched | (matched if child.get("continue") else set()))
    return ended | {receivers or frozenset({receiver}) for receivers in continuing}


def _fewer(possible: set[frozenset[str]]) -> set[frozenset[str]]:
    """Drop the sets that are unions of others: many routes with `continue` would produce too many."""
    return {s for s in possible if not s or s != frozenset().union(*(other for other in possible if other < s))}


def _matchers(route: Obj) -> Iterator[tuple[str, str, str]]:
    yield from ((name, "=", str(value)) for name, value in (route.get("match") or {}).items())
    yield from ((name, "=~", str(value)) for name, value in (route.get("match_re") or {}).items())
    for text in route.get("matchers") or ():
        for name, operator, quoted, bare in MATCHER.findall(str(text)):
            yield name, operator, re.sub(r'\\([\\"])', r"\1", quoted) or bare.strip()


def _holds(actual: str | None, operator: str, value: str) -> bool | None:
    return None if actual is None else matcher_holds(actual, operator, value)


def matcher_holds(actual: str, operator: str, value: str) -> bool | None:
    """Whether a label's value satisfies a matcher of Prometheus or Alertmanager; None for a pattern that Python cannot read."""
    try:
        is_equal = re.fullmatch(value, actual) is not None if "~" in operator else actual == value
    except re.error:
        return None
    return is_equal != operator.startswith("!")


# The alerting rules of an audit, and which of them cover a workload.

RULES = "prometheusrules.monitoring.coreos.com"
HEALTH = lazy_regex(
    r"kube_(?:statefulset|deployment)_status_(?:replicas_(?:ready|available|unavailable)|condition)"
    r"|kube_pod_(?:status_(?:ready|phase)|container_status_(?:ready|running))"
)
"""Metrics of kube-state-metrics that change when a pod is unavailable."""
USAGE = lazy_regex(r"kube_pod_container_resource_|kube_node_status_(?:capacity|allocatable)|container_")
"""Metrics of alerts about capacity, which read the state of pods only to count those that run."""
PLATFORM = lazy_regex(r"(?:kube|kubelet|node|container|apiserver|machine|quorate)_")
"""Metrics of the cluster's own components."""
TARGET_LABELS = ("job", "service", "pod", "app", "instance", "container", "statefulset", "release", "cluster")
"""Labels by which a rule selects a scrape target."""
RUNBOOK = lazy_regex(r"(?i)run_?book|play_?book|doc|wiki|remed|action|resolution|troubleshoot|sop")
"""Matches the key of an annotation that holds a runbook."""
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
        """The link or text of its runbook; "" if there is none."""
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

    alerts    those whose severity notifies someone
    where     "loaded in Prometheus", "in the PrometheusRules"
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
    where = "in the PrometheusRules" if loaded is None else "loaded in Prometheus"
    return LoadedRules(tuple(group for _, _, group in sources), alerts, where, _unknown(scope))


def _unknown(scope: Scope) -> str:
    monitoring, evidence = scope.evidence.monitoring, scope.evidence
    if monitoring.groups is not None or monitoring.rules_error:
        return monitoring.rules_error
    if not scope.is_live:
        return "manifests do not show which alerting rules are loaded"
    if message := evidence.why_unread(RULES):
        return f"{RULES}: {message}"
    return "" if evidence.list(RULES) else "no PrometheusRule was found, and --prometheus was not given"


def unread_rules(scope: Scope) -> Iterator[Finding]:
    """Yield one unknown result for all namespaces if the rules were not read; for manifests only with --prometheus."""
    reason, was_asked = loaded_rules(scope).unknown, bool(scope.evidence.monitoring.rules_error)
    if reason and (scope.is_live or was_asked):
        yield undecided("", reason, Fix("" if was_asked else "add --prometheus URL"))


def _reads(rule: Obj, recorded: Mapping[str, Sequence[Obj]], seen: set[str]) -> Iterator[Selector]:
    """A matcher on a recorded series also applies to its source series."""
    with suppress(IndexError, ValueError):  # Prometheus would not load it
        for selector in selectors(str(rule.get("expr") or "")):
            if not selector.metric or selector.metric not in recorded:
                yield selector
            elif selector.metric not in seen:
                seen.add(selector.metric)
                inner = (s for recording in recorded[selector.metric] for s in _reads(recording, recorded, seen))
                yield from (Selector(s.metric, (*s.matchers, *selector.matchers)) for s in inner)


def covering_alerts(workload: AuditedWorkload) -> list[AlertRule]:
    """Return the alerts that query the readiness of the application's pods, or its own metrics."""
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
        """A pattern that matches everything selects no target. A job is often named after the workload, with a suffix."""
        if operator == "=":
            return any(value == name or value.startswith(f"{name}-") for name in self.names)
        return not matcher_holds("?", operator, value) and any(matcher_holds(n, operator, value) for n in self.names)

    def _is_shipped_with(self, alert: AlertRule) -> bool:
        """Whether its PrometheusRule has the labels that name the workload's application."""
        own = self.workload.pod_labels
        keys = [k for k in ("app", "app.kubernetes.io/name", "app.kubernetes.io/instance") if k in alert.source_labels]
        is_beside = alert.source.namespace == self.workload.namespace
        return is_beside and bool(keys) and all(own.get(key) == alert.source_labels[key] for key in keys)


# Simulate a long outage of one pod, and evaluate the rules with promtool.

DRILL = "registry-down"
"""It lasts longer than the 15 minutes that the usual rules wait, and no node fails in it."""
SITUATION = "a pod is down for 18m"


RULE_FILE = Syntax('"$RULE_FILE"')


def firing_alerts(trial: Trial, groups: Sequence[Obj]) -> list[Alert]:
    """Return the alerts that would notify someone, earliest first. Raises RehearsalError, also without promtool."""
    drill = built_in_drill(DRILL)
    numbered = [
        {"name": str(number), "rules": [rule for rule in group.get("rules") or () if _is_replayed(rule)]}
        for number, group in enumerate(groups)
    ]
    alerts = trial.simulator.alerts(trial.objects, trial.workload, drill, numbered)
    return [alert for alert in alerts if alert.severity not in QUIET_SEVERITIES]


def _is_replayed(rule: Obj) -> bool:
    """The drill cordons a node. An alert about that says nothing about the workload."""
    try:
        return "record" in rule or not all(s.metric.startswith("kube_node_") for s in selectors(rule["expr"]))
    except (IndexError, KeyError, TypeError, ValueError):  # Prometheus would not load it
        return False


def replay_command(scope: Scope, file: str = RULE_FILE) -> Command:
    """Return the command that tests the PrometheusRules of a cluster, else a rule file, against the outage of one pod."""
    test = command_for(scope.evidence, scope.namespace, "alerts", "test").followed_by(
        "--drill", "member-unready", "--rules"
    )
    if scope.is_live and scope.evidence.list(RULES):
        return get("prometheusrules", A=True, o="yaml") | test.followed_by("-")
    return test.followed_by(file)


def fires(alert: Alert) -> str:
    return f"{alert.name} fires after {short_duration(alert.after)}"


def _replay_alerts(groups: tuple[Obj, ...], observed: Observed, trial: Trial) -> Proof:
    """The finding stands if none of these rules fires. `observed` is the proof if they cannot be evaluated."""
    try:
        if before := firing_alerts(trial, groups):
            return refuted(f"{SITUATION}, and {fires(before[0])}", DRILL)
        after = firing_alerts(trial, rule_groups(rules())["groups"])
    except RehearsalError:
        return observed
    if not after:
        return observed
    return Simulated(f"{SITUATION}, and no alert fires", DRILL, "no alert", fires(after[0]), fix_helps=True)


# alert-missing

MAX_REPLAYS = 2
"""Per audit. Each takes a second, and one fix resolves all these findings."""


@check(
    "alert-missing",
    "No alert for an outage",
    severity="warning",
    reads="the rules of --prometheus, or else the PrometheusRules; the routes and receivers of --alertmanager",
    proof=f"evaluates the rules against a simulated outage (drill {DRILL}), if promtool is installed",
    fix="load the rules of `quorate alerts rules`, and route them to a receiver that notifies",
    not_reported="manifests without --prometheus. If Prometheus is unreachable, the result is unknown",
    reference="concepts/cluster-administration/kube-state-metrics/",
    passes_live=True,
)
def alert_missing(scope: Scope) -> Iterator[Finding]:
    """No alerting rule monitors the pods, or Alertmanager routes all such alerts to a receiver without integrations.
    Users then notice an outage before you do.
    """
    monitoring = scope.evidence.monitoring
    for workload in scope.applications:
        if loaded_rules(scope).unknown:
            yield from unread_rules(scope)
        elif not (alerts := covering_alerts(workload)):
            yield _uncovered(workload)
        elif monitoring.configuration is not None:
            yield from _unrouted(workload, alerts)
        elif monitoring.routes_error:
            yield undecided("", monitoring.routes_error)


def _uncovered(workload: AuditedWorkload) -> Finding:
    scope = workload.scope
    rules = loaded_rules(scope)
    observed = Observed(f"no rule {rules.where} queries its state")
    replayed = scope.evidence.cache.setdefault("replayed against the rules", [])
    replayed += [workload.ref] if len(replayed) < MAX_REPLAYS and workload.ref not in replayed else []
    has_operator = scope.is_live and bool(scope.evidence.list(RULES))
    load = quorate("alerts", "rules").followed_by(TO_FILE, "quorate.rules.yaml")
    if has_operator:
        load = quorate("alerts", "rules", format="operator", n=scope.namespace) | kubectl("apply", f="-")
    commands = (Manual(load), replay_command(scope, "quorate.rules.yaml"))
    caveat = "the rules need kube-state-metrics and cover all namespaces: load them once"
    caveat += "; use --label to match the ruleSelector of your Prometheus" if has_operator else ""
    return workload.finding(
        "alerts",
        "no alert covers this workload",
        f"no rule {rules.where} queries the readiness of its pods or its own metrics",
        "alerts in Grafana or other systems are not read",
        proof=observed,
        simulation=partial(_replay_alerts, rules.groups, observed) if workload.ref in replayed else None,
        fix=Fix("load alerting rules for it", commands, risk=caveat),
    )


def _unrouted(workload: AuditedWorkload, alerts: Sequence[AlertRule]) -> Iterator[Finding]:
    scope = workload.scope
    routed = [(a.name, a.delivery(scope.evidence.monitoring.configuration or {}, scope.namespace)) for a in alerts]
    if all(d.sends == "no" for _, d in routed):
        deliveries = dict(routed)
        receivers = " and ".join(sorted({f'"{name}"' for d in deliveries.values() for name in d.receivers}))
        yield workload.finding(
            "alerts.route",
            "none of its alerts sends a notification",
            *(f"{name} is routed to {', '.join(d.receivers)}" for name, d in list(deliveries.items())[:5]),
            proof=Observed(f"Alertmanager routes them to {receivers}, which has no integration"),
            fix=Fix(f"route {next(iter(deliveries))} to a receiver with email, paging or chat"),
        )


# runbook-missing


@check(
    "runbook-missing",
    "Alert without a runbook",
    severity="note",
    reads="the annotations of the alerts that cover a stateful workload",
    proof="observed in the rules; links are not followed",
    fix="add the annotation runbook_url",
    not_reported="other alerts; severity info; alerts with a link in their description",
)
def runbook_missing(scope: Scope) -> Iterator[Finding]:
    """An alert about a stateful workload has no runbook, so the on-call engineer has to work out what to do during the
    incident.
    """
    bare: dict[ObjectRef, set[str]] = {}
    for workload in scope.applications:
        yield from unread_rules(scope)
        for alert in (a for a in covering_alerts(workload) if not a.runbook):
            bare.setdefault(alert.source, set()).add(alert.name)
    for source, names in bare.items():
        first, *others = sorted(names)
        subject = f"{first} and {len(others)} more have" if others else f"{first} has"
        yield Finding(
            subject=source,
            field="spec.groups",
            message=f"alert {subject} no runbook",
            evidence=(f"without a runbook: {', '.join(sorted(names))}",),
            proof=Observed("no annotation has a link or instructions"),
            fix=Fix("add a runbook_url annotation to each alert"),
        )
