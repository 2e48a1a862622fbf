"""Whether the clock of a node differs from that of the cluster. Containers have the clock of their node.

A kubelet writes the times of its Lease, of the node's conditions and of the start of pods by its own clock; the scheduler writes
when it bound a pod by that of the control plane.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.evidence import Evidence

_CLOCK = lazy_regex(r"\bntp|clock|chrony|time ?sync", re.I)
RENEWED, HEARTBEAT, BOUND = 2 * MINUTE, 12 * MINUTE, MINUTE
"""How far apart these may be without a wrong clock: a Lease is renewed each 10 s, a condition at least each 5 minutes."""


@dataclass(frozen=True, slots=True)
class ClockError:
    """`text` is "is 2h behind that of the other nodes"; `where` shows it."""

    text: str
    where: str


def clock_error(evidence: Evidence, node: str) -> ClockError | None:
    """Return what is wrong with the clock of a node that works otherwise; None if nothing shows it."""
    obj = evidence.get("nodes", "", node)
    if obj is None:
        return None
    for found in (obj.get("status") or {}).get("conditions") or ():
        if _CLOCK.search(str(found.get("type"))) and found.get("status") == "True":
            return ClockError(
                f"is wrong ({found.get('message') or found['type']})", f"Node/{node} condition {found['type']}"
            )
    for event in evidence.events_named("Node", "", node):
        if event.warning and _CLOCK.search(f"{event.reason} {event.message}"):
            return ClockError(f"is wrong ({event.message})", f"event on Node/{node}")
    if (condition(obj, "Ready") or {}).get("status") != "True":
        return None
    for difference, tolerance, where in _differences(evidence, node):
        if abs(difference) > tolerance:
            side = "ahead of" if difference > 0 else "behind"
            return ClockError(
                f"is {human_duration(abs(difference))} {side} that of the control plane or the other nodes", where
            )
    return None


def _differences(evidence: Evidence, node: str) -> Iterator[tuple[Duration, Duration, str]]:
    """Yield how far the node is ahead, how much of that is usual, and what shows it."""
    leases = {
        o["metadata"]["name"]: instant(o["spec"].get("renewTime"))
        for o in evidence.list("leases.coordination.k8s.io", "kube-node-lease")
    }
    yield from _ahead(leases, node, RENEWED, f"Lease/{node} spec.renewTime")
    ready = {n["metadata"]["name"]: condition(n, "Ready") or {} for n in evidence.list("nodes")}
    beats = {name: instant(c.get("lastHeartbeatTime")) for name, c in ready.items() if c.get("status") == "True"}
    yield from _ahead(beats, node, HEARTBEAT, f"Node/{node} lastHeartbeatTime")
    pods = sorted(
        evidence.objects.indexed("pods", "node", node), key=lambda p: str(p["metadata"].get("creationTimestamp"))
    )
    for pod in pods[-1:]:
        started, bound = instant((pod.get("status") or {}).get("startTime")), _bound(pod)
        # A kubelet that was down sees a pod late, but none sees it before it was bound.
        if started is not None and bound is not None and started < bound:
            yield started - bound, BOUND, f"Pod/{pod['metadata']['name']} status.startTime"


def _bound(pod: Obj) -> Instant | None:
    return instant((condition(pod, "PodScheduled") or {}).get("lastTransitionTime"))


def _ahead(
    times: dict[str, Instant | None], node: str, tolerance: Duration, where: str
) -> Iterator[tuple[Duration, Duration, str]]:
    from statistics import median

    own, others = times.get(node), [t for name, t in times.items() if name != node and t is not None]
    if own is not None and others:
        yield int(own - median(others)) // SECOND * SECOND, tolerance, where
