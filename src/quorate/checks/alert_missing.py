"""No alerting rule reads the state of the members, or Alertmanager routes all that do to a receiver that sends nothing. An outage
is then noticed by the users."""

from collections.abc import Iterator, Sequence

from quorate.audit.alerts.replay import DRILL, AlertReplay, replay_command
from quorate.audit.alerts.rules import RULES, AlertRule, covering_alerts, loaded_rules, unread_rules
from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.finding import AuditProof, Finding, Fix, Undecided
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope

ID = "alert-missing"
TITLE = "No alert tells of an outage"
SEVERITY = "warning"
SOURCES = ("p4", "r4", "a9", "a19")
EVIDENCE = "the rules of --prometheus, else the PrometheusRules; the routes and receivers of --alertmanager"
PROOF = f"the drill {DRILL}, replayed against the rules if promtool is installed"
FIX = "load the rules of quorate rules; route them to a receiver that sends"
SILENT = "manifests without --prometheus; monitoring out of reach is 'could not tell'"
NEEDS = (SETS,)
PASSES_LIVE = True
MAX_REPLAYS = 2
"""Of one audit. Each takes a second, and one fix ends all these findings."""


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    monitoring = scope.evidence.monitoring
    for workload in scope.applications:
        if loaded_rules(scope).unknown:
            yield from unread_rules(ID, scope)
        elif not (alerts := covering_alerts(workload)):
            yield _uncovered(workload)
        elif monitoring.configuration is not None:
            yield from _unrouted(workload, alerts)
        elif monitoring.routes_error:
            yield Undecided(ID, "", monitoring.routes_error)


def _uncovered(workload: AuditedWorkload) -> Finding:
    scope = workload.scope
    rules, where = loaded_rules(scope), f"-n {scope.namespace}"
    observed = AuditProof("observed", f"no rule {rules.where} reads its state")
    replayed = scope.evidence.cache.setdefault("replayed against the rules", [])
    replayed += [workload.ref] if len(replayed) < MAX_REPLAYS and workload.ref not in replayed else []
    has_operator = scope.is_live and bool(scope.evidence.list(RULES))
    load = f"-o operator {where} | kubectl apply -f -" if has_operator else "> quorate.rules.yaml"
    commands = (f"quorate rules --plain {load}", replay_command(scope, "quorate.rules.yaml"))
    caveat = "the rules need kube-state-metrics, and cover all namespaces: load them once"
    caveat += "; add the labels that your Prometheus selects rules by with --label" if has_operator else ""
    return Finding(
        ID,
        workload.ref,
        "alerts",
        "no alert covers it",
        (
            f"no rule {rules.where} reads whether its pods are ready, or metrics of its own",
            "alerts in Grafana or another system are not seen",
        ),
        AlertReplay(rules.groups, observed) if workload.ref in replayed else observed,
        Fix("load rules that cover it", commands=commands, caveat=caveat),
        workload.ref,
    )


def _unrouted(workload: AuditedWorkload, alerts: Sequence[AlertRule]) -> Iterator[Finding]:
    scope = workload.scope
    routed = [(a.name, a.delivery(scope.evidence.monitoring.configuration or {}, scope.namespace)) for a in alerts]
    if all(d.sends == "no" for _, d in routed):
        deliveries = dict(routed)
        receivers = " and ".join(sorted({f'"{name}"' for d in deliveries.values() for name in d.receivers}))
        yield Finding(
            ID,
            workload.ref,
            "alerts.route",
            "no alert about it reaches a person",
            tuple(f"{name} goes to {', '.join(d.receivers)}" for name, d in list(deliveries.items())[:5]),
            AuditProof("observed", f"Alertmanager routes them to {receivers}, where nothing is sent"),
            Fix(f"add a route for {next(iter(deliveries))} to a receiver that sends mail, pages or messages"),
            workload.ref,
        )
