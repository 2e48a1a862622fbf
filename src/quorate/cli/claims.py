"""quorate claims: which PersistentVolumeClaims nobody uses, whose they were, what they cost; and how to get rid of them."""

from collections.abc import Sequence

import click

from quorate.cli.options import (
    KubeOptions,
    all_namespaces,
    check_consent,
    kube_options,
    output_option,
    software_option,
    target_argument,
)
from quorate.cli.parsing import DURATION, command, flag, option, refuse_if
from quorate.kube.objects import name_of
from quorate.model.command import quorate
from quorate.report.output import progress

EPILOG = """\
Examples:
  quorate claims -A --price 0.10                 what nobody uses, and what it costs a month
  quorate claims mark data-db-2 --after 30d      note until when it is kept, for everybody to see
  quorate claims unmark data-db-2
  quorate claims backup data-db-2                take a VolumeSnapshot that outlives the claim
  quorate claims delete data-db-2                show what is lost, ask, back it up, delete it

A claim is deleted only by name, and only if nothing needs it. Volumes are never deleted directly.

Exit code: 0 done, 1 refused or stopped, 2 the cluster or the command line cannot be used.
"""
VERBS = ("mark", "unmark", "backup", "delete")


@command(EPILOG)
@target_argument(
    "[VERB] [NAME]...", "Claims; by default all that nobody uses. To change some, first mark, unmark, backup or delete."
)
@all_namespaces
@flag("--all", "everything", help="List those that are used, too.")
@option("--price", type=click.FloatRange(min=0), default=0, metavar="PRICE", help="What a GB costs a month, e.g. 0.10.")
@option("--after", type=DURATION, default="30d", help="With mark: how long the claim is kept.")
@flag("--no-backup", help="With delete: take no VolumeSnapshot before.")
@kube_options()
@flag("-y", "--yes", help="With delete: do not ask.")
@flag("--dry-run", help="With delete: only show what would be lost.")
@output_option("table", "json", "yaml", "csv")
@software_option
def claims(
    target: Sequence[str],
    kube: KubeOptions,
    everything: bool,
    price: float,
    after: int,
    no_backup: bool,
    yes: bool,
    dry_run: bool,
    output: str,
) -> int:
    """List the PersistentVolumeClaims that nobody uses, and mark, back up or delete them."""
    from quorate.change.claims import ClaimChange, read_inventory
    from quorate.change.claims_report import claims_formats
    from quorate.change.live import place_of
    from quorate.change.machine import RefusedError
    from quorate.change.run import MANAGER
    from quorate.model.claim_usage import claims_of
    from quorate.sources.cluster.writer import live_writer

    verb, *rest = target if target and target[0] in VERBS else ["", *target]
    wanted = [name.rpartition("/")[2] for name in rest]  # also pvc/NAME
    refuse_if(verb and not wanted, f"say which claims: {quorate('claims', verb, 'NAME...')}")
    refuse_if(wanted and kube.everywhere, "names are looked up in one namespace: use -n NAMESPACE instead of -A")
    refuse_if(dry_run and verb != "delete", "--dry-run is for: quorate claims delete NAME...")
    if verb == "delete" and not dry_run:
        check_consent(yes=yes, dry_run=False)
    writer, where = live_writer(kube.cluster, MANAGER), "" if kube.everywhere else kube.current_namespace
    with progress() as tell:
        tell(f"reading {kube.cluster.source}")
        seen = read_inventory(writer, where)
    found = claims_of(seen)
    if wanted:
        by_name = {name_of(c.obj): c for c in found}
        missing = ", ".join(name for name in wanted if name not in by_name)
        refuse_if(missing, f"no claim {missing} in namespace {where} ({quorate('claims', all=True, n=where)})")
        found = [by_name[name] for name in dict.fromkeys(wanted)]
    if not verb:
        claims_formats(seen, found, where, price, everything=everything or bool(wanted)).print(output)
        return 0
    change = ClaimChange(writer, seen, found, output)
    try:
        if verb == "backup":
            return change.back_up()
        if verb == "delete":
            return change.delete("" if yes else place_of(kube.cluster), with_backup=not no_backup, dry_run=dry_run)
        return change.mark(seen.now + after if verb == "mark" else None)
    except RefusedError as error:
        return change.end("refused", str(error))
