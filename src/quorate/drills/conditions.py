"""What decides the outcome of a drill, although no manifest says it."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import SECOND, Duration

ConditionName = Literal["leader", "pod_start", "dns_cache", "stop_order", "slow_failover", "primaries_together"]
"""The fields of Conditions that are varied."""
StopOrder = Literal["together", "leader last"]

MAX_FAILOVER_OUTAGE: Duration = 5 * SECOND
"""The longest outage that clients which retry hardly notice. Planned work may cause a longer one only without failover."""
FAST_START: Duration = 1 * SECOND
"""A pod whose image is on its node, and whose volume need not be attached."""
SLOW_START: Duration = 45 * SECOND
"""A pod whose image is pulled, or whose cloud disk moves to another node."""
USUAL_DNS_CACHE: Duration = 30 * SECOND
"""`cache 30` and `ttl 30`, as in many Corefiles."""
DNS_GAP: Duration = 45 * SECOND
"""Until a node without power is NotReady, the Service of the cluster's DNS sends queries to its pods, too."""


@dataclass(frozen=True, slots=True)
class Conditions:
    """The conditions of one run of a drill. Durations are in microseconds. None: unknown, and simulated as in brackets.

    leader       which member leads at the start, as an index of `Application.members`: in a single StatefulSet its ordinal
                 (the one that came to lead when the group formed)
    pod_start    from the creation of a pod to the start of its containers, unless its template says so (5 s)
    dns_cache    for how long the name of a replaced pod can still resolve to its old address (0)
    stop_order   how members stop that are deleted at once (together)
    slow_failover   whether each failover takes the longest time of its range (any time in it)
    primaries_together   of a group in shards: whether all members in the zone of the first primary lead (as the group formed)
    spread       whether the members have as many nodes and zones as the cluster allows (as few as their rules allow)
    dns_fails    whether a node that fails in the drill runs a DNS server of the cluster (no)
    """

    leader: int | None = None
    pod_start: Duration | None = None
    dns_cache: Duration | None = None
    stop_order: StopOrder | None = None
    slow_failover: bool | None = None
    primaries_together: bool | None = None
    spread: bool | None = None
    dns_fails: bool | None = None


UNKNOWN_CONDITIONS = Conditions()
