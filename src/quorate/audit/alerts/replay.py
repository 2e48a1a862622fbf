"""Plays a drill in which a member is away for long, and asks Prometheus' engine which alerts fire."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.audit.alerts.rules import RULES
from quorate.audit.scope import Scope, rehearse_command
from quorate.audit.trial import Trial, built_in_drill
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.model.command import Command, Syntax, get
from quorate.model.finding import Observed, Proof, Simulated, refuted
from quorate.model.wording import short_duration
from quorate.monitoring.alerting import rule_groups, rules
from quorate.monitoring.promql import selectors
from quorate.rehearse.alerts.report import QUIET_SEVERITIES, Alert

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


@dataclass(frozen=True, slots=True)
class AlertReplay:
    """A Simulation: the finding matters if none of these rules fires. `observed` is the proof if that cannot be played."""

    groups: tuple[Obj, ...]
    observed: Observed

    def __call__(self, trial: Trial) -> Proof:
        try:
            if before := firing_alerts(trial, self.groups):
                return refuted(f"{SITUATION}, and {fires(before[0])}", DRILL)
            after = firing_alerts(trial, rule_groups(rules())["groups"])
        except RehearsalError:
            return self.observed
        if not after:
            return self.observed
        return Simulated(f"{SITUATION}, and no alert fires", DRILL, "no alert", fires(after[0]), fix_helps=True)
