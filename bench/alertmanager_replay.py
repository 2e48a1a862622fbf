"""Replays alerts and silences into a real Alertmanager in fast motion, and returns what it sends.

Each StatefulSet gets its own `cluster` label, so that no group joins two. All are replayed at once, each on its own clock that skips
the time in which Alertmanager has nothing to do for it.
"""

import time
from bisect import bisect
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path
from typing import Any

from tests.e2e.alertmanager import RunningAlertmanager, alertmanager_with
from tests.monitoring.test_routing import routes

from bench.prometheus_replay import Firing
from bench.three_days import receiver
from quorate.kube.clock import HOUR, MILLISECOND, MINUTE, SECOND, Duration
from quorate.kube.times import parse_duration
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.silences import SetKey, Silencer

SPEED = 240
ROUND = 30 * MINUTE
"""A multiple of each group_interval: to skip it leaves the timers of the groups as they are."""
SETTLED = ROUND + 5 * MINUTE
"""So long after a change, Alertmanager has sent all that there is to say about it."""
FORGOTTEN = SETTLED + 31 * SECOND * SPEED
"""It removes empty groups every 30 real seconds. Until then a new alert waits for the old group's timer (dispatch/dispatch.go)."""
WAITS = ("group_wait", "group_interval", "repeat_interval")
Silences = Mapping[Duration, Mapping[SetKey, str]]
"""When they change -> the sets that are silenced from then on, with the reason."""


@dataclass(frozen=True)
class Message:
    """`kind`: "new" opens an incident in PagerDuty, "update" and "resolved" belong to an open one. `alerts`: those that fire."""

    at: Duration
    workload: str
    route: str
    kind: str
    alerts: tuple[str, ...]


class _Stamped(list[Any]):
    def append(self, body: Any) -> None:
        super().append((time.monotonic(), body))


def replay(folder: Path, alerts: Sequence[Firing], silences: Silences) -> list[Message]:
    """Replay them against the configuration of `quorate alerts routes`."""
    hook = receiver(posted := _Stamped())
    url = f"http://127.0.0.1:{hook.server_address[1]}/"
    configuration = routes("--page", url, "--ticket", url)
    workloads = sorted({alert.workload for alert in alerts})
    with alertmanager_with(folder, {**configuration, "route": _hurried(configuration["route"])}) as server:

        def replay_workload(workload: str) -> list[tuple[float, Duration]]:
            own = {at: {key: why for key, why in sets.items() if key[1] == workload} for at, sets in silences.items()}
            changes = {at: own[at] for before, at in pairwise((-1, *own)) if own[at] != own.get(before, {})}
            return list(_send_alerts(server, [alert for alert in alerts if alert.workload == workload], changes))

        with ThreadPoolExecutor(len(workloads)) as pool:
            clocks = dict(zip(workloads, pool.map(replay_workload, workloads), strict=True))
    hook.shutdown()
    messages, opened = [], set()
    for real, body in posted:
        clock = clocks[workload := body["groupLabels"].get("cluster", "")]
        then, at = clock[bisect(clock, (real,)) - 1]
        kind = "resolved" if body["status"] == "resolved" else "update" if body["groupKey"] in opened else "new"
        (opened.discard if kind == "resolved" else opened.add)(body["groupKey"])
        names = sorted({alert["labels"]["alertname"] for alert in body["alerts"] if alert["status"] == "firing"})
        at += round((real - then) * SPEED * SECOND)
        messages.append(Message(at, workload, body["receiver"], kind, tuple(names)))
    return sorted(messages, key=lambda message: message.at)


def _hurried(route: dict[str, Any]) -> dict[str, Any]:
    waits = {key: f"{parse_duration(route[key]) // SPEED // MILLISECOND}ms" for key in WAITS if key in route}
    return {**route, **waits, "routes": [_hurried(child) for child in route.get("routes", ())]}


def _send_alerts(
    server: RunningAlertmanager, alerts: list[Firing], silences: Silences
) -> Iterator[tuple[float, Duration]]:
    """Send the alerts of one StatefulSet. Yields (real time, virtual time) at each change."""
    assert all(alert.end - alert.start < 24 * HOUR for alert in alerts), "a ticket's repetition would be skipped"
    changes = {alert.start for alert in alerts} | {alert.end for alert in alerts}
    last = max(changes) + 1
    instants = sorted({*changes, *(at for at in silences if at < last), last})
    began: dict[int, str] = {}
    failures: list[str] = []
    with closing(Silencer(Alertmanager(server.url), failures.append, "")) as silencer:
        due = time.monotonic()
        for at, following in pairwise(instants):
            yield due, at
            if at in silences:
                silencer.keep(silences[at])
            now, changed = datetime.now(UTC).isoformat(), []
            for number, alert in enumerate(alerts):
                if at in (alert.start, alert.end):
                    end = now if at == alert.end else "2100-01-01T00:00:00Z"
                    labels = {**alert.labels, "cluster": alert.workload}
                    changed.append({"labels": labels, "startsAt": began.setdefault(number, now), "endsAt": end})
            if changed:
                server.call("alerts", changed)
            firing, gap = [alert for alert in alerts if alert.start <= at < alert.end], following - at
            if following == last:
                gap = SETTLED
            elif not firing:
                gap = min(gap, max([0, *(change + FORGOTTEN - at for change in changes if change <= at)]))
            elif gap > SETTLED and all(alert.labels["severity"] != "critical" for alert in firing):
                gap = SETTLED + (gap - SETTLED) % ROUND
            due = (due if gap else time.monotonic()) + gap / SECOND / SPEED
            time.sleep(max(0, due - time.monotonic()))
    assert not failures, failures
