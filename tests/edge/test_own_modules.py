"""The finder of our modules gives what Python's gives, or nothing."""

import os
import py_compile
from importlib.machinery import PathFinder
from pathlib import Path
from typing import Any

import pytest

from quorate.edge.own_modules import OwnModules


@pytest.fixture
def source(tmp_path: Path) -> Path:
    file = tmp_path / "sample.py"
    file.write_text("A = 1\n")
    py_compile.compile(str(file), invalidation_mode=py_compile.PycInvalidationMode.TIMESTAMP)
    return file


def found(folder: Path, finder: Any = OwnModules, name: str = "quorate.sample") -> Any:
    return finder.find_spec(name, [str(folder)])


def test_a_cached_module_is_the_same(source: Path) -> None:
    ours, standard = found(source.parent), found(source.parent, PathFinder)
    for name in ("name", "origin", "cached", "parent", "has_location", "submodule_search_locations"):
        assert getattr(ours, name) == getattr(standard, name)
    assert ours.loader.get_code(ours.name) == ours.loader.get_code(ours.name) == standard.loader.get_code(ours.name)
    assert ours.loader.get_source(ours.name) == "A = 1\n"


def test_a_source_of_another_time_or_size_is_left_to_python(source: Path) -> None:
    before = source.stat()
    os.utime(source, (0, before.st_mtime + 5))
    assert found(source.parent) is None
    source.write_text("A = 12\n")
    os.utime(source, (0, before.st_mtime))
    assert found(source.parent) is None


def test_other_packages_absent_modules_and_moved_folders_are_left_to_python(
    source: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    assert found(source.parent, name="other.sample") is None and found(source.parent, name="quorate.absent") is None
    assert found(source.parent.rename(tmp_path_factory.mktemp("moved") / "folder")) is None
