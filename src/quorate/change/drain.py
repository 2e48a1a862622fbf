"""Drain nodes: check their groups, cordon them all, then evict their pods, one member of each group at a time.

The record of a drain is an annotation of each node, written together with the cordon. What is left to do is read from the pods.
"""

from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, cached_property, partial
from typing import NamedTuple

import msgspec

from quorate.change.drain_groups import (
    can_move_primary,
    groups_in,
    labelled_primaries,
    leaders_of,
    pods_of,
    switching_operator,
    unfinished_switchover,
)
from quorate.engine.first_answers import MemberOptions
from quorate.engine.group_view import READ, GroupReader, GroupView
from quorate.engine.record import DamagedRecordError, kind_of
from quorate.engine.restarts import DNS_SECONDS, Restarts
from quorate.engine.runner import NOT_FOUND, TEMPORARY, Event, Show, run_steps
from quorate.engine.steps import Act, Do, Done, Stop, SwitchOver, Wait
from quorate.engine.view import CONFIG_MAPS, SetView, record_ref
from quorate.engine.waits import WaitExplainer
from quorate.kube import Obj, selectors
from quorate.kube.budgets import BUDGETS, budgets_selecting, is_healthy
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import (
    annotations_of,
    controller_of,
    finalizers_of,
    labels_of,
    metadata_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import available_at, claim_names, condition, is_finished, is_ready, is_terminating, node_of
from quorate.kube.stateful_sets import (
    CLAIMS,
    PODS,
    RECORD_LABEL,
    is_on_delete,
    is_unobserved,
    min_ready_seconds,
    ordinals,
    partition_of,
    pod_name,
)
from quorate.kube.times import human_duration
from quorate.model.application import Application
from quorate.model.command import kubectl, quorate
from quorate.model.events import deleted_at
from quorate.model.evidence import Evidence
from quorate.model.fix import Delete, Evict, ObjectRef
from quorate.model.gate import needs_answers, outage_without
from quorate.model.redaction import sanitize
from quorate.model.status.unfinished import DRAIN_RECORD
from quorate.model.storage.directories import Mount, mounts_of
from quorate.model.upgrades.revisions import revision_of
from quorate.model.wording import join_words
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members

KIND = "drain"
RECORD = DRAIN_RECORD
MIRROR = "kubernetes.io/config.mirror"
TIMEOUT: Duration = 10 * MINUTE
"""How long a drain without --timeout waits while nothing moves."""
NO_TIMEOUT: Duration = 2**62
NEWCOMER = "it came to the node after the plan was made. If it tolerates the cordon, it returns after each eviction"
LOST = "its node is not ready, and cannot confirm that it has stopped"

Checks = Callable[[str, str], str]
"""Runs the user's checks on (namespace, pod). Returns why they fail; "" if they pass."""
Step = Do | SwitchOver | Act | Wait | Stop | None
"""For one group or pod. A Stop leaves the others alone; None: it needs nothing more."""


@dataclass(frozen=True)
class DrainOptions(MemberOptions):
    """The options of `quorate drain`. `timeout` is in microseconds; the other times are in seconds, as in kubectl."""

    delete_emptydir_data: bool = False
    allow_pending: bool = False
    ignore_simulation: bool = False
    timeout: Duration | None = None
    force: bool = False
    ignore_daemonsets: bool = True
    pod_selector: str | None = None
    grace_period: int | None = None
    disable_eviction: bool = False
    skip_wait_for_delete_timeout: int | None = None
    server_dry_run: bool = False

    @property
    def grace_seconds(self) -> int | None:
        """The grace period of each eviction; None for the pod's own."""
        return None if self.grace_period is None or self.grace_period < 0 else self.grace_period

    @property
    def skip_wait_after(self) -> Duration | None:
        """How long after its deletionTimestamp a pod counts as gone; None: never."""
        seconds = self.skip_wait_for_delete_timeout or 0
        return seconds * SECOND if seconds > 0 else None

    @property
    def verb(self) -> str:
        return "delete" if self.disable_eviction else "evict"


@dataclass(frozen=True, slots=True)
class Group:
    """An application with members to evict.

    queries   whether they have answered; the drain then needs their answers to its end
    size      the number of its pods, if an operator creates them without a StatefulSet: nothing else shows that one is missing
    workloads      all of its workloads, which the drain locks
    needs_checks   whether the user's checks stand in for the members' answers
    """

    ref: ObjectRef
    queries: bool
    switchover: bool
    size: int = 0
    workloads: tuple[ObjectRef, ...] = ()
    needs_checks: bool = False


@dataclass(frozen=True, slots=True)
class Record:
    """since     when the drain began, as a timestamp of the API server
    cordons   whether the drain has cordoned the node that has this record
    """

    nodes: tuple[str, ...]
    since: str
    options: DrainOptions
    groups: tuple[Group, ...] = ()
    cordons: bool = False

    @property
    def workloads(self) -> list[ObjectRef]:
        return [workload for group in self.groups for workload in group.workloads]


class Left(NamedTuple):
    """A pod that is still on a drained node, or a group that is not back. `node` is "" for a group."""

    ref: ObjectRef
    node: str
    reason: str


def stored_record(node: Obj) -> Record | None:
    """Return the record, also of a drain that an uncordon has ended. Raises DamagedRecordError."""
    if (text := annotations_of(node).get(RECORD)) is None:
        return None
    try:
        return msgspec.json.decode(text, type=Record)
    except msgspec.MsgspecError:
        remove = kubectl("annotate", "node", name_of(node), f"{RECORD}-")
        raise DamagedRecordError(
            f"the record of the drain of {name_of(node)} is corrupt. Remove it: {remove}"
        ) from None


def record_of(node: Obj) -> Record | None:
    """Return the record of the drain in progress."""
    return stored_record(node) if is_cordoned(node) else None


def is_cordoned(node: Obj) -> bool:
    return bool(spec_of(node).get("unschedulable"))


def is_lost(node: Obj) -> bool:
    return condition(node, "Ready") is not None and not is_ready(node)


def _text(node: Obj, record: Record) -> str:
    old = record_of(node)
    return msgspec.json.encode(replace(record, cordons=old.cordons if old else not is_cordoned(node))).decode()


def cordon(node: Obj, record: Record) -> Do:
    text = _text(node, record)
    body = {
        "metadata": {"labels": {RECORD_LABEL: KIND}, "annotations": {RECORD: text}},
        "spec": {"unschedulable": True},
    }
    return Do.patch(f"{'record the drain on' if is_cordoned(node) else 'cordon'} {name_of(node)}", node, body)


def release(node: Obj, *, aborts: bool) -> Do:
    """Return the write that removes the record. An abort also uncordons the node, if the drain has cordoned it."""
    body: Obj = {"metadata": {"labels": {RECORD_LABEL: None}, "annotations": {RECORD: None}}}
    if aborts and (record := record_of(node)) and record.cordons:
        return Do.patch(f"uncordon {name_of(node)}", node, {**body, "spec": {"unschedulable": None}})
    return Do.patch(f"remove the record from {name_of(node)}", node, body)


def read_nodes(writer: ClusterWriter, names: Collection[str]) -> dict[str, Obj]:
    """Return those of these nodes that exist, by name. Raises RequestError."""
    recorded = {name_of(node): node for node in writer.select("nodes", labelSelector=f"{RECORD_LABEL}={KIND}")}
    nodes = (recorded.get(name) or writer.read(ObjectRef("Node", "", name)) for name in names)
    return {name_of(node): node for node in nodes if node}


def abort(writer: ClusterWriter, names: Collection[str], show: Show) -> Done | Stop:
    def decide(nodes: dict[str, Obj]) -> Do | Done:
        writes = (release(node, aborts=True) for node in nodes.values() if stored_record(node))
        return next(writes, None) or Done(f"the drain of {join_words(names)} is aborted")

    return run_steps(decide, lambda: read_nodes(writer, names), writer, show)


def controller_kind(pod: Obj) -> str | None:
    """Return the kind of a pod's controller; None if it has none."""
    return (controller_of(pod) or {}).get("kind")


def get_view(application: Application, evidence: Evidence) -> SetView:
    """Return the application as the gate and the queries take it."""
    return SetView(application.namespace, application.name, application.workloads[0].obj, {}, {}, None, evidence.now)


def change_in_progress(application: Application, evidence: Evidence) -> str:
    """Return why another change of quorate needs its pods to be left alone; "" if there is none."""
    for workload in application.workloads:
        record = evidence.get(CONFIG_MAPS, workload.namespace, record_ref("", workload.name).name)
        if record and kind_of(record):
            return (
                f"a {kind_of(record)} of {ObjectRef.of(workload.obj).argument} is in progress: finish or abort it first"
            )
    return ""


def dying_claim(pod: Obj, evidence: Evidence) -> str:
    """Return why its eviction would delete a PVC, which only the pod keeps from that; "" if it would not."""
    for name in claim_names(pod):
        if is_terminating(evidence.get(CLAIMS, namespace_of(pod), name) or {"metadata": {}}):
            return (
                f"PVC {name} is Terminating, so evicting {name_of(pod)} would delete its data: back up the data, "
                "then delete the pod yourself"
            )
    return ""


def _is_rolling(application: Application) -> bool:
    """Whether the controller of a StatefulSet is replacing pods. It heeds neither PDBs nor, if Parallel, evicted pods."""
    revisions = {name_of(pod): revision_of(pod) for pod in pods_of(application)}
    for obj in (w.obj for w in application.workloads if w.kind == "StatefulSet" and not is_on_delete(w.obj)):
        new = status_of(obj).get("updateRevision")
        names = (pod_name(name_of(obj), i) for i in ordinals(obj)[partition_of(obj) :])
        if new and (is_unobserved(obj) or any(revisions.get(name, new) != new for name in names)):
            return True
    return False


def is_blocker(step: Step) -> bool:
    """Whether a step shows that a group cannot do without its pod now. A wait without a detail is part of any drain."""
    return isinstance(step, Stop) or (isinstance(step, Wait) and bool(step.detail))


def reason_of(step: Step) -> str:
    """Return why a group or a pod does not get on; "" if it does."""
    return step.reason if isinstance(step, Stop) else f"waiting {step.with_hint}" if isinstance(step, Wait) else ""


def _is_unschedulable(pod: Obj) -> bool:
    return (condition(pod, "PodScheduled") or {}).get("reason") == "Unschedulable"


def _storage_of(pod: Obj) -> list[list[Mount]]:
    return [mounts_of({"spec": {"template": pod}}, container) for container in spec_of(pod)["containers"]]


def _diagnose(ref: ObjectRef) -> str:
    return f"run: {quorate('diagnose', ref.argument, n=ref.namespace)}"


@dataclass
class Drain:
    """Takes the groups and the other pods in turn, so that none waits for another. All dictionaries are by the uids of pods.

    members     None if the cluster is not live
    checks      None if the user has given none. They are not recorded: a command must never come from the cluster
    evictions   the pods to evict, each with the first workload of its group; None if it has none
    stays       the pods not to evict, with the reason
    pending     the pods to evict that cannot start on another node
    losses      the pods whose eviction cannot be undone, with the reason
    planned     the pods to evict, as the plan saw them
    skipped     the terminating pods that were last seen on the nodes, and are not waited for
    """

    writer: ClusterWriter
    members: Members | None
    record: Record
    checks: Checks | None = None
    evictions: dict[str, ObjectRef | None] = field(default_factory=dict)
    stays: dict[str, str] = field(default_factory=dict)
    pending: set[str] = field(default_factory=set)
    losses: dict[str, str] = field(default_factory=dict)
    planned: list[Obj] = field(default_factory=list)
    skipped: list[Obj] = field(default_factory=list)
    _nodes: dict[str, Obj] = field(default_factory=dict)
    _pods: list[Obj] = field(default_factory=list)
    """Those that must leave the nodes, as of the beginning of this round."""
    _cordoned: set[str] = field(default_factory=set)
    _evicted: set[str] = field(default_factory=set)
    _round: deque[tuple[ObjectRef, Callable[[], Step]]] = field(default_factory=deque)
    _steps: dict[ObjectRef, Step] = field(default_factory=dict)
    """The last step of each group, and of each other pod."""
    has_begun: bool = False
    """Whether a cordon was sent. Without a response it may have been written all the same."""
    _has_written: bool = False
    _began: Instant = 0
    _has_waited: bool = True
    _is_empty: bool = False
    _acting: ObjectRef | None = None
    """The group or pod whose step is being carried out."""

    @property
    def timeout(self) -> Duration:
        """The timeout of each wait. --timeout replaces it with one for the whole drain."""
        return TIMEOUT if self.record.options.timeout is None else NO_TIMEOUT

    def must_leave(self, pod: Obj) -> bool:
        """Whether a pod is on a drained node, still runs, is selected, and does not belong to its node."""
        options = self.record.options
        if node_of(pod) not in self.record.nodes or is_finished(pod) or self._is_skipped(pod):
            return False
        if MIRROR in annotations_of(pod) or controller_kind(pod) == "Node":
            return False
        if controller_kind(pod) == "DaemonSet" and options.ignore_daemonsets:
            return False
        return selectors.parse(options.pod_selector or "").matches(labels_of(pod))

    def _is_skipped(self, pod: Obj) -> bool:
        limit = self.record.options.skip_wait_after
        deleted = deleted_at(pod)
        return limit is not None and deleted is not None and self.writer.server_time - deleted > limit

    def run(self, show: Show) -> Done | Stop:
        """Drain the nodes as far as possible. After a Stop, `left` says what is missing."""

        def on_event(event: Event) -> None:
            self._has_written |= event.state != "waiting"
            if event.state == "done" and self._acting and isinstance(step := self._steps[self._acting], Do):
                self._evicted.add(step.uid)
            show(event)

        self._began = self.writer.now
        groups = GroupReader(self.writer, self.members)
        while True:
            result = run_steps(self._decide, self.read_nodes, self.writer, on_event, groups)
            if isinstance(result, Done) or self._acting is None:
                return result
            if not isinstance(self._steps[self._acting], SwitchOver | Act):
                return result
            self._steps[self._acting] = result  # A failed request to the members stops only its group.

    def left(self) -> Iterator[Left]:
        """Yield the pods that were last seen on the nodes, and the groups that are not back."""
        pods = [pod for pod in self._pods if uid_of(pod) not in self._evicted or is_terminating(pod)]
        subjects = [self.evictions.get(uid_of(pod)) or ObjectRef.of(pod) for pod in pods]
        for pod, subject in zip(pods, subjects, strict=True):
            yield Left(
                ObjectRef.of(pod),
                node_of(pod),
                self._why_stays(pod) or reason_of(self._steps.get(subject)) or "not evicted yet",
            )
        for ref in (group.ref for group in self.record.groups if group.ref not in subjects):
            if reason := reason_of(self._steps.get(ref)):
                yield Left(ref, "", reason)

    def _why_stays(self, pod: Obj) -> str:
        if is_lost(self._nodes.get(node_of(pod), {})) and not self.record.options.skip_wait_after:
            return LOST
        if is_terminating(pod):
            return ""
        return self.stays.get(uid_of(pod), "" if uid_of(pod) in self.evictions else NEWCOMER)

    # -- the rounds

    def read_nodes(self) -> dict[str, Obj]:
        self._acting = None
        self._nodes = read_nodes(self.writer, self.record.nodes)
        return self._nodes

    def _decide(self, nodes: dict[str, Obj]) -> Do | SwitchOver | Act | Wait | Stop | Done:
        if self._is_empty:
            writes = (release(node, aborts=False) for node in nodes.values() if stored_record(node))
            return next(writes, None) or Done(f"drained {join_words(self.record.nodes)}")
        first: Step = self._until_cordoned(nodes)
        if first:
            if isinstance(first, Do) and not self._has_written and not all(map(record_of, nodes.values())):
                first = self._before_cordon() or first
            self.has_begun |= isinstance(first, Do)
            return first
        while True:
            while self._round:
                subject, decide = self._round[0]
                step = decide()
                self._round.popleft()
                if isinstance(step, Do | SwitchOver | Act):
                    # Asking the members may have taken long, and meanwhile the drain may have been aborted.
                    if stop := self._until_cordoned(self.read_nodes()):
                        return stop
                    self._steps[subject], self._acting = step, subject
                    return step
                self._steps[subject] = step
            if not self._has_waited and not any(isinstance(s, Do | SwitchOver | Act) for s in self._steps.values()):
                return self._end_of_round(nodes)
            self._begin_round()

    def _before_cordon(self) -> Wait | Stop | None:
        """Ask all groups again: the plan may be old, and some operators answer a cordon with a switchover."""
        self._pods = self._read_pods()
        self._plan_replacements()
        steps = {group.ref: self.step_of_group(group) for group in self.record.groups}
        self._steps = {ref: step for ref, step in steps.items() if is_blocker(step)}
        stops = [step for step in self._steps.values() if isinstance(step, Stop)]
        waits = [step for step in self._steps.values() if isinstance(step, Wait)]
        if stops:
            return stops[0]
        return self._within_timeout(waits[0]) if waits else None

    def _plan_replacements(self) -> None:
        """Let the plan hold for members that were restarted on their node before the cordon, with the same storage."""
        present = {ObjectRef.of(pod): pod for pod in self._pods}
        for old in self.planned:
            new = present.get(ObjectRef.of(old))
            if new is None or _storage_of(new) != _storage_of(old):
                continue
            self.evictions[uid_of(new)] = self.evictions[uid_of(old)]
            if uid_of(old) in self.pending:
                self.pending.add(uid_of(new))
            if uid_of(old) in self.losses:
                self.losses[uid_of(new)] = self.losses[uid_of(old)]

    def _within_timeout(self, wait: Wait) -> Wait | Stop:
        timeout = self.record.options.timeout
        if timeout and self.writer.now - self._began >= timeout:
            return Stop(f"timed out after {human_duration(timeout)} waiting {wait.with_hint}")
        return wait

    def _until_cordoned(self, nodes: dict[str, Obj]) -> Do | Stop | None:
        """All nodes come first, so that no pod moves to one that is drained next."""
        for name, node in nodes.items():
            record = record_of(node)
            if record and record.since != self.record.since:
                return Stop(f"another drain of {name} has begun")
            if name in self._cordoned and record is None:
                return Stop(f"{name} was uncordoned, or another process has ended its drain")
            if record is None or (
                name not in self._cordoned and annotations_of(node).get(RECORD) != _text(node, self.record)
            ):
                return cordon(node, self.record)
            self._cordoned.add(name)
        return None

    def _begin_round(self) -> None:
        self._pods = self._read_pods()
        pods = [pod for pod in self._pods if not self._why_stays(pod) and not self.evictions.get(uid_of(pod))]
        groups = [g for g in self.record.groups if not isinstance(self._steps.get(g.ref, g), Stop | None)]
        listed = cache(self.writer.list_if_allowed)
        self._round += [(ObjectRef.of(pod), partial(self._step_of_pod, pod, listed)) for pod in pods]
        self._round += [(group.ref, partial(self.step_of_group, group)) for group in groups]
        self._steps = {g.ref: self._steps[g.ref] for g in self.record.groups if g.ref in self._steps}
        self._has_waited = False

    def _read_pods(self) -> list[Obj]:
        lists = ((node, self.writer.select(PODS, fieldSelector=f"spec.nodeName={node}")) for node in self.record.nodes)
        present = [pod for node, pods in lists for pod in pods if node_of(pod) == node]
        self.skipped = [pod for pod in present if self._is_skipped(pod)]
        return [pod for pod in present if self.must_leave(pod)]

    def _end_of_round(self, nodes: dict[str, Obj]) -> Do | SwitchOver | Act | Wait | Stop | Done:
        """Nothing could be done in this round."""
        self._has_waited = True
        if waits := [step for step in self._steps.values() if isinstance(step, Wait)]:
            # One with a detail may never end.
            return self._within_timeout(min(waits, key=lambda wait: bool(wait.detail)))
        self._pods = self._read_pods()
        if any(self.left()):
            return Stop(f"the drain of {join_words(self.record.nodes)} is incomplete")
        self._is_empty = True
        return self._decide(nodes)

    def eviction(self, pod: Obj) -> Do:
        """Return the write that takes a pod off its node."""
        options = self.record.options
        ref = ObjectRef.of(pod)
        uid = uid_of(pod)
        subject = self.evictions.get(uid) or ref

        def on_error(code: int, message: str) -> None:
            if code in (*TEMPORARY, NOT_FOUND):  # If the pod has gone or was replaced, the next round shows that.
                self._steps[subject] = Wait(
                    f"until {ref.name} in {ref.namespace} may be evicted", self.timeout, detail=message
                )
            else:
                self.stays[uid] = message

        action = (Delete if options.disable_eviction else Evict)(ref, grace_seconds=options.grace_seconds)
        return Do(
            f"{options.verb} {ref.name} in {ref.namespace}",
            action,
            uid,
            on_error=on_error,
            irreversible=self.losses.get(uid),
        )

    @cached_property
    def _explainer(self) -> WaitExplainer:
        return WaitExplainer(self.writer)

    def _wait_for(self, obj: Obj, until: str, *, otherwise: str = "") -> Wait | Stop:
        """Return a wait that shows the error of a pod or a workload, else `otherwise`. A final error stops only its group."""
        if is_terminating(obj) and (finalizers := finalizers_of(obj)):
            otherwise = f"it has the finalizer {join_words(finalizers)}"
        about = (obj,) if metadata_of(obj).get("uid") else ()  # An equivalent StatefulSet is not in the cluster.
        wait = Wait(until, self.timeout, _diagnose(ObjectRef.of(obj)), detail=otherwise, about=about)
        return self._explainer.explain(wait)

    # -- what one pod or group needs next

    def _step_of_pod(self, pod: Obj, listed: Callable[[str, str], list[Obj]]) -> Step:
        """Without a PDB, a quarter of a workload's pods go at a time, as in the rolling update of a Deployment."""
        namespace = namespace_of(pod)
        owner = controller_of(pod)
        if is_terminating(pod):
            return self._wait_for(pod, f"until {name_of(pod)} in {namespace} has stopped")
        budgets = [] if self.record.options.disable_eviction else listed(BUDGETS, namespace)
        if owner and is_ready(pod) and not budgets_selecting(budgets, labels_of(pod)):
            all_pods = [p for p in listed(PODS, namespace) if controller_of(p) == owner and not is_finished(p)]
            away = [p for p in all_pods if self._is_moving(p)]
            if len(away) >= max(1, len(all_pods) // 4):
                ref = ObjectRef(owner["kind"], namespace, owner["name"])
                return self._wait_for(away[0], f"until {ref.full_name} has replaced its evicted pods")
        return self.eviction(pod)

    def _is_moving(self, pod: Obj) -> bool:
        if self._is_parked(pod):
            return False
        return uid_of(pod) in self._evicted or (self._is_new(pod) and not is_ready(pod))

    def _is_new(self, pod: Obj) -> bool:
        return str(metadata_of(pod).get("creationTimestamp")) >= self.record.since

    def _is_parked(self, pod: Obj) -> bool:
        """Whether the user has accepted that this pod stays down."""
        return (self.record.options.allow_pending and _is_unschedulable(pod)) or self._is_skipped(pod)

    def read_namespace(self, namespace: str) -> Evidence:
        """A dump may lack lists. In a live cluster, a group that is not seen would be evicted without any check."""
        listed = self.writer.list if self.members else self.writer.list_if_allowed
        lists = {resource: listed(resource, namespace) for resource in (*READ, CLAIMS)}
        return Evidence.of_lists(lists, self.writer.server_time)

    def step_of_group(self, group: Group, *, runs_checks: bool = True) -> Step:
        """Read the group, ask its members, and return what it needs next. Raises RequestError."""
        ref = group.ref
        evidence, where = self.read_namespace(ref.namespace), f" in {ref.namespace}"
        found = (a for a in groups_in(evidence, ref.namespace) for w in a.workloads if w.name == ref.name)
        application = next(found, None)
        if (application.replicas if application else 0) < group.size:
            return Wait(
                f"until {ref.name}{where} has all its pods again",
                self.timeout,
                "see the log of its operator",
                detail=f"it had {group.size}",
            )
        if application is None:
            return None
        if reason := change_in_progress(application, evidence):
            return Stop(reason)
        self.stays |= {uid_of(pod): why for pod in pods_of(application) if (why := dying_claim(pod, evidence))}
        queries = group.queries and self.record.options.exec is not False
        step: Step = self._until_back(application)
        if step is None and runs_checks:
            step = self._until_checks_pass(group, application)
        if step is None:
            reader = GroupReader(self.writer, self.members, application=application)
            view = get_view(application, evidence)
            answers = reader.read(view, queries=True) if queries else GroupView(application=application)
            step = self._next(group, application, view, answers)
        if isinstance(step, Do | SwitchOver | Act) and (queries or self.checks) and self._has_changed(application):
            step = Wait(f"until the pods of {ref.name} stop changing", self.timeout, detail="one has just changed")
        if isinstance(step, Wait):
            return replace(step, until=step.until + where)
        return replace(step, where=where) if isinstance(step, SwitchOver) else step

    def _until_checks_pass(self, group: Group, application: Application) -> Wait | Stop | None:
        """The user's checks must pass on all ready members before one of them goes, and on each replacement."""
        if self.checks is None:
            is_unverified = group.needs_checks and self.record.options.exec is not False
            return Stop("pass --check-command or --check-query again, or add --no-exec") if is_unverified else None
        ready = [pod for pod in pods_of(application) if is_healthy(pod)]
        is_disrupted = any(node_of(pod) in self.record.nodes for pod in ready)
        for pod in ready if is_disrupted else filter(self._is_new, ready):
            if failure := self.checks(application.namespace, name_of(pod)):
                return Wait(f"until your checks pass on {name_of(pod)}", self.timeout, detail=sanitize(failure))
        return None

    def _has_changed(self, application: Application) -> bool:
        """Whether a pod has failed while the members were asked."""
        now = {uid_of(pod): is_healthy(pod) for pod in self.writer.list(PODS, application.namespace)}
        return any(now.get(uid_of(pod)) != is_healthy(pod) for pod in pods_of(application))

    def _until_back(self, application: Application) -> Wait | Stop | None:
        """Wait for the members that may have been evicted. Which ones were is not recorded: they are missing or new."""
        # A pod that has finished still keeps its name from its successor.
        pods = (pod for workload in application.workloads for pod in workload.pods)
        terminating = [pod for pod in pods if is_terminating(pod)]
        if old := next((pod for pod in terminating if not self._is_skipped(pod)), None):
            if self._why_stays(old):
                return Stop(f"{name_of(old)} is terminating, but {LOST}")
            return self._wait_for(old, f"until {name_of(old)} has stopped", otherwise="it is terminating")
        for member in application.members:
            pod = application.pods.get(member.name)
            if pod is None and member.name not in map(name_of, terminating):
                return self._wait_for(member.workload.obj, f"until {member.name} is ready", otherwise="it has no pod")
            if pod and self._is_new(pod) and not is_ready(pod) and not self._is_parked(pod):
                return self._wait_for(pod, f"until {name_of(pod)} is ready", otherwise="it is starting")
        return None

    def in_order(self, pods: Sequence[Obj], leaders: Collection[str]) -> list[Obj]:
        """The leader follows its replicas, so that it hands over once. A member that stays down must be the last."""
        return sorted(pods, key=lambda p: (uid_of(p) in self.pending, name_of(p) in leaders, is_ready(p), name_of(p)))

    def _next(self, group: Group, application: Application, view: SetView, answers: GroupView) -> Step:
        options = self.record.options
        leaders = leaders_of(application, answers.status)
        if operator := switching_operator(application):
            leaders = labelled_primaries(application) or leaders
        own = pods_of(application)
        here = [name_of(pod) for pod in own if node_of(pod) in self.record.nodes]
        gate = Restarts(
            view, answers, self.timeout, group.switchover and not operator, here, ignored=options.ignore_problem
        )
        parked = [name_of(pod) for w in application.workloads for pod in w.pods if self._is_parked(pod)]
        pods = self.in_order([p for p in own if self.must_leave(p) and not self._why_stays(p)], leaders)
        if parked and pods:
            return Stop(f"{join_words(parked)} stays down, and only one member of a group may be down")
        if wait := gate.until_caught_up([name_of(p) for p in own if self._is_new(p) and name_of(p) not in parked]):
            return wait
        if operator and (first := self._until_operator_is_done(application, gate, pods)):
            return first
        if not pods:
            return None
        early = [p for p in pods if uid_of(p) not in self.pending and not (operator and name_of(p) in leaders)]
        pod = next((pod for pod in early if gate.goes_first(name_of(pod))), pods[0])
        return self._before_eviction(pod, application, gate) or self.eviction(pod)

    def _until_operator_is_done(self, application: Application, gate: Restarts, pods: Sequence[Obj]) -> Step:
        """Return what the switchover needs that an operator begins on a cordon. `pods` have yet to be evicted."""
        operator = switching_operator(application)
        status = gate.group.status
        if sign := unfinished_switchover(application, status):
            hint = "see the log of its operator"
            return Wait(f"until {operator} has a primary for {application.name}", self.timeout, hint, detail=sign)
        names = labelled_primaries(application) or leaders_of(application, status)
        primary = next(
            (p for p in pods_of(application) if name_of(p) in names and node_of(p) in self.record.nodes), None
        )
        if primary is None:
            return None
        if not is_cordoned(self._nodes.get(node_of(primary), {})):
            step = self._before_eviction(primary, application, gate)
            if is_blocker(step):
                return step
        if self.record.options.no_switchover or not pods:
            return None
        if pods[0] is primary or can_move_primary(primary, application, self.record.nodes):
            hint = "to evict it without a switchover, add --no-switchover"
            return Wait(f"until {operator} has moved the primary away from {name_of(primary)}", self.timeout, hint)
        return None

    def _before_eviction(self, pod: Obj, application: Application, gate: Restarts) -> Step:
        """Return what the gate needs first, once nothing else changes the group's members."""
        name = name_of(pod)
        step = gate.before_restart(name)
        if is_blocker(step):
            return step
        until = partial(Wait, within=self.timeout, hint=_diagnose(ObjectRef.of(application.workloads[0].obj)))
        if is_ready(pod) and _is_rolling(application):
            return until(f"until the rollout of {application.name} is complete", detail="it also takes members down")
        if unclaimed := [claim for workload in application.workloads for claim in workload.unclaimed]:
            return until(f"until a pod uses PVC {join_words(unclaimed)}", detail="a member may be missing")
        stays_down = uid_of(pod) in self.pending and not application.is_single
        if stays_down and (outage := outage_without(application, name)):
            return Stop(f"it cannot start on another node, and {outage}")
        return next(self._until_peers_are_available(pod, application), step)

    def _until_peers_are_available(self, pod: Obj, application: Application) -> Iterator[Wait]:
        """Evictions and PDBs ignore minReadySeconds, and a check of the user's may pass before DNS has a new address."""
        if not is_ready(pod):
            return
        for workload in application.workloads:
            seconds = max(min_ready_seconds(workload.obj), DNS_SECONDS if needs_answers(application) else 0)
            for peer in workload.pods:
                if peer is not pod and (available_at(peer, seconds) or 0) > self.writer.server_time:
                    until = f"until {name_of(peer)} has been ready for {human_duration(seconds * SECOND)}"
                    yield Wait(until, self.timeout + seconds * SECOND)
