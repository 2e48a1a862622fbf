"""Drain nodes: cordon them all, then evict their pods, one member of each group at a time.

The record of a drain is an annotation of each node, written together with the cordon. What is left to do is read from the pods.
"""

from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial

import msgspec

from quorate.engine.first_answers import MemberOptions
from quorate.engine.gate import Gate
from quorate.engine.group_view import READ, GroupReader, GroupView
from quorate.engine.record import DamagedRecordError, kind_of
from quorate.engine.runner import NOT_FOUND, TEMPORARY, Event, Show, run
from quorate.engine.steps import Do, Done, Stop, SwitchOver, Wait, until_all
from quorate.engine.view import CONFIG_MAPS, SetView, record_ref, revision_of
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, budgets_selecting, is_healthy
from quorate.kube.clock import MINUTE, Duration
from quorate.kube.objects import (
    annotations_of,
    controller_of,
    labels_of,
    metadata_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import claim_names, condition, is_finished, is_ready, is_terminating, node_of
from quorate.kube.stateful_sets import (
    CLAIMS,
    PODS,
    RECORD_LABEL,
    is_on_delete,
    is_unobserved,
    ordinals,
    partition_of,
    pod_name,
)
from quorate.model.application import Application
from quorate.model.command import kubectl, quorate
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.fix import Evict, ObjectRef
from quorate.model.wording import join_words
from quorate.software.operator_entry import operator_of_pods
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members

KIND, RECORD = "drain", "quorate.dev/drain"
MIRROR = "kubernetes.io/config.mirror"
TIMEOUT: Duration = 10 * MINUTE
NEWCOMER = "it came to the node after the plan was made. If it tolerates the cordon, it returns after each eviction"
LOST = "its node is not ready, and cannot confirm that it has stopped"

Step = Do | SwitchOver | Wait | Stop | None
"""For one group or pod. A Stop leaves the others alone; None: it needs nothing more."""


@dataclass(frozen=True)
class DrainOptions(MemberOptions):
    delete_emptydir_data: bool = False
    allow_pending: bool = False
    ignore_simulation: bool = False
    timeout: Duration | None = None


@dataclass(frozen=True, slots=True)
class Group:
    """An application with members to evict.

    queries   whether they have answered; the drain then needs their answers to its end
    size      the number of its pods, if an operator creates them without a StatefulSet: nothing else shows that one is missing
    """

    ref: ObjectRef
    queries: bool
    switchover: bool
    size: int = 0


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
    """Return those of these nodes that exist, and all that have a record. Raises RequestError."""
    nodes = {name_of(node): node for node in writer.select("nodes", labelSelector=f"{RECORD_LABEL}={KIND}")}
    others = (writer.read(ObjectRef("Node", "", name)) for name in names if name not in nodes)
    return nodes | {name_of(node): node for node in others if node}


def abort(writer: ClusterWriter, names: Collection[str], show: Show) -> Done | Stop:
    def decide(nodes: dict[str, Obj]) -> Do | Done:
        writes = (release(node, aborts=True) for name, node in nodes.items() if name in names and stored_record(node))
        return next(writes, None) or Done(f"the drain of {join_words(names)} is aborted")

    return run(decide, writer, "", "", show, read=lambda *_: read_nodes(writer, names))


def must_leave(pod: Obj) -> bool:
    """False for the pods that belong to their node, and for those that no longer run."""
    is_bound = MIRROR in annotations_of(pod) or (controller_of(pod) or {}).get("kind") in ("DaemonSet", "Node")
    return not (is_bound or is_finished(pod))


def pods_of(application: Application) -> list[Obj]:
    return [pod for workload in application.workloads for pod in workload.pods if not is_finished(pod)]


def get_view(application: Application, evidence: Evidence) -> SetView:
    """Return the application as the gate and the queries take it."""
    return SetView(application.namespace, application.name, application.workloads[0].obj, {}, {}, None, evidence.now)


def change_in_progress(application: Application, evidence: Evidence) -> str:
    """Return why another change of quorate needs its pods to be left alone; "" if there is none."""
    for workload in application.workloads:
        if record := evidence.get(CONFIG_MAPS, workload.namespace, record_ref("", workload.name).name):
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


def switching_operator(application: Application) -> str:
    """Return the name of its operator, if that moves the primary away from a cordoned node by itself."""
    operator = operator_of_pods(application.workloads[0].pod_labels)
    return operator.name if operator and operator.behaviour.switchover and not application.is_single else ""


def leaders_of(application: Application, answers: GroupView) -> set[str]:
    """Return the names of the pods that lead, according to the members, else to the cluster."""
    if answers.status:
        return {member.name for member in answers.status.leaders}
    return {
        name_of(pod) for member, pod in application.pods.items() if member in (*application.leaders, application.leader)
    }


def reason_of(step: Step) -> str:
    """Return why a group or a pod does not get on; "" if it does."""
    return step.reason if isinstance(step, Stop) else f"waiting {step.with_hint}" if isinstance(step, Wait) else ""


def _is_unschedulable(pod: Obj) -> bool:
    return (condition(pod, "PodScheduled") or {}).get("reason") == "Unschedulable"


def _diagnose(ref: ObjectRef) -> str:
    return f"run: {quorate('diagnose', ref.argument, n=ref.namespace)}"


@dataclass
class Drain:
    """Takes the groups and the other pods in turn, so that none waits for another. All dictionaries are by the uids of pods.

    members     None if the cluster is not live
    evictions   the pods to evict, each with the first workload of its group; None if it has none
    stays       the pods not to evict, with the reason
    pending     the pods to evict that cannot start on another node
    """

    writer: ClusterWriter
    members: Members | None
    record: Record
    evictions: dict[str, ObjectRef | None] = field(default_factory=dict)
    stays: dict[str, str] = field(default_factory=dict)
    pending: set[str] = field(default_factory=set)
    _nodes: dict[str, Obj] = field(default_factory=dict)
    _pods: list[Obj] = field(default_factory=list)
    """Those that must leave the nodes, as of the beginning of this round."""
    _cordoned: set[str] = field(default_factory=set)
    _evicted: set[str] = field(default_factory=set)
    _round: deque[tuple[ObjectRef, Callable[[], Step]]] = field(default_factory=deque)
    _steps: dict[ObjectRef, Step] = field(default_factory=dict)
    """The last step of each group, and of each other pod."""
    _has_waited: bool = True
    _is_empty: bool = False
    _acting: ObjectRef | None = None
    """The group or pod whose step is being carried out."""

    @property
    def timeout(self) -> Duration:
        return self.record.options.timeout or TIMEOUT

    def run(self, show: Show) -> Done | Stop:
        """Drain the nodes as far as possible. After a Stop, `left` says what is missing."""

        def on_event(event: Event) -> None:
            if event.state == "done" and self._acting and isinstance(step := self._steps[self._acting], Do):
                self._evicted.add(step.uid)
            show(event)

        groups = GroupReader(self.writer, self.members)
        while True:
            result = run(self._decide, self.writer, "", "", on_event, read=lambda *_: self.read_nodes(), groups=groups)
            if isinstance(result, Done) or not (self._acting and isinstance(self._steps[self._acting], SwitchOver)):
                return result
            self._steps[self._acting] = result  # A failed switchover stops only its group.

    def left(self) -> Iterator[tuple[ObjectRef, str, str]]:
        """Yield (object, node, reason) for the pods that were last seen on the nodes, and for groups that are not back."""
        pods = [pod for pod in self._pods if uid_of(pod) not in self._evicted or is_terminating(pod)]
        subjects = [self.evictions.get(uid_of(pod)) or ObjectRef.of(pod) for pod in pods]
        for pod, subject in zip(pods, subjects, strict=True):
            yield (
                ObjectRef.of(pod),
                node_of(pod),
                self._why_stays(pod) or reason_of(self._steps.get(subject)) or "not evicted yet",
            )
        for ref in (group.ref for group in self.record.groups if group.ref not in subjects):
            if reason := reason_of(self._steps.get(ref)):
                yield ref, "", reason

    def _why_stays(self, pod: Obj) -> str:
        if is_lost(self._nodes.get(node_of(pod), {})):
            return LOST
        if is_terminating(pod):
            return ""
        return self.stays.get(uid_of(pod), "" if uid_of(pod) in self.evictions else NEWCOMER)

    # -- the rounds

    def read_nodes(self) -> dict[str, Obj]:
        self._acting = None
        self._nodes = read_nodes(self.writer, self.record.nodes)
        return {name: self._nodes[name] for name in self.record.nodes if name in self._nodes}

    def _decide(self, nodes: dict[str, Obj]) -> Do | SwitchOver | Wait | Stop | Done:
        if self._is_empty:
            writes = (release(node, aborts=False) for node in nodes.values() if stored_record(node))
            return next(writes, None) or Done(f"drained {join_words(self.record.nodes)}")
        if first := self._until_cordoned(nodes):
            return first
        while True:
            while self._round:
                subject, decide = self._round[0]
                step = decide()
                self._round.popleft()
                if isinstance(step, Do | SwitchOver):
                    # Asking the members may have taken long, and meanwhile the drain may have been aborted.
                    if stop := self._until_cordoned(self.read_nodes()):
                        return stop
                    self._steps[subject], self._acting = step, subject
                    return step
                self._steps[subject] = step
            if not self._has_waited and not any(isinstance(s, Do | SwitchOver) for s in self._steps.values()):
                return self._end_of_round(nodes)
            self._begin_round()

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
        return [pod for node, pods in lists for pod in pods if node_of(pod) == node and must_leave(pod)]

    def _end_of_round(self, nodes: dict[str, Obj]) -> Do | SwitchOver | Wait | Stop | Done:
        """Nothing could be done in this round."""
        self._has_waited = True
        if waits := [step for step in self._steps.values() if isinstance(step, Wait)]:
            return min(waits, key=lambda wait: bool(wait.detail))  # One with a detail may never end.
        self._pods = self._read_pods()
        if any(self.left()):
            return Stop(f"the drain of {join_words(self.record.nodes)} is incomplete")
        self._is_empty = True
        return self._decide(nodes)

    def _evict(self, pod: Obj) -> Do:
        ref, uid = ObjectRef.of(pod), uid_of(pod)
        subject = self.evictions.get(uid) or ref

        def on_error(code: int, message: str) -> None:
            if code in (*TEMPORARY, NOT_FOUND):  # If the pod has gone or was replaced, the next round shows that.
                self._steps[subject] = Wait(
                    f"until {ref.name} in {ref.namespace} may be evicted", self.timeout, detail=message
                )
            else:
                self.stays[uid] = message

        return Do(f"evict {ref.name} in {ref.namespace}", Evict(ref), uid, on_error=on_error)

    # -- what one pod or group needs next

    def _step_of_pod(self, pod: Obj, listed: Callable[[str, str], list[Obj]]) -> Step:
        """Without a PDB, a quarter of a workload's pods go at a time, as in the rolling update of a Deployment."""
        name, namespace, owner = name_of(pod), namespace_of(pod), controller_of(pod) or {}
        if is_terminating(pod):
            return Wait(f"until {name} in {namespace} has stopped", self.timeout, _diagnose(ObjectRef.of(pod)))
        if is_ready(pod) and not budgets_selecting(listed(BUDGETS, namespace), labels_of(pod)):
            all_pods = [p for p in listed(PODS, namespace) if controller_of(p) == owner and not is_finished(p)]
            away = [p for p in all_pods if self._is_moving(p)]
            if len(away) >= max(1, len(all_pods) // 4):
                ref = ObjectRef(owner["kind"], namespace, owner["name"])
                return Wait(
                    f"until {ref.full_name} has replaced its evicted pods",
                    self.timeout,
                    _diagnose(ObjectRef.of(away[0])),
                )
        return self._evict(pod)

    def _is_moving(self, pod: Obj) -> bool:
        return uid_of(pod) in self._evicted or (self._is_new(pod) and not is_ready(pod) and not self._is_parked(pod))

    def _is_new(self, pod: Obj) -> bool:
        return str(metadata_of(pod).get("creationTimestamp")) >= self.record.since

    def _is_parked(self, pod: Obj) -> bool:
        return self.record.options.allow_pending and _is_unschedulable(pod)

    def read_namespace(self, namespace: str) -> Evidence:
        """A dump may lack lists. In a live cluster, a group that is not seen would be evicted without any check."""
        listed = self.writer.list if self.members else self.writer.list_if_allowed
        lists = {resource: listed(resource, namespace) for resource in (*READ, CLAIMS)}
        return Evidence.of_lists(lists, self.writer.server_time)

    def step_of_group(self, group: Group) -> Step:
        """Read the group, ask its members, and return what it needs next. Raises RequestError."""
        ref = group.ref
        evidence, where = self.read_namespace(ref.namespace), f" in {ref.namespace}"
        found = (
            a for a in namespace_in(evidence, ref.namespace).applications for w in a.workloads if w.name == ref.name
        )
        application = next(found, None)
        if (application.replicas if application else 0) < group.size:
            return Wait(f"until {ref.name}{where} has all its pods again", self.timeout, "see the log of its operator")
        if application is None:
            return None
        if reason := change_in_progress(application, evidence):
            return Stop(reason)
        self.stays |= {uid_of(pod): why for pod in pods_of(application) if (why := dying_claim(pod, evidence))}
        queries = group.queries and self.record.options.exec is not False
        step: Step = self._until_back(application)
        if step is None:
            reader = GroupReader(self.writer, self.members, application=application)
            answers = reader.read(get_view(application, evidence), queries=True) if queries else GroupView()
            step = self._next(group, application, get_view(application, evidence), answers)
        if isinstance(step, Do | SwitchOver) and queries and self._has_changed(application):
            step = Wait(f"until the pods of {ref.name} stop changing", self.timeout)
        if isinstance(step, Wait):
            return replace(step, until=step.until + where)
        return replace(step, where=where) if isinstance(step, SwitchOver) else step

    def _has_changed(self, application: Application) -> bool:
        """Whether a pod has failed while the members were asked."""
        now = {uid_of(pod): is_healthy(pod) for pod in self.writer.list(PODS, application.namespace)}
        return any(now.get(uid_of(pod)) != is_healthy(pod) for pod in pods_of(application))

    def _until_back(self, application: Application) -> Wait | Stop | None:
        """Wait for the members that may have been evicted. Which ones were is not recorded: they are missing or new."""
        if old := next(filter(is_terminating, pods_of(application)), None):
            if self._why_stays(old):
                return Stop(f"{name_of(old)} is terminating, but {LOST}")
            return Wait(f"until {name_of(old)} has stopped", self.timeout, _diagnose(ObjectRef.of(old)))
        for member in application.members:
            pod = application.pods.get(member.name)
            if pod is None or (self._is_new(pod) and not is_ready(pod) and not self._is_parked(pod)):
                ref = ObjectRef.of(pod or member.workload.obj)
                detail = (condition(pod, "PodScheduled") or {}).get("message", "") if pod else "it has no pod"
                return Wait(
                    f"until {name_of(pod) if pod else member.name} is ready",
                    self.timeout,
                    _diagnose(ref),
                    detail=detail,
                )
        return None

    def in_order(self, pods: Sequence[Obj], leaders: Collection[str]) -> list[Obj]:
        """The leader follows its replicas, so that it hands over once. A member that stays down must be the last."""
        return sorted(pods, key=lambda p: (uid_of(p) in self.pending, name_of(p) in leaders, is_ready(p), name_of(p)))

    def _next(self, group: Group, application: Application, view: SetView, answers: GroupView) -> Step:
        options, leaders, operator = (
            self.record.options,
            leaders_of(application, answers),
            switching_operator(application),
        )
        own = pods_of(application)
        here = [name_of(pod) for pod in own if node_of(pod) in self.record.nodes]
        gate = Gate(
            view, answers, self.timeout, group.switchover and not operator, here, ignored=options.ignore_problem
        )
        parked = [name_of(pod) for pod in own if self._is_parked(pod)]
        pods = self.in_order([p for p in own if name_of(p) in here and not self._why_stays(p)], leaders)
        if parked and pods:
            return Stop(f"{join_words(parked)} has no node, and only one member of a group may be down")
        if (
            wait := gate.until_caught_up([name_of(p) for p in own if self._is_new(p) and name_of(p) not in parked])
        ) or not pods:
            return wait
        pod = next((pod for pod in pods if uid_of(pod) not in self.pending and gate.goes_first(name_of(pod))), pods[0])
        if step := self._until_spared(pod, application) or self._until_first(group, own):
            return step
        if operator and name_of(pod) in leaders and not options.no_switchover:
            hint = "to evict it without a switchover, add --no-switchover"
            return Wait(f"until {operator} has moved the primary away from {name_of(pod)}", self.timeout, hint)
        return gate.before_restart(name_of(pod)) or self._evict(pod)

    def _until_spared(self, pod: Obj, application: Application) -> Wait | Stop | None:
        """What can be said without the members' answers."""
        name, until = (
            name_of(pod),
            partial(Wait, within=self.timeout, hint=_diagnose(ObjectRef.of(application.workloads[0].obj))),
        )
        unready = [name_of(other) for other in application.pods.values() if not is_healthy(other)]
        if is_ready(pod) and unready:
            return until(until_all(unready, "ready"), detail=f"the group cannot do without {name}")
        if is_ready(pod) and _is_rolling(application):
            return until(f"until the rollout of {application.name} is complete", detail="it also takes members down")
        if unclaimed := [claim for workload in application.workloads for claim in workload.unclaimed]:
            return until(f"until a pod uses PVC {join_words(unclaimed)}", detail="a member may be missing")
        if uid_of(pod) in self.pending and not application.is_single:
            decision = application.can_lose([name], budgets=False)
            return Stop(f"it cannot start on another node, and {decision.reason}") if decision.reason else None
        return None

    def _until_first(self, group: Group, pods: Sequence[Obj]) -> Wait | None:
        """Two drains could each take a member at the same moment, so the later one waits."""
        for node in (self._nodes[name] for name in map(node_of, pods) if name in self._nodes):
            other = record_of(node)
            is_earlier = other and (other.since, other.nodes) < (self.record.since, self.record.nodes)
            if (
                other
                and is_earlier
                and name_of(node) not in self.record.nodes
                and group.ref in (g.ref for g in other.groups)
            ):
                see = f"see {quorate(KIND, 'status', name_of(node))}"
                return Wait(
                    f"until {group.ref.name} has left {name_of(node)}", self.timeout, see, detail="it has another drain"
                )
        return None
