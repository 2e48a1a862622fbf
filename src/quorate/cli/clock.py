"""quorate clock: the time of a running world."""

from datetime import UTC, datetime
from pathlib import Path

from quorate.cli.options import world_kubeconfig
from quorate.cli.parsing import argument, group
from quorate.report.output import echo, is_terminal

EPILOG = """\
Examples:
  quorate clock advance 10m     ten minutes pass at once
  quorate clock show            print the world's time
"""


@group(EPILOG)
def clock() -> None:
    """Read or advance the clock of a simulated cluster (a world)."""


@clock.command(epilog="Example: quorate clock advance 10m")
@argument("duration", help="How much, e.g. 90s, 10m, 1h30m.")
@world_kubeconfig
def advance(duration: str, kubeconfig: Path | None) -> None:
    """Advance the world's clock at once. Everything that is due until then happens now."""
    from quorate.simulator.server.world_client import WorldClient

    now = WorldClient(kubeconfig).advance(duration)["now"]
    echo(now)
    if is_terminal(err=True) and datetime.fromisoformat(now) > datetime.now(UTC):
        echo(
            "The cluster's clock is ahead of yours: kubectl get shows the right ages, but kubectl describe computes them with "
            "your clock, and shows <invalid>.",
            err=True,
        )


@clock.command(epilog="Example: quorate clock show")
@world_kubeconfig
def show(kubeconfig: Path | None) -> None:
    """Print the world's time."""
    from quorate.simulator.server.world_client import WorldClient

    echo(WorldClient(kubeconfig).clock()["now"])
