"""Keep the alerts that Alertmanager posts, in memory and on the disk."""

import contextlib
import threading
from collections.abc import Iterable, Mapping
from dataclasses import replace

import orjson

from quorate.kube.clock import DAY, Instant, wall_microseconds
from quorate.watch.notify.outbox import Outbox
from quorate.watch.notify.received import Difference, ReceivedAlert, Webhook, difference, load_alert
from quorate.watch.notify.subjects import other_cluster, owners_of, subject_of
from quorate.watch.notify.tracker import alert_of
from quorate.watch.workload import Alert, Workload

BySubject = Mapping[str, tuple[ReceivedAlert, ...]]


class Inbox:
    """Every thread may call it. `alerts` and `warnings` are replaced, never changed."""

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
                f"alerts with cluster={others[0]!r} are sent undiagnosed; if it is this cluster, give --cluster-label"
            )
        if wall_microseconds() - self._truncated_at < DAY:
            warnings.append(
                "Alertmanager has left out alerts (truncatedAlerts); set max_alerts: 0 in its webhook_configs"
            )
        self.warnings = tuple(warnings)
