"""The two tiers of tests, as a pytest plugin: `--tier fast` is `make test`, and `--tier slow` is the rest.

A test is fast unless tests/slow.txt lists it, or it has a `skipif` mark and so depends on the machine.
A fast test cannot find or start other programs than PROGRAMS, and must not skip. That also holds without `--tier`.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Generator
from pathlib import Path, PurePosixPath
from typing import Any

import pytest

TESTS = Path(__file__).parent
SHELL = "sh cat cut date dirname echo env false find grep head kill ls mkdir mv printf rm sed sleep tail test touch tr true uname"
"""The POSIX utilities that are there wherever make runs."""
PROGRAMS = ("git", "make", *SHELL.split())
TO_THE_SLOW_TIER = "Give it a skipif mark, or list it in tests/slow.txt."
FAST_PATH = pytest.StashKey[str]()


def read_entries(file: Path) -> frozenset[str]:
    """Return the lines of a file, without comments."""
    lines = (line.partition("#")[0].strip() for line in file.read_text().splitlines())
    return frozenset(filter(None, lines))


SLOW = read_entries(TESTS / "slow.txt")


def is_listed(file: Path, function: str | None = None) -> bool:
    """Whether slow.txt has this file, a folder above it, or this function of it."""
    if not file.is_relative_to(TESTS):
        return False
    relative = PurePosixPath(file.relative_to(TESTS))
    return not SLOW.isdisjoint([f"{relative}::{function}", str(relative), *map(str, relative.parents)])


def tier_of(item: pytest.Item) -> str:
    """Return "fast" or "slow"."""
    return "slow" if item.get_closest_marker("slow") or item.get_closest_marker("skipif") else "fast"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", choices=("fast", "slow"), help="run only the tests of this tier")


def pytest_configure(config: pytest.Config) -> None:
    folder = tempfile.TemporaryDirectory(prefix="quorate-path-")
    config.add_cleanup(folder.cleanup)
    for name in PROGRAMS:
        if found := shutil.which(name):
            Path(folder.name, name).symlink_to(found)
    Path(folder.name, "python3").symlink_to(sys.executable)
    config.stash[FAST_PATH] = folder.name


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    if config.getoption("tier") == "fast" and is_listed(collection_path):
        return True
    return None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    for item in items:
        if is_listed(item.path, item.name.partition("[")[0]):
            item.add_marker("slow")
    if tier := config.getoption("tier"):
        config.hook.pytest_deselected(items=[item for item in items if tier_of(item) != tier])
        items[:] = [item for item in items if tier_of(item) == tier]


def may_start(program: str) -> bool:
    """Whether a fast test may start this program. It may run the scripts that it has written to a temporary folder."""
    path = Path(program)
    if not path.is_absolute() or not path.exists():
        return True  # PATH decides
    if path.name in PROGRAMS or path.name.startswith(("python", "quorate")):
        return True
    return any(part.startswith("pytest-") for part in path.parts)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    if tier_of(item) == "slow":
        return (yield)
    start = subprocess.Popen.__init__

    def guarded_start(process: Any, args: Any, *more: Any, **options: Any) -> None:
        program = os.fsdecode(args[0] if isinstance(args, list | tuple) else args)
        if not may_start(program):
            pytest.fail(f"A fast test must not start {program}. {TO_THE_SLOW_TIER}")
        start(process, args, *more, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", item.config.stash[FAST_PATH])
        patch.setattr("quorate.monitoring.promtool.FOLDERS", ())
        patch.setattr(subprocess.Popen, "__init__", guarded_start)
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """A fast test that skips for lack of a program would run in neither tier."""
    report = yield
    if report.skipped and not hasattr(report, "wasxfail") and tier_of(item) == "fast":
        report.outcome = "failed"
        report.longrepr = f"A fast test must not skip: {report.longrepr}. {TO_THE_SLOW_TIER}"
    return report
