"""Normalize events. The API records their times in three forms: core/v1 counts, series, and events.k8s.io."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import HOUR, Duration, Instant
from quorate.kube.objects import namespace_of
from quorate.kube.times import parse_time
from quorate.model.redaction import redact

EVENT_TTL: Duration = HOUR
"""How long an API server keeps events by default (--event-ttl)."""

COMPONENT = "quorate"
"""The source of the Events that Quorate records for the steps of a change."""

REFUSED = "ChangeRefused"
"""Synthetic reason: kubectl or Helm printed that the API server rejected a change to the object."""
CHANGED = "FieldChanged"
"""Synthetic reason: the diff of that change."""
PINGED = "Pinged"
"""Synthetic reason: pasted text shows a ping to a Service's IP."""
WEBHOOK_FAILED = "WebhookCallFailed"
"""Synthetic reason: a client printed that the API server could not call the webhook behind a Service."""
FORWARD_FAILED = "PortForwardFailed"
"""Synthetic reason: `kubectl port-forward` got "connection refused" on a port of the pod."""
BYPASSED = "AnsweredByPod"
"""Synthetic reason: in pasted text, DNS lookups succeed at a DNS pod's IP but not at its Service's."""
ONE_NODE = "AnsweredOnOneNode"
"""Synthetic reason: in pasted text, the same DNS server answers only some lookups."""
NO_DNS_ANSWER = "the DNS pods are running"
"""The prefix of that reason's message if no lookup was answered."""


@dataclass(frozen=True, slots=True)
class Event:
    """An event that occurred `count` times from `first` to `last`."""

    type: str
    reason: str
    message: str
    first: Instant
    last: Instant
    count: int
    kind: str
    namespace: str
    name: str
    uid: str
    field_path: str = ""
    source: str = ""

    @property
    def regarding(self) -> str:
        return f"{self.kind}/{self.name}"

    @property
    def warning(self) -> bool:
        return self.type == "Warning"


def instant(text: object) -> Instant | None:
    """Parse an API time; None if it is null or not a time."""
    if not isinstance(text, str) or not text:
        return None
    try:
        return parse_time(text)
    except ValueError:
        return None


def about_of(event: Obj) -> Obj:
    """Return the reference to the object: involvedObject in core/v1, `regarding` in events.k8s.io/v1."""
    return event.get("involvedObject") or event.get("regarding") or {}


def parse_event(event: Obj) -> Event | None:
    """Parse an event; None if it has no time or no reason."""
    series = event.get("series") or {}
    times = (
        instant(event.get("firstTimestamp") or event.get("deprecatedFirstTimestamp")),
        instant(event.get("eventTime")),
        instant(event.get("lastTimestamp") or event.get("deprecatedLastTimestamp")),
        instant(series.get("lastObservedTime")),
        instant(event["metadata"].get("creationTimestamp")),
    )
    known = [s for s in times[:4] if s is not None] or [s for s in times[4:] if s is not None]
    if not known or not event.get("reason"):
        return None
    about = about_of(event)
    source = event.get("source") or event.get("deprecatedSource") or {}
    return Event(
        type=str(event.get("type") or "Normal"),
        reason=str(event["reason"]),
        message=redact(str(event.get("message") or event.get("note") or "")),
        first=min(known),
        last=max(known),
        count=int(series.get("count") or event.get("count") or event.get("deprecatedCount") or 1),
        kind=str(about.get("kind") or ""),
        namespace=str(about.get("namespace") or namespace_of(event)),
        name=str(about.get("name") or ""),
        uid=str(about.get("uid") or ""),
        field_path=str(about.get("fieldPath") or ""),
        source=str(event.get("reportingComponent") or source.get("component") or ""),
    )


def created_at(obj: Obj) -> Instant | None:
    return instant(obj["metadata"].get("creationTimestamp"))


def deleted_at(obj: Obj) -> Instant | None:
    """Return its deletionTimestamp, which for a pod is the end of its grace period; None if it is not being deleted."""
    return instant(obj["metadata"].get("deletionTimestamp"))


def transition_at(found: Obj | None) -> Instant | None:
    """Return when the status of a condition last changed; None without a condition."""
    return instant((found or {}).get("lastTransitionTime"))
