"""The commands by name. A command's module is imported when the command is used."""

from collections.abc import Iterator, MutableMapping
from importlib import import_module
from typing import Any

import typer.main

from quorate.cli.commands import NAMES
from quorate.cli.help import Command, Group
from quorate.cli.overview import overview
from quorate.cli.parameters import for_typer


class Commands(MutableMapping[str, Any]):
    """The commands by name. Each is the function `name` of the module `name`, or the module's `app` of subcommands.

    The module's REWRITE, if it has one, changes the words of the command line before they are read.
    """

    def __init__(self) -> None:
        self._loaded: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._loaded:
            if name not in NAMES:
                raise KeyError(name)
            self._loaded[name] = _load(name)
        return self._loaded[name]

    def __setitem__(self, name: str, command: Any) -> None:
        self._loaded[name] = command

    def __delitem__(self, name: str) -> None:
        del self._loaded[name]

    def __iter__(self) -> Iterator[str]:
        return iter(NAMES)

    def __len__(self) -> int:
        return len(NAMES)


def _load(name: str) -> Any:
    module = import_module(f"quorate.cli.{name}")
    if hasattr(module, "app"):
        command: Any = typer.main.get_group(_with_typer_parameters(module.app))
        command.name = name
        return command
    single = typer.Typer(add_completion=False, rich_markup_mode=None, pretty_exceptions_enable=False)
    single.command(name, epilog=module.EPILOG, cls=getattr(module, "COMMAND_CLASS", Command))(getattr(module, name))
    command = typer.main.get_command(_with_typer_parameters(single))
    command.rewrite = getattr(module, "REWRITE", list)
    return command


def _with_typer_parameters(app: typer.Typer) -> typer.Typer:
    for entry in (app.registered_callback, *app.registered_commands):
        if entry is not None and entry.callback is not None:
            entry.callback = for_typer(entry.callback)
    return app


class GroupedCommands(Group):
    def __init__(self, **attributes: Any) -> None:
        super().__init__(**attributes)
        self.commands = Commands()

    def list_commands(self, ctx: Any) -> list[str]:
        return NAMES

    def format_help(self, ctx: Any, formatter: Any) -> None:
        formatter.write(overview(formatter.width, ctx.command_path))
