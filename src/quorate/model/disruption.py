"""Which pods a fix restarts or removes."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.patch import PatchError
from quorate.kube.selectors import selector
from quorate.model.fix import Action, Delete, Evict, Manual, ObjectRef, Patch, changes_template, patched, value_at

ROLLED_OUT = ("DaemonSet", "Deployment", "StatefulSet")


@dataclass(frozen=True, slots=True)
class Disruption:
    """The pods that an action takes down. In a rolling update they go one at a time, in this order; else all at once."""

    action: Action
    pods: tuple[Obj, ...]
    is_rolling: bool = False


def restarts_pods(action: Action, workload: Obj) -> bool:
    """Whether an action makes the controller replace the pods of a workload, given as it is after the action."""
    is_automatic = value_at(workload, ("spec", "updateStrategy", "type")) != "OnDelete"
    return workload["kind"] in ROLLED_OUT and is_automatic and changes_template(action)


def disruptions(actions: Iterable[Action], objects: Iterable[Obj]) -> Iterator[Disruption]:
    """Yield what each action takes down. `objects` are the pods, and the objects that the actions name.

    Earlier actions count: after a patch to the strategy OnDelete, a new template restarts nothing.
    """
    by_ref = {ObjectRef.of(obj): obj for obj in objects}
    pods = [obj for ref, obj in by_ref.items() if ref.kind == "Pod"]
    for action in actions:
        if not isinstance(action, Patch | Delete | Evict | Manual) or action.ref is None or action.ref not in by_ref:
            continue
        old = new = by_ref[action.ref]
        if isinstance(action, Patch) and action.type != "text":
            with suppress(PatchError):  # An object that was read from a description lacks fields.
                new = by_ref[action.ref] = patched(old, action)
        found = _disruption(action, old, new, _pods_of(old, pods))
        if found is not None and found.pods:
            yield found


def _disruption(action: Action, old: Obj, new: Obj, pods: Sequence[Obj]) -> Disruption | None:
    match action:
        case Evict() | Delete(orphan=False) | Patch(recreate="cascade"):
            return Disruption(action, tuple(pods))
        case Patch() | Manual() if old["kind"] == "Pod" and changes_template(action):
            return Disruption(action, tuple(pods))
    if old["kind"] not in ROLLED_OUT:
        return None
    start = value_at(new, ("spec", "ordinals", "start")) or 0
    if _replicas(new) < _replicas(old):
        beyond = [p for p in pods if _ordinal(p) >= start + _replicas(new)]
        return Disruption(action, tuple(beyond if old["kind"] == "StatefulSet" else pods[_replicas(new) :]))
    if restarts_pods(action, new) or _partition(new) < _partition(old):
        reached = [p for p in pods if old["kind"] != "StatefulSet" or _ordinal(p) >= start + _partition(new)]
        if not changes_template(action):
            reached = [p for p in reached if _ordinal(p) < start + _partition(old)]
        is_rolling = value_at(new, ("spec", "strategy", "type")) != "Recreate"
        return Disruption(action, tuple(sorted(reached, key=_ordinal, reverse=True)), is_rolling)
    return None


def _pods_of(obj: Obj, pods: Sequence[Obj]) -> list[Obj]:
    """Return the pods that go with an object: itself, those of a workload, or those on a node."""
    ref = ObjectRef.of(obj)
    if ref.kind == "Pod":
        return [obj]
    if ref.kind == "Node":
        return [pod for pod in pods if value_at(pod, ("spec", "nodeName")) == ref.name]
    near = [pod for pod in pods if ObjectRef.of(pod).namespace == ref.namespace]
    if ref.kind == "StatefulSet":
        return [pod for pod in near if pod["metadata"]["name"] == f"{ref.name}-{_ordinal(pod)}"]
    if ref.kind not in (*ROLLED_OUT, "ReplicaSet", "Job"):
        return []
    return [pod for pod in near if selector(obj["spec"].get("selector")).matches(pod["metadata"].get("labels"))]


def _ordinal(pod: Obj) -> int:
    suffix = pod["metadata"]["name"].rpartition("-")[2]
    return int(suffix) if suffix.isdecimal() else -1


def _replicas(workload: Obj) -> int:
    replicas = value_at(workload, ("spec", "replicas"))
    return replicas if isinstance(replicas, int) else 1


def _partition(workload: Obj) -> int:
    return int(value_at(workload, ("spec", "updateStrategy", "rollingUpdate", "partition")) or 0)
