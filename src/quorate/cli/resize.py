"""quorate resize: larger volumes for a StatefulSet, and other fields that cannot be changed in place."""

import sys
from collections.abc import Sequence
from functools import partial
from typing import Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.alertmanager_option import AlertmanagerOption, ClusterLabelOption, silencer_for
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Argument, Option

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


def resize(
    target: Annotated[
        list[str],
        Argument(help="The StatefulSet.", metavar="statefulset/NAME", autocompletion=diagnose_complete.target),
    ],
    storage: Annotated[
        list[str] | None,
        Option(
            help="New size of its volumes; with several claim templates the name of one, too.",
            metavar="[TEMPLATE=]SIZE",
        ),
    ] = None,
    values: Annotated[
        list[str] | None,
        Option("--set", help="Another immutable field: podManagementPolicy or serviceName.", metavar="FIELD=VALUE"),
    ] = None,
    add_claim: Annotated[
        list[str] | None,
        Option(help="A further volume for each member; they restart one by one.", metavar="NAME=SIZE:PATH"),
    ] = None,
    claims_only: Annotated[
        bool, Option("--claims-only", help="Enlarge the present claims, and leave the StatefulSet as it is.")
    ] = False,
    committed: Annotated[
        bool,
        Option("--committed", help="The repository that Argo CD, Flux or another tool applies has the change already."),
    ] = False,
    ignore_cordons: Annotated[
        bool, Option("--ignore-cordons", help="Nobody drains the cordoned nodes on which members run.")
    ] = False,
    abort: Annotated[
        bool, Option("--abort", help="Go back: the old fields again. Claims that have grown stay so.")
    ] = False,
    alertmanager: AlertmanagerOption = "",
    cluster_label: ClusterLabelOption = None,
    namespace: Annotated[
        str | None,
        Option(
            "--namespace",
            "-n",
            help="Its namespace; by default the context's.",
            autocompletion=diagnose_complete.namespace,
        ),
    ] = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    yes: Annotated[bool, Option("--yes", "-y", help="Do not ask.")] = False,
    dry_run: Annotated[bool, Option("--dry-run", help="Only show the plan.")] = False,
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="text, json or yaml.",
            metavar="FORMAT",
            autocompletion=one_of("text", "json", "yaml"),
        ),
    ] = "text",
) -> None:
    """Enlarge the volumes of a StatefulSet, or change another immutable field, without restarting a pod."""
    from quorate.change import guards
    from quorate.change import resize as resize_machine
    from quorate.change.decision import RefusedError
    from quorate.change.drains import check_drains
    from quorate.change.replacement import with_changes
    from quorate.change.view import listed_if_allowed
    from quorate.cli.live_change import LiveChange, check_options, name_of, usage_errors
    from quorate.sources.cluster.connect import connect

    check_options(output, yes=yes, dry_run=dry_run)
    if abort and (storage or values or add_claim or claims_only):
        raise UsageError("--abort takes no new values")
    name, new_sizes, fields = name_of(target), _sizes(storage or ()), _fields(values or ())
    volumes = _volumes(add_claim or ())
    if volumes and claims_only:
        raise UsageError("--add-claim changes the StatefulSet: leave out --claims-only")
    silencer = silencer_for(alertmanager, cluster_label, "quorate resize") if alertmanager else None
    with usage_errors():
        change = LiveChange(connect(kubeconfig, context), namespace, name, resize_machine.MACHINE, output, silencer)
        view = change.view
        if view.record is not None:
            if new_sizes or fields or volumes:
                sys.exit(change.refuse_second())
            first = resize_machine.abort if abort else resize_machine.ignore_drains if ignore_cordons else None
            sys.exit(change.go_on(first, yes=yes, dry_run=dry_run))
        if abort:
            sys.exit(change.end("unneeded", f"no change of {view.ref.label} is under way"))
        if not new_sizes and not fields and not volumes:
            raise UsageError("say what to change, e.g. --storage 200Gi")
        try:
            otherwise = "if a full disk keeps it down, add --claims-only" if new_sizes else ""
            obj = guards.check_set(view, needs_members=not claims_only, otherwise=otherwise)
            sizes = guards.choose_sizes(view, obj, new_sizes)
            guards.check_fields(view, obj, fields)
            added = guards.choose_volumes(view, obj, volumes) if volumes else []
            if not claims_only:
                if not committed:
                    how = "change these fields there first, then add --committed"
                    guards.check_committed(view, obj, with_changes(obj, sizes, fields, added)["spec"], how)
                guards.check_repository(view, obj)
            is_needed = bool(added) or resize_machine.is_needed(view, sizes, fields, claims_only)
            if is_needed and not claims_only and not ignore_cordons:
                check_drains(view, listed_if_allowed(change.writer, "nodes", ""))
        except RefusedError as error:
            sys.exit(change.end("refused", str(error)))
        if not is_needed:
            sys.exit(change.end("unneeded", f"{view.ref.label} has this already: there is nothing to change"))
        notes = (
            *guards.notes_on_sizes(view, obj, sizes),
            *guards.notes_on_fields(view, fields),
            *guards.notes_on_driver(view, obj, sizes),
            *guards.notes_on_owner(obj),
        )
        begin = partial(
            resize_machine.begin,
            sizes=sizes,
            fields=fields,
            claims_only=claims_only,
            added=added,
            drains=not ignore_cordons,
        )
        sys.exit(change.start(begin, notes, yes=yes, dry_run=dry_run))


def _sizes(texts: Sequence[str]) -> list[str]:
    from quorate.kube import quantity

    for text in texts:
        try:
            valid = quantity.parse(text.rpartition("=")[2]) > 0
        except ValueError:
            valid = False
        if not valid:
            raise UsageError(f"--storage {text}: expected a size, e.g. --storage 200Gi or --storage data=200Gi")
    return list(texts)


def _volumes(texts: Sequence[str]) -> list[tuple[str, str, str]]:
    out = []
    for text in texts:
        name, _, rest = text.partition("=")
        size, _, path = rest.partition(":")
        if not name or not path.startswith("/"):
            raise UsageError(f"--add-claim {text}: write it as NAME=SIZE:PATH, e.g. --add-claim wal=10Gi:/var/lib/wal")
        _sizes([f"{name}={size}"])
        out.append((name, size, path))
    return out


def _fields(texts: Sequence[str]) -> dict[str, str]:
    out = {}
    for text in texts:
        name, sign, value = text.partition("=")
        if not sign or not name or not value:
            raise UsageError(f"--set {text}: write it as FIELD=VALUE, e.g. --set podManagementPolicy=Parallel")
        out[name.removeprefix("spec.")] = value
    return out
