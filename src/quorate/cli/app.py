"""The root command as typer knows it."""

from typing import Annotated

import typer

from quorate.cli.command_groups import GroupedCommands
from quorate.cli.help_text import MAX_WIDTH
from quorate.cli.overview import ABOUT, VERSION_HELP

app = typer.Typer(
    name="quorate",
    cls=GroupedCommands,
    no_args_is_help=True,
    add_completion=False,
    rich_markup_mode=None,
    help=ABOUT,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": MAX_WIDTH},
    pretty_exceptions_enable=False,
)


def _version(wanted: bool) -> None:
    if wanted:
        from quorate.cli.version import version_line

        print(version_line())
        raise typer.Exit


@app.callback()
def root(
    version: Annotated[bool, typer.Option("--version", help=VERSION_HELP, callback=_version, is_eager=True)] = False,
) -> None:
    """Run, rehearse, diagnose and repair stateful workloads on Kubernetes."""
