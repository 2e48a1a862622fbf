"""quorate down: stop worlds that quorate up serves."""

from typing import Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Argument, Option

EPILOG = """\
Examples:
  quorate down              the world of $KUBECONFIG, or the only one
  quorate down quorate-2    this one
  quorate down --all        all of yours
"""


def _complete_world(incomplete: str) -> list[str]:
    from quorate.simulator.server.running import running_worlds

    return [world.name for world in running_worlds() if world.name.startswith(incomplete)]


def down(
    name: Annotated[
        str | None, Argument(help="The world's name, as quorate up prints it.", autocompletion=_complete_world)
    ] = None,
    all: Annotated[bool, Option("--all", help="Stop all worlds of this user.")] = False,
) -> None:
    """Stop a simulated cluster that quorate up serves (a world), and wait until it has ended."""
    from quorate.simulator.server.kubeconfig import KubeconfigError
    from quorate.simulator.server.running import RunningWorldError, choose_world, running_worlds, stop

    if all and name is not None:
        raise UsageError("give a name or --all, not both")
    try:
        worlds = running_worlds()
        if not worlds and name is None:
            print("No world is running.")
            return
        for world in worlds if all else [choose_world(worlds, name)]:
            stop(world)
            print(f"{world.name} ({world.kubeconfig}) stopped.", flush=True)
    except (RunningWorldError, KubeconfigError) as error:
        raise UsageError(str(error)) from None
