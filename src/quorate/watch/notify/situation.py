"""What is known now of one subject: a workload, or whatever else an alert is about."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from quorate.kube.clock import Instant
from quorate.watch.workload import Alert, AlertSeverity, Problem, Workload

QUORUM_LOST = "QuorateQuorumLost"
SEVERITIES = ("critical", "warning", "info")


@dataclass(frozen=True, slots=True)
class FiringAlert:
    """An alert, however many sources and pods it fires for. `is_burn`: it is about an error budget, so it outlasts its outage."""

    name: str
    severity: AlertSeverity
    since: Instant
    summary: str = ""
    sources: tuple[str, ...] = ("quorate",)
    silenced: bool = False
    is_burn: bool = False


@dataclass(frozen=True, slots=True)
class Situation:
    """The input of the policy.

    subject        the id of a workload, or a name of the same form: "prod/Deployment/web", "Node/node-2"
    workload       None if the subject is not watched
    is_diagnosing  whether a diagnosis of the present state is still to come
    is_uncertain   whether alerts may be missing only because the watcher has just started
    ending         why alerts have ended, if not by resolving
    """

    subject: str
    alerts: tuple[FiringAlert, ...] = ()
    workload: Workload | None = None
    finding: Problem | None = None
    is_diagnosing: bool = False
    is_uncertain: bool = False
    ending: str = ""

    @property
    def is_down(self) -> bool:
        if self.workload is None:
            return any(alert.name == QUORUM_LOST for alert in self.alerts)
        return self.workload.state == "down"

    @property
    def is_unknown(self) -> bool:
        """Whether the workloads have not been read since the start."""
        return self.is_uncertain and self.workload is None

    @property
    def with_members(self) -> Workload | None:
        """The workload, unless it only stands for the cluster itself."""
        return self.workload if self.workload and self.workload.namespace else None

    @property
    def cause(self) -> str:
        return self.finding.cause if self.finding else ""


def firing_of(alert: Alert, is_of_objective: bool = False) -> FiringAlert:
    is_burn = is_of_objective or "budgetburn" in alert.name.lower()
    return FiringAlert(alert.name, alert.severity, alert.since, alert.summary, (alert.source,), alert.silenced, is_burn)


def merged(alerts: Iterable[FiringAlert]) -> tuple[FiringAlert, ...]:
    """Return one alert for each name and severity, the worst first. A silence of one source holds for the other, too."""
    found: dict[tuple[int, str], FiringAlert] = {}
    for alert in alerts:
        first = found.setdefault(key := (SEVERITIES.index(alert.severity), alert.name), alert)
        if first is not alert:
            found[key] = replace(
                first,
                since=min(first.since, alert.since),
                sources=tuple(sorted({*first.sources, *alert.sources})),
                silenced=first.silenced or alert.silenced,
                is_burn=first.is_burn or alert.is_burn,
            )
    return tuple(found[key] for key in sorted(found))
