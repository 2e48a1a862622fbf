"""`quorate resize`: start a change, or show, resume or abort the one in progress."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from quorate.change import guards
from quorate.change import resize as machine
from quorate.change.live import LiveChange
from quorate.change.machine import RefusedError
from quorate.change.resize import check_drains, with_changes
from quorate.errors import UsageError


@dataclass(frozen=True)
class ResizeOptions:
    """The options of the command.

    storage   sizes, each with or without "TEMPLATE=" before it
    fields    new values of immutable fields of the spec
    volumes   (name, size, mount path) of further volumes
    """

    storage: Sequence[str]
    fields: dict[str, str]
    volumes: Sequence[tuple[str, str, str]]
    claims_only: bool
    committed: bool
    ignore_cordons: bool
    abort: bool
    yes: bool
    dry_run: bool

    @property
    def has_values(self) -> bool:
        return bool(self.storage or self.fields or self.volumes)


def run_resize(change: LiveChange, options: ResizeOptions) -> int:
    """Return the exit code. Raises QuorateError."""
    view, fields, claims_only = change.view, options.fields, options.claims_only
    if view.record is not None:
        first = machine.abort if options.abort else machine.ignore_drains if options.ignore_cordons else None
        return (
            change.refuse_second()
            if options.has_values
            else change.go_on(first, yes=options.yes, dry_run=options.dry_run)
        )
    if options.abort:
        return change.end("unneeded", f"no change of {view.ref.argument} is under way")
    if not options.has_values:
        raise UsageError("say what to change, e.g. --storage 200Gi")
    try:
        otherwise = "if a full disk keeps it down, add --claims-only" if options.storage else ""
        obj = guards.check_set(view, needs_members=not claims_only, otherwise=otherwise)
        sizes = guards.choose_sizes(view, obj, list(options.storage))
        guards.check_fields(view, obj, fields)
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
    except RefusedError as error:
        return change.end("refused", str(error))
    notes = (
        *guards.notes_on_sizes(view, obj, sizes),
        *guards.notes_on_fields(view, fields),
        *guards.notes_on_driver(view, obj, sizes),
        *guards.notes_on_owner(obj),
    )
    begin = partial(
        machine.begin,
        sizes=sizes,
        fields=fields,
        claims_only=claims_only,
        added=added,
        drains=not options.ignore_cordons,
    )
    return change.start(begin, notes, yes=options.yes, dry_run=options.dry_run)
