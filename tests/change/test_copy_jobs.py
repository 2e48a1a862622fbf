"""The script of the copy Jobs, with a real rsync."""

import os
import shutil
import socket
import stat
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path

import pytest

from quorate.change.copy_jobs import COPY, SERVE

pytestmark = pytest.mark.skipif(not shutil.which("rsync"), reason="rsync is not installed")
NOBODY = 65534


class Volumes:
    """An old and a new volume. As in a pod, only root may change their top directories."""

    def __init__(self, folder: Path, user: int | None) -> None:
        self.folder, self.user, self.old, self.new = folder, user, folder / "old/data", folder / "new/data"
        self.env = {"PATH": os.environ["PATH"], "SOURCE": str(self.old.parent), "TARGET": str(self.new.parent)}
        self.start = partial(subprocess.Popen, user=user, group=user, cwd="/", text=True)
        for path, mode in ((folder, 0o755), (self.old, 0o775), (self.new, 0o777)):
            path.mkdir(parents=True, exist_ok=True)
            path.chmod(mode)

    def write(self, name: str, content: bytes) -> Path:
        (path := self.old / name).parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        for owned in {path, path.parent} - {self.old} if os.geteuid() == 0 else ():
            os.chown(owned, NOBODY, NOBODY)
        return path

    @contextmanager
    def served(self) -> Iterator[None]:
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        (scratch := self.folder / "scratch").mkdir()
        scratch.chmod(0o777)
        self.env |= {
            "SOURCE": f"rsync://quorate@127.0.0.1:{port}/old",
            "RSYNC_PASSWORD": "test",
            "TMPDIR": str(scratch),
        }
        command = ["sh", "-c", SERVE, self.old.parent, f"--port={port}", "--address=127.0.0.1"]
        with self.start(command, env=self.env) as daemon:
            try:
                while daemon.poll() is None:
                    with socket.socket() as probe:
                        if probe.connect_ex(("127.0.0.1", port)) == 0:
                            break
                    time.sleep(0.05)
                yield
            finally:
                daemon.kill()

    def copy(self, kind: str, limit: int = 0, **env: str) -> subprocess.CompletedProcess[str]:
        command = [
            "sh",
            "-c",
            COPY.replace("sync -f", "true"),
            "copy",
            f"data={limit}",
        ]  # It would flush the machine's disk.
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        with self.start(command, env={**self.env, "PASS": kind, **env}, **pipes) as copy:
            output = copy.communicate()
        return subprocess.CompletedProcess(command, copy.returncode, *output)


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


@pytest.mark.parametrize("is_remote", [False, True])
def test_the_final_copy_is_exact(volumes: Volumes, is_remote: bool) -> None:
    with volumes.served() if is_remote else nullcontext():
        check_exact(volumes)


def test_the_daemon_needs_the_password(volumes: Volumes) -> None:
    volumes.write("table", b"x")
    with volumes.served():
        assert "auth failed" in volumes.copy("first", RSYNC_PASSWORD="wrong").stderr
    assert not contents(volumes.new)


def check_exact(volumes: Volumes) -> None:
    page = volumes.write("base/page", b"a" * 8192)
    for name in ("#innodb_redo/log", ".hidden", "..dots", "with space", "gone", "base/gone", "lost+found/x"):
        volumes.write(name, name.encode())
    page.parent.chmod(0o700)
    os.link(page, volumes.old / "base/linked")
    volumes.write("empty", b"")
    for link in ("wal", "base/wal"):
        (volumes.old / link).symlink_to("/elsewhere/wal")
        if os.geteuid() == 0:
            os.lchown(volumes.old / link, NOBODY, NOBODY)
    if os.geteuid() == 0:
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
