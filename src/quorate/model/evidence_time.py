"""The time of the evidence: that of the server, or the newest time in the objects."""

from collections.abc import Iterable, Iterator
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import metadata_of, spec_of
from quorate.model.events import instant


def latest_time(objects: Iterable[Obj]) -> Instant:
    """Return the newest time in the objects; 0 if there is none.

    API times are UTC in RFC 3339, so their order as text is their order in time.
    """
    latest = ""
    for obj in objects:
        for text in _stamps(obj):
            if isinstance(text, str) and text > latest and text[:1] == "2":
                latest = text
    return instant(latest) or 0


def _stamps(obj: Obj) -> Iterator[Any]:
    kind = obj.get("kind")
    meta = metadata_of(obj)
    yield meta.get("creationTimestamp")
    if kind == "Event":
        yield obj.get("lastTimestamp")
        yield obj.get("eventTime")
        yield (obj.get("series") or {}).get("lastObservedTime")
        return
    if kind == "Lease":
        yield spec_of(obj).get("renewTime")
        return
    status = obj.get("status")
    if isinstance(status, dict):
        conditions = status.get("conditions")
        # A truncated custom resource may have any value here.
        for item in conditions if isinstance(conditions, list) else ():
            yield item.get("lastTransitionTime")
            yield item.get("lastHeartbeatTime")
            yield item.get("lastUpdateTime")
        for item in status.get("containerStatuses") or ():
            state = item.get("state") or {}
            yield (state.get("running") or {}).get("startedAt")
            yield (state.get("terminated") or {}).get("finishedAt")
    if kind != "Pod":
        for item in meta.get("managedFields") or ():
            yield item.get("time")


def time_of_cluster(server_time: Instant, latest: Instant) -> Instant:
    """Return the server's time, or the newest time in its objects if the two differ (a simulated cluster has its own clock)."""
    return server_time if latest - MINUTE <= server_time <= latest + HOUR or not latest else latest


NOW_HINT = " (set it with --now TIME)"
ASSUMED_AGE = 10 * MINUTE
"""Assumed time between the last change in a dump and the dump, if it has no Leases or nodes to derive its time from."""


def dump_time(latest: Instant, written: Instant, *, has_heartbeats: bool) -> tuple[Instant, str]:
    """Return the time of a dump and a remark, or "".

    `latest` is the newest time in the dump, `written` that of its files. Leases are renewed every few seconds, nodes report
    every few minutes at least: with these heartbeats the newest time is that of the dump.
    """
    if latest <= written <= latest + HOUR:
        return written, ""
    if has_heartbeats:
        return latest, ""
    remark = f"the dump does not contain its time: assuming ten minutes after its last change{NOW_HINT}"
    return latest + ASSUMED_AGE, remark
