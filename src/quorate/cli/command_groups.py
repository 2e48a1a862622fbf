"""The commands by name. A command's module is imported when the command is used."""

from collections.abc import Iterator, MutableMapping
from importlib import import_module
from typing import Any

import typer.main

from quorate.cli.help import Command, Group
from quorate.cli.overview import NAMES, overview


class Commands(MutableMapping[str, Any]):
    """The commands by name. Each is the function `name` of the module `name`, or the module's `app` of subcommands."""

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
        command: Any = typer.main.get_group(module.app)
        command.name = name
        return command
    single = typer.Typer(add_completion=False, rich_markup_mode=None, pretty_exceptions_enable=False)
    single.command(name, epilog=module.EPILOG, cls=getattr(module, "COMMAND_CLASS", Command))(getattr(module, name))
    return typer.main.get_command(single)


class GroupedCommands(Group):
    def __init__(self, **attributes: Any) -> None:
        super().__init__(**attributes)
        self.commands = Commands()

    def list_commands(self, ctx: Any) -> list[str]:
        return NAMES

    def format_help(self, ctx: Any, formatter: Any) -> None:
        formatter.write(overview(formatter.width, ctx.command_path))
