"""Advice that restarts, scales or deletes is an action, which the gate sees: never prose alone, or a raw command."""

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from tests.disruptive_prose import EXCEPTIONS, instructions_in, is_disruptive_command

from quorate.kube import go_yaml

SOURCE = Path(__file__).parents[2] / "src" / "quorate"
PACKAGES = ("diagnose", "status", "watch", "audit", "checks")
DATA = (*PACKAGES, "software/logs", "software/log_kinds", "software/catalogue")
ADVICE_FIELDS = ("advice", "fix", "do", "risk", "says", "truth", "avoid", "command", "show")
ACTIONS = {"Delete", "Evict", "ProposedStep", "delete_pod", "restart", "scale", "_with_later_deletion", "_eviction"}
"""A function that uses one of these makes the action that its words describe."""


def advice_in_data(tree: Any, field: str = "") -> Iterator[str]:
    if isinstance(tree, dict):
        for key, value in tree.items():
            yield from advice_in_data(value, key)
    elif isinstance(tree, list):
        for item in tree:
            yield from advice_in_data(item, field)
    elif isinstance(tree, str) and field in ADVICE_FIELDS:
        yield tree


def texts_without_action(node: ast.AST) -> Iterator[str]:
    """Yield the strings of a module, but for docstrings, the descriptions of checks, and functions that make an action."""
    match node:
        case ast.Expr(ast.Constant()) | ast.Call(ast.Name("check")):
            return
        case ast.FunctionDef() if any(getattr(n, "id", getattr(n, "attr", "")) in ACTIONS for n in ast.walk(node)):
            return
        case ast.Constant(str(text)):
            yield text
        case ast.JoinedStr(parts):
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else "{}" for part in parts)
        case _:
            for child in ast.iter_child_nodes(node):
                yield from texts_without_action(child)


def raw_commands(tree: ast.AST) -> Iterator[str]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in ("kubectl", "command"):
            line = " ".join((node.func.id, *(str(a.value) for a in node.args if isinstance(a, ast.Constant))))
            if is_disruptive_command(line):
                yield line


@cache
def ungated() -> list[tuple[str, str]]:
    """Return each file with an instruction or a command that no action stands for."""
    found: list[tuple[str, str]] = []
    for file in (file for folder in DATA for file in (SOURCE / folder).rglob("*.yaml")):
        for text in advice_in_data(go_yaml.load(file.read_bytes())):
            found += [(file.name, words) for words in instructions_in(text)]
            if text.startswith(("kubectl", "helm")) and is_disruptive_command(text):
                found.append((file.name, text))
    for file in (file for package in PACKAGES for file in (SOURCE / package).rglob("*.py")):
        tree = ast.parse(file.read_text())
        found += [(file.name, words) for text in texts_without_action(tree) for words in instructions_in(text)]
        found += [(file.name, line) for line in raw_commands(tree)]
    return found


def test_no_advice_disrupts_without_an_action() -> None:
    found = [f"{file}: {words}" for file, words in ungated() if not any(allowed in words for allowed in EXCEPTIONS)]
    assert not found, "use `steps` in a data file, or an action or a ProposedStep in code:\n" + "\n".join(found)


def test_each_exception_is_needed() -> None:
    assert [allowed for allowed in EXCEPTIONS if not any(allowed in words for _, words in ungated())] == []


@pytest.mark.parametrize(
    "text",
    [
        "Check the disk, then delete the pod",
        "Restart it",
        "Repair the file while Redis is scaled to 0",
        "Build the copy again from its primary",
        "Stop this member, and start it with an empty data directory",
        "Run kubectl delete pvc data-db-0",
    ],
)
def test_the_search_finds_prose(text: str) -> None:
    assert instructions_in(text)
    assert list(texts_without_action(ast.parse(f"def advice(): return Fix({text!r})"))) == [text]


def test_the_search_finds_raw_commands() -> None:
    assert list(raw_commands(ast.parse('Manual(kubectl("delete", "pod", name))'))) == ["kubectl delete pod"]
