"""The commands, listed by what one wants to do. A command's module is imported when the command is used."""

from collections.abc import Iterator, MutableMapping
from importlib import import_module
from typing import Any

import typer.main

from quorate.cli.help import Command, Group

GROUPS = {
    "Try changes and failures on your manifests": {
        "audit": "Find the known mistakes, each proven by playing it.",
        "checklist": "Tick a checklist by evidence: for production, or an incident.",
        "inventory": "List every stateful workload with volumes, budget and backup.",
        "rehearse": "Run drills against manifests.",
        "sweep": "Rehearse with many seeds and several parameters.",
        "replay": "Step through the drills of a rehearsal.",
    },
    "Run a simulated cluster, a world": {
        "up": "Serve a Kubernetes control plane for kubectl and other clients.",
        "down": "Stop a running world, and wait until it has ended.",
        "clock": "Read or advance the clock of a running world.",
        "fault": "Inject faults into a running world.",
        "snapshot": "Save a running world to a file, and restore it.",
    },
    "Find out what is wrong, and fix it": {
        "diagnose": "Find the cause of a problem, and what to do.",
        "playbooks": "List the playbooks of quorate diagnose.",
    },
    "Change live workloads": {
        "rollout": "Update a StatefulSet member by member, each judged.",
        "resize": "Enlarge the volumes of a StatefulSet, without restarts.",
        "drill": "Restore the newest backup apart, check it and time it.",
        "claims": "Find volumes that nobody uses, and delete them safely.",
    },
    "Monitor clusters": {
        "watch": "A live page, error budgets, and alerts that were tested.",
        "metrics": "Serve a live cluster's metrics for Prometheus.",
        "rules": "Print alerting rules for Prometheus.",
    },
    "About quorate": {
        "completion": "Print the completion script of a shell.",
        "version": "Print the versions of quorate, Kubernetes and Python.",
    },
}
NAMES = [name for commands in GROUPS.values() for name in commands]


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

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Write a section for each group."""
        width = max(map(len, NAMES))
        for title, commands in GROUPS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(width), text) for name, text in commands.items()])
