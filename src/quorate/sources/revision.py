"""The files of a Git revision, copied to a folder.

Only Git's plumbing runs, and only to read: the work tree and the index stay as they are, and no hook, filter or transport starts.
"""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

from quorate.errors import UsageError
from quorate.model.command import Command
from quorate.sources.manifests.programs import locate
from quorate.system.program_log import log_start

SETTINGS = ("-c", "core.fsmonitor=false", "-c", "protocol.allow=never")
"""The first could name a program. The second keeps a partial clone from fetching."""
LINK, SUBMODULE = "120000", "160000"
FILTERED = (b"version https://git-lfs", b"\0GITCRYPT")
"""How the blobs begin that a filter turns into the real files."""


class GitError(UsageError):
    """Git has failed. The message is the first line of its own."""


def base_commit(root: Path, revision: str) -> tuple[str, str]:
    """Return (the commit at which HEAD has left the revision, a warning or ""). Raises UsageError.

    That merge base is what a pull request is compared with: later commits of the revision are not part of the change.
    """
    _git(root, "rev-parse", "--git-dir")
    if not (commit := commit_of(root, revision)):
        fetch = Command(("git", "fetch", "origin", "--", f"{revision.removeprefix('origin/')}"))
        raise UsageError(f"--base {revision}: no such revision, file or folder. A shallow clone may lack it: {fetch}")
    with suppress(GitError):
        return _git(root, "merge-base", commit, "HEAD").strip(), ""
    return commit, (
        f"{revision} and HEAD have no common commit here, as in a shallow clone: "
        f"commits that only {revision} has count as reverted. To avoid that: git fetch --unshallow"
    )


def commit_of(root: Path, revision: str) -> str:
    """Return the commit with this name; "" if there is none. CI often has a branch only as that of the remote."""
    for name in (revision, f"origin/{revision}"):
        with suppress(GitError):
            return _git(root, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}").strip()
    return ""


def is_ignored(root: Path, path: str) -> bool:
    """Whether .gitignore keeps this file out of the repository."""
    with suppress(GitError):
        return bool(_git(root, "check-ignore", "--", os.path.realpath(path)))
    return False


def copy_commit(root: Path, commit: str, to: Path) -> None:
    """Write the files of a commit, with those of its submodules that are checked out. Raises UsageError."""
    index = {path: (tag, blob) for (tag, _, blob, _), path in _entries(root, "ls-files", "-stz")}
    entries = [
        (mode, blob, path)
        for (mode, _, blob), path in _entries(root, "ls-tree", "-rz", commit)
        if _is_wanted(path) and index.get(path, ("", ""))[0] != "S"  # a sparse checkout has not removed what it lacks
    ]
    for folder in {to / ".git", *((to / path).parent for _, _, path in entries)}:
        folder.mkdir(parents=True, exist_ok=True)  # before any link exists, so that no file is written through one
    with suppress(OSError):
        shutil.copyfile(root / ".git" / "config", to / ".git" / "config")  # its remotes say which URLs mean this one
    files = [entry for entry in entries if entry[0] != SUBMODULE]
    for (mode, blob, path), content in zip(files, _contents(root, [blob for _, blob, _ in files]), strict=True):
        if os.path.lexists(to / path):  # names that differ only in case
            continue
        if mode == LINK:
            (to / path).symlink_to(os.fsdecode(content))
        elif content.startswith(FILTERED) and index.get(path, ("", ""))[1] == blob and (root / path).is_file():
            shutil.copyfile(root / path, to / path, follow_symlinks=False)
        else:
            (to / path).write_bytes(content)
    for mode, blob, path in entries:
        if mode == SUBMODULE and (root / path / ".git").exists() and not os.path.lexists(to / path):
            copy_commit(root / path, blob, to / path)
        elif Path(path).name == "Chart.yaml":
            _copy_dependencies((root / path).parent, (to / path).parent)


def _is_wanted(path: str) -> bool:
    """A crafted tree can have any name. Without .gitignore, the readers see all that was committed."""
    return {"", "..", ".git", ".gitignore"}.isdisjoint(path.lower().replace("\\", "/").split("/"))


def _copy_dependencies(chart: Path, to: Path) -> None:
    """`helm dependency build` leaves archives that are seldom committed. They fit the old chart if its lock is the same."""
    with suppress(OSError):
        if (chart / "Chart.lock").read_bytes() == (to / "Chart.lock").read_bytes():
            shutil.copytree(chart / "charts", to / "charts", symlinks=True, ignore=_all_but_archives)


def _all_but_archives(_: str, names: list[str]) -> list[str]:
    return [name for name in names if not name.endswith(".tgz")]


def _entries(root: Path, *arguments: str) -> Iterator[tuple[list[str], str]]:
    """Yield (the fields before the tab, the path) of a listing."""
    for line in filter(None, _git(root, *arguments).split("\0")):
        fields, _, path = line.partition("\t")
        yield fields.split(), path


def _contents(root: Path, blobs: list[str]) -> Iterator[bytes]:
    with TemporaryFile() as output:
        _git(root, "cat-file", "--batch", given="".join(f"{blob}\n" for blob in blobs), output=output)
        output.seek(0)
        for blob in blobs:
            if not (size := output.readline().split()[-1]).isdigit():
                raise GitError(f"git: this partial clone lacks the file {blob[:12]} of the base")
            yield output.read(int(size) + 1)[:-1]


def _git(root: Path, *arguments: str, given: str = "", output: IO[bytes] | int = subprocess.PIPE) -> str:
    """Return what Git prints. Raises GitError."""
    # Within a hook, variables such as GIT_DIR would select another repository.
    kept = {key: value for key, value in os.environ.items() if not key.startswith("GIT_") or "CONFIG" in key}
    log_exit = log_start("git", *arguments)
    done = subprocess.run(
        [locate("git"), "-C", str(root), *SETTINGS, *arguments],
        input=given.encode(),
        stdout=output,
        stderr=subprocess.PIPE,
        env=kept | {"GIT_OPTIONAL_LOCKS": "0", "GIT_NO_LAZY_FETCH": "1", "GIT_ALLOW_PROTOCOL": ""},
        check=False,
    )
    log_exit(done.returncode)
    if done.returncode:
        raise GitError(f"git {arguments[0]}: " + done.stderr.decode(errors="replace").strip().partition("\n")[0])
    return os.fsdecode(done.stdout or b"")
