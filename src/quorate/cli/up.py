"""quorate up: serve a simulated Kubernetes cluster for kubectl and other clients."""

import os
import shutil
import signal
from collections.abc import Sequence
from ipaddress import IPv4Network
from typing import Any
from urllib.parse import urlsplit

import click

from quorate.cli.options import WITH_OLD_NAMES
from quorate.cli.parsing import (
    DURATION,
    FILE,
    FOLDER,
    PORT,
    Parsed,
    argument,
    command,
    flag,
    option,
    refuse_if,
    repeatable,
)
from quorate.model.command import Command, quorate
from quorate.report.output import echo

COMMAND_NOT_FOUND = 127
"""Exit code of shells."""
MIN_SERVICE_ADDRESSES = 8
"""Kube-apiserver's limit."""
AUTHORIZATION_MODES = {"AlwaysAllow": "always", "RBAC": "rbac"}
"""The values are the old names, which are accepted, too."""
EPILOG = """\
Examples:
  quorate up                                  serve on a free port; prints the export line for kubectl
  quorate up -d                               the same in the background; quorate down stops it
  quorate up -- kubectl get nodes             run a command with KUBECONFIG set; the world ends with it
  quorate up --kubeconfig ~/.kube/config      add the context "quorate" to kubectl's own file, until it stops
  quorate up --port 6443 --nodes 5 --zones 3  five nodes in three zones
  quorate up --speed 60                       a minute passes every second
  quorate up --data-dir ./world               keep the world on disk; the next start continues it
  quorate up --from before.snap               start from a snapshot
  quorate up --webhook policy.default=https://127.0.0.1:9443
                                              call this server for webhooks of the Service policy in default
  quorate up --dns 5353                       answer DNS for cluster.local: dig @127.0.0.1 -p 5353 ...
"""


def _authorization_mode(text: str) -> str:
    if text not in (*AUTHORIZATION_MODES, *AUTHORIZATION_MODES.values()):
        raise ValueError(f"AlwaysAllow or RBAC, not {text!r}")
    return AUTHORIZATION_MODES.get(text, text)


def _service_cidr(text: str) -> str:
    if not text:
        return ""
    try:
        network = IPv4Network(text, strict=False)  # kube-apiserver accepts an address within the range, too
    except ValueError:
        raise ValueError("it is an IPv4 range such as 10.96.0.0/12; IPv6 is not supported") from None
    if network.num_addresses < MIN_SERVICE_ADDRESSES:
        raise ValueError(f"it has less than {MIN_SERVICE_ADDRESSES} addresses")
    return str(network)


def _webhook(text: str) -> tuple[str, str]:
    service, _, url = text.partition("=")
    parts = urlsplit(url)
    if (
        service.count(".") != 1
        or not all(service.split("."))
        or parts.scheme not in ("http", "https")
        or not parts.hostname
    ):
        raise ValueError(
            "it is SERVICE.NAMESPACE=URL, e.g. policy.default=https://127.0.0.1:9443; the path comes from the webhook's "
            "configuration"
        )
    return service, f"{parts.scheme}://{parts.netloc}"


def _plugins(text: str) -> tuple[str, ...]:
    from quorate.simulator.apiserver.admission import PLUGIN_NAMES

    names = tuple(name.strip() for name in text.split(",") if name.strip())
    for name in names:
        if name not in PLUGIN_NAMES:
            raise ValueError(f"admission plugin {name!r} is unknown")
    return names


@command(EPILOG, context_settings=WITH_OLD_NAMES)
@argument(
    "words",
    nargs=-1,
    metavar="[-- COMMAND...]",
    help="Run this with KUBECONFIG set, and end with it and its exit code.",
)
@flag("-d", "--detach", help="Serve in the background; return when the API responds.")
@flag("--wait", help="Return when all nodes are Ready, or begin COMMAND then. Implies --detach.")
@option("--port", type=PORT, default=0, metavar="PORT", help="Port; 0 takes a free one.")
@option(
    "--bind-address",
    default="127.0.0.1",
    metavar="IP",
    help="Address to listen on; in a container 0.0.0.0, which is all addresses.",
)
@option(
    "--nodes",
    type=click.IntRange(0, 10000),
    default=3,
    help="Simulated nodes: node-0, node-1, ...; 0: pods stay Pending, as without a scheduler.",
)
@option("--zones", type=click.IntRange(1, 1000), default=3, help="Zones that the nodes are spread over: zone-a, ...")
@option(
    "--kubeconfig",
    type=FILE,
    help="Add the world's context to this file, and make it the current one; by default ./quorate.kubeconfig.",
)
@flag("--keep-context", help="Leave the context in the kubeconfig when the world stops.")
@option("--token", default="", help="Bearer token; by default a random one.")
@flag("--http", help="Plain HTTP instead of TLS.")
@option("--data-dir", type=FOLDER, help="Keep the world in this folder; by default only in memory.")
@option("--from", "snapshot", type=FILE, help="Start from this snapshot, with its objects, nodes and time.")
@option(
    "--speed",
    type=click.FloatRange(0.001, 100000),
    default=1.0,
    metavar="X",
    help="Speed of the world's clock; 60: a minute passes every second.",
)
@option("--seed", default=0, help="Seed of the world's random numbers.")
@option(
    "--node-monitor-grace-period",
    type=DURATION,
    default="40s",
    help="Time without a heartbeat after which a node is unreachable.",
)
@option(
    "--authorization-mode",
    "authorization",
    type=Parsed("mode", _authorization_mode, quotes=False),
    default="AlwaysAllow",
    help="AlwaysAllow: authenticated users may do everything; RBAC: what their roles grant.",
)
@option(
    "--service-cluster-ip-range",
    "service_cidr",
    type=Parsed("CIDR", _service_cidr),
    default="",
    help="Addresses for Services; by default 10.96.0.0/12.",
)
@repeatable(
    "--webhook",
    type=Parsed("SERVICE.NAMESPACE=URL", _webhook),
    help="Call this URL for admission webhooks of a Service, https:// or http:// (repeatable).",
)
@option(
    "--disable-admission-plugins",
    "disabled_admission_plugins",
    type=Parsed("names", _plugins, quotes=False),
    default="",
    help="Admission plugins to disable, by kube-apiserver's names: ServiceAccount,...",
)
@option(
    "--dns",
    type=PORT,
    metavar="PORT",
    help="Serve cluster.local over UDP and TCP on this port of loopback; 0 takes a free one.",
)
def up(words: tuple[str, ...], detach: bool, http: bool, webhook: Sequence[tuple[str, str]], **settings: Any) -> int:
    """Serve a Kubernetes control plane with simulated nodes on loopback."""
    from quorate.simulator.server.running import DEFAULT_NAME, state_folder
    from quorate.simulator.server.up import Announcement, UpOptions, run_up
    from quorate.system.processes import detach as in_background

    options = UpOptions(command=words, tls=not http, service_urls=dict(webhook), **settings)
    if words and shutil.which(words[0]) is None:
        echo(f"quorate: command not found: {words[0]}", err=True)
        return COMMAND_NOT_FOUND
    detach = (detach or options.wait) and not words
    refuse_if(
        detach and not hasattr(os, "fork"),
        "--detach and --wait do not work on Windows: start quorate up in a terminal of its own",
    )
    _end_like_ctrl_c()
    detached = in_background() if detach else None

    def announce(served: Announcement) -> None:
        world, err = served.world, bool(words)
        zones = min(options.nodes, options.zones) or options.zones
        description = f"from {options.snapshot}" if options.snapshot else f"{options.nodes} nodes in {zones} zones"
        name = "" if world.name == DEFAULT_NAME else f" as {world.name}, because {DEFAULT_NAME} is in use"
        end = "" if words else f" Stop it with: {quorate('down', world.name)}" if detach else " Ctrl-C stops it."
        echo(f"Serving Kubernetes 1.36 at {served.url}{name} ({description}).{end}", err=err)
        if served.dns is not None:
            dig = Command(("dig", "@127.0.0.1", "-p", str(served.dns), "kubernetes.default.svc.cluster.local"))
            echo(f"DNS for cluster.local: {dig}", err=err)
        if not words:
            echo(f"export KUBECONFIG={Command((world.kubeconfig,))}", redact=False)
        if served.merged:
            echo(f"There, {world.name} is the current context until it stops.", err=err)
        if detached is not None:
            detached(state_folder() / f"{world.name}.log")

    try:
        exit_code = run_up(options, announce)
    except KeyboardInterrupt:
        if words:
            raise
        exit_code = 0
    if not words:
        echo("Stopped.", err=True)
    return exit_code


def _end_like_ctrl_c() -> None:
    """SIGTERM and a closed terminal stop the server like Ctrl-C, unless it was started with nohup."""
    for number in signal.Signals:
        if number.name == "SIGTERM" or (number.name == "SIGHUP" and signal.getsignal(number) != signal.SIG_IGN):
            signal.signal(number, signal.default_int_handler)
