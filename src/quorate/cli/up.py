"""quorate up: serve a simulated Kubernetes cluster for kubectl and other clients."""

import os
import shlex
import shutil
import signal
import sys
from ipaddress import IPv4Network
from pathlib import Path
from typing import Annotated
from urllib.parse import urlsplit

from quorate.cli.errors import UsageError
from quorate.cli.old_options import with_current_names
from quorate.cli.parameters import Argument, Option

COMMAND_NOT_FOUND = 127
"""Exit code of shells."""
MIN_SERVICE_ADDRESSES = 8
"""Kube-apiserver's limit."""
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

REWRITE = with_current_names


def up(
    command: Annotated[
        list[str] | None,
        Argument(help="Run this with KUBECONFIG set, and end with it and its exit code.", metavar="-- COMMAND"),
    ] = None,
    detach: Annotated[
        bool, Option("--detach", "-d", help="Serve in the background; return when the API responds.")
    ] = False,
    wait: Annotated[
        bool, Option("--wait", help="Return when all nodes are Ready, or begin COMMAND then. Implies --detach.")
    ] = False,
    port: Annotated[int, Option(help="Port; 0 takes a free one.", min=0, max=65535)] = 0,
    bind_address: Annotated[
        str, Option(help="Address to listen on; in a container 0.0.0.0, which is all addresses.", metavar="IP")
    ] = "127.0.0.1",
    nodes: Annotated[
        int,
        Option(
            help="Simulated nodes: node-0, node-1, ...; 0: pods stay Pending, as without a scheduler.", min=0, max=10000
        ),
    ] = 3,
    zones: Annotated[int, Option(help="Zones that the nodes are spread over: zone-a, ...", min=1, max=1000)] = 3,
    kubeconfig: Annotated[
        Path | None,
        Option(
            help="Add the world's context to this file, and make it the current one; by default ./quorate.kubeconfig.",
            dir_okay=False,
        ),
    ] = None,
    keep_context: Annotated[
        bool, Option("--keep-context", help="Leave the context in the kubeconfig when the world stops.")
    ] = False,
    token: Annotated[str, Option(help="Bearer token; by default a random one.")] = "",
    http: Annotated[bool, Option("--http", help="Plain HTTP instead of TLS.")] = False,
    data_dir: Annotated[
        Path | None, Option(help="Keep the world in this folder; by default only in memory.", file_okay=False)
    ] = None,
    begin: Annotated[
        Path | None,
        Option("--from", help="Start from this snapshot, with its objects, nodes and time.", dir_okay=False),
    ] = None,
    speed: Annotated[
        float, Option(help="Speed of the world's clock; 60: a minute passes every second.", min=0.001, max=100000)
    ] = 1.0,
    seed: Annotated[int, Option(help="Seed of the world's random numbers.")] = 0,
    node_monitor_grace_period: Annotated[
        str, Option(help="Time without a heartbeat after which a node is unreachable.")
    ] = "40s",
    authorization_mode: Annotated[
        str, Option(help="AlwaysAllow: authenticated users may do everything; RBAC: what their roles grant.")
    ] = "AlwaysAllow",
    service_cluster_ip_range: Annotated[
        str, Option(metavar="CIDR", help="Addresses for Services; by default 10.96.0.0/12.")
    ] = "",
    webhook: Annotated[
        list[str] | None,
        Option(
            metavar="SERVICE.NAMESPACE=URL",
            help="Call this URL for admission webhooks of a Service, https:// or http:// (repeatable).",
        ),
    ] = None,
    disable_admission_plugins: Annotated[
        str, Option(metavar="NAMES", help="Admission plugins to disable, by kube-apiserver's names: ServiceAccount,...")
    ] = "",
    dns: Annotated[
        int | None,
        Option(
            help="Serve cluster.local over UDP and TCP on this port of loopback; 0 takes a free one.", min=0, max=65535
        ),
    ] = None,
) -> None:
    """Serve a Kubernetes control plane with simulated nodes on loopback."""
    from quorate.kube.times import parse_duration
    from quorate.simulator.apiserver.access.authorizer import AuthorizationMode
    from quorate.simulator.server.kubeconfig import KubeconfigError
    from quorate.simulator.server.persistence_file import DataError
    from quorate.simulator.server.running import DEFAULT_NAME, RunningWorldError, state_folder
    from quorate.simulator.server.serve import ListenError
    from quorate.simulator.server.snapshot import SnapshotError
    from quorate.simulator.server.up import Announcement, NodesNotReadyError, ServiceRangeError, UpOptions, run_up
    from quorate.system.detach import detach as in_background

    mode: AuthorizationMode
    match authorization_mode:
        case "AlwaysAllow" | "always":  # the old names are in lower case
            mode = "always"
        case "RBAC" | "rbac":
            mode = "rbac"
        case _:
            raise UsageError(f"--authorization-mode: AlwaysAllow or RBAC, not {authorization_mode!r}")
    try:
        grace = parse_duration(node_monitor_grace_period)
    except ValueError as error:
        raise UsageError(f"--node-monitor-grace-period: {error}") from None

    service_cidr = _service_cidr(service_cluster_ip_range) if service_cluster_ip_range else ""
    service_urls = _service_urls(webhook or [])
    disabled_plugins = _plugins(disable_admission_plugins)

    if command and shutil.which(command[0]) is None:
        print(f"quorate: command not found: {command[0]}", file=sys.stderr)
        sys.exit(COMMAND_NOT_FOUND)
    if (detach or wait) and not command and not hasattr(os, "fork"):
        raise UsageError("--detach and --wait do not work on Windows: start quorate up in a terminal of its own")
    _end_like_ctrl_c()
    detached = in_background() if (detach or wait) and not command else None

    def announce(served: Announcement) -> None:
        world, out = served.world, sys.stderr if command else sys.stdout
        description = f"{nodes} nodes in {min(nodes, zones) or zones} zones" if begin is None else f"from {begin}"
        name = "" if world.name == DEFAULT_NAME else f" as {world.name}, because {DEFAULT_NAME} is in use"
        end = (
            "" if command else " Ctrl-C stops it." if detached is None else f" Stop it with: quorate down {world.name}"
        )
        print(f"Serving Kubernetes 1.36 at {served.url}{name} ({description}).{end}", file=out)
        if served.dns is not None:
            print(
                f"DNS for cluster.local: dig @127.0.0.1 -p {served.dns} kubernetes.default.svc.cluster.local", file=out
            )
        if not command:
            print(f"export KUBECONFIG={shlex.quote(world.kubeconfig)}")
        if served.merged:
            print(f"There, {world.name} is the current context until it stops.", file=out)
        out.flush()
        if detached is not None:
            detached(state_folder() / f"{world.name}.log")

    options = UpOptions(
        port=port,
        bind_address=bind_address,
        nodes=nodes,
        zones=zones,
        kubeconfig=kubeconfig,
        token=token,
        tls=not http,
        data_dir=data_dir,
        speed=speed,
        seed=seed,
        node_monitor_grace_period=grace,
        dns=dns,
        authorization=mode,
        snapshot=begin,
        service_urls=service_urls,
        disabled_admission_plugins=disabled_plugins,
        service_cidr=service_cidr,
        keep_context=keep_context,
        wait=wait,
        command=tuple(command or ()),
    )
    try:
        exit_code = run_up(options, announce)
    except (
        ListenError,
        KubeconfigError,
        DataError,
        SnapshotError,
        RunningWorldError,
        NodesNotReadyError,
        ServiceRangeError,
    ) as error:
        raise UsageError(str(error)) from None
    except KeyboardInterrupt:
        if command:
            raise
        exit_code = 0
    if not command:
        print("Stopped.", file=sys.stderr)
    sys.exit(exit_code)


def _end_like_ctrl_c() -> None:
    """SIGTERM and a closed terminal stop the server like Ctrl-C, unless it was started with nohup."""
    for number in signal.Signals:
        if number.name == "SIGTERM" or (number.name == "SIGHUP" and signal.getsignal(number) != signal.SIG_IGN):
            signal.signal(number, signal.default_int_handler)


def _service_cidr(text: str) -> str:
    """Parse the value of --service-cluster-ip-range. Raises UsageError."""
    try:
        network = IPv4Network(text, strict=False)  # kube-apiserver accepts an address within the range, too
    except ValueError:
        raise UsageError(
            f"--service-cluster-ip-range {text}: it is an IPv4 range such as 10.96.0.0/12; IPv6 is not supported"
        ) from None
    if network.num_addresses < MIN_SERVICE_ADDRESSES:
        raise UsageError(f"--service-cluster-ip-range: {text} has less than {MIN_SERVICE_ADDRESSES} addresses")
    return str(network)


def _service_urls(texts: list[str]) -> dict[str, str]:
    """Parse the values of --webhook. Raises UsageError."""
    out: dict[str, str] = {}
    for text in texts:
        service, _, url = text.partition("=")
        url_parts = urlsplit(url)
        if (
            service.count(".") != 1
            or not all(service.split("."))
            or url_parts.scheme not in ("http", "https")
            or not url_parts.hostname
        ):
            raise UsageError(
                f"--webhook {text}: it is SERVICE.NAMESPACE=URL, e.g. policy.default=https://127.0.0.1:9443; the path comes "
                "from the webhook's configuration"
            )
        out[service] = f"{url_parts.scheme}://{url_parts.netloc}"
    return out


def _plugins(text: str) -> tuple[str, ...]:
    """Parse the value of --disable-admission-plugins. Raises UsageError."""
    from quorate.simulator.apiserver.admission import PLUGIN_NAMES

    names = tuple(name.strip() for name in text.split(",") if name.strip())
    for name in names:
        if name not in PLUGIN_NAMES:
            raise UsageError(f"--disable-admission-plugins: admission plugin {name!r} is unknown")
    return names
