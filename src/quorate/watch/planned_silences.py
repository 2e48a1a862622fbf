"""Which sets the watcher silences in Alertmanager: those in which it sees a planned change."""

from collections.abc import Iterable

from quorate.kube.clock import MINUTE, Instant
from quorate.sources.silences import SetKey, tail_after_restarts
from quorate.watch.own_alerts import BURN
from quorate.watch.workload import Workload

AFTERWARDS = "a planned restart has spent error budget"
LAG = MINUTE
"""A scrape and an evaluation: so long an alert fires after the last member is back."""
SETTLING = "a planned change has just ended"


class PlannedSilences:
    """The burn alerts of a planned outage outlast the change. So the silence does, too, until something else goes wrong."""

    def __init__(self) -> None:
        self._until: dict[SetKey, Instant] = {}

    def wanted(self, workloads: Iterable[Workload], now: Instant) -> dict[SetKey, str]:
        """Return the sets to silence, each with the reason."""
        found, until = {}, {}
        for workload in workloads:
            key = workload.namespace, workload.name
            is_paged = any(
                a.name == BURN and a.source == "quorate" and a.severity == "critical" and not a.silenced
                for a in workload.alerts
            )
            if workload.kind != "StatefulSet" or (workload.state == "down" and (workload.wanted >= 3 or is_paged)):
                continue
            tail = tail_after_restarts(workload.wanted)
            is_well = workload.state == "healthy"
            is_burning = any(a.name == BURN and a.silenced and a.severity == "critical" for a in workload.alerts)
            if workload.planned or (is_well and is_burning):
                found[key], until[key] = workload.planned or AFTERWARDS, now + (tail or LAG)
            elif is_well and now < self._until.get(key, 0):
                found[key], until[key] = AFTERWARDS if tail else SETTLING, self._until[key]
        self._until = until
        return found
