"""quorate watch: a live page for one cluster, and the commands that ask that cluster or silence its alerts."""

from __future__ import annotations

import os
import re
import secrets
import shutil
from collections.abc import Callable, Iterable, Sequence
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorate.cli import watch_monitoring
from quorate.cli.inputs import Source
from quorate.cli.options import (
    KubeOptions,
    Typed,
    cluster_options,
    dump_option,
    kube_options,
    listed,
    listen_options,
    object_names,
    output_option,
    prometheus_option,
    silence_options,
    silencer_for,
    software_option,
    target_argument,
    text_output,
    zones,
)
from quorate.cli.parsing import DURATION, PATH, Parsed, argument, flag, gathered, group, option, refuse_if, repeatable
from quorate.errors import UsageError
from quorate.kube.objects import name_of
from quorate.report.output import LossyOutput, echo, progress

if TYPE_CHECKING:
    from quorate.sources.silences import SetKey
    from quorate.watch.serving import ServingOptions
    from quorate.watch.watching import Watcher, WatchOptions

EPILOG = """\
Examples:
  quorate watch test                        does every alert fire in its drill, and none in a good rollout?
  quorate watch                             the live page of kubectl's current cluster
  quorate watch -n prod --slo slos.yaml     one namespace, with your objectives
  quorate watch --notify env:SLACK_URL      page from this process, with cause and remedy
  quorate watch --once                      print the state and exit

It lists and watches, and never writes to the cluster. docs/watch.md has more.

Exit code of --once: 0 nothing is wrong, 1 something is, 2 it cannot tell.
"""
SILENCE = """\
Examples:
  quorate watch silence --node node-2 --alertmanager http://localhost:9093 \\
    -- kubectl drain node-2 --ignore-daemonsets                     the sets with a member on that node
  quorate watch silence statefulset/db -n prod -- ./upgrade.sh      one set; the address is in $ALERTMANAGER_URL

A lost quorum, claim or node and a volume that does not attach are never silenced. If the command fails, the silences end at once;
if this process is killed, within 10 minutes. If Alertmanager does not respond, the command runs all the same.

Exit code: that of the command; 2 if it was not started.
"""
INDICATORS = """\
Examples:
  quorate watch indicators                                     what the Kubernetes API tells now
  quorate watch indicators -n prod -o json                     one namespace, with all values
  quorate watch indicators --prometheus http://localhost:9090  with their history
  quorate watch indicators --prometheus http://localhost:9090 --query M3=pg_replication_lag_seconds

It only reads. Exit code: 0 no target is missed, 1 one is, 2 nothing could be read. docs/indicators.md has more.
"""
NOTIFY = """\
Examples:
  quorate watch notify env:SLACK_URL                       a test ticket, and its end
  quorate watch notify page=mailto:oncall@example.com      a test page, through $QUORATE_SMTP_URL

Exit code: 0 sent, 1 a destination did not take it, 2 one is written wrongly. docs/notify.md has more.
"""
WHAT_IF = """\
Examples:
  quorate watch what-if node-dies node-2             the cluster is only read
  quorate watch what-if node-drained node-2          would a budget block it?
  quorate watch what-if zone-dies zone-b -n prod     only tell about this namespace
  quorate watch what-if pod-deleted prod/db-0 --story
  quorate watch what-if node-dies node-2 --dump ./dump -o json

Exit code: 0 everything serves, 1 a workload goes down or blocks the drain, 2 the question cannot be answered.
"""
TOKEN_VARIABLE = "QUORATE_WATCH_TOKEN"
MIN_TOKEN_LENGTH = 16
DIAGNOSES_OF_ONCE = 60.0
"""Seconds for which --once waits for diagnoses."""
EVENTS = ("node-dies", "node-drained", "zone-dies", "pod-deleted")


def _kept_for(text: str) -> int:
    from quorate.kube.clock import HOUR

    if not HOUR <= (duration := DURATION.parse(text)) <= 90 * 24 * HOUR:
        raise ValueError(f"between 1h and 90d, not {text}")
    return duration


@group(EPILOG, invoke_without_command=True, commands=watch_monitoring.COMMANDS)
@kube_options("Only this namespace; by default all.")
@flag("-A", "--all-namespaces", "everywhere", hidden=True)
@watch_monitoring.slo_option
@watch_monitoring.period_option
@repeatable(
    "--notify",
    metavar="DESTINATION",
    help="Send each incident with its diagnosis here: a webhook's URL, slack:URL, mailto:ADDRESS, env:NAME, "
    "file:PATH or -. With page= or ticket= before it, only these. Repeatable.",
)
@option(
    "--cluster-label",
    default="",
    metavar="VALUE",
    help="The label `cluster` of this cluster's alerts in Alertmanager, if several clusters share it.",
)
@option("--alertmanager", metavar="URL", help="Silence sets in this Alertmanager while they are drained or changed.")
@option("--tested", type=PATH, metavar="FILE", help="Show this result of quorate watch test -o json on the page.")
@listen_options(port=9747)
@option(
    "--token-file",
    type=PATH,
    metavar="FILE",
    help="The page's token; by default $QUORATE_WATCH_TOKEN, or a random one.",
)
@option("--page-url", default="", help="The page's address in notifications, if a proxy serves it.")
@option(
    "--data-dir",
    type=PATH,
    metavar="DIR",
    help="Folder for the history; by default one for this cluster in ~/.local/state/quorate.",
)
@option(
    "--keep", type=Parsed("duration", _kept_for, quotes=False), default="24h", help="How far back the timeline reaches."
)
@flag("--once", help="Print the state and exit.")
@output_option("text", "json", "yaml", help="With --once: text, json or yaml.")
@software_option
def watch(
    kube: KubeOptions,
    slo: Sequence[Path],
    period: int,
    notify: Sequence[str],
    cluster_label: str,
    alertmanager: str | None,
    tested: Path | None,
    port: int,
    listen: str,
    token_file: Path | None,
    page_url: str,
    data_dir: Path | None,
    keep: int,
    once: bool,
    output: str,
) -> int:
    """Serve a live page of a cluster's stateful workloads: what is wrong, since when, and the remedy."""
    ctx = click.get_current_context()
    if ctx.invoked_subcommand is not None:
        has_options = any(ctx.get_parameter_source(name) is click.ParameterSource.COMMANDLINE for name in ctx.params)
        refuse_if(has_options, f"write the options after the command: quorate watch {ctx.invoked_subcommand} OPTIONS")
        return 0
    from quorate.monitoring.objectives import read_objectives
    from quorate.monitoring.routing import is_url
    from quorate.sources.alertmanager import Alertmanager
    from quorate.watch.notify.destinations import parse_destination
    from quorate.watch.watching import WatchOptions

    refuse_if(output != "text" and not once, "-o is for --once: give that, too")
    refuse_if(once and (notify or alertmanager), "--once only prints: leave out --notify and --alertmanager")
    refuse_if(
        cluster_label and not (notify or alertmanager),
        "--cluster-label is for --notify and --alertmanager: give one of them, too",
    )
    refuse_if(page_url and not is_url(page_url), "--page-url: write the address as https://HOST[:PORT][/PATH]")
    kube.check_namespace()
    objectives = read_objectives(slo, period)
    options = WatchOptions(
        kube.namespace or "", objectives, period, data_dir, keep, *tested_of(tested), writes=not once
    )
    if once:
        return _print_once(kube, options, output)
    from quorate.watch.serving import ServingOptions  # loads aiohttp

    token, is_new = token_of(token_file)
    with watch_monitoring.about("--notify"):
        destinations = [parse_destination(text) for text in notify]
    silences = Alertmanager(alertmanager) if alertmanager else None
    serving = ServingOptions(token, listen, port, page_url, destinations, silences, cluster_label)
    _serve(kube, options, serving, shows_token=is_new)
    return 0


def _print_once(kube: KubeOptions, options: WatchOptions, output: str) -> int:
    from quorate.watch import report

    log = LossyOutput(err=True)
    with _watching(kube, options, log) as watcher:
        with progress() as show:
            show("diagnosing")
            workloads = report.worst_first(watcher.first_step(DIAGNOSES_OF_ONCE).changed)
        if problem := watcher.problem() or watcher.absence():
            raise UsageError(problem)
        _warn(watcher, log)
        report.state_formats(watcher.name, workloads, watcher.now).print(output)
    return int(any(workload.state in report.WRONG for workload in workloads))


def _serve(kube: KubeOptions, options: WatchOptions, serving: ServingOptions, *, shows_token: bool) -> None:
    """Serve until a signal ends it. A token of the user's is not printed: the output may go to a log."""
    from quorate.system.signals import exit_on_signals
    from quorate.watch import report
    from quorate.watch.serving import WatchService

    log, say = LossyOutput(err=True), LossyOutput(outlives=bool(serving.destinations))
    try:
        with (
            exit_on_signals(),
            _watching(kube, options, log) as watcher,
            closing(WatchService(watcher, serving, log)) as service,
        ):
            url = service.page.login_url if shows_token else f"{service.page.url}/  (it asks for your token once)"
            say(f"Watching {watcher.name}. Ctrl-C stops it. The page:\n\n  {url}\n", redact=False)
            _warn(watcher, log)
            say(report.summary(report.worst_first(watcher.overview.workloads())))
            service.run(lambda entry: say(report.entry_line(entry)))
    except SystemExit:
        log("Stopped.")


def _watching(kube: KubeOptions, options: WatchOptions, log: Callable[[str], None]) -> closing[Watcher]:
    from quorate.watch.watching import Watcher

    cluster = kube.cluster
    with progress() as show:
        show(f"reading {cluster.source}")
        return closing(Watcher(cluster, options, log))


def _warn(watcher: Watcher, log: Callable[[str], None]) -> None:
    for line in watcher.overview.update(0, 0).cluster.warnings:
        log(f"warning: {line}")


def token_of(file: Path | None) -> tuple[str, bool]:
    """Return the token, and whether it is a new one. Raises UsageError."""
    if file is None and not os.environ.get(TOKEN_VARIABLE):
        return secrets.token_urlsafe(24), True
    text = os.environ[TOKEN_VARIABLE] if file is None else _read("--token-file", file).decode(errors="replace")
    token = text.strip()
    if len(token) < MIN_TOKEN_LENGTH or not (token.isascii() and token.isprintable()) or " " in token:
        where = TOKEN_VARIABLE if file is None else f"--token-file {file}"
        raise UsageError(
            f"{where}: a token is one word of at least {MIN_TOKEN_LENGTH} characters; make one with: openssl rand -hex 16"
        )
    return token, False


def tested_of(file: Path | None) -> tuple[str, bool]:
    """Return the summary of a result of `quorate watch test`, and whether it has failed. Raises UsageError."""
    import orjson

    if file is None:
        return "", False
    try:
        result = orjson.loads(_read("--tested", file))
        summary, passed = result["summary"], result["passed"]
    except (ValueError, KeyError, TypeError):
        summary = passed = None
    if not (isinstance(summary, str) and isinstance(passed, bool)):
        raise UsageError(f"--tested {file}: this is not what quorate watch test -o json prints")
    return summary, not passed


def _read(option: str, file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise UsageError(f"{option} {file}: {error.strerror}") from None


@watch.command(epilog=SILENCE)
@target_argument("[statefulset/NAME]... -- COMMAND", "The StatefulSets, if any; after -- the command.", required=True)
@repeatable("--node", help="Silence the sets that have a member on this node. Repeatable.")
@silence_options
@option(
    "--tail",
    type=DURATION,
    default="10m",
    help="How long the silences outlast a command that succeeds: evicted members still have to start.",
)
@option("--at-most", type=DURATION, default="1h", help="When the silences end although the command still runs.")
@kube_options("Namespace of the sets; by default the context's, for --node all.")
def silence(
    target: Sequence[str],
    node: Sequence[str],
    alertmanager: str | None,
    cluster_label: str | None,
    tail: int,
    at_most: int,
    kube: KubeOptions,
) -> int:
    """Silence the alerts of StatefulSets while a command runs, such as a drain."""
    import asyncio

    from quorate.kube.times import human_duration
    from quorate.sources.silences import silenced
    from quorate.system.processes import run_command
    from quorate.system.signals import interrupted_by_signals

    names, command = _split(list(target))
    nodes = [name.removeprefix("node/") for name in node]
    refuse_if(not names and not nodes, "say what to silence: statefulset/NAME or --node NODE")
    refuse_if(not command, "name the command after --, e.g. -- kubectl drain node-2")
    refuse_if(not alertmanager, "add --alertmanager URL, or set ALERTMANAGER_URL")
    refuse_if(shutil.which(command[0]) is None, f"no such command: {command[0]}")
    # The drains of two nodes may disturb the same set: each has a silence of its own.
    author = " ".join(["quorate watch silence", *(f"--node {name}" for name in nodes)])
    silencer, sets = silencer_for(alertmanager or "", cluster_label, author), _sets(kube, names, nodes)
    # Only the program is named: its arguments may be secrets.
    comment = f"Planned work{' on ' if nodes else ''}{', '.join(nodes)}: {Path(command[0]).name} runs."
    with interrupted_by_signals(), silenced(silencer, dict.fromkeys(sets, comment), at_most) as ending:
        if not sets:
            echo(f"quorate: no StatefulSet has a member on {', '.join(nodes)}: nothing is silenced", err=True)
        elif not silencer.failure:
            echo(f"quorate: silenced {', '.join(map('/'.join, sets))}", err=True)
        try:
            code = asyncio.run(run_command(command, {}))
        except OSError as error:
            raise UsageError(f"cannot run {command[0]}: {error.strerror}") from None
        ending.tail = 0 if code else tail
    if ending.tail and sets and not silencer.failure:
        echo(f"quorate: the silence ends in {human_duration(tail)}", err=True)
    return code


def _split(words: list[str]) -> tuple[list[str], list[str]]:
    """Return the names of the StatefulSets at the start, and the command after them."""
    names = []
    for word in words:
        kind, _, name = word.partition("/")
        if kind.lower().removesuffix(".apps") not in ("sts", "statefulset", "statefulsets") or not name:
            break
        names.append(name)
    return names, words[len(names) :]


def _sets(kube: KubeOptions, names: list[str], nodes: list[str]) -> list[SetKey]:
    """Raises UsageError for a set or a node that does not exist, and RequestError."""
    from quorate.change.view import statefulset_ref
    from quorate.model.fix import ObjectRef
    from quorate.sources.cluster.writer import live_writer
    from quorate.sources.silences import sets_on

    reader, where = live_writer(kube.cluster), kube.current_namespace
    for name in names:
        if reader.read(statefulset_ref(where, name)) is None:
            raise UsageError(f"there is no statefulset/{name} in {where}: see kubectl get statefulsets -A")
    for name in nodes:
        if reader.read(ObjectRef("Node", "", name)) is None:
            raise UsageError(f"there is no node {name}: see kubectl get nodes")
    on_nodes = sets_on(nodes, reader.list("pods", kube.namespace or "")) if nodes else set()
    return sorted({*((where, name) for name in names), *on_nodes})


def _own_query(text: str) -> tuple[str, str]:
    from quorate.monitoring import indicators as known

    id, _, expr = text.partition("=")
    if id.upper() not in {indicator.id for indicator in known.INDICATORS} or not expr.strip():
        raise ValueError("write one of M1 to M15 and its PromQL, e.g. M3=pg_replication_lag_seconds")
    return id.upper(), expr


@watch.command(epilog=INDICATORS)
@kube_options("Only this namespace; by default all.")
@prometheus_option("to ask instead of the cluster")
@repeatable(
    "--query",
    type=Parsed("ID=EXPR", _own_query),
    help="Your own PromQL for an indicator; times in seconds. Repeatable.",
)
@output_option("table", "json", "yaml")
def indicators(kube: KubeOptions, prometheus: str | None, query: Sequence[tuple[str, str]], output: str) -> int:
    """Measure the indicators M1 to M15 against their targets."""
    from quorate.watch.indicators import measure_cluster, measure_prometheus, measurements_formats

    kube.check_namespace()
    namespace, ids = kube.namespace or "", [id for id, _ in query]
    for id in ids:
        refuse_if(ids.count(id) > 1, f"--query {id} is given twice: join the expressions with `or`")
    if prometheus is None:
        refuse_if(query, "--query is PromQL: say where to run it, with --prometheus URL")
        source, found = kube.cluster.source, measure_cluster(kube.cluster, namespace)
    else:
        refuse_if(
            kube.kubeconfig or kube.context,
            "--context and --kubeconfig are for a cluster; with --prometheus only Prometheus is asked",
        )
        refuse_if(
            re.match(r"[^/]*(//)?[^/]*@", prometheus),
            "--prometheus: give the login in PROMETHEUS_USER and PROMETHEUS_PASSWORD, not in the address",
        )
        source, found = prometheus, measure_prometheus(prometheus, namespace, dict(query))
    source += f", namespace {namespace}" if namespace else ""
    measurements_formats(found, source).print(output)
    return int(any(measurement.missed for measurement in found))


@watch.command("notify", epilog=NOTIFY)
@argument(
    "destinations",
    nargs=-1,
    required=True,
    metavar="DESTINATION...",
    help="As for --notify: a URL, slack:URL, mailto:ADDRESS, env:NAME, file:PATH or -.",
)
def send_test_message(destinations: Sequence[str]) -> int:
    """Send a test message to destinations of --notify. It needs no cluster."""
    from quorate.watch.notify.delivery import DeliveryError, PartlyDeliveredError, send_trial
    from quorate.watch.notify.destinations import parse_destination

    try:
        parsed = [parse_destination(text) for text in destinations]
    except ValueError as error:
        raise UsageError(str(error)) from None
    has_failed = False
    for destination in parsed:
        try:
            send_trial(destination)
            echo(f"{destination.label}: sent")
        except (DeliveryError, PartlyDeliveredError) as error:
            echo(f"{destination.label}: {error}", err=True)
            has_failed = True
    return int(has_failed)


def what_if_targets(typed: Typed) -> Iterable[str]:
    if typed.get("event") == "zone-dies":
        return zones(typed)
    if typed.get("event") != "pod-deleted":
        return object_names(listed(typed, "nodes"))
    pods = listed(typed, "pods")
    if typed.get("namespace"):
        return object_names(pods)
    return sorted(f"{pod['metadata'].get('namespace', 'default')}/{name_of(pod)}" for pod in pods)


@watch.command("what-if", epilog=WHAT_IF)
@argument("event", complete=lambda _: EVENTS, help="node-dies, node-drained, zone-dies or pod-deleted.")
@argument("target", complete=what_if_targets, help="The node, the zone, or NAMESPACE/POD.")
@cluster_options("Tell only about this namespace; by default about all.")
@flag("--story", help="List every affected workload, with what happens when.")
@dump_option
@text_output
@gathered("source", Source)
@software_option
def what_if(event: str, target: str, source: Source, story: bool, output: str) -> int:
    """Play a failure in a copy of the cluster. It tells which workloads would go down now."""
    from quorate.watch.questions.answer import answer as ask
    from quorate.watch.questions.asking import read_cluster, read_dump
    from quorate.watch.questions.copies import event_named
    from quorate.watch.questions.question import Question, answer_formats

    source.check()
    question, namespace = Question(event_named(event), target), source.namespace or ""
    with progress() as tell:
        tell("reading")
        read = read_dump(source.dump) if source.dump else read_cluster(source.cluster, namespace)
        tell("playing")
        answer = ask(question, read, namespace)
    answer_formats(answer, story).print(output, width=120)
    return int(any(effect.verdict != "degraded" for effect in answer.effects))
