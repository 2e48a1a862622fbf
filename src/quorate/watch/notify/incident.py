"""What the policy remembers of a subject. It is stored as JSON, so that a restart repeats nothing."""

from dataclasses import dataclass
from typing import Literal

import msgspec

from quorate.kube.clock import Duration, Instant
from quorate.watch.notify.situation import FiringAlert

Route = Literal["page", "ticket"]
MessageKind = Literal["firing", "update", "resolved"]


@dataclass(frozen=True, slots=True)
class Report:
    """The state that the last message gave. `causes` and `alerts` are those of all messages: they are no news again."""

    at: Instant
    number: int
    is_down: bool
    ready: int | None
    title: str
    causes: tuple[str, ...]
    alerts: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Thread:
    """The messages of an incident on one route.

    since          when the trouble began
    alerts         all that have fired on this route
    report         None until it is announced
    repeats        how many threads of this route came shortly before it
    outages        how often service was lost
    down_since     None while the subject serves
    serving_since  when the last outage ended
    calm_since     since when the subject serves and only burn alerts fire
    quiet_since    since when no alert of this route fires
    was_paged      of a ticket: a page has taken over its id
    """

    id: str
    route: Route
    since: Instant
    opened_at: Instant
    alerts: tuple[FiringAlert, ...] = ()
    report: Report | None = None
    repeats: int = 0
    outages: int = 0
    down_since: Instant | None = None
    serving_since: Instant | None = None
    calm_since: Instant | None = None
    quiet_since: Instant | None = None
    ended_at: Instant | None = None
    was_paged: bool = False


@dataclass(frozen=True, slots=True)
class Incident:
    """The latest thread of each route. One that has ended is kept for some hours, to recognise flapping."""

    page: Thread | None = None
    ticket: Thread | None = None

    @property
    def is_open(self) -> bool:
        return is_open(self.page) or is_open(self.ticket)

    @property
    def is_page_waiting(self) -> bool:
        return self.page is not None and self.page.report is None


@dataclass(frozen=True, slots=True)
class Message:
    """A decision to notify. `thread` is the state after it; `changes` are those since the message before."""

    kind: MessageKind
    thread: Thread
    changes: tuple[str, ...] = ()


def is_open(thread: Thread | None) -> bool:
    return thread is not None and thread.ended_at is None


def has_lasted(since: Instant | None, duration: Duration, now: Instant) -> bool:
    # The clock goes back when a simulated cluster is started again; nothing must wait for it to return.
    return since is not None and abs(now - since) >= duration


def load_incident(stored: bytes) -> Incident:
    """Raises ValueError for what another version has stored."""
    return msgspec.json.decode(stored, type=Incident)
