"""A client sends its server far more requests than before, since it was changed or scaled up, and the server no longer keeps up."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import callers_of, calls_of
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.fixing.revisions import newest, undo_patch
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import logged
from quorate.diagnose.scalings import scaled_up
from quorate.diagnose.template_changes import latest_changes
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef, Patch, scale

ID = "client-floods"
TITLE = "A client floods its server with requests"
NEEDS = ("pods", "services", "events", "replicasets.apps")
EXPLAINS = (
    "liveness-probe-wrong",
    "readiness-probe-wrong",
    "not-ready",
    "crash-signal",
    "crash-application",
    "crash-out-of-memory",
    "cpu-limit-low",
    "connections-exhausted",
    "logged-error",
    "requests-fail",
    "server-unavailable",
    "service-degraded",
    "limit-reached",
)

LOAD = lazy_regex(
    r"users|clients|concurren|rate\b|rps|qps|threads|workers|connections|vus\b|requests|parallel|load|spawn|producers",
    re.I,
)
"""Settings that say how much a client does at once."""
STRAINED = ("too-many-files", "too-many-connections", "pool-empty", "too-many-requests", "out-of-memory")
MORE = 4
"""A client that does so many times as much counts."""
SOON = 2 * HOUR
DEPTH = 3
"""How many calls the server may be away."""


@dataclass(frozen=True, slots=True)
class Rise:
    """What makes a client send more, since when, where that is seen, and the command that takes it back."""

    since: Instant
    what: str
    where: str
    undo: Patch


def detect(case: Case) -> Hypothesis | None:
    """Find it at the client, and at the server that suffers."""
    if case.kind not in ROLLED_OUT:
        return None
    if (rise := _rise(case)) is not None:
        for server in _servers(case):
            if (strain := _strain(server, rise.since)) is not None:
                return _finding(case, server, rise, strain, is_client=True)
    if not case.unhealthy_pods and logged(case, *STRAINED) is None:
        return None
    for client in _clients(case):
        rise = _rise(client)
        if rise is not None and (strain := _strain(case, rise.since)) is not None:
            return _finding(client, case, rise, strain, is_client=False)
    return None


def _servers(client: Case) -> Iterator[Case]:
    """Yield the servers of a client, and then those behind them: the one that does not keep up may be further back."""
    return _along(client, lambda c: [w for s in _called(c) for w in servers_of(c.evidence, s)])


def _called(client: Case) -> list[Obj]:
    return [c.service for c in calls_of(client.evidence, client.obj) if c.service is not None]


def _clients(server: Case) -> Iterator[Case]:
    """Yield the clients of a server, and then those of its clients."""
    return _along(server, lambda c: [w for s in c.services for w, _ in callers_of(c.evidence, s)])


def _along(case: Case, step: Callable[[Case], list[Obj]]) -> Iterator[Case]:
    seen, now = {case.obj["metadata"]["uid"]}, [case]
    for _ in range(DEPTH):
        found = {w["metadata"]["uid"]: w for c in now for w in step(c) if w["kind"] in ROLLED_OUT}
        now = [Case(case.evidence, w) for uid, w in found.items() if uid not in seen]
        seen |= found.keys()
        yield from now


def _rise(client: Case) -> Rise | None:
    """Return what lets a client do many times as much since its last change; None if nothing does."""
    revision = newest(client)
    since = instant(revision.obj["metadata"].get("creationTimestamp")) if revision is not None else None
    for change in latest_changes(client):
        old, new = _number(change.old), _number(change.new)
        if revision is not None and since is not None and LOAD.search(change.what) and old and new >= MORE * old:
            undo = undo_patch(client, client.revisions[-2])
            return Rise(since, f"revision {revision.number} {change.text}", f"revisions of {client.label}", undo)
    scaled = scaled_up(client)
    if scaled is None or scaled[1] < MORE * scaled[0]:
        return None
    few, many, at = scaled
    undo = scale(client.ref, few)
    return Rise(at, f"it was scaled up from {few} to {many} pods", client.label, undo)


def _number(text: str) -> float:
    return float(text) if re.fullmatch(r"\d+(\.\d+)?", text) else 0.0


def _strain(server: Case, since: Instant) -> str | None:
    """Return how a server shows, since then, that it does not keep up: probes that time out, or limits that it has reached."""
    for pod in server.unhealthy_pods:
        slow = [
            e
            for e in server.events_of(pod.pod, "Unhealthy")
            if "deadline exceeded" in e.message or "timeout" in e.message
        ]
        if slow and since - MINUTE <= slow[0].first <= since + SOON:
            return f"{pod.name} no longer answers its probes in time"
    problem = logged(server, *STRAINED)
    first = problem.message.first_at if problem is not None else None
    if problem is None or first is None or not since - MINUTE <= first <= since + SOON:
        return None
    return f"{problem.first.name} says: {problem.message.text[:200]}"


def _finding(client: Case, server: Case, rise: Rise, strain: str, *, is_client: bool) -> Hypothesis | None:
    assessment = Assessment().supports(0.7, rise.what, rise.where, rise.since)
    assessment.supports(0.6, f"since then {strain}", server.label)
    ago = human_duration(server.now - rise.since)
    advice = Fix(
        f"Let {client.name} do less again, or stop it if it is a test. If it is to stay so, give {server.name} more replicas first",
        (rise.undo,),
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{client.label} floods {server.label}: {rise.what} {ago} ago, and since then {strain}",
        objects=[client.label, server.label, *(p.label for p in server.pods)],
        since=rise.since,
        advice=advice,
        caused_by=None if is_client else ObjectRef.of(client.obj),
    )
