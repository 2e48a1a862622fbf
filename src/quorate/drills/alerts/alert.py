"""An alert that fires in a drill."""

from dataclasses import dataclass

from quorate.kube.clock import Duration

QUIET_SEVERITIES = ("info", "none")
"""Alerts with these severities are not delivered: those of the kubernetes-mixin, such as Watchdog, have them."""


@dataclass(frozen=True, slots=True, order=True)
class Alert:
    """An alert that fires. `after` is the time since the start of the drill, in microseconds."""

    after: Duration
    name: str
    severity: str = ""
