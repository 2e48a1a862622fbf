"""quorate diagnose: find the cause of a problem, and what to do."""

from __future__ import annotations

import math
import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorate.cli.inputs import input_options
from quorate.cli.options import Typed, check_consent, output_option, prometheus_option, report_option
from quorate.cli.parsing import (
    DURATION,
    PATH,
    Parsed,
    command,
    flag,
    gathered,
    option,
    pair,
    refuse_if,
    repeatable,
    section,
)
from quorate.report.output import echo, is_terminal, progress

if TYPE_CHECKING:
    from quorate.diagnose.request import DiagnosisRequest
    from quorate.diagnose.target import AmbiguousTargetError
    from quorate.inputs.given import Input
    from quorate.model.target import Target

EPILOG = """\
Examples:
  quorate diagnose statefulset/kafka -n prod   one workload, or any object
  quorate diagnose -A                          the whole cluster
  quorate diagnose sts/kafka --save ./dump     also save the evidence
  quorate diagnose --dump ./dump               a dump, or kubectl's output
  quorate diagnose --alert alert.json          the workload of an alert
  quorate diagnose sts/kafka --report out.md   also write an incident report
  quorate diagnose sts/kafka --fix             show the fix, ask, apply it

Exit code: 0 healthy, ready or progressing, 1 a problem was found, 2 an error, or the cause is unknown.
With --fix: 0 healthy now, 1 a problem remains, 2 the fix could not be applied.
"""


@dataclass(frozen=True)
class Options:
    """The options that say how to diagnose. Times are in microseconds."""

    requests: int | None
    ask: bool
    read_secrets: bool
    save: Path | None
    now: int | None
    watch: bool
    every: int
    output: str
    reports: Sequence[Path]
    verbose: bool
    fix: bool
    yes: bool
    dry_run: bool
    remedy: str | None
    parameters: Sequence[tuple[str, str]]
    timeout: int

    def check(self, given: Input) -> None:
        """Raises UsageError."""
        of_fix = {"--yes": self.yes, "--dry-run": self.dry_run, "--remedy": self.remedy, "--param": self.parameters}
        for name, value in of_fix.items():
            refuse_if(value and not self.fix, f"{name} requires --fix")
        for name, is_set in {"--fix": self.fix, "--watch": self.watch, "--save": bool(self.save)}.items():
            refuse_if(is_set and not given.is_live, f"{name} needs a live cluster, not a dump or manifests")
        refuse_if(self.save and (self.fix or self.watch), "--save writes one diagnosis: remove --fix and --watch")
        refuse_if(self.watch and (self.output != "text" or self.reports), "--watch prints text: remove -o and --report")
        if self.fix:
            refuse_if(self.watch, "--fix already waits until everything is healthy: remove --watch")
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


def _playbooks(_: Typed) -> Iterable[str]:
    from quorate.diagnose.playbook import built_in_names

    return built_in_names()


def _playbooks_and_causes(typed: Typed) -> Iterable[str]:
    from quorate.diagnose.causes import load

    return [*_playbooks(typed), *(cause.id for cause in load())]


@command(EPILOG)
@output_option
@report_option
@flag("-v", "--verbose", help="Show all evidence, the playbook, the timeline and healthy objects.")
@flag("-w", "--watch", help="Wait for a problem, then follow it until everything is healthy.")
@option("--every", type=DURATION, default="5s", help="Interval of --watch.")
@section(
    "Evidence",
    option("--alert", type=PATH, metavar="FILE", help="Start from this alert (Alertmanager or Prometheus JSON, or -)."),
    prometheus_option("for its alerts and metrics"),
    flag("--exec/--no-exec", "ask", default=True, help="Query the members through pods/exec and port-forwards."),
    flag("--read-secrets", help="Also check the addresses in Secrets. No value is shown or saved."),
    option("--save", type=PATH, metavar="DIR", help="Save what was read in a new folder, secrets masked, for --dump."),
    option(
        "--requests",
        type=click.IntRange(min=20),
        help="Make up to this many API requests, instead of reading for 15 seconds.",
    ),
    option("--now", type=Parsed("time", _time, quotes=False), help="When the dump was taken (RFC 3339)."),
)
@section(
    "Fixing",
    flag("--fix", help="Show the fix as a diff, ask, apply it and check again."),
    flag("-y", "--yes", help="Do not ask."),
    flag("--dry-run", help="Only show the changes."),
    option("--remedy", metavar="NAME", complete=_remedies, help="Use this remedy instead of the cause's."),
    repeatable(
        "--param", "parameters", type=pair("KEY=VALUE", "to=3", may_be_empty=True), help="A parameter of the remedy."
    ),
    option("--timeout", type=DURATION, default="5m", help="How long to wait until everything is healthy."),
)
@section(
    "Playbooks",
    option("--playbook", metavar="NAME", complete=_playbooks, help="Run this playbook."),
    option("--playbooks", type=PATH, metavar="DIR", help="Your own playbooks and log phrases. --list validates them."),
    flag("--list", "list_all", help="List the playbooks; with -v also causes, remedies and checks."),
    option("--explain", metavar="NAME", complete=_playbooks_and_causes, help="Describe a cause, or print a playbook."),
)
@input_options
@gathered("options", Options)
def diagnose(
    given: Input,
    options: Options,
    alert: Path | None,
    playbook: str | None,
    playbooks: Path | None,
    list_all: bool,
    explain: str | None,
) -> int:
    """Find the cause of a problem, and what to do.

    It changes nothing without --fix. It queries the members of databases, as quorate status does.
    Manifests are applied to a simulated cluster and diagnosed there.
    """
    if list_all or explain is not None:
        from quorate.diagnose.report.listing import explain_formats, list_formats

        formats = list_formats(playbooks, options.verbose) if explain is None else explain_formats(explain)
        return formats.print(options.output, reports=options.reports)
    from quorate.diagnose.from_input import request_of
    from quorate.diagnose.target import AmbiguousTargetError

    options.check(given)
    request = request_of(given, alert=alert, playbook=playbook, playbooks=playbooks)
    request = replace(request, ask=options.ask, read_secrets=options.read_secrets)
    if given.is_live and options.requests is not None:
        given.cluster.max_requests, request = options.requests, replace(request, seconds=math.inf)
    try:
        return _run(given, request, options)
    except AmbiguousTargetError as error:
        chosen = _choose_target(error)
        targets = ((chosen if target.name == error.name else target, book) for target, book in request.targets)
        return _run(given, replace(request, targets=tuple(targets)), options)


def _run(given: Input, request: DiagnosisRequest, options: Options) -> int:
    from quorate.diagnose.from_input import diagnose_input

    if options.fix:
        return _fix(given, request, options)
    if options.watch:
        from quorate.diagnose.watching import follow
        from quorate.kube.clock import SECOND

        return follow(
            lambda: diagnose_input(given, request, verbose=options.verbose, check_fixes=False),
            max(0.1, options.every / SECOND),
        )
    with progress() as on_progress:
        report = diagnose_input(
            given, request, now=options.now, verbose=options.verbose, save_in=options.save, on_progress=on_progress
        )
    return report.formats.print(options.output, reports=options.reports, verbose=options.verbose)


def _fix(given: Input, request: DiagnosisRequest, options: Options) -> int:
    """Raises TargetError, and RequestError if the cluster does not respond."""
    from quorate.diagnose.fixing.session import FixRequest, fix_each, live_target
    from quorate.diagnose.from_input import with_metrics
    from quorate.diagnose.report.fixing import FixPrinter, fix_formats

    cluster, request = given.cluster, with_metrics(given, request)
    to_fix = FixRequest(
        request, options.remedy or "", dict(options.parameters), options.yes, options.dry_run, options.timeout
    )
    printer = FixPrinter(cluster, err=options.output != "text")
    results = []
    for result in fix_each(live_target(cluster), to_fix, printer):
        results.append(result)
        if options.output == "text":
            printer.end(result)
    return fix_formats(results, request.warnings).print(options.output, reports=options.reports)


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
