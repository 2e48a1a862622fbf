"""What simulated members answer when they are asked how they are: the state of their application's model.

A cluster that is served, or copied from a live one, has no models until a member is asked. They then follow the pods and change
no object, so asking has no effect on the cluster.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

import msgspec

from quorate.drills.members import container_starts, has_power, is_disk_full, is_hung, network_of
from quorate.drills.models import replicas
from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import field_at, name_of, namespace_of
from quorate.kube.pod import container_statuses, node_of, phase
from quorate.model.application import Application
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.status.answers import Answer
from quorate.model.status.calls import status_section
from quorate.model.workload import START, Workload
from quorate.simulator.world import World
from quorate.software.queries import MemberState, Peer, Symptom

SETTLED = 2 * MINUTE
"""A model begins as if the members that are away had been for so long: a failover is over by then."""
VOTES_AFTER = {"remove": None, "add": False, "promote": True}


class PassiveApplication(SimulatedApplication):
    """An application that ran before its model began. `leaders` are the names of the pods that led, as far as they are known.

    The readiness of its pods is left to the simulated kubelet. A member takes part as soon as its containers run, unless its
    workload states how long it takes to start.
    """

    def __init__(self, world: World, spec: Application, leaders: Collection[str]) -> None:
        self._last_volumes: dict[str, str] = {}
        super().__init__(world, spec, since=world.now - 2 * SETTLED)
        self.start_takes = self.workload.stated_duration(START) or 0
        self._assign_pods()
        pods = self.member_pods()
        away = [name for name in self.members if name not in pods or not self.is_running(pods[name])]
        is_being_created = len(pods) < len(self.members) and not spec.are_enough_without(away)
        if len(away) < len(self.members) and not is_being_created:
            self._form(pods, leaders)

    def _form(self, pods: Mapping[str, Obj], leaders: Collection[str]) -> None:
        """Let the model begin with all members up, and lose those that are away now."""
        now, up = self.world.now, replicas.MemberState(True)
        states = {n: self._running_state(name, pods[name]) if name in pods else up for name, n in self._numbers.items()}
        self.model.observe(now - 2 * SETTLED, {n: replace(state, segment="") for n, state in states.items()})
        self.model.advance(now - SETTLED)
        members = {name_of(pod): name for name, pod in pods.items()}
        for name in [members[pod] for pod in leaders if pod in members] or self.spec.leaders:
            self.model.hand_over(self._numbers[name])
        self.model.observe(now - SETTLED, self._member_states(pods))
        self.model.advance(now)
        if self.spec.restart_is_manual:
            self._started_by_hand = {self._process(pod) for pod in pods.values()}

    def member_pods(self) -> dict[str, Obj]:
        """Without a pod that is still stopping after a scale-down."""
        return {name: pod for name, pod in super().member_pods().items() if name in self.members}

    def stop(self) -> None:
        self.world.store.unsubscribe(self.on_change)
        if self._timer is not None:
            self._timer.cancel()

    def _report_ready(self, workload: Workload, pod: Obj, ready: bool) -> None:
        """Leave the pod as it is."""

    def _without_added_volumes(self, pod: Obj, volume: str) -> str:
        last = self._last_volumes.get(name_of(pod), volume)
        self._last_volumes[name_of(pod)] = last if set(last.split("+")) < set(volume.split("+")) else volume
        return self._last_volumes[name_of(pod)]


class SimulatedMembers:
    """The members in a simulated cluster. Its API server calls this for a question to a pod.

    deployed   the applications that have models already; if there are none, they are found in the cluster
    leaders    (namespace, pod) of those that lead when their models begin
    """

    def __init__(
        self, world: World, deployed: Sequence[SimulatedApplication] = (), leaders: Collection[tuple[str, str]] = ()
    ) -> None:
        self._world, self._deployed, self._leaders = world, deployed, leaders
        self._found: dict[str, tuple[int, dict[str, PassiveApplication]]] = {}
        """Namespace -> (the revision of the cluster at which they were found, its applications by name)."""
        self._listed: dict[tuple[str, str], dict[str, bool | None]] = {}
        """(namespace, application) -> pod -> whether it votes, or None if it was removed, for those that a command has changed."""

    def __call__(self, pod: Obj, arguments: Sequence[str]) -> bytes:
        """Return the member's Answer as JSON. With the arguments `switchover POD` that pod is made the leader first.

        `remove POD`, `add POD` and `promote POD` change the list of members. The models take no notice of that list.
        """
        return msgspec.json.encode(self._answer(pod, arguments))

    def _answer(self, pod: Obj, arguments: Sequence[str]) -> Answer:
        applications = self._deployed or self._applications_in(namespace_of(pod))
        members = {
            name_of(own): _Member(one, name)
            for one in applications
            if one.workload_of_pod(pod)
            for name, own in one.member_pods().items()
        }
        if (member := members.get(name_of(pod))) is None:
            return Answer("not-asked", detail="the simulator has no model of it")
        changed = self._listed.setdefault((namespace_of(pod), member.spec.title), {})
        match arguments:
            case [step, name] if step in VOTES_AFTER and member.answer.state:
                changed[name] = VOTES_AFTER[step]
            case ["switchover", name] if member.answer.state:
                if name not in members or not member.application.hand_over(members[name].name):
                    return Answer("unreadable", detail=f"{name} cannot become the leader now")
        answer = member.answer_with(changed)
        has_led = (namespace_of(pod), name_of(pod)) in self._leaders
        if has_led and answer.state and answer.state.joined and not member.group.rules.has_leader:
            # Members that all take writes may still elect one, which their model does not know. It is restarted last.
            return Answer(state=msgspec.structs.replace(answer.state, leads=True))
        return answer

    def _applications_in(self, namespace: str) -> Sequence[SimulatedApplication]:
        world = self._world
        revision, known = self._found.get(namespace, (-1, {}))
        if revision != world.revision:
            specs = namespace_in(Evidence(world.store.objects, world.now), namespace).applications
            known = self._updated(known, [spec for spec in specs if spec.is_known])
            self._found[namespace] = world.revision, known
        return [*known.values()]

    def _updated(
        self, known: Mapping[str, PassiveApplication], specs: Sequence[Application]
    ) -> dict[str, PassiveApplication]:
        """A model has fixed members and rules. If they change, a new one begins with the leaders of the old one."""
        found: dict[str, PassiveApplication] = {}
        for spec in specs:
            if (old := known.get(spec.title)) is not None and _identity(old.spec) == _identity(spec):
                found[spec.title] = old
                continue
            leaders = [pod for namespace, pod in self._leaders if namespace == spec.namespace]
            found[spec.title] = PassiveApplication(self._world, spec, _leading_pods(old) if old else leaders)
        for application in found.values():
            application.dependents = []
        for application in found.values():
            application.depend_on([found[title] for title in application.spec.stores if title in found])
        for application in known.values():
            if application not in found.values():
                application.stop()
        for application in found.values():
            if application not in known.values():
                application.start()
        return found


def _identity(spec: Application) -> object:
    return (
        [w.obj["metadata"].get("uid") for w in spec.workloads],
        [m.name for m in spec.members],
        spec.software.id,
        spec.rules,
    )


def _leading_pods(application: SimulatedApplication) -> list[str]:
    return [name_of(pod) for name, pod in application.member_pods().items() if application.leads(name)]


class _Member:
    """A member that has a pod. `group` is the model of its group, or of its shard."""

    def __init__(self, application: SimulatedApplication, name: str) -> None:
        self.application, self.name, self.pod = application, name, application.member_pods()[name]
        self.spec, self.rules = application.spec, application.spec.rules
        self.number = [*application.members].index(name)
        self.shard, self.group, self.place = application.model.place_of(self.number)
        self.node = application.world.reader.get("nodes", "", node_of(self.pod))

    @property
    def answer(self) -> Answer:
        if self.node is not None and not has_power(self.node):
            return Answer("unreachable", detail=f"node {name_of(self.node)} does not respond")
        if not all(container_starts(self.pod) or [""]):
            waiting = (field_at(s, "state", "waiting").get("reason") for s in container_statuses(self.pod))
            return Answer("not-running", detail=next(filter(None, waiting), phase(self.pod)))
        if not self.application.is_running(self.pod):
            return Answer("down", detail="its server has not started")
        return Answer("timeout") if is_hung(self.pod) else Answer(state=self._state())

    def answer_with(self, changed: Mapping[str, bool | None]) -> Answer:
        """Return its answer with the list of members, if commands can change that. `changed`: see SimulatedMembers."""
        answer, scaling = self.answer, status_section(self.spec.software).scaling
        if answer.state is None or not (scaling and scaling.remove):
            return answer
        pods = {name: name_of(pod) for name, pod in self.application.member_pods().items()}
        listed = {**{pods.get(m.name, m.name): m.votes for m in self.spec.members}, **changed}
        if (votes := listed.get(name_of(self.pod))) is None:
            return Answer("down", detail="it was removed from its group")
        peers = tuple(Peer(names=(name,), votes=own) for name, own in listed.items() if own is not None)
        return Answer(state=msgspec.structs.replace(answer.state, members=peers, votes=votes))

    def _state(self) -> MemberState:
        application, member, group = self.application, self.application.members[self.name], self.group
        is_stale = group.still_leads(self.place)
        leads, joined = is_stale or group.leads(self.place), group.has_joined(self.place)
        leads = leads or (self.spec.is_single and self.spec.holds_data and joined)
        mates = [m for m in (_Member(application, name) for name in application.member_pods()) if m.group is group]
        leader = [name_of(m.pod) for m in mates if group.leads(m.place)]
        others = (
            Peer(names=(name_of(m.pod),), healthy=group.has_joined(m.place)) for m in mates if m.name != self.name
        )
        symptoms = dict(self._symptoms()) if not is_stale else {}
        return MemberState(
            role=self._role(leads),
            leads=leads,
            writable=is_stale or self._is_writable(leads),
            joined=is_stale
            or (joined and "no-quorum" not in symptoms and (bool(leader) or not group.rules.has_leader)),
            shard=str(self.shard) if self.rules.shards else "",
            follows=tuple(leader) if joined and not leads else (),
            lag=None if leads or member.arbiter else group.lag_of(self.place),
            holds_data=not member.arbiter,
            votes=member.votes,
            members=None if self.spec.holds_data else tuple(Peer(names=(name_of(m.pod),)) for m in mates),
            replicas=tuple(others) if leads and not is_stale else None,
            symptoms=symptoms,
        )

    @property
    def _is_consensus(self) -> bool:
        return self.rules.synchronous and self.rules.votes > 1

    def _role(self, leads: bool) -> str:
        if self.application.members[self.name].arbiter:
            return "arbiter"
        if not (leads or self.group.rules.has_leader):
            return "member"
        roles = ("follower", "leader") if self._is_consensus else ("replica", "primary")
        return roles[leads]

    def _is_writable(self, leads: bool) -> bool:
        """The followers of a consensus group forward writes."""
        if self.rules.leadership == "separate":
            return self.group.has_joined(self.place)
        accepts = leads or self._is_consensus or not self.group.rules.has_leader
        has_data = not self.application.members[self.name].arbiter
        return (
            accepts
            and has_data
            and self.group.has_joined(self.place)
            and self.application.model.accepts_writes(self.shard)
        )

    def _symptoms(self) -> Iterator[tuple[Symptom, str]]:
        application, group = self.application, self.group
        if self.name in application.needing_intervention():
            can_be_sealed = "sealed" in str(status_section(self.spec.software).state)
            waits: Symptom = "sealed" if can_be_sealed and self.spec.restart_is_manual else "not-a-member"
            yield (
                "no-quorum" if application.model.needs_bootstrap else waits,
                f"it waits for a manual step: {application.manual_step}",
            )
        elif is_disk_full(self.pod):
            yield "writes-refused", "its volume is full"
        elif self.node is not None and network_of(self.node):
            if not self.spec.is_single and self.rules.leadership != "separate":
                yield "no-quorum" if self._is_consensus else "replication-stopped", "it reaches no other member"
        elif self.spec.has_failover and not group.has_quorum:
            stops = not group.available and (self._is_consensus or self.rules.stops_without_votes is not None)
            yield "no-quorum" if stops else "no-failover", "too few members can vote"
        elif group.leads(self.place) and not group.available:
            yield "waiting-for-standby", "too few replicas can acknowledge a write"
        elif group.is_catching_up(self.place):
            yield "syncing", "it receives the writes that it has missed"
