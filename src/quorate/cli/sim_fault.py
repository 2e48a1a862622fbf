"""quorate sim fault: inject faults into a running world, and clear them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from quorate.cli.options import Typed, listed, object_names, sim_options, text_output, zones
from quorate.cli.parsing import Decorator, Group, argument, combined, command, flag, group, option, refuse_if
from quorate.model.command import quorate
from quorate.report import terminal
from quorate.report.document import Document, table
from quorate.report.output import echo, print_data
from quorate.simulator.faults.fault import Fault, Parameter
from quorate.simulator.faults.injector import fault_named, names

if TYPE_CHECKING:
    from quorate.simulator.server.world_client import WorldClient

EPILOG = """\
Examples:
  quorate sim fault list --known                                     list all faults
  quorate sim fault show lease-lost                                  what it does, and its parameters
  quorate sim fault inject controller-stopped statefulset            a true generation mismatch
  quorate sim fault inject node-down node-0 --for 10m                ends after ten minutes of the world's time
  quorate sim fault list                                             list the active faults
  quorate sim fault clear node-down-2                                end it
  quorate sim fault clear --all
"""
LIST = """\
Examples:
  quorate sim fault list
  quorate sim fault list -o json
  quorate sim fault list --known         all faults; needs no running world
"""
SHOW = """\
Examples:
  quorate sim fault show node-down       what it does, and its parameters
  quorate sim fault show node-down-2     an active fault
"""
CLEAR = """\
Examples:
  quorate sim fault clear node-down-2
  quorate sim fault clear --all
"""
INJECT = """\
Examples:
  quorate sim fault inject controller-stopped statefulset
  quorate sim fault inject node-down --zone zone-a --for 10m
  quorate sim fault inject write-denied pods --message 'image is not signed'
"""
UNTIL_CLEARED = "you clear it"
COMPLETION_WAIT = 1.0
"""Seconds that shell completion waits for the world."""
RESOURCES = {
    "node": "nodes",
    "pod": "pods",
    "namespace": "namespaces",
    "storage_class": "storageclasses.storage.k8s.io",
    "claim": "persistentvolumeclaims",
}
"""The resource whose names complete a fault's parameter."""
WORKLOADS = ("statefulsets", "deployments", "daemonsets")
WORDS = {
    "component": ("kube-controller-manager", "kube-scheduler"),
    "probe": ("readiness", "liveness"),
    "operations": ("create", "update", "delete"),
    "resource": ("pods", "persistentvolumeclaims", *WORKLOADS),
}
world_options = combined(text_output, sim_options)


def _world(kubeconfig: Path | None, context: str | None, **settings: Any) -> WorldClient:
    from quorate.simulator.server.world_client import WorldClient

    return WorldClient(kubeconfig, context, **settings)


def _print(output: str, data: Any, text: str) -> None:
    if output == "text":
        echo(text)
    else:
        print_data(data, output)


def _table(headings: Sequence[str], *rows: Sequence[str]) -> str:
    return terminal.render(Document("", [table(headings, rows)])).removesuffix("\n")


def _arguments_of(item: dict[str, Any]) -> str:
    return " ".join(f"{name}={value}" for name, value in item["arguments"].items() if value != "") or "-"


def _active_ids(typed: Typed) -> list[str]:
    from quorate.simulator.server.world_client import WorldError

    try:
        return [
            item["id"] for item in _world(typed.get("kubeconfig"), typed.get("context"), wait=COMPLETION_WAIT).faults()
        ]
    except WorldError:
        return []


@group(EPILOG)
def fault() -> None:
    """Inject faults into a simulated cluster (a world)."""


@fault.command("list", epilog=LIST)
@flag("--known", help="List all faults that can be injected.")
@world_options
def list_faults(known: bool, output: str, kubeconfig: Path | None, context: str | None) -> None:
    """List the active faults."""
    if known:
        faults = [fault_named(name) for name in names()]
        items = [f.to_dict() for f in faults]
        text = _table(("FAULT", "WHAT HAPPENS"), *((f.name, f.about) for f in faults))
    else:
        items = _world(kubeconfig, context).faults()
        rows = [(i["id"], _arguments_of(i), i["since"], i["until"] or UNTIL_CLEARED) for i in items]
        text = _table(("ID", "ARGUMENTS", "SINCE", "UNTIL"), *rows) if rows else "No active faults."
    _print(output, {"items": items}, text)


@fault.command(epilog=SHOW)
@argument("name", complete=lambda typed: (*names(), *_active_ids(typed)), help="A fault, or the id of an active one.")
@world_options
def show(name: str, output: str, kubeconfig: Path | None, context: str | None) -> None:
    """Describe a fault, or an active one."""
    if name in names():
        _print(output, fault_named(name).to_dict(), _describe(fault_named(name)))
        return
    active = _world(kubeconfig, context).fault(name)
    lines = (
        f"{active['id']}: {fault_named(active['fault']).about}",
        f"  since  {active['since']}",
        f"  until  {active['until'] or UNTIL_CLEARED}",
        f"  with  {_arguments_of(active)}",
        f"\nClear it with: {quorate('sim', 'fault', 'clear', active['id'])}",
    )
    _print(output, active, "\n".join(lines))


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


@fault.command(epilog=CLEAR)
@argument("ids", nargs=-1, metavar="[ID]...", complete=_active_ids, help="Ids, as quorate sim fault list prints them.")
@flag("--all", help="Clear all active faults.")
@world_options
def clear(ids: Sequence[str], all: bool, output: str, kubeconfig: Path | None, context: str | None) -> None:
    """End faults and revert their changes."""
    refuse_if(bool(ids) == all, "give the ids of the faults to clear, or --all")
    world = _world(kubeconfig, context)
    done = world.clear_all() if all else [world.clear(id) for id in ids]
    _print(output, {"items": done}, "\n".join(f"{item['id']} cleared" for item in done) or "No active faults.")


class Inject(Group):
    """Has a command for each fault of the catalogue, made from its parameters. Loads a fault only when needed."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(names())

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Raises FaultNotFoundError."""
        if cmd_name not in names() and (ctx.resilient_parsing or cmd_name.startswith("-")):
            return None
        chosen = fault_named(cmd_name)
        parameters = [_declared(p, is_positional=at == 0 and p.subject) for at, p in enumerate(chosen.parameters)]
        lasting = option("--for", "lasting", metavar="DURATION", help="End it after this much of the world's time.")
        epilog = "\n  ".join(("Examples:", *chosen.examples))
        declare = command(epilog, cmd_name, help=f"{chosen.about}.\n\n{chosen.story}", short_help=chosen.about)
        return declare(combined(*parameters, lasting, world_options)(partial(_inject, cmd_name)))


@fault.group(cls=Inject, epilog=INJECT)
def inject() -> None:
    """Inject a fault; quorate sim fault inject FAULT --help lists its parameters."""


def _inject(
    name: str, /, lasting: str | None, output: str, kubeconfig: Path | None, context: str | None, **arguments: Any
) -> None:
    injected = _world(kubeconfig, context).inject(name, arguments, lasting)
    end = (
        f"until {injected['until']}"
        if injected["until"]
        else f"clear it with: {quorate('sim', 'fault', 'clear', injected['id'])}"
    )
    _print(output, injected, f"{injected['id']} injected; {end}")


def _declared(parameter: Parameter, *, is_positional: bool) -> Decorator:
    settings: dict[str, Any] = {
        "help": parameter.about,
        "metavar": {"text": parameter.name.upper(), "number": "N", "duration": "DURATION"}[parameter.kind],
        "type": int if parameter.kind == "number" else str,
        "complete": partial(_values_of, parameter.name),
        **({"required": True} if parameter.default is None else {"default": parameter.default}),
    }
    if not is_positional:
        return option(parameter.option, parameter.name, **settings)
    if parameter.default is not None:
        settings["metavar"] = f"[{settings['metavar']}]"
    return argument(parameter.name, **settings)


def _values_of(name: str, typed: Typed) -> Iterable[str]:
    """Return the values that a fault's parameter can have in the running world, as far as they can be known."""
    if name == "controller":
        from quorate.kube.clock import SECOND
        from quorate.simulator.controllers.registry import all_controllers

        return [c.name for c in all_controllers(40 * SECOND) if " " not in c.name]
    if name not in (*RESOURCES, "zone", "name"):
        return WORDS.get(name, ())
    from quorate.simulator.server.world_client import find_world

    kubeconfig, context = find_world(typed.get("kubeconfig"), typed.get("context"))
    typed = {**typed, "kubeconfig": kubeconfig, "context": context}
    if name == "zone":
        return zones(typed)
    return object_names(listed(typed, RESOURCES.get(name) or f"{typed.get('resource') or WORKLOADS[0]}.apps"))
