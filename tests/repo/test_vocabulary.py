"""Names and phrases that were replaced with those of the field do not come back; vocabulary.toml lists them."""

import ast
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[2]
WORDS = tomllib.loads((Path(__file__).parent / "vocabulary.toml").read_text())
PHRASES = re.compile(rf"\b({'|'.join(map(re.escape, WORDS['phrases']))})\b", re.IGNORECASE)
# Not held to [user_text]: Kubernetes' own wording, patterns of other programs' output, and the sentences of diagnosis causes.
VERBATIM = re.compile(
    r"simulator/(apiserver|controllers|nodes|scheduler)/|monitoring/kinds.yaml|sources/kubectl_text/"
    r"|go_templates/|diagnose/causes/|software/logs/"
)
CODE = re.compile(r"```.*?```|`[^`\n]*`|\$\{[^\n]*\}", re.DOTALL)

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


def texts_in_code(source: str) -> Iterator[str]:
    """Yield the strings that users may see. Docstrings count if a decorator makes them help: of a command or a check."""
    hidden: set[ast.AST] = set()
    for node in ast.walk(ast.parse(source)):  # parents come first
        match node:
            case ast.FunctionDef(decorator_list=decorators) if any(isinstance(d, ast.Call) for d in decorators):
                yield ast.get_docstring(node) or ""
            case ast.Expr(value=ast.Constant() as text) | ast.Call(func=ast.Name(id="lazy_regex"), args=[text, *_]):
                hidden.add(text)
            case ast.Constant(value=str(value)) if node not in hidden:
                yield value


def user_texts(source: str, suffix: str) -> list[str]:
    """Return the prose of a module, a data file or a page. A single word is a key or an id."""
    if suffix == ".py":
        texts = list(texts_in_code(source))
    elif suffix == ".yaml":
        texts = [event.value for event in yaml.parse(source, yaml.CSafeLoader) if isinstance(event, yaml.ScalarEvent)]
    else:
        texts = [source]
    return [CODE.sub("", text) for text in texts if " " in text.strip()]


def matches(table: str, text: str) -> list[str]:
    """Return one message for each expression of the table that the text has as words, not as a part of a name or path."""
    return [
        f'instead of "{found[0]}" write: {better}'
        for pattern, better in WORDS[table].items()
        if (found := re.search(rf"(?<![\w/.-])(?:{pattern})(?![\w/-]|\.\w)", text, re.IGNORECASE))
    ]


def published_files() -> list[Path]:
    package = [p for suffix in ("py", "yaml") for p in ROOT.glob(f"src/**/*.{suffix}")]
    pages = [p for folder in ("docs", "charts", "examples") for p in ROOT.glob(f"{folder}/**/*.md")]
    assert package and pages
    return sorted((*package, *pages, ROOT / "README.md", ROOT / "CONTRIBUTING.md", ROOT / "action.yml"))


def test_users_read_no_retired_word() -> None:
    messages = [
        f"{path.relative_to(ROOT)}: {message}"
        for path in published_files()
        if not VERBATIM.search(path.as_posix())
        for message in matches("user_text", "\n".join(user_texts(read(path), path.suffix)))
    ]
    assert not messages, "\n".join(messages)


def test_no_text_names_a_removed_command() -> None:
    messages = [f"{p.relative_to(ROOT)}: {m}" for p in published_files() for m in matches("commands", read(p))]
    assert not messages, "\n".join(messages)


@pytest.mark.parametrize(
    ("suffix", "source", "is_found"),
    [
        (".py", 'error(f"the budget {name} blocks it")', True),
        (".py", '@command()\ndef f():\n    """Play a drill."""', True),
        (".py", 'def f():\n    """Play a drill."""', False),
        (".py", 'check("budget-missing", "the error budget of quorate claims")', False),
        (".yaml", "advice: Delete the claim.", True),
        (".yaml", "budget: ${size(the claim)} # the budget", False),
        (".md", "After a takeover it works.", True),
        (".md", "Call `world.run_for()` in the `world` fixture.", False),
    ],
)
def test_the_search_reads_only_what_users_see(suffix: str, source: str, is_found: bool) -> None:
    assert bool(matches("user_text", "\n".join(user_texts(source, suffix)))) == is_found


def test_the_search_finds_each_kind_of_name() -> None:
    source = "class Pump: pass\ndef f(Pump): pass\nx.Pump\nf(Pump=1)\nPump = 1\nPumps = 'Pump'\n"
    words = {"Pump": "SimulationLoop"}
    lines = sorted(message.partition(":")[0] for message in replaced_names(source, "Pump", words))
    assert lines == ["1", "1", "2", "3", "4", "5"]
