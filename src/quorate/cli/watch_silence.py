"""quorate watch silence: run a command, and silence the alerts of the StatefulSets that it disturbs."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.alertmanager_option import AlertmanagerOption, ClusterLabelOption, silencer_for
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Argument, Option

if TYPE_CHECKING:
    from quorate.sources.cluster.client import ClusterClient
    from quorate.watch.silences import SetKey

EPILOG = """\
Examples:
  quorate watch silence --node node-2 --alertmanager http://localhost:9093 \\
    -- kubectl drain node-2 --ignore-daemonsets                     the sets with a member on that node
  quorate watch silence statefulset/db -n prod -- ./upgrade.sh      one set; the address is in $ALERTMANAGER_URL

A lost quorum, claim or node and a volume that does not attach are never silenced. If the command fails, the silences end at once;
if this process is killed, within 10 minutes. If Alertmanager does not respond, the command runs all the same.

Exit code: that of the command; 2 if it was not started.
"""


def silence(
    words: Annotated[
        list[str],
        Argument(
            help="The StatefulSets, if any; after -- the command.",
            metavar="[statefulset/NAME]... -- COMMAND",
            autocompletion=diagnose_complete.target,
        ),
    ],
    node: Annotated[
        list[str] | None,
        Option("--node", help="Silence the sets that have a member on this node. Repeatable.", metavar="NODE"),
    ] = None,
    alertmanager: AlertmanagerOption = "",
    cluster_label: ClusterLabelOption = None,
    tail: Annotated[
        str,
        Option(
            help="How long the silences outlast a command that succeeds: evicted members still have to start.",
            metavar="DURATION",
        ),
    ] = "10m",
    at_most: Annotated[
        str, Option(help="When the silences end although the command still runs.", metavar="DURATION")
    ] = "1h",
    namespace: Annotated[
        str | None,
        Option(
            "--namespace",
            "-n",
            help="Namespace of the sets; by default the context's, for --node all.",
            autocompletion=diagnose_complete.namespace,
        ),
    ] = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
) -> None:
    """Silence the alerts of StatefulSets while a command runs, such as a drain."""
    import asyncio
    import shutil

    from quorate.cli.live_change import interrupted_by_signals, seconds, usage_errors
    from quorate.kube.clock import SECOND
    from quorate.sources.cluster.connect import connect
    from quorate.system.command import run_command
    from quorate.watch.silencing import silenced

    names, command = _split(words)
    nodes = [name.removeprefix("node/") for name in node or ()]
    if not names and not nodes:
        raise UsageError("say what to silence: statefulset/NAME or --node NODE")
    if not command:
        raise UsageError("name the command after --, e.g. -- kubectl drain node-2")
    if not alertmanager:
        raise UsageError("add --alertmanager URL, or set ALERTMANAGER_URL")
    if shutil.which(command[0]) is None:
        raise UsageError(f"no such command: {command[0]}")
    after, limit = seconds("--tail", tail) * SECOND, seconds("--at-most", at_most) * SECOND
    # The drains of two nodes may disturb the same set: each has a silence of its own.
    author = " ".join(["quorate watch silence", *(f"--node {name}" for name in nodes)])
    silencer = silencer_for(alertmanager, cluster_label, author)
    with usage_errors():
        sets = _sets(connect(kubeconfig, context), namespace, names, nodes)
    # Only the program is named: its arguments may be secrets.
    comment = f"Planned work{' on ' if nodes else ''}{', '.join(nodes)}: {Path(command[0]).name} runs."
    with interrupted_by_signals(), silenced(silencer, dict.fromkeys(sets, comment), limit) as ending:
        if not sets:
            print(f"quorate: no StatefulSet has a member on {', '.join(nodes)}: nothing is silenced", file=sys.stderr)
        elif not silencer.failure:
            print(f"quorate: silenced {', '.join(map('/'.join, sets))}", file=sys.stderr)
        try:
            code = asyncio.run(run_command(command, {}))
        except OSError as error:
            raise UsageError(f"cannot run {command[0]}: {error.strerror}") from None
        ending.tail = 0 if code else after
    if ending.tail and sets and not silencer.failure:
        print(f"quorate: the silence ends in {tail}", file=sys.stderr)
    sys.exit(code)


def _split(words: list[str]) -> tuple[list[str], list[str]]:
    """Return the names of the StatefulSets at the start, and the command after them."""
    names = []
    for word in words:
        kind, _, name = word.partition("/")
        if kind.lower().removesuffix(".apps") not in ("sts", "statefulset", "statefulsets") or not name:
            break
        names.append(name)
    return names, words[len(names) :]


def _sets(cluster: "ClusterClient", namespace: str | None, names: list[str], nodes: list[str]) -> "list[SetKey]":
    """Raises UsageError for a set or a node that does not exist, and RequestError."""
    from quorate.change.view import statefulset_ref
    from quorate.model.fix import ObjectRef
    from quorate.sources.cluster.api_writer import live_writer
    from quorate.watch.silences import sets_on

    reader, where = live_writer(cluster), namespace or cluster.namespace
    for name in names:
        if reader.read(statefulset_ref(where, name)) is None:
            raise UsageError(f"there is no statefulset/{name} in {where}: see kubectl get statefulsets -A")
    for name in nodes:
        if reader.read(ObjectRef("Node", "", name)) is None:
            raise UsageError(f"there is no node {name}: see kubectl get nodes")
    on_nodes = sets_on(nodes, reader.list("pods", namespace or "")) if nodes else set()
    return sorted({*((where, name) for name in names), *on_nodes})
