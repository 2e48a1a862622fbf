"""quorate sim fault: inject faults into a simulated cluster, and clear them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from quorate.cli.options import Typed, listed, object_names, output_option, sim_options, zones
from quorate.cli.parsing import Decorator, Group, argument, combined, command, flag, group, option, refuse_if
from quorate.model.command import quorate
from quorate.report.document import Block, Document, Gap, Paragraph, Section, code, table
from quorate.report.formats import Formats

if TYPE_CHECKING:
    from quorate.simulator.faults.fault import Fault, Parameter
    from quorate.simulator.server.world_client import WorldClient

EPILOG = """\
Examples:
  quorate sim fault list --known
  quorate sim fault show lease-lost
  quorate sim fault inject node-down node/node-0 --for 10m
  quorate sim fault list
  quorate sim fault clear --all
"""
LIST = """\
Examples:
  quorate sim fault list           the active faults
  quorate sim fault list --known   all faults; needs no running cluster
"""
SHOW = """\
Examples:
  quorate sim fault show node-down     what it does, and its parameters
  quorate sim fault show node-down-2   an active fault
"""
CLEAR = """\
Examples:
  quorate sim fault clear node-down-2
  quorate sim fault clear --all
"""
INJECT = """\
Examples:
  quorate sim fault inject pod-crashing pod/db-0 -n prod
  quorate sim fault inject node-down zone/zone-a --for 10m
  quorate sim fault inject controller-stopped statefulset
"""
COMPLETION_WAIT = 1.0
"""Seconds that shell completion waits for the cluster."""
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
sim_output = combined(output_option, sim_options)


def sim_formats(kind: str, data: dict[str, Any], *blocks: Block) -> Formats:
    """Return the result of a subcommand of quorate sim."""
    return Formats(
        kind=kind,
        data=lambda: data,
        document=lambda format: Document("" if format == "text" else "Simulated cluster", blocks),
    )


def _catalogue() -> dict[str, Fault]:
    from quorate.simulator.faults.injector import catalogue

    return {known.name: known for known in catalogue()}


def _world(kubeconfig: Path | None, context: str | None, **settings: Any) -> WorldClient:
    from quorate.simulator.server.world_client import WorldClient

    return WorldClient(kubeconfig, context, **settings)


def _active_table(items: Sequence[dict[str, Any]]) -> Block:
    def arguments(item: dict[str, Any]) -> str:
        return " ".join(f"{name}={value}" for name, value in item["arguments"].items() if value != "") or "-"

    rows = [(item["id"], arguments(item), item["since"], item["until"] or "cleared") for item in items]
    return table(("ID", "ARGUMENTS", "SINCE", "UNTIL"), rows, keys=1) if rows else Paragraph("No active faults.")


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
    """Inject faults into a simulated cluster, and clear them."""


@fault.command("list", epilog=LIST)
@flag("--known", help="List all faults that can be injected.")
@sim_output
def list_faults(known: bool, output: str, kubeconfig: Path | None, context: str | None) -> int:
    """List the active faults."""
    if known:
        faults = _catalogue().values()
        listing = table(("FAULT", "WHAT HAPPENS"), [(f.name, f.about) for f in faults], prose=30)
        return sim_formats("FaultCatalog", {"items": [f.to_dict() for f in faults]}, listing).print(output)
    items = _world(kubeconfig, context).faults()
    return sim_formats("FaultList", {"items": items}, _active_table(items)).print(output)


@fault.command(epilog=SHOW)
@argument("name", complete=lambda typed: (*_catalogue(), *_active_ids(typed)), help="A fault, or an active one's ID.")
@sim_output
def show(name: str, output: str, kubeconfig: Path | None, context: str | None) -> int:
    """Describe a fault, or an active one."""
    if known := _catalogue().get(name):
        return sim_formats("FaultCatalog", {"items": [known.to_dict()]}, *_describe(known)).print(output)
    active = _world(kubeconfig, context).fault(name)
    about = Paragraph(f"{_catalogue()[active['fault']].about}.")
    return sim_formats("FaultList", {"items": [active]}, about, _active_table([active])).print(output)


def _describe(fault: Fault) -> Iterator[Block]:
    yield from (Paragraph(f"{fault.name}: {fault.about}."), Gap(), Paragraph(fault.story))
    rows = [
        (f"{p.option} {p.name.upper()}", p.about + ("" if p.default in (None, "") else f" (default: {p.default})"))
        for p in fault.parameters
    ]
    if fault.parameters[0].subject:
        rows[0] = (fault.parameters[0].name.upper(), rows[0][1])
    yield Section("Parameters", [table((), rows, prose=30)], indent=2)
    yield Section("Examples", code(fault.examples))


@fault.command(epilog=CLEAR)
@argument("ids", nargs=-1, metavar="[ID]...", complete=_active_ids, help="IDs, as quorate sim fault list prints them.")
@flag("--all", help="Clear all active faults.")
@sim_output
def clear(ids: Sequence[str], all: bool, output: str, kubeconfig: Path | None, context: str | None) -> int:
    """End faults and revert their changes."""
    refuse_if(bool(ids) == all, "pass either the IDs of the faults to clear, or --all")
    world = _world(kubeconfig, context)
    items = world.clear_all() if all else [world.clear(id) for id in ids]
    lines = [f"{item['id']} cleared" for item in items] or ["No active faults."]
    return sim_formats("FaultList", {"items": items}, *map(Paragraph, lines)).print(output)


class Inject(Group):
    """Has a command for each fault of the catalogue, made from its parameters."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(_catalogue())

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Raises FaultNotFoundError."""
        from quorate.simulator.faults.injector import fault_named

        if cmd_name not in _catalogue() and (ctx.resilient_parsing or cmd_name.startswith("-")):
            return None
        chosen = fault_named(cmd_name)
        parameters = [_declared(p, is_positional=at == 0 and p.subject) for at, p in enumerate(chosen.parameters)]
        duration = option("--for", "duration", metavar="DURATION", help="Clear it after this much simulated time.")
        epilog = "\n  ".join(("Examples:", *chosen.examples))
        declare = command(epilog, cmd_name, help=f"{chosen.about}.\n\n{chosen.story}", short_help=chosen.about)
        return declare(combined(*parameters, duration, sim_output)(partial(_inject, cmd_name)))


@fault.group(cls=Inject, epilog=INJECT)
def inject() -> None:
    """Inject a fault. Add --help after its name for its parameters."""


def _inject(
    name: str, /, duration: str | None, output: str, kubeconfig: Path | None, context: str | None, **arguments: Any
) -> int:
    injected = _world(kubeconfig, context).inject(name, arguments, duration)
    clearing = quorate("sim", "fault", "clear", injected["id"], kubeconfig=str(kubeconfig or ""), context=context)
    text = f"{injected['id']} injected" + (f"; until {injected['until']}" if injected["until"] else ". To clear it:")
    blocks = (Paragraph(text), *code([] if injected["until"] else [clearing]))
    return sim_formats("FaultList", {"items": [injected]}, *blocks).print(output)


def _declared(parameter: Parameter, *, is_positional: bool) -> Decorator:
    settings: dict[str, Any] = {
        "help": parameter.about,
        "metavar": {"text": parameter.name.upper(), "number": "N", "duration": "DURATION"}[parameter.kind],
        "type": int if parameter.kind == "number" else str,
        "complete": partial(_values_of, parameter.name),
        **({"required": True} if parameter.default is None else {"default": parameter.default}),
    }
    if not is_positional:
        return option(*["-n"] * (parameter.name == "namespace"), parameter.option, parameter.name, **settings)
    if parameter.default is not None:
        settings["metavar"] = f"[{settings['metavar']}]"
    return argument(parameter.name, **settings)


def _values_of(name: str, typed: Typed) -> Iterable[str]:
    """Return the values that a fault's parameter can have in the running cluster, as far as they can be known."""
    if name == "controller":
        from quorate.kube.clock import SECOND
        from quorate.simulator.controllers.registry import all_controllers

        return [c.name for c in all_controllers(50 * SECOND) if " " not in c.name]
    if name not in (*RESOURCES, "zone", "name"):
        return WORDS.get(name, ())
    from quorate.simulator.server.world_client import find_world

    kubeconfig, context = find_world(typed.get("kubeconfig"), typed.get("context"))
    typed = {**typed, "kubeconfig": kubeconfig, "context": context}
    if name == "zone":
        return zones(typed)
    return object_names(listed(typed, RESOURCES.get(name) or f"{typed.get('resource') or WORKLOADS[0]}.apps"))
