"""Node lifecycle: heartbeats, taints and taint-based eviction (Kubernetes: pkg/controller/nodelifecycle, tainteviction)."""

from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache, partial
from typing import Any, Literal, NamedTuple, cast

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, MINUTE, SECOND, Duration, Instant
from quorate.kube.names import LEASES, REGION, ZONE
from quorate.kube.objects import (
    condition_of,
    conditions_of,
    is_terminating,
    labels_of,
    name_of,
    namespace_of,
    new_condition,
    status_of,
    uid_of,
    updated_pod_condition,
)
from quorate.kube.pod import is_ready, node_of
from quorate.kube.ports import Reader
from quorate.kube.taints import tolerates
from quorate.kube.times import optional_time, time_text
from quorate.simulator.controllers.pod_control import patch_pod_status
from quorate.simulator.runtime.controller import (
    Action,
    ActionEvents,
    Controller,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Update,
    Watch,
    bound_pod,
    delete_object,
    earliest,
    if_changed,
    keys_of,
    normal,
    update_status,
    warning,
)

# Taints of the node controllers (Kubernetes: pkg/util/taints).

NOT_READY, UNREACHABLE = "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"
UNSCHEDULABLE = "node.kubernetes.io/unschedulable"

BY_CONDITION = {
    ("Ready", "False"): NOT_READY,
    ("Ready", "Unknown"): UNREACHABLE,
    ("MemoryPressure", "True"): "node.kubernetes.io/memory-pressure",
    ("DiskPressure", "True"): "node.kubernetes.io/disk-pressure",
    ("NetworkUnavailable", "True"): "node.kubernetes.io/network-unavailable",
    ("PIDPressure", "True"): "node.kubernetes.io/pid-pressure",
}
"""(type, status) of a node condition -> taint key."""
OWN_KEYS = frozenset({*BY_CONDITION.values(), UNSCHEDULABLE})


def taints_of(node: Obj) -> list[Obj]:
    return node["spec"].get("taints") or []


def no_execute(node: Obj) -> tuple[tuple[str, str], ...]:
    """Return (key, value) of the node's NoExecute taints."""
    taints = node["spec"].get("taints")
    return tuple([(t["key"], t.get("value") or "") for t in taints if t["effect"] == "NoExecute"]) if taints else ()


def has_taint(node: Obj, key: str, effect: str) -> bool:
    return any(t["key"] == key and t["effect"] == effect for t in taints_of(node))


def taint_patch(
    node: Obj, add: Sequence[str], remove: Iterable[str], effect: str, now: Instant, check: bool = True
) -> Patch | None:
    """Return the patch that adds and removes taints by key; None if nothing changes.

    `check`: whether the patch has a resourceVersion precondition.
    """
    old = taints_of(node)
    if not old and not add:
        return None
    removed = set(remove)
    kept = [t for t in old if not (t["effect"] == effect and t["key"] in removed)]
    present = {t["key"] for t in kept if t["effect"] == effect}
    new = [{"key": k, "effect": effect, "timeAdded": time_text(now)} for k in add if k not in present]
    if not new and len(kept) == len(old):
        return None
    body: dict[str, Any] = {"spec": {"taints": [*kept, *new] or None}}
    if check:
        body["metadata"] = {"resourceVersion": node["metadata"]["resourceVersion"]}
    return Patch(Ref.of("nodes", node), body)


def ready_status(node: Obj) -> str:
    """Return the status of the Ready condition: "True", "False" or "Unknown"; "" without one."""
    return cast(str, (condition_of(node, "Ready") or {}).get("status", ""))


# Sync one node: NoSchedule taints for its conditions, its pods' readiness, deprecated labels.
#
# (Kubernetes: node_lifecycle_controller.go: doNoScheduleTaintingPass, reconcileNodeLabels; MarkPodsNotReady.)

COMPONENT = "node-controller"
RECONCILED_LABELS = (("kubernetes.io/os", "beta.kubernetes.io/os"), ("kubernetes.io/arch", "beta.kubernetes.io/arch"))
"""(label, deprecated label that gets the same value)."""


class ConditionsSnapshot(NamedTuple):
    """`ready_pods`: Ready pods of a node whose status is Unknown; () for other nodes."""

    node: Obj
    ready_pods: Sequence[Obj] = ()


def take_conditions_snapshot(reader: Reader, key: Key, memory: Any) -> ConditionsSnapshot | None:
    node = reader.get("nodes", "", key[1])
    if node is None:
        return None
    if ready_status(node) != "Unknown":
        return ConditionsSnapshot(node)
    return ConditionsSnapshot(node, [p for p in reader.indexed("pods", "node", key[1]) if is_ready(p)])


def decide_conditions(snapshot: ConditionsSnapshot, now: Instant) -> Plan:
    patches = _no_schedule_taints(snapshot.node, now), _reconcile_labels(snapshot.node)
    actions: list[Action] = [patch for patch in patches if patch is not None]
    actions += [_mark_pod_not_ready(pod, now) for pod in snapshot.ready_pods]
    return Plan(tuple(actions), on_error="continue")


def _no_schedule_taints(node: Obj, now: Instant) -> Patch | None:
    states = ((c["type"], c["status"]) for c in conditions_of(node))
    taints = [BY_CONDITION[state] for state in states if state in BY_CONDITION]
    if node["spec"].get("unschedulable"):
        taints.append(UNSCHEDULABLE)
    return taint_patch(node, taints, OWN_KEYS.difference(taints), "NoSchedule", now)


def _reconcile_labels(node: Obj) -> Patch | None:
    labels = labels_of(node)
    outdated = {
        former: labels[label]
        for label, former in RECONCILED_LABELS
        if label in labels and labels.get(former) != labels[label]
    }
    return Patch(Ref.of("nodes", node), {"metadata": {"labels": outdated}}) if outdated else None


def _mark_pod_not_ready(pod: Obj, now: Instant) -> Update:
    """Set a pod's Ready condition to False, with an event. Reason and message stay unchanged."""
    conditions = [
        {**c, "status": "False", "lastTransitionTime": time_text(now)} if c["type"] == "Ready" else c
        for c in pod["status"]["conditions"]
    ]
    event = warning(pod, "NodeNotReady", "Node is not ready", component=COMPONENT)
    new_pod = {**pod, "status": {**pod["status"], "conditions": conditions}}
    return Update("pods", new_pod, "status", ActionEvents(on_success=event, ignore=frozenset({"NotFound"})))


def _relevant_fields(node: Obj) -> tuple[object, ...]:
    conditions = [(c["type"], c["status"]) for c in conditions_of(node)]
    labels = labels_of(node)
    return (
        conditions,
        bool(node["spec"].get("unschedulable")),
        [(t["key"], t["effect"]) for t in taints_of(node)],
        [labels.get(name) for pair in RECONCILED_LABELS for name in pair],
    )


CONDITIONS_CONTROLLER = Controller(
    name="node-lifecycle-conditions",
    watches=(Watch("nodes", if_changed(_relevant_fields)),),
    take_snapshot=take_conditions_snapshot,
    decide=decide_conditions,
    account="node-controller",
)


# Evict pods from nodes with NoExecute taints that they do not tolerate, or only for a limited time.
#
# (Kubernetes: pkg/controller/tainteviction.)

TAINT_EVICTION = "taint-eviction-controller"


class Timer(NamedTuple):
    """The scheduled eviction of a pod. `fired`: its deletion has been requested."""

    uid: str
    due: Instant
    fired: bool = False


class EvictionSnapshot(NamedTuple):
    """`pod`: None if deleted while its timer ran. `taints`: NoExecute (key, value); None if the node is deleted."""

    key: Key
    pod: Obj | None
    taints: tuple[tuple[str, str], ...] | None
    timer: Timer | None


def take_eviction_snapshot(reader: Reader, key: Key, memory: Any) -> EvictionSnapshot | None:
    pod = reader.get("pods", *key)
    if pod is None or not node_of(pod):
        return EvictionSnapshot(key, None, None, memory) if memory is not None else None
    node = reader.get("nodes", "", pod["spec"]["nodeName"])
    taints = None if node is None else no_execute(node)
    return EvictionSnapshot(key, pod, taints, memory) if memory is not None or taints else None


def decide_eviction(snapshot: EvictionSnapshot, now: Instant) -> Plan:
    pod, timer = snapshot.pod, snapshot.timer
    actions: list[Action] = []
    if timer is not None and (pod is None or timer.uid != uid_of(pod)):
        if not timer.fired:
            actions.append(_cancel_event(snapshot.key))
        timer = None
    if pod is None:
        return Plan(tuple(actions))
    if timer is not None and timer.fired:
        if not is_terminating(pod):
            return Plan((*actions, *_deletion(pod, now)), memory=timer)
        timer = None
    if snapshot.taints is None:
        # The node is deleted: a running timer continues.
        return _continue_timer(snapshot.key, pod, timer, now, actions)
    toleration_time = _min_toleration_time(pod, snapshot.taints)
    if toleration_time is None:
        return _cancel(snapshot.key, timer, actions)
    if toleration_time < 0:
        if timer is not None:
            actions.append(_cancel_event(snapshot.key))
        return _evict(snapshot.key, pod, now, actions)
    if timer is None:
        timer = Timer(uid_of(pod), now + toleration_time)
    return _continue_timer(snapshot.key, pod, timer, now, actions)


def _continue_timer(key: Key, pod: Obj, timer: Timer | None, now: Instant, actions: list[Action]) -> Plan:
    if timer is None:
        return Plan(tuple(actions))
    if now >= timer.due:
        return _evict(key, pod, now, actions)
    return Plan(tuple(actions), requeue_at=timer.due, memory=timer)


def _cancel(key: Key, timer: Timer | None, actions: list[Action]) -> Plan:
    return Plan((*actions, _cancel_event(key)) if timer is not None else tuple(actions))


def _evict(key: Key, pod: Obj, now: Instant, actions: list[Action]) -> Plan:
    event = _eviction_event(key, f"Marking for deletion Pod {key[0]}/{key[1]}")
    timer = Timer(uid_of(pod), now, fired=True)
    return Plan((*actions, event, *_deletion(pod, now)), memory=timer)


def _deletion(pod: Obj, now: Instant) -> list[Action]:
    message = "Taint manager: deleting due to NoExecute taint"
    target = updated_pod_condition(pod, "DisruptionTarget", "True", "DeletionByTaintManager", message, now)
    marking = [patch_pod_status(pod, {"conditions": [target]})] if target is not None else []
    return [*marking, delete_object("pods", pod)]


def _min_toleration_time(pod: Obj, taints: tuple[tuple[str, str], ...]) -> Duration | None:
    """Return how long the pod tolerates the taints: the shortest tolerationSeconds, None for unlimited, -1 for not at all."""
    tolerations = pod["spec"].get("tolerations") or ()
    shortest: Duration | None = None
    for key, value in taints:
        taint = {"key": key, "value": value, "effect": "NoExecute"}
        toleration = next((t for t in tolerations if tolerates(t, taint)), None)
        if toleration is None:
            return -1
        seconds = toleration.get("tolerationSeconds")
        if seconds is not None:
            time = max(0, int(seconds)) * SECOND
            shortest = time if shortest is None else min(shortest, time)
    return shortest


def _cancel_event(key: Key) -> RecordEvent:
    return _eviction_event(key, f"Cancelling deletion of Pod {key[0]}/{key[1]}")


def _eviction_event(key: Key, message: str) -> RecordEvent:
    """Return an event that regards a pod by name: as in Kubernetes, without uid."""
    regarding = {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": key[0], "name": key[1]}}
    return normal(regarding, "TaintManagerEviction", message, component=TAINT_EVICTION)


def _placement(pod: Obj) -> tuple[object, object]:
    return pod["spec"].get("nodeName"), pod["spec"].get("tolerations")


def _taints_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """All pods of the node, if its NoExecute taints change."""
    if (no_execute(old) if old else ()) == (no_execute(new) if new else ()):
        return ()
    name = name_of(new or old or {})
    return keys_of(reader.indexed("pods", "node", name))


EVICTION_CONTROLLER = Controller(
    name=TAINT_EVICTION,
    watches=(Watch("pods", if_changed(_placement, bound_pod)), Watch("nodes", _taints_changed)),
    take_snapshot=take_eviction_snapshot,
    decide=decide_eviction,
)


# Monitor the heartbeats of all nodes: mark silent ones Unknown, and taint unready ones NoExecute.
#
# (Kubernetes: node_lifecycle_controller.go: monitorNodeHealth every --node-monitor-period, doNoExecuteTaintingPass.)
# All nodes share one key, since the eviction rate depends on all of them. Periods in which nothing can become due are
# skipped; a renewed lease only postpones the next one that matters.

# Rate limits for NoExecute taints by zone: the more nodes of a zone are unready, the slower its pods are evicted.
#
# (Kubernetes: handleDisruption, ComputeZoneState; node-eviction-rate 0.1/s, secondary 0.01/s, large-cluster threshold 50,
# unhealthy-zone threshold 0.55.)

State = Literal["Initial", "Normal", "PartialDisruption", "FullDisruption"]

TAINT_INTERVAL: Duration = 10 * SECOND
"""Minimum time between two taints in a zone."""
LARGE_CLUSTER_TAINT_INTERVAL: Duration = 100 * SECOND
LARGE_CLUSTER_SIZE, UNHEALTHY_SHARE = 50, 0.55


class Zone(NamedTuple):
    """`taint_interval`: minimum time between two taints; None for no taints. `next_taint_at`: the earliest next one."""

    state: State = "Initial"
    taint_interval: Duration | None = TAINT_INTERVAL
    next_taint_at: Instant = 0

    def after_taint(self, now: Instant) -> "Zone":
        return self._replace(next_taint_at=now + (self.taint_interval or 0))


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


LEASE_NAMESPACE = "kube-node-lease"
STARTUP_GRACE = MINUTE
"""--node-startup-grace-period: for a node that has never posted its status."""
TAINTING_PERIOD = 100 * MILLISECOND
POSTED_BY_KUBELET = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")
EXCLUDED = "node.kubernetes.io/exclude-disruption"
KEY: Key = ("", "nodes")


class NodeHealth(NamedTuple):
    """The state of a node between syncs (nodeHealthData). `probe_time`: earlier heartbeats count as of then.

    `needs_taint`: whether the node is in the queue for a NoExecute taint.
    """

    name: str
    uid: str
    probe_time: Instant
    needs_taint: bool = False


class Memory(NamedTuple):
    """`last_sync`: time of the last pass over all nodes. `due`: the next one. `taint_due`: when the next node may be tainted."""

    nodes: tuple[NodeHealth, ...] = ()
    zones: tuple[tuple[str, Zone], ...] = ()
    last_sync: Instant = -1
    due: Instant | None = 0
    taint_due: Instant | None = None


class MonitorSnapshot(NamedTuple):
    """`renew_times`: renewTime of each node's lease; "" without one."""

    nodes: tuple[Obj, ...]
    renew_times: tuple[str, ...]
    memory: Memory


def node_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if old is not None and new is not None and _health_fields(old) == _health_fields(new):
        return ()
    return (KEY,)


def _health_fields(node: Obj) -> tuple[object, ...]:
    return no_execute(node), _zone_of(node), ready_status(node)


def lease_set_back(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """A later renewTime only postpones the next period that matters, an earlier one does not."""
    if old is None or new is None or namespace_of(new) != LEASE_NAMESPACE:
        return ()
    return (KEY,) if (new["spec"].get("renewTime") or "") < (old["spec"].get("renewTime") or "") else ()


def take_monitor_snapshot(reader: Reader, _: Key, memory: Any) -> MonitorSnapshot:
    nodes = tuple(reader.list("nodes"))
    leases = [reader.get(LEASES, LEASE_NAMESPACE, name_of(n)) for n in nodes]
    renew_times = tuple([(lease["spec"].get("renewTime") or "") if lease is not None else "" for lease in leases])
    return MonitorSnapshot(nodes, renew_times, memory or Memory())


def decide_monitor(snapshot: MonitorSnapshot, now: Instant, grace: Duration, period: Duration) -> Plan:
    memory = snapshot.memory
    actions: list[Action] = []
    # A sync between two periods is due to a change, which the next period handles.
    next_period = max(-(-now // period), memory.last_sync // period + 1) * period
    if memory.due is None or memory.due > next_period:
        memory = memory._replace(due=next_period)
    if memory.due is not None and now >= memory.due:
        memory = _monitor_node_health(snapshot, memory, now, grace, period, actions)
    if memory.taint_due is not None and now >= memory.taint_due:
        memory = _taint_queued_nodes(snapshot, memory, now, actions)
    return Plan(tuple(actions), None, earliest(memory.due, memory.taint_due), memory, "continue")


def _monitor_node_health(
    snapshot: MonitorSnapshot, memory: Memory, now: Instant, grace: Duration, period: Duration, actions: list[Action]
) -> Memory:
    """Check all nodes (monitorNodeHealth)."""
    known = {entry.name: entry for entry in memory.nodes}
    zones: dict[str, Zone] = dict(memory.zones)
    counts: dict[str, tuple[int, int]] = {}
    updated: list[NodeHealth] = []
    due_times: list[Instant] = []
    next_period = (now // period + 1) * period
    for node, renew_time in zip(snapshot.nodes, snapshot.renew_times, strict=True):
        meta, ready_condition = node["metadata"], condition_of(node, "Ready")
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
        updated = [entry._replace(needs_taint=False) for entry in updated]
        updated_nodes = {name_of(a.obj) for a in actions if isinstance(a, Update)}
        actions += [p for n in snapshot.nodes if (p := remove_taints(n, now, name_of(n) not in updated_nodes))]
    elif change == "resumed":
        updated = [entry._replace(probe_time=now) for entry in updated]
        due_times.append(next_period)
    taint_due = now if any(entry.needs_taint for entry in updated) else None
    return Memory(tuple(updated), tuple(sorted(zones.items())), now, min(due_times, default=None), taint_due)


def _process_taints(node: Obj, status: str, health: NodeHealth, now: Instant, actions: list[Action]) -> NodeHealth:
    """Update a node's NoExecute taints by its Ready condition before this sync (processTaintBaseEviction)."""
    if status == "True":
        actions += filter(None, [remove_taints(node, now)])
        return health._replace(needs_taint=False) if health.needs_taint else health
    key, other_key = (UNREACHABLE, NOT_READY) if status == "Unknown" else (NOT_READY, UNREACHABLE)
    if not status or has_taint(node, key, "NoExecute"):
        return health
    if has_taint(node, other_key, "NoExecute"):
        actions += filter(None, [taint_patch(node, (key,), (other_key,), "NoExecute", now)])
        return health
    return health._replace(needs_taint=True)


def _taint_queued_nodes(snapshot: MonitorSnapshot, memory: Memory, now: Instant, actions: list[Action]) -> Memory:
    """Taint queued nodes, as many as their zones' rate limits allow (doNoExecuteTaintingPass)."""
    nodes = {name_of(n): n for n in snapshot.nodes}
    zones = dict(memory.zones)
    updated, due_times = [], []
    for health in memory.nodes:
        node = nodes.get(health.name)
        if health.needs_taint and node is not None:
            name = _zone_of(node)
            zone = zones.get(name, Zone())
            if ready_status(node) not in ("False", "Unknown"):
                health = health._replace(needs_taint=False)
            elif zone.taint_interval is not None and now >= zone.next_taint_at:
                key, other_key = (
                    (UNREACHABLE, NOT_READY) if ready_status(node) == "Unknown" else (NOT_READY, UNREACHABLE)
                )
                actions += filter(None, [taint_patch(node, (key,), (other_key,), "NoExecute", now)])
                zones[name] = zone.after_taint(now)
                health = health._replace(needs_taint=False)
            elif zone.taint_interval is not None:
                due_times.append(-(-zone.next_taint_at // TAINTING_PERIOD) * TAINTING_PERIOD)
        updated.append(health)
    return memory._replace(
        nodes=tuple(updated), zones=tuple(sorted(zones.items())), taint_due=min(due_times, default=None)
    )


def remove_taints(node: Obj, now: Instant, check: bool = True) -> Action | None:
    return taint_patch(node, (), (UNREACHABLE, NOT_READY), "NoExecute", now, check)


def mark_unknown(node: Obj, now: Instant) -> Update:
    """Set the conditions of a silent node to Unknown."""
    meta, status = node["metadata"], status_of(node)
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
    return update_status("nodes", node, {**status, "conditions": conditions})


@lru_cache(maxsize=1024)
def _observed_at(text: str, period: Duration) -> Instant:
    """Return the first monitor period after a time: when the controller observes it."""
    return -(-(optional_time(text) or 0) // period) * period


def _zone_of(node: Obj) -> str:
    labels = labels_of(node)
    return f"{labels.get(REGION, '')}:{labels.get(ZONE, '')}"


def _node_event(node: Obj, reason: str, event: str) -> RecordEvent:
    return normal(node, reason, f"Node {name_of(node)} event: {event}", component=COMPONENT)


def _status_event(node: Obj) -> RecordEvent:
    message = f"Node {name_of(node)} status is now: NodeNotReady"
    return normal(node, "NodeNotReady", message, component=COMPONENT)


def controllers(grace: Duration = 50 * SECOND, period: Duration = 5 * SECOND) -> tuple[Controller, ...]:
    """`grace` and `period` are kube-controller-manager's --node-monitor-grace-period and --node-monitor-period."""
    lifecycle = Controller(
        name="node-lifecycle-controller",
        take_snapshot=take_monitor_snapshot,
        watches=(Watch("nodes", node_changed), Watch(LEASES, lease_set_back)),
        decide=partial(decide_monitor, grace=grace, period=period),
        account="node-controller",
    )
    return (lifecycle, CONDITIONS_CONTROLLER, EVICTION_CONTROLLER)
