"""Monitor the heartbeats of all nodes: mark silent ones Unknown, and taint unready ones NoExecute.

(Kubernetes: node_lifecycle_controller.go: monitorNodeHealth every --node-monitor-period, doNoExecuteTaintingPass.)
All nodes share one key, since the eviction rate depends on all of them. Periods in which nothing can become due are
skipped; a renewed lease only postpones the next one that matters.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, MINUTE, SECOND, Duration, Instant
from quorate.kube.conditions import new_condition
from quorate.kube.names import REGION, ZONE
from quorate.kube.pod import condition
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.nodes.conditions import COMPONENT
from quorate.simulator.controllers.nodes.taints import (
    NOT_READY,
    UNREACHABLE,
    has_taint,
    no_execute,
    ready_status,
    taint_patch,
)
from quorate.simulator.runtime.plan import Action, Key, Plan, RecordEvent, Update

# Rate limits for NoExecute taints by zone: the more nodes of a zone are unready, the slower its pods are evicted.
#
# (Kubernetes: handleDisruption, ComputeZoneState; node-eviction-rate 0.1/s, secondary 0.01/s, large-cluster threshold 50,
# unhealthy-zone threshold 0.55.)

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


LEASES, LEASE_NAMESPACE = "leases.coordination.k8s.io", "kube-node-lease"
STARTUP_GRACE = MINUTE
"""--node-startup-grace-period: for a node that has never posted its status."""
TAINTING_PERIOD = 100 * MILLISECOND
POSTED_BY_KUBELET = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")
EXCLUDED = "node.kubernetes.io/exclude-disruption"
KEY: Key = ("", "nodes")


@dataclass(frozen=True, slots=True)
class NodeHealth:
    """The state of a node between syncs (nodeHealthData). `probe_time`: earlier heartbeats count as of then.

    `needs_taint`: whether the node is in the queue for a NoExecute taint.
    """

    name: str
    uid: str
    probe_time: Instant
    needs_taint: bool = False


@dataclass(frozen=True, slots=True)
class Memory:
    """`last_sync`: time of the last pass over all nodes. `due`: the next one. `taint_due`: when the next node may be tainted."""

    nodes: tuple[NodeHealth, ...] = ()
    zones: tuple[tuple[str, Zone], ...] = ()
    last_sync: Instant = -1
    due: Instant | None = 0
    taint_due: Instant | None = None


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`renew_times`: renewTime of each node's lease; "" without one."""

    nodes: tuple[Obj, ...]
    renew_times: tuple[str, ...]
    memory: Memory


def node_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if old is not None and new is not None:
        same_taints = old["spec"] is new["spec"] or no_execute(old) == no_execute(new)
        same_zone = old["metadata"].get("labels") is new["metadata"].get("labels") or _zone_of(old) == _zone_of(new)
        if (
            same_taints
            and same_zone
            and (old.get("status") is new.get("status") or ready_status(old) == ready_status(new))
        ):
            return ()
    return (KEY,)


def lease_set_back(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """A later renewTime only postpones the next period that matters, an earlier one does not."""
    if old is None or new is None or new["metadata"]["namespace"] != LEASE_NAMESPACE:
        return ()
    return (KEY,) if (new["spec"].get("renewTime") or "") < (old["spec"].get("renewTime") or "") else ()


def take_snapshot(reader: Reader, _: Key, memory: Any) -> Snapshot:
    nodes = tuple(reader.list("nodes"))
    leases = [reader.get(LEASES, LEASE_NAMESPACE, n["metadata"]["name"]) for n in nodes]
    renew_times = tuple([(lease["spec"].get("renewTime") or "") if lease is not None else "" for lease in leases])
    return Snapshot(nodes, renew_times, memory or Memory())


def decide(snapshot: Snapshot, now: Instant, grace: Duration, period: Duration) -> Plan:
    memory = snapshot.memory
    actions: list[Action] = []
    # A sync between two periods is due to a change, which the next period handles.
    next_period = max(-(-now // period), memory.last_sync // period + 1) * period
    if memory.due is None or memory.due > next_period:
        memory = replace(memory, due=next_period)
    if memory.due is not None and now >= memory.due:
        memory = _monitor_node_health(snapshot, memory, now, grace, period, actions)
    if memory.taint_due is not None and now >= memory.taint_due:
        memory = _taint_queued_nodes(snapshot, memory, now, actions)
    due_times = [at for at in (memory.due, memory.taint_due) if at is not None]
    return Plan(tuple(actions), None, min(due_times, default=None), memory, "continue")


def _monitor_node_health(
    snapshot: Snapshot, memory: Memory, now: Instant, grace: Duration, period: Duration, actions: list[Action]
) -> Memory:
    """Check all nodes (monitorNodeHealth)."""
    known = {entry.name: entry for entry in memory.nodes}
    zones: dict[str, Zone] = dict(memory.zones)
    counts: dict[str, tuple[int, int]] = {}
    updated: list[NodeHealth] = []
    due_times: list[Instant] = []
    next_period = (now // period + 1) * period
    for node, renew_time in zip(snapshot.nodes, snapshot.renew_times, strict=True):
        meta, ready_condition = node["metadata"], condition(node, "Ready")
        status = ready_condition["status"] if ready_condition is not None else ""
        heartbeat = (
            meta.get("creationTimestamp") if ready_condition is None else ready_condition.get("lastHeartbeatTime")
        )
        health = known.pop(meta["name"], None)
        if health is None or health.uid != meta["uid"]:
            health = NodeHealth(meta["name"], meta["uid"], now)
            actions.append(_node_event(node, "RegisteredNode", f"Registered Node {meta['name']} in Controller"))
        last_sign = max(health.probe_time, _observed_at(renew_time, period), _observed_at(heartbeat or "", period))
        unknown_at = (last_sign + (grace if status else STARTUP_GRACE)) // period * period + period
        new_status = status
        if status != "Unknown" and now >= unknown_at:
            actions.append(mark_unknown(node, now))
            if status == "True":
                actions.append(_status_event(node))
            new_status = "Unknown"
            due_times.append(next_period)
        elif status != "Unknown":
            due_times.append(unknown_at)
        health = _process_taints(node, status, health, now, actions)
        updated.append(health)
        if EXCLUDED not in (meta.get("labels") or {}):
            zone = _zone_of(node)
            ready, unready = counts.get(zone, (0, 0))
            counts[zone] = (ready + 1, unready) if new_status == "True" else (ready, unready + 1)
    for removed in known.values():
        regarding = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": removed.name, "uid": removed.uid}}
        actions.append(_node_event(regarding, "RemovingNode", f"Removing Node {removed.name} from Controller"))
    zones, change = handle_disruption(zones, counts, now)
    if change == "stopped":
        updated = [replace(entry, needs_taint=False) for entry in updated]
        updated_nodes = {a.obj["metadata"]["name"] for a in actions if isinstance(a, Update)}
        actions += [
            p for n in snapshot.nodes if (p := remove_taints(n, now, n["metadata"]["name"] not in updated_nodes))
        ]
    elif change == "resumed":
        updated = [replace(entry, probe_time=now) for entry in updated]
        due_times.append(next_period)
    taint_due = now if any(entry.needs_taint for entry in updated) else None
    return Memory(tuple(updated), tuple(sorted(zones.items())), now, min(due_times, default=None), taint_due)


def _process_taints(node: Obj, status: str, health: NodeHealth, now: Instant, actions: list[Action]) -> NodeHealth:
    """Update a node's NoExecute taints by its Ready condition before this sync (processTaintBaseEviction)."""
    if status == "True":
        patch = remove_taints(node, now) if node["spec"].get("taints") else None
        if patch is not None:
            actions.append(patch)
        return replace(health, needs_taint=False) if health.needs_taint else health
    key, other_key = (UNREACHABLE, NOT_READY) if status == "Unknown" else (NOT_READY, UNREACHABLE)
    if not status or has_taint(node, key, "NoExecute"):
        return health
    if has_taint(node, other_key, "NoExecute"):
        patch = taint_patch(node, (key,), (other_key,), "NoExecute", now)
        if patch is not None:
            actions.append(patch)
        return health
    return replace(health, needs_taint=True)


def _taint_queued_nodes(snapshot: Snapshot, memory: Memory, now: Instant, actions: list[Action]) -> Memory:
    """Taint queued nodes, as many as their zones' rate limits allow (doNoExecuteTaintingPass)."""
    nodes = {n["metadata"]["name"]: n for n in snapshot.nodes}
    zones = dict(memory.zones)
    updated, due_times = [], []
    for health in memory.nodes:
        node = nodes.get(health.name)
        if health.needs_taint and node is not None:
            name = _zone_of(node)
            zone = zones.get(name, Zone())
            if ready_status(node) not in ("False", "Unknown"):
                health = replace(health, needs_taint=False)
            elif zone.taint_interval is not None and now >= zone.next_taint_at:
                key, other_key = (
                    (UNREACHABLE, NOT_READY) if ready_status(node) == "Unknown" else (NOT_READY, UNREACHABLE)
                )
                patch = taint_patch(node, (key,), (other_key,), "NoExecute", now)
                if patch is not None:
                    actions.append(patch)
                zones[name] = zone.after_taint(now)
                health = replace(health, needs_taint=False)
            elif zone.taint_interval is not None:
                due_times.append(-(-zone.next_taint_at // TAINTING_PERIOD) * TAINTING_PERIOD)
        updated.append(health)
    return replace(
        memory, nodes=tuple(updated), zones=tuple(sorted(zones.items())), taint_due=min(due_times, default=None)
    )


def remove_taints(node: Obj, now: Instant, check: bool = True) -> Action | None:
    return taint_patch(node, (), (UNREACHABLE, NOT_READY), "NoExecute", now, check)


def mark_unknown(node: Obj, now: Instant) -> Update:
    """Set the conditions of a silent node to Unknown."""
    meta, status = node["metadata"], node.get("status") or {}
    conditions, missing = [], list(POSTED_BY_KUBELET)
    for posted in status.get("conditions") or ():
        if posted["type"] in missing:
            missing.remove(posted["type"])
            if posted["status"] != "Unknown":
                fields = {"reason": "NodeStatusUnknown", "message": "Kubelet stopped posting node status."}
                posted = {**posted, **new_condition(posted["type"], "Unknown", now, **fields)}
        conditions.append(posted)
    conditions += [
        new_condition(
            kind,
            "Unknown",
            now,
            lastHeartbeatTime=meta["creationTimestamp"],
            reason="NodeStatusNeverUpdated",
            message="Kubelet never posted node status.",
        )
        for kind in missing
    ]
    return Update("nodes", {**node, "status": {**status, "conditions": conditions}}, "status")


@lru_cache(maxsize=1024)
def _observed_at(text: str, period: Duration) -> Instant:
    """Return the first monitor period after a time: when the controller observes it."""
    try:
        return -(-parse_time(text) // period) * period if text else 0
    except ValueError:
        return 0


def _zone_of(node: Obj) -> str:
    labels = node["metadata"].get("labels") or {}
    return f"{labels.get(REGION, '')}:{labels.get(ZONE, '')}"


def _node_event(node: Obj, reason: str, event: str) -> RecordEvent:
    return RecordEvent(node, "Normal", reason, f"Node {node['metadata']['name']} event: {event}", component=COMPONENT)


def _status_event(node: Obj) -> RecordEvent:
    message = f"Node {node['metadata']['name']} status is now: NodeNotReady"
    return RecordEvent(node, "Normal", "NodeNotReady", message, component=COMPONENT)
