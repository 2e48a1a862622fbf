"""No module puts values into the text of a shell command: commands are lists of arguments (quorate.model.command)."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

SOURCE = Path(__file__).parents[2] / "src" / "quorate"
HOLE = "\0"
SUBCOMMANDS = {
    "kubectl": "annotate apply auth certificate cordon create debug delete describe drain edit exec expose get label logs "
    "patch port-forward replace rollout run scale set taint top uncordon wait",
    "helm": "get history install pull rollback show status template uninstall upgrade",
    "velero": "backup restore schedule",
    "quorate": "audit checklist claims diagnose drill rehearse resize rollout",
    "aws": "ec2 eks iam",
    "az": "aks role",
    "gcloud": "compute projects",
}
BEGINNING = "|".join(f"{program} (?:{'|'.join(words.split())})" for program, words in SUBCOMMANDS.items())
BUILT = re.compile(rf"\b(?:{BEGINNING})(?: [a-z]+)?(?: -[\w=-]+)* ?[\w/=-]*{HOLE}")
"""A value where a command takes its object or an option. A sentence that only mentions a command has other words there."""


def texts_with_values(tree: ast.AST) -> Iterator[tuple[int, str]]:
    """Yield the line and text of each f-string, sum of strings and template of `format`, with HOLE for their values."""
    for node in ast.walk(tree):
        match node:
            case ast.JoinedStr(parts):
                yield node.lineno, "".join(str(p.value) if isinstance(p, ast.Constant) else HOLE for p in parts)
            case ast.BinOp(ast.Constant(str(text)), ast.Add() | ast.Mod()):
                yield node.lineno, text.replace("%s", HOLE) + HOLE
            case ast.Attribute(ast.Constant(str(text)), "format"):
                yield node.lineno, re.sub(r"\{\w*\}", HOLE, text)


def _is_constant(node: ast.expr) -> bool:
    return isinstance(node, ast.Constant) or (isinstance(node, ast.Name) and node.id.isupper())


def built_commands(tree: ast.AST) -> list[int]:
    """Return the lines that build a command from strings, or pass a value as syntax of the shell."""
    calls = (n for n in ast.walk(tree) if isinstance(n, ast.Call) and getattr(n.func, "id", "") == "Syntax")
    syntax = [call.lineno for call in calls if not _is_constant(call.args[0])]
    return [*syntax, *(line for line, text in texts_with_values(tree) if BUILT.search(text))]


def test_no_module_builds_a_command_from_strings() -> None:
    paths = (path for path in SOURCE.rglob("*.py") if path != SOURCE / "model" / "command.py")
    found = [f"{p.relative_to(SOURCE)}:{line}" for p in paths for line in built_commands(ast.parse(p.read_text()))]
    assert not found, "\n".join(found)


@pytest.mark.parametrize(
    "code",
    [
        'f"kubectl logs {pod}"',
        'f"see: kubectl get pod -n {namespace}"',
        '"helm history " + release',
        '"kubectl delete pod/{}".format(name)',
        "Syntax(name)",
    ],
)
def test_the_search_finds_what_it_is_for(code: str) -> None:
    assert built_commands(ast.parse(code))
