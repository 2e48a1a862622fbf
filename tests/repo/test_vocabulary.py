"""Names and phrases that were replaced with those of the field do not come back; vocabulary.toml lists them."""

import ast
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
WORDS = tomllib.loads((Path(__file__).parent / "vocabulary.toml").read_text())
PHRASES = re.compile(rf"\b({'|'.join(map(re.escape, WORDS['phrases']))})\b", re.IGNORECASE)


read = cache(Path.read_text)


def identifiers(tree: ast.AST) -> Iterator[tuple[int, str]]:
    """Yield (line, name) for each definition, parameter, keyword, attribute and assigned variable."""
    for node in ast.walk(tree):
        match node:
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
                yield node.lineno, name
            case ast.arg(arg=name) | ast.keyword(arg=str(name)) | ast.Attribute(attr=name):
                yield node.lineno, name
            case ast.Name(id=name, ctx=ast.Store()):
                yield node.lineno, name


def replaced_names(source: str, module: str, words: dict[str, str]) -> list[str]:
    """Return one message for each replaced name, e.g. "4: Pump is called SimulationLoop here"."""
    if words.keys().isdisjoint({module, *re.findall(r"\w+", source)}):
        return []  # most files; parsing them would take a hundred times as long
    found = [*([(1, module)] if module in words else []), *identifiers(ast.parse(source))]
    return [f"{line}: {name} is called {words[name]} here" for line, name in found if name in words]


@pytest.mark.parametrize("folder", ["src", "scenarios", "bench", "tests"])
def test_replaced_names_do_not_come_back(folder: str) -> None:
    files = sorted((ROOT / folder).rglob("*.py"))
    assert files
    messages = [f"{p.relative_to(ROOT)}:{m}" for p in files for m in replaced_names(read(p), p.stem, WORDS["names"])]
    assert not messages, "\n".join(messages)


def test_replaced_phrases_do_not_come_back() -> None:
    code = [p for folder in ("src", "scenarios", "bench", "tools") for p in (ROOT / folder).rglob("*.py")]
    pages = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("examples/**/*.yaml"), ROOT / "Makefile"]
    pages = [page for page in pages if page.parent != ROOT / "docs" / "reference"]  # generated, perhaps right now
    assert code and pages
    messages = [
        f'{path.relative_to(ROOT)}:{number}: instead of "{phrase}" write: {WORDS["phrases"][phrase.lower()]}'
        for path in sorted((*code, *pages))
        if (text := read(path)) and any(phrase in text.lower() for phrase in WORDS["phrases"])
        for number, line in enumerate(text.splitlines(), 1)
        for phrase in PHRASES.findall(line)
    ]
    assert not messages, "\n".join(messages)


def test_the_search_finds_each_kind_of_name() -> None:
    source = "class Pump: pass\ndef f(Pump): pass\nx.Pump\nf(Pump=1)\nPump = 1\nPumps = 'Pump'\n"
    words = {"Pump": "SimulationLoop"}
    lines = sorted(message.partition(":")[0] for message in replaced_names(source, "Pump", words))
    assert lines == ["1", "1", "2", "3", "4", "5"]
