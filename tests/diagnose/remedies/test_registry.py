"""The folder of remedies: each is complete, and every one that a cause names exists."""

import ast
from collections.abc import Iterator
from importlib import resources
from pathlib import Path

import pytest

from quorate.diagnose.remedies import load

DIAGNOSIS = Path(str(resources.files("quorate.diagnose")))


def test_the_id_is_the_files_name() -> None:
    files = {p.stem.replace("_", "-") for p in (DIAGNOSIS / "remedies").glob("*.py") if p.stem[0] != "_"}
    assert set(load()) == files


@pytest.mark.parametrize("name", sorted(load()))
def test_each_has_a_description_and_parameters(name: str) -> None:
    known = load()[name]
    assert known.title and known.description.endswith(".")
    assert all(key and text for key, text in known.parameters.items())


def _named(tree: ast.AST) -> Iterator[ast.expr]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "Remedy":
            yield node.args[0]


def _texts(expr: ast.expr) -> set[str]:
    """Return the strings that an expression can evaluate to."""
    if isinstance(expr, ast.IfExp):
        return _texts(expr.body) | _texts(expr.orelse)
    if isinstance(expr, ast.Constant):
        return {str(expr.value)}
    assert isinstance(expr, ast.Name) and expr.id == "ID", f"write the remedy's name out: {ast.unparse(expr)}"
    return set()


def test_every_named_remedy_exists() -> None:
    named: set[str] = set()
    for path in DIAGNOSIS.rglob("*.py"):
        if path.parent.name == "remedies":
            continue
        for expr in _named(ast.parse(path.read_text())):
            names = _texts(expr)
            assert names <= set(load()), f"{path.name} names {names}"
            named |= names
    assert {"delete-pod", "partition", "resume", "quota"} <= named, "the search finds nothing"
