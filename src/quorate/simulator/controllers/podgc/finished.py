"""Delete finished pods beyond the threshold: evicted ones first, then the oldest. All share one key."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.simulator.controllers.podgc.removal import USER, mark_failed_and_delete, next_sync
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Action, Key, Plan

THRESHOLD = 12_500
"""--terminated-pod-gc-threshold."""
KEY: Key = ("", "finished")


class FinishedPods:
    """A view (see contract.controller.View): finished pods by uid."""

    resources: tuple[str, ...] = ("pods",)

    def __init__(self) -> None:
        self.pods: dict[str, Obj] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if new is not None and is_finished(new):
            self.pods[new["metadata"]["uid"]] = new
        elif old is not None and self.pods:
            self.pods.pop(old["metadata"]["uid"], None)


@dataclass(frozen=True, slots=True)
class Snapshot:
    pods: tuple[Obj, ...]
    due: Instant | None


def take_snapshot(reader: Reader, _: Key, memory: Any) -> Snapshot | None:
    pods = reader.view(FinishedPods).pods
    return Snapshot(tuple(pods.values()), memory) if len(pods) > THRESHOLD else None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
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


def _pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or not is_finished(new) or (old is not None and is_finished(old)):
        return ()
    return (KEY,) if len(reader.view(FinishedPods).pods) > THRESHOLD else ()


CONTROLLER = Controller(
    name="pod-garbage-collector-finished",
    watches=(Watch("pods", _pod_changed),),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(FinishedPods,),
    user=USER,
)
