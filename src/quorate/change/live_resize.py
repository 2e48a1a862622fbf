"""`quorate resize`: start a change, or show, resume or abort the one in progress."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from functools import partial
from typing import Any

from quorate.change import adopt, guards, move_guards, permissions
from quorate.change import resize as machine
from quorate.change.live import LiveChange
from quorate.change.move import RSYNC, Move
from quorate.change.resize import check_drains, with_changes
from quorate.engine.first_answers import FirstAnswers, MemberOptions, check_group
from quorate.engine.group_view import GroupView
from quorate.engine.record import kind_of
from quorate.engine.restarts import HIDDEN_FILES
from quorate.engine.steps import Act, Do, RefusedError, Stop, SwitchOver, Wait, WhichNodes
from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.stateful_sets import PODS
from quorate.report.output import progress


@dataclass(frozen=True)
class ResizeOptions(MemberOptions):
    """The options of the command.

    storage   sizes, each with or without "TEMPLATE=" before it
    storage_class, zone   likewise classes, and zones with or without "POD="
    fields    new values of immutable fields of the spec
    volumes   (name, size, mount path) of further volumes
    adopt     the former name of the StatefulSet, or "TEMPLATE=PREFIX" for the PVCs of one claim template
    """

    storage: Sequence[str] = ()
    fields: dict[str, str] = field(default_factory=dict)
    volumes: Sequence[tuple[str, str, str]] = ()
    storage_class: Sequence[str] = ()
    zone: Sequence[str] = ()
    adopt: Sequence[str] = ()
    method: str = RSYNC
    copy_image: str | None = None
    discard_writes: Sequence[str] = ()
    keep_moved: bool = False
    claims_only: bool = False
    ignore_pdbs: bool = False
    ignore_simulation: bool = False
    committed: bool = False
    ignore_cordons: bool = False
    yes: bool = False
    dry_run: bool = False

    @property
    def of_move(self) -> dict[str, Any]:
        """The fields of the Move that were given, and may change while it is in progress."""
        given = {"image": self.copy_image, "discards": list(self.discard_writes), "keeps": self.keep_moved}
        return {name: value for name, value in given.items() if value} | (
            {"budgets": False} if self.ignore_pdbs else {}
        )


def run_resize(change: LiveChange, verb: str, options: ResizeOptions) -> int:
    """Start a resize, or carry out `verb` on the one in progress. Return the exit code. Raises QuorateError."""
    view, fields, claims_only = change.view, options.fields, options.claims_only
    if options.adopt or (verb and view.record is not None and kind_of(view.record) == adopt.KIND):
        return _adopt(change, verb, options)
    if verb:
        return _act(change, verb, options)
    if view.record is not None:
        return change.refuse_second()
    of_volumes = bool(options.storage or options.storage_class or options.zone)
    if not (of_volumes or fields or options.volumes):
        raise UsageError(
            "nothing to change: pass --storage SIZE, --storage-class CLASS, --zone ZONE, --field FIELD=VALUE or --add-claim"
        )
    try:
        otherwise = "if a full disk keeps it down, add --claims-only" if options.storage else ""
        obj = guards.check_set(
            view,
            needs_members=not claims_only,
            otherwise=otherwise,
            of_volumes=of_volumes,
            restarts=False,
            recreates=not claims_only,
        )
        sizes = guards.choose_sizes(view, obj, options.storage, claims_only=claims_only)
        classes = guards.by_template(view, obj, "--storage-class", options.storage_class)
        unmoved = guards.choose_fields(view, obj, fields)
        fields = unmoved | {template + machine.CLASS: name for template, name in classes.items()}
        nodes = change.writer.list_if_allowed("nodes", "")
        if options.zone:
            permissions.require(change.writer, "a move to another zone", "nodes", "list")
        zones = move_guards.choose_zones(view, options.zone, nodes)
        move = Move(classes, sizes, zones, options.method, **options.of_move)
        moves = [view.members[ordinal] for ordinal in move.pending(view)]
        if moves:
            permissions.require_volumes(change.writer, "a move to new volumes", dry_run=options.dry_run)
        else:
            guards.check_feasible(view, sizes)
            permissions.check_expansion(change.writer, view, sizes)
        guards.check_classes(change.writer, fields)
        added = guards.choose_volumes(view, obj, options.volumes) if options.volumes else []
        if HIDDEN_FILES not in options.ignore_problem:
            guards.check_hidden_files(obj, added)
        if added or moves:
            guards.check_set(view)
        if added and moves:
            raise RefusedError("--add-claim cannot be combined with a move: make one change after the other")
        if not claims_only:
            if not options.committed:
                how = "commit these fields there first, then add --committed"
                guards.check_committed(view, obj, with_changes(obj, sizes, fields, added)["spec"], how)
            guards.check_repository(view, obj)
        if not (added or moves or machine.is_needed(view, sizes, fields, claims_only)):
            return change.end("unneeded", f"{view.ref.argument} already has these values: nothing to change")
        if not claims_only and not options.ignore_cordons:
            check_drains(view, nodes)
        first = change.ask_first(options, pods=moves or None) if added or moves else FirstAnswers()
        lowest = next(iter(view.members.values()), None)
        check_group(view, first.group, options.ignore_problem, first=lowest if added else None)
        of_move, about_move = _plan_move(change, move, first.group, nodes) if moves else ({}, [])
    except RefusedError as error:
        return change.end("refused", str(error))
    notes = (
        *guards.notes_on_sizes(view, obj, sizes),
        *about_move,
        *guards.notes_on_fields(view, unmoved),
        *guards.notes_on_driver(view, obj, {} if moves else sizes),
        *guards.notes_on_owner(obj, is_immutable=not claims_only),
        *first.notes_for(dry_run=options.dry_run),
        *["after the last step the change can no longer be aborted"] * (not claims_only),
    )
    begin = partial(
        machine.begin,
        sizes=sizes,
        fields=fields,
        claims_only=claims_only,
        added=added,
        move=of_move,
        drains=not options.ignore_cordons,
        budgets=not options.ignore_pdbs,
        **first.fields,
    )
    return change.start(
        begin, notes, yes=options.yes, dry_run=options.dry_run, overrules=options.ignore_simulation, group=first.group
    )


def _plan_move(change: LiveChange, move: Move, group: GroupView, nodes: Sequence[Obj]) -> tuple[Obj, list[str]]:
    """Return what the record stores of a move, and the notes for its plan. Raises RefusedError."""
    view, moved = change.view, move_guards.read_moved(change.writer, change.view, move)
    if change.given.is_live:
        with progress() as report:
            report("measuring the data")
            moved = move_guards.measure(change.cluster, change.groups.members if group.status else None, moved)
    is_redundant = bool(group.status and group.status.can_lose)
    move = replace(move, is_redundant=is_redundant, snapshot_class=move_guards.snapshot_class(change.writer, moved))
    move_guards.check_move(view, move, moved, group)
    return asdict(move), [*move_guards.notes_on_move(view, move, moved, nodes)]


def _act(change: LiveChange, verb: str, options: ResizeOptions) -> int:
    """Carry out `status`, `resume` or `abort` on the resize that is in progress."""
    if (exit_code := change.unless_in_progress()) is not None:
        return exit_code
    view = change.view
    if strangers := [pod for pod in options.discard_writes if pod not in view.members.values()]:
        raise UsageError(f"--discard-writes {strangers[0]}: not a pod of {view.ref.argument}")
    if verb in ("abort", "resume"):
        recorded = machine.settings_of(view)
        first = change.ask_first(options, recorded) if recorded else FirstAnswers()
        settings = {**first.fields, **({"drains": False} if options.ignore_cordons else {})}
        settings |= {"budgets": False} if options.ignore_pdbs else {}
        settings |= {"aborting": True} if verb == "abort" else {}
        begin = partial(machine.go_on, of_move=options.of_move, **settings) if settings or options.of_move else None
        lost = (f"unless it is ready, {pod} loses what it has written since its move" for pod in options.discard_writes)
        notes = (*lost, *first.notes_for(dry_run=options.dry_run))
        return change.start(begin, notes, yes=options.yes, dry_run=options.dry_run, group=first.group)
    return show_status(change)


def _adopt(change: LiveChange, verb: str, options: ResizeOptions) -> int:
    """Start an adoption, or carry out `verb` on the one in progress."""
    change.machine, start = adopt.MACHINE, partial(change.start, yes=options.yes, dry_run=options.dry_run)
    if verb:
        return show_status(change) if verb == "status" else start(adopt.abort if verb == "abort" else None, ())
    if change.view.record is not None:
        return change.refuse_second()
    try:
        permissions.require_volumes(change.writer, "adopting PVCs", dry_run=options.dry_run)
        begin, notes = adopt.prepare(change.view, change.writer, options.adopt)
    except RefusedError as error:
        return change.end("refused", str(error))
    return start(begin, notes, overrules=options.ignore_simulation)


def with_operators_way(error: QuorateError, given: Input) -> QuorateError:
    """Return the error for a target that is no StatefulSet; if an operator creates its pods, that operator's way instead."""
    with suppress(QuorateError):
        pods = given.cluster.list(PODS, given.scope or "") if given.targets else []
        if way := next((guards.operators_way(pods, target.name) for target in given.targets), ""):
            return UsageError(way)
    return error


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
