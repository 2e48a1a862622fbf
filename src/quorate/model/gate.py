"""The one answer to "may these pods go now?", for every change, for `--fix` and for printed advice.

The members' own answers decide, and no answer, or a late one, is not a yes. Readiness alone counts for software that is not
known to replicate, or if the caller accepts the blocker NOT_ASKED.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, is_healthy, refusal
from quorate.kube.objects import controller_of, name_of
from quorate.kube.pod import is_ready
from quorate.model.application import Application, Decision
from quorate.model.discovery import application_of
from quorate.model.disruption import Disruption, disruptions_in, replicas_of, restarted_now
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Evict, ObjectRef, Patch, value_at, with_effects
from quorate.model.status.group import ELSEWHERE, GroupStatus, MemberStatus
from quorate.model.storage import data_loss
from quorate.model.wording import amount_text, join_words
from quorate.model.workload import RESOURCES, namespace_of

NOT_ASKED = "members-not-asked"
"""The software replicates, and none of its members could be asked."""
OUTAGE = "unavoidable-outage"
"""All members are up, and still one restart is an outage, as with two members of etcd. Waiting does not help."""
UNKNOWN_STATE = "member-state-unknown"
"""A query has failed for a reason that says nothing about the member, such as a refused login."""
NO_TOLERANCE = "no-failure-tolerance"
CAUSED_BY_REPLICAS = ("no-failover", "under-replicated", "waiting-for-standby")
"""What the others report while a replica takes no part."""
LATE = ("timeout", "cut")
"""The outcomes of a query that has reached the member."""


@dataclass(frozen=True, slots=True)
class Blocker:
    """Why a pod must not go now. `id` is that of a problem of the group, or one of this module; None if it has none."""

    text: str
    id: str | None = None


@dataclass(frozen=True, slots=True)
class Gate:
    """Decides about the pods of one application.

    ignored      the ids of the blockers that the user accepts
    pending      the names of the pods that the change has yet to restart
    rolls_back   whether those have a revision that the user wants gone, which may be the reason why they give no answer
    expects_answers   whether the members have answered earlier, so that silence blocks whatever the manifests show
    """

    status: GroupStatus
    ignored: Collection[str] = ()
    pending: Collection[str] = ()
    rolls_back: bool = False
    expects_answers: bool = False

    def blockers(self, pods: Collection[str]) -> list[Blocker]:
        """Return why the pods with these names must not be down at the same time now; nothing if they may.

        A member's own faults are no reason, since a restart may repair them.
        """
        serving = [member for member in self.status.members if member.name in pods and not self.is_out(member)]
        found: list[Blocker] = []
        if self.expects_answers or has_answers(self.status):
            for member in serving:
                found += self._by_answers(member)
            found += self._beyond_tolerance(serving)
        elif serving and needs_answers(self.status.application):
            found.append(Blocker(why_not_asked(self.status), NOT_ASKED))
        return self._not_ignored(found) or self._not_ignored(self._by_readiness(pods))

    def rejoin_blockers(self, member: MemberStatus) -> list[Blocker]:
        """Return why a restarted member does not count as back yet; nothing if it has rejoined and caught up."""
        problems = [Blocker(p.text, p.id) for p in self.status.problems if member.name in p.pods]
        if own := self._not_ignored((*_not_in_sync([member]), *problems)):
            return own
        # The others may take longer to reach it, and whatever follows the change will count on it.
        is_complete = all(other.in_sync for other in self.status.members)
        return self._not_ignored(_no_tolerance(member)) if is_complete else []

    def is_out(self, member: MemberStatus) -> bool:
        """Whether a member is known to serve nobody, so that its restart takes nothing from the group."""
        if member.pod is not None and is_ready(member.pod):
            # If no other leads, it may be a leader that recovers from a crash, or is in the middle of a switchover.
            return member.is_down and (self.rolls_back or not _lacks_leader(self.status))
        if member.answer.outcome in LATE and self.status.application.has_failover and not self.rolls_back:
            # Under load a probe times out as our query does, while the member still votes or leads.
            return any(problem.id == "no-quorum" for problem in self.status.problems)
        return member.answer.outcome != "answered" or _is_idle(member)  # One that has joined votes, ready or not.

    def _not_ignored(self, blockers: Iterable[Blocker]) -> list[Blocker]:
        return [blocker for blocker in dict.fromkeys(blockers) if blocker.id not in self.ignored]

    def _by_answers(self, member: MemberStatus) -> Iterator[Blocker]:
        status = self.status
        excused = self._excused(member)
        for problem in status.problems:
            allowed = excused & {member.name} if problem.id == "wrong-leader" else excused
            is_excused = bool(problem.pods) and allowed.issuperset(problem.pods)
            is_caused_by_it = problem.id in CAUSED_BY_REPLICAS and _is_idle(member)
            if not (is_excused or is_caused_by_it):
                yield Blocker(problem.text, problem.id)
        yield from _not_in_sync(other for other in status.members if other.name not in excused)
        for peer in status.elsewhere:
            yield Blocker(f"{peer.names[0]} {ELSEWHERE}", UNKNOWN_STATE)
        if member.state is None and _may_lead(member):
            yield Blocker(f"{why_not_in_sync(member)}, and may be the leader", _id_if_unknown(member))
        yield from _no_tolerance(member)

    def _excused(self, member: MemberStatus) -> set[str]:
        """Return the members whose faults do not matter for the restart of this one."""
        status = self.status
        if len(status.members) == 1:
            return {member.name}
        if member in status.leaders:
            return set()
        if member.is_unknown and member.answer.outcome != "timeout" and not self.rolls_back:
            return set()
        if not (_is_idle(member) and status.writable):
            return {member.name}
        # Otherwise two replicas that have the same fault would keep each other from being repaired.
        return {member.name, *(m.name for m in status.members if m.name in self.pending and _is_idle(m))}

    def _beyond_tolerance(self, members: Sequence[MemberStatus]) -> Iterator[Blocker]:
        names = [member.name for member in members if member.in_sync]
        tolerance = self.status.can_lose or 0
        if self.status.application.has_failover and len(names) > max(1, tolerance):
            yield Blocker(f"{join_words(names)} would be down together, and the group can lose {tolerance}")

    def _by_readiness(self, pods: Collection[str]) -> Iterator[Blocker]:
        application = self.status.application
        decision = application.can_lose(pods, budgets=False)
        if not decision:
            is_complete = len(application.up) == application.replicas
            may_lack_members = any(workload.unclaimed for workload in application.workloads)
            is_unavoidable = is_complete and not may_lack_members and len(pods) == 1
            yield Blocker(decision.reason, OUTAGE if is_unavoidable else None)


def needs_answers(application: Application) -> bool:
    """Whether an application is known to replicate, so that a Ready pod does not show that its member is in sync."""
    if application.is_single or not application.is_known:
        return False
    if application.software.leadership == "separate" or application.software.replication.independent:
        return False
    return application.holds_data or application.rules.votes > 1


def outage_without(application: Application, pod: str) -> str | None:
    """Return the outage that lasts as long as this pod is down, even if it may go; None if the others serve."""
    return application.can_lose([pod], budgets=False).reason or None


def has_answers(status: GroupStatus) -> bool:
    """Whether the members can be asked. One that is too slow can: that is a problem of the group."""
    return any(member.answer.outcome in ("answered", *LATE) for member in status.members)


def why_not_asked(status: GroupStatus) -> str:
    """Return e.g. "the members cannot be queried (db-0 refused the login)"."""
    member = min(status.members, key=lambda one: one.is_down)
    answer = member.answer
    has_own_words = answer.outcome == "not-asked" and answer.detail
    failure = answer.detail if has_own_words else f"{member.name} {answer.failure}"
    return f"the members cannot be queried ({failure})"


def why_not_in_sync(member: MemberStatus) -> str:
    """Return e.g. "db-2 is 4 MiB behind"."""
    if member.state is None:
        return f"{member.name} {member.answer.failure}"
    if problem := next((p for p in member.group.problems if member.name in p.pods), None):
        return problem.text
    if member.is_behind:
        return f"{member.name} is {amount_text(member.lag or 0, member.group.unit)} behind"
    return f"{member.name} {'does not say whether it has' if member.state.joined is None else 'has not'} joined"


def _lacks_leader(status: GroupStatus) -> bool:
    return status.application.rules.has_leader and len(status.members) > 1 and not (status.leaders and status.writable)


def _may_lead(member: MemberStatus) -> bool:
    """Whether a member that has not answered may be a leader: of the group, or of a shard whose replicas follow it."""
    if _lacks_leader(member.group):
        return True
    unled = (other.state for other in member.group.members if other.state and other.leader is None)
    return any(member.is_called(state.follows) for state in unled)


def _is_idle(member: MemberStatus) -> bool:
    return member.state is not None and member.state.joined is False and not member.state.leads


def _no_tolerance(member: MemberStatus) -> Iterator[Blocker]:
    """Where every restart is an outage, as with two members of etcd, there is nothing to wait for."""
    status = member.group
    is_redundant = status.application.has_failover and status.application.are_enough_without([member.member.name])
    if is_redundant and member.in_sync and not status.can_lose:
        known = "it cannot" if status.can_lose == 0 else "it is not known whether it can"
        yield Blocker(f"{known} lose a member", NO_TOLERANCE)


def _not_in_sync(members: Iterable[MemberStatus]) -> Iterator[Blocker]:
    for member in members:
        if member.state is None or (member.group.is_replicated and not member.in_sync):
            yield Blocker(why_not_in_sync(member), _id_if_unknown(member))
        elif member.gaps:
            yield Blocker(f"{member.name}: {member.gaps[0]}", UNKNOWN_STATE)


def _id_if_unknown(member: MemberStatus) -> str | None:
    """A member that is down, late or behind has a fault. Of any other, only our query has failed."""
    is_unknown = member.in_sync is None and member.answer.outcome not in LATE
    return UNKNOWN_STATE if is_unknown else None


# The same question about the actions of a fix, whose pods may belong to any application.


def gate(evidence: Evidence, actions: Iterable[Action], ignored: Collection[str] = (NOT_ASKED,)) -> Decision:
    """Decide whether the actions may be done now, in this order, by the members' answers in the evidence.

    Pods that one action takes down stay down for the next ones, until one waits for them. With a yes, the reason names an
    outage that no order avoids, or what could not be checked. The default of `ignored` is for printed advice: nobody can
    ask the members of a dump.
    """
    actions = with_effects(actions)
    notes: list[str] = []
    for decision in data_loss.decisions(evidence, actions):
        if not decision:
            return decision
        notes.append(decision.reason)
    down: list[Obj] = []
    for disruption in disruptions_in(evidence, actions):
        if disruption.after_wait:
            down.clear()
        groups = list(restarted_now(evidence, disruption)) if disruption.is_rolling else [disruption.pods]
        for decision in _decisions(evidence, disruption, [(*down, *pods) for pods in groups], ignored):
            if not decision:
                return decision
            notes.append(decision.reason)
        down += groups[0] if groups else ()
    return Decision(True, next(filter(None, notes), ""))


def _decisions(
    evidence: Evidence, disruption: Disruption, groups: Iterable[Sequence[Obj]], ignored: Collection[str]
) -> Iterator[Decision]:
    """Yield the decisions about an action, in which each of these groups of pods is down at some time."""
    action = disruption.action
    obj = disruption.obj
    ref = ObjectRef.of(obj)
    if ref.kind == "StatefulSet":
        is_scaled = isinstance(action, Patch) and not disruption.is_rolling and not action.recreate
        policy = value_at(obj, ("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"))
        if is_scaled and policy == "Delete" and obj["spec"].get("volumeClaimTemplates"):
            yield Decision(
                False,
                f"{ref.argument} deletes the PVCs of pods removed by a scale-down "
                "(persistentVolumeClaimRetentionPolicy.whenScaled is Delete): their data would be lost",
                "Set whenScaled to Retain first",
            )
        if replicas_of(obj) > 1 and not evidence.was_read("pods", ref.namespace):
            # Under Parallel a rolling update does not wait for members that are down.
            ready = value_at(obj, ("status", "readyReplicas")) or 0
            waits = obj["spec"].get("podManagementPolicy") != "Parallel" or ready >= replicas_of(obj)
            reason = f"the pods of {ref.argument} were not read: its quorum is not known"
            yield Decision(disruption.is_rolling and waits, reason)
            return
    for pods in groups:
        distinct = list({ObjectRef.of(pod): pod for pod in pods}.values())
        heeds_budgets = ref.kind == "Pod"  # Controllers ignore PDBs.
        yield can_lose(evidence, distinct, evict=isinstance(action, Evict), budgets=heeds_budgets, ignored=ignored)


def can_lose(
    evidence: Evidence,
    pods: Sequence[Obj],
    *,
    evict: bool = False,
    budgets: bool = True,
    ignored: Collection[str] = (NOT_ASKED,),
) -> Decision:
    """Decide whether these pods, of any applications or of none, may be restarted or removed at the same time.

    evict     they are evicted, not deleted, so the rules of the Eviction API apply
    budgets   False if PodDisruptionBudgets have no say, as in a scale-down
    """
    names: dict[Application, list[str]] = defaultdict(list)
    for pod in pods:
        if application := application_of(evidence, pod):
            names[application].append(name_of(pod))
        elif owner := _unknown_statefulset(evidence, pod):
            return Decision(False, f"the quorum of StatefulSet {owner} is not known")
    notes: list[str] = []
    for application, own in names.items():
        status = GroupStatus(application, evidence.answers)
        everyone = [member.name for member in status.members]
        if blockers := Gate(status, ignored, pending=everyone).blockers(own):
            return Decision(False, blockers[0].text)
        notes.append(application.can_lose(own, budgets=False).reason)
        if evidence.is_live and any(blocker.id == NOT_ASKED for blocker in Gate(status).blockers(own)):
            notes.append(f"the members of {application.name} were not asked: check that they are in sync first")
    for namespace in sorted({namespace_of(pod) for pod in pods}) if budgets else ():
        near = [pod for pod in pods if namespace_of(pod) == namespace]
        if reason := refusal(near, evidence.list(BUDGETS, namespace), evict=evict):
            return Decision(False, reason)
    return Decision(True, "; ".join(filter(None, notes)))


def _unknown_statefulset(evidence: Evidence, pod: Obj) -> str | None:
    """Return the name of the StatefulSet of a ready pod that is in no application, unless that is scaled to 0."""
    owner = controller_of(pod) or {}
    if owner.get("kind") != "StatefulSet" or not is_healthy(pod):
        return None
    obj = evidence.get(RESOURCES["StatefulSet"], namespace_of(pod), owner["name"])
    return str(owner["name"]) if obj is None or replicas_of(obj) != 0 else None
