"""quorate claims: which PersistentVolumeClaims nobody uses, whose they were, what they cost; and how to get rid of them."""

import sys
from typing import Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Argument, Option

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
FORMATS = ("table", "json", "yaml", "csv")


def claims(
    names: Annotated[
        list[str] | None,
        Argument(
            help=f"Claims; by default all that nobody uses. To change some, first {', '.join(VERBS[:-1])} or {VERBS[-1]}.",
            metavar="[VERB] NAME",
            autocompletion=diagnose_complete.target,
        ),
    ] = None,
    all_namespaces: Annotated[bool, Option("--all-namespaces", "-A", help="In all namespaces.")] = False,
    everything: Annotated[bool, Option("--all", help="List those that are used, too.")] = False,
    price: Annotated[float, Option(help="What a GB costs a month, e.g. 0.10.", metavar="PRICE", min=0)] = 0,
    after: Annotated[str, Option(help="With mark: how long the claim is kept.")] = "30d",
    no_backup: Annotated[bool, Option("--no-backup", help="With delete: take no VolumeSnapshot before.")] = False,
    namespace: Annotated[
        str | None,
        Option(
            "--namespace",
            "-n",
            help="Their namespace; by default the context's.",
            autocompletion=diagnose_complete.namespace,
        ),
    ] = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    yes: Annotated[bool, Option("--yes", "-y", help="With delete: do not ask.")] = False,
    dry_run: Annotated[bool, Option("--dry-run", help="With delete: only show what would be lost.")] = False,
    output: Annotated[
        str,
        Option("--output", "-o", help="table, json, yaml or csv.", metavar="FORMAT", autocompletion=one_of(*FORMATS)),
    ] = "table",
) -> None:
    """List the PersistentVolumeClaims that nobody uses, and mark, back up or delete them."""
    from quorate.change.claims import claims_of, read_inventory
    from quorate.change.decision import RefusedError
    from quorate.change.run import MANAGER
    from quorate.cli.claims_change import ClaimChange
    from quorate.cli.claims_output import print_claims
    from quorate.cli.live_change import usage_errors
    from quorate.cli.progress import shown_progress
    from quorate.sources.cluster.api_writer import live_writer
    from quorate.sources.cluster.connect import connect

    verb, *rest = names if names and names[0] in VERBS else ["", *(names or ())]
    wanted = [name.rpartition("/")[2] for name in rest]  # also pvc/NAME
    check_format(output, FORMATS)
    if verb and not wanted:
        raise UsageError(f"say which claims: quorate claims {verb} NAME...")
    if wanted and all_namespaces:
        raise UsageError("names are looked up in one namespace: use -n NAMESPACE instead of -A")
    if dry_run and verb != "delete":
        raise UsageError("--dry-run is for: quorate claims delete NAME...")
    if verb == "delete" and not (yes or dry_run) and not sys.stdin.isatty():
        raise UsageError("this asks before it deletes anything, but there is no terminal: use --yes")
    kept_for = _duration(after)
    with usage_errors():
        cluster = connect(kubeconfig, context)
        writer, where = live_writer(cluster, MANAGER), "" if all_namespaces else namespace or cluster.namespace
        with shown_progress() as tell:
            tell(f"reading {cluster.source}")
            seen = read_inventory(writer, where)
        found = claims_of(seen)
        if wanted:
            by_name = {c.obj["metadata"]["name"]: c for c in found}
            if missing := [name for name in wanted if name not in by_name]:
                raise UsageError(
                    f"no claim {', '.join(missing)} in namespace {where} (quorate claims --all -n {where})"
                )
            found = [by_name[name] for name in dict.fromkeys(wanted)]
        if not verb:
            print_claims(seen, found, where, price, output, everything=everything or bool(wanted))
            return
        place = f"{cluster.source} (context {cluster.context})" if cluster.context else cluster.source
        change = ClaimChange(writer, seen, found, output)
        try:
            match verb:
                case "backup":
                    code = change.back_up()
                case "delete":
                    code = change.delete("" if yes else place, with_backup=not no_backup, dry_run=dry_run)
                case _:
                    code = change.mark(seen.now + kept_for if verb == "mark" else None)
        except RefusedError as error:
            code = change.end("refused", str(error))
        sys.exit(code)


def _duration(text: str) -> int:
    from quorate.kube.times import parse_duration

    try:
        return parse_duration(text)
    except ValueError as error:
        raise UsageError(f"--after: {error}") from None
