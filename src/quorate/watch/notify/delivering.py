"""Deliver the notifications of one destination, in a thread of its own, so that a dead one holds up no other."""

import contextlib
import threading
from collections.abc import Callable, Sequence

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant, wall_microseconds
from quorate.model.redaction import sanitize_data
from quorate.report.output import echo
from quorate.watch.notify.destinations import Destination
from quorate.watch.notify.formats import key_of, mail_headers, slack_message, text_of
from quorate.watch.notify.incident import has_lasted
from quorate.watch.notify.layout import pause_before
from quorate.watch.notify.notifications import DeliveryError, PartlyDeliveredError, post, send_mail
from quorate.watch.notify.outbox import Outbox
from quorate.watch.notify.trial import trial_notifications

MAX_WAITING, MAX_DIGEST = 5000, 1000
FIRST_BACKOFF, MAX_BACKOFF, MAX_RETRY_AFTER = 1.0, 60.0, 900.0
"""Seconds."""
MAX_REFUSALS = 3
"""A message that is refused so often is dropped, so that the next ones get their turn."""
POLL = 0.1


def deliver(destination: Destination, notifications: Sequence[Obj]) -> None:
    """Send one message. Only Slack and mail take several notifications. Raises DeliveryError, PartlyDeliveredError."""
    notifications = sanitize_data(notifications)
    if destination.server is not None:
        domain = destination.server.sender.rpartition("@")[2]
        send_mail(destination, mail_headers(notifications, domain), text_of(notifications))
    elif destination.kind == "stdout":
        try:
            echo(text_of(notifications))
        except (OSError, ValueError) as error:
            raise DeliveryError(str(error), is_refused=True) from None
    else:
        body = slack_message(notifications) if destination.kind == "slack" else notifications[0]
        post(destination.url, orjson.dumps(body), key_of(notifications))


def send_trial(destination: Destination) -> None:
    """Send a made-up incident and its end. Raises DeliveryError, PartlyDeliveredError."""
    for notification in trial_notifications(destination.routes == ("page",), wall_microseconds()):
        deliver(destination, [notification])


class Sender:
    """The queue is in memory, and the outbox has a copy: so pages go out even if the disk is full."""

    def __init__(
        self, destination: Destination, outbox: Outbox, clock: Callable[[], Instant], log: Callable[[str], None]
    ) -> None:
        self.destination, self._outbox, self._clock, self._log = destination, outbox, clock, log
        self._waiting: list[Obj] = [orjson.loads(body) for body in outbox.waiting(destination.key)]
        self._last: dict[str, tuple[Instant, bool]] = {}
        """By route: when the last message went, and whether it was a digest."""
        self._error, self._failures, self._refusals, self._dropped = "", 0, 0, 0
        self._changed, self._closing = threading.Condition(), threading.Event()
        self.thread = threading.Thread(target=self._run, name="notify-send", daemon=True)

    @property
    def warning(self) -> str:
        """The last error, with the numbers of waiting and dropped messages; "" while the destination works."""
        if not (error := self._error):
            return ""
        numbers = {"waiting": len(self._waiting), "dropped": self._dropped}
        counts = ", ".join(f"{number} {word}" for word, number in numbers.items() if number)
        return f"{self.destination.label}: {error}" + (f" ({counts})" if counts else "")

    def add(self, notifications: Sequence[Obj]) -> None:
        with self._changed:
            self._waiting += notifications
            surplus = len(self._waiting) - MAX_WAITING
            dropped = sorted(self._waiting, key=lambda n: n["route"] == "page")[:surplus] if surplus > 0 else []
            self._dropped += len(dropped)
            self._changed.notify()
        self._remove(dropped)

    def stop(self) -> None:
        """Let the thread end once nothing is due. What is left stays in the outbox."""
        self._closing.set()
        with self._changed:
            self._changed.notify()

    def _run(self) -> None:
        while True:
            with self._changed:
                while not (due := self._due()):
                    if self._closing.is_set():
                        return
                    self._changed.wait(POLL if self._waiting else None)
            if (backoff := self._attempt(due)) and self._closing.wait(backoff):
                return

    def _due(self) -> list[Obj]:
        """Return the next message. Pages pass tickets; within a route the order is kept."""
        for route in ("page", "ticket"):
            waiting = [n for n in self._waiting if n["route"] == route][:MAX_DIGEST]
            if waiting and self.destination.kind in ("webhook", "stdout"):
                return waiting[:1]
            sent_at, was_digest = self._last.get(route, (0, False))
            if waiting and has_lasted(sent_at, pause_before(waiting, was_digest), self._clock()):
                return waiting if len({n["incident"] for n in waiting}) > 1 else waiting[:1]
        return []

    def _attempt(self, due: list[Obj]) -> float:
        """Return the seconds until the next attempt."""
        now, error = self._clock(), ""
        try:
            deliver(self.destination, due)
        except PartlyDeliveredError as partly:
            error = str(partly)
        except Exception as raised:
            if isinstance(raised, DeliveryError):
                failure = raised
            else:  # Its text may quote the URL.
                failure = DeliveryError(type(raised).__name__, is_refused=True)
            error = str(failure)
            self._failures, self._refusals = self._failures + 1, self._refusals + failure.is_refused
            if self._refusals < MAX_REFUSALS:
                self._set_error(error)
                backoff = min(FIRST_BACKOFF * 2 ** min(self._failures - 1, 10), MAX_BACKOFF)
                return max(backoff, min(failure.retry_after, MAX_RETRY_AFTER))
            self._dropped += len(due)
            self._log(f"{self.destination.label}: {error}; dropped: {due[0]['title']}")
        self._last[due[0]["route"]] = (now, len(due) > 1)
        self._failures = self._refusals = 0
        self._remove(due)
        self._set_error(error)
        return 0

    def _set_error(self, error: str) -> None:
        if error and error != self._error:
            self._log(f"{self.destination.label}: {error}")
        elif self._error and not error:
            self._log(
                f"{self.destination.label}: it works again" + (f"; {self._dropped} dropped" if self._dropped else "")
            )
            self._dropped = 0
        self._error = error

    def _remove(self, notifications: Sequence[Obj]) -> None:
        if ids := {n["id"] for n in notifications}:
            with contextlib.suppress(OSError):  # at worst they are sent again after a restart
                self._outbox.remove(self.destination.key, ids)
            with self._changed:
                self._waiting = [n for n in self._waiting if n["id"] not in ids]
