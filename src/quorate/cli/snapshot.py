"""quorate snapshot: save a running world to a file, and restore it."""

from contextlib import closing
from pathlib import Path

from quorate.cli.options import WITH_OLD_NAMES, world_kubeconfig
from quorate.cli.parsing import FILE, FOLDER, argument, group, option
from quorate.model.command import quorate
from quorate.report.output import echo

EPILOG = """\
Examples:
  quorate snapshot save before.snap                        save the running world
  quorate up --from before.snap                            start a world from it
  quorate snapshot restore before.snap --data-dir ./world  create a data folder from it, for quorate up --data-dir
"""
snapshot_file = argument("file", type=FILE, help="The snapshot.")


@group(EPILOG, context_settings=WITH_OLD_NAMES)
def snapshot() -> None:
    """Save a simulated cluster (a world) to a file, and restore it."""


@snapshot.command(epilog="Example:\n  quorate snapshot save before.snap")
@snapshot_file
@world_kubeconfig
def save(file: Path, kubeconfig: Path | None) -> None:
    """Save all objects of the running world, its revision, time and seed to one file (mode 0600)."""
    from quorate.simulator.server.snapshots import unpack, write_snapshot
    from quorate.simulator.server.world_client import WorldClient

    raw = WorldClient(kubeconfig).snapshot()
    saved = unpack(raw, "the response of the world")
    write_snapshot(file, raw)
    echo(f"Saved {len(saved.objects)} objects at revision {saved.revision} to {file}.")


@snapshot.command(
    epilog="Example:\n  quorate snapshot restore before.snap --data-dir ./world && quorate up --data-dir ./world"
)
@snapshot_file
@option("--data-dir", type=FOLDER, required=True, help="The data folder to create; it must not contain a world yet.")
def restore(file: Path, data_dir: Path) -> None:
    """Create a data folder from a snapshot. (A running world cannot be restored: its clients have seen later changes.)"""
    from quorate.simulator.server.persistence import Persistence
    from quorate.simulator.server.snapshots import read_snapshot

    saved = read_snapshot(file)
    with closing(Persistence(data_dir)) as persistence:
        persistence.import_versions(saved.versions(), saved.revision, saved.now, (saved.seed >> 32) + 1)
    echo(
        f"Restored {len(saved.objects)} objects at revision {saved.revision} into {data_dir}; "
        f"start it with: {quorate('up').followed_by('--data-dir', str(data_dir))}"
    )
