"""Silences in Alertmanager for the StatefulSets that are being changed."""

import os
import threading
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import owners_of
from quorate.kube.times import human_duration
from quorate.monitoring.routing import NEVER_SILENCED
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.alerts import InputError
from quorate.system.http_client import NoResponseError
from quorate.system.wall_clock import wall_microseconds

# The silence of a planned change: which alerts it covers, and for how long.

SetKey = tuple[str, str]
"""The namespace and the name of a StatefulSet."""

LENGTH = 10 * MINUTE
"""How long a silence lasts after its last renewal, and thus how long it outlives a killed process."""
RENEWAL = 2 * MINUTE
RETRY = MINUTE // 2
TAIL = 6 * MINUTE
"""The short window of the fast burn rate, plus a scrape and an evaluation: how long a burn alert can outlast an outage."""


def tail_after_restarts(members: int) -> Duration:
    """Return how long a silence outlasts a successful change. With one or two replicas, a restart can be an outage."""
    return TAIL if members < 3 else 0


def sets_on(nodes: Collection[str], pods: Iterable[Obj]) -> set[SetKey]:
    """Return the StatefulSets that have a pod on one of the nodes."""
    return {
        (pod["metadata"]["namespace"], owner["name"])
        for pod in pods
        if pod["spec"].get("nodeName") in nodes
        for owner in owners_of(pod)
        if owner["kind"] == "StatefulSet"
    }


def alert_labels(key: SetKey, cluster: str) -> dict[str, str]:
    """Return the labels that the alerts of a StatefulSet have."""
    return {**({"cluster": cluster} if cluster else {}), "namespace": key[0], "statefulset": key[1]}


def open_page(alerts: Iterable[Mapping[str, str]]) -> str:
    """Return the name of an alert that pages, and that a silence would cover; "" if there is none.

    Alertmanager does not notice when a silenced alert resolves: it would send no "resolved", and no page when the alert
    fires again.
    """
    paging = (labels.get("alertname", "") for labels in alerts if labels.get("severity") in ("critical", "page"))
    return next((name for name in paging if name not in NEVER_SILENCED), "")


def matchers(key: SetKey, cluster: str) -> list[Obj]:
    """Return the matchers of a StatefulSet's silence, for Alertmanager's API. Without `cluster` they match every cluster."""
    equal = alert_labels(key, cluster)
    return [
        *({"name": name, "value": value, "isRegex": False, "isEqual": True} for name, value in equal.items()),
        *({"name": "alertname", "value": name, "isRegex": False, "isEqual": False} for name in NEVER_SILENCED),
    ]


def own_silences(silences: Iterable[Obj], author: str, key: SetKey, cluster: str) -> list[Obj]:
    """Return the silences of this author for this StatefulSet that have not expired, also those of an earlier process."""
    wanted = _as_set(matchers(key, cluster))
    return [
        silence
        for silence in silences
        if silence["createdBy"] == author
        and silence["status"]["state"] != "expired"
        and _as_set(silence["matchers"]) == wanted
    ]


def _as_set(given: Iterable[Obj]) -> set[tuple[str, str, bool, bool]]:
    return {(m["name"], m["value"], m["isRegex"], m.get("isEqual", True)) for m in given}


# Keeps silences in an Alertmanager for the StatefulSets that are being changed.

CLUSTER_VARIABLE = "QUORATE_CLUSTER_LABEL"
TICK = SECOND


class Silencer:
    """Silences StatefulSets on the real clock. It never raises: `log` gets a line when requests begin to fail, or work again.

    One thread at a time may call it. A call that is due waits for Alertmanager, up to 20 s for each request.

    cluster   the label `cluster` of the alerts; None: $QUORATE_CLUSTER_LABEL, or else any cluster
    author    of the silences. Those that an earlier process of this author has left are adopted; others are never touched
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
        self._written: set[SetKey] = set()
        self._due: Instant = 0
        self.failure = ""

    @property
    def active(self) -> tuple[SetKey, ...]:
        """The StatefulSets whose silence is known to exist."""
        return () if self.failure else tuple(key for key in self._held if key in self._written)

    def keep(self, wanted: Mapping[SetKey, str]) -> None:
        """Silence these StatefulSets, each with its comment, and no others. Call it at least every few minutes; it is cheap."""
        is_due = not 0 < self._due - wall_microseconds() <= RENEWAL  # The clock may have been set back.
        if (wanted or self._held) and (is_due or (wanted != self._held and not self.failure)):
            self._send(wanted, LENGTH)

    def give_up(self, why: str) -> None:
        """End all silences before the change is complete."""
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
                self._log(f"{self._alertmanager.label} is reachable again")
            self.failure, self._due = "", wall_microseconds() + RENEWAL

    def _write(self, wanted: Mapping[SetKey, str], length: Duration) -> None:
        now, silences = self._alertmanager.silences()
        silences = [silence for silence in silences if silence["createdBy"] == self._author]
        for key in {**self._held, **wanted}:
            own = own_silences(silences, self._author, key, self._cluster)
            self._written.discard(key)
            if key in wanted:
                is_new = key not in self._held
                self._held[key] = wanted[key]  # Before the request: its response may get lost.
                if not own and (alert := open_page(self._alertmanager.active_alerts(alert_labels(key, self._cluster)))):
                    if is_new:
                        self._log(
                            f"{'/'.join(key)} is not silenced because {alert} is firing: a silence would hide its resolution"
                        )
                    continue
                silence = own.pop() if own else {"matchers": matchers(key, self._cluster), "createdBy": self._author}
                self._alertmanager.write_silence({**silence, "comment": wanted[key]}, now, now + length)
                self._written.add(key)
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
    """Silence these StatefulSets while the block runs, but not for longer than `limit`. A thread renews the silences."""
    ending, ended, began = Ending(), threading.Event(), wall_microseconds()

    def renew() -> None:
        while not ended.wait(TICK / SECOND):
            if limit is not None and wall_microseconds() - began >= limit:
                silencer.give_up(f"timed out after {human_duration(limit)}")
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
