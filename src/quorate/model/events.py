"""Events in one form. The API has three for their times: core/v1 counts, series, and events.k8s.io."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import HOUR, Duration, Instant
from quorate.kube.objects import namespace_of
from quorate.kube.times import parse_time
from quorate.model.redaction import redact

EVENT_TTL: Duration = HOUR
"""How long an API server keeps events by default (--event-ttl)."""

REFUSED = "ChangeRefused"
"""The reason under which stands what kubectl or Helm printed about a change of an object that the API server refused."""
CHANGED = "FieldChanged"
"""The reason under which stands what the diff of that change shows."""
PINGED = "Pinged"
"""Not of a cluster: a pasted text shows a ping to the address of a Service."""
WEBHOOK_FAILED = "WebhookCallFailed"
"""The reason under which stands what a client printed because the API server could not call the webhook behind a Service."""
FORWARD_FAILED = "PortForwardFailed"
"""The reason under which stands the port of a pod to which `kubectl port-forward` could not connect, as nothing listens."""
BYPASSED = "AnsweredByPod"
"""Not of a cluster: names are resolved at the address of a DNS pod, and not at that of its Service, as a pasted text shows."""
ONE_NODE = "AnsweredOnOneNode"
"""Not of a cluster: the same server answers some lookups of a pasted text and not others."""
UNHEARD = "the DNS pods are running"
"""How a message of that reason begins if the text shows no answer at all."""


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
