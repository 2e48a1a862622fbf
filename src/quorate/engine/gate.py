"""What the members have to say before one of them is restarted, and before its successor counts as back."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from quorate.engine.group_view import GroupView
from quorate.engine.steps import Stop, SwitchOver, Wait
from quorate.engine.switchover import candidates, member_of, obstacle, section_of, successors, why_not_in_sync
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.budgets import refusal
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of
from quorate.kube.pod import available_at, is_ready
from quorate.model.command import get, quorate
from quorate.model.status.group import ELSEWHERE, GroupStatus, MemberStatus

DNS_SECONDS = 35
"""Until a pod has been ready for so long, peers and clients may get the address of its predecessor. CoreDNS caches for 30 s."""
CAUSED_BY_REPLICAS = ("no-failover", "under-replicated", "waiting-for-standby")
"""What the others report while a replica takes no part."""
NO_TOLERANCE = "no-failure-tolerance"
UNSUPPORTED_VERSION = "unsupported-version"
IGNORABLE = (
    "quota-full",
    "writes-refused",
    "waiting-for-lock",
    "no-failover",
    "member-missing",
    NO_TOLERANCE,
    UNSUPPORTED_VERSION,
)
"""For --ignore-problem. They may last for ever, or until the change is complete, while all members have all data."""


@dataclass(frozen=True, slots=True)
class Objection:
    """Why a member must not be restarted now. `id` is that of the problem, if it is one."""

    text: str
    id: str = ""


@dataclass(frozen=True, slots=True)
class Gate:
    """Decides about the pods of one StatefulSet. Everything passes if the members were not queried.

    within       how long each wait may take
    switchover   whether a leader hands over before its restart
    pending      the names of the pods that have yet to be restarted
    rolls_back   whether those have a revision that the user wants gone, which may be the reason why they give no answer
    ignored      the ids of the problems that the user accepts
    """

    view: SetView
    group: GroupView
    within: Duration
    switchover: bool = True
    pending: Collection[str] = ()
    rolls_back: bool = False
    ignored: Collection[str] = ()

    def before_restart(self, name: str) -> SwitchOver | Wait | Stop | None:
        """Return what must happen before this pod is restarted; None if it may go now."""
        status = self.group.status
        member = status and member_of(status, name)
        if not (status and member) or self._is_out(member):
            return None
        if objections := self.objections(member):
            return self._wait(f"until the group can do without {name}", *objections)
        if waiting := next(self._until_reachable(member), None):
            return waiting
        if member in status.leaders:
            return self._hand_over(member) if self.switchover and can_switch_over(member) else None
        for service, ips in self.group.routes.items():
            if member.is_called(ips) and status.leaders and not any(m.is_called(ips) for m in status.leaders):
                stale = Objection(f"it still points to {name}")
                return self._wait(f"until service/{service} points to the leader", stale)
        return None

    def until_caught_up(self, names: Iterable[str]) -> Wait | None:
        """Return the wait until these pods have rejoined their group; None if they have."""
        members = (m for m in self.group.status.members if m.name in names) if self.group.status else ()
        for member in members:
            own = (Objection(p.text, p.id) for p in member.group.problems if member.name in p.pods)
            if objections := self._not_ignored((*_doubts([member]), *own)):
                return self._wait(f"until {member.name} has rejoined and caught up", *objections)
            # The others may take longer to reach it, and whatever follows the change will count on it.
            is_complete = all(other.in_sync for other in member.group.members)
            if is_complete and (objections := self._not_ignored(_no_tolerance(member))):
                return self._wait("until the group has its failure tolerance back", *objections)
        return None

    def goes_first(self, name: str) -> bool:
        """Whether a pod has a fault, which keeps all others from being restarted, and may be restarted itself."""
        if not (member := self.group.status and member_of(self.group.status, name)):
            return False
        has_problem = any(name in p.pods and p.id not in self.ignored for p in member.group.problems)
        has_fault = has_problem or member.is_unknown or member.is_partly_known
        return has_fault and (self._is_out(member) or not self.objections(member))

    def objections(self, member: MemberStatus) -> list[Objection]:
        """Return why the group cannot do without a member. Its own faults are no reason: a restart may repair them."""
        return self._not_ignored(self._objections(member))

    def way_on(self, objections: Iterable[Objection]) -> str:
        """Return what the user can do about these, with the option that gives up the fewest checks."""
        see = f"see {quorate('status', self.view.ref.argument, n=self.view.namespace)}"
        ids = dict.fromkeys((*self.ignored, *(objection.id for objection in objections)))
        if not set(ids) <= set(IGNORABLE):
            return f"{see}; to rely on readiness alone, without a switchover, add --no-exec"
        options = " ".join(f"--ignore-problem {id}" for id in ids)
        return f"{see}; to go on although writes may fail during each restart, add {options}"

    def _is_out(self, member: MemberStatus) -> bool:
        """Whether it serves nobody, so that its restart takes nothing from the group."""
        if member.pod is not None and is_ready(member.pod):
            # If no other leads, it may be a leader that recovers from a crash, or is in the middle of a switchover.
            return member.is_down and (self.rolls_back or not _lacks_leader(member.group))
        return member.state is None or _is_idle(member)  # One that has joined votes, ready or not.

    def _not_ignored(self, objections: Iterable[Objection]) -> list[Objection]:
        return [objection for objection in objections if objection.id not in self.ignored]

    def _objections(self, member: MemberStatus) -> Iterator[Objection]:
        status = member.group
        excused = self._excused(member)
        for problem in status.problems:
            is_own = problem.pods and set(problem.pods) <= ({member.name} if problem.id == "wrong-leader" else excused)
            if not (is_own and excused) and not (problem.id in CAUSED_BY_REPLICAS and _is_idle(member)):
                yield Objection(problem.text, problem.id)
        yield from _doubts(m for m in status.members if m.name not in excused)
        yield from (Objection(f"{peer.names[0]} {ELSEWHERE}") for peer in status.elsewhere)
        if member.state is None and _lacks_leader(status):
            yield Objection(f"{why_not_in_sync(member)}, and may be the leader")
        yield from _no_tolerance(member)

    def _excused(self, member: MemberStatus) -> set[str]:
        """Return the members whose faults do not matter for the restart of this one."""
        status = member.group
        if member in status.leaders:
            return {member.name} if len(status.members) == 1 else set()
        if member.is_unknown and member.answer.outcome != "timeout" and not self.rolls_back:
            return set()
        # Otherwise two replicas that have the same fault would keep each other from being repaired.
        alike = (m for m in status.members if m.name in self.pending and _is_idle(m))
        return {member.name, *(m.name for m in alike if _is_idle(member) and status.writable)}

    def _until_reachable(self, member: MemberStatus) -> Iterator[Wait]:
        """A new pod reaches the others at once, so it joins and catches up before they can reach it."""
        for other in member.group.members if member.group.is_replicated else ():
            at = available_at(other.pod, DNS_SECONDS) if other.pod and other is not member else None
            if at is not None and at > self.view.now:
                until = f"until DNS caches have the new address of {other.name}"
                yield Wait(until, self.within + DNS_SECONDS * SECOND, at_least=at - self.view.now)

    def _hand_over(self, leader: MemberStatus) -> SwitchOver | Wait | Stop:
        def rank(member: MemberStatus) -> tuple[bool, bool]:
            """A member that has been restarted keeps the leadership to the end."""
            listed = member.listed_by(leader)
            return not (listed and listed.synchronous), member.name in self.pending

        target = min(successors(leader), key=rank, default=None)
        if target is None:
            return Stop(f"no replica may take over from {leader.name}. To restart it anyway, add --no-switchover")
        if reason := obstacle(leader.group, leader.name, target.name):
            return self._wait(f"until {target.name} can take over from {leader.name}", Objection(reason))
        return SwitchOver(leader.group.application, leader.name, target.name)

    def _wait(self, until: str, *objections: Objection) -> Wait:
        return Wait(until, self.within, self.way_on(objections), detail=objections[0].text)


def until_budget_allows(view: SetView, pod: Obj, within: Duration) -> Wait | None:
    """Kubernetes' own rollouts ignore PDBs. A pod that is not ready counts in none."""
    budget = next((name_of(b) for b in view.budgets if refusal([pod], [b])), "")
    if not budget:
        return None
    hint = f"see {get('poddisruptionbudget', budget, n=view.namespace)}; to restart the pod anyway, add --ignore-pdbs"
    return Wait(f"until pdb/{budget} allows the restart of {name_of(pod)}", within, hint)


def can_switch_over(leader: MemberStatus) -> bool:
    """Whether a leader can hand over. Without automatic failover, clients would not follow it."""
    return bool(leader.group.application.has_failover and section_of(leader.group) and candidates(leader))


def _lacks_leader(status: GroupStatus) -> bool:
    return status.application.rules.has_leader and len(status.members) > 1 and not (status.leaders and status.writable)


def _is_idle(member: MemberStatus) -> bool:
    return member.state is not None and member.state.joined is False and not member.state.leads


def _no_tolerance(member: MemberStatus) -> Iterator[Objection]:
    """Where every restart is an outage, as with two members of etcd, there is nothing to wait for."""
    status, application = member.group, member.group.application
    is_redundant = application.has_failover and application.are_enough_without([member.member.name])
    if is_redundant and member.in_sync and not status.can_lose:
        known = "it cannot" if status.can_lose == 0 else "it is not known whether it can"
        yield Objection(f"{known} lose a member", NO_TOLERANCE)


def _doubts(members: Iterable[MemberStatus]) -> Iterator[Objection]:
    """Yield why members are not known to be in sync."""
    for member in members:
        if member.state is None or (member.group.is_replicated and not member.in_sync):
            yield Objection(why_not_in_sync(member))
        elif member.gaps:
            yield Objection(f"{member.name}: {member.gaps[0]}")
