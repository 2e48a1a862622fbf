"""Delivers notifications from an outbox, with retries, by webhook, Slack or mail."""

import contextlib
import os
import smtplib
import sqlite3
import ssl
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from email.message import EmailMessage
from email.utils import formatdate
from pathlib import Path
from typing import Literal
from urllib.parse import unquote, urlsplit

import orjson
import urllib3

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.redaction import sanitize_data
from quorate.report.formats import API_VERSION
from quorate.report.output import echo
from quorate.system.http_client import NoResponseError, failure_reason, pool_manager, request
from quorate.system.wall_clock import wall_microseconds
from quorate.watch.notify.destinations import Destination
from quorate.watch.notify.messages import (
    key_of,
    mail_headers,
    pause_before,
    slack_message,
    text_of,
    trial_notifications,
)
from quorate.watch.notify.policy import has_lasted

# Deliver one notification by HTTP or SMTP. Errors never contain a URL, a password or what a web server answered.

TIMEOUT = 10.0
"""Seconds for each step of a connection."""
REFUSED_BODY = (400, 413, 415, 422)


class DeliveryError(Exception):
    """A notification was not delivered.

    retry_after   the seconds for which the server asks to wait; 0 if it does not
    is_refused    whether the server refuses this very message, so that the next one may pass
    """

    def __init__(self, message: str, retry_after: float = 0, is_refused: bool = False) -> None:
        super().__init__(message)
        self.retry_after, self.is_refused = retry_after, is_refused


def post(address: str, body: bytes, key: str) -> None:
    """POST JSON. `key` is the same in each attempt. Redirects are not followed. Raises DeliveryError."""
    url = urlsplit(address)
    headers = {"Content-Type": "application/json", "Idempotency-Key": key}
    if url.username:
        headers |= urllib3.make_headers(
            basic_auth=unquote(f"{url.username}:{url.password or ''}"), basic_auth_encoding="utf-8"
        )
    bare = url._replace(netloc=url.netloc.rpartition("@")[2]).geturl()
    try:
        with pool_manager(bare) as pool:
            response = request(pool, "POST", bare, body=body, headers=headers, timeout=TIMEOUT, preload_content=False)
            response.close()
    except NoResponseError as error:
        raise DeliveryError(str(error)) from None
    except urllib3.exceptions.HTTPError:
        raise DeliveryError("invalid proxy address") from None
    if 300 <= response.status < 400:
        raise DeliveryError(f"HTTP {response.status}: redirects are not followed; use the final URL")
    if response.status >= 400:
        wait = 0.0
        with contextlib.suppress(urllib3.exceptions.InvalidHeader, ValueError, OverflowError):
            wait = urllib3.Retry().get_retry_after(response) or 0
        raise DeliveryError(f"HTTP {response.status}", wait, response.status in REFUSED_BODY)


def send_mail(destination: Destination, headers: Mapping[str, str], text: str) -> None:
    """Send plain text. The values of `headers` are single lines. Raises DeliveryError."""
    server = destination.server
    assert server is not None
    message = EmailMessage()
    own = {"From": server.sender, "To": ", ".join(destination.recipients), "Date": formatdate(usegmt=True)}
    for name, value in {**own, **headers}.items():
        message[name] = value
    message.set_content(text, cte="quoted-printable")
    try:
        if server.scheme == "smtps":
            client: smtplib.SMTP = smtplib.SMTP_SSL(
                server.host, server.port, timeout=TIMEOUT, context=ssl.create_default_context()
            )
        else:
            client = smtplib.SMTP(server.host, server.port, timeout=TIMEOUT)
        with contextlib.closing(client):
            if server.scheme == "smtp":
                client.starttls(context=ssl.create_default_context())
            if server.user:
                client.login(server.user, server.password)
            refused = client.send_message(message, server.sender, destination.recipients)
            with contextlib.suppress(OSError):  # the server has taken the message
                client.quit()
    except smtplib.SMTPNotSupportedError:
        raise DeliveryError(
            "the server offers no STARTTLS or no AUTH; for a relay without them use smtp+plain://"
        ) from None
    except smtplib.SMTPAuthenticationError as error:
        raise DeliveryError(f"SMTP {error.smtp_code}: authentication failed") from None
    except smtplib.SMTPRecipientsRefused as error:
        raise DeliveryError(f"recipients refused: {', '.join(error.recipients)}") from None
    except smtplib.SMTPResponseException as error:
        is_refused = isinstance(error, smtplib.SMTPDataError) and error.smtp_code >= 500
        raise DeliveryError(f"SMTP {error.smtp_code}", is_refused=is_refused) from None
    except OSError as error:
        raise DeliveryError(failure_reason(error)) from None
    if refused:
        raise PartlyDeliveredError(f"recipients refused: {', '.join(refused)}")


class PartlyDeliveredError(Exception):
    """Some recipients have the message, so it is not sent again. The text names the others."""


# What notifications keep in SQLite: received alerts, the state of incidents, and the messages that are not yet delivered.

Table = Literal["notify_alerts", "notify_incidents"]
SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
CREATE TABLE IF NOT EXISTS notify_alerts (key TEXT PRIMARY KEY, body BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS notify_incidents (key TEXT PRIMARY KEY, body BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS notify_outbox (
    position INTEGER PRIMARY KEY, destination TEXT NOT NULL, id TEXT NOT NULL, body BLOB NOT NULL, UNIQUE (destination, id)
);
"""


class Outbox:
    """Thread-safe. A call returns when its change is on the disk. All raise OSError."""

    def __init__(self, path: Path) -> None:
        self._path, self._lock = path, threading.Lock()
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        # Messages quote logs. The file must not be opened if it exists: closing it would release SQLite's locks.
        with contextlib.suppress(FileExistsError):
            os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
        try:
            self._db = sqlite3.connect(path, check_same_thread=False)
        except sqlite3.Error as error:
            raise OSError(f"{path}: {error}") from None
        try:
            with self._transaction() as db:
                db.executescript(SCHEMA)
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        with self._lock:
            self._db.close()

    def read(self, table: Table) -> dict[str, bytes]:
        with self._transaction() as db:
            return dict(db.execute(f"SELECT key, body FROM {table}"))

    def write(
        self, table: Table, rows: Mapping[str, bytes | None], messages: Iterable[tuple[str, str, bytes]] = ()
    ) -> None:
        """Store rows, or delete them for None, and add messages (destination, id, body): all or nothing."""
        with self._transaction() as db:
            db.executemany(f"DELETE FROM {table} WHERE key = ?", ((key,) for key, body in rows.items() if body is None))
            db.executemany(f"REPLACE INTO {table} VALUES (?, ?)", (row for row in rows.items() if row[1] is not None))
            db.executemany("INSERT OR IGNORE INTO notify_outbox (destination, id, body) VALUES (?, ?, ?)", messages)

    def waiting(self, destination: str) -> list[bytes]:
        """Return the messages for a destination, the oldest first."""
        with self._transaction() as db:
            rows = db.execute("SELECT body FROM notify_outbox WHERE destination = ? ORDER BY position", (destination,))
            return [body for (body,) in rows]

    def remove(self, destination: str, ids: Iterable[str]) -> None:
        with self._transaction() as db:
            db.executemany(
                "DELETE FROM notify_outbox WHERE destination = ? AND id = ?", ((destination, id) for id in ids)
            )

    def keep_only(self, destinations: Sequence[str]) -> int:
        """Delete the messages for all other destinations, and return how many there were."""
        with self._transaction() as db:
            marks = ", ".join("?" * len(destinations))
            return db.execute(f"DELETE FROM notify_outbox WHERE destination NOT IN ({marks})", destinations).rowcount

    @contextlib.contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        try:
            with self._lock, self._db:
                yield self._db
        except sqlite3.Error as error:
            raise OSError(f"{self._path}: {error}") from None


# Deliver the notifications of one destination, in a thread of its own, so that a dead one blocks no other.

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
    """Send a test incident and its resolution. Raises DeliveryError, PartlyDeliveredError."""
    for notification in trial_notifications(destination.routes == ("page",), wall_microseconds()):
        deliver(destination, [notification])


class Sender:
    """The queue is in memory, and the outbox has a copy: so pages go out even if the disk is full."""

    def __init__(
        self, destination: Destination, outbox: Outbox, clock: Callable[[], Instant], log: Callable[[str], None]
    ) -> None:
        self.destination, self._outbox, self._clock, self._log = destination, outbox, clock, log
        self._waiting: list[Obj] = [orjson.loads(body) for body in outbox.waiting(destination.key)]
        self._waiting = [n for n in self._waiting if n.get("apiVersion") == API_VERSION]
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
                return float(max(backoff, min(failure.retry_after, MAX_RETRY_AFTER)))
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
                f"{self.destination.label}: delivery works again"
                + (f"; {self._dropped} dropped" if self._dropped else "")
            )
            self._dropped = 0
        self._error = error

    def _remove(self, notifications: Sequence[Obj]) -> None:
        if ids := {n["id"] for n in notifications}:
            with contextlib.suppress(OSError):  # at worst they are sent again after a restart
                self._outbox.remove(self.destination.key, ids)
            with self._changed:
                self._waiting = [n for n in self._waiting if n["id"] not in ids]
