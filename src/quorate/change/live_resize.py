"""`quorate resize`: start a change, or show, resume or abort the one in progress."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial

from quorate.change import guards
from quorate.change import resize as machine
from quorate.change.first_answers import FirstAnswers, MemberOptions, check_group
from quorate.change.live import LiveChange
from quorate.change.machine import Act, Do, RefusedError, Stop, SwitchOver, Wait, WhichNodes
from quorate.change.resize import check_drains, with_changes
from quorate.errors import UsageError


@dataclass(frozen=True)
class ResizeOptions(MemberOptions):
    """The options of the command.

    storage   sizes, each with or without "TEMPLATE=" before it
    fields    new values of immutable fields of the spec
    volumes   (name, size, mount path) of further volumes
    """

    storage: Sequence[str] = ()
    fields: dict[str, str] = field(default_factory=dict)
    volumes: Sequence[tuple[str, str, str]] = ()
    claims_only: bool = False
    committed: bool = False
    ignore_cordons: bool = False
    yes: bool = False
    dry_run: bool = False


def run_resize(change: LiveChange, verb: str, options: ResizeOptions) -> int:
    """Start a resize, or carry out `verb` on the one in progress. Return the exit code. Raises QuorateError."""
    view, fields, claims_only = change.view, options.fields, options.claims_only
    if verb:
        return _act(change, verb, options)
    if view.record is not None:
        return change.refuse_second()
    if not (options.storage or fields or options.volumes):
        raise UsageError("nothing to change: pass --storage SIZE, --field FIELD=VALUE or --add-claim")
    try:
        otherwise = "if a full disk keeps it down, add --claims-only" if options.storage else ""
        obj = guards.check_set(
            view, needs_members=not claims_only, otherwise=otherwise, of_volumes=bool(options.storage)
        )
        sizes = guards.choose_sizes(view, obj, list(options.storage))
        fields = guards.choose_fields(view, obj, fields)
        guards.check_classes(change.writer, fields)
        added = guards.choose_volumes(view, obj, options.volumes) if options.volumes else []
        if not claims_only:
            if not options.committed:
                how = "commit these fields there first, then add --committed"
                guards.check_committed(view, obj, with_changes(obj, sizes, fields, added)["spec"], how)
            guards.check_repository(view, obj)
        if not (added or machine.is_needed(view, sizes, fields, claims_only)):
            return change.end("unneeded", f"{view.ref.argument} already has these values: nothing to change")
        if not claims_only and not options.ignore_cordons:
            check_drains(view, change.writer.list_if_allowed("nodes", ""))
        first = change.ask_first(options) if added else FirstAnswers()
        check_group(view, first.group, options.ignore_problem)
    except RefusedError as error:
        return change.end("refused", str(error))
    notes = (
        *guards.notes_on_sizes(view, obj, sizes),
        *guards.notes_on_fields(view, fields),
        *guards.notes_on_driver(view, obj, sizes),
        *guards.notes_on_owner(obj),
        *first.notes_for(dry_run=options.dry_run),
    )
    begin = partial(
        machine.begin,
        sizes=sizes,
        fields=fields,
        claims_only=claims_only,
        added=added,
        drains=not options.ignore_cordons,
        **first.fields,
    )
    return change.start(begin, notes, yes=options.yes, dry_run=options.dry_run, group=first.group)


def _act(change: LiveChange, verb: str, options: ResizeOptions) -> int:
    """Carry out `status`, `resume` or `abort` on the resize that is in progress."""
    if (exit_code := change.unless_in_progress()) is not None:
        return exit_code
    view = change.view
    if verb == "abort":
        return change.start(machine.abort, (), yes=options.yes, dry_run=options.dry_run)
    if verb == "resume":
        recorded = machine.settings_of(view)
        first = change.ask_first(options, recorded) if recorded else FirstAnswers()
        settings = {**first.fields, **({"drains": False} if options.ignore_cordons else {})}
        begin, notes = (
            partial(machine.go_on, **settings) if settings else None,
            first.notes_for(dry_run=options.dry_run),
        )
        return change.start(begin, notes, yes=options.yes, dry_run=options.dry_run, group=first.group)
    return show_status(change)


def show_status(change: LiveChange) -> int:
    """Print what the change in progress is about, and its next step. Return the exit code."""
    view, decision = change.view, change.next_step()
    if isinstance(decision, WhichNodes):
        decision = decision.then(change.writer.list_if_allowed("nodes", ""))
    state, lines = "in progress", [f"resizing {view.ref.argument} to {change.machine.describe(view)}"]
    match decision:
        case Do(summary=summary) | Act(summary=summary):
            lines.append(f"next step: {summary}")
        case SwitchOver(leader=leader, target=target):
            lines.append(f"next step: switch over from {leader} to {target}")
        case Wait(with_hint=until):
            lines.append(f"waiting {until}")
        case Stop(reason=reason):
            state, lines = "stopped", [*lines, reason]
    if view.is_missing:
        state, lines = "stopped", [*lines, f"{view.ref.argument} does not exist, so lost pods are not replaced"]
    return change.end(state, "\n".join(lines), (), change.next_commands)
