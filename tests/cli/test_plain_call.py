"""A command gets the same arguments whether typer reads its command line or not."""

from importlib import import_module
from typing import Any

import pytest
import typer.main
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.cli.app import app
from quorate.cli.commands import NAMES
from quorate.cli.plain_call import plain_call

COMMANDS: Any = typer.main.get_command(app)
PLAIN = [name for name in NAMES if not {"app", "COMMAND_CLASS"} & vars(import_module(f"quorate.cli.{name}")).keys()]
VALUES = ("", "0", "3", "25", "70000", "-1", "1.5", "x", "a=b", "-", "--", "-v", "--help", __file__, ".", "/absent")


def by_typer(name: str, words: list[str]) -> dict[str, Any]:
    """Return what the command's function would get: None in place of a list without items."""
    with COMMANDS.commands[name].make_context(name, list(words)) as context:
        return {key: list(v) or None if isinstance(v, list | tuple) else v for key, v in context.params.items()}


def is_read_alike(name: str, words: list[str]) -> bool:
    """Return whether the words were read without typer."""
    call = plain_call([name, *words])
    if call is not None:
        assert repr(sorted(call.keywords.items())) == repr(sorted(by_typer(name, words).items())), words
    return call is not None


def options_of(name: str) -> list[str]:
    options = [p for p in COMMANDS.commands[name].params if p.param_type_name == "option"]
    return [word for option in options for word in (*option.opts, *option.secondary_opts)]


@pytest.mark.parametrize("name", PLAIN)
def test_every_option_with_every_kind_of_value(name: str) -> None:
    for arguments in ([], [__file__]):
        is_read_alike(name, arguments)
        for option in options_of(name):
            is_read_alike(name, [*arguments, option])
            for value in VALUES:
                is_read_alike(name, [*arguments, option, value] if arguments else [f"{option}={value}"])


@settings(max_examples=200, deadline=None)
@given(st.data())
def test_any_words(data: st.DataObject) -> None:
    name = data.draw(st.sampled_from(PLAIN))
    word = st.sampled_from([*options_of(name), "-h"]) | st.sampled_from(VALUES)
    is_read_alike(name, data.draw(st.lists(word, max_size=6)))


@pytest.mark.parametrize(
    "line",
    [
        "diagnose sts/db -n a -n b --dump - --dump . -v --requests=30",
        "rehearse a --alerts --seed 3 b --drill x --drill y",
        "audit . -o json",
        "version",
    ],
)
def test_usual_lines_need_no_typer(line: str) -> None:
    name, *words = line.split()
    assert is_read_alike(name, words)


@pytest.mark.parametrize(
    "line",
    ["", "nothing", "--version", "diagnose -h", "diagnose --schema", "diagnose -vA", "diagnose -n", "clock", "sweep"],
)
def test_the_rest_is_left_to_typer(line: str) -> None:
    assert plain_call(line.split()) is None
