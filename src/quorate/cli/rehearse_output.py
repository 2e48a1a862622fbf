"""The output of quorate rehearse: report, drills and progress."""

import os
import sys
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path

import orjson

from quorate.cli.output_format import print_data
from quorate.drills.drill import Drill
from quorate.rehearse.engine import Report
from quorate.rehearse.report.data import report_data
from quorate.report.styled_text import stdout_console

DEFAULT_WIDTH = 160
"""Columns of a report without a terminal: in a file, a pipe, a CI log."""


def print_drills(known: Sequence[Drill], output: str) -> None:
    if output in ("json", "yaml"):
        print_data(drill_data(known), output)
    else:
        print(drill_list(known))


def print_report(report: Report, output: str, selected: Sequence[Drill], failing: Collection[str]) -> None:
    """Print the report on stdout and warnings on stderr, so that they are visible if stdout is a file.

    `selected` are the drills that ran, `failing` the verdicts for which the command fails.
    """
    if report.warnings:
        _print_warnings(report.warnings)
    match output:
        case "table":
            from quorate.rehearse.report import terminal

            width = None if sys.stdout.isatty() or "COLUMNS" in os.environ else DEFAULT_WIDTH
            terminal.print_report(report, stdout_console(width))
        case "markdown":
            from quorate.rehearse.report.advice import what_to_do
            from quorate.rehearse.report.markdown import markdown

            print(markdown(report_data(report), what_to_do(report)), end="")
        case "junit":
            from quorate.rehearse.report.junit import junit

            print(junit(report, failing), end="")
        case "sarif":
            from quorate.rehearse.report.sarif import sarif

            print_data(sarif(report, selected, Path.cwd()), "json")
        case _:
            print_data(report_data(report), output)


def trace_lines(report: Report) -> Iterator[bytes]:
    """Yield the lines of the trace, a JSON object each."""
    for line in report.trace:
        yield orjson.dumps(line) + b"\n"


def page_content(report: Report) -> Iterator[bytes]:
    from quorate.rehearse.report.page.page import html

    yield html(report, report.alerts.marks() if report.alerts is not None else None).encode()


def _print_warnings(warnings: Sequence[str]) -> None:
    from rich.console import Console
    from rich.markup import escape

    console = Console(stderr=True, highlight=False)
    for warning in warnings:
        console.print(f"[yellow]warning:[/] {escape(warning)}", soft_wrap=True)


def drill_list(known: Sequence[Drill]) -> str:
    """Return a line for each drill. A star marks those that run by default."""
    width = max(len(d.name) for d in known)
    lines = [f"{'*' if d.default else ' '} {d.name:<{width}}  {d.about}" for d in known]
    return "\n".join([*lines, "", "* runs by default; the others with --drill NAME or --drill all"])


def drill_data(known: Sequence[Drill]) -> list[dict[str, object]]:
    return [{"name": d.name, "about": d.about, "planned": d.planned, "default": d.default} for d in known]
