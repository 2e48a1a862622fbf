"""Evict pods from nodes with NoExecute taints that they do not tolerate, or only for a limited time.

(Kubernetes: pkg/controller/tainteviction.)
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.conditions import updated_pod_condition
from quorate.kube.indexer import key_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.taints import tolerates
from quorate.simulator.controllers.nodes.taints import no_execute
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Delete, Key, Patch, Plan, RecordEvent, Ref

NAME = "taint-eviction-controller"


@dataclass(frozen=True, slots=True)
class Timer:
    """The scheduled eviction of a pod. `fired`: its deletion has been requested."""

    uid: str
    due: Instant
    fired: bool = False


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`pod`: None if deleted while its timer ran. `taints`: NoExecute (key, value); None if the node is deleted."""

    key: Key
    pod: Obj | None
    taints: tuple[tuple[str, str], ...] | None
    timer: Timer | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    pod = reader.get("pods", *key)
    if pod is None or not pod["spec"].get("nodeName"):
        return Snapshot(key, None, None, memory) if memory is not None else None
    node = reader.get("nodes", "", pod["spec"]["nodeName"])
    taints = None if node is None else no_execute(node)
    return Snapshot(key, pod, taints, memory) if memory is not None or taints else None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    pod, timer = snapshot.pod, snapshot.timer
    actions: list[Action] = []
    if timer is not None and (pod is None or timer.uid != pod["metadata"]["uid"]):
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
    if not snapshot.taints:
        return _cancel(snapshot.key, timer, actions)
    toleration_time = _min_toleration_time(pod, snapshot.taints)
    if toleration_time is None:
        return _cancel(snapshot.key, timer, actions)
    if toleration_time < 0:
        if timer is not None:
            actions.append(_cancel_event(snapshot.key))
        return _evict(snapshot.key, pod, now, actions)
    if timer is None:
        timer = Timer(pod["metadata"]["uid"], now + toleration_time)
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
    event = _event(key, f"Marking for deletion Pod {key[0]}/{key[1]}")
    timer = Timer(pod["metadata"]["uid"], now, fired=True)
    return Plan((*actions, event, *_deletion(pod, now)), memory=timer)


def _deletion(pod: Obj, now: Instant) -> list[Action]:
    meta = pod["metadata"]
    ref = Ref.of("pods", pod)
    message = "Taint manager: deleting due to NoExecute taint"
    target = updated_pod_condition(pod, "DisruptionTarget", "True", "DeletionByTaintManager", message, now)
    actions: list[Action] = []
    if target is not None:
        body = {"metadata": {"uid": meta["uid"]}, "status": {"conditions": [target]}}
        actions.append(Patch(ref, body, "strategic", "status", IGNORE_NOT_FOUND))
    actions.append(Delete(ref, uid=meta["uid"], events=IGNORE_NOT_FOUND))
    return actions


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
    return _event(key, f"Cancelling deletion of Pod {key[0]}/{key[1]}")


def _event(key: Key, message: str) -> RecordEvent:
    """Return an event that regards a pod by name: as in Kubernetes, without uid."""
    regarding = {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": key[0], "name": key[1]}}
    return RecordEvent(regarding, "Normal", "TaintManagerEviction", message, component=NAME)


def _pod_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The pod, if its node or tolerations change, or it is created or deleted."""
    if old is not None and new is not None:
        old_spec, spec = old["spec"], new["spec"]
        if old_spec is spec or (
            old_spec.get("nodeName") == spec.get("nodeName") and old_spec.get("tolerations") == spec.get("tolerations")
        ):
            return ()
    pod = new or old or {}
    if not pod["spec"].get("nodeName"):
        return ()
    return (key_of(pod),)


def _node_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """All pods of the node, if its NoExecute taints change."""
    if old is not None and new is not None and old["spec"] is new["spec"]:
        return ()
    old_taints = no_execute(old) if old is not None else ()
    new_taints = no_execute(new) if new is not None else ()
    if old_taints == new_taints:
        return ()
    name = (new or old or {})["metadata"]["name"]
    return [key_of(p) for p in reader.indexed("pods", "node", name)]


CONTROLLER = Controller(
    name=NAME,
    watches=(Watch("pods", _pod_changed), Watch("nodes", _node_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
)
