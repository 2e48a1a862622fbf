"""Which pods a fix restarts or removes, and the gate that every such fix passes: printed advice, `--fix` and the audit."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of
from quorate.kube.patch import PatchError
from quorate.kube.pod import is_ready
from quorate.kube.selectors import selector
from quorate.model.application import Decision
from quorate.model.discovery import application_of, can_lose
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Delete, Evict, Manual, ObjectRef, Patch, Wait, changes_template, patched, value_at

ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet")
WITH_PODS = (*ROLLED_OUT, "Job", "ReplicaSet")


@dataclass(frozen=True, slots=True)
class Disruption:
    """The pods that an action on `obj` takes down: in a rolling update one at a time, in this order; else all at once."""

    action: Action
    obj: Obj
    pods: tuple[Obj, ...]
    is_rolling: bool = False
    after_wait: bool = False
    """The fix has waited for the pods of its earlier actions to recover."""


def gate(evidence: Evidence, actions: Iterable[Action]) -> Decision:
    """Decide by `Application.can_lose` whether the actions may be done now, in this order.

    Pods that one action takes down stay down for the next ones, until one waits for them.
    With a yes, the reason names an outage that no order avoids, or what could not be checked.
    """
    notes: list[str] = []
    down: dict[ObjectRef, Obj] = {}
    actions = tuple(actions)
    for disruption in disruptions(actions, _concerned(evidence, actions)):
        if disruption.after_wait:
            down.clear()
        groups = list(_restarted_now(evidence, disruption)) if disruption.is_rolling else [disruption.pods]
        for decision in _decisions(evidence, disruption, [(*down.values(), *pods) for pods in groups]):
            if not decision:
                return decision
            notes.append(decision.reason)
        down |= {ObjectRef.of(pod): pod for pods in groups[:1] for pod in pods}
    return Decision(True, next(filter(None, notes), ""))


def _concerned(evidence: Evidence, actions: Sequence[Action]) -> Iterator[Obj]:
    """Yield the objects that the actions name, and the pods that they may take down."""
    for ref in {a.ref: None for a in actions if isinstance(a, Patch | Delete | Evict | Manual) and a.ref is not None}:
        if (obj := evidence.get(ref.resource, ref.namespace, ref.name)) is not None:
            yield obj
            if ref.kind == "Node":
                yield from evidence.objects.indexed("pods", "node", ref.name)
            elif ref.kind in WITH_PODS:
                yield from evidence.list("pods", ref.namespace)


def _decisions(evidence: Evidence, disruption: Disruption, groups: Iterable[Sequence[Obj]]) -> Iterator[Decision]:
    """Yield the decisions about an action, in which each of these groups of pods is down at some time."""
    action, obj = disruption.action, disruption.obj
    ref = ObjectRef.of(obj)
    if ref.kind == "StatefulSet":
        is_scaled = isinstance(action, Patch) and not disruption.is_rolling and not action.recreate
        policy = value_at(obj, ("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"))
        if is_scaled and policy == "Delete" and obj["spec"].get("volumeClaimTemplates"):
            yield Decision(
                False,
                f"{ref.argument} deletes the PVCs of pods removed by a scale-down "
                "(persistentVolumeClaimRetentionPolicy.whenScaled is Delete): their data would be lost",
            )
        if _replicas(obj) > 1 and not evidence.was_read("pods", ref.namespace):
            # Under Parallel a rolling update does not wait for members that are down.
            ready = value_at(obj, ("status", "readyReplicas")) or 0
            waits = obj["spec"].get("podManagementPolicy") != "Parallel" or ready >= _replicas(obj)
            reason = f"the pods of {ref.argument} were not read: its quorum is not known"
            yield Decision(disruption.is_rolling and waits, reason)
            return
    # Controllers ignore PDBs.
    rules = {"evict": isinstance(action, Evict), "budgets": ref.kind == "Pod"}
    for pods in groups:
        yield can_lose(evidence, list({ObjectRef.of(pod): pod for pod in pods}.values()), **rules)


def _restarted_now(evidence: Evidence, update: Disruption) -> Iterator[tuple[Obj, ...]]:
    """Yield each pod that a rolling update restarts without waiting for the members that are down.

    The controller of a StatefulSet waits for all of its pods under OrderedReady, and under Parallel only for the higher
    ordinals. It never looks at other workloads of the application.
    """
    application = application_of(evidence, update.obj)
    if application is None:
        return
    name = name_of(update.obj)
    away = {member.name for member in application.members} - application.up
    own = {member.name for member in application.members if member.workload.name == name} & away
    is_parallel = value_at(update.obj, ("spec", "podManagementPolicy")) == "Parallel"
    for pod in filter(is_ready, update.pods):
        lower = is_parallel and any(_ordinal_of(member) < _ordinal(pod) for member in own)
        if not own or away - own or lower:
            yield (pod,)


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
    after_wait = False
    for action in actions:
        after_wait |= isinstance(action, Wait) and action.until not in ("observed", "gone")
        if not isinstance(action, Patch | Delete | Evict | Manual) or action.ref is None or action.ref not in by_ref:
            continue
        old = new = by_ref[action.ref]
        if isinstance(action, Patch) and action.type != "text":
            with suppress(PatchError):  # An object parsed from `kubectl describe` lacks fields.
                new = by_ref[action.ref] = patched(old, action)
        found = _disruption(action, old, new, _pods_of(old, pods))
        if found is not None:
            yield replace(found, after_wait=after_wait)
            after_wait = False


def _disruption(action: Action, old: Obj, new: Obj, pods: Sequence[Obj]) -> Disruption | None:
    match action:
        case Evict() | Delete(orphan=False) | Patch(recreate="cascade"):
            return Disruption(action, old, tuple(pods))
        case Patch() | Manual() if old["kind"] == "Pod" and changes_template(action):
            return Disruption(action, old, tuple(pods))
    if old["kind"] not in ROLLED_OUT:
        return None
    start = value_at(new, ("spec", "ordinals", "start")) or 0
    if _replicas(new) < _replicas(old):
        beyond = [p for p in pods if _ordinal(p) >= start + _replicas(new)]
        return Disruption(action, old, tuple(beyond if old["kind"] == "StatefulSet" else pods[_replicas(new) :]))
    if restarts_pods(action, new) or _partition(new) < _partition(old):
        reached = [p for p in pods if old["kind"] != "StatefulSet" or _ordinal(p) >= start + _partition(new)]
        if not changes_template(action):
            reached = [p for p in reached if _ordinal(p) < start + _partition(old)]
        is_rolling = value_at(new, ("spec", "strategy", "type")) != "Recreate"
        return Disruption(action, old, tuple(sorted(reached, key=_ordinal, reverse=True)), is_rolling)
    return None


def _pods_of(obj: Obj, pods: Sequence[Obj]) -> list[Obj]:
    """Return the pods that an object takes down with it: itself, those of a workload, or those on a node."""
    ref = ObjectRef.of(obj)
    if ref.kind == "Pod":
        return [obj]
    if ref.kind == "Node":
        return [pod for pod in pods if value_at(pod, ("spec", "nodeName")) == ref.name]
    near = [pod for pod in pods if ObjectRef.of(pod).namespace == ref.namespace]
    if ref.kind == "StatefulSet":
        return [pod for pod in near if name_of(pod) == f"{ref.name}-{_ordinal(pod)}"]
    if ref.kind not in WITH_PODS:
        return []
    return [pod for pod in near if selector(obj["spec"].get("selector")).matches(labels_of(pod))]


def _ordinal(pod: Obj) -> int:
    return _ordinal_of(name_of(pod))


def _ordinal_of(name: str) -> int:
    suffix = name.rpartition("-")[2]
    return int(suffix) if suffix.isdecimal() else -1


def _replicas(workload: Obj) -> int:
    replicas = value_at(workload, ("spec", "replicas"))
    return replicas if isinstance(replicas, int) else 1


def _partition(workload: Obj) -> int:
    return int(value_at(workload, ("spec", "updateStrategy", "rollingUpdate", "partition")) or 0)
