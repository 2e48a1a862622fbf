"""Types of values, options that reach a command as one object, and exit codes."""

from dataclasses import dataclass

import pytest
from click.testing import CliRunner

from quorate.cli.parsing import DURATION, OneOf, argument, candidates, command, gathered, option, pair, repeatable
from quorate.errors import UsageError


@dataclass(frozen=True)
class Options:
    every: int
    label: tuple[tuple[str, str], ...]
    not_declared: str = "default"


@command("Example: show")
@argument("words", nargs=-1)
@option("--every", type=DURATION, default="2s")
@repeatable("--label", type=pair("KEY=VALUE", "a=b"))
@gathered("options", Options)
@option("--data-dir", default="")
@option("--color", type=OneOf("color", "red", "green"), default="red")
def show(words: tuple[str, ...], options: Options, data_dir: str, color: str) -> int:
    print(options, data_dir, *words)
    return len(words)


def test_options_are_converted_and_gathered() -> None:
    done = CliRunner().invoke(show, "--label a=b=c")
    assert done.output.strip() == str(Options(2_000_000, (("a", "b=c"),))) and done.exit_code == 0


def test_the_words_of_a_command_stay_as_they_are() -> None:
    done = CliRunner().invoke(show, "--data-dir=here -- curl --data x")
    assert done.output.endswith(" here curl --data x\n") and done.exit_code == 3


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("--every soon", "--every: not a duration"),
        ("--label a=", "--label a=: write it as KEY=VALUE, e.g. a=b"),
        ("--color blue", "no such color: blue (red, green)"),
    ],
)
def test_a_wrong_value_is_named(line: str, message: str) -> None:
    error = CliRunner().invoke(show, line).exception
    assert isinstance(error, UsageError) and str(error).startswith(message)


def test_a_completion_has_each_matching_word_once_and_never_fails() -> None:
    assert candidates(lambda _: ["ab", "", "b", "ab", "ac"], {}, "a") == ["ab", "ac"]
    assert candidates(lambda typed: typed["absent"], {}, "") == []
