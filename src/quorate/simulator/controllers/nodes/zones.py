"""Rate limits for NoExecute taints by zone: the more nodes of a zone are unready, the slower its pods are evicted.

(Kubernetes: handleDisruption, ComputeZoneState; node-eviction-rate 0.1/s, secondary 0.01/s, large-cluster threshold 50,
unhealthy-zone threshold 0.55.)
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Literal

from quorate.kube.clock import SECOND, Duration, Instant

State = Literal["Initial", "Normal", "PartialDisruption", "FullDisruption"]

TAINT_INTERVAL: Duration = 10 * SECOND
"""Minimum time between two taints in a zone."""
LARGE_CLUSTER_TAINT_INTERVAL: Duration = 100 * SECOND
LARGE_CLUSTER_SIZE, UNHEALTHY_SHARE = 50, 0.55


@dataclass(frozen=True, slots=True)
class Zone:
    """`taint_interval`: minimum time between two taints; None for no taints. `next_taint_at`: the earliest next one."""

    state: State = "Initial"
    taint_interval: Duration | None = TAINT_INTERVAL
    next_taint_at: Instant = 0

    def after_taint(self, now: Instant) -> "Zone":
        return replace(self, next_taint_at=now + (self.taint_interval or 0))


def compute_zone_state(ready: int, unready: int) -> State:
    if unready and not ready:
        return "FullDisruption"
    if unready > 2 and unready / (unready + ready) >= UNHEALTHY_SHARE:
        return "PartialDisruption"
    return "Normal"


def _taint_interval(state: State, size: int) -> Duration | None:
    if state != "PartialDisruption":
        return TAINT_INTERVAL
    return LARGE_CLUSTER_TAINT_INTERVAL if size > LARGE_CLUSTER_SIZE else None


def _enter_state(zone: Zone, state: State, taint_interval: Duration | None, now: Instant) -> Zone:
    """Change a zone's state and rate. If no taint was allowed now, none is allowed under the new rate either."""
    no_taint_left = now < zone.next_taint_at or zone.taint_interval is None
    return Zone(state, taint_interval, now + (taint_interval or 0) if no_taint_left else now)


Change = Literal["", "stopped", "resumed"]


def handle_disruption(
    zones: Mapping[str, Zone], counts: Mapping[str, tuple[int, int]], now: Instant
) -> tuple[dict[str, Zone], Change]:
    """Return the new zones, and whether evictions in the whole cluster stop or resume. `counts`: (ready, unready) nodes.

    If no node in the cluster is ready, the control plane itself has probably lost its network, so evictions stop.
    """
    states = {name: compute_zone_state(*count) for name, count in counts.items()}
    old = {name: zones.get(name, Zone()) for name in counts}
    all_lost = bool(states) and all(s == "FullDisruption" for s in states.values())
    were_all_lost = bool(old) and all(z.state == "FullDisruption" for z in old.values())
    if all_lost and were_all_lost:
        return old, ""
    if all_lost:
        return {name: Zone("FullDisruption", None, z.next_taint_at) for name, z in old.items()}, "stopped"
    new = {}
    for name, zone in old.items():
        state = states[name]
        if zone.state != state or were_all_lost:
            zone = _enter_state(zone, state, _taint_interval(state, sum(counts[name])), now)
        new[name] = zone
    return new, "resumed" if were_all_lost else ""
