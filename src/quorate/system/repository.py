"""The repository around the working directory, and the files that belong to all of it."""

from pathlib import Path


def folders_up_to_root() -> list[Path]:
    """Return the working directory and the folders above it, up to the root of its repository; outside of one, only itself."""
    folders = [Path.cwd(), *Path.cwd().parents]
    root = next((number for number, folder in enumerate(folders) if (folder / ".git").exists()), 0)
    return folders[: root + 1]


def find_upwards(name: str) -> Path | None:
    """Return the nearest file of this name, relative to the working directory."""
    found = (up for up, folder in enumerate(folders_up_to_root()) if (folder / name).is_file())
    return next((Path(*[".."] * up, name) for up in found), None)
