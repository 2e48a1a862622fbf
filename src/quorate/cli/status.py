"""quorate status: ask the members of running workloads for their role, lag and health."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from itertools import groupby
from typing import TYPE_CHECKING

from quorate.cli.inputs import input_options
from quorate.cli.options import exec_option, output_option, prometheus_option
from quorate.cli.parsing import DURATION, command, flag, option, refuse_if, section
from quorate.kube.clock import SECOND
from quorate.report.document import Document, Paragraph
from quorate.report.output import echo, is_terminal, print_document, refreshed
from quorate.system.memory import long_lived

if TYPE_CHECKING:
    from quorate.inputs.given import Input
    from quorate.status.report import StatusReport

EPILOG = """\
Each member is asked in its own pod, with the client and the credentials that its container has. Queries only read.

Examples:
  quorate status                         the current namespace
  quorate status statefulset/db -n prod  one workload and its members
  quorate status -A --watch              the whole cluster, refreshed
  quorate status --no-exec --prometheus http://localhost:9090

Exit codes: 0 no problem; 1 a problem or an unfinished change; 2 an error, a status is unknown, or members were not asked.
"""


@command(EPILOG)
@flag("-w", "--watch", help="Refresh until Ctrl-C. In a pipe or with -o: print each change.")
@option("--every", type=DURATION, default="5s", help="Interval of --watch.")
@flag("-v", "--verbose", help="Show all members, and the queries that were sent.")
@output_option
@section(
    "Queries",
    exec_option("query_members", default=True),
    option("--timeout", type=DURATION, help="How long to wait for each query; by default 5s for most software."),
    prometheus_option("for members that cannot be queried"),
)
@input_options
def status(given: Input, watch: bool, every: int, verbose: bool, output: str, timeout: int | None) -> int:
    """Show each member's role and lag, and the problems that readiness hides."""
    with long_lived():
        from quorate.status.api import follow, status_of_input
        from quorate.status.screen import status_formats

    refuse_if(every <= 0, "--every must be longer than 0s")
    refuse_if(watch and not given.is_live, "--watch needs a live cluster, not a dump or manifests")
    refuse_if(watch and output not in ("text", "json", "yaml"), "--watch prints text, json or yaml")
    limit = None if timeout is None else timeout / SECOND
    if not watch:
        return status_formats(status_of_input(given, limit), verbose).print(output, verbose=verbose)
    reports = follow(given, every / SECOND, limit)
    if output == "text" and is_terminal():
        _refresh(reports, verbose)
    else:
        _print_changes(reports, output, verbose)
    return 0


def _refresh(reports: Iterable[StatusReport], verbose: bool) -> None:
    with refreshed() as show:
        for report in reports:
            show(_with_time(report, verbose))


def _print_changes(reports: Iterable[StatusReport], output: str, verbose: bool) -> None:
    from quorate.status.screen import status_formats

    for _, same in groupby(reports, key=lambda report: report.fingerprint):
        report = next(same)
        if output == "text":
            print_document(_with_time(report, verbose))
            echo()
        else:
            echo("---\n" * (output == "yaml"), end="")
            status_formats(report, verbose).print(output)


def _with_time(report: StatusReport, verbose: bool) -> Document:
    """Its warnings are a part of it, as lines on stderr would scroll the screen."""
    from quorate.kube.times import time_text
    from quorate.status.screen import status_formats

    formats = status_formats(report, verbose)
    document = formats.document("text")
    head = [Paragraph(time_text(report.evidence.now), "dim"), *(Paragraph(w, "warning") for w in formats.warnings)]
    return replace(document, blocks=[*head, *document.blocks])
