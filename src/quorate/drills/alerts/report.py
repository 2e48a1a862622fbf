"""The alerts that fire in each drill, and the drills that nobody would hear of."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE, Outcome
from quorate.kube.clock import Duration

DrillKey = tuple[str, str]
"""(title of the workload, name of the drill)."""
QUIET_SEVERITIES = ("info", "none")
"""Alerts with these severities reach nobody: those of the kubernetes-mixin, such as Watchdog, have them."""


@dataclass(frozen=True, slots=True, order=True)
class Alert:
    """An alert that fires. `after` is the time since the start of the drill, in microseconds."""

    after: Duration
    name: str
    severity: str = ""


@dataclass(frozen=True, slots=True)
class AlertReport:
    """The alerts of a rehearsal.

    firing     drill -> the alerts that fire in it, the first ones first; skipped drills are missing
    always     alerts that fire before anything has happened
    unjudged   alert -> why it cannot be judged in a simulated cluster
    """

    firing: Mapping[DrillKey, tuple[Alert, ...]] = field(default_factory=dict)
    always: tuple[str, ...] = ()
    unjudged: Mapping[str, str] = field(default_factory=dict)

    def marks(self) -> dict[DrillKey, tuple[tuple[Duration, str], ...]]:
        """Return (time since the start of the drill, name of the alert) for each drill, for a time axis."""
        return {key: tuple((a.after, a.name) for a in alerts) for key, alerts in self.firing.items()}

    def is_unnoticed(self, outcome: Outcome) -> bool:
        """Whether the application could not write for long, or lost writes, and no alert reaches anybody."""
        alerts = self.firing.get((outcome.workload, outcome.drill))
        serious = outcome.longest_outage > MAX_UNPLANNED_OUTAGE or outcome.lost_writes > 0
        return alerts is not None and serious and all(a.severity in QUIET_SEVERITIES for a in alerts)
