"""Sync one node: NoSchedule taints for its conditions, its pods' readiness, deprecated labels.

(Kubernetes: node_lifecycle_controller.go: doNoScheduleTaintingPass, reconcileNodeLabels; MarkPodsNotReady.)
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_ready
from quorate.kube.ports import Reader
from quorate.kube.times import time_text
from quorate.simulator.controllers.nodes.taints import (
    BY_CONDITION,
    OWN_KEYS,
    UNSCHEDULABLE,
    ready_status,
    taint_patch,
    taints_of,
)
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Action, ActionEvents, Key, Patch, Plan, RecordEvent, Ref, Update

COMPONENT = "node-controller"
RECONCILED_LABELS = (("kubernetes.io/os", "beta.kubernetes.io/os"), ("kubernetes.io/arch", "beta.kubernetes.io/arch"))
"""(label, deprecated label that gets the same value)."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`ready_pods`: Ready pods of a node whose status is Unknown; () for other nodes."""

    node: Obj
    ready_pods: Sequence[Obj] = ()


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    node = reader.get("nodes", "", key[1])
    if node is None:
        return None
    if ready_status(node) != "Unknown":
        return Snapshot(node)
    return Snapshot(node, [p for p in reader.indexed("pods", "node", key[1]) if is_ready(p)])


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    actions: list[Action] = []
    taint_patch = _no_schedule_taints(snapshot.node, now)
    if taint_patch is not None:
        actions.append(taint_patch)
    label_patch = _reconcile_labels(snapshot.node)
    if label_patch is not None:
        actions.append(label_patch)
    actions += [_mark_pod_not_ready(pod, now) for pod in snapshot.ready_pods]
    return Plan(tuple(actions), on_error="continue")


def _no_schedule_taints(node: Obj, now: Instant) -> Patch | None:
    taints = []
    for condition in (node.get("status") or {}).get("conditions") or ():
        key = BY_CONDITION.get((condition["type"], condition["status"]))
        if key:
            taints.append(key)
    if node["spec"].get("unschedulable"):
        taints.append(UNSCHEDULABLE)
    return taint_patch(node, taints, OWN_KEYS.difference(taints), "NoSchedule", now)


def _reconcile_labels(node: Obj) -> Patch | None:
    labels = node["metadata"].get("labels") or {}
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
    event = RecordEvent(pod, "Warning", "NodeNotReady", "Node is not ready", component=COMPONENT)
    new_pod = {**pod, "status": {**pod["status"], "conditions": conditions}}
    return Update("pods", new_pod, "status", ActionEvents(on_success=event, ignore=frozenset({"NotFound"})))


def _relevant_fields(node: Obj) -> tuple[object, ...]:
    conditions = [(c["type"], c["status"]) for c in (node.get("status") or {}).get("conditions") or ()]
    labels = node["metadata"].get("labels") or {}
    return (
        conditions,
        bool(node["spec"].get("unschedulable")),
        [(t["key"], t["effect"]) for t in taints_of(node)],
        [labels.get(name) for pair in RECONCILED_LABELS for name in pair],
    )


def _same_relevant_fields(old: Obj, new: Obj) -> bool:
    if (
        old["spec"] is new["spec"]
        and old["metadata"].get("labels") is new["metadata"].get("labels")
        and (old.get("status") or {}).get("conditions") is (new.get("status") or {}).get("conditions")
    ):
        return True
    return _relevant_fields(old) == _relevant_fields(new)


def _node_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The node, unless only its heartbeat changed."""
    if old is not None and new is not None and _same_relevant_fields(old, new):
        return ()
    return (("", (new or old or {})["metadata"]["name"]),)


CONTROLLER = Controller(
    name="node-lifecycle-conditions",
    watches=(Watch("nodes", _node_changed),),
    take_snapshot=take_snapshot,
    decide=decide,
    user="system:serviceaccount:kube-system:node-controller",
)
