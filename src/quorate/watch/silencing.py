"""Keeps silences in an Alertmanager for the StatefulSets that are being changed."""

import os
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

from quorate.kube.clock import SECOND, Duration, Instant, wall_microseconds
from quorate.kube.times import human_duration
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.alerts import InputError
from quorate.system.http_client import NoResponseError
from quorate.watch.silences import LENGTH, RENEWAL, RETRY, SetKey, alert_labels, matchers, open_page, own_silences

CLUSTER_VARIABLE = "QUORATE_CLUSTER_LABEL"
TICK = SECOND


class Silencer:
    """Silences sets on the real clock. It never raises: `log` gets a line when requests begin to fail, or work again.

    One thread at a time may call it. A call that is due waits for Alertmanager, up to 20 s for each request.

    cluster   the label `cluster` of the alerts; None: $QUORATE_CLUSTER_LABEL, or else any cluster
    author    of the silences. Those that an earlier process of this author has left are taken over; others are never touched
    failure   why the last requests have failed; "" if they have not
    """

    def __init__(
        self,
        alertmanager: Alertmanager,
        log: Callable[[str], None],
        cluster: str | None = None,
        author: str = "quorate watch",
    ) -> None:
        self._alertmanager, self._log, self._author = alertmanager, log, author
        self._cluster = os.environ.get(CLUSTER_VARIABLE, "") if cluster is None else cluster
        self._held: dict[SetKey, str] = {}
        self._due: Instant = 0
        self.failure = ""

    def keep(self, wanted: Mapping[SetKey, str]) -> None:
        """Silence these sets, each with its comment, and no others. Call it at least every few minutes; it is cheap."""
        is_due = not 0 < self._due - wall_microseconds() <= RENEWAL  # The clock may have been set back.
        if (wanted or self._held) and (is_due or (wanted != self._held and not self.failure)):
            self._send(wanted, LENGTH)

    def give_up(self, why: str) -> None:
        """End all silences before their change has ended."""
        if self._held:
            self._log(f"{why}: alerts are no longer silenced")
        self.close()
        self.failure = why

    def close(self, tail: Duration = 0) -> None:
        """End all silences: at once, or after `tail`."""
        if self._held:
            self._send(dict(self._held) if tail else {}, tail)
            self._held.clear()

    def _send(self, wanted: Mapping[SetKey, str], length: Duration) -> None:
        try:
            self._write(wanted, length)
        except (InputError, NoResponseError) as error:
            if not self.failure:
                then = "alerts are not silenced" if wanted else "its silences end within 10 minutes"
                self._log(f"{error}; {then}")
            self.failure, self._due = str(error), wall_microseconds() + RETRY
        else:
            if self.failure:
                self._log(f"{self._alertmanager.label} responds again")
            self.failure, self._due = "", wall_microseconds() + RENEWAL

    def _write(self, wanted: Mapping[SetKey, str], length: Duration) -> None:
        now, silences = self._alertmanager.silences()
        silences = [silence for silence in silences if silence["createdBy"] == self._author]
        for key in {**self._held, **wanted}:
            own = own_silences(silences, self._author, key, self._cluster)
            if key in wanted:
                is_new = key not in self._held
                self._held[key] = wanted[key]  # Before the request: its response may get lost.
                if not own and (alert := open_page(self._alertmanager.active_alerts(alert_labels(key, self._cluster)))):
                    if is_new:
                        self._log(f"{'/'.join(key)} is not silenced while {alert} pages, so that its end is not missed")
                    continue
                silence = own.pop() if own else {"matchers": matchers(key, self._cluster), "createdBy": self._author}
                self._alertmanager.write_silence({**silence, "comment": wanted[key]}, now, now + length)
            for needless in own:
                self._alertmanager.expire_silence(needless["id"])
            if key not in wanted:
                del self._held[key]


@dataclass(slots=True)
class Ending:
    """`tail` is how long the silences outlast the block."""

    tail: Duration = 0


@contextmanager
def silenced(silencer: Silencer, wanted: Mapping[SetKey, str], limit: Duration | None = None) -> Iterator[Ending]:
    """Silence these sets while the block runs, but not for longer than `limit`. A thread renews the silences."""
    ending, ended, began = Ending(), threading.Event(), wall_microseconds()

    def renew() -> None:
        while not ended.wait(TICK / SECOND):
            if limit is not None and wall_microseconds() - began >= limit:
                silencer.give_up(f"not done after {human_duration(limit)}")
                return
            silencer.keep(wanted)

    thread = threading.Thread(target=renew, name="silences", daemon=True)
    try:
        silencer.keep(wanted)
        thread.start()
        yield ending
    finally:
        ended.set()
        if thread.is_alive():
            thread.join()
        silencer.close(ending.tail)
