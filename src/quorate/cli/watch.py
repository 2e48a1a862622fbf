"""quorate watch: a live page for one cluster, and the commands that ask that cluster or silence its alerts."""

from __future__ import annotations

import os
import secrets
from collections.abc import Callable, Sequence
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorate.cli.alerts import about, period_option, slo_option
from quorate.cli.options import KubeOptions, kube_options, listen_options, output_option, software_option
from quorate.cli.parsing import DURATION, PATH, Parsed, flag, group, option, refuse_if, repeatable
from quorate.errors import UsageError
from quorate.report.output import LossyOutput, progress

if TYPE_CHECKING:
    from quorate.watch.serving import ServingOptions
    from quorate.watch.watching import Watcher, WatchOptions

EPILOG = """\
Examples:
  quorate alerts test                        does every alert fire in its drill, and none in a good rollout?
  quorate watch                             the live page of kubectl's current cluster
  quorate watch -n prod --slo slos.yaml     one namespace, with your objectives
  quorate watch --notify env:SLACK_URL      page from this process, with cause and remedy
  quorate watch --once                      print the state and exit

It lists and watches, and never writes to the cluster. docs/watch.md has more.

Exit code of --once: 0 nothing is wrong, 1 something is, 2 it cannot tell.
"""
TOKEN_VARIABLE = "QUORATE_WATCH_TOKEN"
MIN_TOKEN_LENGTH = 16
DIAGNOSES_OF_ONCE = 60.0
"""Seconds for which --once waits for diagnoses."""


def _kept_for(text: str) -> int:
    from quorate.kube.clock import HOUR

    if not HOUR <= (duration := DURATION.parse(text)) <= 90 * 24 * HOUR:
        raise ValueError(f"between 1h and 90d, not {text}")
    return duration


@group(EPILOG, invoke_without_command=True)
@kube_options("Only this namespace; by default all.")
@flag("-A", "--all-namespaces", "everywhere", hidden=True)
@slo_option
@period_option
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
@option("--tested", type=PATH, metavar="FILE", help="Show this result of quorate alerts test -o json on the page.")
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
    with about("--notify"):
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
    """Return the summary of a result of `quorate alerts test`, and whether it has failed. Raises UsageError."""
    import orjson

    if file is None:
        return "", False
    try:
        result = orjson.loads(_read("--tested", file))
        summary, passed = result["summary"], result["passed"]
    except (ValueError, KeyError, TypeError):
        summary = passed = None
    if not (isinstance(summary, str) and isinstance(passed, bool)):
        raise UsageError(f"--tested {file}: this is not what quorate alerts test -o json prints")
    return summary, not passed


def _read(option: str, file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise UsageError(f"{option} {file}: {error.strerror}") from None
