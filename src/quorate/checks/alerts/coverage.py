"""Checks that an alert tells a person of an outage, and what to do."""

from collections.abc import Iterator, Sequence
from functools import partial

from quorate.checks.alerts.rules import RULES, AlertRule, covering_alerts, loaded_rules, unread_rules
from quorate.checks.check import check
from quorate.checks.scope import AuditedWorkload, Scope, rehearse_command
from quorate.checks.trial import Trial, built_in_drill
from quorate.drills.alerts.report import QUIET_SEVERITIES, Alert
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.model.command import TO_FILE, Command, Syntax, get, kubectl, quorate
from quorate.model.finding import Finding, Observed, Proof, Simulated, refuted, undecided
from quorate.model.fix import Fix, Manual, ObjectRef
from quorate.model.wording import short_duration
from quorate.monitoring.alerting import rule_groups, rules
from quorate.monitoring.promql import selectors

# Plays a drill in which a member is away for long, and asks Prometheus' engine which alerts fire.

DRILL = "registry-down"
"""It lasts longer than the 15 minutes that the usual rules wait, and no node fails in it."""
SITUATION = "a member is away for 18m"


RULE_FILE = Syntax('"$RULE_FILE"')


def firing_alerts(trial: Trial, groups: Sequence[Obj]) -> list[Alert]:
    """Return the alerts that would reach a person, the first one first. Raises RehearsalError, also without promtool."""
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
    """Return the command that simulates the drill against the PrometheusRules of a cluster, else against a file."""
    rehearse = rehearse_command(scope, "--drill", DRILL, "--no-fixes", "--alerts")
    if scope.is_live and scope.evidence.list(RULES):
        return get("prometheusrules", A=True, o="yaml") | rehearse.followed_by("-")
    return rehearse.followed_by(file)


def fires(alert: Alert) -> str:
    return f"{alert.name} fires after {short_duration(alert.after)}"


def _replay_alerts(groups: tuple[Obj, ...], observed: Observed, trial: Trial) -> Proof:
    """The finding matters if none of these rules fires. `observed` is the proof if that cannot be played."""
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
"""Of one audit. Each takes a second, and one fix ends all these findings."""


@check(
    "alert-missing",
    "No alert tells of an outage",
    severity="warning",
    sources=("p4", "r4", "a9", "a19"),
    reads="the rules of --prometheus, else the PrometheusRules; the routes and receivers of --alertmanager",
    proof=f"the drill {DRILL}, replayed against the rules if promtool is installed",
    fix="load the rules of quorate rules; route them to a receiver that sends",
    silent="manifests without --prometheus; monitoring out of reach is 'could not tell'",
    passes_live=True,
)
def alert_missing(scope: Scope) -> Iterator[Finding]:
    """No alerting rule reads the state of the members, or Alertmanager routes all that do to a receiver that sends
    nothing. An outage is then noticed by the users.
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
    observed = Observed(f"no rule {rules.where} reads its state")
    replayed = scope.evidence.cache.setdefault("replayed against the rules", [])
    replayed += [workload.ref] if len(replayed) < MAX_REPLAYS and workload.ref not in replayed else []
    has_operator = scope.is_live and bool(scope.evidence.list(RULES))
    load = quorate("rules", plain=True).followed_by(TO_FILE, "quorate.rules.yaml")
    if has_operator:
        load = quorate("rules", plain=True, o="operator", n=scope.namespace) | kubectl("apply", f="-")
    commands = (Manual(load), replay_command(scope, "quorate.rules.yaml"))
    caveat = "the rules need kube-state-metrics, and cover all namespaces: load them once"
    caveat += "; add the labels that your Prometheus selects rules by with --label" if has_operator else ""
    return workload.finding(
        "alerts",
        "no alert covers it",
        f"no rule {rules.where} reads whether its pods are ready, or metrics of its own",
        "alerts in Grafana or another system are not seen",
        proof=observed,
        simulation=partial(_replay_alerts, rules.groups, observed) if workload.ref in replayed else None,
        fix=Fix("load rules that cover it", commands, risk=caveat),
    )


def _unrouted(workload: AuditedWorkload, alerts: Sequence[AlertRule]) -> Iterator[Finding]:
    scope = workload.scope
    routed = [(a.name, a.delivery(scope.evidence.monitoring.configuration or {}, scope.namespace)) for a in alerts]
    if all(d.sends == "no" for _, d in routed):
        deliveries = dict(routed)
        receivers = " and ".join(sorted({f'"{name}"' for d in deliveries.values() for name in d.receivers}))
        yield workload.finding(
            "alerts.route",
            "no alert about it reaches a person",
            *(f"{name} goes to {', '.join(d.receivers)}" for name, d in list(deliveries.items())[:5]),
            proof=Observed(f"Alertmanager routes them to {receivers}, where nothing is sent"),
            fix=Fix(f"add a route for {next(iter(deliveries))} to a receiver that sends mail, pages or messages"),
        )


# runbook-missing


@check(
    "runbook-missing",
    "An alert says nothing about what to do",
    severity="note",
    sources=("r5",),
    reads="the annotations of the alerts that cover a stateful workload",
    proof="the rules show it; links are not followed",
    fix="the annotation runbook_url; docs/alerts has pages for the alerts of quorate rules",
    silent="alerts about other things, and those of severity info; a link in the description counts",
)
def runbook_missing(scope: Scope) -> Iterator[Finding]:
    """An alert about a stateful workload has no annotation that says what to do, so the person whom it wakes has to
    find out.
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
            proof=Observed("no annotation links to one, or says what to do"),
            fix=Fix("add the annotation runbook_url to each"),
        )
