"""quorate drill: try on the live cluster what must work in an emergency."""

from collections.abc import Sequence

from quorate.cli.options import (
    KubeOptions,
    change_options,
    check_consent,
    software_option,
    statefulset_name,
    target_argument,
)
from quorate.cli.parsing import DURATION, flag, group, option, refuse_if, repeatable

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


@group("Example:\n  quorate drill restore statefulset/db -n prod   restore its newest backup beside it")
def drill() -> None:
    """Try on a live cluster what must work in an emergency."""


@drill.command(epilog=EPILOG)
@target_argument("[statefulset/NAME]", "The StatefulSet.")
@option(
    "--check-command", default="", help="A shell command that proves that the data is there, with $POD and $NAMESPACE."
)
@repeatable("--secret", metavar="NAME", help="A Secret to copy (repeatable); others are replaced by empty ones.")
@option("--deadline", type=DURATION, default="1h", help="How long each wait may take, and the check.")
@option("--test-image", help="Image with sh, nc and httpd, to test the isolation.")
@flag("--no-network-test", help="Restore without a test that this cluster enforces NetworkPolicies.")
@flag("--keep", help="Leave the restored member running, until --abort.")
@flag("--abort", help="Only remove what earlier drills have left.")
@flag("--list", "past", help="Show the results of earlier drills.")
@change_options
@software_option
def restore(
    target: Sequence[str],
    check_command: str,
    secret: tuple[str, ...],
    deadline: int,
    test_image: str | None,
    no_network_test: bool,
    keep: bool,
    abort: bool,
    past: bool,
    kube: KubeOptions,
    yes: bool,
    dry_run: bool,
    output: str,
) -> int:
    """Restore the newest backup of a StatefulSet beside it, check it, time it, and remove it again."""
    from quorate.change.restore_run import DrillOptions, RestoreDrill, show_results
    from quorate.change.restored_pod import TEST_IMAGE

    check_consent(yes=yes or abort or past, dry_run=dry_run)
    refuse_if(not target and not past, "say which StatefulSet: quorate drill restore statefulset/NAME")
    refuse_if(no_network_test and test_image, "--test-image and --no-network-test exclude each other")
    name = statefulset_name(target) if target else ""
    if past:
        return show_results(kube.cluster, kube.current_namespace, name, output)
    options = DrillOptions(check_command, secret, deadline, "" if no_network_test else test_image or TEST_IMAGE, keep)
    run = RestoreDrill(kube.cluster, kube.current_namespace, name, options, output)
    return run.clean_up() if abort else run.start(yes=yes, dry_run=dry_run)
