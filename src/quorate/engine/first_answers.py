"""Query the members before a change: whether it can rely on their answers, whether it may begin, and what the plan says of that."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from quorate.engine.gate import IGNORABLE, Gate, can_switch_over
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.steps import RefusedError
from quorate.engine.switchover import candidates, commands_of, section_of, successors
from quorate.engine.view import SetView
from quorate.errors import UsageError
from quorate.kube import Obj
from quorate.model.status.group import GroupStatus, MemberStatus

MAX_LINES = 16


@dataclass(frozen=True)
class MemberOptions:
    """The options of a command that restarts members. `exec` is None by default."""

    exec: bool | None = None
    no_switchover: bool = False
    ignore_problem: Sequence[str] = ()


class Recorded(NamedTuple):
    """Of a change in progress: whether it queries the members, whether it switches over, and the pod template before it."""

    queries: bool
    switchover: bool
    template: Obj | None = None


@dataclass(frozen=True, slots=True)
class FirstAnswers:
    """The group before a change. `notes` are for the plan.

    fields   for the record. Once the members have answered, the change needs their answers to its end
    """

    group: GroupView = field(default_factory=GroupView)
    notes: tuple[str, ...] = ()
    fields: Mapping[str, Any] = field(default_factory=dict)

    def notes_for(self, *, dry_run: bool) -> tuple[str, ...]:
        """Only a dry run prints a long script: it would push the plan off the screen on which the user is asked."""
        return self.notes if dry_run else tuple(map(_shortened, self.notes))


def ask_first(
    groups: GroupReader,
    view: SetView,
    options: MemberOptions,
    recorded: Recorded | None = None,
    pods: Collection[str] | None = None,
) -> FirstAnswers:
    """Query the members, and fall back on labels and locks if none answers. Raises RequestError, UsageError.

    There is no fallback if the user demands answers, or the members have answered earlier in this change.

    pods   the names of those that will be restarted; by default all of the StatefulSet
    """
    if wrong := [id for id in options.ignore_problem if id not in IGNORABLE]:
        raise UsageError(f"--ignore-problem {wrong[0]}: expected one of {', '.join(IGNORABLE)}")
    if not view.members:
        return FirstAnswers()
    demanded = recorded.queries if options.exec is None and recorded else options.exec
    switchover = not options.no_switchover and (recorded is None or recorded.switchover)
    fields: dict[str, Any] = {"queries": False, "switchover": switchover}
    if options.ignore_problem:
        fields["ignored"] = list(options.ignore_problem)
    why = "--no-exec" if options.exec is False else "as so far in this change; --exec queries them"
    reason = f"the members are not queried ({why})"
    if demanded is not False:
        group = groups.read(view, queries=True, template=recorded.template if recorded else None)
        status = group.status
        assert status is not None
        # A member that is too slow can be queried: that is a problem of the group, and no reason to do without its answers.
        if demanded or any(m.state or m.answer.outcome in ("timeout", "cut") for m in status.members):
            notes = [*_notes_on_members(status)]
            own = view.members.values() if pods is None else pods
            if leader := next((m for m in status.leaders if m.name in own and candidates(m)), None):
                note, fields["switchover"] = _note_on_switchover(leader, is_wanted=switchover)
                notes.append(note)
            return FirstAnswers(group, tuple(notes), fields | {"queries": True})
        reason = f"the members cannot be queried ({_failures(status)})"
    note = f"{reason}, so only readiness shows that a pod is back, and there is no switchover"
    return FirstAnswers(groups.read(view, queries=False), (note,), fields)


def check_group(view: SetView, group: GroupView, ignored: Collection[str] = ()) -> None:
    """Raise RefusedError if the group has a problem that keeps every pod from being restarted. Lag alone passes with time."""
    if (status := group.status) is None:
        return
    own = view.members.values()
    gate = Gate(view, group, 0, pending=own, ignored=ignored)
    objections = [gate.objections(member) for member in status.members if member.name in own]
    has_problem = status.unknowns or any(problem.id not in ignored for problem in status.problems)
    is_lagging = any(member.is_behind for member in status.members) and not has_problem
    if objections and all(objections) and not is_lagging:
        fewest = min(objections, key=len)
        way_on = gate.way_on(fewest)
        raise RefusedError(
            f"no pod of {view.ref.argument} can be restarted safely now:",
            *dict.fromkeys(objection.text for objection in fewest),
            way_on[0].upper() + way_on[1:],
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
    """Return the note, and whether leaders will hand over where their software can."""
    software, section = leader.group.application.software, section_of(leader.group)
    without = f"{leader.name} is restarted without a switchover, so writes fail until there is a leader again"
    if not is_wanted:
        return f"{without} (--no-switchover)", False
    if not (section and can_switch_over(leader)):
        return f"{without}: quorate knows none for {software.name}", True
    if (target := min(successors(leader), key=lambda member: member.state is None, default=None)) is None:
        return f"no replica may take over from {leader.name}: without --no-switchover the change stops before it", True
    if not (commands := commands_of(leader, target)):
        return f"{without}: the commands that quorate knows for {software.name} do not fit its pod", False
    to = f"a replica chosen by {software.name}" if section.picks_target else f"a replica such as {target.name}"
    return f"before a leader is restarted, {to} takes over. This runs:\n{commands}", True
