"""quorate resize: expand, shrink or move the volumes of a StatefulSet, or change another immutable field."""

import re
from collections.abc import Sequence
from typing import Any

import click

from quorate.cli.changes import EXIT_CODES, WithVerbs, change_options, example, ignore_simulation, member_options
from quorate.cli.inputs import input_options
from quorate.cli.options import kubernetes_option, output_option, silence_options, silencer_for
from quorate.cli.parsing import OneOf, Parsed, combined, flag, is_positive_quantity, option, pair, refuse_if, repeatable
from quorate.inputs.given import Input

EPILOG = f"""\
Examples:
  quorate resize sts/db --storage 200Gi
  quorate resize sts/kafka --storage data=1Ti --storage log=50Gi
  quorate resize sts/db --storage 200Gi --claims-only
  quorate resize sts/db --storage-class fast
  quorate resize sts/db --zone db-2=eu-west-1c
  quorate resize sts/db --field podManagementPolicy=Parallel
  quorate resize sts/db --add-claim wal=10Gi:/var/lib/wal
  quorate resize sts/etcd --replicas 3
  quorate resize sts/shop-db --adopt db
  quorate resize resume sts/db

Volumes grow without a restart. For another class, a smaller size or another zone, the data is copied to new volumes, one member
at a time and the leader last; the old volumes are kept. The change is simulated first, and nothing is changed until you confirm
the plan. With manifests or a dump as input, it is only simulated.

{EXIT_CODES}
"""
CHANGES = ("storage", "storage_class", "zone", "volumes", "claims_only", "replicas", "adopt")
ignore_cordons = flag("--ignore-cordons", help="Continue although pods run on cordoned nodes.")
move_options = combined(
    option(
        "--copy-image",
        metavar="IMAGE",
        help="The image of the copy Jobs, with sh and rsync; by default instrumentisto/rsync-ssh.",
    ),
    flag("--ignore-pdbs", help="Stop or restart a member even if a PodDisruptionBudget allows no disruption."),
)


class Resize(WithVerbs):
    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Without a chart, --set cannot be Helm's, and is taken for --field."""
        if not any(word.partition("=")[0] == "--chart" for word in args):
            args = [re.sub("^--set(?==|$)", "--field", word) for word in args]
        return super().parse_args(ctx, args)


def _size(text: str) -> str:
    if not is_positive_quantity(text.rpartition("=")[2]):
        raise ValueError("expected a size, e.g. 200Gi or data=200Gi")
    return text


def _replicas(text: str) -> tuple[str, int]:
    """As in `rehearse`, the name of the StatefulSet may come first."""
    name, _, number = text.rpartition("=")
    if not re.fullmatch("[1-9][0-9]{0,3}", number):
        raise ValueError("expected a number from 1 to 9999; to stop all pods, use kubectl scale")
    return name, int(number)


def _volume(text: str) -> tuple[str, str, str]:
    name, _, rest = text.partition("=")
    size, _, path = rest.partition(":")
    if not name or not path.startswith("/"):
        raise ValueError("expected NAME=SIZE:PATH, e.g. --add-claim wal=10Gi:/var/lib/wal")
    return name, _size(size), path


@click.group(cls=Resize, epilog=EPILOG)
@repeatable(
    "--storage", type=Parsed("[TEMPLATE=]SIZE", _size), help="New size of the volumes of a volumeClaimTemplate."
)
@repeatable("--storage-class", metavar="[TEMPLATE=]CLASS", help="Move the data to volumes of this StorageClass.")
@repeatable("--zone", metavar="[POD=]ZONE", help="Move all members, or one, to volumes in this zone.")
@option(
    "--method",
    type=OneOf("method", "rsync", "clone", "snapshot", "rebuild"),
    default="rsync",
    help="How new volumes are filled: by rsync, from a CSI clone or snapshot before rsync, or by the software's replication.",
)
@move_options
@flag("--claims-only", help="Expand only the existing PVCs. Works while a full disk keeps a pod down.")
@repeatable(
    "--field",
    type=pair("FIELD=VALUE", "podManagementPolicy=Parallel"),
    help="Change podManagementPolicy, serviceName or [TEMPLATE.]storageClassName for new PVCs.",
)
@repeatable(
    "--add-claim",
    "volumes",
    type=Parsed("NAME=SIZE:PATH", _volume),
    help="Add a volumeClaimTemplate. Pods restart one at a time.",
)
@click.option(
    "--replicas", type=Parsed("[NAME=]N", _replicas), help="New number of members. They join or leave one at a time."
)
@repeatable(
    "--adopt",
    metavar="OLD|TEMPLATE=PREFIX",
    help="After a rename, take the volumes of the former StatefulSet OLD, or of the PVCs PREFIX-N. All pods stop together.",
)
@flag("--committed", help="Argo CD or Flux applies the change. Commit it first; with --replicas, when asked.")
@ignore_cordons
@member_options
@silence_options
@ignore_simulation
@kubernetes_option
@change_options()
def resize(field: Sequence[tuple[str, str]], **options: Any) -> int:
    """Expand or shrink the volumes of a StatefulSet, move them to another class or zone, or change an immutable field."""
    refuse_if(
        options["claims_only"] and (options["volumes"] or options["storage_class"] or options["zone"] or field),
        "--claims-only leaves the StatefulSet unchanged: it cannot be used with --add-claim, --field, --storage-class or --zone",
    )
    changes = {name for name in CHANGES if options[name]}
    for alone in sorted(changes & {"replicas", "adopt"}):
        refuse_if(
            field or changes != {alone}, f"--{alone} cannot be combined with another change: make one after the other"
        )
    return _run("", fields={name.removeprefix("spec."): value for name, value in field}, **options)


@resize.command(epilog=example("resize", "status"))
@output_option
@input_options
def status(**options: Any) -> int:
    """Show the resize in progress, and its next step."""
    return _run("status", **options)


@resize.command(epilog=example("resize", "resume"))
@ignore_cordons
@move_options
@member_options
@silence_options
@change_options()
def resume(**options: Any) -> int:
    """Continue an interrupted resize."""
    return _run("resume", **options)


@resize.command(epilog=example("resize", "abort"))
@flag("--keep-moved", help="Leave the members that have moved on their new volumes.")
@repeatable(
    "--discard-writes",
    metavar="POD",
    help="Give this moved pod, which is not ready, its old volume without what was written since.",
)
@move_options
@member_options
@silence_options
@change_options()
def abort(**options: Any) -> int:
    """Restore the old fields, and copy moved members back. Expanded PVCs keep their size."""
    return _run("abort", **options)


def _run(verb: str, given: Input, output: str, cluster_label: str | None = None, **options: Any) -> int:
    from quorate.change.live import LiveChange
    from quorate.change.live_resize import ResizeOptions, run_resize, with_operators_way
    from quorate.change.resize import MACHINE
    from quorate.change.scale.command import run_scale
    from quorate.change.scale.steps import KIND
    from quorate.engine.record import kind_of
    from quorate.errors import UsageError
    from quorate.model.target import TargetError

    silencer = silencer_for(given.alertmanager, cluster_label, "quorate resize") if given.alertmanager else None
    try:
        change = LiveChange(given, MACHINE, output, silencer)
    except (UsageError, TargetError) as error:
        is_of_volumes = any(options.get(name) for name in ("storage", "storage_class", "zone"))
        raise (with_operators_way(error, given) if is_of_volumes else error) from None
    name, replicas = options.pop("replicas", None) or ("", 0)
    refuse_if(
        name not in ("", change.view.name), f"--replicas names {name}, but the target is {change.view.ref.argument}"
    )
    if replicas or (verb and change.view.record is not None and kind_of(change.view.record) == KIND):
        return change.handle(lambda: run_scale(change, verb, replicas, ResizeOptions(**options)))
    return change.handle(lambda: run_resize(change, verb, ResizeOptions(**options)))
