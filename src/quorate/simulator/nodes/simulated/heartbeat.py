"""The kubelet's heartbeats: its Lease every 10 s, and its node's status every 5 min or when it has changed.

They are nearly all that is written in a quiet cluster. Rehearsals save them: a kubelet renews its Lease once, far into the
future, and corrects it when the node fails. The control plane then sees the same last heartbeat at the same time.
"""

from collections.abc import Iterable
from functools import partial
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.ports import Reader
from quorate.kube.times import micro_time_text
from quorate.simulator.nodes.simulated.annotations import has_reachability_changed, is_down, is_unreachable
from quorate.simulator.nodes.simulated.node import HEALTHY, healthy_conditions, is_healthy, machine_status, own_labels
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import IGNORE_EXISTING, Action, Create, Key, Patch, Plan, RecordEvent, Ref, Update

LEASES = "leases.coordination.k8s.io"
LEASE_NAMESPACE = "kube-node-lease"
RENEW_INTERVAL = 10 * SECOND
RENEWALS_PER_LEASE = 4
"""A lease lasts for four renewals (kubelet: nodeLeaseDurationSeconds 40, renewIntervalFraction 0.25)."""
STATUS_INTERVAL = 5 * MINUTE
"""nodeStatusReportFrequency."""
AHEAD = 1000 * 24 * HOUR
"""How far into the future a kubelet renews its lease if heartbeats are saved."""

_EVENT_REASONS = {
    "MemoryPressure": "NodeHasSufficientMemory",
    "DiskPressure": "NodeHasNoDiskPressure",
    "PIDPressure": "NodeHasSufficientPID",
    "Ready": "NodeReady",
}


class Heartbeats(NamedTuple):
    """When the lease and the status were last written. `down`: the kubelet was stopped at the last sync."""

    lease_renewed_at: Instant
    status_posted_at: Instant
    down: bool = False


class Snapshot(NamedTuple):
    node: Obj
    lease: Obj | None
    heartbeats: Heartbeats | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    node = reader.get("nodes", "", key[1])
    return None if node is None else Snapshot(node, reader.get(LEASES, LEASE_NAMESPACE, key[1]), memory)


def decide(snapshot: Snapshot, now: Instant, interval: Duration = RENEW_INTERVAL, saved: bool = False) -> Plan:
    """`saved`: write the lease only when the node fails or returns, and the status only when it has changed."""
    node, heartbeats = snapshot.node, snapshot.heartbeats
    if is_unreachable(node):
        last: list[Action] = []
        if saved and heartbeats is not None and heartbeats.lease_renewed_at:
            since = heartbeats.lease_renewed_at
            last.append(_renew_lease(node, snapshot.lease, now - (now - since) % interval, interval))
        return Plan(tuple(last), memory=Heartbeats(0, 0, down=is_down(node)))
    starting = heartbeats is None or heartbeats.down
    actions: list[Action] = _add_labels(node) if starting else []
    if actions:
        return Plan(tuple(actions), requeue_at=now, memory=heartbeats)
    healthy = is_healthy(node)
    if heartbeats is None:
        heartbeats = Heartbeats(0, now)
    elif heartbeats.down:
        actions.append(_event(node, "Starting", "Starting kubelet."))
        heartbeats = Heartbeats(0, 0)
    due = now >= heartbeats.lease_renewed_at + interval
    if due:
        actions.append(_renew_lease(node, snapshot.lease, now + AHEAD if saved else now, interval))
        heartbeats = Heartbeats(now, heartbeats.status_posted_at)
    # Between two heartbeats, only a status update that has just failed is repeated.
    repost = not healthy and (due or now - heartbeats.status_posted_at < SECOND)
    if saved and healthy:
        return Plan(tuple(actions), memory=heartbeats)
    if not repost and now < heartbeats.status_posted_at + STATUS_INTERVAL:
        return Plan(tuple(actions), None, heartbeats.lease_renewed_at + interval, heartbeats)
    if due:
        actions += _transitions(node)
    return Plan(
        tuple(actions),
        _post_status(node, now),
        heartbeats.lease_renewed_at + interval,
        Heartbeats(heartbeats.lease_renewed_at, now),
    )


def _post_status(node: Obj, now: Instant) -> Update:
    """Return the status update. A node that a user created without resources gets those of the default simulated node."""
    old = node.get("status") or {}
    if not old.get("allocatable"):
        own = machine_status(node["metadata"]["name"])
        capacity = {**own["capacity"], **(old.get("capacity") or {})}
        old = {**old, **own, "capacity": capacity, "allocatable": capacity}
    conditions = healthy_conditions(old.get("conditions") or (), now)
    return Update("nodes", {**node, "status": {**old, "conditions": conditions}}, "status")


def _add_labels(node: Obj) -> list[Action]:
    """Add the kubelet's labels that the node lacks."""
    name, labels = node["metadata"]["name"], node["metadata"].get("labels") or {}
    missing = {k: v for k, v in own_labels(name).items() if k not in labels}
    return [Patch(Ref("nodes", "", name), {"metadata": {"labels": missing}})] if missing else []


def _renew_lease(node: Obj, lease: Obj | None, now: Instant, interval: Duration) -> Action:
    stamp = micro_time_text(now)
    if lease is not None:
        return Update(LEASES, {**lease, "spec": {**(lease.get("spec") or {}), "renewTime": stamp}})
    meta = node["metadata"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": meta["name"], "uid": meta["uid"]}
    spec = {
        "holderIdentity": meta["name"],
        "leaseDurationSeconds": max(1, RENEWALS_PER_LEASE * interval // SECOND),
        "renewTime": stamp,
    }
    new_lease = {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "spec": spec,
        "metadata": {"name": meta["name"], "namespace": LEASE_NAMESPACE, "ownerReferences": [owner]},
    }
    return Create(LEASES, new_lease, IGNORE_EXISTING)


def _transitions(node: Obj) -> list[Action]:
    """Return an event for each condition that this status update changes."""
    old = {c["type"]: c["status"] for c in (node.get("status") or {}).get("conditions") or ()}
    name = node["metadata"]["name"]
    return [
        _event(node, _EVENT_REASONS[kind], f"Node {name} status is now: {_EVENT_REASONS[kind]}")
        for kind, status, _, _ in HEALTHY
        if old.get(kind) != status
    ]


def _event(node: Obj, reason: str, message: str) -> RecordEvent:
    # The kubelet uses the node's name as uid, which is why `kubectl describe node` finds these events.
    meta = node["metadata"]
    regarding = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": meta["name"], "uid": meta["name"]}}
    return RecordEvent(regarding, "Normal", reason, message, component="kubelet", host=meta["name"])


def _node_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the node if it was added or deleted, or if its kubelet became reachable or unreachable. Heartbeats enqueue nothing."""
    if old is None or new is None or has_reachability_changed(old, new):
        return (("", (new or old or {})["metadata"]["name"]),)
    return ()


def controller(grace: Duration, saved: bool = False) -> Controller:
    """Return the heartbeat controller. `grace` is the control plane's limit; a short one makes the interval shorter."""
    interval = min(RENEW_INTERVAL, max(SECOND, grace // RENEWALS_PER_LEASE))
    return Controller(
        name="kubelet-heartbeat",
        watches=(Watch("nodes", _node_keys),),
        take_snapshot=take_snapshot,
        decide=partial(decide, interval=interval, saved=saved),
        user="system:nodes",
        field_manager="kubelet",
    )
