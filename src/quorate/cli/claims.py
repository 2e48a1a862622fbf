"""quorate claims: list unused PVCs; mark, back up or delete them; test a restore."""

from typing import Any

import click

from quorate.cli.changes import EXIT_CODES, WithVerbs, change_options, example
from quorate.cli.inputs import input_options
from quorate.cli.options import check_consent, output_option
from quorate.cli.parsing import DURATION, flag, option, refuse_if, repeatable
from quorate.inputs.given import Input

EPILOG = f"""\
Examples:
  quorate claims -A --price 0.10
  quorate claims mark pvc/data-db-2 --keep-for 30d
  quorate claims backup pvc/data-db-2
  quorate claims delete pvc/data-db-2
  quorate claims delete pv/pvc-3f9c2a1e
  quorate claims restore-test statefulset/db

A PVC is deleted only by name, and only if nothing uses it. A PersistentVolume is deleted only if it is Released.

{EXIT_CODES}
"""
PVC = "pvc/data-db-2"
RESTORE_TEST = """\
Examples:
  quorate claims restore-test sts/db --secret db-password
  quorate claims restore-test sts/db \\
      --check-command 'kubectl exec $POD -- psql -U postgres -Atc \\
          "select 1 from orders limit 1" | grep -q 1'
  quorate claims restore-test --history -n prod
  quorate claims restore-test sts/db --clean-up

One pod starts from the newest VolumeSnapshot or Velero backup, in a temporary namespace without network access. The StatefulSet,
its PVCs and its backups are only read. The test fails if the restored volumes are empty. Let the check read your own data:
a new, empty database answers a ping too.

Exit codes: 0 restorable, or the pod starts if there is no check; 1 failed or refused; 2 error; 130 interrupted.
"""


@click.group(cls=WithVerbs, epilog=EPILOG)
@flag("--all", "everything", help="List PVCs that are in use too.")
@option("--price", type=click.FloatRange(min=0), default=0, metavar="PRICE", help="Cost per GB and month, e.g. 0.10.")
@output_option
@input_options
def claims(given: Input, everything: bool, price: float, output: str) -> int:
    """List unused PVCs, back them up or delete them, and test restores."""
    from quorate.change.claims import read_claims
    from quorate.change.claims_report import claims_formats

    seen, found = read_claims(given)
    return claims_formats(seen, found, given, price, everything=everything or bool(given.targets)).print(output)


@claims.command(epilog=example("claims", "mark", PVC))
@option("--keep-for", type=DURATION, default="30d", help="How long quorate refuses to delete the PVC.")
@change_options(asks=False)
def mark(given: Input, keep_for: int, yes: bool, dry_run: bool, output: str) -> int:
    """Annotate unused PVCs with the date after which they may be deleted."""
    from quorate.change.live_claims import ClaimChange

    return ClaimChange("mark", given, output, dry_run=dry_run).mark(keep_for)


@claims.command(epilog=example("claims", "unmark", PVC))
@change_options(asks=False)
def unmark(given: Input, yes: bool, dry_run: bool, output: str) -> int:
    """Remove the annotation of mark."""
    from quorate.change.live_claims import ClaimChange

    return ClaimChange("unmark", given, output, dry_run=dry_run).mark(None)


@claims.command(epilog=example("claims", "backup", PVC))
@change_options(asks=False)
def backup(given: Input, yes: bool, dry_run: bool, output: str) -> int:
    """Take a VolumeSnapshot of each PVC that survives its deletion."""
    from quorate.change.live_claims import ClaimChange

    return ClaimChange("backup", given, output, dry_run=dry_run).back_up()


@claims.command(epilog=example("claims", "delete", PVC))
@flag("--no-backup", help="Take no VolumeSnapshot first.")
@change_options()
def delete(given: Input, no_backup: bool, yes: bool, dry_run: bool, output: str) -> int:
    """Back up and delete unused PVCs, or delete Released volumes, after showing what is lost."""
    from quorate.change.claims import VOLUME
    from quorate.change.live_claims import ClaimChange, VolumeDeletion

    if any(target.kind == VOLUME for target in given.targets):
        return VolumeDeletion(given, output, dry_run=dry_run).delete(yes=yes)
    return ClaimChange("delete", given, output, dry_run=dry_run).delete(yes=yes, with_backup=not no_backup)


@claims.command("restore-test", epilog=RESTORE_TEST)
@option("--check-command", default="", help="Shell command that verifies the data of $POD in $NAMESPACE.")
@repeatable("--secret", "secrets", metavar="NAME", help="Copy this Secret (repeatable); others get dummy values.")
@option("--timeout", "deadline", type=DURATION, default="1h", help="How long to wait for each step.")
@option("--test-image", help="Image with sh, find, nc and httpd, to test isolation and look at the files.")
@flag("--no-network-test", hidden=True, help="Has no effect.")
@flag("--keep", help="Leave the restored pod running until --clean-up.")
@flag("--clean-up", help="Only delete what earlier tests have left.")
@flag("--history", help="Only show the results of earlier tests.")
@change_options(asks=False)
def restore_test(
    given: Input,
    test_image: str | None,
    no_network_test: bool,
    clean_up: bool,
    history: bool,
    yes: bool,
    dry_run: bool,
    output: str,
    **options: Any,
) -> int:
    """Restore the newest backup of a StatefulSet in isolation, verify it, and time it."""
    from quorate.change.restore_run import RestoreTestOptions, RestoreTestRun, history_formats
    from quorate.change.restored_pod import TEST_IMAGE

    refuse_if(history and clean_up, "--history cannot be used with --clean-up")
    if history:
        return history_formats(given).print(output)
    if not clean_up:
        check_consent(yes=yes, dry_run=dry_run)
    test = RestoreTestRun(given, RestoreTestOptions(test_image=test_image or TEST_IMAGE, **options), output)
    if no_network_test:
        test.printer.note(
            ["--no-network-test has no effect any more: a copy without isolation can join the live members"]
        )
    return test.clean_up(dry_run=dry_run) if clean_up else test.start(yes=yes, dry_run=dry_run)
