"""Tracks one workload: its state, alerts and timeline, from its objects, diagnosis and history."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from quorate.diagnose.api import Diagnosis, as_findings
from quorate.kube import Obj
from quorate.kube.claims import CLAIMS, VOLUME_ATTACHMENTS, volume_name
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.objects import annotations_of, containers_in, spec_of, status_of
from quorate.kube.pod import is_ready
from quorate.kube.stateful_sets import claim_name, ordinals, template_names
from quorate.kube.times import human_duration
from quorate.model.command import Command, KubeconfigOptions, quorate
from quorate.model.events import created_at
from quorate.model.evidence import FORBIDDEN, Evidence
from quorate.model.external_owners import managed_fields_of
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.parts import Part, part_alone, stand_in
from quorate.model.pod_owner import parts_of
from quorate.model.status.answers import OUTCOMES
from quorate.model.status.health import (
    NOT_ASKED,
    SERVING,
    Health,
    Issue,
    claim_issues,
    deletion_issues,
    partition_issues,
)
from quorate.model.status.unfinished import CHANGE_UNFINISHED, UnfinishedChange
from quorate.model.wording import some
from quorate.model.workload import STOPPED, claims_of
from quorate.monitoring.routing import NEVER_SILENCED
from quorate.monitoring.slo.objective import Availability, Objective, windows
from quorate.sources.silences import SetKey, tail_after_restarts
from quorate.watch import replication
from quorate.watch.changes import ChangeRecords, finding_of
from quorate.watch.groups import Group, members_of, needs_of, revisions_of
from quorate.watch.node_failures import Displaced, displaced, explanation
from quorate.watch.replication import GroupTracker
from quorate.watch.service import TIME_TO_START, Service, ready_changed_at
from quorate.watch.state import (
    Alert,
    AlertSeverity,
    DisruptionBudget,
    Entry,
    EntryKind,
    Member,
    MemberRole,
    State,
    Workload,
)

# The alerts that need no Prometheus. They have the names, severities and `for` durations of the Prometheus rules.

BURN, BLIND = "QuorateErrorBudgetBurn", "QuorateWatchBlind"
RULES: dict[str, tuple[AlertSeverity, Duration]] = {
    "QuorateQuorumLost": ("critical", 3 * MINUTE),
    "QuorateMemberOnLostNode": ("critical", 5 * MINUTE),
    "QuorateClaimLost": ("critical", MINUTE),
    "QuorateVolumeNotAttached": ("critical", 10 * MINUTE),
    "KubePodCrashLooping": ("warning", 15 * MINUTE),
    "QuorateMemberMissing": ("warning", 20 * MINUTE),
    "QuorateScaledToZero": ("warning", HOUR),
    replication.SPLIT: ("critical", 2 * MINUTE),
    replication.REFUSED: ("critical", 2 * MINUTE),
    replication.STOPPED: ("warning", 5 * MINUTE),
    replication.UNKNOWN: ("warning", 15 * MINUTE),
}
"""Name -> (severity, for how long its condition must hold)."""

BLIND_AFTER = 180.0
"""Real seconds for which the cluster may not respond before that pages."""

Condition = tuple[str, Instant | None, str]
"""(alert, since when it holds if the objects record that, summary)."""


def conditions(objects: Indexer, group: Group, members: Iterable[Member], service: Service) -> Iterator[Condition]:
    """Yield what holds now; an alert may come once for each member."""
    ready = f"{group.ready} of {group.wanted} pods are ready"
    beyond = f", {group.surplus} of them beyond spec.replicas" if group.surplus else ""
    if service.down_since is not None and group.ready < service.needed and service.has_quorum_to_lose:
        yield "QuorateQuorumLost", service.down_since, f"{ready}; needs {service.needed}"
    if service.short_since is not None:
        yield "QuorateMemberMissing", service.short_since, ready + beyond
    for member in members:
        node = objects.get("nodes", "", member.node)
        # A Deployment replaces such a pod by itself.
        if node is not None and not is_ready(node) and group.kind != "Deployment" and group.wanted:
            yield (
                "QuorateMemberOnLostNode",
                ready_changed_at(node),
                f"{member.pod} is on {member.node}, which is NotReady",
            )
        for volume in member.volumes:
            if volume.phase == "Lost":
                yield "QuorateClaimLost", None, f"the PersistentVolume of pvc/{volume.claim} no longer exists"
            elif member.state == "pending" and (since := _unattached_since(objects, group, member, volume.claim)):
                yield "QuorateVolumeNotAttached", since, f"the volume of {member.pod} is not attached to {member.node}"


def _unattached_since(objects: Indexer, group: Group, member: Member, claim_name: str) -> Instant | None:
    claim = objects.get(CLAIMS, group.namespace, claim_name) or {"spec": {}}
    for attachment in objects.indexed(VOLUME_ATTACHMENTS, "volume", volume_name(claim)):
        if attachment["spec"].get("nodeName") == member.node and not status_of(attachment).get("attached"):
            return created_at(attachment)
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
    """Yield up to one page and one ticket. One that only planned outages raise is silenced, also after the change has ended."""
    began = {alert.severity: alert.since for alert in before if alert.name == BURN}
    found: dict[AlertSeverity, Alert] = {}
    for planned in (False, True):
        for window in windows(objective.period):
            is_wanted = objective.pages if window.severity == "critical" else objective.tickets
            rates = (service.outages.burn_rate(objective, w, now, planned=planned) for w in (window.short, window.long))
            if is_wanted and window.severity not in found and all(rate > window.factor for rate in rates):
                summary = (
                    f"the error budget of {objective.target:g} % has a burn rate above {window.factor:g} "
                    f"over {human_duration(window.long)}"
                )
                found[window.severity] = Alert(
                    BURN, window.severity, began.get(window.severity, now), summary, silenced=planned
                )
    yield from found.values()


def blind_cluster(name: str, problem: str, now: Instant) -> Workload:
    """Return the cluster as a workload, so that a failure to read it pages. `problem` is "" once it can be read again."""
    if not problem:
        return Workload("cluster", "Cluster", "", name, "healthy", 0, 0, 0)
    summary = f"monitoring has stopped: {problem}"
    found = Finding(
        subject=ObjectRef("", "", ""),
        message=summary,
        since=now,
        fix=Fix("", (Command(("kubectl", "get", "--raw", "/readyz?verbose")),)),
    )
    alerts = (Alert(BLIND, "critical", now, summary),)
    return Workload("cluster", "Cluster", "", name, "problem", 0, 0, 0, since=now, problem=found, alerts=alerts)


# The watcher silences a StatefulSet in Alertmanager during a planned change.

AFTERWARDS = "a planned restart has spent error budget"
LAG = MINUTE
"""A scrape and an evaluation: an alert keeps firing this long after the last pod is ready."""
SETTLING = "a planned change has just ended"


class PlannedSilences:
    """The burn alerts of a planned outage outlast the change. So the silence does, too, until something else goes wrong."""

    def __init__(self) -> None:
        self._until: dict[SetKey, Instant] = {}

    def wanted(self, workloads: Iterable[Workload], now: Instant) -> dict[SetKey, str]:
        """Return the StatefulSets to silence, each with the reason."""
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
            is_healthy = workload.state in (*SERVING, "unknown")
            is_burning = any(a.name == BURN and a.silenced and a.severity == "critical" for a in workload.alerts)
            if workload.planned or (is_healthy and is_burning):
                found[key], until[key] = workload.planned or AFTERWARDS, now + (tail or LAG)
            elif is_healthy and now < self._until.get(key, 0):
                found[key], until[key] = AFTERWARDS if tail else SETTLING, self._until[key]
        self._until = until
        return found


# A diagnosis, shortened to what the page and a notification show.

MAX_EVIDENCE, MAX_OTHERS = 4, 3


def problem_of(diagnosis: Diagnosis, context: str, since: Instant | None = None) -> Finding | None:
    """Return None if nothing is wrong. `since` is when the problem was first seen, for a diagnosis that does not know its onset.

    The last step of its fix shows the full diagnosis. Each step names the context, as the user's current one may differ.
    """
    if not diagnosis.exit_code:
        return None
    (found, *_), options = as_findings(diagnosis), KubeconfigOptions(context)
    again = quorate("diagnose", found.subject.label.lower(), n=diagnosis.namespace)
    commands = tuple(command.for_cluster(options) for command in commands_for((*found.fix.steps, again)))
    refused = [text.removesuffix(f": {FORBIDDEN}") for text in diagnosis.unread if text.endswith(f": {FORBIDDEN}")]
    unread = [f"not read ({FORBIDDEN}): {some(refused)}"] if refused else []
    return replace(
        found,
        since=diagnosis.onset or since or diagnosis.at,
        evidence=(*found.evidence[: MAX_EVIDENCE - len(unread)], *unread),
        related=found.related[:MAX_OTHERS],
        fix=Fix(found.fix.title, commands, found.fix.risk),
    )


RESYNC, SLOW_RESYNC = 5 * SECOND, 5 * MINUTE
"""How often a workload is synced while an alert may begin or end, and while only its error budget recovers."""
BETWEEN_CRASHES = 5 * MINUTE
"""The range in the rule KubePodCrashLooping."""


@dataclass(slots=True)
class Tracker:
    """`objectives` are those that name it, or the default one; the strictest is shown, and all alert. `gone`: see `groups.Gone`.

    subject     see `Group.subject`; it is kept while an operator's workload has no pods
    doubt       why its health is unknown although its pods may be ready: its StatefulSet is gone
    restarted   the pods that have become ready since the record of a change was last written
    part        a StatefulSet as it was discovered in its namespace; None for other workloads, and without members
    replicated  the group to which it belongs; None for unknown software
    """

    id: str
    objectives: Sequence[Objective]
    service: Service = field(default_factory=Service)
    owner: Obj | None = None
    subject: Obj | None = None
    doubt: str = ""
    gone: dict[str, tuple[Obj, Instant]] = field(default_factory=dict)
    restarted: set[str] = field(default_factory=set)
    part: Part | None = None
    replicated: GroupTracker | None = None
    context: str = ""
    received: tuple[Alert, ...] = ()
    problem: Finding | None = None
    is_progressing: bool = False
    shown: Workload | None = None
    _was_healthy: bool = False
    _has_run: bool = False
    _is_from_answers: bool = False
    """Whether the diagnosis of `problem` had the answers of the members."""
    _suspected: str | None = None
    _displaced: Displaced | None = None
    _crashing: tuple[str, Instant] | None = None
    """The last member that waited in a crash loop, and when."""
    _alone: tuple[object, Part] | None = None
    _pending: dict[str, Instant] = field(default_factory=dict)
    _burning: dict[str, tuple[Alert, ...]] = field(default_factory=dict)

    def observe(self, group: Group, up: Collection[str] | None, at: Instant, unsure_since: Instant) -> None:
        """`up`: the ready pods of the other StatefulSets of its application; None to evaluate it alone."""
        part = self._part_of(group)
        self.service.needed_of = self._chosen.needed if self._chosen else partial(part.needed, up=up)
        self.service.others = 0 if self._chosen or up is None else sum(other.size for other in part.others)
        self.service.broken_since = self.replicated.down_since if self.replicated and group.wanted else None
        self.service.observe(group, at, unsure_since)

    def follow_group(self, objects: Indexer, group: Group, now: Instant) -> None:
        """Bring `replicated` up to date, before `observe`."""
        if self.replicated is None:
            return
        service, revisions = self.service, revisions_of(group)
        is_starting = not self.replicated.was_writable and now < service.grew_at + TIME_TO_START
        must_serve = group.ready >= max(1, service.needed) and not is_starting
        is_updated = revisions.current != revisions.update and service.short_since is not None
        planned = now < service.planned_until or is_updated
        self.replicated.update(
            partial(objects.get, "pods", group.namespace), now, must_serve=must_serve, planned=planned
        )
        if self._is_from_answers and not self.replicated.evidence:
            self.problem, self._is_from_answers = None, False

    @property
    def _chosen(self) -> Availability | None:
        """The members that its SLO requires. This takes precedence over the software catalogue."""
        return next((o.availability for o in self.objectives if o.availability is not None), None)

    def take(self, diagnosis: Diagnosis) -> None:
        if self.service.short_since is None and diagnosis.at < (self.service.changed_at or 0):
            return  # It has recovered while it was diagnosed.
        if diagnosis.first is not None and diagnosis.first.cause == CHANGE_UNFINISHED:
            self.problem = None  # `ChangeRecords` knows whether the change still makes progress.
            return
        same = self.problem is not None and self.problem.check == (diagnosis.first.cause if diagnosis.first else "")
        problem = problem_of(diagnosis, self.context, self.service.short_since)
        suspected, self._suspected = self._suspected, problem.check if problem is not None else None
        if problem is not None and not same and problem.check != suspected and self._is_between_steps():
            return
        if problem is not None and self.problem is not None and same:
            # Events expire, and pods are replaced.
            problem = replace(problem, since=min(filter(None, (problem.since, self.problem.since)), default=None))
        self.problem, self.is_progressing = problem, diagnosis.verdict == "progressing"
        self._is_from_answers = bool(self.replicated and self.replicated.evidence)
        reach = diagnosis.blast_radius
        if diagnosis.is_ok and diagnosis.kind == "StatefulSet" and 0 < reach.ready < reach.desired:
            self.service.accept_standbys(reach.desired - reach.ready, reach.ready)

    def _is_between_steps(self) -> bool:
        """Whether a cause must be found twice. Just before a controller acts, it can appear to be stuck."""
        shown = self.shown
        if shown is None or not self._was_healthy or shown.state == "down":
            return False
        return bool(shown.planned) or any(member.state == "missing" for member in shown.members)

    def workload(
        self, objects: Indexer, group: Group, budget: DisruptionBudget | None, records: ChangeRecords, now: Instant
    ) -> Workload:
        service, members = self.service, members_of(objects, group)
        replicated = self.replicated if self.replicated and self.replicated.is_shown and group.wanted else None
        if replicated:
            roles = replicated.roles()
            members = tuple(replace(member, role=roles.get(member.pod, MemberRole())) for member in members)
        objectives = self.objectives
        service.outages.forget(now - max(objective.period for objective in objectives))
        planned = service.planned if now < service.planned_until else ""
        found = [*conditions(objects, group, members, service), *self._crash_loop(members, now)]
        found += self._scaled_to_zero(objects, group)
        found += replicated.conditions() if replicated else ()
        alerts = [*firing(found, self._pending, bool(planned), now)]
        for objective in objectives:
            before = self._burning.get(objective.name, ())
            self._burning[objective.name] = burning = tuple(burn_alerts(service, objective, before, now))
            alerts += burning
        names = {(alert.name, alert.severity) for alert in alerts}
        alerts += [alert for alert in self.received if (alert.name, alert.severity) not in names]
        application = self._part_of(group).application
        software, needs = application.software, self._chosen.needs if self._chosen else needs_of(application)
        shown = Workload(
            self.id,
            group.kind,
            group.namespace,
            group.name,
            "healthy",
            group.wanted,
            group.ready,
            service.needed,
            "one" if service.standbys and service.leaders == 1 else needs,
            "" if software.id == "unknown" else software.name,
            service.changed_at,
            members,
            revisions_of(group),
            budget,
            planned,
            self.problem,
            service.outages.budget(max(objectives, key=lambda objective: objective.target), now),
            tuple(sorted(alerts, key=lambda alert: (alert.severity != "critical", alert.since, alert.name))),
            replication=replicated.replication() if replicated else None,
        )
        if replicated and (reported := replicated.finding(shown.ref, self.context)):
            # A diagnosis has a fix, but without the answers it only knows why a pod is not ready.
            is_informed = self._is_from_answers or (group.ready < group.wanted and not shown.outage)
            shown = shown if is_informed and self.problem and self.problem.check else replace(shown, problem=reported)
        changes = records.concerning(group)
        stalled = next((c for c in changes if c in records.stalled(now)), None)
        if stalled and not planned and not (shown.problem and shown.problem.check):
            shown = replace(shown, problem=finding_of(stalled, shown.ref, self.context))
        health = self._health(Evidence(objects, now), group, replicated, changes)
        shown = replace(shown, health=health.verdict if group.wanted else "stopped")
        state = self._state(shown, health)
        self._was_healthy |= state in SERVING
        self._displaced = displaced(objects, shown, self._displaced, service.standbys, now)
        return replace(shown, state=state, node_failure=explanation(self._displaced, shown, state == "down"))

    def _health(
        self, evidence: Evidence, group: Group, replicated: GroupTracker | None, changes: Iterable[UnfinishedChange]
    ) -> Health:
        application = self._part_of(group).application
        observed = (
            *deletion_issues([group.owner] if group.owner else ()),
            *claim_issues(evidence, group.pods),
            *map(Issue.of_change, changes),
            *partition_issues(evidence, application),
        )
        if self.service.short_since is not None:
            observed = (Issue("not-ready", (), f"{group.ready} of {group.wanted} pods are ready"), *observed)
        doubts = (self.doubt,) if self.doubt else ()
        if replicated:
            doubts = (*doubts, *replicated.doubts)
            return Health(application, replicated.status, observed, doubts, replicated.lacks_members)
        return Health(application, None, observed, doubts, group.ready < max(1, self.service.needed))

    def _scaled_to_zero(self, objects: Indexer, group: Group) -> Iterator[Condition]:
        """A workload that has never run has no PVCs either, and nobody misses it."""
        self._has_run |= bool(group.wanted)
        if group.owner is None or group.owner["spec"].get("replicas") != 0 or annotations_of(group.owner).get(STOPPED):
            return
        first = ordinals(group.owner).start
        claims = [*(claim_name(t, group.name, first) for t in template_names(group.owner)), *claims_of(group.template)]
        if self._has_run or any(objects.get(CLAIMS, group.namespace, name) for name in claims):
            # Its last write is no older than the scale-down. With that time, a restart of the watcher does not resolve the alert.
            since = next((entry.at for entry in managed_fields_of(group.owner)), None)
            yield "QuorateScaledToZero", since, f"no replicas; if that is on purpose, annotate it with {STOPPED}=REASON"

    def _crash_loop(self, members: Sequence[Member], now: Instant) -> Iterator[Condition]:
        """A member that is ready between its crashes is never missing for long."""
        if pod := next((member.pod for member in members if member.reason == "CrashLoopBackOff"), ""):
            self._crashing = pod, now
        if self._crashing is not None and now - self._crashing[1] < BETWEEN_CRASHES:
            yield "KubePodCrashLooping", None, f"{self._crashing[0]} is in CrashLoopBackOff"

    def unknown(self, reason: str, now: Instant) -> Workload:
        """Return what to show if `workload` fails: the last state must not appear current."""
        shown = self.shown or Workload(self.id, *parts_of(self.id), "problem", 0, 0, 0)
        pages = (alert for alert in shown.alerts if alert.severity == "critical")
        since = next((alert.since for alert in shown.alerts if alert.name == BLIND), now)
        summary = f"quorate watch cannot evaluate {self.id}: {reason}"
        alerts = (*pages, Alert(BLIND, "warning", since, summary))
        state: State = "down" if shown.state == "down" else "problem"
        return replace(
            shown,
            state=state,
            health="unknown",
            problem=Finding(subject=ObjectRef(*parts_of(self.id)), message=summary, since=since),
            alerts=alerts,
        )

    def requeue_at(self, now: Instant) -> Instant | None:
        """Return when time alone may change what is shown."""
        service = self.service
        is_active = (
            self._pending
            or self.gone
            or service.broken_since
            or service.leaving
            or service.counted < service.wanted
            or now < service.planned_until
        )
        if is_active or now - service.outages.last_end < 6 * HOUR + RESYNC:
            return now + RESYNC
        return now + SLOW_RESYNC if service.outages.last_end else None

    def _state(self, shown: Workload, health: Health) -> State:
        if self.service.down_since is not None:
            return "down"
        # A burn alert outlasts its outage by hours; that alone is no reason to act.
        alerts = (alert for alert in shown.alerts if alert.name not in (BURN, replication.UNKNOWN))
        is_alerted = any(not alert.silenced and alert.severity != "info" for alert in alerts)
        is_stalled = shown.problem is not None and shown.problem.check == CHANGE_UNFINISHED
        if is_alerted or is_stalled or (self.problem is not None and self.problem.check):
            return "problem"
        if not shown.wanted:
            return "stopped"
        if shown.planned or self.is_progressing or self.service.counted < shown.wanted:
            return "changing"
        if self.service.short_since is None and shown.problem is None:
            if any(issue.change for issue in health.issues):
                return "changing"
            return "degraded" if health.observed else health.verdict_of_ready_part
        is_updated = shown.revisions.current != shown.revisions.update
        return "changing" if is_updated and self.problem is None else "degraded"

    def _part_of(self, group: Group) -> Part:
        """One that was not discovered is kept while its images, annotations and replicas stay: recognition takes a millisecond."""
        if self.part is not None:
            return self.part
        obj = group.owner or stand_in(group.kind, group.namespace, group.name, group.wanted)
        images = [container.get("image") for container in containers_in(spec_of(group.template))]
        key = images, obj["metadata"].get("annotations"), obj["spec"].get("replicas")
        if self._alone is None or (images and self._alone[0] != key):
            self._alone = key, part_alone(obj, pods=group.pods)
        return self._alone[1]


# The lines of the timeline: what differs between two states of a workload.

MAX_ROLES = 9
_STATES = {
    "ready": "is ready",
    "not-ready": "is not ready",
    "pending": "is pending",
    "terminating": "is terminating",
    "missing": "is missing",
}


def entries_between(old: Workload | None, new: Workload, now: Instant) -> Iterator[Entry]:
    """Outages are not among them: those have exact times, which `Monitor` knows."""

    def entry(kind: EntryKind, text: str) -> Entry:
        return Entry(now, new.id, kind, text)

    if old is not None:
        yield from (entry("member", text) for text in _members(old, new))
    yield from (entry("member", text) for text in _roles(old, new))
    if new.planned != (old.planned if old else ""):
        yield entry("planned", new.planned or "the planned change has ended")
    cause = new.problem.check if new.problem else ""
    old_cause = old.problem.check if old and old.problem else ""
    if new.problem is not None and cause and cause != old_cause:
        yield entry("problem", titled(new.problem))
    if old is not None and old.state in ("down", "problem", "degraded") and new.state in (*SERVING, "unknown"):
        yield entry(
            "recovered", f"{'healthy again: ' * (new.state == 'healthy')}{new.ready} of {new.wanted} pods are ready"
        )
    before = {(a.name, a.severity, a.silenced) for a in old.alerts} if old else set()
    for alert in new.alerts:
        if (alert.name, alert.severity, alert.silenced) not in before:
            route = "silenced" if alert.silenced else "page" if alert.severity == "critical" else "ticket"
            yield entry("alert", f"{alert.name} is firing ({route}): {alert.summary}".removesuffix(": "))
    for name in sorted({name for name, _, _ in before} - {alert.name for alert in new.alerts}):
        yield entry("recovered", f"{name} is resolved")


def _members(old: Workload, new: Workload) -> Iterator[str]:
    if new.wanted != old.wanted:
        yield f"scaled from {old.wanted} to {new.wanted} replicas"
    if old.revisions.update and new.revisions.update != old.revisions.update:
        yield f"pod template changed: revision {new.revisions.update}"
    before = {member.pod: member for member in old.members}
    for member in new.members:
        was = before.get(member.pod)
        # A member that starts goes through several states; only the first and the last are listed.
        if was is not None and (was.state == "ready") != (member.state == "ready"):
            yield _sentence(member)


def titled(problem: Finding) -> str:
    return problem.message if problem.message.startswith(problem.title) else f"{problem.title}: {problem.message}"


def _roles(old: Workload | None, new: Workload) -> Iterator[str]:
    """Yield all roles in one line if a member has another, or has fallen behind or caught up; and each new failure to ask."""
    if (group := new.replication) is None:
        return
    before = {m.pod: (m.role.name, m.role.in_sync) for m in (old.members if old else ()) if m.role}
    roles = {member.pod: member.role for member in new.members if member.role}
    if any(role.name and before.get(pod) != (role.name, role.in_sync) for pod, role in roles.items()):
        listed = some([f"{pod} {role.text(group.unit)}" for pod, role in roles.items()], MAX_ROLES, "; ")
        yield listed + ("" if group.sources == ("members",) else f" (according to {group.origin})")
    known = old.replication.unknowns if old and old.replication else ()
    if new.state in ("unknown", NOT_ASKED):
        yield from (text for text in group.unknowns if text not in known and OUTCOMES["not-asked"] not in text)


def _sentence(member: Member) -> str:
    where = f" on {member.node}" if member.node else ""
    return f"{member.pod}{where} {_STATES[member.state]}" + (f": {member.reason}" if member.reason else "")
