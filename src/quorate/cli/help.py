"""What --help prints: as wide as the terminal, nothing cut off, and the same with every version of typer."""

from collections.abc import Callable
from typing import Any

from typer.core import TyperCommand, TyperGroup

from quorate.cli.help_text import epilog_text
from quorate.cli.values import SimpleValues

VALUES = {
    "--alert": "FILE",
    "--dns": "PORT",
    "--dump": "PATH",
    "--every": "DURATION",
    "--from": "FILE",
    "--kubeconfig": "FILE",
    "--node-monitor-grace-period": "DURATION",
    "--nodes": "N",
    "--now": "TIME",
    "--output": "FORMAT",
    "--playbook": "NAME",
    "--playbooks": "DIR",
    "--seed": "N",
    "--speed": "X",
    "--timeout": "DURATION",
    "--verify": "DIR",
    "--zones": "N",
}
"""What the help calls the values of options without a metavar; for others it is the last word of the option."""


class _Common:
    """What commands and groups have in common."""

    epilog: str | None

    def get_params(self, ctx: Any) -> list[Any]:
        parameters: list[Any] = super().get_params(ctx)  # type: ignore[misc]
        for parameter in parameters:
            if getattr(parameter, "_runtime_param", self) is None:  # not there in versions of typer without pydantic
                parameter._runtime_param = SimpleValues()
        return parameters

    def format_options(self, ctx: Any, formatter: Any) -> None:
        for title, kind in (("Arguments", "argument"), ("Options", "option")):
            parameters = [p for p in self.get_params(ctx) if p.param_type_name == kind]
            if rows := [(_name(p), _description(p)) for p in parameters if not getattr(p, "hidden", False)]:
                with formatter.section(title):
                    formatter.write_dl(rows)

    def format_epilog(self, ctx: Any, formatter: Any) -> None:
        formatter.write(epilog_text(self.epilog or "", formatter.width))


class Command(_Common, TyperCommand):
    rewrite: Callable[[list[str]], list[str]] = list

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        return super().parse_args(ctx, self.rewrite(args))

    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        arguments = [p for p in self.get_params(ctx) if p.param_type_name == "argument"]
        return ["[OPTIONS]", *(_name(p) if p.required else f"[{_name(p)}]" for p in arguments)]


class Group(_Common, TyperGroup):
    def format_options(self, ctx: Any, formatter: Any) -> None:
        super().format_options(ctx, formatter)
        self.format_commands(ctx, formatter)

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """List each command with the first sentence of its help."""
        commands = {name: self.get_command(ctx, name) for name in self.list_commands(ctx)}
        with formatter.section("Commands"):
            formatter.write_dl([(name, c.get_short_help_str(1000)) for name, c in commands.items() if c is not None])


def _name(parameter: Any) -> str:
    """Return e.g. "-o, --output FORMAT" or "PATH..."."""
    if parameter.param_type_name == "argument":
        return (parameter.metavar or parameter.name.upper()) + ("..." if parameter.nargs == -1 else "")
    names = sorted(parameter.opts, key=len)
    value = parameter.metavar or VALUES.get(names[-1], names[-1].rpartition("-")[2].upper())
    return ", ".join(names) if parameter.is_flag else f"{', '.join(names)} {value}"


def _description(parameter: Any) -> str:
    shown = parameter.show_default and parameter.default not in (None, "", False) and not parameter.is_eager
    notes = f"[default: {parameter.default}]" if shown else ""
    if parameter.required and parameter.param_type_name == "option":
        notes = "[required]"
    return f"{parameter.help or ''}  {notes}".strip()
