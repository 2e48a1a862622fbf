"""quorate resize: larger volumes for a StatefulSet, and other fields that cannot be changed in place."""

from collections.abc import Sequence
from functools import partial

from quorate.cli.options import (
    KubeOptions,
    change_options,
    check_consent,
    silence_options,
    silencer_for,
    software_option,
    statefulset_name,
    target_argument,
)
from quorate.cli.parsing import Parsed, command, flag, is_positive_quantity, pair, refuse_if, repeatable

EPILOG = """\
Examples:
  quorate resize statefulset/db --storage 200Gi                  show the plan, ask, then do it step by step
  quorate resize sts/kafka --storage data=1Ti --storage log=50Gi -n prod
  quorate resize sts/db --storage 200Gi --claims-only            now, while a full disk keeps a member down
  quorate resize sts/db --set podManagementPolicy=Parallel       another immutable field
  quorate resize sts/db --add-claim wal=10Gi:/var/lib/wal        a further volume for each member, with a restart
  quorate resize sts/db                                          go on after an interruption
  quorate resize sts/db --abort                                  or go back

No pod is restarted, but for --add-claim. The change is tried in a copy of the cluster first; without --yes nothing is written
before you agree.

Exit code: 0 done (or planned, or needless), 1 refused or stopped, 2 the cluster or the command line cannot be used.
"""


def _size(text: str) -> str:
    if not is_positive_quantity(text.rpartition("=")[2]):
        raise ValueError("expected a size, e.g. 200Gi or data=200Gi")
    return text


def _volume(text: str) -> tuple[str, str, str]:
    name, _, rest = text.partition("=")
    size, _, path = rest.partition(":")
    if not name or not path.startswith("/"):
        raise ValueError("write it as NAME=SIZE:PATH, e.g. --add-claim wal=10Gi:/var/lib/wal")
    return name, _size(size), path


@command(EPILOG)
@target_argument("statefulset/NAME", "The StatefulSet.", required=True)
@repeatable(
    "--storage",
    type=Parsed("[TEMPLATE=]SIZE", _size),
    help="New size of its volumes; with several claim templates the name of one, too.",
)
@repeatable(
    "--set",
    "values",
    type=pair("FIELD=VALUE", "podManagementPolicy=Parallel"),
    help="Another immutable field: podManagementPolicy or serviceName.",
)
@repeatable(
    "--add-claim",
    "volumes",
    type=Parsed("NAME=SIZE:PATH", _volume),
    help="A further volume for each member; they restart one by one.",
)
@flag("--claims-only", help="Enlarge the present claims, and leave the StatefulSet as it is.")
@flag("--committed", help="The repository that Argo CD, Flux or another tool applies has the change already.")
@flag("--ignore-cordons", help="Nobody drains the cordoned nodes on which members run.")
@flag("--abort", help="Go back: the old fields again. Claims that have grown stay so.")
@silence_options
@change_options
@software_option
def resize(
    target: Sequence[str],
    storage: Sequence[str],
    values: Sequence[tuple[str, str]],
    volumes: Sequence[tuple[str, str, str]],
    claims_only: bool,
    committed: bool,
    ignore_cordons: bool,
    abort: bool,
    alertmanager: str | None,
    cluster_label: str | None,
    kube: KubeOptions,
    yes: bool,
    dry_run: bool,
    output: str,
) -> int:
    """Enlarge the volumes of a StatefulSet, or change another immutable field, without restarting a pod."""
    from quorate.change import guards
    from quorate.change import resize as machine
    from quorate.change.live import LiveChange
    from quorate.change.machine import RefusedError
    from quorate.change.resize import check_drains, with_changes

    check_consent(yes=yes, dry_run=dry_run)
    has_values = storage or values or volumes
    refuse_if(abort and (has_values or claims_only), "--abort takes no new values")
    refuse_if(volumes and claims_only, "--add-claim changes the StatefulSet: leave out --claims-only")
    name, fields = statefulset_name(target), {field.removeprefix("spec."): value for field, value in values}
    silencer = silencer_for(alertmanager, cluster_label, "quorate resize") if alertmanager else None
    change = LiveChange(kube.cluster, kube.namespace, name, machine.MACHINE, output, silencer)
    view = change.view
    if view.record is not None:
        first = machine.abort if abort else machine.ignore_drains if ignore_cordons else None
        return change.refuse_second() if has_values else change.go_on(first, yes=yes, dry_run=dry_run)
    if abort:
        return change.end("unneeded", f"no change of {view.ref.label} is under way")
    refuse_if(not has_values, "say what to change, e.g. --storage 200Gi")
    try:
        otherwise = "if a full disk keeps it down, add --claims-only" if storage else ""
        obj = guards.check_set(view, needs_members=not claims_only, otherwise=otherwise)
        sizes = guards.choose_sizes(view, obj, list(storage))
        guards.check_fields(view, obj, fields)
        added = guards.choose_volumes(view, obj, volumes) if volumes else []
        if not claims_only:
            if not committed:
                how = "change these fields there first, then add --committed"
                guards.check_committed(view, obj, with_changes(obj, sizes, fields, added)["spec"], how)
            guards.check_repository(view, obj)
        if not (added or machine.is_needed(view, sizes, fields, claims_only)):
            return change.end("unneeded", f"{view.ref.label} has this already: there is nothing to change")
        if not claims_only and not ignore_cordons:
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
        machine.begin, sizes=sizes, fields=fields, claims_only=claims_only, added=added, drains=not ignore_cordons
    )
    return change.start(begin, notes, yes=yes, dry_run=dry_run)
