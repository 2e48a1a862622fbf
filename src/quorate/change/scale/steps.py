"""Change the number of members of a StatefulSet, one at a time.

Down: check the group, switch over, remove the member, read the list of members again, and only then lower `replicas`. Its
volume is kept without its PVC, so that no later pod starts on that data.
Up: add the member without a vote, raise `replicas`, and give it a vote when it has caught up.
"""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from functools import cached_property
from typing import Any

from quorate.change.crashes import crash_of
from quorate.change.rebind import Found, set_policy, volume_ref
from quorate.engine import record
from quorate.engine.group_view import GroupView
from quorate.engine.restarts import Restarts
from quorate.engine.steps import Act, Ask, Decision, Do, Done, Machine, Read, Stop, SwitchOver, Wait
from quorate.engine.switchover import member_of, variables_of
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.claims import annotation, volume_name
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.objects import is_terminating, name_of
from quorate.kube.stateful_sets import ordinals, pod_name, template_names
from quorate.model.command import describe, quorate
from quorate.model.gate import why_not_in_sync
from quorate.model.replication import majority
from quorate.model.status.calls import status_section
from quorate.model.status.group import GroupStatus, MemberStatus
from quorate.model.storage.claim_usage import KEPT
from quorate.model.wording import plural
from quorate.software.queries import Peer, Scaling, ScalingStep

KIND = "scale"
WITHIN, CATCH_UP = 10 * MINUTE, HOUR
"""How long the group may take to become healthy, and a new member to copy all data."""
ADD, REMOVE, UNDO = "add", "remove", "undo"
NO_RETURN = "a removed member cannot return with its data"
Step = Do | Wait | Act | SwitchOver | Stop


@dataclass(frozen=True, slots=True)
class Change:
    """What the record stores.

    before, replicas   the number of members at the beginning, and the wanted one
    size        their number before the step in progress
    step        ADD, REMOVE, or UNDO, the removal of a member whose addition was aborted; "" between two members
    names       those under which the group listed the member that is removed: it cannot be asked for them afterwards
    reset       the members that have forgotten it
    committed   whether a GitOps tool writes `replicas`, so that this waits for it
    ignored     the ids of the problems that the user accepts
    """

    before: int
    replicas: int
    size: int
    step: str = ""
    names: Sequence[str] = ()
    reset: Sequence[str] = ()
    committed: bool = False
    aborting: bool = False
    ignored: Sequence[str] = ()

    @property
    def grows(self) -> bool:
        return self.step == ADD if self.step else self.replicas > self.size

    @property
    def next_size(self) -> int:
        return self.size + (1 if self.grows else -1)


def begin(view: SetView, change: Change) -> Do:
    return record.create(view, KIND, asdict(change))


def change_of(view: SetView) -> Change:
    """Raises DamagedRecordError."""
    assert view.record is not None
    return record.parse(Change, view.record)


def go_on(view: SetView, **fields: Any) -> Do:
    """Return the write that stores these fields of the Change."""
    content = asdict(change_of(view)) | fields
    return record.update(view, f"record {content}", content)


def abort(view: SetView, **fields: Any) -> Do:
    change = change_of(view)
    undo = {"step": UNDO, "size": change.next_size} if change.step == ADD else {}
    return go_on(view, aborting=True, **undo, **fields)


def decide(view: SetView) -> Decision:
    """Return the next step. Raises DamagedRecordError."""
    if view.record is None:
        return Stop(f"another process has ended the scaling of {view.ref.argument}, or deleted its record")
    change, obj, label = change_of(view), view.obj, view.ref.argument
    if obj is None or is_terminating(obj):
        return record.delete(view, Done(f"{label} is deleted")) if change.aborting else Stop(f"{label} is deleted")
    present = len(ordinals(obj))
    if present != change.size and not (change.step and present == change.next_size):
        foreign = f"another client has scaled {label} to {present}"
        if change.aborting:
            return record.delete(view, Done(f"{foreign}: it is left so", (f"check its members: {_status(view)}",)))
        return Stop(f"{foreign}: set its replicas back to {change.size}, then resume")
    if not change.step and (change.aborting or change.size == change.replicas):
        return record.delete(view, _result(view, change))

    def ask(found: Found) -> Ask:
        def then(group: GroupView) -> Step:
            if group.status is None:
                return Stop("the simulated members do not become healthy")
            return MemberChange(view, change, group, found).next_step()

        return Ask(then, queries=True, is_single_use=True)

    if change.step == ADD and present == change.next_size:
        return ask({})  # The volumes of a new member do not matter, and a namespace admin may not read them.
    return Read([volume_ref(volume_name(claim)) for claim in _claims(view, _ordinal(view, change))], ask)


def _ordinal(view: SetView, change: Change) -> int:
    assert view.obj is not None
    return ordinals(view.obj).start + min(change.size, change.next_size)


def _claims(view: SetView, ordinal: int) -> list[Obj]:
    """Return the PVCs of a member that have a volume."""
    claims = (view.claim(template, ordinal) for template in template_names(view.obj or {}))
    return [claim for claim in claims if claim is not None and volume_name(claim)]


def _status(view: SetView) -> str:
    return str(quorate("status", view.ref.argument, n=view.namespace))


def _result(view: SetView, change: Change) -> Done:
    label, notes = view.ref.argument, []
    if change.size != change.before and not change.committed:
        notes.append(f"set replicas to {change.size} in your manifest or Helm values too, or they will undo this")
    if change.size < change.before and template_names(view.obj or {}):
        notes.append(
            f"the old volumes are kept, without PVCs, until you delete them: {quorate('claims', n=view.namespace)}"
        )
    if not change.aborting:
        return Done(f"{label} has {plural(change.size, 'member')}", tuple(notes))
    if change.size != change.before:
        back = quorate("resize", label, n=view.namespace).followed_by("--replicas", str(change.before))
        done = "removed cannot return with their data" if change.size < change.before else "added stay"
        notes.insert(0, f"the members that were {done}. To have {change.before} again: {back}")
    return Done(f"the scaling is aborted: {label} has {plural(change.size, 'member')}", tuple(notes))


@dataclass(frozen=True)
class MemberChange:
    """Decides about the one member that joins or leaves. `volumes` are those of its PVCs."""

    view: SetView
    change: Change
    group: GroupView
    volumes: Found

    @property
    def status(self) -> GroupStatus:
        assert self.group.status is not None
        return self.group.status

    @property
    def section(self) -> Scaling:
        return status_section(self.status.application.software).scaling or Scaling()

    @property
    def ordinal(self) -> int:
        return _ordinal(self.view, self.change)

    @property
    def name(self) -> str:
        return pod_name(self.view.name, self.ordinal)

    @cached_property
    def member(self) -> MemberStatus:
        """It has no state while it has no pod."""
        first = self.status.members[0].member
        return member_of(self.status, self.name) or MemberStatus(self.status, replace(first, name=self.name), None, {})

    @property
    def others(self) -> list[MemberStatus]:
        return [member for member in self.status.members if member.name != self.name]

    @property
    def leader(self) -> MemberStatus | None:
        return self.status.leaders[0] if len(self.status.leaders) == 1 else None

    @property
    def peers(self) -> Sequence[Peer]:
        """The members as the leader lists them; empty if that is unknown. Without a leader the shortest list counts."""
        listing = [self.leader] if self.leader else self.status.members
        return min((m.state.members for m in listing if m.state and m.state.members), key=len, default=())

    @property
    def listed(self) -> Peer | None:
        known = (peer for peer in self.peers if not set(peer.names).isdisjoint(self.change.names))
        return next(known, None) or self.member.among(self.peers)

    @property
    def is_scaled(self) -> bool:
        return len(self.view.members) == self.change.next_size

    def next_step(self) -> Step:
        change = self.change
        if change.step:
            return self._add() if change.grows else self._remove()
        if reason := self.obstacle():
            return Stop(reason)
        names = self.listed.names if self.listed else ()
        return self._until_healthy() or go_on(self.view, step=ADD if change.grows else REMOVE, names=list(names))

    def obstacle(self) -> str:
        """Return why this member's turn must not begin, however long one waits; "" if it may."""
        if self.change.grows and self.listed:
            return (
                f"the group still lists {self.name}, so it was scaled down without a removal: use kubectl scale, "
                "which starts it on its old data"
            )
        return ""

    def objections(self) -> Iterator[str]:
        """Yield why the others must not gain or lose a member now. The faults of this one are no reason."""
        status, ignored = self.status, self._ignored
        problems = [p for p in status.problems if p.id not in (*ignored, "member-missing") and p.pods != (self.name,)]
        yield from (problem.text for problem in problems)
        for member in (m for m in self.others if not any(m.name in problem.pods for problem in problems)):
            if not member.in_sync or member.gaps:
                yield f"{member.name}: {member.gaps[0]}" if member.gaps else why_not_in_sync(member)
        yield from (f"{name} is not ready" for name in self.view.unready(set(self.view.members) - {self.ordinal}))
        if self.leader is None:
            yield "no member is known to be the only leader"
        elif self.section.remove and not self.peers:
            yield f"{self.leader.name} does not list the members"
        yield from self._count_votes()

    def _count_votes(self) -> Iterator[str]:
        """Some software carries out a removal that costs it the quorum."""
        alive = [member.among(self.peers) for member in self.others if member.in_sync]
        rest = [peer for peer in self.peers if peer is not self.listed]
        if "member-missing" not in self._ignored:
            yield from (f"the listed member {peer.names[0]} was not reached" for peer in rest if peer not in alive)
        voters = [peer for peer in rest if peer.votes]
        if voters and (up := sum(peer in alive for peer in voters)) < majority(len(voters)):
            yield f"without {self.name}, {up} of {len(voters)} voters are healthy, and a quorum is {majority(len(voters))}"

    @property
    def _ignored(self) -> Sequence[str]:
        """A group that is too small for a failover has to be able to grow."""
        is_small = self.change.grows or self.change.step == UNDO or sum(not m.member.arbiter for m in self.others) == 1
        return [*self.change.ignored, *["no-failover"] * is_small]

    def _until_healthy(self) -> Wait | None:
        detail = next(self.objections(), "")
        return (
            Wait("until the group is healthy", WITHIN, f"see {_status(self.view)}", detail=detail) if detail else None
        )

    def _remove(self) -> Step:
        view, change = self.view, self.change
        is_member = self.listed is not None if self.section.remove else not self.is_scaled
        if is_member and change.aborting and change.step == REMOVE and not self.is_scaled:
            marked = (volume for volume in self.volumes.values() if annotation(volume, KEPT))
            return set_policy(next(marked, None), "Retain") or go_on(view, step="", names=[])
        if step := self._until_healthy() or (self._hand_over() if is_member else None):
            return step
        if self.section.remove and self.listed:
            return replace(self._act("remove", f"remove {self.name} from the group"), irreversible=NO_RETURN)
        why = f"{self.name} was removed from its group"
        if not self.is_scaled:
            return self._retain(why) or self._scale()
        if release := self._release_volumes(why):
            return release
        voters = (m for m in self.others if m.state and m.state.votes and m.name not in change.reset)
        if self.section.forget and (voter := next(voters, None)):
            act = self._act("forget", f"let {voter.name} forget {self.name}", voter)
            return replace(act, accepted=go_on(view, reset=[*change.reset, voter.name]))
        return self._next_member()

    def _hand_over(self) -> SwitchOver | Wait | Stop | None:
        remediation = f"{self.name} was not removed. Move the leadership to a member that stays, then resume"
        leaving = [name for n, name in enumerate(self.view.members.values()) if n >= self.change.replicas]
        # The votes were counted above: what matters is the group after the removal.
        ignored = [*self._ignored, "no-failure-tolerance"]
        step = Restarts(self.view, self.group, WITHIN, pending=leaving, ignored=ignored).before_restart(self.name)
        if isinstance(step, SwitchOver):
            return replace(step, remediation=remediation)
        if isinstance(step, Wait):
            return replace(step, hint=f"see {_status(self.view)}")
        return Stop(f"no member can take over from {self.name}\n{remediation}") if self.member is self.leader else None

    def _add(self) -> Step:
        if not self.is_scaled:
            if step := self._until_healthy() or self._release_volumes(f"it has the data of an earlier {self.name}"):
                return step
            if self.section.add and not self.listed:
                return self._act("add", f"add {self.name} to the group, without a vote")
            return self._scale()
        if pause := crash_of(self.view, self.ordinal) or self._until_joined() or self._until_healthy():
            return pause
        if self.section.promote and self.listed and not self.listed.votes:
            return self._act("promote", f"give {self.name} a vote")
        if self.view.unready([self.ordinal]):
            return Wait(f"until {self.name} is ready", WITHIN, self.view.diagnose_hint(self.ordinal))
        return self._next_member()

    def _until_joined(self) -> Wait | None:
        own = (
            problem.text
            for problem in self.status.problems
            if problem.pods == (self.name,) and problem.id not in self._ignored
        )
        detail = next(own, "") if self.member.in_sync else why_not_in_sync(self.member)
        until, hint = f"until {self.name} has joined and caught up", self.view.diagnose_hint(self.ordinal)
        if self.view.unready([self.ordinal]) and self.member.state is None:
            about = (self.view.pods.get(self.ordinal, self.view.obj),)  # The StatefulSet tells why it creates no pod.
            return Wait(
                f"until {self.name} has started", WITHIN if self.member.is_down else CATCH_UP, hint, about=about
            )
        return Wait(until, CATCH_UP, hint, detail=detail) if detail else None

    def _next_member(self) -> Do:
        return go_on(self.view, size=self.change.next_size, step="", names=[], reset=[])

    def _scale(self) -> Do | Wait:
        assert self.view.obj is not None
        size, label = self.change.next_size, self.view.ref.argument
        scale = Do.patch(f"scale {label} to {size}", self.view.obj, {"spec": {"replicas": size}})
        if not (self.change.grows or self.section.remove):
            scale = replace(scale, irreversible=NO_RETURN)
        if not self.change.committed:
            return scale
        sync = replace(scale, summary=f"you commit `replicas: {size}` for {label}")
        return Wait(f"until {label} is scaled from the repository: commit `replicas: {size}` now", HOUR, awaited=sync)

    def _retain(self, why: str) -> Do | None:
        return next(filter(None, (set_policy(volume, "Retain", why) for volume in self.volumes.values())), None)

    def _release_volumes(self, why: str) -> Do | Wait | None:
        """Return the next step until the member has neither a pod nor a PVC with data. No volume is deleted."""
        if self.ordinal in self.view.pods:
            return Wait(f"until {self.name} is gone", WITHIN, self.view.diagnose_hint(self.ordinal))
        if step := self._retain(why):
            return step
        for claim in _claims(self.view, self.ordinal):
            name = name_of(claim)
            if is_terminating(claim):
                return Wait(f"until PVC {name} is gone", hint=f"see {describe('pvc', name, n=self.view.namespace)}")
            return Do.delete(f"delete PVC {name}; its volume is set to Retain and kept", claim)
        return None

    def variables(self) -> dict[str, Any]:
        """Return those for the templates of the section `scaling`."""
        assert self.leader is not None
        variables = variables_of(self.leader, self.member)
        variables["target"]["listed"] = list(self.listed.names) if self.listed else []
        return variables | {"others": [m.name for m in self.others if m.state and m.state.votes]}

    def _act(self, step: ScalingStep, summary: str, at: MemberStatus | None = None) -> Act:
        member = at or self.leader
        assert member is not None and member.pod is not None
        return Act(summary, self.status.application.software, step, member.pod, self.variables())


def _describe(view: SetView) -> str:
    return plural(change_of(view).replicas, "member")


MACHINE = Machine(KIND, decide, abort, _describe, command="resize")
