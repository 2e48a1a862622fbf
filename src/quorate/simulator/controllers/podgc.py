"""Delete pods that no other component deletes, every 20 s (Kubernetes: pkg/controller/podgc)."""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import is_terminating, key_of, uid_of, updated_pod_condition
from quorate.kube.pod import is_finished, is_ready
from quorate.kube.ports import Reader
from quorate.kube.taints import is_out_of_service
from quorate.simulator.controllers.pod_control import patch_pod_status
from quorate.simulator.runtime.controller import Action, Controller, Key, Plan, Watch, delete_object, if_changed

# Mark a pod as Failed and delete it without a grace period (markFailedAndDeletePod).

ACCOUNT = "pod-garbage-collector"
PERIOD: Duration = 20 * SECOND


def next_sync(now: Instant) -> Instant:
    """Return the time of the next sync, at `now` or later."""
    return -(-now // PERIOD) * PERIOD


def mark_failed_and_delete(pod: Obj, now: Instant, message: str = "") -> list[Action]:
    """`message`: for the pod's DisruptionTarget condition; "" for no condition."""

    actions: list[Action] = []
    if not is_finished(pod):
        status: Obj = {"phase": "Failed"}
        if message:
            target = updated_pod_condition(pod, "DisruptionTarget", "True", "DeletionByPodGC", message, now)
            status |= {"conditions": [target]} if target is not None else {}
        actions.append(patch_pod_status(pod, status))
    return [*actions, delete_object("pods", pod, grace_seconds=0)]


# Delete finished pods beyond the threshold: evicted ones first, then the oldest. All share one key.

THRESHOLD = 12_500
"""--terminated-pod-gc-threshold."""
KEY: Key = ("", "finished")


class FinishedPods:
    """A view (see kube.indexer.View): finished pods by uid."""

    resources: tuple[str, ...] = ("pods",)

    def __init__(self) -> None:
        self.pods: dict[str, Obj] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if new is not None and is_finished(new):
            self.pods[uid_of(new)] = new
        elif old is not None and self.pods:
            self.pods.pop(uid_of(old), None)


class FinishedSnapshot(NamedTuple):
    pods: tuple[Obj, ...]
    due: Instant | None


def take_finished_snapshot(reader: Reader, _: Key, memory: Any) -> FinishedSnapshot | None:
    pods = reader.view(FinishedPods).pods
    return FinishedSnapshot(tuple(pods.values()), memory) if len(pods) > THRESHOLD else None


def decide_finished(snapshot: FinishedSnapshot, now: Instant) -> Plan:
    due = next_sync(now + 1) if snapshot.due is None else snapshot.due
    if now < due:
        return Plan(requeue_at=due, memory=due)
    surplus = sorted(snapshot.pods, key=_evicted_then_oldest)[: len(snapshot.pods) - THRESHOLD]
    actions: list[Action] = [a for pod in surplus for a in mark_failed_and_delete(pod, now)]
    return Plan(tuple(actions), on_error="continue")


def _evicted_then_oldest(pod: Obj) -> tuple[bool, str, str]:
    status, meta = pod["status"], pod["metadata"]
    evicted = status["phase"] == "Failed" and status.get("reason") == "Evicted"
    return not evicted, meta.get("creationTimestamp") or "", meta["name"]


def _finished_pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or not is_finished(new) or (old is not None and is_finished(old)):
        return ()
    return (KEY,) if len(reader.view(FinishedPods).pods) > THRESHOLD else ()


FINISHED_CONTROLLER = Controller(
    name="pod-garbage-collector-finished",
    watches=(Watch("pods", _finished_pod_changed),),
    take_snapshot=take_finished_snapshot,
    decide=decide_finished,
    views=(FinishedPods,),
    account=ACCOUNT,
)


# Delete pods of deleted nodes, and terminating pods of out-of-service nodes. The key is a node.

QUARANTINE: Duration = 40 * SECOND
"""How long a missing node may take to appear (quarantineTime)."""


class PendingRemoval(NamedTuple):
    """`due`: the sync that deletes the pods. `node_missing`: False for an out-of-service node."""

    due: Instant
    node_missing: bool


class OrphanedSnapshot(NamedTuple):
    node_missing: bool
    pods: Sequence[Obj]
    pending: PendingRemoval | None


def take_orphaned_snapshot(reader: Reader, key: Key, memory: Any) -> OrphanedSnapshot | None:
    node = reader.get("nodes", "", key[1])
    pods = reader.indexed("pods", "node", key[1])
    if node is not None:
        pods = [p for p in pods if is_terminating(p)] if _is_shut_down(node) else ()
    return OrphanedSnapshot(node is None, pods, memory) if pods else None


def decide_orphaned(snapshot: OrphanedSnapshot, now: Instant) -> Plan:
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
    return is_out_of_service(node) and not is_ready(node)


def _orphaned_pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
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


ORPHANED_CONTROLLER = Controller(
    name="pod-garbage-collector-controller",
    watches=(Watch("nodes", if_changed(_is_shut_down)), Watch("pods", _orphaned_pod_changed)),
    take_snapshot=take_orphaned_snapshot,
    decide=decide_orphaned,
    account=ACCOUNT,
)


# Delete terminating pods without a node, which no kubelet finishes. The key is the pod.


class UnboundSnapshot(NamedTuple):
    pod: Obj
    due: Instant | None


def take_unbound_snapshot(reader: Reader, key: Key, memory: Any) -> UnboundSnapshot | None:
    pod = reader.get("pods", *key)
    return UnboundSnapshot(pod, memory) if pod is not None and _is_unscheduled_and_terminating(pod) else None


def decide_unbound(snapshot: UnboundSnapshot, now: Instant) -> Plan:
    due = next_sync(now + 1) if snapshot.due is None else snapshot.due
    if now < due:
        return Plan(requeue_at=due, memory=due)
    return Plan(tuple(mark_failed_and_delete(snapshot.pod, now)), requeue_at=now + PERIOD, memory=now + PERIOD)


def _is_unscheduled_and_terminating(pod: Obj) -> bool:
    return is_terminating(pod) and not pod["spec"].get("nodeName")


def _unbound_pod_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or new["spec"].get("nodeName") or not is_terminating(new):
        return ()
    return () if old is not None and _is_unscheduled_and_terminating(old) else (key_of(new),)


UNBOUND_CONTROLLER = Controller(
    name="pod-garbage-collector-unbound",
    watches=(Watch("pods", _unbound_pod_changed),),
    take_snapshot=take_unbound_snapshot,
    decide=decide_unbound,
    account=ACCOUNT,
)


CONTROLLERS: tuple[Controller, ...] = (ORPHANED_CONTROLLER, UNBOUND_CONTROLLER, FINISHED_CONTROLLER)
