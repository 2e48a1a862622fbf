"""quorate snapshot: save a running world to a file, and restore it."""

from pathlib import Path
from typing import Annotated

import typer

from quorate.cli.errors import UsageError
from quorate.cli.help import Command, Group
from quorate.cli.old_options import with_current_names
from quorate.cli.parameters import Argument, Option
from quorate.cli.world_option import Kubeconfig

EPILOG = """\
Examples:
  quorate snapshot save before.snap                        save the running world
  quorate up --from before.snap                            start a world from it
  quorate snapshot restore before.snap --data-dir ./world  create a data folder from it, for quorate up --data-dir
"""


class CommandWithOldOptions(Command):
    rewrite = staticmethod(with_current_names)


app = typer.Typer(
    cls=Group,
    help="Save a simulated cluster (a world) to a file, and restore it.",
    no_args_is_help=True,
    rich_markup_mode=None,
    epilog=EPILOG,
)
File = Annotated[Path, Argument(help="The snapshot.", dir_okay=False)]


@app.command(cls=Command, epilog="Example:\n  quorate snapshot save before.snap")
def save(file: File, kubeconfig: Kubeconfig = None) -> None:
    """Save all objects of the running world, its revision, time and seed to one file (mode 0600)."""
    from quorate.simulator.server.snapshot import SnapshotError, unpack, write_snapshot
    from quorate.simulator.server.world_client import WorldClient, WorldError

    try:
        raw = WorldClient(kubeconfig).snapshot()
        snapshot_ = unpack(raw, "the response of the world")
        write_snapshot(file, raw)
    except (WorldError, SnapshotError) as error:
        raise UsageError(str(error)) from None
    print(f"Saved {len(snapshot_.objects)} objects at revision {snapshot_.revision} to {file}.")


@app.command(
    cls=CommandWithOldOptions,
    epilog="Example:\n  quorate snapshot restore before.snap --data-dir ./world && quorate up --data-dir ./world",
)
def restore(
    file: File,
    data_dir: Annotated[
        Path, Option(help="The data folder to create; it must not contain a world yet.", file_okay=False)
    ],
) -> None:
    """Create a data folder from a snapshot. (A running world cannot be restored: its clients have seen later changes.)"""
    from contextlib import closing

    from quorate.simulator.server.persistence import Persistence
    from quorate.simulator.server.persistence_file import DataError
    from quorate.simulator.server.snapshot import SnapshotError, read_snapshot

    try:
        saved = read_snapshot(file)
        with closing(Persistence(data_dir)) as persistence:
            persistence.import_versions(saved.versions(), saved.revision, saved.now, (saved.seed >> 32) + 1)
    except (SnapshotError, DataError) as error:
        raise UsageError(str(error)) from None
    print(
        f"Restored {len(saved.objects)} objects at revision {saved.revision} into {data_dir}; "
        f"start it with: quorate up --data-dir {data_dir}"
    )
