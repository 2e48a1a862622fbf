"""quorate fault: inject faults into a running world, and clear them."""

import inspect
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Any

import typer

from quorate.cli import complete
from quorate.cli.errors import UsageError
from quorate.cli.help import Command, Group
from quorate.cli.parameters import Argument, Option, for_typer
from quorate.cli.world_option import Kubeconfig
from quorate.simulator.faults.injection.catalogue import Fault, fault_named, names
from quorate.simulator.faults.injection.fault import FaultNotFoundError, Parameter

EPILOG = """\
Examples:
  quorate fault list --known                                     list all faults
  quorate fault show lease-lost                                  what it does, and its parameters
  quorate fault inject controller-stopped statefulset            a true generation mismatch
  quorate fault inject node-down node-0 --for 10m                ends after ten minutes of the world's time
  quorate fault list                                             list the active faults
  quorate fault clear node-down-2                                end it
  quorate fault clear --all
"""
LIST = """\
Examples:
  quorate fault list
  quorate fault list -o json
  quorate fault list --known         all faults; needs no running world
"""
SHOW = """\
Examples:
  quorate fault show node-down       what it does, and its parameters
  quorate fault show node-down-2     an active fault
"""
CLEAR = """\
Examples:
  quorate fault clear node-down-2
  quorate fault clear --all
"""
INJECT = """\
Examples:
  quorate fault inject controller-stopped statefulset
  quorate fault inject node-down --zone zone-a --for 10m
  quorate fault inject write-denied pods --message 'image is not signed'
"""
UNTIL_CLEARED = "you clear it"
COMPLETION_WAIT = 1.0
"""Seconds that shell completion waits for the world."""
Output = Annotated[
    str, Option("--output", "-o", help="text, json or yaml.", autocompletion=complete.one_of("text", "json", "yaml"))
]

app = typer.Typer(
    cls=Group,
    help="Inject faults into a simulated cluster (a world).",
    no_args_is_help=True,
    rich_markup_mode=None,
    epilog=EPILOG,
)


def _world(kubeconfig: Path | None) -> Any:
    from quorate.simulator.server.world_client import WorldClient

    return WorldClient(kubeconfig)


def _call(call: Any, *arguments: Any) -> Any:
    from quorate.simulator.server.world_client import WorldError

    try:
        return call(*arguments)
    except WorldError as error:
        raise UsageError(str(error)) from None


def _print_data(output: str, data: Any) -> bool:
    """Print JSON or YAML. Return False if the output format is text."""
    match output:
        case "json":
            print(json.dumps(data, indent=2))
        case "yaml":
            from quorate.kube import go_yaml

            print(go_yaml.dump(data), end="")
        case "text":
            return False
        case _:
            raise UsageError(f"-o is text, json or yaml, not {output}")
    return True


def _columns(heads: tuple[str, ...], rows: Sequence[tuple[str, ...]]) -> None:
    widths = [max(len(row[i]) for row in (heads, *rows)) for i in range(len(heads))]
    for row in (heads, *rows):
        print("   ".join(text.ljust(width) for text, width in zip(row, widths, strict=True)).rstrip())


# -- list, show, clear


@app.command("list", cls=Command, epilog=LIST)
def list_(
    known: Annotated[bool, Option("--known", help="List all faults that can be injected.")] = False,
    output: Output = "text",
    kubeconfig: Kubeconfig = None,
) -> None:
    """List the active faults."""
    if known:
        faults = [fault_named(name) for name in names()]
        if not _print_data(output, {"items": [f.to_dict() for f in faults]}):
            _columns(("FAULT", "WHAT HAPPENS"), [(f.name, f.about) for f in faults])
        return
    items = _call(_world(kubeconfig).faults)
    if _print_data(output, {"items": items}):
        return
    if not items:
        print("No active faults.")
        return
    rows = [(i["id"], _format_arguments(i), i["since"], i["until"] or UNTIL_CLEARED) for i in items]
    _columns(("ID", "ARGUMENTS", "SINCE", "UNTIL"), rows)


def _format_arguments(item: dict[str, Any]) -> str:
    return " ".join(f"{name}={value}" for name, value in item["arguments"].items() if value != "") or "-"


def _complete_id(incomplete: str) -> list[str]:
    from quorate.simulator.server.world_client import WorldClient, WorldError

    try:
        active = WorldClient(wait=COMPLETION_WAIT).faults()
    except WorldError:
        return []
    return [i["id"] for i in active if i["id"].startswith(incomplete)]


def _complete_any(incomplete: str) -> list[str]:
    return [n for n in names() if n.startswith(incomplete)] + _complete_id(incomplete)


@app.command(cls=Command, epilog=SHOW)
def show(
    name: Annotated[str, Argument(help="A fault, or the id of an active one.", autocompletion=_complete_any)],
    output: Output = "text",
    kubeconfig: Kubeconfig = None,
) -> None:
    """Describe a fault, or an active one."""
    if name in names():
        fault = fault_named(name)
        if not _print_data(output, fault.to_dict()):
            print(_describe(fault))
        return
    active = _call(_world(kubeconfig).fault, name)
    if _print_data(output, active):
        return
    print(f"{active['id']}: {fault_named(active['fault']).about}")
    for title, value in (
        ("since", active["since"]),
        ("until", active["until"] or UNTIL_CLEARED),
        ("with", _format_arguments(active)),
    ):
        print(f"  {title}  {value}")
    print(f"\nClear it with: quorate fault clear {active['id']}")


def _describe(fault: Fault) -> str:
    lines = [f"{fault.name}: {fault.about}."]
    lines += ["", fault.story] if fault.story else []
    lines += ["", "Parameters:"]
    width = max(len(_format_option(p)) for p in fault.parameters)
    for parameter in fault.parameters:
        default = "" if parameter.default in (None, "") else f" (default: {parameter.default})"
        lines.append(f"  {_format_option(parameter).ljust(width)}  {parameter.about}{default}")
    lines += ["", "Examples:", *(f"  {example}" for example in fault.examples)]
    return "\n".join(lines)


def _format_option(parameter: Parameter) -> str:
    return f"{parameter.option} {parameter.name.upper()}"


@app.command(cls=Command, epilog=CLEAR)
def clear(
    ids: Annotated[
        list[str] | None,
        Argument(help="Ids, as quorate fault list prints them.", metavar="ID", autocompletion=_complete_id),
    ] = None,
    all: Annotated[bool, Option("--all", help="Clear all active faults.")] = False,
    output: Output = "text",
    kubeconfig: Kubeconfig = None,
) -> None:
    """End faults and revert their changes."""
    if bool(ids) == all:
        raise UsageError("give the ids of the faults to clear, or --all")
    world = _world(kubeconfig)
    done = _call(world.clear_all) if all else [_call(world.clear, id) for id in ids or ()]
    if not _print_data(output, {"items": done}):
        print("\n".join(f"{item['id']} cleared" for item in done) or "No active faults.")


# -- inject: a command for each fault, made from its parameters


class Inject(Group):
    """Has a command for each fault of the catalogue. Loads a fault only when needed."""

    def list_commands(self, ctx: Any) -> list[str]:
        return list(names())

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        return _command(fault_named(cmd_name)) if cmd_name in names() else None

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        if args and args[0] not in names() and not args[0].startswith("-"):
            try:
                fault_named(args[0])
            except FaultNotFoundError as error:
                raise UsageError(str(error)) from None
        return super().resolve_command(ctx, args)


def _command(fault: Fault) -> Any:
    app_ = typer.Typer(add_completion=False, rich_markup_mode=None)
    story = f"{fault.about}.\n\n{fault.story}"
    epilog = "Examples:\n" + "\n".join(f"  {example}" for example in fault.examples)
    app_.command(fault.name, cls=Command, help=story, short_help=fault.about, epilog=epilog)(
        for_typer(_inject_function(fault))
    )
    return typer.main.get_command(app_)


def _inject_function(fault: Fault) -> Any:
    def inject(**given: Any) -> None:
        output, kubeconfig, duration = given.pop("output"), given.pop("kubeconfig"), given.pop("lasting")
        injected = _call(_world(kubeconfig).inject, fault.name, given, duration)
        if not _print_data(output, injected):
            end = (
                f"until {injected['until']}"
                if injected["until"]
                else f"clear it with: quorate fault clear {injected['id']}"
            )
            print(f"{injected['id']} injected; {end}")

    hints: dict[str, Any] = {}
    parameters = []
    for at, parameter in enumerate(fault.parameters):
        hints[parameter.name] = _hint(parameter, positional=at == 0 and parameter.subject)
        parameters.append(_keyword(parameter.name, hints[parameter.name], parameter.default))
    lasting = Option("--for", help="End it after this much of the world's time.", metavar="DURATION")
    for name, hint, default in (
        ("lasting", Annotated[str | None, lasting], None),
        ("output", Output, "text"),
        ("kubeconfig", Kubeconfig, None),
    ):
        hints[name] = hint
        parameters.append(_keyword(name, hint, default, required=False))
    vars(inject)["__signature__"] = inspect.Signature(parameters)
    inject.__annotations__ = hints
    return inject


def _keyword(name: str, hint: Any, default: Any, required: bool = True) -> inspect.Parameter:
    empty = inspect.Parameter.empty if default is None and required else default
    return inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=empty, annotation=hint)


def _hint(parameter: Parameter, positional: bool) -> Any:
    metavar = {"text": parameter.name.upper(), "number": "N", "duration": "DURATION"}[parameter.kind]
    type = int if parameter.kind == "number" else str
    show_default = parameter.default not in (None, "")
    completion = complete.parameter(parameter.name)
    if positional:
        return Annotated[
            type, Argument(help=parameter.about, metavar=metavar, show_default=show_default, autocompletion=completion)
        ]
    return Annotated[
        type,
        Option(
            parameter.option,
            help=parameter.about,
            metavar=metavar,
            show_default=show_default,
            autocompletion=completion,
        ),
    ]


app.add_typer(
    typer.Typer(cls=Inject, no_args_is_help=True, rich_markup_mode=None),
    name="inject",
    no_args_is_help=True,
    help="Inject a fault; quorate fault inject FAULT --help lists its parameters.",
    epilog=INJECT,
)
