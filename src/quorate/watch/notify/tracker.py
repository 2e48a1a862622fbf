"""The state of all subjects: it feeds the policy, and queues diagnoses."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from quorate.diagnose.api import Alert as LabelledAlert
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.model.finding import Finding
from quorate.model.status.health import NOT_ASKED
from quorate.watch import backup_jobs
from quorate.watch.notify.grouping import NODES, grouped_alerts, key_of
from quorate.watch.notify.messages import notification_of
from quorate.watch.notify.policy import FiringAlert, Incident, Situation, decide, firing_of, has_lasted, is_open, merged
from quorate.watch.notify.received import ReceivedAlert
from quorate.watch.notify.subjects import FOREIGN, DiagnosisJob, objective_of
from quorate.watch.replication import PROBLEMS
from quorate.watch.state import Alert, Workload, worst_first

SWEEP = 10 * SECOND
"""How often subjects are decided if nothing changes; a page that waits for its diagnosis at every step."""
WARM_UP = 20 * MINUTE
"""After a start the watcher's own alerts need their `for` durations to fire again."""
RETRY, MAX_RETRIES = MINUTE, 3
"""A diagnosis that has found no cause is repeated: events and logs take a while to appear."""
MIN_INTERVAL = 20 * SECOND
"""Between two diagnoses of one subject."""
NOT_SENT = "Alertmanager no longer sends it, but has not resolved it: it may be silenced or inhibited."
DELETED = "The workload was deleted."


@dataclass(frozen=True, slots=True)
class _Diagnosed:
    state: tuple[object, ...]
    at: Instant
    finding: Finding | None
    retries: int


@dataclass(frozen=True, slots=True)
class Outcome:
    """`incidents` are those that have changed, None for one to forget."""

    incidents: Mapping[str, Incident | None]
    notifications: tuple[Obj, ...]


def alert_of(received: ReceivedAlert) -> Alert:
    return Alert(received.name, received.severity, received.since, received.summary, "alertmanager")


def _can_be_diagnosed(subject: str, workload: Workload | None) -> bool:
    """False for another cluster, and for this one as a whole, which is a subject only while it does not respond."""
    return FOREIGN not in subject and (subject != NODES if workload is None else bool(workload.namespace))


class Tracker:
    """Not thread-safe."""

    def __init__(self, incidents: Mapping[str, Incident], cluster: str, page_url: str) -> None:
        self._incidents = dict(incidents)
        self._cluster, self._page_url = cluster, page_url
        self._workloads: dict[str, Workload] = {}
        self._received: Mapping[str, Sequence[ReceivedAlert]] = {}
        self._diagnosed: dict[str, _Diagnosed] = {}
        self._wanted: dict[str, DiagnosisJob] = {}
        self._running: set[str] = set()
        self._endings: dict[str, str] = {}
        self._changed: set[str] = set()
        self._grouped = dict(self._incidents.get(NODES, Incident()).grouped)
        """The subjects in the node failure, each with the keys of the alerts that it has given up."""
        self._restored = set(incidents)
        self._watching_since: Instant | None = None
        self._swept_at: Instant = 0

    def update(self, changed: Iterable[Workload], removed: Iterable[str], now: Instant) -> None:
        self._watching_since = self._watching_since or now
        for subject in removed:
            if (gone := self._workloads.pop(subject, None)) and subject in self._incidents:
                self._endings[subject] = "" if gone.kind == backup_jobs.KIND else DELETED
                self._changed.add(subject)
        for workload in changed:
            self._workloads[workload.id] = workload
            if workload.alerts or workload.node_failure or workload.id in self._incidents:
                self._changed.add(workload.id)
            if self._endings.get(workload.id) == DELETED:
                del self._endings[workload.id]

    def set_received(self, received: Mapping[str, Sequence[ReceivedAlert]], unsent: Iterable[str] = ()) -> None:
        """Replace the received alerts, by subject. `unsent` are the subjects that have lost one which did not resolve."""
        self._changed |= {s for s in {*received, *self._received} if received.get(s) != self._received.get(s)}
        self._endings |= {subject: NOT_SENT for subject in unsent if subject in self._incidents}
        self._received = received

    def next_job(self, pages_only: bool = False) -> DiagnosisJob | None:
        """Return a diagnosis to run, those for pages first. `set_finding` must follow."""
        first = None if pages_only else next(iter(self._wanted.values()), None)
        job = next((job for job in self._wanted.values() if job.is_page), first)
        if job is not None:
            self._running.add(self._wanted.pop(job.subject).subject)
        return job

    def set_finding(self, job: DiagnosisJob, finding: Finding | None, now: Instant) -> None:
        """`finding` is None if nothing is wrong, or if the diagnosis has failed."""
        self._running.discard(job.subject)
        last = self._diagnosed.get(job.subject)
        retries = last.retries + 1 if last and last.state == job.state else 0
        self._diagnosed[job.subject] = _Diagnosed(job.state, now, finding, retries)
        self._changed.add(job.subject)

    def step(self, now: Instant) -> Outcome:
        subjects, self._changed = self._changed, set()
        is_sweep = has_lasted(self._swept_at, SWEEP, now)
        self._swept_at = now if is_sweep else self._swept_at
        subjects |= {subject for subject, incident in self._incidents.items() if is_sweep or incident.is_page_waiting}
        if self._watching_since is not None and (subjects or is_sweep):
            subjects |= self._regroup(subjects, now)
        incidents: dict[str, Incident | None] = {}
        notifications: list[Obj] = []
        for subject in sorted(subjects):
            situation, state = self._situation(subject, now)
            before = self._incidents.get(subject, Incident())
            after, messages = decide(before, situation, now)
            after = replace(after, grouped=self._grouped) if subject == NODES else after
            cluster = subject.rpartition(FOREIGN)[0] or self._cluster
            notifications += (notification_of(m, situation, now, cluster, self._page_url) for m in messages)
            if after == Incident():
                self._incidents.pop(subject, None)
            else:
                self._incidents[subject] = after
            if after != before:
                incidents[subject] = self._incidents.get(subject)
            if after.is_open:
                self._queue_job(situation, state, after, now)
            else:
                self._forget(subject)
        return Outcome(incidents, tuple(notifications))

    def _regroup(self, changed: set[str], now: Instant) -> set[str]:
        """Update the subjects in the node failure. Return those that must be decided again."""
        before, subjects = self._grouped, {*changed, *self._grouped} - {NODES}
        failures = {s: w.node_failure for s in subjects if (w := self._workloads.get(s)) and w.node_failure}
        failed = {*failures, *(f"Node/{node}" for failure in failures.values() for node in failure.nodes)}
        is_announced = self._incidents.get(NODES, Incident()).is_open
        self._grouped = {}
        for subject in sorted(failed | before.keys()):
            workload, own = self._workloads.get(subject), self._incidents.get(subject, Incident())
            keys = grouped_alerts(workload, self._alerts(subject), own, subject in failed, before.get(subject, ()), now)
            if keys or subject in failed or is_announced:  # The last message lists the workloads that have recovered.
                self._grouped[subject] = keys
        moved = {s for s in {*before, *self._grouped} if before.get(s) != self._grouped.get(s)}
        return moved | {NODES} if moved or changed & self._grouped.keys() else moved

    def _alerts(self, subject: str) -> tuple[FiringAlert, ...]:
        workload = self._workloads.get(subject)
        own = (firing_of(alert) for alert in (workload.alerts if workload else ()) if alert.source == "quorate")
        received = (firing_of(alert_of(a), bool(objective_of(a.labels))) for a in self._received.get(subject, ()))
        return merged((*own, *received))

    def _affected(self) -> tuple[Workload, ...]:
        """Return the workloads of the node failure, the worst first; not those that are now down for another reason."""
        grouped = filter(None, map(self._workloads.get, self._grouped))
        ranked = worst_first(w for w in grouped if w.node_failure or w.state != "down")
        return tuple(sorted(ranked, key=lambda workload: workload.node_failure is None))

    def _situation(self, subject: str, now: Instant) -> tuple[Situation, tuple[object, ...]]:
        affected = self._affected() if subject == NODES else ()
        workload = affected[0] if affected else self._workloads.get(subject)
        if subject == NODES:
            shared = [a for s, keys in self._grouped.items() for a in self._alerts(s) if key_of(a) in keys]
            # The silence of one workload must not hold for another.
            audible = {key_of(alert) for alert in shared if not alert.silenced}
            alerts = merged(alert for alert in shared if not (alert.silenced and key_of(alert) in audible))
        else:
            alerts = tuple(a for a in self._alerts(subject) if key_of(a) not in self._grouped.get(subject, ()))
        problem = workload.problem if workload else None
        state = (tuple(a.name for a in alerts), workload and workload.ready, problem and problem.check)
        last = self._diagnosed.get(subject)
        is_current = last is not None and last.state == state
        found = last.finding if last and alerts and (is_current or workload is None) else None
        finding = found if found and (found.check or problem is None) else problem
        is_diagnosing = not is_current and _can_be_diagnosed(subject, workload)
        ending = self._endings.get(subject, "")
        situation = Situation(subject, alerts, workload, finding, is_diagnosing, ending=ending, affected=affected)
        return replace(situation, is_uncertain=self._is_uncertain(situation, now)), state

    def _is_uncertain(self, situation: Situation, now: Instant) -> bool:
        if situation.subject not in self._restored:
            return False
        if self._watching_since is None:
            return True
        incident, w = self._incidents.get(situation.subject, Incident()), situation.workload
        earlier = {a.name for t in (incident.page, incident.ticket) if t and is_open(t) for a in t.alerts}
        is_missing = bool(earlier - {alert.name for alert in situation.alerts})
        if is_missing and w is not None:
            is_reported = bool(w.replication.problems if w.replication else earlier & PROBLEMS.keys())
            is_unconfirmed = w.ready < w.wanted or is_reported
            queries_fail = w.state in ("unknown", NOT_ASKED) and w.replication and w.replication.unknowns
            if queries_fail or (is_unconfirmed and not has_lasted(self._watching_since, WARM_UP, now)):
                return True
        self._restored.discard(situation.subject)
        return False

    def _queue_job(self, situation: Situation, state: tuple[object, ...], incident: Incident, now: Instant) -> None:
        subject, last = situation.subject, self._diagnosed.get(situation.subject)
        audible = [alert for alert in situation.alerts if not alert.silenced]
        if not audible or subject in self._running or not _can_be_diagnosed(subject, situation.workload):
            self._wanted.pop(subject, None)
            return
        if last is not None and last.state == state:
            if situation.cause or last.retries >= MAX_RETRIES or not has_lasted(last.at, RETRY, now):
                return
        elif last is not None and not incident.is_page_waiting and not has_lasted(last.at, MIN_INTERVAL, now):
            return
        labels = {alert.name: alert.labels for alert in self._received.get(subject, ())}
        alerts = tuple(LabelledAlert(a.name, labels.get(a.name, {}), a.since) for a in audible)
        since = min(alert.since for alert in audible)
        self._wanted[subject] = DiagnosisJob(subject, state, alerts, situation.workload, since, is_open(incident.page))

    def _forget(self, subject: str) -> None:
        self._diagnosed.pop(subject, None)
        self._wanted.pop(subject, None)
        self._endings.pop(subject, None)
        self._restored.discard(subject)
