"""quorate drain: move the pods off nodes, with switchovers and one member of each group at a time."""

from typing import TYPE_CHECKING, Any

import click

from quorate.cli.changes import WithVerbs, change_options, member_options
from quorate.cli.inputs import input_options
from quorate.cli.options import output_option
from quorate.cli.parsing import DURATION, combined, flag, option
from quorate.inputs.given import Input

if TYPE_CHECKING:
    from quorate.change.live_drain import LiveDrain

EXIT_CODES = "Exit codes: 0 done or planned; 1 refused, or pods are left or would be; 2 error; 130 interrupted."
EPILOG = f"""\
Examples:
  quorate drain node-1 --dry-run
  quorate drain node-1 node-2 --delete-emptydir-data
  quorate drain -l pool=old
  quorate drain node-1 --allow-pending
  quorate drain resume node-1

The drain is simulated first, and nothing is changed until you confirm the plan. All nodes are cordoned, and stay so. Leaders are
switched over, and each evicted member must catch up before the next of its group. No pod is deleted or forced, and those of
DaemonSets stay.

{EXIT_CODES}
"""
drain_options = combined(
    flag(
        "--delete-emptydir-data", help="Also evict pods that lose the data in emptyDir, ephemeral or hostPath volumes."
    ),
    flag("--allow-pending", help="Also evict pods that cannot start elsewhere, as for a reboot: one member per group."),
    flag("--ignore-simulation", help="Try evictions that the simulation rules out, e.g. with a node autoscaler."),
    option("--timeout", type=DURATION, help="How long to wait without progress; by default 10m."),
    member_options,
)


def _example(verb: str) -> str:
    return f"Example: quorate drain {verb} node-1\n\n{EXIT_CODES}"


@click.group(cls=WithVerbs, epilog=EPILOG)
@drain_options
@change_options()
def drain(given: Input, output: str, yes: bool, dry_run: bool, **options: Any) -> int:
    """Drain nodes: switch leaders over, and evict one member of each group at a time."""
    from quorate.change.drain import DrainOptions

    return _live(given, output, begins=True).begin(DrainOptions(**options), yes=yes, dry_run=dry_run)


@drain.command(epilog=_example("status"))
@output_option
@input_options
def status(given: Input, output: str) -> int:
    """Show the drain in progress, and what is left of it."""
    return _live(given, output).status()


@drain.command(epilog=_example("resume"))
@drain_options
@change_options()
def resume(given: Input, output: str, yes: bool, dry_run: bool, **options: Any) -> int:
    """Continue a drain. It keeps its options, and takes further ones."""
    from quorate.change.drain import DrainOptions

    return _live(given, output).resume(DrainOptions(**options), yes=yes, dry_run=dry_run)


@drain.command(epilog=_example("abort"))
@change_options()
def abort(given: Input, output: str, yes: bool, dry_run: bool) -> int:
    """Uncordon the nodes that the drain has cordoned. Evicted pods stay where they are."""
    return _live(given, output).abort(yes=yes, dry_run=dry_run)


def _live(given: Input, output: str, *, begins: bool = False) -> "LiveDrain":
    from quorate.change.live_drain import LiveDrain
    from quorate.rehearse.api import placement_after_drain, read_state

    return LiveDrain(given, output, read_state, placement_after_drain, begins=begins)
