"""Move the leadership of a group to another member: check the target, pause writes, act, read the state again, resume.

What a command prints only tells whether it was accepted. Whether it has worked is read from the members, also after an error.
"""

import re
from dataclasses import dataclass, replace
from typing import Any, Protocol

import msgspec

from quorate.kube.clock import SECOND, Duration, Instant
from quorate.model.application import Application
from quorate.model.redaction import sanitize
from quorate.model.status.answers import MAX_DETAIL, OUTCOMES, Reply
from quorate.model.status.calls import pod_variable, status_section
from quorate.model.status.group import GroupStatus, MemberStatus
from quorate.software.queries import Action, Switchover
from quorate.sources.members import Members

POLL_INTERVAL: Duration = SECOND // 5
"""Short, as writes may be paused meanwhile."""


class Group(Protocol):
    """The running members of one application."""

    def status(self) -> GroupStatus:
        """Ask them now. Nothing is raised, and the API server is only needed to reach them."""

    def perform(self, action: Action, leader: MemberStatus, target: MemberStatus, limit: float) -> Reply | None:
        """Run a step for at most `limit` seconds. Return None if none of its calls fits the pod."""


class Clock(Protocol):
    @property
    def now(self) -> Instant: ...

    def wait(self, by: Duration) -> None: ...


@dataclass(frozen=True, slots=True)
class Result:
    """How a switchover has ended.

    leader     the member that has taken over; "" if none has
    failure    why not
    has_begun  False if only the check was made, so that nothing has changed
    """

    leader: str = ""
    failure: str = ""
    has_begun: bool = True


def section_of(status: GroupStatus) -> Switchover | None:
    """Return how the software of a group switches over, if its entry says so."""
    return status_section(status.application.software).switchover


def candidates(leader: MemberStatus) -> list[MemberStatus]:
    """Return the members that could take over from a leader, whether or not they have caught up."""
    followers = (m for m in leader.group.members if m.leader is leader and not m.member.arbiter)
    return [m for m in followers if m.state is None or m.state.holds_data]


def obstacle(status: GroupStatus, leader: str, target: str) -> str:
    """Return why the leadership must not move between these pods now; "" if it may."""
    old, section = member_of(status, leader), section_of(status)
    if section is None:
        return f"{status.application.software.name} has no switchover"
    if old is None or old not in status.leaders:
        return f"{leader} does not say that it leads"
    possible = candidates(old)
    if member_of(status, target) not in possible:
        return f"{target} is not a replica of {leader}"
    needed = (m for m in possible if section.picks_target or m.name == target)
    return next((why_not_in_sync(m) for m in needed if not m.in_sync), "")


def why_not_in_sync(member: MemberStatus) -> str:
    """Return e.g. "db-2 is 4 MiB behind"."""
    if member.state is None:
        return f"{member.name} {member.answer.failure}"
    if problem := next((p for p in member.group.problems if member.name in p.pods), None):
        return problem.text
    if member.is_behind:
        return f"{member.name} is {member.lag} {member.group.unit} behind"
    return f"{member.name} {'does not say whether it has' if member.state.joined is None else 'has not'} joined"


def member_of(status: GroupStatus, pod: str) -> MemberStatus | None:
    return next((member for member in status.members if member.name == pod), None)


def variables_of(leader: MemberStatus, target: MemberStatus) -> dict[str, Any]:
    """Return the variables `leader` and `target` for the templates of an Action."""

    def variable(member: MemberStatus) -> dict[str, Any]:
        listed, pod = member.listed_by(leader), pod_variable(member.pod or {"metadata": {"name": member.name}})
        state = {key: value for key, value in msgspec.to_builtins(member.state).items() if value is not None}
        fields = {**state, "pod": member.name, "ip": pod["ip"], "listed": list(listed.names) if listed else []}
        return dict(msgspec.json.decode(msgspec.json.encode(fields)))  # CEL has lists, but no tuples

    return {"leader": variable(leader), "target": variable(target)}


def switch_over(group: Group, clock: Clock, leader: str, target: str) -> Result:
    """Let `target` take over from `leader`; both are names of pods.

    After Ctrl-C it still waits for the result, and then raises KeyboardInterrupt: if writes were resumed in the middle of a
    switchover, the old leader would acknowledge writes that are then lost. A second Ctrl-C resumes them at once.
    """
    status = group.status()
    if reason := obstacle(status, leader, target):
        return Result(failure=reason, has_begun=False)
    section, old, new = section_of(status), member_of(status, leader), member_of(status, target)
    assert section and old and new
    attempt = _Attempt(group, clock, section, old, new, clock.now + section.limit * SECOND)
    try:
        result = attempt.run()
    finally:
        if section.resume:
            group.perform(section.resume, old, new, section.limit)
    # The last state must be one without the pause.
    return attempt.result(attempt.refusal) if section.resume and attempt.has_acted else result


@dataclass
class _Attempt:
    group: Group
    clock: Clock
    section: Switchover
    leader: MemberStatus
    target: MemberStatus
    deadline: Instant
    has_acted: bool = False
    refusal: str = ""

    def run(self) -> Result:
        if self.section.pause and (reason := self._pause(self.section.pause)):
            return Result(failure=reason)
        try:
            self.has_acted = True
            self.refusal = self._perform(self.section.act)
            return self._await()
        except KeyboardInterrupt:
            self._await()
            raise

    def _pause(self, pause: Action) -> str:
        """Stop the writes, and return why the switchover must not go on. Only now can a replica have all of them."""
        if refusal := self._perform(pause):
            return f"writes could not be paused: {refusal}"
        if reason := obstacle(self.group.status(), self.leader.name, self.target.name):
            return f"while writes were paused, {reason}"
        is_late = (self.deadline - self.clock.now) * 2 < self.section.limit * SECOND
        return "the members answer too slowly: the pause could end before the switchover" if is_late else ""

    def _perform(self, action: Action) -> str:
        """Return why the member has not accepted the step, or may not have; "" if it has."""
        reply = self.group.perform(action, self.leader, self.target, self.section.limit)
        pod = (self.leader if action.at == "leader" else self.target).name
        if reply is None:
            return f"no command for it fits {pod}"
        said = sanitize(" ".join(f"{reply.text} {reply.stderr}".split()))[-MAX_DETAIL:]
        if reply.outcome != "answered":
            return f"{pod} {OUTCOMES[reply.outcome]}{said and ': '}{said}"
        is_accepted = not reply.lacks_tool and re.search(action.accepted, f"{reply.text}\n{reply.stderr}", re.MULTILINE)
        return "" if is_accepted else f"{pod} answered: {said or 'nothing'}"

    def _await(self) -> Result:
        while not (result := self.result(self.refusal)).leader and self.clock.now < self.deadline:
            self.clock.wait(POLL_INTERVAL)
        return result

    def result(self, refusal: str) -> Result:
        """It has worked if the old leader says that it no longer leads, and one other member of its shard does."""
        status, shard = self.group.status(), self.leader.state and self.leader.state.shard
        old = member_of(status, self.leader.name)
        leaders = [m.name for m in status.leaders if m.state and m.state.shard == shard]
        if old is None or (old.state is None and not old.is_down):
            state = why_not_in_sync(old) if old else f"{self.leader.name} is gone"
        elif len(leaders) > 1:
            state = f"{' and '.join(leaders)} each claim to lead"
        elif leaders and leaders != [old.name]:
            return Result(leaders[0])
        else:
            state = f"{old.name} still leads" if leaders else "no member leads"
        return Result(failure=f"{state} ({refusal})" if refusal else state)


@dataclass(frozen=True)
class LiveGroup:
    """The members of an application in a cluster, with the pods that it had when it was read."""

    members: Members
    application: Application

    def status(self) -> GroupStatus:
        return GroupStatus(self.application, self.members.ask([self.application]))

    def perform(self, action: Action, leader: MemberStatus, target: MemberStatus, limit: float) -> Reply | None:
        pod = (leader if action.at == "leader" else target).pod
        assert pod is not None
        members = replace(self.members, limit=limit)
        return members.run(self.application.software, action.calls, pod, variables_of(leader, target))
