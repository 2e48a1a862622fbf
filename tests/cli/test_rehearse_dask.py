"""quorate rehearse --scheduler on a Dask cluster with two workers on this machine."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.forks import forked_quorate

pytest.importorskip("distributed")

ROOT = Path(__file__).parents[2]
OPTIONS = ["rehearse", "examples/etcd.yaml", "--drill", "leader-killed", "--seeds", "12", "-o", "json"]
SWEEP = [sys.executable, "-m", "quorate", *OPTIONS]
QUIET = {"DASK_DISTRIBUTED__WORKER__PROFILE__ENABLED": "False", "DASK_DISTRIBUTED__ADMIN__TICK__INTERVAL": "1s"}
"""Otherwise Dask's processes sample themselves a hundred times a second."""


class DaskProcesses:
    """A scheduler and its workers, each a process of its own."""

    def __init__(self, folder: Path) -> None:
        self._folder, self._file = folder, folder / "scheduler.json"
        self.processes: list[subprocess.Popen[bytes]] = []
        self._start("scheduler", "--host", "127.0.0.1", "--port", "0", "--no-show", "--scheduler-file", str(self._file))
        while not self._file.exists() or not self._file.read_text().endswith("}"):
            time.sleep(0.05)

    @property
    def address(self) -> str:
        return self._file.read_text().partition('"address": "')[2].partition('"')[0]

    def start_worker(self, **env: str) -> subprocess.Popen[bytes]:
        return self._start("worker", self.address, "--nthreads", "1", "--no-nanny", **env)

    def _start(self, *arguments: str, **env: str) -> subprocess.Popen[bytes]:
        command = [sys.executable, "-m", "dask", *arguments, "--no-dashboard"]
        with (self._folder / f"{len(self.processes)}.log").open("wb") as log:
            environment = {**os.environ, **QUIET, **env}
            process = subprocess.Popen(command, cwd=self._folder, stdout=log, stderr=log, env=environment)
        self.processes.append(process)
        return process


@pytest.fixture
def dask(tmp_path: Path) -> Iterator[DaskProcesses]:
    cluster = DaskProcesses(tmp_path)
    yield cluster
    for process in cluster.processes:
        process.kill()
        process.wait()


def test_a_worker_is_lost_and_the_report_is_the_same(dask: DaskProcesses, tmp_path: Path) -> None:
    cache = tmp_path / "cache of the worker"
    lost, _ = dask.start_worker(QUORATE_CACHE_DIR=str(cache)), dask.start_worker()
    with subprocess.Popen([*SWEEP, "--scheduler", dask.address], cwd=ROOT, stdout=subprocess.PIPE) as sweep:
        while len(list(cache.glob("entries/*"))) < 4:  # it has begun to simulate seeds
            assert sweep.poll() is None
            time.sleep(0.01)
        lost.send_signal(signal.SIGKILL)
        output, _ = sweep.communicate(timeout=300)
    assert sweep.returncode == 0
    here = subprocess.run([*forked_quorate(), *OPTIONS, "--jobs", "1"], cwd=ROOT, capture_output=True, check=True)
    assert output == here.stdout


def test_workers_get_the_entries_of_the_user(dask: DaskProcesses, tmp_path: Path) -> None:
    dask.start_worker()
    (tmp_path / "own").mkdir()
    (tmp_path / "own" / "example.yaml").write_text("name: Example DB\nleadership: elected")
    words = ["rehearse", "examples/etcd.yaml", "--software", "example", "--drill", "pod-delete", "--seeds", "2"]
    words += ["--software-dir", str(tmp_path / "own"), "--scheduler", dask.address]
    done = subprocess.run([*forked_quorate(), *words], cwd=ROOT, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr


def test_workers_without_quorate_are_named(dask: DaskProcesses, tmp_path: Path) -> None:
    other = tmp_path / "quorate"
    other.mkdir()
    (other / "__init__.py").write_text('__version__ = "0.0.1"\n')
    dask.start_worker(PYTHONPATH=str(tmp_path))
    done = subprocess.run([*SWEEP, "--scheduler", dask.address], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 2 and json.loads(done.stdout)["kind"] == "Error"
    assert "has quorate 0.0.1: install quorate " in done.stderr and done.stderr.count("\n") == 1


@pytest.mark.parametrize("address", ["tcp://127.0.0.1:1", "nowhere"])
def test_no_scheduler(address: str) -> None:
    command = [*SWEEP, "--scheduler", address]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 2 and done.stderr.startswith(f"quorate: no Dask scheduler at {address}: ")
    assert done.stderr.count("\n") == 1


@pytest.mark.parametrize("command", [["audit"], ["rehearse", "--drill", "node-drain", "--drill", "pod-delete"]])
def test_audit_and_rehearse_give_the_same_report_as_here(
    dask: DaskProcesses, tmp_path: Path, command: list[str]
) -> None:
    remote = tmp_path / "cache of the worker"
    dask.start_worker(QUORATE_CACHE_DIR=str(remote))
    words = [*forked_quorate(), *command, "examples/spoiled/etcd-no-budget.yaml", "-o", "json"]
    there = [*words, "--scheduler", dask.address]
    outputs = [subprocess.run(w, cwd=ROOT, capture_output=True).stdout for w in ([*there, "--no-cache"], words)]
    assert outputs[0] == outputs[1] and b"node-drain" in outputs[0] and not remote.exists()
