"""quorate clock: the time of a running world."""

import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

import typer

from quorate.cli.errors import UsageError
from quorate.cli.help import Command, Group
from quorate.cli.parameters import Argument
from quorate.cli.world_option import Kubeconfig

EPILOG = """\
Examples:
  quorate clock advance 10m     ten minutes pass at once
  quorate clock show            print the world's time
"""

app = typer.Typer(
    cls=Group,
    help="Read or advance the clock of a simulated cluster (a world).",
    no_args_is_help=True,
    rich_markup_mode=None,
    epilog=EPILOG,
)


def _print_time(kubeconfig: Path | None, advance: str | None) -> None:
    from quorate.simulator.server.world_client import WorldClient, WorldError

    world = WorldClient(kubeconfig)
    try:
        clock = world.clock() if advance is None else world.advance(advance)
    except WorldError as error:
        raise UsageError(str(error)) from None
    print(clock["now"])
    if advance is not None and sys.stderr.isatty() and datetime.fromisoformat(clock["now"]) > datetime.now(UTC):
        print(
            "The cluster's clock is ahead of yours: kubectl get shows the right ages, but kubectl describe computes them with "
            "your clock, and shows <invalid>.",
            file=sys.stderr,
        )


@app.command(cls=Command, epilog="Example: quorate clock advance 10m")
def advance(
    by: Annotated[str, Argument(help="How much, e.g. 90s, 10m, 1h30m.", metavar="DURATION")],
    kubeconfig: Kubeconfig = None,
) -> None:
    """Advance the world's clock at once. Everything that is due until then happens now."""
    _print_time(kubeconfig, by)


@app.command(cls=Command, epilog="Example: quorate clock show")
def show(kubeconfig: Kubeconfig = None) -> None:
    """Print the world's time."""
    _print_time(kubeconfig, None)
