"""Values of the command line are what typer makes of them."""

from pathlib import Path
from typing import Annotated

import pytest
import typer
from typer.core import TyperCommand
from typer.testing import CliRunner

from quorate.cli.help import Command


def show(
    words: Annotated[list[str] | None, typer.Argument()] = None,
    text: str = "",
    number: Annotated[int, typer.Option(min=1, max=9)] = 3,
    seed: int | None = None,
    speed: float = 1.0,
    file: Annotated[Path | None, typer.Option(dir_okay=False)] = None,
    folders: Annotated[list[Path] | None, typer.Option(exists=True, file_okay=False)] = None,
) -> None:
    print(repr((words, text, number, seed, speed, file, folders)))


@pytest.mark.parametrize(
    "line",
    [
        "",
        "a b",
        "--text x --number 4",
        "--number 0",
        "--number 10",
        "--number four",
        "--seed -7",
        "--seed 1_0",
        "--seed ٣",
        "--speed 0.5",
        "--speed fast",
        "--file /",
        "--file /dev/null",
        "--file /missing",
        "--folders / --folders /tmp",
        "--folders /dev/null",
        "--folders /missing",
        "--text",
    ],
)
def test_values_are_those_of_typer(line: str) -> None:
    def run(kind: type[TyperCommand]) -> tuple[int, str]:
        app = typer.Typer(add_completion=False, rich_markup_mode=None)
        app.command(cls=kind)(show)
        done = CliRunner().invoke(app, line.split())
        return done.exit_code, done.output.partition("Error")[2] or done.output

    assert run(Command) == run(TyperCommand)
