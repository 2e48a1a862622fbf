"""The alerts that need no Prometheus, with the names, severities and waits of the rules for it; and which sets to silence."""

from collections.abc import Iterable, Iterator

from quorate.kube.claims import CLAIMS, VOLUME_ATTACHMENTS
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.objects import status_of
from quorate.kube.pod import is_ready
from quorate.kube.times import human_duration
from quorate.model.command import Command
from quorate.model.events import instant
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.monitoring.routing import NEVER_SILENCED
from quorate.monitoring.slo.objective import Objective, windows
from quorate.sources.silences import SetKey, tail_after_restarts
from quorate.watch.groups import Group
from quorate.watch.service import Service, ready_changed_at
from quorate.watch.state import Alert, AlertSeverity, Member, Workload

# The alerts that need no Prometheus. They have the names, severities and waits of the rules for it.

BURN, BLIND = "QuorateErrorBudgetBurn", "QuorateWatchBlind"
RULES: dict[str, tuple[AlertSeverity, Duration]] = {
    "QuorateQuorumLost": ("critical", 3 * MINUTE),
    "QuorateMemberOnLostNode": ("critical", 5 * MINUTE),
    "QuorateClaimLost": ("critical", MINUTE),
    "QuorateVolumeNotAttached": ("critical", 10 * MINUTE),
    "KubePodCrashLooping": ("warning", 15 * MINUTE),
    "QuorateMemberMissing": ("warning", 20 * MINUTE),
}
"""Name -> (severity, for how long its condition must hold)."""

BLIND_AFTER = 180.0
"""Real seconds for which the cluster may not respond before that pages."""

Condition = tuple[str, Instant | None, str]
"""(alert, since when it holds if the objects tell that, summary)."""


def conditions(objects: Indexer, group: Group, members: Iterable[Member], service: Service) -> Iterator[Condition]:
    """Yield what holds now; an alert may come once for each member."""
    ready = f"{group.ready} of {group.wanted} members are ready"
    beyond = f", {group.surplus} of them beyond its replicas" if group.surplus else ""
    if service.down_since is not None and service.has_quorum_to_lose:
        yield "QuorateQuorumLost", service.down_since, f"{ready}; it needs {service.needed}"
    if service.short_since is not None:
        yield "QuorateMemberMissing", service.short_since, ready + beyond
    for member in members:
        node = objects.get("nodes", "", member.node)
        # A Deployment replaces such a pod by itself.
        if node is not None and not is_ready(node) and group.kind != "Deployment":
            yield (
                "QuorateMemberOnLostNode",
                ready_changed_at(node),
                f"{member.pod} is on {member.node}, which does not respond",
            )
        for volume in member.volumes:
            if volume.phase == "Lost":
                yield "QuorateClaimLost", None, f"the volume of claim {volume.claim} no longer exists"
            elif member.state == "pending" and (since := _unattached_since(objects, group, member, volume.claim)):
                yield "QuorateVolumeNotAttached", since, f"the volume of {member.pod} does not attach to {member.node}"


def _unattached_since(objects: Indexer, group: Group, member: Member, claim_name: str) -> Instant | None:
    claim = objects.get(CLAIMS, group.namespace, claim_name) or {"spec": {}}
    for attachment in objects.indexed(VOLUME_ATTACHMENTS, "volume", claim["spec"].get("volumeName") or ""):
        if attachment["spec"].get("nodeName") == member.node and not status_of(attachment).get("attached"):
            return instant(attachment["metadata"].get("creationTimestamp"))
    return None


def firing(found: Iterable[Condition], pending: dict[str, Instant], is_planned: bool, now: Instant) -> Iterator[Alert]:
    """Yield the alerts whose conditions have held long enough. `pending`, alert -> since when, is kept up to date."""
    summaries: dict[str, str] = {}
    for name, since, summary in found:
        pending[name] = min(pending.get(name, now), since or now)
        summaries.setdefault(name, summary)
    for name in pending.keys() - summaries.keys():
        del pending[name]
    for name, summary in summaries.items():
        severity, wait = RULES[name]
        if now >= pending[name] + wait:
            yield Alert(
                name, severity, pending[name] + wait, summary, silenced=is_planned and name not in NEVER_SILENCED
            )


def burn_alerts(service: Service, objective: Objective, before: Iterable[Alert], now: Instant) -> Iterator[Alert]:
    """Yield at most a page and a ticket. One that only planned outages raise is silenced, also after the change has ended."""
    began = {alert.severity: alert.since for alert in before if alert.name == BURN}
    found: dict[AlertSeverity, Alert] = {}
    for planned in (False, True):
        for window in windows(objective.period):
            is_wanted = objective.pages if window.severity == "critical" else objective.tickets
            rates = (service.outages.burn_rate(objective, w, now, planned=planned) for w in (window.short, window.long))
            if is_wanted and window.severity not in found and all(rate > window.factor for rate in rates):
                summary = (
                    f"the error budget of {objective.target:g} % burns more than {window.factor:g} times as fast as it may, "
                    f"over {human_duration(window.long)}"
                )
                found[window.severity] = Alert(
                    BURN, window.severity, began.get(window.severity, now), summary, silenced=planned
                )
    yield from found.values()


def blind_cluster(name: str, problem: str, now: Instant) -> Workload:
    """Return the cluster as a workload for notifications: silence must not pass for health. `problem` "": it can be read again."""
    if not problem:
        return Workload("cluster", "Cluster", "", name, "healthy", 0, 0, 0)
    summary = f"nothing is watched: {problem}"
    found = Finding(
        subject=ObjectRef("", "", ""),
        message=summary,
        since=now,
        fix=Fix("", (Command(("kubectl", "get", "--raw", "/readyz?verbose")),)),
    )
    alerts = (Alert(BLIND, "critical", now, summary),)
    return Workload("cluster", "Cluster", "", name, "problem", 0, 0, 0, since=now, problem=found, alerts=alerts)


# Which sets the watcher silences in Alertmanager: those in which it sees a planned change.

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
