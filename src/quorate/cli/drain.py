"""quorate drain: move the pods off nodes, with switchovers and one member of each group at a time."""

from typing import TYPE_CHECKING, Any

import click

from quorate.cli.changes import WithVerbs, change_options, member_options
from quorate.cli.inputs import input_options
from quorate.cli.options import output_option, prometheus_option
from quorate.cli.parsing import DURATION, TYPED, Parsed, combined, flag, option, refuse_if, repeatable, section
from quorate.inputs.given import Input

if TYPE_CHECKING:
    from quorate.change.live_drain import LiveDrain

EXIT_CODES = "Exit codes: 0 done or planned; 1 refused, or pods are left or would be; 2 error; 130 interrupted."
EPILOG = f"""\
Examples:
  quorate drain node-1 --dry-run
  quorate drain node-1 node-2 --ignore-daemonsets --timeout=20m
  quorate drain -l pool=old
  quorate drain node-1 --allow-pending
  quorate drain node-1 --check-command './in-sync $NAMESPACE $POD'
  quorate drain resume node-1

The drain is simulated first. Nothing is changed until you confirm the plan and every group can do without its pod. Then all
nodes are cordoned, and stay so. Leaders are switched over, and each evicted member must catch up before the next of its group.
No option of kubectl drain skips these checks. Replicated software whose members cannot be queried needs a check of yours, or
--no-exec.

{EXIT_CODES}
"""


def _label_selector(text: str) -> str:
    from quorate.kube import selectors

    selectors.parse(text)
    return text


kubectl_options = section(
    "As in kubectl drain",
    flag(
        "--delete-emptydir-data", help="Also evict pods that may lose data in emptyDir, ephemeral or hostPath volumes."
    ),
    flag("--force", help="Also evict pods without a controller. Nothing replaces them."),
    flag("--ignore-daemonsets", help="Leave the pods of DaemonSets: the default. With =false they block the drain."),
    option("--pod-selector", type=Parsed("selector", _label_selector), help="Evict only pods with these labels."),
    option("--grace-period", type=int, metavar="SECONDS", help="Time for each pod to stop; if negative, its own."),
    option(
        "--timeout", type=DURATION, help="Give up after this time; 0: never. By default after 10m without progress."
    ),
    flag("--disable-eviction", help="Delete the pods, which bypasses PodDisruptionBudgets."),
    option(
        "--skip-wait-for-delete-timeout",
        type=int,
        metavar="SECONDS",
        help="Do not wait for pods whose deletionTimestamp is older, as on a node that is down.",
    ),
    option("--chunk-size", type=click.IntRange(min=0), help="Objects in each page of a list; 0: all at once."),
)
drain_options = combined(
    flag("--allow-pending", help="Also evict pods that cannot start elsewhere, as for a reboot: one member per group."),
    flag("--ignore-simulation", help="Try evictions that the simulation rules out, e.g. with a node autoscaler."),
    option("--check-command", default="", help="Shell command that must succeed for each member $POD in $NAMESPACE."),
    repeatable("--check-query", metavar="PROMQL", help="Condition that must hold for each member $POD (repeatable)."),
    prometheus_option("for --check-query"),
    member_options,
    kubectl_options,
)


def _example(verb: str) -> str:
    return f"Example: quorate drain {verb} node-1\n\n{EXIT_CODES}"


@click.group(cls=WithVerbs, epilog=EPILOG)
@drain_options
@change_options()
def drain(given: Input, **options: Any) -> int:
    """Drain nodes: switch leaders over, and evict one member of each group at a time.

    Name the nodes, or select them with -l. The pods of all namespaces are evicted.
    """
    return _run(given, begins=True, **options)


@drain.command(epilog=_example("status"))
@output_option
@input_options
def status(given: Input, output: str) -> int:
    """Show the drain in progress, and what is left of it."""
    return _live(given, output).status()


@drain.command(epilog=_example("resume"))
@drain_options
@change_options()
def resume(given: Input, **options: Any) -> int:
    """Continue a drain. It keeps its options, and takes further ones. Pass its checks and --timeout again."""
    return _run(given, begins=False, **options)


@drain.command(epilog=_example("abort"))
@change_options()
def abort(given: Input, output: str, yes: bool, dry_run: bool) -> int:
    """Uncordon the nodes that the drain has cordoned. Evicted pods stay where they are."""
    return _live(given, output).abort(yes=yes, dry_run=dry_run)


def _was_typed(word: str) -> bool:
    return word in click.get_current_context().meta[TYPED]


def _run(given: Input, *, begins: bool, output: str, yes: bool, dry_run: bool, **options: Any) -> int:
    from quorate.change.drain import DrainOptions
    from quorate.engine.user_checks import CheckOptions

    checks = CheckOptions(options.pop("check_command"), options.pop("check_query"), given.prometheus)
    refuse_if(checks.check_query and not given.prometheus, "--check-query needs --prometheus URL")
    if (chunk_size := options.pop("chunk_size")) is not None:
        given.cluster.page_size = chunk_size
    options["ignore_daemonsets"] = not _was_typed("--ignore-daemonsets=false")
    options["server_dry_run"] = _was_typed("--dry-run=server")
    live = _live(given, output, begins=begins)
    start = live.begin if begins else live.resume
    return start(DrainOptions(**options), checks, yes=yes, dry_run=dry_run)


def _live(given: Input, output: str, *, begins: bool = False) -> "LiveDrain":
    from quorate.change.live_drain import LiveDrain
    from quorate.rehearse.api import placement_after_drain, read_state

    return LiveDrain(given, output, read_state, placement_after_drain, begins=begins)
