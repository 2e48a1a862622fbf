"""The repository around the working directory, and the files that belong to all of it."""

import os
from pathlib import Path

from quorate.errors import UsageError


def folders_up_to_root() -> list[Path]:
    """Return the working directory and the folders above it, up to the root of its repository; outside of one, only itself."""
    folders = [Path.cwd(), *Path.cwd().parents]
    root = next((number for number, folder in enumerate(folders) if (folder / ".git").exists()), 0)
    return folders[: root + 1]


def refuse_links_out(*paths: str | Path | None) -> None:
    """Raise UsageError if a path in a repository leads out of it: a pull request can make a link of any path that CI names."""
    for path in filter(None, paths):
        root = next((folder for folder in Path(os.path.abspath(path)).parents if os.path.exists(folder / ".git")), None)
        if root and not (real := Path(os.path.realpath(path))).is_relative_to(root.resolve()):
            raise UsageError(f"{path} is a link out of the repository: if you mean {real}, give that path")


def find_upwards(name: str) -> Path | None:
    """Return the nearest file of this name, relative to the working directory."""
    found = (up for up, folder in enumerate(folders_up_to_root()) if (folder / name).is_file())
    return next((Path(*[".."] * up, name) for up in found), None)
