"""quorate resize: larger volumes for a StatefulSet, and other fields that cannot be changed in place."""

from collections.abc import Sequence
from typing import Any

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
    values: Sequence[tuple[str, str]],
    alertmanager: str | None,
    cluster_label: str | None,
    kube: KubeOptions,
    output: str,
    **given: Any,
) -> int:
    """Enlarge the volumes of a StatefulSet, or change another immutable field, without restarting a pod."""
    from quorate.change.live import LiveChange
    from quorate.change.live_resize import ResizeOptions, run_resize
    from quorate.change.resize import MACHINE

    options = ResizeOptions(fields={field.removeprefix("spec."): value for field, value in values}, **given)
    check_consent(yes=options.yes, dry_run=options.dry_run)
    refuse_if(options.abort and (options.has_values or options.claims_only), "--abort takes no new values")
    refuse_if(options.volumes and options.claims_only, "--add-claim changes the StatefulSet: leave out --claims-only")
    name = statefulset_name(target)
    silencer = silencer_for(alertmanager, cluster_label, "quorate resize") if alertmanager else None
    return run_resize(LiveChange(kube.cluster, kube.namespace, name, MACHINE, output, silencer), options)
