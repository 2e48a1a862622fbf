"""Runs the steps of one drill in one simulated cluster, with what steps share: the members by role, and waits with time limits."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from quorate.drills.drill import Drill, Step
from quorate.drills.errors import NotApplicableError, StepError
from quorate.drills.members import REVISION, container_starts, revision_hash, zone_of
from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import annotations_of, name_of, status_of, uid_of
from quorate.kube.pod import is_ready, node_of
from quorate.kube.stateful_sets import partition_of
from quorate.kube.times import parse_duration
from quorate.model.redaction import redact
from quorate.model.wording import join_words, verb
from quorate.model.workload import NOT_APPLICABLE, claims_of
from quorate.simulator.nodes.simulated.annotations import BUSY, HUNG
from quorate.simulator.world import World

# Explains why a StatefulSet is not ready, mostly with the warnings among its events.

SCHEDULER_DETAILS = (". no new claims to deallocate", " preemption: ", " Preemption ", ", preemption: ")
"""Text after which the scheduler's message no longer gives the reason."""
MAX_LENGTH = 300


def not_ready_reason(application: SimulatedApplication) -> str:
    """Return the reason for the first pod that is not ready, else for the StatefulSet, its PVCs or its members."""
    world, workload = application.world, application.workload
    pods = application.member_pods()
    stateful_set = world.reader.get(workload.resource, workload.namespace, workload.name)
    if stateful_set is None:
        return f"{workload.kind} {workload.title} no longer exists"
    if waiting := application.needing_intervention():
        return f"{join_words(waiting)} {verb(waiting, 'needs')} manual intervention: {application.manual_step}"
    if application.members_isolated:
        return (
            f"the members cannot find each other: Service {workload.service} publishes only ready members, "
            "and none is ready (publishNotReadyAddresses)"
        )
    warnings = [e for e in world.reader.list("events", workload.namespace) if e.get("type") == "Warning"]
    # Members may wait for one that has no node.
    further = [p for _, p in application.further_pods()]
    not_ready = sorted(
        (p for p in (*dict(sorted(pods.items())).values(), *further) if not is_ready(p)), key=lambda p: bool(node_of(p))
    )
    for pod in not_ready:
        if owner := application.locked_out_by(pod):
            return f"Pod {name_of(pod)} cannot start, as {owner} still runs on the data of PVC {workload.shared_claim}"
    for obj in (*not_ready, stateful_set):
        message = _last_warning(warnings, obj)
        if message.startswith(("FailedAttachVolume", "FailedMount")):
            own = {name_of(p) for p in (*pods.values(), *further)}
            others = (p for p in world.reader.list("pods", workload.namespace) if name_of(p) not in own)
            message = _volume_in_use(obj, others) or message
        if message:
            return f"{obj['kind']} {name_of(obj)}: {message}"
    message = _last_claim_warning(warnings, application)
    if message:
        return message
    if not_ready:
        phase = status_of(not_ready[0]).get("phase", "Pending")
        return f"Pod {name_of(not_ready[0])} is {phase} and not ready, and no event gives a reason"
    not_serving = [name for name in pods if not application.serves(name)]
    if not_serving:
        return f"{not_serving[0]} is running but not serving"
    return f"{len(pods)} of {len(application.members)} pods exist, and no event gives a reason"


def _last_warning(warnings: list[Obj], obj: Obj) -> str:
    own = [e for e in warnings if e["involvedObject"].get("uid") == uid_of(obj)]
    if obj["kind"] == "Pod" and node_of(obj):
        own = [e for e in own if e["reason"] != "FailedScheduling"]  # it has a node now
    own = [e for e in own if not e["message"].endswith("context deadline exceeded")] or own  # it does not say why
    if not own:
        return ""
    last = max(own, key=_last_seen)
    return f"{last['reason']}: {shorten(last['message'])}"


def _volume_in_use(pod: Obj, strangers: Iterable[Obj]) -> str:
    """Return which PVC of the pod another workload uses on another node; "" if none. Events may name pods that have gone."""
    for other in strangers:
        used = set(claims_of(pod)).intersection(claims_of(other))
        if used and other["spec"].get("nodeName") != pod["spec"].get("nodeName"):
            return f"it waits for PVC {min(used)}, which {name_of(other)} uses on another node"
    return ""


def _last_claim_warning(warnings: list[Obj], application: SimulatedApplication) -> str:
    workload = application.workload
    names = {f"{template}-{workload.pod_name(o)}" for template in workload.claim_templates for o in workload.ordinals}
    own = [
        e
        for e in warnings
        if e["involvedObject"].get("kind") == "PersistentVolumeClaim" and e["involvedObject"]["name"] in names
    ]
    if not own:
        return ""
    last = max(own, key=_last_seen)
    return f"PersistentVolumeClaim {last['involvedObject']['name']}: {last['reason']}: {shorten(last['message'])}"


def shorten(message: str) -> str:
    """Return the message on one line, without the scheduler's details about preemption."""
    text = " ".join(redact(message).split())
    for start in SCHEDULER_DETAILS:
        text = text.split(start)[0]
    text = text.rstrip(".,: ")
    return text if len(text) <= MAX_LENGTH else text[: MAX_LENGTH - 4] + " ..."


def _last_seen(event: Obj) -> str:
    series = event.get("series") or {}
    return str(series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime") or "")


@dataclass(slots=True)
class DrillLog:
    """Messages for the verdict, in the order in which they occurred.

    timeouts           waits that reached their time limit
    manual_steps       interventions that the drill itself does not include
    needed_step        what the software needs of a person after the drill's failure, so that the drill includes it
    refused_evictions  evictions that were refused at first
    notes              other facts for the report
    skipped            why the drill does not apply to this workload; "" if it ran
    lost_volumes       whether a step has destroyed volumes
    """

    timeouts: list[str] = field(default_factory=list)
    manual_steps: list[str] = field(default_factory=list)
    refused_evictions: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    skipped: str = ""
    needed_step: str = ""
    lost_volumes: bool = False


class DrillRunner:
    """Runs drills against the members of one application.

    drained_nodes, crashed_nodes   until they are uncordoned, or have power again
    broken_pods                    uids of the pods that stay broken until they are replaced
    old_template                   the pod template before the last update
    updates                        how many there were
    last_node                      highest number of a node that was added
    startup                        how long a starting member does not respond (slow-start)
    """

    def __init__(self, world: World, application: SimulatedApplication) -> None:
        self.world, self.application = world, application
        self.workload = application.workload
        self.client = world.client("drill", "rehearsal")
        self.rng = world.rng.stream("drill")
        self.log = DrillLog()
        self.drained_nodes: list[str] = []
        self.crashed_nodes: list[str] = []
        self.broken_pods: set[str] = set()
        self.old_template: Obj | None = None
        self.revision: str | None = None
        """The revision of the last update, until it is reverted."""
        self.updates = self.last_node = 0
        self.startup: Duration = 0
        self._watches_restarts = False

    def run(self, drill: Drill) -> DrillLog:
        self.log.skipped = annotations_of(self.workload.obj).get(NOT_APPLICABLE + drill.name, "")
        workloads = self.application.spec.workloads if drill.is_for_each_set else [self.workload]
        skipped: list[str] = []
        for workload in () if self.log.skipped else workloads:
            self.workload = workload
            try:
                self.run_steps(drill.steps)
            except StepError as error:
                self.log.timeouts.append(str(error))
                break
            except NotApplicableError as error:
                skipped.append(str(error))
        if len(skipped) == len(workloads):
            self.log.skipped = skipped[0]
        return self.log

    def run_steps(self, steps: Sequence[Step]) -> None:
        """Run the steps. Raises StepError and NotApplicableError."""
        for step in steps:
            if self.application.recorder is not None:
                self.application.recorder.add_step(self.world.now, step.text)
            step.run(self, **step.arguments)

    # -- members and nodes by role

    def member_pods(self) -> dict[str, Obj]:
        """The pods of the members by name."""
        return self.application.member_pods()

    def select(self, members: Any) -> list[str]:
        """Return the names of the members that an argument of the kind "members" means."""
        pods = self.member_pods()
        if not pods:
            raise StepError(f"{self.workload.name} has no pods")
        broken = [name for name, pod in pods.items() if uid_of(pod) in self.broken_pods]
        return select_members(members, pods, self.application.leader, self.rng, broken)

    def nodes_of(self, members: Any) -> list[str]:
        """Return the names of the members' nodes, each once."""
        pods, names = self.member_pods(), []
        for name in self.select(members):
            node = pods[name]["spec"].get("nodeName")
            if not node:
                raise StepError(f"{name} is not scheduled")
            names.append(str(node))
        return list(dict.fromkeys(names))

    def nodes_in_zones_of(self, members: Any) -> list[str]:
        zones = {self.zone(name) for name in self.nodes_of(members)}
        if members == "leader":
            zones = {self._worst_zone(*zones)}
        return [name_of(n) for n in self.nodes() if zone_of(n) in zones]

    def _worst_zone(self, of_leader: str) -> str:
        """The leader's zone, unless only the loss of another one leaves too few members."""
        members: dict[str, list[str]] = {of_leader: []}
        for name, pod in self.member_pods().items():
            members.setdefault(self.zone(node_of(pod)), []).append(name)
        are_enough_without = self.application.spec.are_enough_without
        return next((zone for zone, away in members.items() if not are_enough_without(away)), of_leader)

    def node(self, name: str) -> Obj | None:
        return self.world.reader.get("nodes", "", name)

    def nodes(self) -> list[Obj]:
        return list(self.world.reader.list("nodes"))

    def zone(self, node: str) -> str:
        return zone_of(self.node(node))

    def annotate(self, resource: str, name: str, annotation: str, value: str | None, namespace: str = "") -> None:
        self.client.patch(resource, namespace, name, {"metadata": {"annotations": {annotation: value}}})

    def annotate_pod(self, member: str, annotation: str, value: str | None) -> None:
        self.annotate("pods", self._pod_name(member), annotation, value, self.workload.namespace)

    def delete_pod(self, member: str) -> None:
        self.client.delete("pods", self.workload.namespace, self._pod_name(member))

    def _pod_name(self, member: str) -> str:
        pod = self.member_pods().get(member)
        return name_of(pod) if pod is not None else member

    # -- members that hang

    def watch_restarts(self) -> None:
        """A process that starts does not hang any more, or does so for `startup`."""
        if not self._watches_restarts:
            self._watches_restarts = True
            self.world.subscribe(self._on_change)

    def _on_change(self, change: Any) -> None:
        new, old = change.new, change.old
        if change.resource != "pods" or change.type == "DELETED" or self.application.workload_of_pod(new) is None:
            return
        started = _started(new)
        if started and (old is None or _started(old) != started):
            self.world.loop.call_soon(self._set_hung, new, BUSY if self.startup else None)
            if self.startup:
                self.world.loop.call_later(self.startup, self._set_hung, new, None)

    def _set_hung(self, pod: Obj, value: str | None) -> None:
        """Do nothing if the pod's containers have restarted meanwhile."""
        meta = pod["metadata"]
        now = self.world.reader.get("pods", meta["namespace"], meta["name"])
        is_same = now is not None and uid_of(now) == meta["uid"] and _started(now) == _started(pod)
        if is_same and meta["uid"] not in self.broken_pods:
            self.annotate("pods", meta["name"], HUNG, value, meta["namespace"])

    # -- the StatefulSet or Deployment

    def workload_object(self) -> Obj:
        workload = self.workload
        obj = self.world.reader.get(workload.resource, workload.namespace, workload.name)
        if obj is None:
            raise StepError(f"{workload.kind} {workload.name} no longer exists")
        return obj

    def patch_workload(self, body: Obj) -> None:
        self.client.patch(self.workload.resource, self.workload.namespace, self.workload.name, body)

    def patch_revision(self, revision: str | None) -> None:
        self.patch_workload({"spec": {"template": {"metadata": {"annotations": {REVISION: revision}}}}})

    def blocking_ordinal(self) -> int | None:
        """Return the lowest member of a StatefulSet that is neither ready nor of the newest revision."""
        if self.workload.kind == "Deployment":
            return None  # it replaces such pods by itself
        revision = status_of(self.workload_object()).get("updateRevision")
        pods = self.application.pods(self.workload)
        return next((o for o, p in pods.items() if revision_hash(p) != revision and not is_healthy(p)), None)

    def delete_outdated_pods(self, within: str) -> None:
        """Update an OnDelete StatefulSet manually: delete the highest ordinal first, the next when all pods are ready."""
        self.wait(self._is_observed, within)
        for ordinal in sorted(self.workload.updated_ordinals, reverse=True):
            revision = status_of(self.workload_object()).get("updateRevision")
            pod = self.application.pods(self.workload).get(ordinal)
            if pod is None or revision_hash(pod) == revision:
                continue
            self.delete_pod(self.workload.pod_name(ordinal))
            note = "each pod was deleted manually (OnDelete)"
            if note not in self.log.notes:
                self.log.notes.append(note)
            if not self.wait(self._are_all_ready, within):
                reason = not_ready_reason(self.application)
                raise StepError(f"{self.workload.pod_name(ordinal)} is not ready {within} after its update: {reason}")
            # An administrator waits as long as the controller would.
            self.world.run_for((self.workload_object()["spec"].get("minReadySeconds") or 0) * SECOND)

    def is_scaled(self) -> bool:
        return bool(len(self.application.all_pods(self.workload)) == self.workload_object()["spec"]["replicas"])

    def _is_observed(self) -> bool:
        obj = self.workload_object()
        observed = status_of(obj).get("observedGeneration")
        return bool(observed == obj["metadata"]["generation"])

    def _are_all_ready(self) -> bool:
        pods = self.application.all_pods(self.workload)
        replicas = self.workload_object()["spec"]["replicas"]
        return len(pods) == replicas and all(is_healthy(p) for p in pods)

    def is_rolled_out(self) -> bool:
        """Whether all pods are ready, and all that the partition does not hold back have the newest revision."""
        if not self._is_observed() or not self._are_all_ready():
            return False
        stateful_set = self.workload_object()
        if self.workload.kind == "Deployment":
            return bool(stateful_set["status"].get("updatedReplicas", 0) == stateful_set["spec"]["replicas"])
        revision = stateful_set["status"].get("updateRevision")
        updated = self.workload.ordinals[partition_of(stateful_set) :]
        return all(
            revision_hash(p) == revision for o, p in self.application.pods(self.workload).items() if o in updated
        )

    # -- waits

    def wait_until_healthy(self, within: str) -> None:
        """Continue after this time if only members are missing whose volumes are on drained or crashed nodes. Raises StepError."""
        if not self.wait(self.application.all_serving, within) and not self._only_await_nodes():
            reason = not_ready_reason(self.application)
            raise StepError(f"{self.workload.name} has not recovered after {within}: {reason}")

    def _only_await_nodes(self) -> bool:
        """Whether all members that do not serve wait for nodes that are drained or have no power, and will return."""
        away, pods = {*self.drained_nodes, *self.crashed_nodes}, self.member_pods()
        others = [node for node in self.nodes() if name_of(node) not in away]
        missing = [name for name in self.application.members if not self.application.serves(name)]
        return bool(away and missing) and all(
            name in pods and self.application.is_kept_from(pods[name], others) for name in missing
        )

    def wait(self, condition: Callable[[], bool], within: str) -> bool:
        """Advance the clock until the condition holds, checked every second. False if it does not hold `within` that time.

        The condition must not read the clock: seconds in which nothing happens are skipped.
        """
        deadline: Instant = self.world.now + parse_duration(within)
        while not condition():
            if self.world.now >= deadline:
                return False
            skip_idle_seconds(self.world, deadline)
        return True


def select_members(
    members: Any, pods: Mapping[str, Obj], leader: str | None, rng: Any, broken: Collection[str] = ()
) -> list[str]:
    """Return the keys of `pods` that an argument of the kind "members" means, the leader first. `rng` has `choice`.

    The first follower is one that is ready, if possible on another node than the leader; of these the lowest one.
    """
    first = leader if leader is not None and leader in pods else next(iter(pods))
    followers = [name for name in pods if name != first]
    followers.sort(key=lambda name: (not is_ready(pods[name]), node_of(pods[name]) == node_of(pods[first])))
    ranked = [first, *followers]

    def chosen(member: str | int) -> list[str]:
        if isinstance(member, int):
            return ranked[:member]
        if member.endswith("%"):
            return ranked[: max(1, len(ranked) * int(member[:-1]) // 100)]
        if member == "follower":
            return ranked[1:2] or ranked
        if member == "broken":
            return [name for name in ranked if name in broken]
        if member == "random":
            return [rng.choice(ranked)]
        return ranked if member == "all" else [member] if member in ranked else ranked[:1]

    named = members if isinstance(members, list) else [members]
    return list(dict.fromkeys(name for member in named for name in chosen(member)))


def skip_idle_seconds(world: World, deadline: Instant) -> None:
    """Run for whole seconds, at least one, until something has happened or the deadline is reached."""
    due = world.loop.next_due()
    until = deadline if due is None else min(due, deadline)
    world.run_for(max(1, -((world.now - until) // SECOND)) * SECOND)


def _started(pod: Obj) -> list[str]:
    """When the containers of the pod have started; [] if some do not run."""
    return times if all(times := container_starts(pod)) else []
