"""Follow a fix in a simulated copy of one workload.

The copy runs no programs. So a pod that crashes or is not ready stays so until it is replaced, and a new one is assumed to work.
"""

import warnings
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from quorate.diagnose.advice.following import broken_members
from quorate.diagnose.advice.steps import corrects_template
from quorate.diagnose.case import Case, clause
from quorate.diagnose.detection import MALFORMED, findings_of
from quorate.diagnose.hypothesis import FixCheck, Hypothesis
from quorate.kube import Obj
from quorate.kube.api_resources import by_resource, resource_of
from quorate.kube.claims import STORAGE_CLASSES, VOLUMES, volume_name, with_annotations
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.kube.names import SLICES
from quorate.kube.objects import name_of, namespace_of, owners_of, spec_of, uid_of, without
from quorate.kube.patch.json_patch import PatchError
from quorate.kube.pod import is_active, is_ready, is_terminating, node_of
from quorate.kube.times import time_text
from quorate.model.evidence import FORBIDDEN, Evidence, UnreadResource
from quorate.model.fix import Action, Create, Delete, Evict, ObjectRef, Patch, Wait, patched
from quorate.model.pod_state import PodState
from quorate.model.references import referenced_objects
from quorate.simulator.apiserver.store import Change
from quorate.simulator.cluster_copy import copy_cluster, simulated
from quorate.simulator.nodes.simulated.annotations import DOWN, PREFIX
from quorate.simulator.runtime.runner import ControllerWarning
from quorate.simulator.world import World
from quorate.simulator.world_config import WorldConfig

MAX_PODS, MAX_OTHER_PODS = 20, 300
"""With more, only the writes are tried."""
MAX_WRITES = 1000
SETTLE, RECOVER = 5 * SECOND, 2 * MINUTE
AROUND = (
    "services",
    "resourcequotas",
    "limitranges",
    "poddisruptionbudgets.policy",
    "horizontalpodautoscalers.autoscaling",
)
FAULTS = {"crashing": "CrashLoopBackOff", "image": "ImagePullBackOff"}
SYMPTOMS: tuple[tuple[Callable[[Case], object], str], ...] = (
    (lambda case: case.in_stage("unscheduled", "gated"), "the pods are scheduled"),
    (lambda case: case.in_stage("creating", "config"), "the containers start"),
    (lambda case: case.missing_count, "the missing pods are created"),
    (lambda case: case.outdated, "the rollout completes"),
)
"""Those that the simulator reproduces, each with the words for its end."""


class RunawayError(Exception):
    """The copy does not come to rest."""


def simulate(case: Case, finding: Hypothesis, actions: Sequence[Action]) -> FixCheck:
    """Return what happens in the copy. The fix has only writes to built-in objects, without placeholders."""
    try:
        with warnings.catch_warnings(action="error", category=ControllerWarning):
            return _simulate(case, finding, actions)
    except RunawayError:
        return FixCheck(skipped="a simulated copy does not come to rest")
    except (*MALFORMED, StatusError, AssertionError, ControllerWarning):
        return FixCheck(skipped="its objects are too incomplete to be simulated")


def _simulate(case: Case, finding: Hypothesis, actions: Sequence[Action]) -> FixCheck:
    services = [action.ref for action in actions if action.ref and action.ref.kind == "Service"]
    others = _other_pods(case, bool(services))
    is_small = len(case.pods) <= MAX_PODS and case.desired <= MAX_PODS and len(others) <= MAX_OTHER_PODS
    runs = is_small and case.pods_read and bool(case.all_nodes) and by_resource(case.ref.resource) is not None
    broken = [p for p in broken_members(case) if p.stage in (*FAULTS, "init", "unready")] if runs else []
    world = _copy(case, [*_named(case, actions), *(_needed(case, others) if runs else ())], broken)
    _run(world, SETTLE * runs)
    before = _case_in(world, case) if runs else None
    same = _found(before, finding.cause)
    symptom = next((s for s in SYMPTOMS if before and s[0](before) and s[0](case)), None)
    quorum = _Quorum(world, case)
    unserved = [ref for ref in services if before and not _has_endpoints(world, ref)]
    for action in actions:
        if refusal := _refusal(world, action):
            return FixCheck(objection=f"a simulated API server refuses the change: {refusal}", is_refused=True)
        # The command ends at a wait that is in vain, and its later steps are never made.
        if isinstance(action, Wait) and (now := _case_in(world, case)) and now.ready < action.replicas:
            return FixCheck(skipped="in a simulated copy its pods do not become ready")
    if served := next((ref for ref in unserved if _has_endpoints(world, ref)), None):
        return FixCheck((f"in a simulated copy {served.argument} has endpoints",), helps=True)
    must_go = broken if any(corrects_template(case, action) for action in actions) else []
    if not runs or not (same or must_go or quorum.needed):
        return FixCheck((FixCheck.ACCEPTED,))
    _run(world, RECOVER + case.min_ready * case.desired)
    if quorum.is_lost:
        return FixCheck(objection=f"in a simulated copy it leaves fewer than the {case.needed} members that are needed")
    after = _case_in(world, case)
    # What a pod does that was kept broken says nothing about a cause within it.
    is_reproduced = same is not None and not (broken and finding.phase in ("start", "run"))
    if after is not None and same is not None and is_reproduced:
        effect = _effect(after, same, symptom)
        if case.claims and not case.was_read(VOLUMES):
            return replace(effect, skipped="its volumes were not read, and are assumed to work on any node")
        return effect
    return _replacement(world, case, must_go)


def _run(world: World, duration: Duration) -> None:
    """Raises RunawayError: a controller may create pods without end that a kubelet rejects."""
    limit = world.revision + MAX_WRITES
    if world.run_until(lambda: world.revision > limit, duration):
        raise RunawayError


def _effect(after: Case, same: Hypothesis, symptom: tuple[Callable[[Case], object], str] | None) -> FixCheck:
    """Judge by a second diagnosis of the copy. A fix that would be advised again has not helped."""
    again = _found(after, same.cause)
    remains = symptom is not None and symptom[0](after)
    if again is None and not remains:
        return FixCheck((f"in a simulated copy {symptom[1] if symptom else 'the cause is gone'}",), helps=True)
    # A change of a volume, such as Retain, protects data: it is not meant to end the trouble.
    is_cure = any(action.ref and action.ref.kind != "PersistentVolume" for action in same.advice.actions)
    if again is not None and remains and is_cure and again.advice.actions == same.advice.actions:
        return FixCheck(objection=f"in a simulated copy the change does not help: {again.sentence}")
    left = (again or _found(after)) if remains else None
    return FixCheck((FixCheck.ACCEPTED, *([f"there it is not enough: {left.sentence}"] if left else [])))


def _replacement(world: World, case: Case, must_go: Sequence[PodState]) -> FixCheck:
    """A corrected template helps only the pods that it reaches."""
    uids = {uid_of(pod) for pod in world.reader.list("pods") if not is_terminating(pod)}
    stay = [pod for pod in must_go if uid_of(pod.pod) in uids]
    is_alone = all(is_ready(pod) or uid_of(pod) in {uid_of(p.pod) for p in stay} for pod in world.reader.list("pods"))
    # The controller may also wait for a new pod that fails only in the copy.
    if stay and len(stay) == len(must_go) and is_alone and case.kind == "StatefulSet":
        return FixCheck(objection=f"in a simulated copy {clause(stay, 'is')} never replaced")
    if stay or not must_go:
        return FixCheck((FixCheck.ACCEPTED,))
    return FixCheck((f"in a simulated copy, which runs no programs, {clause(must_go, 'is')} replaced",))


def _has_endpoints(world: World, service: ObjectRef) -> bool:
    slices = world.client().list(SLICES, service.namespace, f"kubernetes.io/service-name={service.name}")
    return any(found.get("ports") and found.get("endpoints") for found in slices)


def _case_in(world: World, case: Case) -> Case | None:
    evidence = Evidence(world.store.objects, world.now)
    obj = evidence.get(case.ref.resource, case.namespace, case.name)
    return Case(evidence, obj) if obj is not None else None


def _found(case: Case | None, cause: str = "") -> Hypothesis | None:
    findings = findings_of(case)[0] if case is not None else ()
    return next((f for f in findings if f.severity == "problem" and cause in ("", f.cause)), None)


class _Quorum:
    """Watches whether a quorum that holds, and that can spare a member when all are well, is lost for a moment."""

    def __init__(self, world: World, case: Case) -> None:
        self.ready = {p.name for p in case.in_stage("ready") if world.get("pods", case.namespace, p.name)}
        self.members = {f"{case.name}-{case.start + i}" for i in range(case.desired)}
        needed = case.needed or 0
        self.needed, self.is_lost = needed if needed <= len(self.ready) and needed < case.desired else 0, False
        world.subscribe(self.on_change)

    def on_change(self, change: Change) -> None:
        if change.resource == "pods" and (name := name_of(change.new)) in self.members:
            serves = change.type != "DELETED" and is_ready(change.new) and not is_terminating(change.new)
            self.ready = self.ready | {name} if serves else self.ready - {name}
            self.is_lost |= len(self.ready) < self.needed


# The steps, as kubectl would send them.


def _refusal(world: World, action: Action) -> str:
    """Do a step, and return why it is refused; "" if it is not. Raises StatusError if its object was not valid before."""
    ref = action.ref
    assert ref is not None
    try:
        _do(world, action)
    except (StatusError, PatchError) as error:
        if isinstance(action, Patch):
            world.client().patch(ref.resource, ref.namespace, ref.name, {"metadata": {"annotations": {"a": ""}}})
        return str(error)
    _run(world, RECOVER if isinstance(action, Wait) else SECOND)
    return ""


def _do(world: World, action: Action) -> None:
    client = world.client()
    match action:
        case Create(ref, obj):
            client.create(ref.resource, simulated(ref.resource, obj))
        case Patch(ref) if action.recreate:
            new = patched(client.get(ref.resource, ref.namespace, ref.name), action)
            _do(world, Delete(ref, orphan=action.recreate == "orphan"))
            world.run_until(lambda: not world.get(ref.resource, ref.namespace, ref.name), RECOVER)
            meta = without(new["metadata"], "uid", "resourceVersion")
            client.create(ref.resource, {**without(_without_job_labels(new), "status"), "metadata": meta})
        case Patch(ref):
            new = patched(client.get(ref.resource, ref.namespace, ref.name), action)
            client.update(ref.resource, new, action.subresource)  # type: ignore[arg-type]
        case Delete(ref) | Evict(ref) if world.get(ref.resource, ref.namespace, ref.name):
            orphan = isinstance(action, Delete) and action.orphan
            client.delete(ref.resource, ref.namespace, ref.name, propagation="Orphan" if orphan else "Background")
        case _:
            pass


def _without_job_labels(obj: Obj) -> Obj:
    """The selector of a Job has the uid of the old one."""
    if obj["kind"] != "Job":
        return obj
    return {**obj, "spec": {**without(obj["spec"], "selector"), "template": {"spec": obj["spec"]["template"]["spec"]}}}


# The copy: only what the workload needs, so that the effort does not grow with the cluster.


def _copy(case: Case, objects: Sequence[Obj | None], broken: Sequence[PodState]) -> World:
    by_uid = {uid_of(obj): obj for obj in objects if obj is not None and by_resource(resource_of(obj))}
    for pod in broken:
        fault = {f"{PREFIX}fault": FAULTS.get(pod.stage, "NeverReady")}
        by_uid[uid_of(pod.pod)] = with_annotations(pod.pod, fault)
    lists: dict[str, list[Obj]] = {}
    for obj in by_uid.values():
        if obj["kind"] == "Node" and name_of(obj) not in case.ready_nodes:
            obj = with_annotations(obj, {DOWN: "true"})
        # The garbage collector would delete what has lost its owner.
        owners = [owner for owner in owners_of(obj) if owner.get("uid") in by_uid]
        meta = {"creationTimestamp": time_text(case.now), **obj["metadata"], "ownerReferences": owners}
        lists.setdefault(resource_of(obj), []).append({**obj, "metadata": meta})
    referred = [resource_of(obj) for obj, _ in referenced_objects(case.obj)]
    lists = {resource: [] for resource in referred if case.was_read(resource)} | lists
    part = Evidence.of_lists(lists, case.now, version=str(case.evidence.kubernetes).partition(" ")[0])
    part = replace(part, read=frozenset(filter(case.was_read, lists)), namespaces=(case.namespace,))
    # A diagnosis skips the storage if it has no reason to read it. That needs the same stand-ins as a forbidden list.
    unread = (
        resource for resource in (VOLUMES, STORAGE_CLASSES) if resource not in lists and not case.was_read(resource)
    )
    part = replace(part, unread=tuple(UnreadResource(resource, "", FORBIDDEN) for resource in unread))
    return copy_cluster(part, [case.obj], WorldConfig(heartbeats=False), infers=True)


def _named(case: Case, actions: Sequence[Action]) -> Iterator[Obj | None]:
    """Yield the objects of the steps, and what admission looks at."""
    refs = [action.ref for action in actions if action.ref is not None]
    yield from (case.evidence.get(ref.resource, ref.namespace, ref.name) for ref in refs)
    yield case.evidence.get("namespaces", "", case.namespace)
    yield from case.evidence.list("storageclasses.storage.k8s.io")


def _needed(case: Case, others: Sequence[Obj]) -> Iterator[Obj | None]:
    """Yield the workload with what its pods need to run."""
    pods = [pod.pod for pod in case.pods]
    yield from (case.obj, *pods, *(revision.obj for revision in case.revisions), *case.claims, *map(_inert, others))
    yield from (case.volume_named(volume_name(claim)) for claim in case.claims)
    yield from (v for v in case.all_volumes if case.pending_claims and not spec_of(v).get("claimRef"))
    used = {node_of(pod) for pod in (*pods, *others)}
    yield from (n for i, n in enumerate(case.all_nodes) if name_of(n) in used or i < MAX_PODS or _is_unscheduled(case))
    for resource in AROUND:
        listed = case.listed(resource)
        yield from listed if len(listed) <= MAX_PODS else ()
    yield from case.services
    older = [{**case.obj, "spec": {"template": {"spec": pod["spec"]}}} for pod in pods if case.kind != "Pod"]
    for ref in {ObjectRef.of(obj): None for user in (case.obj, *older) for obj, _ in referenced_objects(user)}:
        yield case.evidence.get(ref.resource, ref.namespace, ref.name)


def _is_unscheduled(case: Case) -> bool:
    return bool(case.in_stage("unscheduled"))


def _other_pods(case: Case, for_service: bool) -> list[Obj]:
    """Return the pods of others that matter: all fill the nodes; those of its namespace fill a quota, or are behind a Service."""
    if not (_is_unscheduled(case) or for_service or (case.missing_count and case.listed("resourcequotas"))):
        return []
    own = {uid_of(pod.pod) for pod in case.pods}
    pods = case.evidence.list("pods", None if _is_unscheduled(case) else namespace_of(case.obj))
    return [pod for pod in pods if uid_of(pod) not in own and node_of(pod) and is_active(pod)]


def _inert(pod: Obj) -> Obj:
    """Return a pod that holds its place, and needs no other object."""
    containers = [without(c, "env", "envFrom", "volumeMounts") for c in pod["spec"].get("containers") or ()]
    return {**pod, "spec": {**without(pod["spec"], "volumes", "initContainers"), "containers": containers}}
