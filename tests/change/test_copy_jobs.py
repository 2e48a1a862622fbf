"""The script of the copy Jobs, with a real rsync."""

import os
import shutil
import stat
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorate.change.copy_jobs import COPY

pytestmark = pytest.mark.skipif(not shutil.which("rsync"), reason="rsync is not installed")
NOBODY = 65534


class Volumes:
    """An old and a new volume. As in a pod, only root may change their top directories."""

    def __init__(self, folder: Path, user: int | None) -> None:
        self.folder, self.user, self.old, self.new = folder, user, folder / "old/data", folder / "new/data"
        for path, mode in ((folder, 0o755), (self.old, 0o775), (self.new, 0o777)):
            path.mkdir(parents=True, exist_ok=True)
            path.chmod(mode)

    def write(self, name: str, content: bytes) -> Path:
        (path := self.old / name).parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        for owned in {path, path.parent} - {self.old} if os.geteuid() == 0 else ():
            os.chown(owned, NOBODY, NOBODY)
        return path

    def copy(self, kind: str, limit: int = 0) -> subprocess.CompletedProcess[str]:
        env = {"PATH": os.environ["PATH"], "PASS": kind, "SOURCE": str(self.old.parent), "TARGET": str(self.new.parent)}
        command = [
            "sh",
            "-c",
            COPY.replace("sync -f", "true"),
            "copy",
            f"data={limit}",
        ]  # It would flush the machine's disk.
        return subprocess.run(
            command, env=env, user=self.user, group=self.user, cwd="/", capture_output=True, text=True
        )


def contents(folder: Path) -> dict[str, tuple]:
    def of(path: Path) -> tuple:
        info = path.lstat()
        data = os.readlink(path) if path.is_symlink() else path.read_bytes() if path.is_file() else None
        return data, stat.S_IMODE(info.st_mode), info.st_uid, info.st_nlink if path.is_file() else 0

    return {str(path.relative_to(folder)): of(path) for path in folder.rglob("*") if "lost+found" not in path.parts}


@pytest.fixture(params=[None, NOBODY], ids=["own user", "the member's user"])
def volumes(request: pytest.FixtureRequest) -> Iterator[Volumes]:
    if request.param and os.geteuid():
        pytest.skip("only root can run a program as another user")
    with tempfile.TemporaryDirectory() as folder:
        yield Volumes(Path(folder), request.param)


def test_the_final_copy_is_exact(volumes: Volumes) -> None:
    page = volumes.write("base/page", b"a" * 8192)
    for name in ("#innodb_redo/log", ".hidden", "..dots", "with space", "gone", "base/gone", "lost+found/x"):
        volumes.write(name, name.encode())
    page.parent.chmod(0o700)
    os.link(page, volumes.old / "base/linked")
    (volumes.old / "base/wal").symlink_to("/elsewhere/wal")
    if os.geteuid() == 0:
        os.lchown(volumes.old / "base/wal", NOBODY, NOBODY)
        os.chown(volumes.old / "lost+found", 0, 0)
    (volumes.old / "lost+found").chmod(0o700)
    assert volumes.copy("first").returncode == 0

    times = page.stat()
    page.write_bytes(b"b" * 8192)
    os.utime(page, ns=(times.st_atime_ns, times.st_mtime_ns))  # as with writes through mmap
    (volumes.old / "gone").unlink()
    (volumes.old / "base/gone").unlink()
    done = volumes.copy("final")
    assert (done.returncode, done.stderr) == (0, "")
    assert contents(volumes.new) == contents(volumes.old)
    assert not (volumes.new / "lost+found").exists()


def test_an_empty_volume_is_copied(volumes: Volumes) -> None:
    assert [volumes.copy(kind).returncode for kind in ("prepare", "first", "final")] == [0, 0, 0]


@pytest.mark.parametrize("kind", ["first", "final"])
def test_data_that_leaves_no_room_fails(volumes: Volumes, kind: str) -> None:
    volumes.write("table", os.urandom(200 * 1024))
    done = volumes.copy(kind, limit=100)
    assert (done.returncode, done.stdout.partition(":")[0]) == (1, "the data does not fit")


@pytest.mark.parametrize("kind", ["first", "final"])
def test_a_file_that_cannot_be_read_fails(volumes: Volumes, kind: str) -> None:
    volumes.write("table", b"x").chmod(0)
    done = volumes.copy(kind)
    assert done.returncode == (23 if volumes.user or os.geteuid() else 0)
