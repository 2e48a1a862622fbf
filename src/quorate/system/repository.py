"""The repository around the working directory, and the files that belong to all of it."""

import os
from collections.abc import Sequence
from pathlib import Path

from quorate.errors import UsageError


def folders_up_to_root(start: Path = Path()) -> list[Path]:
    """Return a folder and those above it, up to the root of its repository; outside of one, only itself."""
    folders = [start.resolve(), *start.resolve().parents]
    root = next((number for number, folder in enumerate(folders) if (folder / ".git").exists()), 0)
    return folders[: root + 1]


def refuse_links_out(*paths: str | Path | None) -> None:
    """Raise UsageError if a path in a repository leads out of it: a pull request can turn any path that CI uses into a link."""
    for path in (path for path in paths if path):
        root = next((folder for folder in Path(os.path.abspath(path)).parents if os.path.exists(folder / ".git")), None)
        if root and not (real := Path(os.path.realpath(path))).is_relative_to(root.resolve()):
            raise UsageError(f"{path} is a symlink to outside the repository: if you mean {real}, give that path")


def find_upwards(name: str, paths: Sequence[str] = ()) -> Path | None:
    """Return the nearest file of this name from the working directory, else from the only one of `paths`.

    The latter is untrusted, so links are ignored there.
    """
    own = [folder / name for folder in folders_up_to_root()]
    if len(paths) == 1 and os.path.isdir(paths[0]):
        own += (file for folder in folders_up_to_root(Path(paths[0])) if not (file := folder / name).is_symlink())
    return next((Path(os.path.relpath(file)) for file in own if file.is_file()), None)
