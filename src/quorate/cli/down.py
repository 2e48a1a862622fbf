"""quorate down: stop worlds that quorate up serves."""

from quorate.cli.options import Typed
from quorate.cli.parsing import argument, command, flag, refuse_if
from quorate.report.output import echo

EPILOG = """\
Examples:
  quorate down              the world of $KUBECONFIG, or the only one
  quorate down quorate-2    this one
  quorate down --all        all of yours
"""


def _worlds(_: Typed) -> list[str]:
    from quorate.simulator.server.running import running_worlds

    return [world.name for world in running_worlds()]


@command(EPILOG)
@argument("name", required=False, complete=_worlds, help="The world's name, as quorate up prints it.")
@flag("--all", help="Stop all worlds of this user.")
def down(name: str | None, all: bool) -> None:
    """Stop a simulated cluster that quorate up serves (a world), and wait until it has ended."""
    from quorate.simulator.server.running import choose_world, running_worlds, stop

    refuse_if(all and name is not None, "give a name or --all, not both")
    worlds = running_worlds()
    if not worlds and name is None:
        echo("No world is running.")
        return
    for world in worlds if all else [choose_world(worlds, name)]:
        stop(world)
        echo(f"{world.name} ({world.kubeconfig}) stopped.")
