"""quorate drill: try on the live cluster what must work in an emergency."""

import sys
from typing import Annotated

import typer

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.help import Command, Group
from quorate.cli.parameters import Argument, Option

app = typer.Typer(
    cls=Group,
    help="Try on a live cluster what must work in an emergency.",
    no_args_is_help=True,
    rich_markup_mode=None,
    epilog="Example:\n  quorate drill restore statefulset/db -n prod   restore its newest backup beside it",
)
EPILOG = """\
Examples:
  quorate drill restore statefulset/db -n prod --check-command 'kubectl exec $POD -n $NAMESPACE -- psql -U postgres -c "select 1"'
  quorate drill restore sts/db --secret db-password    the member needs this Secret to start
  quorate drill restore sts/db --abort                 remove what a killed drill has left
  quorate drill restore --list -n prod                 the results so far

The newest backup (VolumeSnapshot or Velero) comes up as one more member, in a namespace of its own that can reach nobody, and is
removed again. The StatefulSet, its claims and its backups are only read.

Exit code: 0 restorable (without a check: it starts), 1 failed or refused, 2 the cluster or the command line cannot be used.
"""


@app.callback()
def drill() -> None:
    """Try on a live cluster what must work in an emergency."""


@app.command(cls=Command, epilog=EPILOG)
def restore(
    target: Annotated[
        list[str] | None,
        Argument(help="The StatefulSet.", metavar="statefulset/NAME", autocompletion=diagnose_complete.target),
    ] = None,
    check_command: Annotated[
        str,
        Option(help="A shell command that proves that the data is there, with $POD and $NAMESPACE.", metavar="COMMAND"),
    ] = "",
    secret: Annotated[
        list[str] | None,
        Option(help="A Secret to copy (repeatable); others are replaced by empty ones.", metavar="NAME"),
    ] = None,
    deadline: Annotated[str, Option(help="How long each wait may take, and the check.")] = "1h",
    test_image: Annotated[
        str, Option(help="Image with sh, nc and httpd, to test the isolation.", metavar="IMAGE")
    ] = "",
    no_network_test: Annotated[
        bool, Option("--no-network-test", help="Restore without a test that this cluster enforces NetworkPolicies.")
    ] = False,
    keep: Annotated[bool, Option("--keep", help="Leave the restored member running, until --abort.")] = False,
    abort: Annotated[bool, Option("--abort", help="Only remove what earlier drills have left.")] = False,
    past: Annotated[bool, Option("--list", help="Show the results of earlier drills.")] = False,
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
    """Restore the newest backup of a StatefulSet beside it, check it, time it, and remove it again."""
    from quorate.change.isolation import TEST_IMAGE
    from quorate.cli.live_change import check_options, name_of, seconds, usage_errors
    from quorate.cli.restore_drill import DrillOptions, RestoreDrill, show_results
    from quorate.kube.clock import SECOND
    from quorate.sources.cluster.connect import connect

    check_options(output, yes=yes or abort or past, dry_run=dry_run)
    if not target and not past:
        raise UsageError("say which StatefulSet: quorate drill restore statefulset/NAME")
    if no_network_test and test_image:
        raise UsageError("--test-image and --no-network-test exclude each other")
    name = name_of(target) if target else ""
    image = "" if no_network_test else test_image or TEST_IMAGE
    options = DrillOptions(check_command, tuple(secret or ()), seconds("--deadline", deadline) * SECOND, image, keep)
    with usage_errors():
        cluster = connect(kubeconfig, context)
        if past:
            sys.exit(show_results(cluster, namespace or cluster.namespace, name, output))
        run = RestoreDrill(cluster, namespace or cluster.namespace, name, options, output)
        sys.exit(run.clean_up() if abort else run.start(yes=yes, dry_run=dry_run))
