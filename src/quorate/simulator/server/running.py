"""The simulated clusters of this user that `quorate sim up` serves now: NAME.json for each, in a folder for state.

A process holds the lock of its NAME.lock as long as it lives: without a lock, the file is one that a killed process has left.
"""

import getpass
import json
import os
import platform
import signal
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import asdict, dataclass
from itertools import count
from pathlib import Path

from quorate.errors import QuorateError
from quorate.simulator.server.kubeconfig import KubeconfigError, current_world, foreign_names, remove_world
from quorate.system.files import try_lock

DEFAULT_NAME = "quorate"
STOP_TIMEOUT = 30.0
"""Seconds that a cluster may take to stop."""

LOCK_TIMEOUT = 10.0
"""Seconds to wait for other processes that read or change the folder."""


class RunningWorldError(QuorateError):
    """No cluster has this name, or it does not stop. The message says what to do."""


@dataclass(frozen=True, slots=True)
class RunningWorld:
    """A served cluster. `name` is also that of its context in `kubeconfig`; `pid` is valid on `host`."""

    name: str
    pid: int
    host: str
    kubeconfig: str


def state_folder() -> Path:
    """Return the folder for state, created if necessary: $XDG_STATE_HOME/quorate, or a temporary one if that is read-only."""
    state = os.environ.get("XDG_STATE_HOME") or Path("~/.local/state").expanduser()
    folder = Path(state) / "quorate"
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if os.access(folder, os.W_OK):
            return folder
    except (OSError, RuntimeError):
        pass
    folder = Path(tempfile.gettempdir()) / f"quorate-{getpass.getuser()}"
    folder.mkdir(mode=0o700, exist_ok=True)
    if hasattr(os, "getuid") and folder.stat().st_uid != os.getuid():  # another user's trap
        raise RunningWorldError(f"{folder} belongs to another user: set XDG_STATE_HOME to a folder of yours")
    return folder


def running_worlds() -> list[RunningWorld]:
    """Return the running clusters by name."""
    with _locked_folder() as folder:
        return [world for world, alive in _worlds(folder) if alive]


@contextmanager
def registered(kubeconfig: Path | None) -> Iterator[RunningWorld]:
    """Register this process as a cluster under a free name: quorate, quorate-2, ...

    `kubeconfig` None: quorate.kubeconfig in the current folder, or NAME.kubeconfig if a running cluster uses that.
    Raises KubeconfigError.
    """
    with _locked_folder() as folder:
        worlds = _worlds(folder)
        running = {world.name: world for world, alive in worlds if alive}
        for world, alive in worlds:
            if not alive:
                _clean_up(folder, world)
        default = Path(f"{DEFAULT_NAME}.kubeconfig").resolve()
        if kubeconfig is None and str(default) not in {world.kubeconfig for world in running.values()}:
            kubeconfig = default
        taken = running.keys() | (foreign_names(kubeconfig) if kubeconfig is not None else set())
        name = next(name for name in _names() if name not in taken)
        path = (kubeconfig or Path(f"{name}.kubeconfig")).resolve()
        world = RunningWorld(name, os.getpid(), platform.node(), str(path))
        lock = (folder / f"{name}.lock").open("w")
        try_lock(lock.fileno())
        file = folder / f"{name}.json"
        file.write_text(json.dumps(asdict(world)), encoding="utf-8")
    with closing(lock):
        try:
            yield world
        finally:
            with _locked_folder():
                file.unlink(missing_ok=True)


def choose_world(worlds: list[RunningWorld], name: str | None, kubeconfig: Path | None = None) -> RunningWorld:
    """Return the cluster with this name or kubeconfig; by default that of $KUBECONFIG, ./quorate.kubeconfig, or the only one.

    If the cluster of a kubeconfig has stopped, no other one is chosen. Raises RunningWorldError, KubeconfigError.
    """
    if not worlds:
        raise RunningWorldError("no simulated cluster is running: start one with quorate sim up")
    names = ", ".join(f"{world.name} ({world.kubeconfig})" for world in worlds)
    by_context = {(world.kubeconfig, world.name): world for world in worlds}
    if name is not None or kubeconfig is not None:
        if kubeconfig is not None:
            found = by_context.get((str(kubeconfig.resolve()), current_world(kubeconfig, name) or ""))
        else:
            found = next((world for world in worlds if world.name == name), None)
        if found is None:
            raise RunningWorldError(f"{name or kubeconfig} is not a running simulated cluster. Running: {names}")
        return found
    configured = kubeconfig_variable()
    ended = [path for path in configured if not path.exists()]  # a cluster removes its file when it stops
    for path in (*configured, Path(f"{DEFAULT_NAME}.kubeconfig")):
        if path.exists() and (context := current_world(path)) is not None:
            if (found := by_context.get((str(path.resolve()), context))) is not None:
                return found
            ended.append(path)
            break
    if ended:
        raise RunningWorldError(f"the simulated cluster of {ended[0]} is not running. Running: {names}")
    if len(worlds) > 1:
        raise RunningWorldError(f"several simulated clusters are running; choose one with --context: {names}")
    return worlds[0]


def kubeconfig_variable() -> list[Path]:
    """Return the files that $KUBECONFIG names."""
    return [Path(file) for file in os.environ.get("KUBECONFIG", "").split(os.pathsep) if file]


def stop(world: RunningWorld) -> None:
    """Stop a cluster as SIGTERM does, and wait until it has ended. Raises RunningWorldError."""
    if world.host != platform.node():
        raise RunningWorldError(f"{world.name} runs on {world.host}: stop it there")
    with suppress(ProcessLookupError):
        os.kill(world.pid, signal.SIGTERM)
    end = time.monotonic() + STOP_TIMEOUT
    while world in running_worlds():
        if time.monotonic() > end:
            raise RunningWorldError(f"{world.name} has not stopped after {STOP_TIMEOUT:.0f}s: kill -9 {world.pid}")
        time.sleep(0.05)


def _names() -> Iterator[str]:
    yield DEFAULT_NAME
    yield from (f"{DEFAULT_NAME}-{number}" for number in count(2))


@contextmanager
def _locked_folder() -> Iterator[Path]:
    """Hold the lock of the folder: registering and reading take no time, so the wait is short. Raises RunningWorldError."""
    folder = state_folder()
    end = time.monotonic() + LOCK_TIMEOUT
    with (folder / ".lock").open("w") as lock:
        while not try_lock(lock.fileno()):
            if time.monotonic() > end:
                raise RunningWorldError(f"cannot lock {folder}: set XDG_STATE_HOME to a folder on a local disk")
            time.sleep(0.01)
        yield folder


def _worlds(folder: Path) -> list[tuple[RunningWorld, bool]]:
    """Return the registered clusters, and whether they are alive."""
    found = []
    for file in sorted(folder.glob("*.json")):
        with suppress(OSError, ValueError, TypeError), file.with_suffix(".lock").open("w") as lock:
            world = RunningWorld(**json.loads(file.read_text(encoding="utf-8")))
            found.append((world, not try_lock(lock.fileno())))
    return found


def _clean_up(folder: Path, world: RunningWorld) -> None:
    """Remove what a killed cluster has left."""
    (folder / f"{world.name}.json").unlink(missing_ok=True)
    with suppress(KubeconfigError):  # it may be gone, or be another file now
        if Path(world.kubeconfig).exists():
            remove_world(Path(world.kubeconfig), world.name)
