"""Query the members before a change: whether it can rely on their answers, whether it may begin, and what the plan says of that."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.change.gate import Gate, can_switch_over
from quorate.change.group_view import GroupReader, GroupView
from quorate.change.machine import RefusedError
from quorate.change.switchover import candidates, commands_of, section_of
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.model.command import quorate
from quorate.model.status.group import GroupStatus, MemberStatus

MAX_LINES = 16


@dataclass(frozen=True, slots=True)
class FirstAnswers:
    """The group before a change. `switchover`: whether leaders will hand over. `notes` are for the plan."""

    group: GroupView
    switchover: bool
    notes: tuple[str, ...]

    def notes_for(self, *, dry_run: bool) -> tuple[str, ...]:
        """Only a dry run prints a long script: it would push the plan off the screen on which the user is asked."""
        return self.notes if dry_run else tuple(map(_shortened, self.notes))

    @property
    def fields(self) -> dict[str, bool]:
        """For the record. Once the members have answered, the change needs their answers to its end."""
        return {"queries": self.group.status is not None, "switchover": self.switchover}


NOT_ASKED = FirstAnswers(GroupView(), True, ())
"""For a change that restarts no pod."""


def ask_first(
    groups: GroupReader,
    view: SetView,
    *,
    queries: bool,
    switchover: bool,
    is_bound: bool = False,
    template: Obj | None = None,
) -> FirstAnswers:
    """Query the members if `queries`, and fall back on labels and locks if none answers. Raises RequestError.

    is_bound   whether the user demands answers, or they have answered earlier in this change: then there is no fallback
    template   see GroupReader.read
    """
    if view.obj is None:
        return NOT_ASKED
    reason = "the members are not queried (--no-exec)"
    if queries:
        group = groups.read(view, queries=True, template=template)
        assert group.status is not None
        # A member that is too slow can be queried: that is a problem of the group, and no reason to do without its answers.
        if is_bound or any(m.state or m.answer.outcome in ("timeout", "cut") for m in group.status.members):
            notes, is_possible = [*_notes_on_members(group.status)], True
            if leader := next(
                (m for m in group.status.leaders if m.name in view.members.values() and candidates(m)), None
            ):
                note, is_possible = _note_on_switchover(leader, is_wanted=switchover)
                notes.append(note)
            return FirstAnswers(group, switchover and is_possible, tuple(notes))
        reason = f"the members cannot be queried ({_failures(group.status)})"
    note = f"{reason}, so only readiness shows that a pod is back, and there is no switchover"
    return FirstAnswers(groups.read(view, queries=False), switchover, (note,))


def check_group(view: SetView, group: GroupView) -> None:
    """Raise RefusedError if the group has a problem that keeps every pod from being restarted. Lag alone passes with time."""
    if (status := group.status) is None:
        return
    gate, own = Gate(view, group, 0, pending=view.members.values()), view.members.values()
    objections = [[*gate.objections(member)] for member in status.members if member.name in own]
    is_lagging = any(member.is_behind for member in status.members) and not (status.problems or status.unknowns)
    if objections and all(objections) and not is_lagging:
        fewest = min(objections, key=len)
        raise RefusedError(
            f"no pod of {view.ref.argument} can be restarted safely now:",
            *dict.fromkeys(fewest),
            f"See {quorate('status', view.ref.argument, n=view.namespace)}. If this change is the repair, add --no-exec",
        )


def _shortened(note: str) -> str:
    lines = note.splitlines()
    return (
        note
        if len(lines) <= MAX_LINES
        else "\n".join((*lines[:2], f"# a script of {len(lines) - 2} lines: --dry-run prints it"))
    )


def _failures(status: GroupStatus) -> str:
    member = status.members[0]
    if member.answer.outcome == "not-asked":
        return member.answer.detail or member.answer.failure
    return f"{member.name} {member.answer.failure}"


def _notes_on_members(status: GroupStatus) -> Iterator[str]:
    application = status.application
    yield from (problem.text for problem in status.problems)
    yield from status.unknowns
    if application.restart_is_manual:
        yield f"each restarted member waits for a manual step: {application.manual_step('restart')}"


def _note_on_switchover(leader: MemberStatus, *, is_wanted: bool) -> tuple[str, bool]:
    """Return the note, and False if the software has a switchover that does not fit these pods."""
    software, section = leader.group.application.software, section_of(leader.group)
    without = f"{leader.name} is restarted without a switchover, so writes fail until there is a leader again"
    if not is_wanted:
        return f"{without} (--no-switchover)", True
    if not (section and can_switch_over(leader)):
        return f"{without}: quorate knows none for {software.name}", True
    target = min(candidates(leader), key=lambda member: member.state is None)
    if not (commands := commands_of(leader, target)):
        return f"{without}: the commands that quorate knows for {software.name} do not fit its pod", False
    to = f"a replica that {software.name} chooses" if section.picks_target else f"a replica such as {target.name}"
    return f"before a leader is restarted, {to} takes over. This runs:\n{commands}", True
