"""quorate diagnose: find out what is wrong, since when, why, how certain that is, and what to do."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from quorate.cli.options import (
    KubeOptions,
    Typed,
    all_namespaces,
    check_consent,
    dump_option,
    kube_options,
    output_option,
    prometheus_option,
    software_option,
    target_argument,
)
from quorate.cli.parsing import DURATION, PATH, Parsed, command, flag, gathered, option, pair, refuse_if, repeatable
from quorate.cli.playbooks import playbook_names
from quorate.errors import UsageError
from quorate.report.output import echo, is_terminal, print_data, progress

if TYPE_CHECKING:
    from quorate.diagnose.fixing.session import FixRequest
    from quorate.diagnose.playbook import Playbook
    from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
    from quorate.diagnose.target import AmbiguousTargetError
    from quorate.model.target import Target
    from quorate.sources.cluster.client import ClusterClient

EPILOG = """\
Examples:
  quorate diagnose statefulset/kafka -n prod        one workload of kubectl's current cluster
  quorate diagnose svc/web                          a Service and the workloads behind it; any other kind, too
  quorate diagnose -A                               everything in the cluster
  quorate diagnose sts/kafka --dump ./dump          a dump: folder, archive or file
  quorate diagnose --alert alert.json               the workload of an alert, by its playbook
  quorate diagnose -n shop --prometheus http://prometheus:9090    with its alerts and metrics
  quorate diagnose sts/kafka -o markdown > report.md
  quorate diagnose sts/kafka --fix                  show the remedy as a diff, ask, apply it, check again

Exit code: 0 healthy (or progressing), 1 a problem was found, 2 the diagnosis failed.
With --fix: 0 healthy now, 1 there is still a problem, 2 the remedy could not be applied.
"""


@dataclass(frozen=True)
class Options:
    """The options that say how to diagnose. Times are in microseconds."""

    dump: Sequence[Path]
    prometheus: str | None
    requests: int
    now: int | None
    watch: bool
    every: int
    output: str
    verbose: bool
    fix: bool
    yes: bool
    dry_run: bool
    remedy: str | None
    values: Sequence[tuple[str, str]]
    timeout: int

    def check(self) -> None:
        """Raises UsageError."""
        refuse_if(
            self.watch and (self.dump or self.output != "text"),
            "--watch follows a cluster on the terminal: it cannot be combined with --dump or -o",
        )
        of_fix = {"--yes": self.yes, "--dry-run": self.dry_run, "--remedy": self.remedy, "--set": self.values}
        for name, value in of_fix.items():
            refuse_if(value and not self.fix, f"{name} requires --fix")
        if self.fix:
            refuse_if(self.dump, "--fix changes a cluster, not a dump: remove --dump")
            refuse_if(self.watch, "--fix checks again by itself until everything is healthy: remove --watch")
            refuse_if(self.output in ("markdown", "html"), f"--fix prints text, json, yaml, not {self.output}")
            check_consent(yes=self.yes, dry_run=self.dry_run)


def _time(text: str) -> int:
    from quorate.kube.times import parse_time

    try:
        return parse_time(text)
    except ValueError:
        raise ValueError(f"not a time: {text!r} (write it like 2026-01-01T12:00:00Z)") from None


def _remedies(_: Typed) -> Iterable[str]:
    from quorate.diagnose.fixing.remedies import REMEDIES

    return sorted(REMEDIES)


@command(EPILOG)
@target_argument(
    "[[KIND/]NAME]", "What to diagnose, e.g. statefulset/kafka, svc/web or only kafka; by default everything."
)
@kube_options()
@all_namespaces
@dump_option
@option(
    "--alert",
    type=PATH,
    metavar="FILE",
    help="Diagnose the workload of this alert (Alertmanager webhook or Prometheus alert, JSON); - is standard input.",
)
@prometheus_option("whose alerts and metrics count as evidence, too")
@option("--playbook", metavar="NAME", complete=playbook_names, help="Run this playbook.")
@option(
    "--playbooks",
    type=PATH,
    metavar="DIR",
    help="A folder of your own playbooks and phrases of logs; they precede the built-in ones.",
)
@option(
    "--requests",
    type=click.IntRange(min=20),
    default=25,
    help="Most requests to a live cluster; with more it reads more logs.",
)
@option(
    "--now",
    type=Parsed("time", _time, quotes=False),
    help="Time of the dump (RFC 3339), if its objects do not contain it.",
)
@flag("-w", "--watch", help="Wait for a problem, then repeat the diagnosis until everything is healthy again.")
@option("--every", type=DURATION, default="5s", help="Interval of --watch.")
@output_option("text", "json", "yaml", "markdown", "html")
@flag("-v", "--verbose", help="Show all evidence, the playbook, the timeline, and healthy objects too.")
@flag("--fix", help="Fix it: show the changes, ask, apply them, check again.")
@flag("-y", "--yes", help="With --fix: do not ask.")
@flag("--dry-run", help="With --fix: only show the changes.")
@option("--remedy", complete=_remedies, help="With --fix: use this remedy instead of the cause's.")
@repeatable(
    "--set", "values", type=pair("KEY=VALUE", "to=3", may_be_empty=True), help="With --fix: a parameter of the remedy."
)
@option("--timeout", type=DURATION, default="5m", help="With --fix: how long to wait until everything is healthy.")
@flag("--schema", help="Print the JSON schema of -o json and exit.")
@gathered("options", Options)
@software_option
def diagnose(
    target: Sequence[str],
    kube: KubeOptions,
    options: Options,
    alert: Path | None,
    playbook: str | None,
    playbooks: Path | None,
    schema: bool,
) -> int:
    """Find out what is wrong with a workload or another object, since when, why, how certain that is, and what to do."""
    from quorate.diagnose.target import AmbiguousTargetError

    if schema:
        from quorate.diagnose.report import data

        echo(data.schema(), end="", redact=False)
        return 0
    options.check()
    request = _request(target, kube.namespace, alert, playbook, playbooks)
    request = replace(request, everywhere=kube.everywhere or request.everywhere, healthy=options.verbose)
    full = alert is not None or playbook is not None
    try:
        return _run(request, kube, options, full=full)
    except AmbiguousTargetError as error:
        return _run(replace(request, targets=((_choose_target(error), request.book),)), kube, options, full=full)


def _run(request: DiagnosisRequest, kube: KubeOptions, options: Options, *, full: bool) -> int:
    from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_dump
    from quorate.diagnose.report.document import diagnosis_formats
    from quorate.kube.clock import SECOND

    def diagnosis(*on_progress: Any) -> DiagnosisResult:
        if options.dump:
            return diagnose_dump(options.dump, _with_metrics(request, options, ""), options.now, *on_progress)
        return diagnose_cluster(kube.cluster, _with_metrics(request, options, kube.cluster.namespace), *on_progress)

    one = any(target.kind != "Namespace" for target, _ in request.targets)
    if not options.dump:
        kube.cluster.max_requests = options.requests
    if options.fix:
        from quorate.diagnose.fixing.session import FixRequest

        to_fix = FixRequest(
            request,
            options.remedy or "",
            dict(options.values),
            yes=options.yes,
            dry_run=options.dry_run,
            within=options.timeout,
        )
        return _fix(to_fix, kube.cluster, options.output)
    if options.watch:
        from quorate.diagnose.diagnosing import follow

        return follow(diagnosis, max(0.1, options.every / SECOND), verbose=options.verbose, one=one)
    with progress() as tell:
        result = diagnosis(tell)
    diagnosis_formats(result, one=one, verbose=options.verbose, full=full).print(options.output)
    return result.exit_code


def _fix(request: FixRequest, cluster: ClusterClient, output: str) -> int:
    """Fix what is wrong and return the exit code. Raises TargetError, and RequestError if the cluster does not answer."""
    from quorate.diagnose.fixing.executor import report_all
    from quorate.diagnose.fixing.session import fix_each, live_target
    from quorate.diagnose.report.fixing import FixPrinter

    where = f"{cluster.source} (context {cluster.context})" if cluster.context else cluster.source
    printer = FixPrinter(where, asks_user=not (request.yes or request.dry_run), err=output != "text")
    results = []
    for result in fix_each(live_target(cluster), request, printer.agree, printer.done):
        results.append(result)
        if output == "text":
            printer.end(result)
    if output != "text":
        print_data(report_all(results), output)
    return max(result.exit_code for result in results)


def _with_metrics(request: DiagnosisRequest, options: Options, default_namespace: str) -> DiagnosisRequest:
    if options.prometheus is None:
        return request
    from quorate.diagnose.alerts import read_signs
    from quorate.sources.prometheus import Prometheus
    from quorate.system.wall_clock import wall_microseconds

    namespace = request.within(default_namespace).namespace
    signs, failures = read_signs(Prometheus(options.prometheus), namespace, options.now or wall_microseconds())
    for message in failures:
        echo(f"quorate: {message}", err=True)
    return replace(request, signs=(*request.signs, *signs))


def _choose_target(error: AmbiguousTargetError) -> Target:
    """Ask the user which object is meant. Raises the error again if there is no terminal, or no answer."""
    if not (sys.stdin.isatty() and is_terminal(err=True)):
        raise error
    for number, choice in enumerate(error.choices, 1):
        echo(f"{number}. {choice.label}{f' in {choice.namespace}' if choice.namespace else ''}", err=True)
    echo(f"Several objects are named {error.name}. Which one? [1-{len(error.choices)}] ", end="", err=True)
    answer = sys.stdin.readline().strip()
    if answer not in map(str, range(1, len(error.choices) + 1)):
        raise error
    return error.choices[int(answer) - 1]


def _request(
    words: Sequence[str], namespace: str | None, alert: Path | None, playbook: str | None, folder: Path | None
) -> DiagnosisRequest:
    from quorate.diagnose.alerts import alerts_in, targets_of_alerts
    from quorate.diagnose.playbook import parse_folder
    from quorate.diagnose.request import DiagnosisRequest
    from quorate.diagnose.target import parse_target
    from quorate.diagnose.telemetry import signs_of_alerts
    from quorate.sources.alerts import read_alert, read_playbooks

    books, phrases = parse_folder(read_playbooks(folder)) if folder is not None else ((), ())
    book = _playbook(playbook, books) if playbook else None
    target = parse_target(words, namespace)
    request = DiagnosisRequest(((target, book),) if target else (), namespace, book, books, phrases)
    if alert is None:
        return request
    alerts = alerts_in(read_alert(alert))
    selection = targets_of_alerts(alerts, books, book)
    for reason in selection.left_out:
        echo(f"quorate: left out: {reason}", err=True)
    request = replace(request, signs=tuple(signs_of_alerts(alerts)))
    if target is not None:
        return replace(request, targets=((target, next((b for _, b in selection.targets), book)),))
    everywhere = selection.everywhere and namespace is None
    return replace(
        request, targets=selection.targets, namespace=namespace or selection.namespace, everywhere=everywhere
    )


def _playbook(name: str, books: tuple[Playbook, ...]) -> Playbook:
    from quorate.diagnose.playbook import built_in, built_in_names
    from quorate.kube.suggestions import nearest

    own_books = {b.name: b for b in books}
    if name in own_books:
        return own_books[name]
    if name in built_in_names():
        return built_in(name)
    known = [*own_books, *built_in_names()]
    raise UsageError(f"no such playbook: {name} ({', '.join(nearest(name, known) or known)})")
