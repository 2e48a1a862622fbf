"""The layout that docs/architecture.md describes. import-linter holds the levels of the packages."""

import re
from graphlib import TopologicalSorter
from pathlib import Path

import grimp

ROOT = Path(__file__).parents[2]
PACKAGE = ROOT / "src" / "quorate"
MAX_MODULES = 33
"""About 30."""
UNMIRRORED = {
    "charts",
    "cluster",
    "conformance",
    "e2e",
    "examples",
    "real",
    "repo",
    "simulator/faults",
    "simulator/worlds",
}
"""Tests of the whole program or of the repository; those of faults are named after their fault."""


def modules_in(folder: Path) -> list[str]:
    return [p.stem for p in folder.glob("*") if p.suffix == ".py" or (p / "__init__.py").exists()]


def test_no_modules_import_each_other() -> None:
    """Imports in functions and for type checking count, too."""
    graph = grimp.build_graph("quorate", cache_dir=None)
    TopologicalSorter({module: graph.find_modules_directly_imported_by(module) for module in graph.modules}).prepare()


def test_no_folder_has_too_many_modules() -> None:
    sizes = {init.parent: len(list(init.parent.glob("[!_]*.py"))) for init in PACKAGE.rglob("__init__.py")}
    assert {folder: size for folder, size in sizes.items() if size > MAX_MODULES} == {}


def test_nothing_opts_out_of_the_formatter() -> None:
    files = [file for folder in ("src", "bench", "scenarios", "tools") for file in (ROOT / folder).rglob("*.py")]
    assert [file for file in files if re.search(r"# fmt: (skip|off)", file.read_text())] == []


def is_named_after_its_module(test: Path) -> bool:
    """test_MODULE.py or test_MODULE_ASPECT.py in the module's folder, or any name in a folder that is named after it."""
    subject = PACKAGE / test.parent
    names = [*modules_in(subject), subject.name] if subject.is_dir() else []
    return subject.with_suffix(".py").exists() or any(f"{test.stem}_".startswith(f"test_{name}_") for name in names)


def test_tests_are_named_after_their_modules() -> None:
    tests = [file.relative_to(ROOT / "tests") for file in (ROOT / "tests").rglob("test_*.py")]
    mirrored = [test for test in tests if not any(map(test.is_relative_to, UNMIRRORED))]
    assert len(mirrored) > 100
    assert [str(test) for test in mirrored if not is_named_after_its_module(test)] == []
