"""The remedies: each is complete, and every one that a cause names exists."""

import ast
from collections.abc import Iterator
from importlib import resources
from pathlib import Path

import pytest

from quorate.diagnose.fixing.remedies import REMEDIES

DIAGNOSIS = Path(str(resources.files("quorate.diagnose")))


@pytest.mark.parametrize("name", sorted(REMEDIES))
def test_each_has_a_description_and_parameters(name: str) -> None:
    known = REMEDIES[name]
    assert known.title and (known.plan.__doc__ or "").strip().endswith(".")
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
        if path.name == "remedies.py":
            continue
        for expr in _named(ast.parse(path.read_text())):
            names = _texts(expr)
            assert names <= set(REMEDIES), f"{path.name} names {names}"
            named |= names
    assert {"delete-pod", "partition", "resume", "quota"} <= named, "the search finds nothing"
