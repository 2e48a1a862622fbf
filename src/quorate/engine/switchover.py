"""Move the leadership of a group to another member: check the target, pause writes, act, read the state again, resume.

What a command prints only tells whether it was accepted. Whether it has worked is read from the members, also after an error.
"""

import shlex
from dataclasses import dataclass, replace
from typing import Any, Literal, Protocol, get_args

import msgspec

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import name_of
from quorate.model.application import Application
from quorate.model.gate import why_not_in_sync
from quorate.model.status.answers import MAX_DETAIL
from quorate.model.status.calls import Exec, pod_variable, requests_for, status_section
from quorate.model.status.group import GroupStatus, MemberStatus
from quorate.software.entry import Software
from quorate.software.queries import Action, Switchover
from quorate.sources.members import Members

Step = Literal["pause", "act", "resume"]
POLL_INTERVAL: Duration = SECOND // 5
"""Short, as writes may be paused meanwhile."""


@dataclass(frozen=True)
class LiveGroup:
    """The running members of an application, with the pods that it had when it was read."""

    members: Members
    application: Application

    def status(self) -> GroupStatus:
        return GroupStatus(self.application, self.members.ask([self.application]))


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


def successors(leader: MemberStatus) -> list[MemberStatus]:
    """Return the candidates but those that say that they may not lead."""
    return [m for m in candidates(leader) if m.state is None or m.state.promotable]


def obstacle(status: GroupStatus, leader: str, target: str) -> str:
    """Return why the leadership must not move between these pods now; "" if it may."""
    old, section = member_of(status, leader), section_of(status)
    if section is None:
        return f"{status.application.software.name} has no switchover"
    if old is None or old not in status.leaders:
        return f"{leader} does not say that it leads"
    if member_of(status, target) not in candidates(old):
        return f"{target} is not a replica of {leader}"
    promotable = successors(old)
    if member_of(status, target) not in promotable:
        return f"{target} may not become the leader"
    needed = (m for m in promotable if section.picks_target or m.name == target)
    return next((why_not_in_sync(m) for m in needed if not m.in_sync), "")


def member_of(status: GroupStatus, pod: str) -> MemberStatus | None:
    return next((member for member in status.members if member.name == pod), None)


def variables_of(leader: MemberStatus, target: MemberStatus) -> dict[str, Any]:
    """Return the variables `leader` and `target` for the templates of an Action."""

    def variable(member: MemberStatus) -> dict[str, Any]:
        listed, pod = member.listed_by(leader), pod_variable(member.pod or {"metadata": {"name": member.name}})
        state = {key: value for key, value in (msgspec.to_builtins(member.state) or {}).items() if value is not None}
        fields = {**state, "pod": member.name, "ip": pod["ip"], "listed": list(listed.names) if listed else []}
        return dict(msgspec.json.decode(msgspec.json.encode(fields)))  # CEL has lists, but no tuples

    return {"leader": variable(leader), "target": variable(target)}


def commands_of(leader: MemberStatus, target: MemberStatus) -> str:
    """Return what a switchover runs, for people to read; "" if one of its steps does not fit the pods."""
    software, section, lines = leader.group.application.software, section_of(leader.group), []
    variables = variables_of(leader, target)
    variables["target"]["id"] = variables["target"].get("id") or f"ID-OF-{target.name}"  # A simulated member has none.
    for step in get_args(Step):
        if section is None or (action := getattr(section, step)) is None:
            continue
        member = leader if action.at == "leader" else target
        if not member.pod or not (own := commands_for(software, action, member.pod, section.limit, variables)):
            return ""
        lines += own
    return "\n".join(lines)


def commands_for(software: Software, action: Action, pod: Obj, limit: int, variables: dict[str, Any]) -> list[str]:
    """Return the lines that an action runs in a pod, for people to read; none if it does not fit the pod."""
    for call in action.calls:
        for request in requests_for(software, (call,), pod, limit, variables):
            where = f"# in container {request.container} of {name_of(pod)}"
            if not isinstance(request, Exec):
                return [where, f"# to port {request.port}: {request.path or request.send}"]
            if not call.script:
                return [where, shlex.join(request.command)]
            arguments = request.command[4:]  # after sh -c SCRIPT NAME
            return [where, *[shlex.join(("set", "--", *arguments))] * bool(arguments), *call.script.splitlines()]
    return []


def switch_over(group: LiveGroup, clock: Clock, leader: str, target: str) -> Result:
    """Let `target` take over from `leader`; both are names of pods.

    After Ctrl-C it still waits for the result, and then raises KeyboardInterrupt with it. A second Ctrl-C ends the wait.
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
        unresumed = attempt.resume()
    # The last state must be one without the pause.
    result = attempt.result() if section.resume and attempt.has_acted else result
    if result.failure and unresumed:
        return Result(failure=f"{result.failure}. Writes may stay paused until the pause expires: {unresumed}")
    return result


@dataclass
class _Attempt:
    group: LiveGroup
    clock: Clock
    section: Switchover
    leader: MemberStatus
    target: MemberStatus
    deadline: Instant
    has_acted: bool = False
    refusal: str = ""
    is_settled: bool = True
    """False while the old leader may acknowledge writes that a new one never gets."""

    def run(self) -> Result:
        if self.section.pause and (reason := self._pause()):
            return Result(failure=reason)
        try:
            self.has_acted, self.is_settled = True, False
            self.refusal = self.perform("act")
            return self._await()
        except KeyboardInterrupt:
            result = self._await()
            message = f"{result.leader} has taken over" if result.leader else f"it has failed: {result.failure}"
            raise KeyboardInterrupt(f"A switchover had begun, and {message}") from None

    def resume(self) -> str:
        """Return why writes may stay paused; "" if they do not."""
        if self.section.resume and not self.is_settled:
            return f"{self.leader.name} could acknowledge writes that are then lost"
        return self.perform("resume")

    def _pause(self) -> str:
        """Stop the writes, and return why the switchover must not go on. Only now can a replica have all of them."""
        if refusal := self.perform("pause"):
            return f"writes could not be paused: {refusal}"
        if reason := obstacle(self.group.status(), self.leader.name, self.target.name):
            return f"while writes were paused, {reason}"
        is_late = (self.deadline - self.clock.now) * 2 < self.section.limit * SECOND
        return "the members answer too slowly: the pause could end before the switchover" if is_late else ""

    def perform(self, step: Step) -> str:
        """Return why the member has not accepted the step, or may not have; "" if it has."""
        if (action := getattr(self.section, step)) is None:
            return ""
        member, members = self.leader if action.at == "leader" else self.target, self.group.members
        assert member.pod is not None
        software, variables = self.group.application.software, variables_of(self.leader, self.target)
        refusal = replace(members, limit=self.section.limit).act(software, step, member.pod, variables)
        return refusal and f"{member.name}: {refusal[-MAX_DETAIL:]}"

    def _await(self) -> Result:
        while not (result := self.result()).leader and self.clock.now < self.deadline:
            self.clock.wait(POLL_INTERVAL)
        return result

    def result(self) -> Result:
        """It has worked if the old leader says that it no longer leads, and one other member of its shard does."""
        status, shard = self.group.status(), self.leader.state and self.leader.state.shard
        old = member_of(status, self.leader.name)
        leaders = [m.name for m in status.leaders if m.state and m.state.shard == shard]
        is_unknown = old is None or old.is_unknown
        self.is_settled = not is_unknown and len(leaders) <= 1
        if old is None or is_unknown:
            state = why_not_in_sync(old) if old else f"{self.leader.name} is gone"
        elif len(leaders) > 1:
            state = f"{' and '.join(leaders)} each act as the leader"
        elif leaders and leaders != [old.name]:
            return Result(leaders[0])
        else:
            state = f"{old.name} still leads" if leaders else "no member leads"
        return Result(failure=f"{state} ({self.refusal})" if self.refusal else state)
