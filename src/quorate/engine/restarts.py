"""The steps around the restart of a member: wait for the gate (model/gate.py), switch over, wait until it has caught up."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from quorate.engine.group_view import GroupView
from quorate.engine.stale_voters import EFFECTS, forget_stale_voters
from quorate.engine.steps import Act, Stop, SwitchOver, Wait
from quorate.engine.switchover import candidates, member_of, obstacle, section_of, successors
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.budgets import refusal
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of
from quorate.kube.pod import available_at
from quorate.model.command import get, quorate
from quorate.model.gate import NO_TOLERANCE, NOT_ASKED, OUTAGE, UNKNOWN_STATE, Blocker, Gate
from quorate.model.status.group import GroupStatus, MemberStatus
from quorate.model.storage.local_data import holds_data, volumes_with_data

DNS_SECONDS = 35
"""Until a pod has been ready for so long, peers and clients may get the address of its predecessor. CoreDNS caches for 30 s."""
UNSUPPORTED_VERSION = "unsupported-version"
UNREPLICATED_WRITES = "unreplicated-writes"
HIDDEN_FILES = "hidden-files"
IGNORABLE = (
    "quota-full",
    "writes-refused",
    "waiting-for-lock",
    "no-failover",
    "member-missing",
    NO_TOLERANCE,
    UNSUPPORTED_VERSION,
    UNREPLICATED_WRITES,
    HIDDEN_FILES,
)
"""For --ignore-problem. They may last for ever, or until the change is complete."""


@dataclass(frozen=True, slots=True)
class Restarts:
    """Turns what the gate says about the pods of one workload into steps.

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

    def before_restart(self, name: str) -> SwitchOver | Act | Wait | Stop | None:
        """Return what must happen before this pod is restarted; None if it may go now."""
        if blockers := self.blockers(name):
            return self._wait(f"until the group can do without {name}", *blockers)
        if forget := self._forget():
            return forget
        status = self.group.status
        member = status and member_of(status, name)
        if not (status and member) or self._gate(status).is_out(member):
            return None
        if waiting := next(self._until_reachable(member), None):
            return waiting
        if member in status.leaders:
            return self._hand_over(member) if self.switchover and can_switch_over(member) else None
        for service, ips in self.group.routes.items():
            if member.is_called(ips) and status.leaders and not any(m.is_called(ips) for m in status.leaders):
                stale = Blocker(f"it still points to {name}")
                return self._wait(f"until service/{service} points to the leader", stale)
        return None

    def until_caught_up(self, names: Iterable[str]) -> Act | Wait | None:
        """Return the next step until these pods have rejoined their group; None if they have."""
        members = [m for m in self.group.status.members if m.name in names] if self.group.status else []
        if members and (forget := self._forget()):
            return forget
        for member in members:
            blockers = self._gate(member.group).rejoin_blockers(member)
            if blockers and blockers[0].id == NO_TOLERANCE:
                return self._wait("until the group has its failure tolerance back", *blockers)
            if blockers:
                return self._wait(f"until {member.name} has rejoined and caught up", *blockers)
        return None

    def goes_first(self, name: str) -> bool:
        """Whether a pod has a fault, which keeps all others from being restarted, and may be restarted itself."""
        if not (member := self.group.status and member_of(self.group.status, name)):
            return False
        has_problem = any(name in p.pods and p.id not in self.ignored for p in member.group.problems)
        has_fault = has_problem or member.is_unknown or member.is_partly_known
        return has_fault and not self.blockers(name)

    def blockers(self, name: str) -> list[Blocker]:
        """Return why the group cannot do without this pod now, apart from what `before_restart` repairs first."""
        status = self.group.status
        if status is None and self.group.application is not None:
            status = GroupStatus(self.group.application, {})
        if status is None or member_of(status, name) is None:
            return []
        repaired = EFFECTS if self._forget() else ()
        return [blocker for blocker in self._gate(status).blockers([name]) if blocker.id not in repaired]

    def remediation(self, blockers: Iterable[Blocker]) -> str:
        """Return what the user can do about these, with the option that gives up the fewest checks."""
        see = f"see {quorate('status', self.view.ref.argument, n=self.view.namespace)}"
        ids = dict.fromkeys((*self.ignored, *(blocker.id for blocker in blockers)))
        if self.group.status is None:
            return see
        if ids.keys() - {*IGNORABLE, UNKNOWN_STATE}:
            # Readiness hides such a fault, so --no-exec would take a second member down.
            diagnose = quorate("diagnose", self.view.ref.argument, n=self.view.namespace)
            return f"{see}; if it does not pass, run: {diagnose}"
        if UNKNOWN_STATE in ids:
            return f"{see}; if you know that all members are in sync, add --no-exec, which also skips the switchover"
        options = " ".join(f"--ignore-problem {id}" for id in ids)
        return f"{see}; to go on although writes may fail during each restart, add {options}"

    def _forget(self) -> Act | None:
        return forget_stale_voters(self.group.status) if self.group.status else None

    def _gate(self, status: GroupStatus) -> Gate:
        """The plan has named an outage that no order avoids, and `ask_first` has decided whether readiness is enough."""
        return Gate(
            status,
            ignored=(*self.ignored, OUTAGE, NOT_ASKED),
            pending=self.pending,
            rolls_back=self.rolls_back,
            expects_answers=self.group.status is not None,
        )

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
            return self._wait(f"until {target.name} can take over from {leader.name}", Blocker(reason))
        return SwitchOver(leader.group.application, leader.name, target.name)

    def _wait(self, until: str, *blockers: Blocker) -> Wait:
        return Wait(until, self.within, self.remediation(blockers), detail=blockers[0].text)


def until_budget_allows(view: SetView, pod: Obj, within: Duration) -> Wait | None:
    """Kubernetes' own rollouts ignore PDBs. A pod that is not ready counts in none."""
    budget = next((name_of(b) for b in view.budgets if refusal([pod], [b])), "")
    if not budget:
        return None
    hint = f"see {get('poddisruptionbudget', budget, n=view.namespace)}; to restart the pod anyway, add --ignore-pdbs"
    return Wait(f"until pdb/{budget} allows the restart of {name_of(pod)}", within, hint)


def data_lost_with(view: SetView, group: GroupView, ordinal: int) -> str | None:
    """Return which data of a known database is deleted with this pod; None if all of it is on lasting volumes."""
    workloads = group.application.workloads if group.application else ()
    workload = next((one for one in workloads if one.name == view.name), None)
    if workload is None or not holds_data(workload):
        return None
    if volumes := volumes_with_data(view.pods[ordinal], workload.data_directories, holds_data=True):
        return f"any data in its {volumes[0].kind} {volumes[0].name} ({volumes[0].path}) is deleted with it"
    unmounted = (one.shown.path for one in workload.data_directories if not (one.mount.volume or one.doubt))
    return next((f"its data in {path} is on no volume, and is deleted with it" for path in unmounted), None)


def can_switch_over(leader: MemberStatus) -> bool:
    """Whether a leader can hand over. Without automatic failover, clients would not follow it."""
    return bool(leader.group.application.has_failover and section_of(leader.group) and candidates(leader))
