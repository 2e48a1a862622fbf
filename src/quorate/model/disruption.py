"""Which pods a fix restarts or removes. Whether they may go is decided in gate.py."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from quorate.kube import Obj
from quorate.kube.objects import field_at, labels_of, name_of, spec_of, without
from quorate.kube.patch import PatchError
from quorate.kube.pod import is_ready
from quorate.kube.selectors import selector
from quorate.model.discovery import application_of
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Delete, Evict, Manual, ObjectRef, Patch, Wait, changes_template, patched, value_at
from quorate.model.leaders import has_leading_label
from quorate.software.operator_entry import operator_of_pods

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
    template: Obj | None = None
    """The pod template that a rolling update brings; None if it is not known."""


def disruptions_in(evidence: Evidence, actions: Iterable[Action]) -> Iterator[Disruption]:
    """Yield what each of these actions takes down in the cluster of the evidence."""
    actions = tuple(actions)
    for disruption in disruptions(actions, _concerned(evidence, actions)):
        revisions = _revisions_with(evidence, disruption.obj, disruption.template)
        outdated = (pod for pod in disruption.pods if labels_of(pod).get("controller-revision-hash") not in revisions)
        yield replace(disruption, pods=tuple(outdated))


def _revisions_with(evidence: Evidence, workload: Obj, template: Obj | None) -> set[str]:
    """Return the names of the revisions that have this pod template. A rolling update to it leaves their pods alone."""
    if template is None or workload["kind"] != "StatefulSet":
        return set()
    return {
        name_of(revision)
        for revision in evidence.owned("controllerrevisions.apps", workload)
        if without(field_at(revision, "data", "spec", "template"), "$patch") == template
    }


def _concerned(evidence: Evidence, actions: Sequence[Action]) -> Iterator[Obj]:
    """Yield the objects that the actions name, and the pods that they may take down."""
    for ref in {a.ref: None for a in actions if isinstance(a, Patch | Delete | Evict | Manual) and a.ref is not None}:
        if (obj := evidence.get(ref.resource, ref.namespace, ref.name)) is not None:
            yield obj
            if ref.kind == "Node":
                yield from evidence.objects.indexed("pods", "node", ref.name)
            elif ref.kind in WITH_PODS:
                yield from evidence.list("pods", ref.namespace)


def restarted_now(evidence: Evidence, update: Disruption) -> Iterator[tuple[Obj, ...]]:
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
    if old["kind"] == "Node" and spec_of(new).get("unschedulable") and not spec_of(old).get("unschedulable"):
        primaries = tuple(filter(_is_demoted_by_cordon, pods))
        return Disruption(action, old, primaries) if primaries else None
    if old["kind"] not in ROLLED_OUT:
        return None
    start = value_at(new, ("spec", "ordinals", "start")) or 0
    if replicas_of(new) < replicas_of(old):
        beyond = [p for p in pods if _ordinal(p) >= start + replicas_of(new)]
        return Disruption(action, old, tuple(beyond if old["kind"] == "StatefulSet" else pods[replicas_of(new) :]))
    if restarts_pods(action, new) or _partition(new) < _partition(old):
        reached = [p for p in pods if old["kind"] != "StatefulSet" or _ordinal(p) >= start + _partition(new)]
        if not changes_template(action):
            reached = [p for p in reached if _ordinal(p) < start + _partition(old)]
        is_rolling = value_at(new, ("spec", "strategy", "type")) != "Recreate"
        template = value_at(new, ("spec", "template"))
        if changes_template(action) and template == value_at(old, ("spec", "template")):
            template = None  # The user fills the change in.
        in_order = tuple(sorted(reached, key=_ordinal, reverse=True))
        return Disruption(action, old, in_order, is_rolling=is_rolling, template=template)
    return None


def _is_demoted_by_cordon(pod: Obj) -> bool:
    """Some operators answer the cordon of a primary's node with a switchover, whether or not a replica is in sync."""
    operator = operator_of_pods(labels_of(pod))
    return bool(operator and operator.behaviour.switchover) and has_leading_label(pod)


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


def replicas_of(workload: Obj) -> int:
    replicas = value_at(workload, ("spec", "replicas"))
    return replicas if isinstance(replicas, int) else 1


def _partition(workload: Obj) -> int:
    return int(value_at(workload, ("spec", "updateStrategy", "rollingUpdate", "partition")) or 0)
