"""Send the alerts of a watched cluster, with their diagnosis, to the destinations of `--notify`.

update, receive -> the deciding thread (Tracker) -> the outbox -> a Sender for each destination
                     `-> diagnosing threads
"""

import contextlib
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import orjson

from quorate.diagnose.api import DiagnosisRequest, DiagnosisResult, TargetError
from quorate.kube.clock import DAY, SECOND, Instant
from quorate.model.finding import Finding
from quorate.sources.cluster.connection import ClusterError
from quorate.system.wall_clock import monotonic_microseconds, wall_microseconds
from quorate.watch.notify.delivery import Outbox, Sender
from quorate.watch.notify.destinations import Destination
from quorate.watch.notify.policy import load_incident
from quorate.watch.notify.received import Difference, ReceivedAlert, Webhook, difference, load_alert, parse_webhook
from quorate.watch.notify.subjects import DiagnosisJob, finding_of, other_cluster, owners_of, request_of, subject_of
from quorate.watch.notify.tracker import Outcome, Tracker, alert_of
from quorate.watch.state import Alert, Workload

# Keep the alerts that Alertmanager posts, in memory and on the disk.

BySubject = Mapping[str, tuple[ReceivedAlert, ...]]


class Inbox:
    """Thread-safe. `alerts` and `warnings` are replaced, never changed."""

    def __init__(self, outbox: Outbox, cluster_label: str) -> None:
        self._outbox, self._cluster_label, self._lock = outbox, cluster_label, threading.Lock()
        self._known: dict[str, ReceivedAlert] = {}
        self._unsent: set[str] = set()
        self._truncated_at: Instant = 0
        self._by_subject: BySubject = {}
        self._is_new = True
        self.alerts: Mapping[str, tuple[Alert, ...]] = {}
        self.warnings: tuple[str, ...] = ()
        stored = outbox.read("notify_alerts")
        for key, body in stored.items():
            with contextlib.suppress(ValueError):
                self._known[key] = load_alert(body)
        outbox.write("notify_alerts", dict.fromkeys(stored.keys() - self._known.keys()))
        self._publish()

    def add(self, webhook: Webhook, workloads: Iterable[Workload], now: Instant) -> None:
        """Return when the alerts are on the disk. Raises ValueError if there are too many, OSError if they cannot be stored."""
        with self._lock:
            wall_time = wall_microseconds()
            change = difference(self._known, webhook, wall_time)
            stored = dict(change.stored)
            new = {key: alert for key, alert in stored.items() if not alert.subject}
            namespaces = {a.labels.get(name) for a in new.values() for name in ("namespace", "exported_namespace")}
            owners = owners_of(
                w for w in workloads if w.namespace in namespaces or (w.error_budget and w.error_budget.slo)
            )
            for key, alert in new.items():
                since = max(now - max(0, wall_time - alert.starts_at), 1)
                stored[key] = replace(alert, subject=subject_of(alert.labels, owners, self._cluster_label), since=since)
            self._truncated_at = wall_time if webhook.truncated else self._truncated_at
            self._apply(replace(change, stored=stored))

    def expire(self) -> None:
        """Raises OSError."""
        with self._lock:
            wall_time = wall_microseconds()
            expired = tuple(key for key, alert in self._known.items() if alert.has_expired(wall_time))
            if expired or self.warnings:
                self._apply(Difference({}, missing=expired))

    def take(self) -> tuple[BySubject, set[str]] | None:
        """Return all alerts, and the subjects that have lost one which did not resolve; None if nothing has changed."""
        with self._lock:
            news = (self._by_subject, self._unsent) if self._is_new else None
            self._is_new, self._unsent = False, set()
            return news

    def _apply(self, change: Difference) -> None:
        ended = (*change.resolved, *change.missing)
        self._outbox.write(
            "notify_alerts", {**{k: orjson.dumps(a) for k, a in change.stored.items()}, **dict.fromkeys(ended)}
        )
        self._unsent |= {self._known[key].subject for key in change.missing}
        self._known |= change.stored
        for key in ended:
            del self._known[key]
        self._publish()

    def _publish(self) -> None:
        found: dict[str, list[ReceivedAlert]] = {}
        for alert in self._known.values():
            found.setdefault(alert.subject, []).append(alert)
        self._by_subject, self._is_new = {subject: tuple(alerts) for subject, alerts in found.items()}, True
        # The page shows an alert once, for however many pods it fires.
        self.alerts = {
            s: tuple({(a.name, a.severity): alert_of(a) for a in reversed(v)}.values()) for s, v in found.items()
        }
        warnings = []
        labels = {alert.labels.get("cluster", "") for alert in self._known.values()}
        if others := sorted(label for label in labels if other_cluster({"cluster": label}, self._cluster_label)):
            warnings.append(
                f"alerts with cluster={others[0]!r} are sent without a diagnosis; if it is this cluster, set --cluster-label"
            )
        if wall_microseconds() - self._truncated_at < DAY:
            warnings.append("Alertmanager omitted alerts (truncatedAlerts); set max_alerts: 0 in its webhook_configs")
        self.warnings = tuple(warnings)


INTERVAL, EXPIRY_INTERVAL, FIRST_UPDATE_WAIT, CLOSE_WAIT = 1.0, 60.0, 15.0, 2.0
"""Seconds."""
STALLED = 2 * SECOND
"""If the cluster's clock stops for this long, the wall clock is used: alerts matter most when the cluster does not respond."""
MAX_UPDATES, MAX_DIAGNOSES = 64, 2


class Notifier:
    """Thread-safe.

    cluster_label   the value of the label `cluster` in alerts, if that is not `cluster`
    context         kubectl's name of the cluster, for the commands of a remedy
    """

    def __init__(
        self,
        destinations: Sequence[Destination],
        diagnose: Callable[[DiagnosisRequest], DiagnosisResult],
        database: Path,
        cluster: str,
        page_url: str,
        log: Callable[[str], None],
        cluster_label: str = "",
        context: str = "",
    ) -> None:
        """Raises OSError if the database cannot be used."""
        self._diagnose, self._log, self._context = diagnose, log, context
        self._outbox = Outbox(database)
        self._inbox = Inbox(self._outbox, cluster_label or cluster)
        unique = {destination.key: destination for destination in destinations}
        self._senders = [Sender(destination, self._outbox, self._now, log) for destination in unique.values()]
        if unique and (dropped := self._outbox.keep_only(list(unique))):
            log(f"{dropped} notifications were dropped: their destination is no longer configured")
        incidents, stored = {}, self._outbox.read("notify_incidents")
        for subject, body in stored.items():
            with contextlib.suppress(ValueError):
                incidents[subject] = load_incident(body)
        self._unsaved: dict[str, bytes | None] = dict.fromkeys(stored.keys() - incidents.keys())
        self._tracker = Tracker(incidents, cluster, page_url)
        self._lock = threading.Lock()
        self._workloads: dict[str, Workload] = {}
        self._updates: deque[tuple[dict[str, Workload | None], Instant]] = deque()
        self._findings: deque[tuple[DiagnosisJob, Finding | None]] = deque()
        self._clock = (wall_microseconds(), monotonic_microseconds())
        self._diagnoses, self._error = 0, ""
        self._wake, self._has_workloads, self._closing = threading.Event(), threading.Event(), threading.Event()
        self._thread = threading.Thread(target=self._run, name="notify-decide", daemon=True)

    def start(self) -> None:
        self._thread.start()
        for sender in self._senders:
            sender.thread.start()

    def close(self) -> None:
        """Decide on what has arrived, and give the deliveries a moment. The others are made after the next start."""
        self._closing.set()
        self._has_workloads.set()
        self._wake.set()
        if self._thread.is_alive():
            self._thread.join()
        for sender in self._senders:
            sender.stop()
        deadline = time.monotonic() + CLOSE_WAIT
        for sender in self._senders:
            if sender.thread.is_alive():
                sender.thread.join(max(0, deadline - time.monotonic()))
        self._outbox.close()

    def update(self, changed: Sequence[Workload], removed: Sequence[str], now: Instant) -> None:
        """Take the changes of workloads, at first all of them, and the cluster's time. Never waits for I/O."""
        with self._lock:
            for subject in removed:
                self._workloads.pop(subject, None)
            self._workloads |= {workload.id: workload for workload in changed}
            if now != self._clock[0]:
                self._clock = (now, monotonic_microseconds())
            earlier = self._updates.pop()[0] if len(self._updates) >= MAX_UPDATES else {}
            self._updates.append(({**earlier, **dict.fromkeys(removed), **{w.id: w for w in changed}}, now))
        self._has_workloads.set()
        self._wake.set()

    def receive(self, body: bytes) -> None:
        """Take a webhook of Alertmanager, and return when it is stored. Raises ValueError for bad input, OSError for the disk."""
        webhook = parse_webhook(body, wall_microseconds())
        self._has_workloads.wait(FIRST_UPDATE_WAIT)  # they map the pod or PVC of an alert to its workload
        with self._lock:
            workloads = list(self._workloads.values())
        self._inbox.add(webhook, workloads, self._now())
        self._wake.set()

    def received(self) -> Mapping[str, tuple[Alert, ...]]:
        """Return Alertmanager's firing alerts by workload id. It is the same object until a webhook arrives."""
        return self._inbox.alerts

    def warnings(self) -> tuple[str, ...]:
        return tuple(filter(None, (*(sender.warning for sender in self._senders), self._error, *self._inbox.warnings)))

    def _now(self) -> Instant:
        now, seen_at = self._clock
        return now + max(0, monotonic_microseconds() - seen_at - STALLED)

    def _run(self) -> None:
        self._has_workloads.wait(FIRST_UPDATE_WAIT)
        expired_at = -EXPIRY_INTERVAL
        while True:
            is_last = self._closing.is_set()
            self._wake.clear()
            try:
                self._decide()
                if time.monotonic() - expired_at >= EXPIRY_INTERVAL:
                    expired_at = time.monotonic()
                    self._inbox.expire()
            except Exception as error:  # this thread must survive, or paging stops
                self._set_error(f"notifications: {type(error).__name__}: {error}")
            if is_last:
                return
            self._wake.wait(INTERVAL)

    def _decide(self) -> None:
        with self._lock:
            updates, self._updates = self._updates, deque()
        if not self._senders:
            return
        for changes, now in updates:
            self._tracker.update(filter(None, changes.values()), (s for s, w in changes.items() if w is None), now)
            self._send(self._tracker.step(now))
        if news := self._inbox.take():
            self._tracker.set_received(*news)
        with self._lock:
            # A later time than that of the workloads would end waits that they have not lasted.
            now = updates[-1][1] if updates else self._now()
            if self._updates and not updates:
                return
        while self._findings:
            self._tracker.set_finding(*self._findings.popleft(), now)
            self._diagnoses -= 1
        self._send(self._tracker.step(now))
        # One thread is kept free for pages.
        while self._diagnoses < MAX_DIAGNOSES and (job := self._tracker.next_job(pages_only=self._diagnoses > 0)):
            self._diagnoses += 1
            threading.Thread(target=self._run_job, args=(job,), name="notify-diagnose", daemon=True).start()

    def _send(self, outcome: Outcome) -> None:
        self._unsaved |= {
            subject: orjson.dumps(incident) if incident else None for subject, incident in outcome.incidents.items()
        }
        shares = [(s, [n for n in outcome.notifications if n["route"] in s.destination.routes]) for s in self._senders]
        if self._unsaved:
            rows = [(sender.destination.key, n["id"], orjson.dumps(n)) for sender, share in shares for n in share]
            try:
                self._outbox.write("notify_incidents", self._unsaved, rows)
                self._unsaved, self._error = {}, ""
            except OSError as error:
                self._set_error(f"notifications are sent, but not stored, so a restart may repeat them: {error}")
        for sender, share in shares:
            if share:
                sender.add(share)

    def _run_job(self, job: DiagnosisJob) -> None:
        finding = None
        try:
            if (request := request_of(job)) is not None:
                finding = finding_of(self._diagnose(request), job, self._context)
        except Exception as error:
            kind = "" if isinstance(error, ClusterError | TargetError) else f"{type(error).__name__}: "
            if not self._closing.is_set():
                self._log(f"{job.subject} was not diagnosed: {kind}{error}")
        finally:
            self._findings.append((job, finding))
            self._wake.set()

    def _set_error(self, error: str) -> None:
        if error != self._error:
            self._log(error)
        self._error = error
