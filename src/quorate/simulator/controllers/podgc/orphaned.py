"""Delete pods of deleted nodes, and terminating pods of out-of-service nodes. The key is a node."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.ports import Reader
from quorate.kube.taints import is_out_of_service
from quorate.simulator.controllers.podgc.removal import PERIOD, USER, mark_failed_and_delete, next_sync
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Action, Key, Plan

QUARANTINE: Duration = 40 * SECOND
"""How long a missing node may take to appear (quarantineTime)."""


@dataclass(frozen=True, slots=True)
class PendingRemoval:
    """`due`: the sync that deletes the pods. `node_missing`: False for an out-of-service node."""

    due: Instant
    node_missing: bool


@dataclass(frozen=True, slots=True)
class Snapshot:
    node_missing: bool
    pods: Sequence[Obj]
    pending: PendingRemoval | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    node = reader.get("nodes", "", key[1])
    pods = reader.indexed("pods", "node", key[1])
    if node is not None:
        pods = [p for p in pods if is_terminating(p)] if _is_shut_down(node) else ()
    return Snapshot(node is None, pods, memory) if pods else None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    pending = snapshot.pending
    if pending is None or pending.node_missing != snapshot.node_missing:
        first_sync = next_sync(now)
        if not snapshot.node_missing and first_sync == now:
            # A change at the instant of a sync is found by the next one.
            first_sync += PERIOD
        pending = PendingRemoval(
            next_sync(first_sync + QUARANTINE) if snapshot.node_missing else first_sync, snapshot.node_missing
        )
    if now < pending.due:
        return Plan(requeue_at=pending.due, memory=pending)
    message = "PodGC: node no longer exists" if snapshot.node_missing else ""
    actions: list[Action] = [a for pod in snapshot.pods for a in mark_failed_and_delete(pod, now, message)]
    # The next sync retries pods that have finalizers or whose deletion failed.
    return Plan(tuple(actions), None, now + PERIOD, PendingRemoval(now + PERIOD, snapshot.node_missing), "continue")


def _is_shut_down(node: Obj) -> bool:
    """Whether the node is unready and has the out-of-service taint."""
    return bool((node.get("spec") or {}).get("taints")) and is_out_of_service(node) and not is_ready(node)


def _node_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if old is not None and new is not None and _is_shut_down(old) == _is_shut_down(new):
        return ()
    return (("", (new or old or {})["metadata"]["name"]),)


def _pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The node of a pod that is bound to a missing node, or starts to terminate on an out-of-service one."""
    if new is None or (old is not None and old["spec"] is new["spec"] and "deletionTimestamp" not in new["metadata"]):
        return ()
    name = new["spec"].get("nodeName")
    if not name:
        return ()
    arrived = old is None or old["spec"].get("nodeName") != name
    begins_terminating = is_terminating(new) and (old is None or not is_terminating(old))
    if not arrived and not begins_terminating:
        return ()
    node = reader.get("nodes", "", name)
    return (("", name),) if node is None or (begins_terminating and _is_shut_down(node)) else ()


CONTROLLER = Controller(
    name="pod-garbage-collector-controller",
    watches=(Watch("nodes", _node_changed), Watch("pods", _pod_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
    user=USER,
)
