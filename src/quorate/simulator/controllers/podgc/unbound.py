"""Delete terminating pods without a node, which no kubelet finishes. The key is the pod."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.controllers.podgc.removal import PERIOD, USER, mark_failed_and_delete, next_sync
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Key, Plan


@dataclass(frozen=True, slots=True)
class Snapshot:
    pod: Obj
    due: Instant | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    pod = reader.get("pods", *key)
    return Snapshot(pod, memory) if pod is not None and _is_unscheduled_and_terminating(pod) else None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    due = next_sync(now + 1) if snapshot.due is None else snapshot.due
    if now < due:
        return Plan(requeue_at=due, memory=due)
    return Plan(tuple(mark_failed_and_delete(snapshot.pod, now)), requeue_at=now + PERIOD, memory=now + PERIOD)


def _is_unscheduled_and_terminating(pod: Obj) -> bool:
    return is_terminating(pod) and not pod["spec"].get("nodeName")


def _pod_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or new["spec"].get("nodeName") or not is_terminating(new):
        return ()
    return () if old is not None and _is_unscheduled_and_terminating(old) else (key_of(new),)


CONTROLLER = Controller(
    name="pod-garbage-collector-unbound",
    watches=(Watch("pods", _pod_changed),),
    take_snapshot=take_snapshot,
    decide=decide,
    user=USER,
)
