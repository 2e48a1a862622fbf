"""Query the members before a change: whether it can rely on their answers, whether it may begin, and what the plan says of that."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from quorate.engine import stale_voters
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.restarts import IGNORABLE, Restarts, can_switch_over
from quorate.engine.steps import RefusedError
from quorate.engine.switchover import candidates, commands_of, section_of, successors
from quorate.engine.view import SetView
from quorate.errors import UsageError
from quorate.kube import Obj
from quorate.model.gate import NOT_ASKED, Gate, has_answers, why_not_asked
from quorate.model.status.group import GroupStatus, MemberStatus

MAX_LINES = 16
BY_READINESS = "so only readiness shows that a pod is back, and there is no switchover"


@dataclass(frozen=True)
class MemberOptions:
    """The options of a command that restarts members. `exec` is None by default."""

    exec: bool | None = None
    no_switchover: bool = False
    ignore_problem: Sequence[str] = ()

    @property
    def has_checks(self) -> bool | None:
        """Whether the user has given a check of each restarted pod; None if the command takes none."""
        return None


class Recorded(NamedTuple):
    """The settings of a change in progress.

    queries, switchover   whether it queries the members, and whether it switches over
    template              the pod template before it
    needs_checks          whether the user's checks stand in for the members' answers
    """

    queries: bool
    switchover: bool
    template: Obj | None = None
    needs_checks: bool = False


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
    *,
    is_live: bool = True,
    switching: Collection[str] | None = None,
) -> FirstAnswers:
    """Query the members, and decide what the change relies on. Raises RequestError, UsageError.

    If none answers, it relies on readiness. For replicated software that takes --no-exec or a check of the user's, else
    RefusedError is raised. Once the members have answered, the change needs their answers to its end.

    pods      the names of those that will be restarted; by default all of the StatefulSet
    is_live   False for manifests and dumps, whose plan only notes that refusal
    switching   those of `pods` that the change itself switches over if they lead; by default all
    """
    if wrong := [id for id in options.ignore_problem if id not in IGNORABLE]:
        raise UsageError(f"--ignore-problem {wrong[0]}: expected one of {', '.join(IGNORABLE)}")
    if not view.members:
        return FirstAnswers()
    demanded = options.exec
    if demanded is None and recorded and not recorded.needs_checks:
        demanded = recorded.queries
    switchover = not options.no_switchover and (recorded is None or recorded.switchover)
    fields: dict[str, Any] = {"queries": False, "switchover": switchover}
    if options.ignore_problem:
        fields["ignored"] = list(options.ignore_problem)
    if recorded and recorded.needs_checks:
        fields["needs_checks"] = False
    if demanded is False:
        why = "--no-exec" if options.exec is False else "as so far in this change; --exec queries them"
        note = f"the members are not queried ({why}), {BY_READINESS}"
        return FirstAnswers(groups.read(view, queries=False), (note,), fields)
    group = groups.read(view, queries=True, template=recorded.template if recorded else None)
    status = group.status
    assert status is not None
    own = view.members.values() if pods is None else pods
    if demanded or has_answers(status):
        notes = [*_notes_on_members(status)]
        switching = own if switching is None else switching
        if leader := next((m for m in status.leaders if m.name in switching and candidates(m)), None):
            note, fields["switchover"] = _note_on_switchover(leader, is_wanted=switchover)
            notes.append(note)
        return FirstAnswers(group, tuple(notes), fields | {"queries": True})
    note = f"{why_not_asked(status)}, {BY_READINESS}"
    if any(blocker.id == NOT_ASKED for blocker in Gate(status).blockers(own)):
        if options.has_checks:
            fields["needs_checks"] = True
            note = f"{why_not_asked(status)}, so your checks show that a pod is back, and there is no switchover"
        elif is_live:
            raise RefusedError(*_without_answers(status, options))
        else:
            note += ". A live cluster is changed that way only with --no-exec"
    return FirstAnswers(groups.read(view, queries=False), (note,), fields)


def _without_answers(status: GroupStatus, options: MemberOptions) -> Iterator[str]:
    application = status.application
    yield f"{application.name} is replicated ({application.software.name}), and {why_not_asked(status)}."
    yield "A pod can be Ready before its member has caught up. Stopping the next one then may stop writes, or lose some."
    if options.has_checks is not None:
        yield "To verify each pod yourself, add --check-command or --check-query."
    yield "To rely on readiness alone, add --no-exec."


def check_group(view: SetView, group: GroupView, ignored: Collection[str] = (), *, first: str | None = None) -> None:
    """Raise RefusedError if the group has a problem that keeps every pod from being restarted.

    Lag alone passes with time. `first` is the name of the pod that has to go first, if the change has no choice.
    """
    if (status := group.status) is None:
        return
    own = view.members.values()
    gate = Restarts(view, group, 0, pending=own, ignored=ignored)
    may_go_first = [first] if first else own
    blockers = [gate.blockers(member.name) for member in status.members if member.name in may_go_first]
    has_problem = status.unknowns or any(problem.id not in ignored for problem in status.problems)
    is_lagging = any(member.is_behind for member in status.members) and not has_problem
    if blockers and all(blockers) and not is_lagging:
        fewest = min(blockers, key=len)
        remediation = gate.remediation(fewest)
        subject = f"{first} cannot" if first else f"no pod of {view.ref.argument} can"
        raise RefusedError(
            f"{subject} be restarted safely now:",
            *dict.fromkeys(blocker.text for blocker in fewest),
            remediation[0].upper() + remediation[1:],
        )


def _shortened(note: str) -> str:
    lines = note.splitlines()
    return (
        note
        if len(lines) <= MAX_LINES
        else "\n".join((*lines[:2], f"# a script of {len(lines) - 2} lines: --dry-run prints it"))
    )


def _notes_on_members(status: GroupStatus) -> Iterator[str]:
    application = status.application
    yield from (problem.text for problem in status.problems)
    yield from status.unknowns
    if stale_voters.can_forget(status):
        yield stale_voters.NOTE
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
