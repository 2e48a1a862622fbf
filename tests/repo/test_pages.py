"""The files, commands and options that the documentation names exist. `make docs` checks the links within the site."""

import itertools
import re
import shlex
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import click
import pytest
from tools import make_reference

from quorate.cli.main import app
from quorate.software.operator_entry import operators

ROOT = Path(__file__).parents[2]
DOCS = ROOT / "docs"
PAGES = sorted(p for p in (*ROOT.glob("*.md"), *DOCS.rglob("*.md")) if p.parent != make_reference.FOLDER)
each_page = pytest.mark.parametrize("page", PAGES, ids=[str(p.relative_to(ROOT)) for p in PAGES])
OPTIONS_OF_OTHERS = {"--force-conflicts", "--frozen", "--storage.tsdb.retention.time"}


@each_page
def test_links_are_valid(page: Path) -> None:
    for target in re.findall(r"\]\((?![a-z]+:|#)([^)\s#]+)", page.read_text()):
        file = (page.parent / target).resolve()
        assert file.name in reference() if file.parent == make_reference.FOLDER else file.exists(), target


@cache
def reference() -> dict[str, str]:
    return make_reference.files()


def calls_in(page: Path) -> Iterator[str]:
    """Yield the calls of quorate in its shell blocks and in inline code."""
    blocks = re.findall(r"^```(?:console|sh|bash)\n(.*?)^```", page.read_text(), re.M | re.S)
    inline = re.findall(r"`(quorate [^`]+)`", page.read_text()) if page.name != "CHANGELOG.md" else []
    for line in (*"".join(blocks).replace("\\\n", " ").splitlines(), *inline):
        parts = (part.strip() for part in re.split(r"\s\|\s|&&|;", line))
        yield from (part.removeprefix("$ ") for part in parts if re.match(r"(\$ )?quorate [^:]", part))


def options_of(command: click.Command) -> set[str]:
    return {name for param in command.params for name in (*param.opts, *param.secondary_opts)} | {"--help", "-h"}


@each_page
def test_commands_and_their_options_exist(page: Path) -> None:
    for call in calls_in(page):
        words = shlex.split(call, comments=True)[1:]
        command: Any = app
        while isinstance(command, click.Group) and words and re.fullmatch("[a-z][a-z-]*", words[0]):
            command = command.get_command(click.Context(command), words.pop(0))
            assert command is not None, f"no such command: {call}"
        if isinstance(command, click.Group) and command is not app:  # its default subcommand takes the options
            known = options_of(command).union(*map(options_of, command.commands.values()))
        else:
            known = options_of(command)
        for word in itertools.takewhile(lambda word: word != "--", words):
            assert not re.match(r"--?[a-zA-Z]", word) or word.partition("=")[0] in known, f"{word} in {call}"


def test_options_that_the_guides_mention_exist() -> None:
    tree = make_reference.command_tree(click.Context(app))
    known = OPTIONS_OF_OTHERS.union(options_of(app), *(options_of(context.command) for context in tree))
    pages = [page for page in PAGES if page.parent.name != "alerts" and page.name != "CHANGELOG.md"]
    named = {(page.name, name) for page in pages for name in re.findall(r"`(--[\w.-]+)", page.read_text())}
    assert named and not {(page, name) for page, name in named if name not in known}


@each_page
def test_the_files_that_a_page_names_exist(page: Path) -> None:
    for path in re.findall(r"`(\w+/[\w/]+\.py|(?:examples|tools|tests|contrib)/[a-z_/.-]+)`", page.read_text()):
        assert any((ROOT / base / path).exists() for base in (".", "src", "src/quorate", "src/quorate/simulator")), path


def test_the_benchmarks_that_pages_name_exist() -> None:
    table = (DOCS / "concepts" / "simulated-and-measured.md").read_text().partition("python -m bench NAME")[2]
    named = re.findall(r"\| `([a-z_]+)` \|$", table, re.M)
    assert named and all((ROOT / "bench" / f"{name}.py").is_file() for name in named)


def test_the_readme_counts_the_operators() -> None:
    assert f" {len({one.name for one in operators().values()})} operators" in (ROOT / "README.md").read_text()


def test_every_page_is_in_the_navigation() -> None:
    own = [
        str(p.relative_to(DOCS)) for p in PAGES if DOCS in p.parents and p.parent.name not in ("alerts", "decisions")
    ]
    generated = [f"reference/{name}" for name in reference() if name.endswith(".md")]
    assert sorted(re.findall(r"[\w/-]+\.md", (DOCS / ".nav.yml").read_text())) == sorted((*own, *generated))


def test_decisions_are_numbered_without_gaps() -> None:
    numbers = sorted(int(p.name[:3]) for p in (DOCS / "decisions").glob("*.md"))
    assert numbers == list(range(1, len(numbers) + 1))


def test_the_reference_has_nested_commands_with_their_own_options() -> None:
    common, _, own = reference()["commands.md"].partition("\n## quorate ")
    assert "`--dump " in common and "`--dump " not in own
    assert "`--detach`" in own.partition("\n### quorate sim up\n")[2].partition("\n#")[0].replace("-d, ", "")


def test_plain_text_is_not_read_as_markdown() -> None:
    assert make_reference.text("Kube* <pod> a|b\n  with --dry-run, `x|--y`") == (
        r"Kube\* &lt;pod> a\|b with `--dry-run`, `x|--y`"
    )


def test_the_python_example_runs(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.chdir(ROOT)
    exec((DOCS / "guides" / "python-and-assistants.md").read_text().partition("```python\n")[2].partition("```")[0], {})
    assert capsys.readouterr().out == "error budget-missing etcd\n"
