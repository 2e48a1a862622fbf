"""quorate diagnose: find out what is wrong, since when, why, how certain that is, and what to do."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Argument, Option

if TYPE_CHECKING:
    from quorate.diagnose.playbook import Playbook
    from quorate.diagnose.request import DiagnosisRequest
    from quorate.diagnose.target import AmbiguousTargetError, Target
    from quorate.software.log_phrases import Phrase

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
FORMATS = ("text", "json", "yaml", "markdown", "html")


def _schema(wanted: bool) -> bool:
    if wanted:
        import typer

        from quorate.diagnose.report.data import schema

        print(schema(), end="")
        raise typer.Exit
    return False


def diagnose(
    target: Annotated[
        list[str] | None,
        Argument(
            help="What to diagnose, e.g. statefulset/kafka, svc/web or only kafka; by default everything.",
            metavar="[KIND/]NAME",
            autocompletion=diagnose_complete.target,
        ),
    ] = None,
    namespace: Annotated[
        str | None,
        Option(
            "--namespace",
            "-n",
            help="Its namespace; by default the context's.",
            autocompletion=diagnose_complete.namespace,
        ),
    ] = None,
    everywhere: Annotated[bool, Option("--all-namespaces", "-A", help="All namespaces.")] = False,
    dump: Annotated[
        list[Path] | None,
        Option(help="Diagnose this folder, archive or file instead of a cluster (repeatable); - is standard input."),
    ] = None,
    alert: Annotated[
        Path | None,
        Option(
            help=(
                "Diagnose the workload of this alert (Alertmanager webhook or Prometheus alert, JSON); - is "
                "standard input."
            )
        ),
    ] = None,
    prometheus: Annotated[
        str | None,
        Option(
            help="Address of a Prometheus: its alerts and metrics count as evidence, too. For a login set PROMETHEUS_TOKEN, "
            "PROMETHEUS_TOKEN_FILE, or PROMETHEUS_USER and PROMETHEUS_PASSWORD.",
            metavar="URL",
        ),
    ] = None,
    playbook: Annotated[
        str | None, Option(help="Run this playbook.", autocompletion=diagnose_complete.playbook)
    ] = None,
    playbooks: Annotated[
        Path | None, Option(help="A folder of your own playbooks and phrases of logs; they precede the built-in ones.")
    ] = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    requests: Annotated[
        int, Option(help="Most requests to a live cluster; with more it reads more logs.", metavar="N", min=20)
    ] = 25,
    now: Annotated[str | None, Option(help="Time of the dump (RFC 3339), if its objects do not contain it.")] = None,
    watch: Annotated[
        bool,
        Option(
            "--watch", "-w", help="Wait for a problem, then repeat the diagnosis until everything is healthy again."
        ),
    ] = False,
    every: Annotated[str, Option(help="Interval of --watch.")] = "5s",
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="text, json, yaml, markdown or html.",
            metavar="FORMAT",
            autocompletion=one_of(*FORMATS),
        ),
    ] = "text",
    verbose: Annotated[
        bool, Option("--verbose", "-v", help="Show all evidence, the playbook, the timeline, and healthy objects too.")
    ] = False,
    fix: Annotated[bool, Option("--fix", help="Fix it: show the changes, ask, apply them, check again.")] = False,
    yes: Annotated[bool, Option("--yes", "-y", help="With --fix: do not ask.")] = False,
    dry_run: Annotated[bool, Option("--dry-run", help="With --fix: only show the changes.")] = False,
    remedy: Annotated[
        str | None,
        Option(help="With --fix: use this remedy instead of the cause's.", autocompletion=diagnose_complete.remedy),
    ] = None,
    values: Annotated[
        list[str] | None, Option("--set", help="With --fix: a parameter of the remedy.", metavar="KEY=VALUE")
    ] = None,
    timeout: Annotated[str, Option(help="With --fix: how long to wait until everything is healthy.")] = "5m",
    schema: Annotated[
        bool, Option("--schema", help="Print the JSON schema of -o json and exit.", callback=_schema, is_eager=True)
    ] = False,
) -> None:
    """Find out what is wrong with a workload or another object, since when, why, how certain that is, and what to do."""
    from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_dump
    from quorate.diagnose.playbook import PlaybookError
    from quorate.diagnose.target import AmbiguousTargetError, TargetError
    from quorate.software.log_phrases import SlowPatternError
    from quorate.sources.alerts import InputError
    from quorate.sources.cluster.api_connection import ClusterError
    from quorate.sources.dump.files import DumpError

    check_format(output, FORMATS)
    if watch and (dump or output != "text"):
        raise UsageError("--watch follows a cluster on the terminal: it cannot be combined with --dump or -o")
    from quorate.cli.diagnose_fix_options import FixOptions, check

    fix_options = FixOptions(fix, yes, dry_run, remedy, tuple(values or ()), timeout)
    check(fix_options, watch=watch, dump=bool(dump), output=output)
    dump_time, interval = _parse_now(now), _parse_interval(every)

    def with_metrics(request: "DiagnosisRequest", default: str = "") -> "DiagnosisRequest":
        if prometheus is None:
            return request
        from quorate.diagnose.prometheus_signs import read_signs
        from quorate.kube.clock import wall_microseconds
        from quorate.sources.prometheus import Prometheus

        signs, failed = read_signs(
            Prometheus(prometheus), request.within(default).namespace, dump_time or wall_microseconds()
        )
        for message in failed:
            print(f"quorate: {message}", file=sys.stderr)
        return replace(request, signs=(*request.signs, *signs))

    def run(request: "DiagnosisRequest") -> int:
        from quorate.cli.diagnose_output import show
        from quorate.cli.progress import shown_progress

        one = any(t.kind != "Namespace" for t, _ in request.targets)
        if dump:
            with_signs = with_metrics(request)
            with shown_progress() as tell:
                result = diagnose_dump(dump, with_signs, dump_time, tell)
        else:
            from quorate.cli.diagnose_fix import fix_request, run_fix
            from quorate.sources.cluster.connect import connect

            to_fix = fix_request(fix_options, request) if fix else None
            # Connect once: a --watch or --fix keeps to its cluster when the current context changes.
            cluster = connect(kubeconfig, context)
            cluster.max_requests = requests
            if to_fix is not None:
                return run_fix(to_fix, cluster, output)
            if watch:
                from quorate.cli.diagnose_watch import follow

                return follow(
                    lambda: diagnose_cluster(cluster, with_metrics(request, cluster.namespace)),
                    interval,
                    verbose=verbose,
                    one=one,
                )
            with_signs = with_metrics(request, cluster.namespace)
            with shown_progress() as tell:
                result = diagnose_cluster(cluster, with_signs, tell)
        return show(result, output, verbose=verbose, one=one, full=alert is not None or playbook is not None)

    try:
        request = _diagnosis_request(target or [], namespace, alert, playbook, playbooks)
        request = replace(request, everywhere=everywhere or request.everywhere, healthy=verbose)
        try:
            code = run(request)
        except AmbiguousTargetError as error:
            code = run(replace(request, targets=((_choose_target(error), request.book),)))
    except (TargetError, DumpError, ClusterError, InputError, PlaybookError, SlowPatternError) as error:
        raise UsageError(str(error)) from None
    sys.exit(code)


def _choose_target(error: "AmbiguousTargetError") -> "Target":
    """Ask the user which object is meant. Raises the error again if there is no terminal, or no answer."""
    if not (sys.stdin.isatty() and sys.stderr.isatty()):
        raise error
    for number, choice in enumerate(error.choices, 1):
        print(f"{number}. {choice.label}{f' in {choice.namespace}' if choice.namespace else ''}", file=sys.stderr)
    print(
        f"Several objects are named {error.name}. Which one? [1-{len(error.choices)}] ",
        end="",
        file=sys.stderr,
        flush=True,
    )
    answer = sys.stdin.readline().strip()
    if answer not in map(str, range(1, len(error.choices) + 1)):
        raise error
    return error.choices[int(answer) - 1]


def _diagnosis_request(
    words: list[str], namespace: str | None, alert: Path | None, playbook: str | None, folder: Path | None
) -> "DiagnosisRequest":
    from quorate.diagnose.alerts import alerts_in, targets_of_alerts
    from quorate.diagnose.request import DiagnosisRequest
    from quorate.diagnose.target import parse_target
    from quorate.diagnose.telemetry import signs_of_alerts
    from quorate.sources.alerts import read_alert

    books, phrases = _own_files(folder) if folder is not None else ((), ())
    book = _playbook(playbook, books) if playbook else None
    target = parse_target(words, namespace)
    if alert is None:
        return DiagnosisRequest(((target, book),) if target else (), namespace, book, books, phrases)
    alerts = alerts_in(read_alert(alert))
    selection, signs = targets_of_alerts(alerts, books, book), tuple(signs_of_alerts(alerts))
    for reason in selection.left_out:
        print(f"quorate: left out: {reason}", file=sys.stderr)
    if target is not None:
        return DiagnosisRequest(
            ((target, next((b for _, b in selection.targets), book)),), namespace, book, books, phrases, signs
        )
    return DiagnosisRequest(
        selection.targets,
        namespace or selection.namespace,
        book,
        books,
        phrases,
        signs,
        everywhere=selection.everywhere and namespace is None,
    )


def _own_files(folder: Path) -> "tuple[tuple[Playbook, ...], tuple[Phrase, ...]]":
    from quorate.diagnose.playbook_file import parse_folder
    from quorate.sources.alerts import read_playbooks

    return parse_folder(read_playbooks(folder))


def _playbook(name: str, books: "tuple[Playbook, ...]") -> "Playbook":
    from quorate.diagnose.playbook import built_in, built_in_names
    from quorate.kube.suggestions import nearest

    own_books = {b.name: b for b in books}
    if name in own_books:
        return own_books[name]
    if name in built_in_names():
        return built_in(name)
    known = [*own_books, *built_in_names()]
    raise UsageError(f"no such playbook: {name} ({', '.join(nearest(name, known) or known)})")


def _parse_now(text: str | None) -> int | None:
    from quorate.kube.times import parse_time

    if text is None:
        return None
    try:
        return parse_time(text)
    except ValueError:
        raise UsageError(f"--now: not a time: {text!r} (write it like 2026-01-01T12:00:00Z)") from None


def _parse_interval(text: str) -> float:
    from quorate.kube.clock import SECOND
    from quorate.kube.times import parse_duration

    try:
        return max(0.1, parse_duration(text) / SECOND)
    except ValueError as error:
        raise UsageError(f"--every: {error}") from None
