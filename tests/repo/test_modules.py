"""Modules are not too long, have a docstring, and do not import the bench."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
MAX_LINES = 1000


def faults_of(path: Path) -> Iterator[str]:
    text = path.read_text()
    if text.count("\n") > MAX_LINES:
        yield f"has more than {MAX_LINES} lines"
    if text.strip() and not re.match(r'"""\s*\S.*?"""\n', text, re.DOTALL):
        yield "does not begin with what it is for"
    if path.stem in ("utils", "helpers", "common", "misc", "util"):
        yield "has a name that does not say what it is for"


def test_modules_are_small_and_say_what_they_are() -> None:
    modules = sorted((ROOT / "src").rglob("*.py"))
    assert modules
    messages = [f"{p.relative_to(ROOT)} {fault}" for p in modules for fault in faults_of(p)]
    assert not messages, "\n".join(messages)


def test_each_fault_of_a_module_is_found(tmp_path: Path) -> None:
    (tmp_path / "good.py").write_text('"""What it is for."""\n')
    (tmp_path / "utils.py").write_text("import re\n" * (MAX_LINES + 1))
    (tmp_path / "empty.py").write_text('""""""\n')
    assert [len(list(faults_of(tmp_path / f"{name}.py"))) for name in ("good", "utils", "empty")] == [0, 3, 1]


@pytest.mark.parametrize("folder", ["src", "scenarios", "tests"])
def test_only_the_bench_uses_the_bench(folder: str) -> None:
    files = sorted((ROOT / folder).rglob("*.py"))
    assert files
    assert [
        str(p.relative_to(ROOT)) for p in files if re.search(r"^\s*(from|import) bench\b", p.read_text(), re.M)
    ] == []
