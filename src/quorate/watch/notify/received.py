"""The alerts that Alertmanager has posted. Source: Alertmanager's documentation, "webhook_config", version 4."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import msgspec
import orjson

from quorate.kube.clock import HOUR, Instant
from quorate.kube.objects import without
from quorate.model.events import instant
from quorate.model.redaction import redact
from quorate.watch.state import AlertSeverity

EXPIRY = {"critical": 13 * HOUR, "warning": 25 * HOUR, "info": 25 * HOUR}
"""An alert that is not repeated for so long has ended. Alertmanager repeats after 4 hours, that of kube-prometheus after 12."""
MAX_ALERTS, MAX_LABELS, MAX_TEXT = 10_000, 40, 500
CRITICAL = ("critical", "page", "emergency", "fatal")
REPLICA_LABELS = ("prometheus_replica", "replica", "__replica__")
"""They differ between the duplicates of an alert from an HA pair of Prometheus servers."""
EXPECTED = 'expected the webhook of Alertmanager: {"alerts": [{"status": "firing", "labels": {"alertname": ...}}]}'


@dataclass(frozen=True, slots=True)
class ReceivedAlert:
    """One alert of Alertmanager.

    group                 the notification group in which it came last
    starts_at, seen_at    by the wall clock, as Alertmanager knows no other
    subject, since        given when it first arrives; `since` by the cluster's clock
    """

    labels: Mapping[str, str]
    summary: str
    group: str
    starts_at: Instant
    seen_at: Instant
    subject: str = ""
    since: Instant = 0

    @property
    def name(self) -> str:
        return self.labels["alertname"]

    @property
    def severity(self) -> AlertSeverity:
        given = (self.labels.get("severity") or self.labels.get("sloth_severity") or "").lower()
        return "critical" if given in CRITICAL else "info" if given == "info" else "warning"

    @property
    def key(self) -> str:
        return _digest(without(self.labels, *REPLICA_LABELS))

    def has_expired(self, wall_time: Instant) -> bool:
        return wall_time - self.seen_at > EXPIRY[self.severity]


@dataclass(frozen=True, slots=True)
class Webhook:
    """One POST. `group` is "" if it names none; `resolved` has the end by key; `truncated` counts the alerts that were left out."""

    group: str
    firing: tuple[ReceivedAlert, ...]
    resolved: Mapping[str, Instant]
    is_resolved: bool = False
    truncated: int = 0


@dataclass(frozen=True, slots=True)
class Difference:
    """What a webhook changes, by key. `missing` alerts are no longer sent, though they have not resolved."""

    stored: Mapping[str, ReceivedAlert]
    resolved: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()


def parse_webhook(body: bytes, wall_time: Instant) -> Webhook:
    """Raises ValueError."""
    try:
        document = orjson.loads(body)
    except orjson.JSONDecodeError:
        raise ValueError(f"not JSON; {EXPECTED}") from None
    if not isinstance(document, dict) or not isinstance(document.get("alerts"), list):
        raise ValueError(EXPECTED)
    group = (
        _digest([document.get(f) for f in ("externalURL", "receiver", "groupKey")]) if document.get("groupKey") else ""
    )
    firing: list[ReceivedAlert] = []
    resolved = {}
    for item in document["alerts"]:
        alert = _alert(item, group, wall_time)
        if item.get("status") == "resolved":
            resolved[alert.key] = max(instant(item.get("endsAt")) or 0, 0) or wall_time
        elif alert.labels.get("severity") != "none":  # Watchdog and InfoInhibitor always fire, and say so with it
            firing.append(alert)
    truncated = document.get("truncatedAlerts")
    is_resolved = document.get("status") == "resolved"
    return Webhook(group, tuple(firing), resolved, is_resolved, truncated if isinstance(truncated, int) else 0)


def _alert(item: Any, group: str, wall_time: Instant) -> ReceivedAlert:
    labels = item.get("labels") if isinstance(item, dict) else None
    if not isinstance(labels, dict) or not labels or not all(isinstance(value, str) for value in labels.values()):
        raise ValueError(f"an alert has no labels, or one that is no string; {EXPECTED}")
    # Labels that an exporter has copied from the object come last, so that they are the ones to be cut.
    kept = sorted(labels.items(), key=lambda label: label[0].startswith(("label_", "annotation_")))[:MAX_LABELS]
    notes = item.get("annotations") if isinstance(item.get("annotations"), dict) else {}
    summary = redact(str(notes.get("description") or notes.get("summary") or notes.get("message") or ""))[:MAX_TEXT]
    starts_at = max(instant(item.get("startsAt")) or 0, 0) or wall_time
    named = {name[:MAX_TEXT]: value[:MAX_TEXT] for name, value in kept}
    named["alertname"] = labels.get("alertname", "")[:MAX_TEXT] or "UnnamedAlert"
    return ReceivedAlert(named, summary, group, starts_at, wall_time)


def difference(known: Mapping[str, ReceivedAlert], webhook: Webhook, wall_time: Instant) -> Difference:
    """Return what to store and to forget. New alerts have no subject yet. Raises ValueError if there would be too many."""
    stored = {}
    for alert in webhook.firing:
        old = known.get(key := alert.key)
        stored[key] = replace(alert, subject=old.subject, since=old.since) if old else alert
    # A second Alertmanager may report the end of the previous firing after the first has reported the next one. Start times
    # do not help: Alertmanager moves a start when it merges alerts, and an alert without one starts at its end, in the future.
    notices = webhook.resolved
    ended = (k for k in notices if k in known and k not in stored)
    resolved = [k for k in ended if not notices[k] < known[k].starts_at <= known[k].seen_at]
    absent = [
        k for k, a in known.items() if a.group and a.group == webhook.group and k not in stored and k not in notices
    ]
    if webhook.truncated and webhook.is_resolved:
        return Difference(stored, (*resolved, *absent))
    if webhook.truncated:
        stored |= {key: replace(known[key], seen_at=wall_time) for key in absent}
        absent = []
    added = [alert for key, alert in stored.items() if key not in known]
    limit = 2 * MAX_ALERTS if any(alert.severity == "critical" for alert in added) else MAX_ALERTS
    if added and len(known) + len(added) > limit:
        raise ValueError(f"more than {limit} alerts would fire; route fewer of them to this receiver")
    return Difference(stored, tuple(resolved), tuple(absent))


def load_alert(stored: bytes) -> ReceivedAlert:
    """Raises ValueError for what another version has stored."""
    return msgspec.json.decode(stored, type=ReceivedAlert)


def _digest(value: object) -> str:
    return hashlib.sha256(orjson.dumps(value, option=orjson.OPT_SORT_KEYS)).hexdigest()[:16]
