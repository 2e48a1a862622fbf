"""quorate watch: a live page, notifications and metrics for the stateful workloads of a cluster."""

from __future__ import annotations

import os
import secrets
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.alerts import about, period_option, slo_option
from quorate.cli.inputs import input_options
from quorate.cli.options import exec_option, prometheus_option
from quorate.cli.parsing import DURATION, PATH, PORT, Parsed, command, option, refuse_if, repeatable, section
from quorate.errors import UsageError
from quorate.kube.clock import MINUTE, SECOND
from quorate.report.output import LossyOutput, progress

if TYPE_CHECKING:
    from quorate.inputs.given import Input
    from quorate.watch.serving import ServingOptions
    from quorate.watch.watching import Watcher, WatchOptions

EPILOG = """\
Examples:
  quorate watch -A                         serve the page for all namespaces
  quorate watch -A --exec                  also show roles, lag and split brain
  quorate watch -A --notify env:SLACK_URL  also send incidents to Slack
  quorate watch -n prod --slo slos.yaml    one namespace, with your SLOs
  quorate watch --dump ./dump              the page for a dump

It never writes to the cluster or reads Secrets. With the token, it also serves /metrics and /api/workloads.

To print the state in a terminal, use quorate status.

Exit code: 0 it was stopped, 2 an error.
"""
TOKEN_VARIABLE = "QUORATE_WATCH_TOKEN"
MIN_TOKEN_LENGTH = 16


def _retention(text: str) -> int:
    from quorate.kube.clock import HOUR

    if not HOUR <= (duration := DURATION.parse(text)) <= 90 * 24 * HOUR:
        raise ValueError(f"between 1h and 90d, not {text}")
    return int(duration)


@command(EPILOG)
@slo_option
@period_option
@section(
    "Queries",
    exec_option("ask", default=False),
    option("--every", type=DURATION, default="30s", help="Interval of the queries, 5s to 10m."),
    option("--timeout", type=DURATION, help="How long to wait for each query; by default 5s for most software."),
    repeatable("--exec-namespace", metavar="NAME", help="Query only the members in these namespaces."),
    prometheus_option("for members that are not queried"),
)
@section(
    "Notifications",
    repeatable(
        "--notify",
        metavar="DESTINATION",
        help="Send incidents to a webhook URL, slack:URL, mailto:ADDRESS, env:NAME, file:PATH or -. "
        "The prefix page= or ticket= selects one route.",
    ),
    option("--cluster-name", default="", metavar="NAME", help="Name to show; by default the context's."),
    option("--alertmanager", "silences", metavar="URL", help="Create silences here during drains and rollouts."),
    option("--cluster-label", default="", metavar="VALUE", help="This cluster's `cluster` label in Alertmanager."),
)
@section(
    "Server",
    option("--port", type=PORT, default=9747, metavar="PORT", help="Port to listen on; 0 picks a free one."),
    option("--listen", default="127.0.0.1", metavar="ADDRESS", help="Address to listen on."),
    option(
        "--token-file", type=PATH, metavar="FILE", help=f"Access token; by default ${TOKEN_VARIABLE} or a random one."
    ),
    option("--page-url", default="", metavar="URL", help="The page's public address, if a proxy serves it."),
    option(
        "--data-dir", type=PATH, metavar="DIR", help="Folder for the history; by default in ~/.local/state/quorate."
    ),
    option(
        "--retention",
        "keep",
        type=Parsed("duration", _retention, quotes=False),
        default="24h",
        help="Retention of the timeline.",
    ),
    option("--tested", type=PATH, metavar="FILE", help="Show this output of quorate alerts test -o json on the page."),
)
@input_options
def watch(
    given: Input,
    slo: Sequence[Path],
    period: int,
    ask: bool,
    every: int,
    timeout: int | None,
    exec_namespace: Sequence[str],
    notify: Sequence[str],
    cluster_name: str,
    silences: str | None,
    cluster_label: str,
    port: int,
    listen: str,
    token_file: Path | None,
    page_url: str,
    data_dir: Path | None,
    keep: int,
    tested: Path | None,
) -> int:
    """Monitor stateful workloads, with a live page and notifications."""
    from quorate.monitoring.objectives import read_objectives
    from quorate.monitoring.routing import is_url
    from quorate.sources.alertmanager import Alertmanager
    from quorate.sources.prometheus import Prometheus
    from quorate.watch.notify.destinations import parse_destination
    from quorate.watch.polling import PollOptions
    from quorate.watch.watching import WatchOptions

    sends = bool(notify or silences)
    refuse_if(sends and not given.is_live, "--notify and --alertmanager need a live cluster")
    refuse_if(cluster_label and not sends, "--cluster-label needs --notify or --alertmanager")
    refuse_if(page_url and not is_url(page_url), "--page-url: expected https://HOST[:PORT][/PATH]")
    refuse_if(not 5 * SECOND <= every <= 10 * MINUTE, "--every must be between 5s and 10m")
    refuse_if(timeout is not None and not SECOND <= timeout <= 20 * SECOND, "--timeout must be between 1s and 20s")
    refuse_if(exec_namespace and not ask, "--exec-namespace needs --exec")
    refuse_if((ask or given.prometheus) and not given.is_live, "--exec and --prometheus need a live cluster")
    if given.prometheus:
        Prometheus(given.prometheus)  # A wrong URL is an error now, not a warning later.
    polls = PollOptions(ask, every / SECOND, exec_namespace, given.prometheus or "", timeout and timeout / SECOND)
    slos = read_objectives(slo, period)
    options = WatchOptions("", slos, period, data_dir, keep, *tested_of(tested), name=cluster_name, polls=polls)
    from quorate.watch.serving import ServingOptions  # loads aiohttp

    token, is_new = token_of(token_file)
    with about("--notify"):
        destinations = [parse_destination(text) for text in notify]
    alertmanager = Alertmanager(silences) if silences else None
    serving = ServingOptions(token, listen, port, page_url, destinations, alertmanager, cluster_label)
    _serve(given, options, serving, shows_token=is_new)
    return 0


def _serve(given: Input, options: WatchOptions, serving: ServingOptions, *, shows_token: bool) -> None:
    """Serve until a signal arrives. The user's own token is not printed: the output may go to a log."""
    from quorate.system.signals import exit_on_signals
    from quorate.watch import report
    from quorate.watch.serving import WatchService

    log, say = LossyOutput(err=True), LossyOutput(outlives=bool(serving.destinations))
    try:
        with (
            exit_on_signals(),
            _watching(given, options, log) as watcher,
            closing(WatchService(watcher, serving, log)) as service,
        ):
            if given.targets:  # A selector may match later.
                given.select(watcher.monitor.owners())
            url = service.page.login_url if shows_token else f"{service.page.url}/  (asks for your token once)"
            scope = f"namespace {watcher.namespace}" if watcher.namespace else "all namespaces"
            say(f"Watching {scope} of {watcher.name}. Press Ctrl-C to stop.\n\n  {url}\n", redact=False)
            for line in watcher.status().warnings:
                log(f"warning: {line}")
            say(report.summary(watcher.status(), watcher.overview.workloads()))
            service.run(lambda entry: say(report.entry_line(entry)))
    except SystemExit:
        log("Stopped.")


@contextmanager
def _watching(given: Input, options: WatchOptions, log: Callable[[str], None]) -> Iterator[Watcher]:
    from quorate.watch.watching import Watcher

    with progress() as show:
        show("reading")
        watcher = Watcher(given.cluster, options.for_input(given), log)
    with closing(watcher):
        yield watcher


def token_of(file: Path | None) -> tuple[str, bool]:
    """Return the token, and whether it was generated. Raises UsageError."""
    if file is None and not os.environ.get(TOKEN_VARIABLE):
        return secrets.token_urlsafe(24), True
    text = os.environ[TOKEN_VARIABLE] if file is None else _read("--token-file", file).decode(errors="replace")
    token = text.strip()
    if len(token) < MIN_TOKEN_LENGTH or not (token.isascii() and token.isprintable()) or " " in token:
        where = TOKEN_VARIABLE if file is None else f"--token-file {file}"
        raise UsageError(
            f"{where}: a token needs at least {MIN_TOKEN_LENGTH} characters and no spaces; try: openssl rand -hex 16"
        )
    return token, False


def tested_of(file: Path | None) -> tuple[str, bool]:
    """Return the summary of a result of `quorate alerts test`, and whether it failed. Raises UsageError."""
    import orjson

    if file is None:
        return "", False
    try:
        result = orjson.loads(_read("--tested", file))
        summary, exit_code = result["summary"], result["exitCode"]
    except (ValueError, KeyError, TypeError):
        summary = exit_code = None
    if not (isinstance(summary, str) and isinstance(exit_code, int)):
        raise UsageError(f"--tested {file}: not the output of quorate alerts test -o json")
    return summary, exit_code != 0


def _read(option: str, file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError as error:
        raise UsageError(f"{option} {file}: {error.strerror}") from None
