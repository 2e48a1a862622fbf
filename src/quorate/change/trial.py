"""Simulate a change to a StatefulSet on a copy of the cluster, and run it."""

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial

from quorate.diagnose.api import (
    DiagnosisRequest,
    DiagnosisResult,
    Target,
    TargetError,
    diagnose_cluster,
    diagnose_world,
)
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.plan import Rehearsal
from quorate.engine.runner import (
    CONFLICT,
    MANAGER,
    MAX_REPEATS,
    POLL_INTERVAL,
    Event,
    Judge,
    Show,
    after_reading,
    event_of,
    run,
    send,
)
from quorate.engine.steps import Act, Ask, Begin, Check, Decision, Do, Done, Machine, StepId, Stop, SwitchOver, Wait
from quorate.engine.view import SetView, read_view, record_ref
from quorate.inputs.simulation import simulated_members
from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, MINUTE, SECOND, Duration, Instant
from quorate.kube.errors import StatusError
from quorate.kube.indexer import key_of
from quorate.kube.objects import field_at, labels_of, name_of, uid_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.stateful_sets import LOCK_LABEL, PODS, parse_pod_name
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.evidence import FORBIDDEN, Evidence, ListRequest
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch
from quorate.model.leaders import has_leading_label
from quorate.model.status.unfinished import CHANGE_UNFINISHED
from quorate.simulator.apiserver.store import Change
from quorate.simulator.cluster_copy import copy_cluster, simulated
from quorate.simulator.controllers import statefulset
from quorate.simulator.runtime.controller import Key
from quorate.simulator.world import World
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.reader import UnreadError, read
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport

NEEDED_IF_ALLOWED = ("nodes", "storageclasses.storage.k8s.io")
COPIED = (
    *(ListRequest(r, required=True) for r in ("statefulsets.apps", "pods", "persistentvolumeclaims")),
    *map(ListRequest, NEEDED_IF_ALLOWED),
    *map(ListRequest, ("controllerrevisions.apps", "services", "configmaps", "poddisruptionbudgets.policy")),
    *map(ListRequest, ("resourcequotas", "limitranges", "horizontalpodautoscalers.autoscaling")),
    *map(ListRequest, ("persistentvolumes", "priorityclasses.scheduling.k8s.io")),
)
"""What a change is simulated with. Secrets are never read: those that pods refer to are assumed to exist."""
CATCH_UP: Duration = 30 * SECOND
"""How long simulated members get to rejoin."""


class Members:
    """Watches the pods of a StatefulSet in a simulated cluster, from commit to commit."""

    def __init__(self, world: World, view: SetView) -> None:
        self.namespace, self.name = view.namespace, view.name
        self.first = {name_of(p): uid_of(p) for p in view.pods.values()}
        self.ready = {name_of(p) for p in view.pods.values() if is_ready(p)}
        self.away, self.count = 0, len(self.ready)
        self.restarted: dict[str, None] = {}
        world.subscribe(self.on_change)

    def on_change(self, change: Change) -> None:
        obj = change.new
        meta = obj["metadata"]
        if (
            change.resource != PODS
            or meta["namespace"] != self.namespace
            or parse_pod_name(meta["name"])[0] != self.name
        ):
            return
        name = meta["name"]
        if change.type != "DELETED" and is_ready(obj) and not is_terminating(obj):
            self.ready.add(name)
        else:
            self.ready.discard(name)
        if change.type == "DELETED" or meta["uid"] != self.first.get(name, meta["uid"]):
            self.restarted[name] = None
        self.away = max(self.away, self.count - len(self.ready))


class CopyWriter(ClusterWriter):
    """Writes to a simulated copy of a cluster, and reads its objects as they are, which takes no time."""

    def __init__(self, world: World) -> None:
        super().__init__(WorldTransport(world), MANAGER)
        self.world = world

    def read(self, ref: ObjectRef) -> Obj | None:
        return self.world.get(ref.resource, ref.namespace, ref.name)

    def list(self, resource: str, namespace: str) -> list[Obj]:
        return list(self.world.reader.list(resource, namespace or None))

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        if isinstance(do, Create) and do.ref.resource == SNAPSHOTS and self.world.resource_of(do.obj) is None:
            self.world.serve_volume_snapshots()
            self.world.settle()
        if isinstance(do, Create):
            do = Create(do.ref, simulated(do.ref.resource, do.obj))
        return super().send(do, uid, version, dry_run)


class RunningLabels:
    """Gives a new pod of a copy the labels that the software gave its predecessor, such as its role: PDBs may select them."""

    def __init__(self, world: World, view: SetView) -> None:
        self.world = world
        given = labels_of(field_at(view.obj, "spec", "template"))
        self.labels: dict[Key, Obj] = {
            key_of(p): {k: v for k, v in labels_of(p).items() if k not in given} for p in view.pods.values()
        }
        world.subscribe(self.on_change)

    def on_change(self, change: Change) -> None:
        if change.resource == PODS and change.type == "ADDED":
            key, has = key_of(change.new), labels_of(change.new)
            if lost := {k: v for k, v in self.labels.get(key, {}).items() if k not in has}:
                self.world.loop.call_later(MILLISECOND, self._label, key, lost)

    def swap_roles(self, step: SwitchOver) -> None:
        """Move the labels that name a role, as the software does in a switchover."""
        keys = [(step.application.namespace, pod) for pod in (step.leader, step.target)]
        old, new = (self.labels.get(key, {}) for key in keys)
        for label in [k for k, v in old.items() if has_leading_label({"metadata": {"labels": {k: v}}})]:
            old[label], new[label] = new.get(label), old[label]
            for key, labels in zip(keys, (old, new), strict=True):
                self._label(key, {label: labels[label]})

    def _label(self, key: Key, labels: Obj) -> None:
        with suppress(StatusError):  # it has gone again
            self.world.client().patch(PODS, *key, {"metadata": {"labels": labels}})


@dataclass
class _Simulated:
    """Decides as `machine` does, and stands in for what does not run in a copy."""

    machine: Machine
    world: World
    labels: RunningLabels
    objections: dict[str, Instant] = field(default_factory=dict)
    """What was awaited of the members, and since when."""

    def decide(self, view: SetView) -> Decision:
        decision = after_reading(self.machine.decide(view), CopyWriter(self.world))
        if isinstance(decision, Ask):
            return replace(decision, then=partial(self._answer, decision))
        if isinstance(decision, Wait) and decision.awaited is not None:
            return decision.awaited
        self._skip(decision)
        return decision

    def _answer(self, ask: Ask, group: GroupView) -> Do | Wait | Check | SwitchOver | Act | Stop:
        step = ask.then(group)
        if isinstance(step, Wait) and step.awaited is not None:
            return step.awaited
        if isinstance(step, Wait) and step.detail:
            # Simulated members that do not get there by themselves, as sealed ones, are no reason to refuse the change.
            since = self.objections.setdefault(step.until, self.world.now)
            if self.world.now - since >= min(CATCH_UP, step.within // 2):
                return ask.then(replace(group, status=None))
        if isinstance(step, SwitchOver):
            self.labels.swap_roles(step)
        self._skip(step)
        return step

    def _skip(self, decision: Decision) -> None:
        if isinstance(decision, Wait) and decision.at_least > POLL_INTERVAL:
            # No other client writes here, so there is nothing to watch for.
            self.world.run_for(decision.at_least - POLL_INTERVAL)


def rehearse_change(
    world: World, namespace: str, name: str, begin: Begin | None, machine: Machine, group: GroupView | None = None
) -> Rehearsal:
    """Simulate the change. If it fails, the reason includes a diagnosis of the simulated cluster.

    group   that of the live cluster, whose leaders lead in the copy too
    """

    def act(writer: ClusterWriter, view: SetView, show: Show) -> Done | Stop:
        live = group.status if group else None
        members = simulated_members(world, [(namespace, member.name) for member in live.leaders] if live else ())
        groups = GroupReader(writer, members, group.leaders if group else None)
        if live:
            groups.read(view, queries=True)  # The models begin with the first question.
        simulated = _Simulated(machine, world, RunningLabels(world, view))
        return begin_and_run(writer, view, begin, replace(machine, decide=simulated.decide), show, groups=groups)

    # Each sync looks at all pods. With a short delay, one serves all the changes of a moment, as in a real controller.
    world.manager.runners[statefulset.NAME].set_delay(MILLISECOND)
    done = rehearse(world, namespace, name, act)
    if isinstance(done.result, Done) or done.result.wanted:
        return done
    # The recommended command would look at the live cluster, where that pod is healthy or does not exist.
    reason, view = done.result.reason, read_view(CopyWriter(world), namespace, name)
    targets = {view.diagnose_hint(i): Target("Pod", pod, namespace) for i, pod in view.members.items()}
    for hint, target in {**targets, view.diagnose_hint(): Target("StatefulSet", name, namespace)}.items():
        if hint in reason:
            reason = reason.replace(hint, _causes(world, target))
    return replace(done, result=replace(done.result, reason=reason))


def causes_of(cluster: ClusterClient, pod: ObjectRef) -> str:
    """Return why a pod does not start, as far as a diagnosis finds it."""
    target = Target(pod.kind, pod.name, pod.namespace)
    try:
        found = diagnose_cluster(cluster, DiagnosisRequest(((target, None),), pod.namespace))
    except (ClusterError, TargetError):
        return ""
    return _main_causes(found)


def _main_causes(found: DiagnosisResult) -> str:
    """That the change itself is unfinished is no cause."""
    return "; ".join(d.first.sentence for d in found.diagnoses if d.first and d.first.cause != CHANGE_UNFINISHED)


def _causes(world: World, target: Target) -> str:
    """Return why an object of the copy does not work, as far as a diagnosis finds it."""
    world.run_for(MINUTE)  # A container that has just crashed once is not yet known to crash.
    try:
        found = diagnose_world(world, DiagnosisRequest(((target, None),), target.namespace))
    except TargetError:
        return "cause unknown"
    return _main_causes(found) or "cause unknown"


def rehearse(
    world: World, namespace: str, name: str, act: Callable[[ClusterWriter, SetView, Show], Done | Stop]
) -> Rehearsal:
    """Act in the simulated cluster and watch the pods. A write that its API server refuses is the result, as a Stop."""
    writer = CopyWriter(world)
    lock = writer.read(record_ref(namespace, name))
    if lock and LOCK_LABEL in labels_of(lock):  # The session decides whether it still holds.
        writer.send(Delete(ObjectRef.of(lock)), "", "", dry_run=False)
    view = read_view(writer, namespace, name)
    members, started = Members(world, view), writer.now
    events: list[Event] = []
    try:
        result = act(writer, view, events.append)
    except RequestError as error:
        result = Stop(str(error), is_refusal=True)
    left = read_view(writer, namespace, name).members
    removed = tuple(pod for i, pod in view.members.items() if left and i not in left)
    away, restarted = max(0, members.away - len(removed)), tuple(members.restarted)
    return Rehearsal(result, tuple(events), writer.now - started, away, restarted, world.config.kubernetes, removed)


def begin_and_run(
    writer: ClusterWriter,
    view: SetView,
    begin: Begin | None,
    machine: Machine,
    show: Show,
    judge: Judge = lambda _: "",
    planned: Collection[StepId] | None = None,
    groups: GroupReader | None = None,
) -> Done | Stop:
    """Write the record, unless the change is in progress (`begin` None), and run the machine as `run` does. Raises RequestError."""
    if begin is not None:
        show(event_of(send_first(writer, view, begin), writer.now, view))
    try:
        result = run(machine.decide, writer, view.namespace, view.name, show, judge, planned, groups=groups)
    except KeyboardInterrupt:
        if failure := hold(writer, view, machine, show):
            raise KeyboardInterrupt(failure) from None
        raise
    if isinstance(result, Stop) and (failure := hold(writer, view, machine, show)):
        return replace(result, reason=f"{result.reason}\n{failure}")
    return result


def send_first(writer: ClusterWriter, view: SetView, begin: Begin) -> Do:
    """Send the write with which a change begins, is paused or aborted, and return it. Raises RequestError."""
    attempts = 0
    while True:
        first, attempts = begin(view), attempts + 1
        try:
            send(first, writer)
        except RequestError as error:
            if error.code != CONFLICT or view.record is None or attempts > MAX_REPEATS:
                raise
            # Another process runs the change, and has just recorded its progress.
            view = read_view(writer, view.namespace, view.name)
            if view.record is None or uid_of(view.record) != first.uid:
                raise
        else:
            return first


def hold(writer: ClusterWriter, view: SetView, machine: Machine, show: Show = lambda _: None) -> str:
    """Make the StatefulSet safe to leave unattended. Returns why that failed; "" on success."""
    needed = machine.hold
    if needed is None:
        return ""
    try:
        held = run(lambda seen: needed(seen) or Done("held"), writer, view.namespace, view.name, show)
    except KeyboardInterrupt:
        held = Stop("interrupted again")
    if isinstance(held, Done):
        return ""
    return f"Warning: {machine.unheld.format(view.ref.argument)}: {held.reason}"


def copy_of(cluster: ClusterClient, namespace: str, new: Sequence[Obj] = (), version: str = "") -> World:
    """Return a copy of the live namespace with its nodes, volumes and classes. Raises ClusterError.

    `new`: see copy_cluster. `version`: of Kubernetes, in place of the server's.
    """
    return copy_cluster(read_for_copy(cluster, namespace, version), new, infers=True)


def read_for_copy(cluster: ClusterClient, namespace: str, version: str = "") -> Evidence:
    """Return the lists of COPIED. Its `unread` names those that a copy has to do without. Raises ClusterError."""
    with suppress(RequestError):
        version = version or cluster.version()
    evidence = read(cluster, COPIED, namespace)
    for unread in evidence.unread:
        if unread.resource in NEEDED_IF_ALLOWED and unread.message != FORBIDDEN:
            raise UnreadError(cluster.source, unread)
    return replace(evidence, version=version)
