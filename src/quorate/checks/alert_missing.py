"""alert-missing"""

from collections.abc import Iterator, Sequence

from quorate.audit.alerts.replay import DRILL, AlertReplay, replay_command
from quorate.audit.alerts.rules import RULES, AlertRule, covering_alerts, loaded_rules, unread_rules
from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.scope import Scope
from quorate.checks.check import check
from quorate.model.command import TO_FILE, kubectl, quorate
from quorate.model.finding import Finding, Observed, undecided
from quorate.model.fix import Fix, Manual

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
    return Finding(
        subject=workload.ref,
        field="alerts",
        message="no alert covers it",
        evidence=(
            f"no rule {rules.where} reads whether its pods are ready, or metrics of its own",
            "alerts in Grafana or another system are not seen",
        ),
        proof=observed,
        simulation=AlertReplay(rules.groups, observed) if workload.ref in replayed else None,
        fix=Fix("load rules that cover it", commands, risk=caveat),
        workload=workload.ref,
    )


def _unrouted(workload: AuditedWorkload, alerts: Sequence[AlertRule]) -> Iterator[Finding]:
    scope = workload.scope
    routed = [(a.name, a.delivery(scope.evidence.monitoring.configuration or {}, scope.namespace)) for a in alerts]
    if all(d.sends == "no" for _, d in routed):
        deliveries = dict(routed)
        receivers = " and ".join(sorted({f'"{name}"' for d in deliveries.values() for name in d.receivers}))
        yield Finding(
            subject=workload.ref,
            field="alerts.route",
            message="no alert about it reaches a person",
            evidence=tuple(f"{name} goes to {', '.join(d.receivers)}" for name, d in list(deliveries.items())[:5]),
            proof=Observed(f"Alertmanager routes them to {receivers}, where nothing is sent"),
            fix=Fix(f"add a route for {next(iter(deliveries))} to a receiver that sends mail, pages or messages"),
            workload=workload.ref,
        )
