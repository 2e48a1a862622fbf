"""Attributes missing members to failed nodes, so that all workloads on a node, or in a zone, share one incident.

It uses only the objects, never a diagnosis, so grouping cannot delay a page.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.objects import name_of
from quorate.kube.pod import is_ready
from quorate.watch.groups import node_of
from quorate.watch.service import ready_changed_at
from quorate.watch.state import NodeFailure, Workload

BY_ZONE = "zone"
TIME_TO_RESTART = 10 * MINUTE
"""After its node is back, or it has a new one, a member that is not ready for so long has a problem of its own."""


@dataclass(frozen=True, slots=True)
class Displaced:
    """`count` members are not ready because of `failure`. `seen_at`: when one last had no working node."""

    failure: NodeFailure
    count: int
    seen_at: Instant


def zones_of(node: Obj) -> Iterable[str]:
    """The function of the index `BY_ZONE`."""
    return filter(None, [node_of(node).zone])


def displaced(
    objects: Indexer, workload: Workload, before: Displaced | None, standbys: int, now: Instant
) -> Displaced | None:
    """Return the members that a node failure has taken. They still count after the node has returned or was deleted."""
    nodes = (objects.get("nodes", "", member.node) for member in workload.members)
    failed = [node for node in nodes if node is not None and not is_ready(node)]
    remaining = min(before.count, workload.wanted - workload.ready - standbys) if before else 0
    if failed:
        return Displaced(_failure(objects, failed, now), max(len(failed), remaining), now)
    if before is None or remaining <= 0:
        return None
    if any(member.state == "pending" and not member.node for member in workload.members):
        return Displaced(before.failure, remaining, now)
    return replace(before, count=remaining) if now - before.seen_at < TIME_TO_RESTART else None


def explanation(found: Displaced | None, workload: Workload, is_down: bool) -> NodeFailure | None:
    """Return None for an outage that the failure alone does not explain: it has a second cause, and its own incident."""
    if found is None or (is_down and workload.wanted - found.count >= workload.needed):
        return None
    return found.failure


def _failure(objects: Indexer, failed: list[Obj], now: Instant) -> NodeFailure:
    zone, *other_zones = {node_of(node).zone for node in failed}
    in_zone = [] if other_zones else objects.indexed("nodes", BY_ZONE, zone)
    is_zone_down = len(in_zone) > 1 and not any(map(is_ready, in_zone))
    since = min(ready_changed_at(node) or now for node in failed)
    return NodeFailure(tuple(sorted({name_of(node) for node in failed})), since, zone if is_zone_down else "")
