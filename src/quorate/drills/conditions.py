"""What decides the outcome of a drill, although no manifest says it."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import SECOND, Duration

ConditionName = Literal["leader", "pod_start", "dns_cache", "stop_order"]
"""The fields of Conditions."""
StopOrder = Literal["together", "leader last"]

FAST_START: Duration = 1 * SECOND
"""A pod whose image is on its node, and whose volume need not be attached."""
SLOW_START: Duration = 45 * SECOND
"""A pod whose image is pulled, or whose cloud disk moves to another node."""
USUAL_DNS_CACHE: Duration = 30 * SECOND
"""`cache 30` and `ttl 30`, as in many Corefiles."""


@dataclass(frozen=True, slots=True)
class Conditions:
    """The conditions of one run of a drill. Durations are in microseconds. None: unknown, and simulated as in brackets.

    leader       which member leads at the start, as an index of `Application.members`: in a single StatefulSet its ordinal
                 (the one that came to lead when the group formed)
    pod_start    from the creation of a pod to the start of its containers, unless its template says so (5 s)
    dns_cache    for how long the name of a replaced pod can still resolve to its old address (0)
    stop_order   how members stop that are deleted at once (together)
    """

    leader: int | None = None
    pod_start: Duration | None = None
    dns_cache: Duration | None = None
    stop_order: StopOrder | None = None


UNKNOWN_CONDITIONS = Conditions()
