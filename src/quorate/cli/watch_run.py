"""quorate watch without a subcommand: serve the page, or print the state once."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

from quorate.cli.errors import UsageError
from quorate.cli.progress import shown_progress
from quorate.cli.signals import exit_on_signals
from quorate.cli.watch_output import entry_line, print_state
from quorate.monitoring.routing.receivers import is_url
from quorate.report.output import LossyOutput
from quorate.simulator.server.running import RunningWorldError
from quorate.simulator.server.serve import ListenError
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.alerts import InputError
from quorate.sources.cluster.client import ClusterError
from quorate.sources.cluster.connect import connect
from quorate.watch import report
from quorate.watch.history import HistoryError
from quorate.watch.notify.destinations import parse_destination
from quorate.watch.serving import ServingOptions, WatchService
from quorate.watch.watching import Watcher, WatchOptions

DIAGNOSES_OF_ONCE = 60.0
"""Seconds for which --once waits for diagnoses."""


def serving_options(
    token: str, listen: str, port: int, page_url: str, notify: Sequence[str], alertmanager: str, cluster_label: str
) -> ServingOptions:
    """Raises UsageError."""
    if page_url and not is_url(page_url):
        raise UsageError("--page-url: write the address as https://HOST[:PORT][/PATH]")
    try:
        destinations = [parse_destination(text) for text in notify]
        return ServingOptions(
            token,
            listen,
            port,
            page_url,
            destinations,
            Alertmanager(alertmanager) if alertmanager else None,
            cluster_label,
        )
    except InputError as error:
        raise UsageError(str(error)) from None
    except ValueError as error:
        raise UsageError(f"--notify: {error}") from None


def print_once(kubeconfig: Path | None, context: str | None, options: WatchOptions, output: str) -> int:
    """Return the exit code. Raises UsageError."""
    log = LossyOutput(err=True)
    with _watching(kubeconfig, context, options, log) as watcher:
        with shown_progress() as show:
            show("diagnosing")
            workloads = report.worst_first(watcher.first_step(DIAGNOSES_OF_ONCE).changed)
        if problem := watcher.problem() or watcher.absence():
            raise UsageError(problem)
        _warn(watcher, log)
        print_state(watcher.name, workloads, watcher.now, output)
    return int(any(workload.state in report.WRONG for workload in workloads))


def serve(
    kubeconfig: Path | None, context: str | None, options: WatchOptions, serving: ServingOptions, *, shows_token: bool
) -> None:
    """Serve until a signal ends it. A token of the user's is not printed: the output may go to a log. Raises UsageError."""
    log, say = LossyOutput(err=True), LossyOutput(outlives=bool(serving.destinations))
    try:
        with (
            exit_on_signals(),
            _watching(kubeconfig, context, options, log) as watcher,
            closing(WatchService(watcher, serving, log)) as service,
        ):
            url = service.page.login_url if shows_token else f"{service.page.url}/  (it asks for your token once)"
            say(f"Watching {watcher.name}. Ctrl-C stops it. The page:\n\n  {url}\n", redact=False)
            _warn(watcher, log)
            say(report.summary(report.worst_first(watcher.overview.workloads())))
            service.run(lambda entry: say(entry_line(entry)))
    except SystemExit:
        log("Stopped.")


@contextmanager
def _watching(
    kubeconfig: Path | None, context: str | None, options: WatchOptions, log: Callable[[str], None]
) -> Iterator[Watcher]:
    try:
        cluster = connect(kubeconfig, context)
        with shown_progress() as show:
            show(f"reading {cluster.source}")
            watcher = Watcher(cluster, options, log)
        with closing(watcher):
            yield watcher
    except (ClusterError, HistoryError, ListenError, RunningWorldError) as error:
        raise UsageError(str(error)) from None


def _warn(watcher: Watcher, log: Callable[[str], None]) -> None:
    for line in watcher.overview.update(0, 0).cluster.warnings:
        log(f"warning: {line}")
